#pragma once

// Private to cluster/consensus.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "cluster/consensus/consensus.hpp"
#include "cluster/consensus/consensus_messages.hpp"
#include "cluster/consensus/raft_engine.hpp"
#include "cluster/consensus/recent_entries.hpp"

namespace statushive::cluster {

/// What a batch of entries did.
struct applied_batch {
  struct entry {
    uint64_t term = 0;
    std::string answer;  ///< Of the state machine.
  };
  uint64_t first_index = 0;
  std::vector<entry> entries;
  bool has_configuration = false;
};

/// The consensus library with its disk and its wires: does what it wants done, in the order in
/// which it must be done, and keeps from it what it could not stand. Knows nothing of clients. Used
/// by one thread. An error is final: nothing may be asked of the object any more.
class raft_core {
 public:
  /// All must outlive the object.
  raft_core(const consensus_options& options, storage::consensus_log& log, message_port& peers,
            steady_time now);

  /// REQUIRES: comes first; `recovered` is what the log recovered, or now holds.
  [[nodiscard]] result<void> start(storage::recovered_log recovered);

  /// Never goes back.
  void set_time(steady_time now) { now_ = std::max(now_, now); }
  [[nodiscard]] steady_time now() const { return now_; }
  /// Elections, heartbeats.
  [[nodiscard]] result<void> do_what_is_due();
  [[nodiscard]] steady_time next_wake_up() const { return engine_.timeout(); }

  /// Messages of the topic consensus that are the library's business; others are ignored.
  [[nodiscard]] result<void> receive(node_id from, consensus_message message);
  /// Counts one that does not even decode.
  void refuse_message() { ++counters_.refused_messages; }
  /// What is not accepted is lost.
  bool send(node_id to, topic about, const consensus_message& message);

  [[nodiscard]] bool can_append() const {
    return engine_.role() == consensus_role::leader && !engine_.is_giving_way();
  }
  /// Appends to the log of all nodes; returns when it is durable here. The payloads must stay where
  /// they are until then. REQUIRES: can_append()
  [[nodiscard]] result<void> append(std::span<raft_entry> entries);
  [[nodiscard]] result<void> append(storage::entry_kind kind, std::string payload);
  /// For `append`, of the current term.
  [[nodiscard]] raft_entry entry_of(storage::entry_kind kind, std::string& payload) const;
  /// Makes the voter `to` stand for election, as soon as it has the whole log. False when it
  /// cannot. REQUIRES: can_append()
  [[nodiscard]] result<bool> give_way(node_id to);

  /// Applies the next committed entries, as many as the bounds of a batch allow. They count as
  /// applied on return, but the library hears of it from adopt_configuration().
  /// REQUIRES: has_unapplied()
  [[nodiscard]] result<applied_batch> apply(state_machine& machine);
  [[nodiscard]] bool has_unapplied() const { return applied_.index < engine_.commit_index(); }
  [[nodiscard]] result<void> adopt_configuration();
  /// Forgets old entries when there are enough of them.
  [[nodiscard]] result<void> compact_when_due();

  /// Puts a state that came from the leader in the place of this one: `changes` make its rows
  /// count. False when it is not wanted any more. The machine gets no reset yet.
  [[nodiscard]] result<bool> install(node_id leader, uint64_t term,
                                     const storage::applied_mark& mark,
                                     const storage::write_batch& changes, state_machine& machine);
  /// Tells followers of what is newly committed. They would hear it with the next entries or the
  /// next heartbeat, and until then whoever changed something through them would wait.
  void announce_commit();
  /// Has the successor stand for election once it has the whole log; again, if that got lost.
  void urge_successor();
  /// Ends this leader's term if a member has lost entries that it had confirmed, as one does whose
  /// disk was restored from a snapshot. Within a term the library never lowers what it believes a
  /// member has (libraft 0.22.1, src/progress.c); the next leader asks every member again.
  [[nodiscard]] result<void> end_term_after_rollback();
  /// The highest commit index that a leader has sent.
  [[nodiscard]] uint64_t leader_commit_index() const { return leader_commit_index_; }
  /// Followers that need entries which are gone. Empty afterwards.
  [[nodiscard]] std::set<node_id> take_stranded() { return std::exchange(stranded_, {}); }
  /// Entries behind this index are kept for a follower that is about to get the state of it.
  void keep_behind(std::optional<uint64_t> index) { kept_behind_ = index; }

