#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <string>

#include "actors/channels/answers.hpp"
#include "actors/channels/mail.hpp"
#include "actors/channels/requests.hpp"
#include "proto/vocabulary/network.hpp"

namespace statushive::notify {

/// The way out. Calls block, reach only addresses that the policy admits, and follow no redirect.
/// Of one thread.
class transport {
 public:
  /// Standard Webhooks 1.0.0, "Request timeouts".
  static constexpr std::chrono::seconds patience{15};
  /// What comes beyond is not read, and the answer is judged without it.
  static constexpr size_t answer_bytes_max = 64 << 10;

  virtual ~transport() = default;
  [[nodiscard]] virtual channels::provider_answer request(const channels::http_request& what,
                                                          const address_policy& policy) = 0;
  [[nodiscard]] virtual channels::provider_answer mail(const channels::mail_server& server,
                                                       const std::string& to,
                                                       const std::string& content,
                                                       const address_policy& policy) = 0;
};

/// By libcurl. A call ends within a second when `is_stopping`, which outlives it, becomes true.
[[nodiscard]] std::unique_ptr<transport> make_transport(
    const std::atomic<bool>& is_stopping, std::chrono::milliseconds patience = transport::patience);

}  // namespace statushive::notify
