#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "actors/channels/channel_type.hpp"
#include "proto/model/notifications/notification.hpp"

namespace statushive::channels {

/// What came of a request, or of a mail.
struct provider_answer {
  uint16_t status = 0;    ///< 0: none, or half of one.
  std::string body = {};  ///< Its beginning; without a status, why there is none.
  std::string retry_after = {};
  bool is_about_recipient = false;  ///< Of a mail: the server had taken login and sender.
};

struct verdict {
  delivery_outcome outcome = delivery_outcome::later;
  uint16_t status = 0;
  std::string words = {};
  /// As the provider asks of the whole channel: 1 s to 1 h.
  std::optional<std::chrono::milliseconds> wait = {};
  bool is_outage = false;    ///< Of `later`: the provider is down for all messages.
  bool is_sure = false;      ///< Of `refused` and `gone`: no second try.
  json::object values = {};  ///< To keep for the thread; of `moved`: the new settings.
};

/// By what the type declares of its answers, and else by the status.
[[nodiscard]] verdict judge(const channel_type& type, const provider_answer& answer, timestamp now);
/// Of the request of lookup_for. If it is `delivered`, `values` replace settings for this attempt.
[[nodiscard]] verdict judge_lookup(const channel_type& type, const provider_answer& answer,
                                   timestamp now);
/// RFC 5321, 4.2.
[[nodiscard]] verdict judge_mail(const provider_answer& answer);

}  // namespace statushive::channels
