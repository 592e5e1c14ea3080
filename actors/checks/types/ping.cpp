#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include <netinet/in.h>
#include <sys/socket.h>

#include "actors/checks/stream/connection.hpp"
#include "actors/checks/types/types.hpp"
#include "proto/vocabulary/random.hpp"

namespace statushive::checks {
namespace {

/// The least that ping(8) has allowed to everybody for long.
constexpr std::chrono::milliseconds ping_distance{200};
/// For the others, once one has come back and all are sent.
constexpr std::chrono::seconds straggler_patience{1};

/// RFC 792 and RFC 4443, 4.1. A datagram socket puts in an identifier of its own, so the payload
/// says whose it is.
struct echo_message {
  uint8_t type = 0;
  uint8_t code = 0;
  uint16_t checksum = 0;
  uint16_t identifier = 0;
  uint16_t sequence = 0;
  uint64_t token = 0;

  /// RFC 1071. That of IPv6 is the kernel's (RFC 3542, 3.1).
  void add_checksum() {
    std::array<uint16_t, 8> words{};
    std::memcpy(words.data(), this, sizeof words);
    uint32_t sum = 0;
    for (const auto word : words)
      sum += word;
    sum = (sum & 0xffff) + (sum >> 16);
    checksum = static_cast<uint16_t>(~(sum + (sum >> 16)));
  }
};

/// Down if all are lost, degraded if too many are. The response time is the mean of their round
/// trips.
class ping_check final : public running_check, event_loop::listener {
 public:
  using running_check::running_check;

 private:
  /// IPv4 first: a ping has no handshake by which families could race.
  void connect(std::vector<ip_address> addresses) override {
    std::ranges::stable_sort(addresses, {}, &ip_address::kind);
    int why = 0;
    for (const auto& address : addresses) {
      hang_up();
      why = open(address);
      if (why == 0) return wake();
    }
    const bool is_forbidden = fd_ < 0 && (why == EPERM || why == EACCES);
    fail(is_forbidden ? failure_for(failure_reason::internal, {}, "ping")
                      : classify_connect(why, is_v6_, context()));
  }

  /// Answers errno. Datagram sockets are for the groups of ping_group_range (icmp(7)).
  int open(const ip_address& address) {
    is_v6_ = address.kind == ip_address::family::v6;
    for (const int kind : {SOCK_DGRAM, SOCK_RAW}) {
      fd_ = socket(is_v6_ ? AF_INET6 : AF_INET, kind | SOCK_NONBLOCK | SOCK_CLOEXEC,
                   is_v6_ ? int{IPPROTO_ICMPV6} : int{IPPROTO_ICMP});
      has_ip_header_ = kind == SOCK_RAW && !is_v6_;
      if (fd_ >= 0) break;
    }
    if (fd_ < 0 || connect_to(fd_, address, 0) != 0) return errno;
    system_random().fill({reinterpret_cast<uint8_t*>(&token_), sizeof token_});
    around().events.watch(fd_, true, false, *this);
    return 0;
  }

  void wake() override {
    if (sent_.size() == request().packets) return time_out();
    echo_message asked{.type = static_cast<uint8_t>(is_v6_ ? 128 : 8),
                       .identifier = static_cast<uint16_t>(token_),
                       .sequence = htons(static_cast<uint16_t>(sent_.size())),
                       .token = token_};
    asked.add_checksum();
    const auto now = std::chrono::steady_clock::now();
    if (send(fd_, &asked, sizeof asked, 0) < 0 && answers_ == 0) {
      const int why = errno;
      return fail(classify_connect(why, is_v6_, context()));
    }
    sent_.emplace_back(now);
    if (sent_.size() < request().packets)
      return wake_at(now + std::min(ping_distance, request().timeout / 2 / request().packets));
    await_stragglers(now);
  }

  void await_stragglers(steady_time now) {
    if (sent_.size() == request().packets && answers_ > 0)
      wake_at(now + straggler_patience + round_trips_ / answers_);
  }

  void on_ready(int /*fd*/, bool /*is_readable*/, bool /*is_writable*/,
                bool /*is_failed*/) override {
    std::array<uint8_t, 128> bytes{};
    const auto count = recv(fd_, bytes.data(), bytes.size(), 0);
    const size_t from = has_ip_header_ ? (bytes[0] & 15U) * 4 : 0;
    echo_message reply;
    if (count < static_cast<ssize_t>(from + sizeof reply)) return;
    std::memcpy(&reply, &bytes[from], sizeof reply);
    const size_t which = ntohs(reply.sequence);
    if (reply.type != (is_v6_ ? 129 : 0) || reply.token != token_ || which >= sent_.size() ||
        !sent_[which])
      return;
    const auto now = std::chrono::steady_clock::now();
    round_trips_ += now - *std::exchange(sent_[which], std::nullopt);
    ++answers_ == request().packets ? time_out() : await_stragglers(now);
  }

  void time_out() override {
    const auto sent = static_cast<int>(sent_.size());
    const auto loss =
        failure_for(failure_reason::packet_loss,
                    {std::to_string(sent - answers_), std::to_string(sent), target().host});
    if (answers_ == 0) return fail(loss);
    set_response_time(std::chrono::round<std::chrono::milliseconds>(round_trips_ / answers_));
    100 * (sent - answers_) > request().loss_percent_max* sent ? degrade(loss) : succeed();
  }

  void hang_up() override {
    if (fd_ >= 0) around().events.close_watched(std::exchange(fd_, -1));
  }

  int fd_ = -1;
  bool is_v6_ = false;
  bool has_ip_header_ = false;
  uint64_t token_ = 0;
  std::vector<std::optional<steady_time>> sent_;  ///< Nothing once it is answered.
  int answers_ = 0;
  steady_time::duration round_trips_{};
};

}  // namespace

std::unique_ptr<running_check> make_ping_check(running_check::order&& given) {
  return std::make_unique<ping_check>(std::move(given));
}

}  // namespace statushive::checks
