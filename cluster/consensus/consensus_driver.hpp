#pragma once

#include <atomic>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/consensus/consensus.hpp"
#include "cluster/consensus/proposals.hpp"

namespace statushive::cluster {

/// Consensus without thread and clock: it is told the time, does all its work in the calls, and the
/// same calls give the same result. Owns what waits for an answer; the log, the state machine and
/// the way to other nodes are the caller's. Used by one thread, except where it says otherwise.
class consensus_driver {
 public:
  /// See consensus::start. Calls machine.reset() and applies what was committed but not applied.
  [[nodiscard]] static result<std::unique_ptr<consensus_driver>> start(
      const consensus_options& options, storage::consensus_log& log, state_machine& machine,
      message_port& peers, beginning how, steady_time now);
  ~consensus_driver();
  consensus_driver(const consensus_driver&) = delete;
  consensus_driver& operator=(const consensus_driver&) = delete;

  /// Makes room in the queue for this command. Errors: the ones answered at the door, see
  /// proposal_done. Thread-safe.
  [[nodiscard]] result<void> admit(const std::string& command);
  /// The same for a barrier. Thread-safe.
  [[nodiscard]] result<void> admit_barrier();

  /// The time-out counts from `proposed_at`.
  /// REQUIRES: admit(command) was granted, once for each call.
  void propose(std::string command, proposal_done done, steady_time proposed_at);
  /// REQUIRES: admit_barrier() was granted, once for each call of these two.
  void read_barrier(barrier_done done);
  void when_applied(uint64_t index, steady_time deadline, barrier_done done);
  void change_member(node_id whom, member_change how, change_done done);
  void transfer_leadership(node_id whom, change_done done);

  /// A message from another node; whatever it is, it cannot harm this one. run() must follow, once
  /// for as many messages as there are. Errors: as run().
  [[nodiscard]] result<void> receive(node_id from, topic about, std::string_view message,
                                     steady_time now);
  /// Does what is due: commits everything proposed so far, in as few synced writes as the batch
  /// bounds allow, and answers. An error is final: everything was answered, and nothing will be
  /// served any more.
  [[nodiscard]] result<void> run(steady_time now);
  /// When run() must be called at the latest, though nothing was proposed.
  [[nodiscard]] steady_time next_wake_up() const;

  /// Answers everything that waits, `reason` being why what did not reach the log is refused, now
  /// and from now on.
  void close(const error& reason);

  /// As it was when the latest answers went out. Thread-safe.
  [[nodiscard]] consensus_status status() const;
  /// Thread-safe.
  [[nodiscard]] uint64_t applied_index() const;
  /// Thread-safe.
  [[nodiscard]] size_t queued_barriers() const { return barrier_budget_.count(); }
  [[nodiscard]] const consensus_options& options() const { return options_; }

 private:
  struct parts;
  consensus_driver(const consensus_options& options, storage::consensus_log& log,
                   state_machine& machine, message_port& peers, steady_time now);

  /// `done`, or what the work before it returned, which then ended the driver.
  result<void> settled(result<void> worked);
  result<void> work();
  result<void> take(node_id from, topic about, std::string_view message);
  result<void> submit_queued();
  result<void> submit(std::vector<proposal> batch);
  /// A leader knows what is committed only when an entry of its own term is: it appends one when
  /// somebody waits for that (Raft thesis, 6.4).
  result<void> confirm_term();
  /// Applies what is committed, in batches, and answers its proposers.
  result<void> apply_committed();
  /// The state is that of a snapshot now.
  void begin_anew();

  void expire();
  void work_on_reads();
  [[nodiscard]] bool leads_with_majority() const;
  void ask_voters();
  void refuse_queued(const error& reason);
  void answer(std::vector<settled_proposal>& settled);
  void answer(std::vector<barrier_done> waiting, const result<void>& outcome);
  void publish_status();
  /// For consensus_status::doing and steps.
  void begin_step(consensus_status::activity what);

  const consensus_options options_;
  state_machine& machine_;
  std::unique_ptr<parts> parts_;

  queue_budget proposal_budget_;
  queue_budget barrier_budget_;
  std::deque<proposal> queued_;
  pending_proposals pending_;

  std::atomic<consensus_status::activity> doing_{consensus_status::activity::idle};
  std::atomic<uint64_t> steps_{0};

  mutable std::mutex status_mutex_;
  /// Why nothing is served any more. Written under status_mutex_, which other threads read it
  /// under.
  std::optional<error> closed_;
  consensus_status status_;
  uint64_t timed_out_ = 0;
};

}  // namespace statushive::cluster
