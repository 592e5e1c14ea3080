#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "cluster/exchange/exchange.hpp"
#include "proto/vocabulary/figures.hpp"
#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {

/// What one node may ask another. On the wire; never renumber.
enum class question : uint8_t {
  propose = 1,        ///< To the leader: an encoded command. Answer: index, encoded outcome.
  read_index = 2,     ///< To the leader: up to where to apply for a read that misses nothing.
  lease = 3,          ///< To the leader: may I go on as an owner? Urgent.
  check = 4,          ///< Check this target now, and say what you see.
  heartbeats = 5,     ///< Reads of a monitor's heartbeats and roll-ups.
  standings = 6,      ///< The latest heartbeats of several monitors.
  transfer = 7,       ///< To the leader: give the leadership away.
  shard_tail = 8,     ///< Of a shard's journal: what do you have?
  digests = 9,        ///< Of a shard's closed days.
  hand_over = 10,     ///< To the leader: I am about to stop, give my shards to others. Urgent.
  cluster_view = 12,  ///< To the leader: how it sees its members, for administrators.
  load = 13,          ///< How busy are you?
  check_now = 14,     ///< To a monitor's owner. Answer: its heartbeat.
};
inline constexpr size_t questions_end = 15;
/// Travels before everything else; such questions and answers are short.
[[nodiscard]] constexpr bool is_urgent(question about) {
  return about == question::lease || about == question::hand_over;
}

/// Questions to other nodes and their answers, over the exchange. An answer comes in time or not at
/// all. An answer that finds no credit waits for some as long as its asker does. Thread-safe.
class questions {
 public:
  /// Called exactly once, on any thread, perhaps within ask(): must only hand over. Errors besides
  /// what the other node says: unavailable `peer_away` (not sent, or the connection was lost before
  /// the answer), `peer_busy` (no credit, or too many wait here or there), `not_ready` (nobody
  /// serves the question there), `unanswered` (who served it let go of it), `stopping`,
  /// deadline_exceeded `peer_silent`, invalid_argument `message_too_large`.
  using answered = std::function<void(result<std::string>)>;
  /// Answers a question; within the call or later, on any thread; only the first answer counts.
  /// A responder is called on the link's thread, or the asker's if that is this node: must only
  /// hand over. What is answered after the asker's patience is dropped.
  using respond = std::function<void(const result<std::string>&)>;
  using responder = std::function<void(node_id from, std::string body, respond answer)>;

  static constexpr size_t outstanding_max = 16'384;       ///< Of all peers, asked here.
  static constexpr size_t served_max = 16'384;            ///< Not answered yet.
  static constexpr size_t served_bytes_max = 32U << 20;   ///< Of their bodies.
  static constexpr size_t waiting_bytes_max = 32U << 20;  ///< Of answers without credit.

  /// `self` and `incarnation` are this node's. `port` and `time` outlive the object.
  questions(node_id self, uint64_t incarnation, message_port& port, const clock& time);
  ~questions();
  questions(const questions&) = delete;
  questions& operator=(const questions&) = delete;

  /// Registers itself with the exchange, which outlives it, for its topics and for peers that are
  /// lost. Once.
  void join(exchange& hub);
  /// Sets who answers such questions; an empty one ends it. No call to the one before is under way
  /// on another thread when this returns.
  void serve(question about, responder by);

  /// A question to this node itself is served like any other.
  void ask(node_id to, question about, std::string body, std::chrono::milliseconds patience,
           answered done);
  /// What simulations and the exchange hand over: messages of the four topics of questions and
  /// answers, lost connections, and that there is credit again.
  void receive(node_id from, topic about, std::string bytes);
  void lose(node_id peer);
  void resume(node_id peer);
  /// Gives up questions that waited for too long; every 50 ms or so.
  void tick();
  /// Answers all that waits with unavailable `stopping`, and takes nothing more: responders are no
  /// longer called. Idempotent.
  void stop();

  struct statistics {
    uint64_t asked = 0;
    uint64_t answered = 0;
    uint64_t failed = 0;  ///< Away, busy or silent.
    uint64_t served = 0;
    uint64_t refused = 0;  ///< Because too many were being served.
    uint64_t malformed = 0;
    size_t outstanding = 0;
    size_t serving = 0;
    size_t waiting_bytes = 0;  ///< Of answers without credit.
    static const figure_rows<statistics> figures;
  };
  [[nodiscard]] statistics counters() const;

 private:
  class state;
  std::shared_ptr<state> state_;
};

}  // namespace statushive::cluster
