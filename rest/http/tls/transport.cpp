#include "rest/http/tls/transport.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include <netinet/in.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <sys/socket.h>

namespace statushive::http {

transport::~transport() {
  SSL_free(tls_);
}

long transport::receive(std::span<char> into) {
  if (offered_ != nullptr) {
    if (const auto got = ::recv(fd_, into.data(), 1, MSG_DONTWAIT | MSG_PEEK); got <= 0) return got;
    if (into[0] == SSL3_RT_HANDSHAKE) tls_ = offered_->accept(fd_);
    offered_ = nullptr;
  }
  if (tls_ == nullptr) return ::recv(fd_, into.data(), into.size(), MSG_DONTWAIT);
  // The first read takes what OpenSSL's buffer holds in one call; later ones only empty it.
  size_t filled = 0;
  long got = 0;
  do {
    SSL_set_read_ahead(tls_, filled == 0 ? 1 : 0);
    got = outcome_of(SSL_read(tls_, into.data() + filled, static_cast<int>(into.size() - filled)));
    filled += static_cast<size_t>(std::max(got, 0L));
  } while (got > 0 && SSL_has_pending(tls_) == 1);
  awaits_room_ = got < 0 && SSL_want_write(tls_);
  return filled > 0 ? static_cast<long>(filled) : got;
}

long transport::send(std::span<iovec> pieces) {
  if (tls_ == nullptr) {
    msghdr message{};
    message.msg_iov = pieces.data();
    message.msg_iovlen = pieces.size();
    return ::sendmsg(fd_, &message, MSG_NOSIGNAL | MSG_DONTWAIT);
  }
  // Head and body in one record.
  static thread_local std::array<char, SSL3_RT_MAX_PLAIN_LENGTH> record;
  size_t filled = 0;
  for (const auto& piece : pieces) {
    const auto taken = std::min(piece.iov_len, record.size() - filled);
    std::memcpy(record.data() + filled, piece.iov_base, taken);
    filled += taken;
  }
  const auto sent = outcome_of(SSL_write(tls_, record.data(), static_cast<int>(filled)));
  if (sent != 0) return sent;
  errno = EPIPE;
  return -1;
}

/// Leaves the thread's queue of errors empty, as the next SSL_get_error(3ssl) needs it.
long transport::outcome_of(int count) {
  if (count > 0) return count;
  const int status = SSL_get_error(tls_, count);
  ERR_clear_error();
  if (status == SSL_ERROR_ZERO_RETURN) return 0;
  errno = status == SSL_ERROR_WANT_READ || status == SSL_ERROR_WANT_WRITE ? EAGAIN : EPROTO;
  return -1;
}

bool transport::end_output() {
  if (tls_ != nullptr && SSL_shutdown(tls_) < 0) ERR_clear_error();
  return ::shutdown(fd_, SHUT_WR) == 0;
}

bool is_to_itself(int fd) {
  const auto end_by = [fd](decltype(&::getsockname) ask) {
    sockaddr_in6 end{};  // An IPv4 address fits, and has its port in the same place.
    socklen_t size = sizeof end;
    const bool is_known = ask(fd, reinterpret_cast<sockaddr*>(&end), &size) == 0;
    end.sin6_port = 0;
    return is_known ? std::string(reinterpret_cast<const char*>(&end), size) : std::string();
  };
  const auto own = end_by(::getsockname);
  return !own.empty() && own == end_by(::getpeername);
}

}  // namespace statushive::http
