#pragma once

#include <functional>

#include "actors/checks/stream/connection.hpp"

namespace statushive::checks {

/// A check that exchanges a few messages over one connection. A type says what it says, and what is
/// to happen when the next line or so many bytes are there.
class dialogue : public running_check, connection::user {
 public:
  /// `protocol` is a constant, as people write its name.
  dialogue(order&& given, std::string_view protocol)
      : running_check(std::move(given)), protocol_(protocol), line_(around(), *this, *this) {}

 protected:
  /// Must end the check, or wait for something.
  using step = std::function<void(std::string_view heard)>;

  /// Who sends more than this speaks something else.
  static constexpr size_t heard_bytes_max = 64 << 10;

  /// The connection stands. As a step.
  virtual void greet() = 0;

  void say(std::string_view bytes) { line_.send(bytes); }
  /// Without its end.
  void hear_line(step next);
  void hear_bytes(size_t count, step next);
  /// Turns to TLS; what came before it and was not asked for is dropped.
  void secure(std::function<void()> next);

  /// Ends the check as up. After last words the server closes.
  void pass(std::string_view last_words = {}, uint16_t status = 0);
  void refuse(failure found, uint16_t status = 0);
  /// With a sentence that has the server as its one value.
  void refuse(failure_reason reason);
  void refuse_protocol();
  /// The server says itself what is wrong with it.
  void refuse_with(std::string_view its_words);

  void on_bytes(std::string_view bytes) override;
  void on_end(CURLcode how) override;

 private:
  void connect(std::vector<ip_address> addresses) override;
  void wake() override { line_.wake(); }
  void time_out() override { on_end(CURLE_OPERATION_TIMEDOUT); }
  void hang_up() override { line_.close(connection::ending::ours); }
  void on_open() override;

  const std::string_view protocol_;
  connection line_;
  std::string heard_;
  size_t taken_ = 0;  ///< Of heard_.
  step next_;
  std::optional<size_t> wanted_;  ///< Bytes for next_; else a line.
  std::function<void()> when_secured_;
};

/// In network order.
[[nodiscard]] std::string big_endian(size_t number, size_t bytes);
[[nodiscard]] size_t from_big_endian(std::string_view bytes);

}  // namespace statushive::checks
