#pragma once

#include <optional>
#include <string>
#include <vector>

#include "proto/model/notifications/notification.hpp"

namespace statushive {

/// Notifications in one claim or record.
inline constexpr size_t notification_batch_max = 64;

/// Answers the notification, which gets one attempt, with the channel as `spec` has it.
struct test_channel {
  channel_id id;
  channel_spec spec;

  static const record& rows();
  friend bool operator==(const test_channel&, const test_channel&) = default;
};

/// Sends it now, or again, under the same key.
struct retry_notification {
  notification_id id;

  static const record& rows();
  friend bool operator==(const retry_notification&, const retry_notification&) = default;
};

// The rest is for nodes.

/// The node that sends for the channel is about to send these.
struct claim_notifications {
  channel_id channel;
  std::vector<notification_id> ids;
  /// The node is still sending them, and only extends the claims that it has.
  bool is_renewal = false;
  /// The channel is broken. What was gathered for it may become a message to probe it with.
  bool is_probe = false;
  /// The node will not send them after all, and gives up the claims that it has.
  bool is_release = false;

  static const record& rows();
  friend bool operator==(const claim_notifications&, const claim_notifications&) = default;
};

struct delivery_report {
  notification_id id;
  delivery_attempt attempt;
  std::optional<timestamp> retry_at;  ///< None: the outcome is the last word.
  uint32_t parts_done = 0;
  json_text kept;
  bool may_have_arrived = false;  ///< The message left, but the provider did not confirm it.
  bool hands_over = false;        ///< The failure may be this node's, so another should try next.
  bool is_probe = false;          ///< The attempt began while the channel was broken.

  static const record& rows();
  friend bool operator==(const delivery_report&, const delivery_report&) = default;
};

struct record_deliveries {
  std::vector<delivery_report> reports;

  static const record& rows();
  friend bool operator==(const record_deliveries&, const record_deliveries&) = default;
};

/// Does a bounded part of what is due by the command's time: waits, reminders, summaries.
struct review_alerts {
  uint32_t work_max = 256;  ///< Alerts, messages and subscribers.

  static const record& rows();
  friend bool operator==(const review_alerts&, const review_alerts&) = default;
};

/// Somebody pressed the button behind a message's link.
struct acknowledge_alert {
  notification_id message;

  static const record& rows();
  friend bool operator==(const acknowledge_alert&, const acknowledge_alert&) = default;
};

/// What nodes see and the state does not: a certificate near its end, a node in trouble.
struct report_trouble {
  account_id account;
  alert_facts facts;
  bool is_over = false;
  uint64_t edition = 0;              ///< A higher one than before is told again.
  std::vector<monitor_id> monitors;  ///< By which rules match it.

  static const record& rows();
  friend bool operator==(const report_trouble&, const report_trouble&) = default;
};

/// Stored; never renumber.
enum class subscription_step : uint8_t { ask = 1, confirm = 2, leave = 3 };
template <>
inline constexpr auto names_of_enum<subscription_step> =
    names_table<subscription_step>({{subscription_step::ask, "ask"},
                                    {subscription_step::confirm, "confirm"},
                                    {subscription_step::leave, "leave"}});

/// For a visitor; `leave` also for the page's editors.
struct change_subscription {
  status_page_id page;
  subscriber_id id;
  subscription_step step = subscription_step::ask;
  std::string email;  ///< With `ask`.

  static const record& rows();
  friend bool operator==(const change_subscription&, const change_subscription&) = default;
};

}  // namespace statushive
