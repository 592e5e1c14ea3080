#include "actors/checks/dns_servers.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <fstream>
#include <sstream>
#include <utility>

#include <netdb.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

// c-ares 1.34 deprecates functions whose successors Debian 12's 1.18 does not have.
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"

namespace statushive::checks {
namespace {

constexpr size_t servers_max = 4;
constexpr int receive_buffer_bytes = 1 << 20;

std::vector<ares_addr_port_node> servers_of(const dns_channel& channel,
                                            const std::vector<sockaddr_in6>& with_zone) {
  std::vector<ares_addr_port_node> list;
  for (const auto& one : with_zone) {
    auto& server = list.emplace_back();
    server.family = AF_INET6;
    std::memcpy(&server.addr.addr6, &one.sin6_addr, sizeof one.sin6_addr);
  }
  ares_addr_port_node* servers = nullptr;
  if (ares_get_servers_ports(channel.handle(), &servers) != ARES_SUCCESS) return {};
  for (auto* node = servers; node != nullptr; node = node->next) {
    // Newer versions of c-ares know the servers with a zone, too.
    const auto is_same = [&](const sockaddr_in6& one) {
      return std::memcmp(&one.sin6_addr, &node->addr.addr6, sizeof one.sin6_addr) == 0;
    };
    if (node->family != AF_INET6 || std::ranges::none_of(with_zone, is_same)) list.push_back(*node);
  }
  if (servers != nullptr) ares_free_data(servers);
  if (list.size() > servers_max) list.resize(servers_max);
  return list;
}

}  // namespace

std::vector<sockaddr_in6> servers_with_zone(const std::string& resolv_conf) {
  std::vector<sockaddr_in6> found;
  std::ifstream file(resolv_conf);
  for (std::string line; std::getline(file, line);) {
    std::istringstream words(line);
    std::string keyword;
    std::string address;
    words >> keyword >> address;
    if (keyword != "nameserver" || address.find('%') == std::string::npos) continue;
    addrinfo hints{};
    hints.ai_family = AF_INET6;
    hints.ai_flags = AI_NUMERICHOST;
    addrinfo* parsed = nullptr;
    if (getaddrinfo(address.c_str(), nullptr, &hints, &parsed) != 0) continue;
    std::memcpy(&found.emplace_back(), parsed->ai_addr, sizeof(sockaddr_in6));
    freeaddrinfo(parsed);
  }
  return found;
}

dns_channel::~dns_channel() {
  if (handle_ != nullptr) ares_destroy(handle_);
}

void dns_channel::on_ready(int fd, bool is_readable, bool is_writable, bool is_failed) {
  ares_process_fd(handle_, is_readable || is_failed ? fd : ARES_SOCKET_BAD,
                  is_writable ? fd : ARES_SOCKET_BAD);
}

bool dns_channel::open(const dns_options& settings, std::vector<sockaddr_in6> with_zone) {
  with_zone_ = std::move(with_zone);
  ares_options wanted{};
  char lookups[] = "b";
  std::string path = settings.resolv_conf;
  wanted.lookups = lookups;
  wanted.flags =
      ARES_FLAG_NOSEARCH | ARES_FLAG_STAYOPEN | ARES_FLAG_NOCHECKRESP | ARES_FLAG_NOALIASES;
  wanted.timeout = static_cast<int>(settings.first_timeout.count());
  wanted.tries = 3;
  wanted.udp_port = wanted.tcp_port = settings.port;
  wanted.resolvconf_path = path.data();
  wanted.sock_state_cb = &dns_channel::on_socket_state;
  wanted.sock_state_cb_data = this;
  // No domains: c-ares 1.18 searches them in spite of ARES_FLAG_NOSEARCH, and for each family by
  // itself, so that the addresses of two names would mix.
  int given = ARES_OPT_FLAGS | ARES_OPT_TIMEOUTMS | ARES_OPT_TRIES | ARES_OPT_LOOKUPS |
              ARES_OPT_SOCK_STATE_CB | ARES_OPT_DOMAINS | ARES_OPT_UDP_PORT | ARES_OPT_TCP_PORT |
              ARES_OPT_RESOLVCONF | ARES_OPT_NOROTATE;
#ifdef ARES_OPT_QUERY_CACHE
  // Newer versions cache answers for up to an hour unless the time is 0 (ares_init_options(3)).
  wanted.qcache_max_ttl = 0;
  // They also shorten later tries at random, by up to half (src/lib/ares_process.c). Tries of one
  // length keep the total.
  wanted.maxtimeout = wanted.timeout;
  wanted.tries = dns_options::first_timeouts_in_total;
  given |= ARES_OPT_QUERY_CACHE | ARES_OPT_MAXTIMEOUTMS;
#endif
  if (ares_init_options(&handle_, &wanted, given) != ARES_SUCCESS) return false;
  static const ares_socket_functions functions = {
      &dns_channel::open_socket, &dns_channel::close_socket, &dns_channel::connect_socket,
      &dns_channel::receive, &dns_channel::send};
  ares_set_socket_functions(handle_, &functions, this);
  return settings.servers.empty() ||
         ares_set_servers_ports_csv(handle_, settings.servers.c_str()) == ARES_SUCCESS;
}

void dns_channel::on_socket_state(void* self, ares_socket_t fd, int readable, int writable) {
  auto& owner = *static_cast<dns_channel*>(self);
  if (readable == 0 && writable == 0) {
    owner.loop_.unwatch(fd);
  } else {
    owner.loop_.watch(fd, readable != 0, writable != 0, owner);
  }
}

ares_socket_t dns_channel::open_socket(int domain, int type, int protocol, void* self) {
  const int fd = socket(domain, type | SOCK_NONBLOCK | SOCK_CLOEXEC, protocol);
  if (fd < 0) {
    static_cast<dns_channel*>(self)->last_errno_ = errno;
    return fd;
  }
  setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &receive_buffer_bytes, sizeof receive_buffer_bytes);
  return fd;
}

