#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/gateway/api_key_gateway.hpp"
#include "actors/gateway/audit_gateway.hpp"
#include "actors/gateway/backup_gateway.hpp"
#include "actors/gateway/cluster_gateway.hpp"
#include "actors/gateway/event_gateway.hpp"
#include "actors/gateway/history_gateway.hpp"
#include "actors/gateway/monitor_gateway.hpp"
#include "actors/gateway/public_page_gateway.hpp"
#include "actors/gateway/session_gateway.hpp"
#include "actors/gateway/settings_gateway.hpp"
#include "actors/gateway/storage_gateway.hpp"
#include "actors/gateway/user_gateway.hpp"

namespace statushive::tests {

/// What a test that does not set an answer gets.
[[nodiscard]] error unset_answer();

/// Answers at once with what the test set, and keeps what it was asked last.
class fake_monitor_gateway final : public monitor_gateway {
 public:
  result<monitor_list> list_answer = unset_answer();
  result<monitor_details> show_answer = unset_answer();
  result<monitor_overview> change_answer = unset_answer();  ///< Of create and update.
  result<void> remove_answer = unset_answer();

  int calls = 0;
  caller who;
  monitor_id id;
  monitor_query query;
  monitor_draft draft;
  monitor_patch patch;

  void list(const caller& asking, const monitor_query& wanted, reply<monitor_list> answer) override;
  void show(const caller& asking, const monitor_id& which, reply<monitor_details> answer) override;
  void create(const caller& asking, monitor_draft wanted, reply<monitor_overview> answer) override;
  void update(const caller& asking, const monitor_id& which, monitor_patch wanted,
              reply<monitor_overview> answer) override;
  void remove(const caller& asking, const monitor_id& which, reply<void> answer) override;

 private:
  void asked(const caller& asking, const monitor_id& which = {});
};

/// Gives the parts that the test set, then the end or the failure.
class fake_parts final : public part_source {
 public:
  explicit fake_parts(std::vector<std::string> given, std::optional<error> at_the_end = {})
      : parts(std::move(given)), failure(std::move(at_the_end)) {}

  void next(reply<std::string> answer) override;

  std::vector<std::string> parts;
  std::optional<error> failure;
  size_t asked = 0;
};

/// Its exports have as many parts as the test set heartbeats, each written as the handler wants it.
class fake_history_gateway final : public history_gateway {
 public:
  result<heartbeat_page> heartbeats_answer = unset_answer();
  result<window_statistics> statistics_answer = unset_answer();
  result<monitor_series> series_answer = unset_answer();
  result<std::vector<shown_heartbeat>> export_answer = unset_answer();
  std::optional<error> export_failure;  ///< Behind the last part.

  int calls = 0;
  caller who;
  monitor_id id;
  heartbeat_query page;
  std::chrono::hours window{};
  series_query chart;
  time_range exported;
  std::shared_ptr<fake_parts> parts;  ///< Of the last export.

  void heartbeats(const caller& asking, const monitor_id& which, const heartbeat_query& wanted,
                  reply<heartbeat_page> answer) override;
  void statistics(const caller& asking, const monitor_id& which, std::chrono::hours wanted,
                  reply<window_statistics> answer) override;
  void series(const caller& asking, const monitor_id& which, const series_query& wanted,
              reply<monitor_series> answer) override;
  void export_heartbeats(const caller& asking, const monitor_id& which, const time_range& wanted,
                         export_format format, reply<std::shared_ptr<part_source>> answer) override;

 private:
  void asked(const caller& asking, const monitor_id& which);
};

class fake_session_gateway final : public session_gateway {
 public:
  result<token_grant> grant_answer = unset_answer();
  result<void> log_out_answer = unset_answer();
  result<void> password_answer = unset_answer();
  result<profile> self_answer = unset_answer();
  result<std::vector<std::string>> keys_answer = unset_answer();
  std::map<std::string, caller, std::less<>> tokens;  ///< The valid access tokens and API keys.

  int calls = 0;
  caller who;
  std::string email;
  std::string password;  ///< Of a login, or the current one in a change.
  std::string new_password;
  logout_scope ended = logout_scope::this_session;
  std::string refresh_token;
  std::string source_address;

