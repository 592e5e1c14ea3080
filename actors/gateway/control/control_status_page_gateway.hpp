#pragma once

#include <memory>

#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/status_page_gateway.hpp"

namespace statushive::cluster {
class heartbeat_readers;
}

namespace statushive {

/// Status pages as the replicated state holds them. Reads of few rows happen on the caller's
/// thread, long ones on the thread for long reads; passwords are hashed on theirs; changes are
/// commands. REQUIRES: it is destroyed after the threads of its services were stopped and the
/// control plane made its last callback.
class control_status_page_gateway final : public status_page_gateway {
 public:
  /// `heartbeats` must outlive the object.
  control_status_page_gateway(const gateway_services& shared,
                              const cluster::heartbeat_readers& heartbeats);

  void list(const caller& who, const status_page_query& query,
            reply<status_page_list> answer) override;
  void show(const caller& who, const status_page_id& id,
            reply<status_page_details> answer) override;
  void create(const caller& who, status_page_changes wanted, reply<status_page> answer) override;
  void update(const caller& who, const status_page_id& id, status_page_changes wanted,
              reply<status_page> answer) override;
  [[nodiscard]] result<page_draft> draft(const caller& who, const status_page_id& id,
                                         status_page_changes wanted) const override;
  void preview(const std::string& token, reply<public_page> answer) override;
  void remove(const caller& who, const status_page_id& id, reply<void> answer) override;

 private:
  struct change;
  using shared_change = std::shared_ptr<change>;

  [[nodiscard]] result<status_page_list> page(const account_id& account,
                                              const status_page_query& query) const;
  [[nodiscard]] result<status_page> existing(const caller& who, const status_page_id& id) const;
  void begin(const caller& who, const status_page_id& id, status_page_changes wanted,
             reply<status_page> answer);
  [[nodiscard]] result<status_page_spec> prepare(change& asked) const;
  [[nodiscard]] result<std::string> free_slug(const std::string& base) const;
  void propose(const shared_change& asked);
  [[nodiscard]] result<void> propose_creation(const shared_change& asked);
  [[nodiscard]] result<void> propose_update(const shared_change& asked);
  void propose_again(const shared_change& asked);
  static void finish(change& asked, const command_result& outcome);

  const gateway_services services_;
  const cluster::heartbeat_readers& heartbeats_;
};

}  // namespace statushive
