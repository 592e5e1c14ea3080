#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "cluster/exchange/message_port.hpp"
#include "cluster/link/link.hpp"

namespace statushive::cluster {

/// A message with the credit that it holds: its sender may send as much again when this is gone.
class received_message {
 public:
  /// `release` may be empty.
  received_message(message_origin from, std::string bytes, std::function<void()> release);
  received_message(received_message&& other) noexcept;
  received_message& operator=(received_message&&) = delete;
  ~received_message();

  message_origin from;
  std::string bytes;  ///< Without the topic.

 private:
  std::function<void()> release_;
};

/// Gets what peers do. Called on the link's thread: must only hand over.
class peer_watcher {
 public:
  virtual ~peer_watcher() = default;
  virtual void peer_up(node_id peer, uint64_t incarnation) = 0;
  virtual void peer_down(node_id peer, uint64_t incarnation) = 0;
  virtual void writable(node_id /*peer*/, link_stream /*on*/) {}
};

/// Brings the messages of the link to the parts of the node that they are for, which may come and
/// go while it runs. What comes for a topic without a receiver is dropped. Thread-safe.
class exchange final : public message_port, public link_listener {
 public:
  /// Called on the link's thread: must only hand over.
  using receiver = std::function<void(received_message)>;

  struct hooks {
    std::function<void(uint64_t guest, std::string request)> on_guest;
    std::function<void(node_id by)> on_disowned;
    std::function<void(const std::string& line)> log;
    std::function<void(uint64_t guest, const std::string& request, const std::string& binding)>
        on_peer = {};
  };
  explicit exchange(hooks others);
  ~exchange() override;

  /// Sets the topic's receiver; an empty one ends it. No call to the one before is under way on
  /// another thread when this returns.
  void listen(topic about, receiver to);
  /// Tells the watcher at once, on this thread, of the peers that are up.
  void watch(peer_watcher& watcher);
  /// No call to the watcher is under way on another thread when this returns.
  void unwatch(peer_watcher& watcher);
  /// From now on messages are sent. `over` outlives the object or its disconnect().
  void connect(link& over);
  /// No call to the link is under way when this returns, and none follows.
  void disconnect();

  [[nodiscard]] send_outcome send(node_id to, topic about, std::string bytes) override;

  void peer_up(node_id peer, uint64_t incarnation, uint32_t feature_level) override;
  void peer_down(node_id peer, uint64_t incarnation, down_reason why) override;
  void received(const message_origin& from, link_stream on, std::string bytes) override;
  void writable(node_id peer, link_stream on) override;
  void guest_asked(uint64_t guest, std::string request) override;
  void peer_asked(uint64_t guest, const std::string& request, const std::string& binding) override;
  void disowned(node_id by) override;
  void log(const std::string& line) override;

  /// Messages that were dropped because nobody listens for their topic.
  [[nodiscard]] uint64_t dropped() const;

 private:
  class state;
  std::shared_ptr<state> state_;
};

}  // namespace statushive::cluster