  void log_in(const password_credentials& given, const std::string& source,
              reply<token_grant> answer) override;
  void log_in_locally(const caller&, reply<token_grant> answer) override { answer(grant_answer); }
  [[nodiscard]] result<factor_offer> offer_factor(const caller&) const override {
    return factor_offer{"GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ", "otpauth://totp/StatusHive"};
  }
  void set_factor(const caller&, const factor_change&,
                  reply<std::vector<std::string>> answer) override {
    answer(keys_answer);
  }
  void refresh(const std::string& given_token, const std::string& source,
               reply<token_grant> answer) override;
  [[nodiscard]] result<token_grant> resume(std::string_view) const override { return grant_answer; }
  [[nodiscard]] result<caller> invited(std::string_view) const override { return unset_answer(); }
  [[nodiscard]] result<caller> identify(std::string_view token) const override;
  [[nodiscard]] result<std::vector<std::string>> token_keys() const override { return keys_answer; }
  void log_out(const caller& asking, logout_scope which, reply<void> answer) override;
  void change_password(const caller& asking, const std::string& current_password,
                       const std::string& wanted_password, reply<void> answer) override;
  void show_self(const caller& asking, reply<profile> answer) override;
};

class fake_user_gateway final : public user_gateway {
 public:
  result<user_list> list_answer = unset_answer();
  result<profile> show_answer = unset_answer();
  result<profile> change_answer = unset_answer();  ///< Of create and update.
  result<void> remove_answer = unset_answer();

  int calls = 0;
  caller who;
  user_id id;
  user_query query;
  user_draft draft;
  user_changes changes;

  void list(const caller& asking, const user_query& wanted, reply<user_list> answer) override;
  void team(const caller&, reply<user_list> answer) override { answer(list_answer); }
  void show(const caller& asking, const user_id& which, reply<profile> answer) override;
  void create(const caller& asking, user_draft wanted, reply<profile> answer) override;
  void update(const caller& asking, const user_id& which, user_changes wanted,
              reply<profile> answer) override;
  void remove(const caller& asking, const user_id& which, reply<void> answer) override;

 private:
  void asked(const caller& asking, const user_id& which = {});
};

class fake_api_key_gateway final : public api_key_gateway {
 public:
  result<api_key_list> list_answer = unset_answer();
  result<shown_api_key> show_answer = unset_answer();
  result<shown_api_key> create_answer = unset_answer();
  result<void> remove_answer = unset_answer();

  int calls = 0;
  caller who;
  api_key_id id;
  api_key_query query;
  api_key_draft draft;

  void list(const caller& asking, const api_key_query& wanted, reply<api_key_list> answer) override;
  void show(const caller& asking, const api_key_id& which, reply<shown_api_key> answer) override;
  void create(const caller& asking, api_key_draft wanted, reply<shown_api_key> answer) override;
  void remove(const caller& asking, const api_key_id& which, reply<void> answer) override;

 private:
  void asked(const caller& asking, const api_key_id& which = {});
};

class fake_settings_gateway final : public settings_gateway {
 public:
  /// What a new cluster has; null is for a node that has none yet.
  std::shared_ptr<const settings> current_answer = std::make_shared<const settings>();
  result<settings> show_answer = unset_answer();
  result<settings> update_answer = unset_answer();

  int calls = 0;  ///< Without those of `current`.
  caller who;
  settings_patch patch;

  [[nodiscard]] std::shared_ptr<const settings> current() const override { return current_answer; }
  void show(const caller& asking, reply<settings> answer) override;
  void update(const caller& asking, settings_patch wanted, reply<settings> answer) override;
};

class fake_audit_gateway final : public audit_gateway {
 public:
  result<audit_list> list_answer = unset_answer();

  int calls = 0;
  caller who;
  audit_query query;

  void list(const caller& asking, const audit_query& wanted, reply<audit_list> answer) override;
};

class fake_cluster_gateway final : public cluster_gateway {
 public:
  result<cluster_report> status_answer = unset_answer();
  result<cluster_health> health_answer = unset_answer();
  result<std::vector<member_report>> members_answer = unset_answer();
  result<std::vector<shard_report>> shards_answer = unset_answer();
  result<void> readiness_answer = unset_answer();
  result<shown_join_token> join_token_answer = unset_answer();
  result<member_report> member_answer = unset_answer();  ///< Of changes, and of a new leader.
  result<shard_report> move_answer = unset_answer();

