#include "cluster/exchange/exchange.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <map>
#include <mutex>
#include <shared_mutex>
#include <utility>

namespace statushive::cluster {
namespace {

constexpr size_t topics_end = 9;

}  // namespace

received_message::received_message(message_origin origin, std::string content,
                                   std::function<void()> release)
    : from(origin), bytes(std::move(content)), release_(std::move(release)) {}

received_message::received_message(received_message&& other) noexcept
    : from(other.from),
      bytes(std::move(other.bytes)),
      release_(std::exchange(other.release_, nullptr)) {}

received_message::~received_message() {
  if (release_) release_();
}

/// Outlives the exchange for as long as messages are held.
class exchange::state {
 public:
  void connect(link* over) {
    const std::lock_guard guard(mutex_);
    link_ = over;
  }
  send_outcome send(node_id to, link_stream on, std::string bytes) {
    const std::shared_lock guard(mutex_);
    return link_ == nullptr ? send_outcome::not_connected : link_->send(to, on, std::move(bytes));
  }
  void consumed(const message_origin& from, link_stream on, size_t bytes) {
    const std::shared_lock guard(mutex_);
    if (link_ != nullptr) link_->consumed(from, on, bytes);
  }

  template <class Call>
  void tell_watchers(const Call& call) {
    const auto all = watchers;
    for (auto* watcher : all) {
      const auto is_still_there =
          std::find(watchers.begin(), watchers.end(), watcher) != watchers.end();
      if (is_still_there) call(*watcher);
    }
  }

  hooks others;
  std::atomic<uint64_t> dropped{0};

  /// Held while receivers and watchers are called; recursive, because they may change both.
  std::recursive_mutex calls;
  std::array<std::shared_ptr<const receiver>, topics_end> receivers;
  std::vector<peer_watcher*> watchers;
  std::map<node_id, uint64_t> up;  ///< With their incarnations.

 private:
  std::shared_mutex mutex_;  ///< Held shared while the link is called, which never blocks.
  link* link_ = nullptr;
};

exchange::exchange(hooks others) : state_(std::make_shared<state>()) {
  state_->others = std::move(others);
}

exchange::~exchange() {
  disconnect();
}

void exchange::listen(topic about, receiver to) {
  const std::lock_guard guard(state_->calls);
  state_->receivers.at(static_cast<size_t>(about)) =
      to ? std::make_shared<const receiver>(std::move(to)) : nullptr;
}

void exchange::watch(peer_watcher& watcher) {
  const std::lock_guard guard(state_->calls);
  state_->watchers.push_back(&watcher);
  const auto up = state_->up;
  for (const auto& [peer, incarnation] : up)
    watcher.peer_up(peer, incarnation);
}

void exchange::unwatch(peer_watcher& watcher) {
  const std::lock_guard guard(state_->calls);
  std::erase(state_->watchers, &watcher);
}

void exchange::connect(link& over) {
  state_->connect(&over);
}

void exchange::disconnect() {
  state_->connect(nullptr);
}

send_outcome exchange::send(node_id to, topic about, std::string bytes) {
  if (bytes.size() > message_bytes_max) return send_outcome::too_large;
  bytes.push_back(static_cast<char>(about));
  return state_->send(to, stream_of(about), std::move(bytes));
}

void exchange::peer_up(node_id peer, uint64_t incarnation, uint32_t /*feature_level*/) {
  const std::lock_guard guard(state_->calls);
  state_->up[peer] = incarnation;
  state_->tell_watchers([&](peer_watcher& one) { one.peer_up(peer, incarnation); });
}

void exchange::peer_down(node_id peer, uint64_t incarnation, down_reason /*why*/) {
  const std::lock_guard guard(state_->calls);
  state_->up.erase(peer);
  state_->tell_watchers([&](peer_watcher& one) { one.peer_down(peer, incarnation); });
}

void exchange::received(const message_origin& from, link_stream on, std::string bytes) {
  const auto size = bytes.size();
  size_t about = 0;
  if (!bytes.empty()) {
    about = static_cast<uint8_t>(bytes.back());
    bytes.pop_back();
  }
  const std::lock_guard guard(state_->calls);
  if (about >= topics_end || !state_->receivers[about] ||
      stream_of(static_cast<topic>(about)) != on) {
    ++state_->dropped;
    state_->consumed(from, on, size);
    return;
  }
  const auto to = state_->receivers[about];
  (*to)({from, std::move(bytes),
         [owner = state_, from, on, size] { owner->consumed(from, on, size); }});
}

void exchange::writable(node_id peer, link_stream on) {
  const std::lock_guard guard(state_->calls);
  state_->tell_watchers([&](peer_watcher& one) { one.writable(peer, on); });
}

void exchange::guest_asked(uint64_t guest, std::string request) {
  if (state_->others.on_guest) state_->others.on_guest(guest, std::move(request));
}

void exchange::peer_asked(uint64_t guest, const std::string& request, const std::string& binding) {
  if (state_->others.on_peer) state_->others.on_peer(guest, request, binding);
}

void exchange::disowned(node_id by) {
  if (state_->others.on_disowned) state_->others.on_disowned(by);
}

void exchange::log(const std::string& line) {
  if (state_->others.log) state_->others.log(line);
}

uint64_t exchange::dropped() const {
  return state_->dropped;
}

}  // namespace statushive::cluster
