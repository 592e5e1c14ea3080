#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "proto/model/notifications/notification.hpp"

namespace statushive {

/// What one channel believes about a subject: that something is wrong with it.
struct told_channel {
  channel_id channel;
  notification_id thread;
  notification_id latest;
  bool is_unstable = false;
  bool is_acknowledged = false;
  uint64_t edition = 0;
  uint16_t reminders = 0;
  timestamp reminded_at;  ///< Or first told.
  timestamp latest_at;

  static const record& rows();
  friend bool operator==(const told_channel&, const told_channel&) = default;
};

/// Stored; never renumber.
enum class alert_level : uint8_t { fine = 1, wrong = 2, unwatched = 3 };
template <>
inline constexpr auto names_of_enum<alert_level> =
    names_table<alert_level>({{alert_level::fine, "fine"},
                              {alert_level::wrong, "wrong"},
                              {alert_level::unwatched, "unwatched"}});

/// Of the monitors that show one certificate, so many are named.
inline constexpr size_t alert_monitors_max = 200;

/// So many changes within the time make a monitor unstable, until the time passes without one.
inline constexpr size_t unstable_changes = 5;
inline constexpr std::chrono::minutes unstable_window{10};
/// Then steps and reminders go on.
inline constexpr std::chrono::hours acknowledgement_life{4};

/// How a subject is, and what channels were told. There while something is wrong with it, or was
/// within unstable_window: what is well takes no room.
struct alert {
  account_id account;
  alert_facts facts;
  alert_level level = alert_level::fine;
  uint64_t edition = 0;  ///< Grows with each piece of news that is worth a message.
  // By which rules match it.
  std::vector<monitor_id> monitors;
  std::vector<std::string> tags;

  std::vector<timestamp> changes;  ///< Between up and down: the latest unstable_changes.
  std::optional<timestamp> unstable_since;
  std::optional<timestamp> acknowledged_at;
  std::vector<told_channel> told;
  std::optional<timestamp> review_at;  ///< When time alone may change what is to be told.

  static const record& rows();
  friend bool operator==(const alert&, const alert&) = default;
};

struct gathered_message {
  subject_id subject;
  notification_id id;

  static const record& rows();
  friend bool operator==(const gathered_message&, const gathered_message&) = default;
};

/// For so long a channel's lead counts, and what follows it is gathered.
inline constexpr std::chrono::seconds storm_window{30};
/// Between two summaries.
inline constexpr std::chrono::seconds summary_pause{60};

/// How much a channel was told lately.
struct storm {
  timestamp window_at;
  std::vector<subject_id> leaders;  ///< Told at once since window_at.
  bool is_raging = false;           ///< Outages were gathered, so their ends are, too.
  notification_id first;            ///< Threads from this one on belong to it.
  storm_summary next;               ///< Without its lines, which `listed` names.
  std::vector<gathered_message> listed;
  notification_id first_gathered;  ///< Of the next summary.
  std::optional<timestamp> summary_at;
  timestamp summarised_at;

  static const record& rows();
  friend bool operator==(const storm&, const storm&) = default;
};

/// What changes about a channel as it is used.
struct channel_state {
  account_id account;
  uint32_t waiting = 0;
  bool has_expiry_review = false;
  uint8_t refusals = 0;  ///< Messages in a row.
  bool has_delivered = false;
  bool is_failing = false;  ///< The account's other channels were told so.
  statushive::storm storm;
  timestamp confirmations_since;  ///< Mails that visitors asked for, within an hour.
  uint32_t confirmations = 0;
  // These stay empty below reliable_alerts_level.
  /// The latest attempt, if it failed. A success and a change of the settings clear it.
  std::optional<delivery_attempt> last_failure = {};
  /// The shard whose owner sends for the channel, after a node failed to; none: the channel's own.
  std::optional<uint16_t> sending_shard = {};

  static const record& rows();
  friend bool operator==(const channel_state&, const channel_state&) = default;
};

/// All that the sender needs to choose among a channel's waiting messages.
struct outbox_entry {
  subject_id subject;  ///< Messages of one subject keep their order.
  notification_kind kind = notification_kind::down;
  timestamp expires_at;
  timestamp due_at;
  timestamp tried_at;
  node_id claimed_by;
  timestamp claimed_at;

  static const record& rows();
  friend bool operator==(const outbox_entry&, const outbox_entry&) = default;
};

}  // namespace statushive