int dns_channel::close_socket(ares_socket_t fd, void* /*self*/) {
  return close(fd);
}

int dns_channel::connect_socket(ares_socket_t fd, const sockaddr* address, ares_socklen_t length,
                                void* self) {
  auto& owner = *static_cast<dns_channel*>(self);
  sockaddr_in6 zoned{};
  if (address->sa_family == AF_INET6 && length >= sizeof zoned) {
    std::memcpy(&zoned, address, sizeof zoned);
    for (const auto& one : owner.with_zone_) {
      if (std::memcmp(&one.sin6_addr, &zoned.sin6_addr, sizeof one.sin6_addr) != 0) continue;
      zoned.sin6_scope_id = one.sin6_scope_id;
      address = reinterpret_cast<const sockaddr*>(&zoned);
    }
  }
  const int status = connect(fd, address, length);
  if (status != 0 && errno != EINPROGRESS) owner.last_errno_ = errno;
  return status;
}

ares_ssize_t dns_channel::receive(ares_socket_t fd, void* bytes, size_t count, int flags,
                                  sockaddr* from, ares_socklen_t* length, void* self) {
  const auto received = recvfrom(fd, bytes, count, flags, from, length);
  if (received >= 0) static_cast<dns_channel*>(self)->last_errno_ = 0;
  if (received < 0 && errno != EAGAIN) static_cast<dns_channel*>(self)->last_errno_ = errno;
  return received;
}

ares_ssize_t dns_channel::send(ares_socket_t fd, const iovec* parts, int count, void* self) {
  const auto sent = writev(fd, parts, count);
  if (sent < 0 && errno != EAGAIN) static_cast<dns_channel*>(self)->last_errno_ = errno;
  return sent;
}

lookup_error dns_channel::error_of(int status) const {
  switch (status) {
    case ARES_ENOTFOUND: return lookup_error::nxdomain;
    case ARES_ENODATA: return lookup_error::nodata;
    case ARES_ESERVFAIL: return lookup_error::servfail;
    case ARES_EREFUSED: return lookup_error::refused;
    case ARES_ENOMEM: return lookup_error::overloaded;
    case ARES_ETIMEOUT:
    case ARES_ECONNREFUSED: break;  // Or no descriptor, no network, no server: the sockets know.
    default: return lookup_error::failed;
  }
  switch (last_errno_) {
    case EMFILE:
    case ENFILE:
    case ENOMEM:
    case ENOBUFS: return lookup_error::overloaded;
    case ENETUNREACH:
    case ENETDOWN:
    case EHOSTUNREACH:
    case ECONNREFUSED: return lookup_error::no_network;  // A local server that starts again.
    case 0: return status == ARES_ETIMEOUT ? lookup_error::timeout : lookup_error::failed;
    default: return lookup_error::failed;
  }
}

std::shared_ptr<dns_servers> dns_servers::open(event_loop& loop, const dns_options& settings) {
  auto group = std::make_shared<dns_servers>();
  group->search = read_name_search(settings.resolv_conf);
  const auto with_zone = settings.servers.empty() ? servers_with_zone(settings.resolv_conf)
                                                  : std::vector<sockaddr_in6>();
  const auto open_one = [&] {
    group->channels.push_back(std::make_unique<dns_channel>(loop));
    return group->channels.back()->open(settings, with_zone);
  };
  if (!open_one()) return nullptr;
  auto list = servers_of(*group->channels[0], with_zone);
  for (size_t first = 0; first < list.size(); ++first) {
    if (first > 0) {
      if (!open_one()) return nullptr;
      std::rotate(list.begin(), list.begin() + 1, list.end());
    }
    for (size_t i = 0; i < list.size(); ++i)
      list[i].next = i + 1 < list.size() ? &list[i + 1] : nullptr;
    ares_set_servers_ports(group->channels.back()->handle(), list.data());
  }
  return group;
}

}  // namespace statushive::checks

#pragma GCC diagnostic pop
