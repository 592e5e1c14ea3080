#include "cluster/link/peer_directory.hpp"

#include <algorithm>
#include <condition_variable>
#include <map>
#include <mutex>
#include <set>
#include <thread>
#include <utility>

#include <netdb.h>
#include <sys/socket.h>

#include "proto/model/node_config.hpp"
#include "proto/vocabulary/network.hpp"

namespace statushive::cluster {

/// Shared with the thread, which a stop may leave behind in the system's resolver.
class peer_directory::state {
 public:
  state(link& over, resolver names, intervals often)
      : link_(&over), resolve_(std::move(names)), often_(often) {}

  void set_members(std::vector<member_address> members);
  void run();
  void stop();

 private:
  [[nodiscard]] std::vector<std::string> names() const;
  [[nodiscard]] bool is_urgent() const;
  void tell();

  std::mutex mutex_;  ///< Held while the link is called, which never blocks.
  std::condition_variable changed_;
  link* link_;  ///< Null after stop().
  const resolver resolve_;
  const intervals often_;
  std::vector<member_address> members_;
  std::map<std::string, std::vector<std::string>> known_;  ///< By name; none when never resolved.
  std::vector<peer_address> told_;
  bool is_told_ = false;
  bool should_look_ = false;
};

std::vector<std::string> peer_directory::state::names() const {
  std::set<std::string> hosts;
  for (const auto& member : members_) {
    const auto at = endpoint::parse(member.address);
    if (at && !ip_address::parse(at->host)) hosts.insert(at->host);
  }
  return {hosts.begin(), hosts.end()};
}

void peer_directory::state::tell() {
  std::vector<peer_address> peers;
  for (const auto& member : members_) {
    const auto before = std::ranges::find(peers, member.id, &peer_address::id);
    auto& peer = before != peers.end() ? *before : peers.emplace_back(peer_address{member.id, {}});
    const auto at = endpoint::parse(member.address);
    if (!at) continue;
    if (ip_address::parse(at->host)) {
      peer.addresses.push_back(*at);
    } else if (const auto found = known_.find(at->host); found != known_.end()) {
      for (const auto& host : found->second)
        peer.addresses.push_back({host, at->port});
    }
  }
  if (link_ == nullptr || (is_told_ && peers == told_)) return;
  is_told_ = true;
  told_ = peers;
  link_->set_peers(std::move(peers));
}

void peer_directory::state::set_members(std::vector<member_address> members) {
  const std::lock_guard guard(mutex_);
  if (is_told_ && members == members_) return;
  members_ = std::move(members);
  tell();
  should_look_ = true;
  changed_.notify_all();
}

bool peer_directory::state::is_urgent() const {
  std::set<node_id> up;
  for (const auto& row : link_->peers()) {
    if (row.is_up) up.insert(row.id);
  }
  return std::any_of(members_.begin(), members_.end(), [&](const auto& member) {
    const auto at = endpoint::parse(member.address);
    return at && !ip_address::parse(at->host) && !up.contains(member.id);
  });
}

void peer_directory::state::run() {
  std::unique_lock lock(mutex_);
  while (link_ != nullptr) {
    should_look_ = false;
    const auto hosts = names();
    for (const auto& host : hosts) {
      lock.unlock();
      auto found = resolve_(host);
      lock.lock();
      if (link_ == nullptr) return;
      if (!found.empty()) known_[host] = std::move(found);
      tell();
    }
    std::erase_if(known_, [&](const auto& row) {
      return !std::binary_search(hosts.begin(), hosts.end(), row.first);
    });
    const auto is_due = [&] { return link_ == nullptr || should_look_; };
    if (hosts.empty()) {
      changed_.wait(lock, is_due);
    } else {
      changed_.wait_for(lock, is_urgent() ? often_.urgent : often_.regular, is_due);
    }
  }
}

void peer_directory::state::stop() {
  const std::lock_guard guard(mutex_);
  link_ = nullptr;
  changed_.notify_all();
}

peer_directory::peer_directory(link& over) : peer_directory(over, resolve_host, intervals()) {}

peer_directory::peer_directory(link& over, resolver names, intervals often)
    : state_(std::make_shared<state>(over, std::move(names), often)) {
  std::thread([shared = state_] { shared->run(); }).detach();
}

peer_directory::~peer_directory() {
  stop();
}

void peer_directory::set_members(std::vector<member_address> members) {
  state_->set_members(std::move(members));
}

void peer_directory::stop() {
  state_->stop();
}

std::vector<std::string> resolve_host(const std::string& host) {
  addrinfo hints{};
  hints.ai_family = AF_UNSPEC;
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (getaddrinfo(host.c_str(), nullptr, &hints, &found) != 0) return {};
  std::vector<std::string> v4;
  std::vector<std::string> v6;
  for (const auto* one = found; one != nullptr; one = one->ai_next) {
    char text[NI_MAXHOST];
    if (getnameinfo(one->ai_addr, one->ai_addrlen, text, sizeof text, nullptr, 0, NI_NUMERICHOST) ==
        0) {
      (one->ai_family == AF_INET ? v4 : v6).emplace_back(text);
    }
  }
  freeaddrinfo(found);
  v4.insert(v4.end(), v6.begin(), v6.end());
  return v4;
}

}  // namespace statushive::cluster
