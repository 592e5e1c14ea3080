#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "proto/model/notifications/notification.hpp"

namespace statushive::notify {

/// A notification for people: plain text, which nobody has escaped yet.
struct message_words {
  std::string title;
  std::string text;
  std::string subject;  ///< Of a mail: only the word in brackets changes within a thread.
  std::vector<std::pair<std::string, std::string>> facts;  ///< Which `text` has as lines.

  // For templates. Each may be empty.
  std::string state;  ///< `down`, `still down`
  std::string reason;
  std::string began;
  std::string ended;
  std::string duration;
};

/// The same whenever it is asked: times are told as of the notification's making.
[[nodiscard]] message_words words_of(const notification& message, page_language language,
                                     const std::string& time_zone);

/// The message without the monitored addresses, and without details that could reveal them.
[[nodiscard]] notification without_targets(notification message);

/// The dashboard's page about the message's subject, such as `monitors/ID`; may be empty.
[[nodiscard]] std::string dashboard_path_of(const notification& message);
/// The label of a link to that page, or to the dashboard.
[[nodiscard]] std::string_view dashboard_label_of(const notification& message,
                                                  page_language language);

/// For programs: `monitor.down`, `incident.resolved`.
[[nodiscard]] std::string type_of(const notification& message);

/// Whether its link may acknowledge an alert.
[[nodiscard]] bool asks_for_somebody(const notification& message);

}  // namespace statushive::notify
