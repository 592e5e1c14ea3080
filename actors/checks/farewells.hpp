#pragma once

#include <chrono>
#include <list>
#include <optional>
#include <unordered_map>

#include "actors/checks/event_loop.hpp"

namespace statushive::checks {

/// Connections whose answer is known, until their server closes them, as each request asks it to
/// (RFC 9112, 9.6). A server that is left with a reset logs an error, and whoever closes first
/// keeps the port in TIME_WAIT: with many checks of one address that uses up the local ones. What
/// comes meanwhile is thrown away. Of one thread.
class farewells final : event_loop::listener {
 public:
  static constexpr std::chrono::seconds patience{1};  ///< Then it is reset after all.
  static constexpr size_t bytes_max = 1 << 20;        ///< Thrown away, before that.
  static constexpr size_t open_max = 1'000;           ///< With one more the oldest is reset.

  explicit farewells(event_loop& loop) : loop_(loop) {}
  ~farewells();
  farewells(const farewells&) = delete;
  farewells& operator=(const farewells&) = delete;

  /// Takes the connection over. REQUIRES: closing it would reset it
  void take(int fd);

  /// When on_time() must be called at the latest.
  [[nodiscard]] std::optional<steady_time> next_deadline() const;
  void on_time(steady_time now);

 private:
  struct connection {
    int fd = -1;
    steady_time until;
    size_t bytes_left = bytes_max;
  };

  void on_ready(int fd, bool is_readable, bool is_writable, bool is_failed) override;
  void end(std::list<connection>::iterator one);

  event_loop& loop_;
  std::list<connection> open_;  ///< The oldest first.
  std::unordered_map<int, std::list<connection>::iterator> by_fd_;
};

}  // namespace statushive::checks
