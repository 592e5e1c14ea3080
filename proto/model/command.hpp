#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "proto/model/account.hpp"
#include "proto/model/api_key.hpp"
#include "proto/model/checks/push.hpp"
#include "proto/model/cluster_command.hpp"
#include "proto/model/idempotency.hpp"
#include "proto/model/incident.hpp"
#include "proto/model/monitor.hpp"
#include "proto/model/notifications/notification_command.hpp"
#include "proto/model/owned_specs.hpp"
#include "proto/model/settings.hpp"
#include "proto/model/status_page.hpp"
#include "proto/model/user.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/result.hpp"

namespace statushive {

/// Largest encoded command, in bytes.
inline constexpr size_t command_bytes_max = 256 * 1024;
/// What this build can read and write. Commands carry the level that they need; none is proposed
/// before the cluster has reached it, which it does when all members support it. 2: clusters of
/// several nodes. 3: tags of monitors. 4: tcp monitors, accepted statuses, status pages in frames,
/// day roll-ups with times. 5: notifications, `recover_after`. 6: merged incidents. 7:
/// all_checks_level. 8: second factors. 9: reliable_alerts_level.
inline constexpr uint32_t feature_level = 9;

/// Who asks for a change: either a user, perhaps through one of their API keys, or a node.
struct principal {
  user_id user;
  account_id account;  ///< Of the user.
  node_id node;
  api_key_id key;  ///< Nil for a user who is logged in.
  static const record& rows();
  friend bool operator==(const principal&, const principal&) = default;
};

struct open_session {
  statushive::session session;
  std::optional<factor_proof> proof = {};
  static const record& rows();
  friend bool operator==(const open_session&, const open_session&) = default;
};

/// One use of a refresh token: the presented token's hash must be the session's, which then becomes
/// `new_token_hash`. Any other hash ends the session (`invalid_grant`).
struct refresh_session {
  session_id session;
  std::string token_hash;
  std::string new_token_hash;
  timestamp expires_at;
  static const record& rows();
  friend bool operator==(const refresh_session&, const refresh_session&) = default;
};

/// Ends one session of a user or, without `only`, all of them.
struct end_sessions {
  user_id user;
  session_id only;
  static const record& rows();
  friend bool operator==(const end_sessions&, const end_sessions&) = default;
};

/// With `new_account`, the account that is made for the user.
struct create_user {
  statushive::user user;
  std::optional<account> new_account;
  static const record& rows();
  friend bool operator==(const create_user&, const create_user&) = default;
};

/// A new password ends the user's sessions and second factor. A new plan is the account's, whose
/// monitors are brought in line with it: see sweep_account.
struct update_user {
  user_id id;
  user_patch patch;
  static const record& rows();
  friend bool operator==(const update_user&, const update_user&) = default;
};

/// The account's last user takes the account and all that it owns along.
struct delete_user {
  user_id id;
  static const record& rows();
  friend bool operator==(const delete_user&, const delete_user&) = default;
};

/// Ends the user's other sessions.
struct change_password {
  user_id user;
  std::string password_hash;
  session_id kept_session;
  static const record& rows();
  friend bool operator==(const change_password&, const change_password&) = default;
};

/// Without one, the user has none from now on. Ends their other sessions.
struct set_second_factor {
  user_id user;
  std::optional<second_factor> factor;
  session_id kept_session;
  static const record& rows();
  friend bool operator==(const set_second_factor&, const set_second_factor&) = default;
};

struct create_api_key {
  api_key key;
  static const record& rows();
  friend bool operator==(const create_api_key&, const create_api_key&) = default;
};

struct delete_api_key {
  api_key_id id;
  static const record& rows();
  friend bool operator==(const delete_api_key&, const delete_api_key&) = default;
};

struct update_settings {
  settings_patch patch;
  static const record& rows();
  friend bool operator==(const update_settings&, const update_settings&) = default;
};

/// Goes on with what one command could not finish after an account was deleted or moved to another
/// plan: a bounded part of its monitors. For nodes.
struct sweep_account {
  account_id account;
  static const record& rows();
  friend bool operator==(const sweep_account&, const sweep_account&) = default;
};

using create_monitor = create_owned<monitor_spec>;
using update_monitor = update_owned<monitor_spec>;
using delete_monitor = delete_owned<monitor_spec>;

/// A change that the shard's owner observed. `apply` answers aborted `fenced` unless the shard's
/// epoch and the monitor's version are the current ones.
struct record_transition {
  monitor_id monitor;
  shard_number shard;
  statushive::epoch epoch;
  uint64_t from_version = 0;
  monitor_state to = monitor_state::unknown;
  timestamp at;    ///< When it was observed.
  timestamp slot;  ///< Of the heartbeat that showed it.
  failure_reason reason = failure_reason::none;
  std::vector<heartbeat> evidence;    ///< The heartbeats that decided it, oldest first.
  std::vector<node_id> confirmed_by;  ///< Other nodes that saw the same.
  static const record& rows();
  friend bool operator==(const record_transition&, const record_transition&) = default;
};

/// A run of failed checks that the shard's owner found in the heartbeats. `apply` records the part
/// that the history lacks, so it is safe to repeat. It answers aborted `fenced` unless the shard's
/// epoch is the current one.
struct record_late_outage {
  monitor_id monitor;
  statushive::epoch epoch;
  heartbeat first;  ///< The first failed check.
  timestamp last_slot;
  std::optional<timestamp> ended_at;  ///< Absent while the outage goes on.
  uint32_t failed_checks = 0;
  incident_id incident;       ///< For its incident, if it gets one.
  incident_update_id update;  ///< For that incident's only update.
  static const record& rows();
  friend bool operator==(const record_late_outage&, const record_late_outage&) = default;
};

/// With a message, which is its first update, `update` is that one's id.
struct create_incident {
  incident_id id;
  account_id account;
  incident_spec spec;
  incident_status status = incident_status::investigating;
  incident_update_id update;
  std::string message;
  static const record& rows();
  friend bool operator==(const create_incident&, const create_incident&) = default;
};

struct update_incident {
  incident_id id;
  incident_patch patch;
  static const record& rows();
  friend bool operator==(const update_incident&, const update_incident&) = default;
};

/// With its updates.
using delete_incident = delete_owned<incident_spec>;

/// The others go into the one.
struct merge_incidents {
  incident_id id;
  std::vector<incident_id> others;
  static const record& rows();
  friend bool operator==(const merge_incidents&, const merge_incidents&) = default;
};

/// Moves the incident to the status. The answer is an incident_report with this update.
struct add_incident_update {
  incident_update_id id;
  incident_id incident;
  incident_status status = incident_status::investigating;
  std::string message;
  static const record& rows();
  friend bool operator==(const add_incident_update&, const add_incident_update&) = default;
};

/// Brings a monitor's automatic incident in line with one of its committed transitions: opens it,
/// opens it again, or resolves it. For nodes. Each transition counts once, and none counts behind a
/// later one: then nothing changes, and that is no failure.
struct follow_transition {
  monitor_id monitor;
  uint64_t version = 0;       ///< Of the standing that the transition led to.
  incident_id incident;       ///< For a new one.
  incident_update_id update;  ///< Of what is written about it.
  static const record& rows();
  friend bool operator==(const follow_transition&, const follow_transition&) = default;
};

using create_incident_template = create_owned<incident_template_spec>;
using update_incident_template = update_owned<incident_template_spec>;
using delete_incident_template = delete_owned<incident_template_spec>;

using create_status_page = create_owned<status_page_spec>;
using update_status_page = update_owned<status_page_spec>;
using delete_status_page = delete_owned<status_page_spec>;

using create_channel = create_owned<channel_spec>;
using update_channel = update_owned<channel_spec>;
using delete_channel = delete_owned<channel_spec>;

using create_notification_rule = create_owned<notification_rule_spec>;
using update_notification_rule = update_owned<notification_rule_spec>;
using delete_notification_rule = delete_owned<notification_rule_spec>;

using command_variant = owned_specs::commands_and<
    bootstrap_cluster, announce_member, change_settings, open_session, refresh_session,
    create_monitor, update_monitor, delete_monitor, record_transition, end_sessions, create_user,
    update_user, delete_user, change_password, create_api_key, delete_api_key, update_settings,
    sweep_account, create_incident, update_incident, delete_incident, add_incident_update,
    follow_transition, create_status_page, update_status_page, delete_status_page,
    install_authority, create_join_token, admit_member, update_member, remove_member, assign_shards,
    raise_feature_level, test_channel, retry_notification, claim_notifications, record_deliveries,
    review_alerts, acknowledge_alert, report_trouble, change_subscription, merge_incidents,
    record_push, set_second_factor, record_late_outage>;
struct command_body : command_variant {
  using command_variant::variant;
  // Made once, in the source: there are many alternatives, and whoever copies a command would make
  // it all again.
  command_body(const command_body&);
  command_body(command_body&&) noexcept;
  command_body& operator=(const command_body&);
  command_body& operator=(command_body&&) noexcept;
  ~command_body();

