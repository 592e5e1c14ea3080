#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <ares.h>

#include "actors/checks/dns_servers.hpp"
#include "actors/checks/event_loop.hpp"
#include "actors/checks/failure_classification.hpp"
#include "proto/vocabulary/network.hpp"

namespace statushive::checks {

/// The addresses of one family that a name has, or why there are none.
struct family_answer {
  std::vector<ip_address> addresses;
  std::chrono::seconds ttl{};
  lookup_error error = lookup_error::none;
  std::string detail;
};

/// Questions to the system's name servers through c-ares, on one event loop and its thread.
///
/// c-ares goes on to the next server when one is silent, but not when one answers SERVFAIL or
/// REFUSED (it tells those apart only with ARES_FLAG_NOCHECKRESP, which ends its own fail-over). So
/// there is one channel for each server, whose list starts with that server, and a question is put
/// to one channel after the other. A changed resolv.conf is read again: names must not fail until a
/// restart because the network gave out other servers. Channels are replaced after a failure that
/// may be theirs, too: c-ares 1.18 never closes a socket that cannot send any more, as after a
/// change of the machine's address.
class dns_client {
 public:
  using options = dns_options;
  using handler = std::function<void(family_answer)>;

  dns_client(event_loop& loop, options settings);
  ~dns_client();
  dns_client(const dns_client&) = delete;
  dns_client& operator=(const dns_client&) = delete;

  /// What the hosts file has for the name, both families; `localhost` and names below it are always
  /// there (RFC 6761, 6.3). Reads a small local file.
  [[nodiscard]] family_answer find_in_hosts_file(const std::string& host);

  /// The full names that a short one may stand for, in the order in which to ask (resolv.conf(5),
  /// `search` and `ndots`). One with dots enough stands for itself alone: where a site's name is
  /// gone, one of our own domain must not answer in its place.
  [[nodiscard]] std::vector<std::string> full_names(const std::string& host);

  /// Asks the servers about a full name. Calls `done` once, perhaps before it returns, or never if
  /// the client is destroyed first. A silent network ends it as `timeout` after some seconds per
  /// server.
  void query(const std::string& host, ip_address::family kind, handler done);

  /// c-ares repeats unanswered questions only when told that time passes: call this every
  /// tick_interval while there are questions.
  void tick();
  static constexpr std::chrono::milliseconds tick_interval{50};

  [[nodiscard]] size_t questions() const { return questions_; }

 private:
  struct question;

  void renew_if_due();
  void renew(std::string stamp);
  void ask(std::unique_ptr<question> asked);
  void answer(std::unique_ptr<question> asked, int status, const ares_addrinfo* found);

  event_loop& loop_;
  const options settings_;
  std::shared_ptr<dns_servers>
      group_;  ///< Questions go to this one; null if c-ares does not start.
  std::vector<std::shared_ptr<dns_servers>> retired_;  ///< Of older configurations, until answered.
  ares_channel hosts_file_ = nullptr;
  size_t questions_ = 0;
  bool is_closing_ = false;
  std::string configuration_stamp_;
  steady_time next_reload_check_{};
  steady_time renewal_due_{};
  bool is_doubted_ = false;  ///< A question failed as it does where the sockets are of no use.
};

}  // namespace statushive::checks
