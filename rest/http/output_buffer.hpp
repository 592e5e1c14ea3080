#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#include "rest/http/tls/transport.hpp"

namespace statushive::http {

/// The bytes that a connection has still to send: a few of framing before and after one body, which
/// is not copied.
class output_buffer {
 public:
  [[nodiscard]] size_t left() const { return head_.size() + body().size() + tail_.size() - sent_; }
  /// Whether a body may be put in.
  [[nodiscard]] bool has_room() const { return body().empty() && tail_.empty(); }

  /// To append to. REQUIRES: has_room()
  [[nodiscard]] std::string& head() { return head_; }
  /// Behind the head. REQUIRES: has_room()
  void put(std::string body, std::string_view tail = {});
  /// The same with bytes that other buffers hold, too.
  void put(std::shared_ptr<const std::string> body, std::string_view tail);
  /// Sends what the socket takes without waiting. As sendmsg(2) does, negative with errno.
  [[nodiscard]] long send_some(transport& to);
  /// Forgets what was sent. REQUIRES: left() == 0
  void clear();

 private:
  [[nodiscard]] std::string_view body() const { return shared_ ? *shared_ : body_; }

  std::string head_;
  std::string body_;
  std::shared_ptr<const std::string> shared_;  ///< Instead of body_, unless null.
  std::string tail_;
  size_t sent_ = 0;
};

}  // namespace statushive::http
