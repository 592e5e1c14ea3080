#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/exchange/message_port.hpp"
#include "proto/vocabulary/figures.hpp"
#include "proto/vocabulary/histogram.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/result.hpp"
#include "storage/log/consensus_log.hpp"

namespace statushive::cluster {

/// What committed entries are applied to. All calls come in log order from one thread.
class state_machine {
 public:
  virtual ~state_machine() = default;

  /// Applies the command at `index` to `batch`, deterministically, and returns what the proposer is
  /// told. An error means that this node cannot go on (the command is of a newer build, the state
  /// is damaged).
  [[nodiscard]] virtual result<std::string> apply(uint64_t index, std::string_view command,
                                                  storage::state_transaction& batch) = 0;
  /// Everything up to `index` is written and visible in the log's state. Comes before the
  /// proposers' answers.
  virtual void applied(uint64_t index) = 0;
  /// A snapshot is about to take the place of the state; a reset follows.
  virtual void replacing() {}
  /// The state as a whole is that of `index`: at start-up, and when a snapshot was installed.
  virtual void reset(uint64_t index) = 0;
};

struct consensus_options {
  node_id self;
  std::chrono::milliseconds election_timeout{1000};
  std::chrono::milliseconds heartbeat_interval{100};
  size_t entries_per_batch_max = 512;
  size_t bytes_per_batch_max = 1 << 20;
  size_t entry_bytes_max = 256 * 1024;
  /// Proposals and barriers that wait for their answer, and the bytes of the proposals.
  size_t queued_proposals_max = 4096;
  size_t queued_bytes_max = 8 << 20;
  size_t queued_barriers_max = 16'384;
  /// How long a proposal may wait for its answer.
  std::chrono::milliseconds proposal_timeout{10'000};
  /// Applied entries between two log compactions, and entries kept behind the latest one for slow
  /// followers.
  uint64_t compaction_threshold = 16'384;
  uint64_t trailing_entries = 65'536;
  uint64_t seed = 0;  ///< Of the election timer's randomness, beside `self`.
};

struct committed {
  uint64_t index = 0;
  std::string answer;  ///< What state_machine::apply returned.
};

enum class consensus_role : uint8_t { unavailable, follower, candidate, leader };

/// A node as the consensus counts it.
enum class voting : uint8_t {
  voter,
  learner,  ///< Gets every entry, and counts for no majority.
};

struct consensus_member {
  node_id id;
  voting role = voting::voter;
  /// How far its log is known to agree with the leader's; only the leader knows.
  std::optional<uint64_t> match_index;
  friend bool operator==(const consensus_member&, const consensus_member&) = default;
};

/// One step from a configuration to the next.
enum class member_change : uint8_t {
  add,      ///< As a learner.
  promote,  ///< When it has caught up; until then the change is under way.
  demote,
  remove
};

struct consensus_status {
  consensus_role role = consensus_role::unavailable;
  node_id leader;  ///< None when unknown.
  uint64_t term = 0;
  uint64_t commit_index = 0;
  uint64_t applied_index = 0;
  uint64_t first_index = 0;  ///< Of the log.
  uint64_t last_index = 0;
  uint64_t syncs = 0;  ///< fsyncs of log and hard state since the start.
  size_t queued_proposals = 0;
  uint64_t refused_total = 0;    ///< Proposals and barriers that a full queue turned away.
  uint64_t timed_out_total = 0;  ///< Proposals that waited longer than the time-out.
  uint64_t compactions_total = 0;
  uint64_t snapshots_sent_total = 0;
  uint64_t snapshots_installed_total = 0;
  uint64_t elections_total = 0;  ///< That this node stood for.
  /// By the latest configuration in the log, committed or not.
  std::vector<consensus_member> members;
  bool is_changing_members = false;
  /// When this node last heard of a leader; now, if it leads with a majority. Nothing if never.
  std::optional<steady_time> leader_heard;
  std::chrono::nanoseconds suspended_before{};  ///< time_suspended() at that moment.
  /// The highest commit index that a leader has sent to this node since its start.
  uint64_t leader_commit_index = 0;
  /// Times at which this node, as the leader, found that a member no longer has entries that it had
  /// confirmed, and the latest such member.
  uint64_t rollbacks_total = 0;
  node_id rolled_back = {};
  /// What the consensus thread is doing at the moment of the call. It makes no progress while it is
  /// not idle and `steps` stays the same.
  enum class activity : uint8_t { idle, logging, applying };
  activity doing = activity::idle;
  uint64_t steps = 0;
  static const figure_rows<consensus_status> figures;
};

/// What became of the proposals since the start, and how much may wait.
struct consensus_counters {
  uint64_t committed = 0;
  uint64_t no_leader = 0;
  uint64_t queue_full = 0;
  uint64_t superseded = 0;
  uint64_t outcome_unknown = 0;
  uint64_t other = 0;  ///< `stopping`, `command_too_large`.
  /// From the call to propose until the answer, of the committed ones.
  histogram::snapshot commit_latency;
  size_t queued_proposals_max = 0;
  size_t queued_barriers = 0;
  size_t queued_barriers_max = 0;
  /// Of other nodes, because too many waited.
  uint64_t dropped_messages = 0;
  static const figure_rows<consensus_counters> figures;
};

/// Called exactly once, on the consensus thread: must only hand over. What is refused at the door
/// (`queue_full`, `stopping`, `command_too_large`) is answered within the call to propose, on the
/// caller's thread. Errors: unavailable `not_leader` (another node leads: ask that one),
/// `no_leader`, `queue_full`, `stopping` (all four: not applied); unavailable `superseded`
/// (certainly not applied); invalid_argument `command_too_large`; deadline_exceeded
/// `outcome_unknown` (may or may not be applied: ask again with the same request id).
using proposal_done = std::function<void(result<committed>)>;
[[nodiscard]] error outcome_unknown();
/// The same. Errors: unavailable `not_leader`, `no_leader`, `queue_full`, `stopping`;
/// deadline_exceeded `not_applied_yet` (when_applied).
using barrier_done = std::function<void(result<void>)>;
/// The same. What is so already succeeds. Errors: unavailable `not_leader`, `no_leader` (a change
/// may take effect all the same: ask the new leader), `queue_full`, `stopping`; failed_precondition
/// `change_under_way`, `no_such_member`, `last_voter`; deadline_exceeded `not_caught_up` for a
/// promotion.
using change_done = std::function<void(result<void>)>;

/// The configuration (storage::applied_mark) of a cluster whose one member, a voter, is this node.
[[nodiscard]] std::string sole_member_configuration(node_id self);

/// How a node without a log begins.
enum class beginning : uint8_t {
  known,  ///< Not at all: the log must be there.
  found,  ///< As the only voter of a new cluster.
  /// By what a leader sends it. So does a node whose log does not yet name it as a member: whoever
  /// joined may say this at every start.
  join
};

/// The agreement of the cluster's nodes on one sequence of commands (Raft, by libraft's I/O-free
/// core). Owns one thread, on which the log, the state machine and the callbacks run. Thread-safe.
class consensus {
 public:
  /// Called once, on the consensus thread, when a write or the state machine failed: nothing is
  /// served any more, and the node must end.
  using failed = std::function<void(const error&)>;

