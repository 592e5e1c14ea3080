#pragma once

#include <string>
#include <vector>

#include "proto/model/command.hpp"
#include "storage/store/accounts/account_store.hpp"
#include "storage/store/accounts/account_sweep.hpp"
#include "storage/store/accounts/api_key_store.hpp"
#include "storage/store/accounts/session_store.hpp"
#include "storage/store/accounts/user_rows.hpp"
#include "storage/store/cluster/cluster_store.hpp"
#include "storage/store/cluster/join_token_store.hpp"
#include "storage/store/cluster/member_store.hpp"
#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/cluster/shard_store.hpp"
#include "storage/store/incidents/incident_store.hpp"
#include "storage/store/incidents/outage_rows.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/monitors/transition_store.hpp"
#include "storage/store/owned/owned_store.hpp"
#include "storage/store/pages/status_page_store.hpp"
#include "storage/store/records/audit_store.hpp"
#include "storage/store/records/bounded_table.hpp"
#include "storage/store/records/event_store.hpp"
#include "storage/store/replicated_state.hpp"
#include "tests/support/seeded_random.hpp"
#include "tests/support/storage/memory_key_values.hpp"

namespace statushive::tests {

/// A replicated state over rows in memory, and the parts of a cluster of one node with one account
/// and its administrator. Commands get the next log index and the fixture's time.
class store_fixture {
 public:
  explicit store_fixture(storage::replicated_state::limits bounds = {}, uint64_t seed = 1);

  // What `bootstrap` puts into the state.
  node_id node{0x0102030405060708};
  cluster_id cluster;
  account owner;
  user administrator;
  settings rules;

  memory_key_values rows;
  seeded_random random;
  timestamp now = from_ms(1'700'000'000'000);

  [[nodiscard]] bootstrap_cluster founding() const;
  /// REQUIRES: not yet called.
  void bootstrap();
  /// Puts the cluster's feature level straight into the rows. REQUIRES: after `bootstrap`.
  void write_level(uint32_t level);

  [[nodiscard]] principal by_node() const { return {{}, {}, node, {}}; }
  [[nodiscard]] principal by_administrator() const {
    return {administrator.id, administrator.account, {}, {}};
  }
  template <class Id>
  [[nodiscard]] Id make_id() {
    return Id::make(now, random);
  }

  /// A command with a new request id.
  [[nodiscard]] command ask(const principal& actor, command_body body);
  storage::applied_command apply(const command& asked);
  storage::applied_command apply(const principal& actor, command_body body) {
    return apply(ask(actor, std::move(body)));
  }
  /// The reason of the refusal, empty for success.
  std::string refusal(const principal& actor, command_body body);
  std::string refusal(const command& asked);
  /// Errors: what replicated_state says about bytes that it cannot apply.
  result<storage::applied_command> apply_bytes(std::string_view encoded);

  /// Puts another account with one user straight into the rows.
  user add_user(role r, plan p = plan::unlimited);
  /// Puts a user into an account that exists.
  user add_user(role r, const account_id& account);
  /// Who acts through a new API key of the user. REQUIRES: the user's role covers the scope.
  principal add_key(const user& of, scope reach);
  /// A monitor of the administrator's account, or of another user's. REQUIRES: it succeeds.
  monitor add_monitor(const std::string& name = "site", bool active = true);
  monitor add_monitor(const principal& actor, const std::string& name, bool active = true);
  // Of the administrator's account. REQUIRES: they succeed.
  incident add_incident(const std::string& title, std::vector<monitor_id> monitors = {},
                        const status_page_id& shown_on = {});
  status_page add_page(const std::string& slug, const std::vector<monitor_id>& monitors = {});
  [[nodiscard]] record_transition transition(const monitor& of, monitor_state to) const;

  [[nodiscard]] storage::table_reader view() const { return storage::table_reader(rows); }
  [[nodiscard]] monitor stored(const monitor_id& id) const;
  [[nodiscard]] std::vector<event> events() const;
  /// Newest first.
  [[nodiscard]] std::vector<audit_record> audit() const;
  /// The rows whose key or value mentions the bytes, but for the traces of commands: events, audit
  /// records and answers.
  [[nodiscard]] size_t rows_about(std::string_view bytes) const;
  [[nodiscard]] size_t rows_in(storage::table wanted) const;
  [[nodiscard]] uint64_t last_index() const { return index_; }

 private:
  storage::replicated_state state_;
  uint64_t index_ = 0;
};

/// Named as its slug.
[[nodiscard]] status_page_spec a_page_spec(const std::string& slug,
                                           const std::vector<monitor_id>& monitors = {});
[[nodiscard]] monitor_spec a_spec(const std::string& name);
[[nodiscard]] principal acting(const user& who);

}  // namespace statushive::tests
