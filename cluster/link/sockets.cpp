#include "cluster/link/sockets.hpp"

#include <cerrno>
#include <cstring>
#include <memory>
#include <string>
#include <vector>

#include <arpa/inet.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

namespace statushive::cluster {
namespace {

struct address_list {
  addrinfo* first = nullptr;
  address_list() = default;
  address_list(const address_list&) = delete;
  address_list& operator=(const address_list&) = delete;
  ~address_list() {
    if (first != nullptr) freeaddrinfo(first);
  }
};

/// Zero, or the resolver's error.
int find(const endpoint& where, int flags, address_list& found) {
  addrinfo hints{};
  hints.ai_family = AF_UNSPEC;
  hints.ai_socktype = SOCK_STREAM;
  hints.ai_flags = flags | AI_NUMERICSERV;
  return getaddrinfo(where.host.c_str(), std::to_string(where.port).c_str(), &hints, &found.first);
}

error cannot_listen(const endpoint& where, int problem) {
  return error(errc::failed_precondition, "cannot_listen",
               "Cannot listen for other nodes at " + where.str() + ": " + std::strerror(problem) +
                   ".")
      .hinting(problem == EADDRNOTAVAIL
                   ? "If a router maps this address to the machine (NAT), advertise it with "
                     "--cluster and add --cluster-listen 0.0.0.0:" +
                         std::to_string(where.port) + "."
                   : "Choose a free port on an address of this machine.");
}

/// Many systems know their own name as a loopback address, where no other node would find them.
bool is_name(const std::string& host) {
  return !ip_address::parse(host) && host != "localhost";
}

/// Nothing with errno.
std::optional<int> listen_on(const addrinfo& address) {
  const auto descriptor = socket(address.ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  if (descriptor < 0) return std::nullopt;
  const int on = 1;
  if (setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0 &&
      bind(descriptor, address.ai_addr, address.ai_addrlen) == 0 &&
      ::listen(descriptor, SOMAXCONN) == 0) {
    return descriptor;
  }
  const auto problem = errno;
  close(descriptor);
  errno = problem;
  return std::nullopt;
}

uint16_t port_of(int descriptor) {
  sockaddr_storage address{};
  socklen_t size = sizeof address;
  if (getsockname(descriptor, reinterpret_cast<sockaddr*>(&address), &size) != 0) return 0;
  return ntohs(address.ss_family == AF_INET6
                   ? reinterpret_cast<const sockaddr_in6&>(address).sin6_port
                   : reinterpret_cast<const sockaddr_in&>(address).sin_port);
}

}  // namespace

result<listening_socket> listen_at(const endpoint& where) {
  std::vector<std::string> hosts{where.host};
  if (is_name(where.host)) hosts = {"::", "0.0.0.0"};
  int problem = EADDRNOTAVAIL;
  for (const auto& host : hosts) {
    address_list found;
    if (find({host, where.port}, AI_PASSIVE, found) != 0) continue;
    for (const auto* one = found.first; one != nullptr; one = one->ai_next) {
      if (const auto opened = listen_on(*one)) {
        return listening_socket{*opened, {where.host, port_of(*opened)}};
      }
      problem = errno;
    }
  }
  return cannot_listen(where, problem);
}

std::optional<int> connect_to(const endpoint& where) {
  address_list found;
  if (find(where, AI_NUMERICHOST, found) != 0) return std::nullopt;
  const auto descriptor =
      socket(found.first->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
  if (descriptor < 0) return std::nullopt;
  if (connect(descriptor, found.first->ai_addr, found.first->ai_addrlen) == 0 ||
      errno == EINPROGRESS) {
    return descriptor;
  }
  close(descriptor);
  return std::nullopt;
}

void tune(int descriptor, std::chrono::milliseconds unsent_max) {
  const int on = 1;
  const int unsent_bytes = 64 << 10;
  const auto unsent_ms = static_cast<unsigned>(unsent_max.count());
  // What the kernel refuses is a matter of speed, not of correctness.
  (void)setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  (void)setsockopt(descriptor, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsent_bytes, sizeof unsent_bytes);
  (void)setsockopt(descriptor, IPPROTO_TCP, TCP_USER_TIMEOUT, &unsent_ms, sizeof unsent_ms);
}

}  // namespace statushive::cluster