  /// Recovers from `log`; on an empty one `how` says what to do, and for beginning::known the error
  /// is failed_precondition `not_founded`. `log`, `machine` and `peers` must outlive the object.
  /// Calls machine.reset(), applies what was committed but not applied, and starts the thread.
  /// Other errors: invalid_argument `invalid_field` about an option, failed_precondition
  /// `not_a_member` when the log is another node's, corruption, and what a failing log or machine
  /// says.
  [[nodiscard]] static result<std::unique_ptr<consensus>> start(const consensus_options& options,
                                                                storage::consensus_log& log,
                                                                state_machine& machine,
                                                                message_port& peers, beginning how,
                                                                failed on_failure);
  virtual ~consensus() = default;

  virtual void propose(std::string command, proposal_done done) = 0;
  /// Answers when this node is known to have led at some moment after the call and has applied
  /// everything committed before it (ReadIndex; Raft thesis, 6.4): what is read afterwards is
  /// linearizable.
  virtual void read_barrier(barrier_done done) = 0;
  /// Answers when this node has applied the entry `index`, at the latest after `patience`; within
  /// the call if it has already.
  virtual void when_applied(uint64_t index, std::chrono::milliseconds patience,
                            barrier_done done) = 0;
  /// A message of the topics consensus and snapshot, from an authenticated member.
  virtual void receive(node_id from, topic about, std::string message) = 0;

  // Of the leader.

  /// A leader that is to lose its own vote hands over first, and answers `not_leader`.
  virtual void change_member(node_id whom, member_change how, change_done done) = 0;
  /// Gives the leadership to `whom`, or to the voter that is furthest ahead; answers when there is
  /// another leader, or after an election time-out that there is none.
  virtual void transfer_leadership(node_id whom, change_done done) = 0;

  [[nodiscard]] virtual consensus_status status() const = 0;
  [[nodiscard]] virtual consensus_counters counters() const = 0;
  /// Answers what is queued with `stopping`, and ends the thread: no callback comes after it
  /// returned. Idempotent. Called within a callback it only asks for the end. The object must not
  /// be destroyed there.
  virtual void stop() = 0;
};

}  // namespace statushive::cluster
