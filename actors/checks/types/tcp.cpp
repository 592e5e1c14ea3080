#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <utility>

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include "actors/checks/types/types.hpp"

namespace statushive::checks {
namespace {

/// The head start of an address before the next one is tried beside it (RFC 8305, 5).
constexpr std::chrono::milliseconds attempt_delay{250};
/// With one more the oldest is given up: a check has two descriptors.
constexpr size_t attempts_max = 2;

/// As connect(2) answers.
int connect_to(int fd, const ip_address& address, uint16_t port) {
  if (address.kind == ip_address::family::v4) {
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(port);
    std::memcpy(&to.sin_addr, address.bytes.data(), sizeof to.sin_addr);
    return connect(fd, reinterpret_cast<const sockaddr*>(&to), sizeof to);
  }
  sockaddr_in6 to{};
  to.sin6_family = AF_INET6;
  to.sin6_port = htons(port);
  std::memcpy(&to.sin6_addr, address.bytes.data(), sizeof to.sin6_addr);
  return connect(fd, reinterpret_cast<const sockaddr*>(&to), sizeof to);
}

/// Up is a connection that stands, takes `send`, and brings `expect` within body_bytes_max. What
/// the target sends is never repeated: it may be a secret, and need not be text.
class tcp_check final : public running_check, event_loop::listener {
 public:
  explicit tcp_check(order given) : running_check(std::move(given)), unsent_(request().send) {}

 private:
  void connect(std::vector<ip_address> addresses) override {
    untried_ = std::move(addresses);
    attempt();
  }
  void wake() override {
    if (!is_connected_ && !untried_.empty()) attempt();
  }
  void time_out() override {
    if (!is_connected_) return fail(classify_connect(ETIMEDOUT, is_ipv6_, context()));
    end_unmet(failure_reason::response_timeout,
              "did not answer within " + std::to_string(request().timeout.count()) + " ms");
  }
  void hang_up() override {
    while (!open_.empty())
      drop(open_.back());
  }
  void on_ready(int fd, bool is_readable, bool is_writable, bool is_failed) override;

  void attempt();
  void on_failed_attempt(int os_errno);
  void drop(int fd);
  void exchange(int fd);
  void look_through(std::string_view more);
  void end_unmet(failure_reason silent, const std::string& how);

  std::vector<ip_address> untried_;
  std::vector<int> open_;  ///< The oldest first; once connected, that one alone.
  bool is_ipv6_ = false;   ///< The latest attempt.
  bool is_connected_ = false;
  std::string_view unsent_;
  std::string tail_;  ///< Of what was received: the expected text may begin in it.
  size_t received_ = 0;
};

/// The families take turns, IPv6 first (RFC 8305, 4).
void tcp_check::attempt() {
  using enum ip_address::family;
  auto next = std::ranges::find(untried_, is_ipv6_ ? v4 : v6, &ip_address::kind);
  if (next == untried_.end()) next = untried_.begin();
  const auto address = *next;
  untried_.erase(next);
  is_ipv6_ = address.kind == v6;
  if (open_.size() == attempts_max) drop(open_.front());
  const int fd =
      socket(is_ipv6_ ? AF_INET6 : AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  if (fd < 0) return on_failed_attempt(errno);
  if (connect_to(fd, address, target().port) != 0 && errno != EINPROGRESS) {
    const int why = errno;
    close(fd);
    return on_failed_attempt(why);
  }
  open_.push_back(fd);
  around().events.watch(fd, false, true, *this);
  if (untried_.empty()) return;
  // One that will be given up gets its share of the time before.
  const auto now = std::chrono::steady_clock::now();
  const auto share = (deadline() - now) / std::ssize(untried_) / 2;
  around().recipient.wake_at(*this, now + (open_.size() < attempts_max ? attempt_delay : share));
}

void tcp_check::on_failed_attempt(int os_errno) {
  auto found = classify_connect(os_errno, is_ipv6_, context());
  if (untried_.empty() && open_.empty()) return fail(std::move(found));
  note_failed_address(std::move(found));
  if (!untried_.empty()) attempt();
}

void tcp_check::drop(int fd) {
  around().events.unwatch(fd);
  close(fd);
  std::erase(open_, fd);
}

void tcp_check::on_ready(int fd, bool /*is_readable*/, bool /*is_writable*/, bool /*is_failed*/) {
  if (is_connected_) return exchange(fd);
  // The event may be of an earlier socket with this number, so the socket itself is asked.
  sockaddr_storage peer{};
  socklen_t length = sizeof peer;
  if (getpeername(fd, reinterpret_cast<sockaddr*>(&peer), &length) != 0) {
    int why = 0;
    length = sizeof why;
    if (getsockopt(fd, SOL_SOCKET, SO_ERROR, &why, &length) != 0) why = errno;
    if (why == 0) return;
    // These two say that it stood, and was ended before we looked.
    if (why != ECONNRESET && why != EPIPE) {
      drop(fd);
      return on_failed_attempt(why);
    }
  }
  is_connected_ = true;
  while (open_.size() > 1)
    drop(open_.front() == fd ? open_.back() : open_.front());
  exchange(fd);
}

void tcp_check::exchange(int fd) {
  const auto is_reset = [this](ssize_t bytes) {
    if (bytes >= 0 || errno == EAGAIN) return false;
    end_unmet(failure_reason::connection_reset, "reset the connection");
    return true;
  };
  if (!unsent_.empty()) {
    const auto sent = send(fd, unsent_.data(), unsent_.size(), MSG_NOSIGNAL);
    if (is_reset(sent)) return;
    if (sent > 0) unsent_.remove_prefix(static_cast<size_t>(sent));
    if (!unsent_.empty()) return;
  }
  if (request().expect.empty()) return succeed();
  around().events.watch(fd, true, false, *this);
  static thread_local std::array<char, 64 << 10> bytes;
  const auto count = recv(fd, bytes.data(), bytes.size(), 0);
  if (is_reset(count) || count < 0) return;
  if (count > 0) return look_through({bytes.data(), static_cast<size_t>(count)});
  end_unmet(failure_reason::empty_reply, "closed the connection without a response");
}

void tcp_check::look_through(std::string_view more) {
  const auto& expected = request().expect;
  received_ += more.size();
  tail_ += more;
  if (memmem(tail_.data(), tail_.size(), expected.data(), expected.size()) != nullptr)
    return succeed();
  if (received_ >= around().settings.body_bytes_max) {
    return end_unmet(failure_reason::keyword_missing, {});
  }
  tail_.erase(0, tail_.size() - std::min(tail_.size(), expected.size()));
}

/// `silent` and `how` count where the target said nothing at all.
void tcp_check::end_unmet(failure_reason silent, const std::string& how) {
  const auto who = place(context());
  if (received_ == 0) return fail({silent, who + ' ' + how});
  fail({failure_reason::keyword_missing, "The answer of " + who + " lacks the expected text"});
}

}  // namespace

std::unique_ptr<running_check> make_tcp_check(running_check::order given) {
  return std::make_unique<tcp_check>(std::move(given));
}

}  // namespace statushive::checks