  /// How each is stored and called, in the variant's order.
  [[nodiscard]] static std::span<const alternative> alternatives();
  friend bool operator==(const command_body& one, const command_body& other);
};

/// One change of the replicated state, with everything in it that `apply` may use: no clock, no
/// random numbers and no configuration are read later.
struct command {
  request_id request;  ///< The same request is applied once.
  principal actor;
  std::string source_address;  ///< Where the caller's connection came from; empty for nodes.
  timestamp proposed_at;
  std::optional<statushive::idempotency> idempotency;
  /// The changed resource must have one of these revisions, else aborted `if_match_failed`.
  std::optional<std::vector<uint64_t>> expected_revisions;
  command_body body;
  friend bool operator==(const command&, const command&) = default;
};

/// The command's name in snake_case (`create_monitor`), for audit rows and logs.
[[nodiscard]] std::string_view name_of(const command_body& body);
/// The feature level of the oldest build that can read the command.
[[nodiscard]] uint32_t required_feature_level(const command_body& body);

[[nodiscard]] std::string encode(const command& value);
/// Errors: corruption `unknown_command` for a body or field of a newer build, `corrupt` for other
/// bytes.
[[nodiscard]] result<command> decode_command(std::string_view bytes);

/// What `apply` answers the proposer: the encoded resource that the command made or changed (empty
/// where there is none), or why not.
using command_result = result<std::string>;
[[nodiscard]] std::string encode(const command_result& value);
[[nodiscard]] result<command_result> decode_command_result(std::string_view bytes);

}  // namespace statushive
