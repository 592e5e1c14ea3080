#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include <ares.h>
#include <netinet/in.h>

#include "actors/checks/event_loop.hpp"
#include "actors/checks/failure_classification.hpp"
#include "actors/checks/name_search.hpp"

namespace statushive::checks {

struct dns_options {
  std::string servers;  ///< "IP:PORT,..." instead of those of resolv.conf.
  std::string resolv_conf = "/etc/resolv.conf";
  uint16_t port = 53;                                     ///< Of the servers in resolv.conf.
  std::chrono::milliseconds reload_check_interval{5000};  ///< Channels live that long at least.
  std::chrono::milliseconds renewal_interval{600'000};    ///< And at most (RFC 5452, 9.2).
  std::chrono::milliseconds first_timeout{1000};          ///< Until a question is repeated.
  /// How long a silent server is waited for, as a multiple of first_timeout.
  static constexpr int first_timeouts_in_total = 7;
};

/// The name servers of a resolv.conf that have a zone, such as `fe80::1%eth0`: routers announce
/// them, and c-ares 1.18 passes over them.
[[nodiscard]] std::vector<sockaddr_in6> servers_with_zone(const std::string& resolv_conf);

/// One c-ares channel and its sockets, on an event loop and its thread.
class dns_channel final : event_loop::listener {
 public:
  explicit dns_channel(event_loop& events) : loop_(events) {}
  ~dns_channel();
  dns_channel(const dns_channel&) = delete;
  dns_channel& operator=(const dns_channel&) = delete;

  /// False if c-ares does not start.
  [[nodiscard]] bool open(const dns_options& settings, std::vector<sockaddr_in6> with_zone);

  [[nodiscard]] ares_channel handle() const { return handle_; }
  /// Of the latest call that failed, unless something was received since. c-ares reports our own
  /// lack of descriptors or network in the same words as a server that is not there.
  [[nodiscard]] int last_errno() const { return last_errno_; }
  /// What a status of c-ares means here.
  [[nodiscard]] lookup_error error_of(int status) const;

 private:
  void on_ready(int fd, bool is_readable, bool is_writable, bool is_failed) override;
  static void on_socket_state(void* self, ares_socket_t fd, int readable, int writable);
  static ares_socket_t open_socket(int domain, int type, int protocol, void* self);
  static int close_socket(ares_socket_t fd, void* self);
  static int connect_socket(ares_socket_t fd, const sockaddr* address, ares_socklen_t length,
                            void* self);
  static ares_ssize_t receive(ares_socket_t fd, void* bytes, size_t count, int flags,
                              sockaddr* from, ares_socklen_t* length, void* self);
  static ares_ssize_t send(ares_socket_t fd, const iovec* parts, int count, void* self);

  event_loop& loop_;
  std::vector<sockaddr_in6> with_zone_;
  ares_channel handle_ = nullptr;
  int last_errno_ = 0;
};

/// The name servers of one configuration.
struct dns_servers {
  std::vector<std::unique_ptr<dns_channel>> channels;  ///< Channel i asks server i first.
  name_search search;
  size_t questions = 0;

  /// Null if c-ares does not start.
  [[nodiscard]] static std::shared_ptr<dns_servers> open(event_loop& loop,
                                                         const dns_options& settings);
};

}  // namespace statushive::checks