  [[nodiscard]] const raft_engine& engine() const { return engine_; }
  [[nodiscard]] node_id leader() { return engine_.leader(); }
  [[nodiscard]] uint64_t last_index() { return engine_.last_index(); }
  [[nodiscard]] const storage::applied_mark& applied() const { return applied_; }
  [[nodiscard]] uint64_t first_index() const { return first_index_; }
  [[nodiscard]] bool has_heard(node_id peer, std::chrono::milliseconds within) const;
  /// When a leader last spoke; on a leader, when a majority last followed it.
  [[nodiscard]] std::optional<steady_time> leader_heard() const;

  struct statistics {
    uint64_t syncs = 0;
    uint64_t compactions = 0;
    uint64_t elections = 0;
    uint64_t refused_messages = 0;  ///< That no sound node sends.
    uint64_t rollbacks = 0;
    node_id rolled_back;  ///< The member of the latest one.
  };
  [[nodiscard]] const statistics& counters() const { return counters_; }

 private:
  struct arriving_state {
    const storage::applied_mark& mark;
    const storage::write_batch& changes;
    state_machine& machine;
  };

  result<void> step(raft_event& event);
  result<void> persist(raft_event_type cause);
  result<void> persist_entries(const std::vector<storage::log_entry>& entries, uint64_t first);
  result<void> persist_state();
  result<void> send_messages();
  result<void> send_entries(node_id to, const raft_append_entries& wanted);
  bool send(node_id to, const append_entries& message);
  /// Adds entries to the message, from the memory or the disk, until it is full.
  result<void> fill(append_entries& message, uint64_t end);

  /// Whether the library can stand the message, which may get shorter.
  bool is_sound(append_entries& message) const;
  bool is_sound(const std::vector<storage::log_entry>& entries, uint64_t first,
                uint64_t term) const;
  result<void> take(node_id from, append_entries message);
  result<void> take_piece(node_id from, append_entries& message, size_t begin, size_t end);
  result<void> take(node_id from, const append_result& message);
  result<void> take(node_id from, const vote_request& message);
  result<void> take(node_id from, const vote_result& message);
  result<void> take(node_id from, const timeout_now& message);
  result<void> take(node_id from, const term_question& message);
  template <class Other>
  result<void> take(node_id /*from*/, const Other& /*message*/) {
    return {};
  }
  void note_denial(node_id from, const append_result& message, uint64_t match);
  result<void> tell(raft_message& message, node_id from);
  /// The latest configuration is committed, whatever the library knows.
  result<void> settle_configuration();
  [[nodiscard]] uint64_t first_index_to_keep() const;

  const consensus_options& options_;
  storage::consensus_log& log_;
  message_port& peers_;
  raft_engine engine_;
  steady_time now_;  ///< Of the current call.

  storage::applied_mark applied_;
  uint64_t first_index_ = 1;  ///< Of the log.
  recent_entries recent_;     ///< From applied_.index + 1 at the latest.
  /// Up to where the library was told that the state is safe without its entries.
  uint64_t snapshot_index_ = 0;
  std::optional<uint64_t> kept_behind_;
  std::set<node_id> stranded_;
  std::optional<steady_time> urged_;  ///< The successor.
  arriving_state* arriving_ = nullptr;

  std::optional<steady_time> leader_heard_;
  std::map<node_id, steady_time> heard_;
  /// Of this node as the leader of its term.
  std::map<node_id, steady_time> followed_;
  /// Up to where each knows that the log is committed. Of the same term.
  std::map<node_id, uint64_t> told_commit_;
  /// Members that reject what they had confirmed. Of the same term.
  struct denial {
    steady_time since;
    bool is_rollback = false;  ///< It lasts, so it was no late message.
  };
  std::map<node_id, denial> denials_;
  bool has_tried_successor_ = false;  ///< In this term, because of a rollback.
  uint64_t leader_commit_index_ = 0;
  size_t entry_bytes_ = 256;  ///< Lately, on average.
  statistics counters_;
};

}  // namespace statushive::cluster
