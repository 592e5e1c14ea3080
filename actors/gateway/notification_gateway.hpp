#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/channels/channel_setting.hpp"
#include "actors/gateway/owned_gateway.hpp"
#include "proto/model/notifications/notification_command.hpp"

namespace statushive {

struct notification_query {
  std::optional<channel_id> channel;
  std::optional<subject_id> subject;
  std::optional<notification_state> state;
  uint32_t limit = 50;  ///< 1 to owned_list_limit_max.
  uint32_t offset = 0;
};

/// With its words, as its channel gets them.
struct shown_notification {
  notification message;
  std::string channel_name;  ///< Empty: it is deleted.
  page_language language = page_language::english;
  std::string type;
  std::string title;
  std::string text;
};

struct notification_list {
  std::vector<shown_notification> notifications;  ///< Newest first.
  uint32_t total = 0;
};

struct subscriber_list {
  std::vector<subscriber> subscribers;  ///< By address.
  uint32_t total = 0;
};

/// What the link of a message leads to.
struct linked_alert {
  enum class standing : uint8_t { nothing_to_do, open, acknowledged, over, too_old };
  shown_notification shown;
  standing now = standing::nothing_to_do;
  std::string acknowledged_by;
  std::string dashboard_path = {};   ///< Such as `monitors/ID`; empty: the dashboard's start.
  std::string dashboard_label = {};  ///< Of the link to it, in the message's language.
};

/// Filters and previews fetch links by themselves, so only a button acts.
enum class link_use : uint8_t { look, act };

/// Messages and subscribers, for the edge; channels and rules have owned_gateway, whose errors
/// these have, too. Thread-safe.
class notification_gateway {
 public:
  virtual ~notification_gateway() = default;

  /// By name.
  [[nodiscard]] virtual std::vector<channel_form> types() const = 0;
  /// Sends a message as any alert is sent, with `settings` over the channel's, and waits for it.
  virtual void test(const caller& who, const channel_id& id, const json_text& settings,
                    reply<shown_notification> answer) = 0;
  /// The same for a channel that is not saved: this node sends, and nothing is stored. Only the
  /// type and the settings count. Further errors: unavailable `queue_full`.
  virtual void test_unsaved(const caller& who, const channel_spec& wanted,
                            reply<shown_notification> answer) = 0;
  virtual void list(const caller& who, const notification_query& query,
                    reply<notification_list> answer) = 0;
  /// Further errors: failed_precondition `notification_outdated`.
  virtual void retry(const caller& who, const notification_id& id,
                     reply<shown_notification> answer) = 0;
  virtual void subscribers(const caller& who, const status_page_id& page, const owned_query& query,
                           reply<subscriber_list> answer) = 0;
  virtual void unsubscribe(const caller& who, const status_page_id& page, const std::string& email,
                           reply<void> answer) = 0;

  // For visitors. Errors: not_found for tokens that are not ours, or lead to nothing any more.

  virtual void follow_alert_link(const std::string& token, link_use use,
                                 reply<linked_alert> answer) = 0;
  /// Answers with the page. REQUIRES: the step is `confirm` or `leave`
  virtual void follow_subscription_link(subscription_step step, const std::string& token,
                                        link_use use, reply<status_page_spec> answer) = 0;
  /// A page that takes subscribers.
  [[nodiscard]] virtual result<status_page> page_to_subscribe(const std::string& slug) const = 0;
  /// Further errors: invalid_argument at `email`; resource_exhausted `rate_limited`.
  virtual void subscribe(const status_page_id& page, const std::string& email,
                         reply<void> answer) = 0;

  /// Errors: unavailable `sender_stalled`.
  [[nodiscard]] virtual result<void> readiness() const = 0;
};

}  // namespace statushive
