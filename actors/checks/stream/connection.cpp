#include "actors/checks/stream/connection.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <openssl/err.h>
#include <sys/socket.h>

namespace statushive::checks {
namespace {

/// The head start of an address before the next one is tried beside it (RFC 8305, 5).
constexpr std::chrono::milliseconds attempt_delay{250};
/// With one more the oldest is given up: a check has two descriptors.
constexpr size_t attempts_max = 2;

}  // namespace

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

void connection::open(const url_target& to, std::vector<ip_address> addresses, bool is_tolerant,
                      std::string_view protocols) {
  port_ = to.port;
  protocols_ = protocols;
  untried_ = std::move(addresses);
  facts_ = {};
  facts_.is_tls = to.is_tls;
  facts_.certificate.host = to.literal && to.is_tls ? to.literal->str() : to.host;
  facts_.certificate.is_tolerant = is_tolerant;
  facts_.marks.begun = std::chrono::steady_clock::now();
  attempt();
}

void connection::wake() {
  if (!untried_.empty()) attempt();
}

/// The families take turns, IPv6 first (RFC 8305, 4).
void connection::attempt() {
  using enum ip_address::family;
  auto next = std::ranges::find(untried_, facts_.is_ipv6 ? v4 : v6, &ip_address::kind);
  if (next == untried_.end()) next = untried_.begin();
  const auto address = *next;
  untried_.erase(next);
  facts_.is_ipv6 = address.kind == v6;
  if (open_.size() == attempts_max) drop(open_.front());
  const int fd =
      socket(facts_.is_ipv6 ? AF_INET6 : AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  // Linux then ends its handshake with our first bytes, not with a packet of its own
  // (tcp_rcv_synsent_state_process in net/ipv4/tcp_input.c).
  if (const int yes = 1; fd >= 0 && (facts_.is_tls || user_.speaks_first()))
    setsockopt(fd, IPPROTO_TCP, TCP_DEFER_ACCEPT, &yes, sizeof yes);
  if (fd < 0 || (connect_to(fd, address, port_) != 0 && errno != EINPROGRESS))
    return on_failed_attempt(fd, errno == EADDRNOTAVAIL && facts_.is_ipv6 ? ENETUNREACH : errno);
  open_.push_back(fd);
  if (!untried_.empty()) {
    // One that will be given up gets its share of the time before.
    const auto now = std::chrono::steady_clock::now();
    const auto share = (check_.deadline() - now) / std::ssize(untried_) / 2;
    check_.wake_at(now + (open_.size() < attempts_max ? attempt_delay : share));
  }
  look_at_attempt(fd);
}

/// Asks the socket itself, as an event may be of an earlier one with its number. Sending nothing
/// says whether it stands, or why not.
void connection::look_at_attempt(int fd) {
  if (::send(fd, "", 0, MSG_NOSIGNAL) != 0) {
    if (errno == EAGAIN) return around_.events.watch(fd, false, true, *this);
    // These two say that it stood, and was ended before we looked.
    if (errno != ECONNRESET && errno != EPIPE) return on_failed_attempt(fd, errno);
    is_reset_ = true;
  }
  facts_.is_connected = true;
  facts_.marks.connected = std::chrono::steady_clock::now();
  untried_.clear();
  while (open_.size() > 1)
    drop(open_.front() == fd ? open_.back() : open_.front());
  facts_.is_tls ? secure() : on_opened();
}

void connection::on_failed_attempt(int fd, int os_errno) {
  if (fd >= 0) drop(fd);
  // An address without a route from here, as IPv6 often is, says less than any other.
  if (facts_.os_errno == 0 || (os_errno != ENETUNREACH && os_errno != EAFNOSUPPORT))
    facts_.os_errno = os_errno;
  if (!untried_.empty()) return attempt();
  if (open_.empty()) user_.on_end(CURLE_COULDNT_CONNECT);
}

void connection::drop(int fd) {
  around_.events.close_watched(fd);
  std::erase(open_, fd);
}

void connection::secure() {
  facts_.is_tls = true;
  facts_.marks.securing = std::chrono::steady_clock::now();
  facts_.marks.answered.reset();
  // Else the request would wait for the acknowledgement of the handshake's end.
  const int yes = 1;
  setsockopt(open_[0], IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
  tls_ = around_.tls.begin(open_[0], facts_.certificate);
  if (!tls_) return user_.on_end(CURLE_OUT_OF_MEMORY);
  SSL_set_alpn_protos(tls_.get(), reinterpret_cast<const unsigned char*>(protocols_.data()),
                      static_cast<unsigned>(protocols_.size()));
  shake_hands();
}

void connection::shake_hands() {
  ERR_clear_error();  // SSL_get_error(3ssl) needs an empty queue.
  errno = 0;
  const int status = SSL_get_error(tls_.get(), SSL_connect(tls_.get()));
  if (status == SSL_ERROR_WANT_READ || status == SSL_ERROR_WANT_WRITE)
    return await(status == SSL_ERROR_WANT_WRITE);
  if (status != SSL_ERROR_NONE) {
    note_tls_error();
    const bool is_refused =
        facts_.certificate.error != X509_V_OK && !facts_.certificate.is_tolerant;
    return user_.on_end(is_refused ? CURLE_PEER_FAILED_VERIFICATION : CURLE_SSL_CONNECT_ERROR);
  }
  facts_.is_handshaken = true;
  facts_.marks.secured = std::chrono::steady_clock::now();
  on_opened();
}

void connection::note_tls_error() {
  const char* otherwise =
      errno == ECONNRESET || errno == EPIPE ? "reset by peer" : "unexpected eof";
  const char* reason = ERR_reason_error_string(ERR_get_error());
  facts_.error_text = reason != nullptr ? reason : otherwise;
  ERR_clear_error();
}

void connection::on_opened() {
  await(false);
  user_.on_open();
}

void connection::await(bool is_writing) {
  if (std::exchange(awaits_writing_, is_writing) != is_writing)
    around_.events.watch(open_[0], true, is_writing, *this);
}

void connection::on_ready(int fd, bool is_readable, bool is_writable, bool is_failed) {
  if (!facts_.is_connected) return look_at_attempt(fd);
  if (tls_ && !facts_.is_handshaken) return shake_hands();
  if (is_writable) flush();
  if (is_readable || is_failed) receive();
}

void connection::send(std::string_view bytes) {
  unsent_ += bytes;
  flush();
}

void connection::flush() {
  if (unsent_.empty()) return await(false);
  errno = 0;
  const ssize_t sent = tls_
                           ? SSL_write(tls_.get(), unsent_.data(), static_cast<int>(unsent_.size()))
                           : ::send(open_[0], unsent_.data(), unsent_.size(), MSG_NOSIGNAL);
  if (sent > 0) {
    unsent_.erase(0, static_cast<size_t>(sent));
  } else if (errno != EAGAIN) {
    is_reset_ = true;
    unsent_.clear();
  }
  await(!unsent_.empty());
}

/// Once for each event, so that a fast server holds up nobody. A TLS record fits as a whole.
void connection::receive() {
  static thread_local std::array<char, 64 << 10> bytes;
  if (tls_) ERR_clear_error();
  errno = 0;
  const ssize_t count = tls_ ? SSL_read(tls_.get(), bytes.data(), bytes.size())
                             : recv(open_[0], bytes.data(), bytes.size(), 0);
  if (count > 0) {
    facts_.is_answered = true;
    if (!facts_.marks.answered) facts_.marks.answered = std::chrono::steady_clock::now();
    return user_.on_bytes({bytes.data(), static_cast<size_t>(count)});
  }
  bool is_closed = count == 0;
  if (tls_) {
    const int status = SSL_get_error(tls_.get(), static_cast<int>(count));
    if (status == SSL_ERROR_WANT_READ || status == SSL_ERROR_WANT_WRITE) return;
    is_closed = status == SSL_ERROR_ZERO_RETURN;
    if (!is_closed) note_tls_error();
  } else if (errno == EAGAIN) {
    return;
  }
  user_.on_end(is_closed && !is_reset_ ? CURLE_GOT_NOTHING : CURLE_RECV_ERROR);
}

void connection::close(ending by) {
  if (tls_ && by != ending::reset && SSL_is_init_finished(tls_.get()) != 0) {
    SSL_shutdown(tls_.get());
    ERR_clear_error();
  }
  tls_.reset();
  for (const int fd : open_) {
    char more = 0;
    const bool is_over = by == ending::ours || (by == ending::theirs && recv(fd, &more, 1, 0) == 0);
    const linger at_once{1, 0};
    if (!is_over) setsockopt(fd, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
    is_over || by == ending::reset ? around_.events.close_watched(fd)
                                   : around_.transfers.leaving().take(fd);
  }
  open_.clear();
  untried_.clear();
  unsent_.clear();
  awaits_writing_.reset();
  is_reset_ = false;
}

}  // namespace statushive::checks