  int calls = 0;
  caller who;
  std::chrono::seconds life{0};
  std::optional<std::string> member;
  std::optional<member_operation> operation;
  quorum_guard guard = quorum_guard::keeps;
  shard_number shard;

  // The replica's position.
  uint64_t applied = 0;
  std::optional<std::chrono::milliseconds> age{0};
  /// Called in place of an answer that comes at once.
  std::function<void(uint64_t index, reply<void> answer)> on_wait;

  void status(const caller& asking, reply<cluster_report> answer) override;
  void health(const caller& asking, reply<cluster_health> answer) override;
  void members(const caller& asking, reply<std::vector<member_report>> answer) override;
  void shards(const caller& asking, reply<std::vector<shard_report>> answer) override;
  [[nodiscard]] result<void> readiness() const override { return readiness_answer; }

  void create_join_token(const caller& asking, std::chrono::seconds wanted,
                         reply<shown_join_token> answer) override;
  void change_member(const caller& asking, const std::string& which, member_operation what,
                     quorum_guard how, reply<member_report> answer) override;
  void transfer_leadership(const caller& asking, const std::optional<std::string>& to,
                           reply<member_report> answer) override;
  void move_shard(const caller& asking, shard_number which, const std::string& to,
                  reply<shard_report> answer) override;

  [[nodiscard]] uint64_t applied_index() const override { return applied; }
  [[nodiscard]] std::optional<std::chrono::milliseconds> staleness() const override { return age; }
  void when_applied(uint64_t index, reply<void> answer) override {
    on_wait ? on_wait(index, std::move(answer)) : answer({});
  }
  std::function<result<void>()> on_catch_up;  ///< Null: the node is current.
  void catch_up(reply<void> answer) override {
    answer(on_catch_up ? on_catch_up() : result<void>());
  }

 private:
  void asked(const caller& asking);
};

class fake_storage_gateway final : public storage_gateway {
 public:
  result<storage_report> show_answer = unset_answer();
  result<storage_report> compact_answer = unset_answer();

  int calls = 0;
  caller who;

  void show(const caller& asking, reply<storage_report> answer) override;
  void compact(const caller& asking, reply<storage_report> answer) override;
};

class fake_backup_gateway final : public backup_gateway {
 public:
  result<std::shared_ptr<part_source>> create_answer = unset_answer();

  int calls = 0;
  caller who;
  std::optional<backup_base> since;

  void create(const caller& asking, const std::optional<backup_base>& base,
              reply<std::shared_ptr<part_source>> answer) override;
};

/// Gives the texts that the test set, then the end.
class fake_texts final : public live_source {
 public:
  explicit fake_texts(std::vector<std::string> given) : texts(std::move(given)) {}

  void next(reply<shared_text> answer) override;

  std::vector<std::string> texts;
  size_t asked = 0;
};

class fake_event_gateway final : public event_gateway {
 public:
  result<std::shared_ptr<live_source>> follow_answer = unset_answer();

  int calls = 0;
  caller who;
  event_query query;

  void follow(const caller& asking, const event_query& wanted,
              reply<std::shared_ptr<live_source>> answer) override;
};

class fake_public_page_gateway final : public public_page_gateway {
 public:
  result<shared_page> show_answer = unset_answer();
  result<page_stream> follow_answer = unset_answer();
  result<status_page_spec> cover_answer = unset_answer();
  result<page_pass> enter_answer = unset_answer();

  int calls = 0;
  std::string name;  ///< `slug shop`, `domain status.example.com` or `monitor ID`.
  account_id account;
  std::vector<std::string> passes;
  std::optional<event_position> after;
  std::string password;
  std::string source_address;

  void show(const page_name& which, const page_visitor& who, reply<shared_page> answer) override;
  void follow(const std::string& slug, const page_visitor& who,
              std::optional<event_position> behind, reply<page_stream> answer) override;
  [[nodiscard]] bool has_domain(const std::string&) const override { return false; }
  [[nodiscard]] result<status_page_spec> cover(const page_name& which) const override;
  void show_monitor(const monitor_id& which, reply<shared_page> answer) override;
  void enter(const std::string& slug, const std::string& given, const std::string& source,
             reply<page_pass> answer) override;

 private:
  void asked(const page_name& which, const page_visitor& who);
};

}  // namespace statushive::tests
