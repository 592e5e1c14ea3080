#include "actors/checks/farewells.hpp"

#include <array>
#include <cerrno>

#include <sys/socket.h>
#include <unistd.h>

namespace statushive::checks {

farewells::~farewells() {
  while (!open_.empty())
    end(open_.begin());
}

void farewells::take(int fd) {
  if (open_.size() >= open_max) end(open_.begin());
  open_.push_back({fd, std::chrono::steady_clock::now() + patience});
  by_fd_[fd] = std::prev(open_.end());
  loop_.watch(fd, true, false, *this);
}

void farewells::end(std::list<connection>::iterator one) {
  loop_.close_watched(one->fd);
  by_fd_.erase(one->fd);
  open_.erase(one);
}

void farewells::on_ready(int fd, bool /*is_readable*/, bool /*is_writable*/, bool /*is_failed*/) {
  const auto one = by_fd_.at(fd);
  static thread_local std::array<char, 64 << 10> ignored;
  const auto received = recv(fd, ignored.data(), ignored.size(), MSG_DONTWAIT);
  if (received < 0 && errno == EAGAIN) return;
  if (received > 0 && static_cast<size_t>(received) < one->bytes_left) {
    one->bytes_left -= static_cast<size_t>(received);
    return;
  }
  if (received == 0) {
    const linger as_usual{0, 0};
    setsockopt(fd, SOL_SOCKET, SO_LINGER, &as_usual, sizeof as_usual);
  }
  end(one);
}

std::optional<steady_time> farewells::next_deadline() const {
  return open_.empty() ? std::nullopt : std::optional(open_.front().until);
}

void farewells::on_time(steady_time now) {
  while (!open_.empty() && open_.front().until <= now)
    end(open_.begin());
}

}  // namespace statushive::checks
