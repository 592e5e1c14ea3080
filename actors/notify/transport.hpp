#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <string>

#include "actors/channels/answers.hpp"
#include "actors/channels/mail.hpp"
#include "actors/channels/requests.hpp"
#include "actors/notify/route.hpp"

namespace statushive::notify {

/// What the provider answered, and what only the transport knows about a failure.
struct transport_answer : channels::provider_answer {
  bool may_have_arrived = false;     ///< The whole message left, but no whole answer came.
  std::string blocked_address = {};  ///< What the guard refused, unless it is cloud metadata.
};

/// How long the transport waits. The limits for mail are those of RFC 5321, 4.5.3.2.
struct transport_limits {
  /// For a whole HTTP request (Standard Webhooks 1.0.0, "Request timeouts"), for the connection to
  /// a mail server, and for its greeting in a test.
  std::chrono::milliseconds request = std::chrono::seconds(15);
  std::chrono::milliseconds greeting = std::chrono::minutes(5);
  std::chrono::milliseconds command = std::chrono::minutes(5);
  std::chrono::milliseconds data_command = std::chrono::minutes(2);
  std::chrono::milliseconds data_block = std::chrono::minutes(3);
  std::chrono::milliseconds confirmation = std::chrono::minutes(10);  ///< After the final dot.
  std::chrono::milliseconds quit = std::chrono::seconds(2);  ///< Its answer changes nothing.
};

/// The way out. Calls block, reach only addresses that the route's policy admits, and follow no
/// redirect. The words of a failure name the setting that may help. Of one thread.
class transport {
 public:
  /// What comes beyond is not read, and the answer is judged without it.
  static constexpr size_t answer_bytes_max = 64 << 10;

  virtual ~transport() = default;
  /// Sends any method; GET and HEAD go without the body.
  [[nodiscard]] virtual transport_answer request(const channels::http_request& what,
                                                 const route& way) = 0;
  [[nodiscard]] virtual transport_answer mail(const channels::mail_server& server,
                                              const std::string& to, const std::string& content,
                                              const route& way) = 0;
};

/// By libcurl. A call ends within a second when `is_stopping`, which outlives it, becomes true.
[[nodiscard]] std::unique_ptr<transport> make_transport(const std::atomic<bool>& is_stopping,
                                                        const transport_limits& limits = {});

}  // namespace statushive::notify
