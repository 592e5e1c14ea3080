#include "cluster/consensus/consensus.hpp"

#include <algorithm>
#include <condition_variable>
#include <exception>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "cluster/consensus/consensus_driver.hpp"
#include "cluster/consensus/proposal_meter.hpp"
#include "cluster/consensus/raft_engine.hpp"

namespace statushive::cluster {
namespace {

error stopping() {
  return {errc::unavailable, "stopping", "the node stops"};
}

/// What `work` answers, also when it throws.
template <class Work>
result<void> without_exceptions(Work work) {
  try {
    return work();
  } catch (const std::exception& thrown) {
    return error(errc::internal, "consensus_failed", thrown.what());
  }
}

error queue_full() {
  return {errc::unavailable, "queue_full", "too much waits already"};
}

/// Messages of other nodes that wait while the disk is slow. They repeat what they miss.
constexpr size_t waiting_messages_max = 65'536;
constexpr size_t waiting_message_bytes_max = 32 << 20;
/// Orders of operators that wait.
constexpr size_t waiting_orders_max = 256;

/// The thread around the driver: hands over what was asked for, at most what the driver admitted,
/// and wakes it in time. What comes while the driver waits for the disk goes to the disk together.
class consensus_thread final : public consensus {
 public:
  consensus_thread(std::unique_ptr<consensus_driver> driver, failed on_failure)
      : driver_(std::move(driver)),
        on_failure_(std::move(on_failure)),
        thread_([this] { run(); }) {}
  ~consensus_thread() override { stop(); }

  void propose(std::string command, proposal_done done) override;
  void read_barrier(barrier_done done) override;
  void when_applied(uint64_t index, std::chrono::milliseconds patience, barrier_done done) override;
  void receive(node_id from, topic about, std::string message) override;
  void change_member(node_id whom, member_change how, change_done done) override;
  void transfer_leadership(node_id whom, change_done done) override;
  consensus_status status() const override { return driver_->status(); }
  consensus_counters counters() const override;
  void stop() override;

 private:
  struct arrived_proposal {
    std::string command;
    proposal_done done;
    steady_time at;
  };
  struct arrived_message {
    node_id from;
    topic about;
    std::string bytes;
  };
  using order = std::function<void(consensus_driver&)>;
  struct arrivals {
    std::vector<arrived_message> messages;
    std::vector<arrived_proposal> proposals;
    std::vector<barrier_done> barriers;
    std::vector<order> orders;
    [[nodiscard]] bool is_empty() const {
      return messages.empty() && proposals.empty() && barriers.empty() && orders.empty();
    }
  };

  void run();
  /// Drives until the stop. Errors: the driver's.
  result<void> drive();
  /// Sleeps until something arrived, something is due or the end is near.
  void wait();
  result<void> hand_over();
  /// False when nobody will look at it any more.
  template <class Put>
  bool arrive(Put put);
  void give_order(change_done done, std::function<void(consensus_driver&, change_done)> what);
  /// Nothing arrives any more, and all that did is answered.
  void end(const error& reason);

  const system_clock clock_;
  proposal_meter meter_{clock_};
  const std::unique_ptr<consensus_driver> driver_;
  const failed on_failure_;

  std::mutex mutex_;
  std::condition_variable changed_;
  arrivals arrived_;
  bool is_stopping_ = false;
  bool has_ended_ = false;  ///< Nobody will look at `arrived_` again.
  queue_budget message_budget_{waiting_messages_max, waiting_message_bytes_max};

  std::mutex join_mutex_;
  std::thread thread_;  ///< Behind everything that it uses.
  const std::thread::id thread_id_ = thread_.get_id();
};

template <class Put>
bool consensus_thread::arrive(Put put) {
  const std::lock_guard lock(mutex_);
  if (has_ended_) return false;
  put();
  changed_.notify_one();
  return true;
}

void consensus_thread::propose(std::string command, proposal_done asked) {
  auto done = meter_.measured(std::move(asked));
  if (auto admitted = driver_->admit(command); !admitted) return done(admitted.failure());
  const auto now = clock_.steady_now();
  const bool has_arrived = arrive([&] {
    arrived_.proposals.push_back({std::move(command), std::move(done), now});
  });
  if (!has_arrived) done(stopping());
}

void consensus_thread::read_barrier(barrier_done done) {
  if (auto admitted = driver_->admit_barrier(); !admitted) return done(admitted.failure());
  if (!arrive([&] { arrived_.barriers.push_back(std::move(done)); })) done(stopping());
}

void consensus_thread::when_applied(uint64_t index, std::chrono::milliseconds patience,
                                    barrier_done done) {
  if (driver_->applied_index() >= index) return done({});
  if (auto admitted = driver_->admit_barrier(); !admitted) return done(admitted.failure());
  const auto deadline = clock_.steady_now() + patience;
  const bool has_arrived = arrive([&] {
    arrived_.orders.push_back([index, deadline, done](consensus_driver& driver) {
      driver.when_applied(index, deadline, done);
    });
  });
  if (!has_arrived) done(stopping());
}

void consensus_thread::receive(node_id from, topic about, std::string message) {
  const auto bytes = message.size();
  if (!message_budget_.take(bytes)) return;
  const bool has_arrived = arrive([&] {
    arrived_.messages.push_back({from, about, std::move(message)});
  });
  if (!has_arrived) message_budget_.give_back(bytes);
}

void consensus_thread::give_order(change_done done,
                                  std::function<void(consensus_driver&, change_done)> what) {
  bool is_full = false;
  const bool has_arrived = arrive([&] {
    is_full = arrived_.orders.size() >= waiting_orders_max;
    if (is_full) return;
    arrived_.orders.push_back(
        [what = std::move(what), done](consensus_driver& driver) { what(driver, done); });
  });
  if (is_full) return done(queue_full());
  if (!has_arrived) done(stopping());
}

void consensus_thread::change_member(node_id whom, member_change how, change_done done) {
  give_order(std::move(done), [whom, how](consensus_driver& driver, change_done changed) {
    driver.change_member(whom, how, std::move(changed));
  });
}

void consensus_thread::transfer_leadership(node_id whom, change_done done) {
  give_order(std::move(done), [whom](consensus_driver& driver, change_done changed) {
    driver.transfer_leadership(whom, std::move(changed));
  });
}

consensus_counters consensus_thread::counters() const {
  consensus_counters now;
  meter_.read(now);
  const auto& bounds = driver_->options();
  now.queued_proposals_max = bounds.queued_proposals_max;
  now.queued_barriers = driver_->queued_barriers();
  now.queued_barriers_max = bounds.queued_barriers_max;
  now.dropped_messages = message_budget_.refused();
  return now;
}

void consensus_thread::stop() {
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
    changed_.notify_one();
  }
  if (std::this_thread::get_id() == thread_id_) return;
  const std::lock_guard lock(join_mutex_);
  if (thread_.joinable()) thread_.join();
}

void consensus_thread::wait() {
  const auto due = driver_->next_wake_up();
  std::unique_lock lock(mutex_);
  changed_.wait_until(lock, due, [&] { return is_stopping_ || !arrived_.is_empty(); });
}

result<void> consensus_thread::hand_over() {
  arrivals taken;
  {
    const std::lock_guard lock(mutex_);
    std::swap(taken, arrived_);
  }
  const auto now = clock_.steady_now();
  result<void> received;
  for (auto& [from, about, bytes] : taken.messages) {
    if (received) received = driver_->receive(from, about, bytes, now);
    message_budget_.give_back(bytes.size());
  }
  for (auto& [command, done, at] : taken.proposals) {
    driver_->propose(std::move(command), std::move(done), at);
  }
  for (auto& done : taken.barriers)
    driver_->read_barrier(std::move(done));
  for (const auto& given : taken.orders)
    given(*driver_);
  return received;
}

void consensus_thread::run() {
  auto driven = without_exceptions([this] { return drive(); });
  const auto ended = without_exceptions([this]() -> result<void> {
    end(stopping());
    return {};
  });
  if (driven) driven = ended;
  if (!driven) on_failure_(driven.failure());
}

result<void> consensus_thread::drive() {
  while (true) {
    wait();
    {
      const std::lock_guard lock(mutex_);
      if (is_stopping_) return {};
    }
    if (auto handed = hand_over(); !handed) return handed;
    if (auto ran = driver_->run(clock_.steady_now()); !ran) return ran;
  }
}

void consensus_thread::end(const error& reason) {
  driver_->close(reason);
  {
    const std::lock_guard lock(mutex_);
    has_ended_ = true;
  }
  // The driver is closed: it only says no.
  static_cast<void>(hand_over());
}

template <voting Role>
double members_that_are(const consensus_status& now) {
  return static_cast<double>(std::ranges::count(now.members, Role, &consensus_member::role));
}

}  // namespace

std::string sole_member_configuration(node_id self) {
  return raft_members::only(self).encode();
}

result<std::unique_ptr<consensus>> consensus::start(const consensus_options& options,
                                                    storage::consensus_log& log,
                                                    state_machine& machine, message_port& peers,
                                                    beginning how, failed on_failure) {
  auto driver =
      consensus_driver::start(options, log, machine, peers, how, system_clock().steady_now());
  if (!driver) return driver.failure();
  return std::unique_ptr<consensus>(
      std::make_unique<consensus_thread>(std::move(*driver), std::move(on_failure)));
}

const figure_rows<consensus_status> consensus_status::figures = {
    {[](const consensus_status& now) { return now.role == consensus_role::leader ? 1.0 : 0.0; },
     "statushive_consensus_is_leader", "1 on the node that leads the cluster."},
    {[](const consensus_status& now) { return now.leader.is_none() ? 0.0 : 1.0; },
     "statushive_consensus_has_leader", "1 while this node knows of a leader."},
    {&consensus_status::term, "statushive_consensus_term",
     "The cluster's term; it grows with each election."},
    {&consensus_status::commit_index, "statushive_consensus_commit_index",
     "The last log entry that is committed."},
    {&consensus_status::applied_index, "statushive_consensus_applied_index",
     "The last log entry that this node's state contains."},
    {&consensus_status::first_index, "statushive_consensus_first_index",
     "The first log entry that is kept."},
    {&consensus_status::last_index, "statushive_consensus_last_index",
     "The last entry of this node's log."},
    {&consensus_status::syncs, "statushive_consensus_syncs_total",
     "Times at which log or term were made durable."},
    {&consensus_status::compactions_total, "statushive_consensus_compactions_total",
     "Times at which old log entries were dropped."},
    {&consensus_status::elections_total, "statushive_consensus_elections_total",
     "Elections in which this node stood."},
    {&consensus_status::rollbacks_total, "statushive_consensus_rollbacks_total",
     "Times at which this node, as the leader, found that a member had lost log entries that it "
     "had confirmed, as after a restore from an old snapshot."},
    {&consensus_status::snapshots_sent_total, "statushive_consensus_snapshots_total",
     "Copies of the whole state sent to nodes that were too far behind, or received.", "direction",
     "out"},
    {&consensus_status::snapshots_installed_total, "statushive_consensus_snapshots_total", "",
     "direction", "in"},
    {members_that_are<voting::voter>, "statushive_consensus_members",
     "Nodes of the cluster, as far as this one knows, by whether they have a vote.", "type",
     "voter"},
    {members_that_are<voting::learner>, "statushive_consensus_members", "", "type", "learner"},
    {&consensus_status::is_changing_members, "statushive_consensus_changes_members",
     "1 while a node is added, removed or promoted."},
    {&consensus_status::queued_proposals, "statushive_queue_items", "", "queue", "proposals"},
    {&consensus_status::timed_out_total, "statushive_queue_expirations_total", "", "queue",
     "proposals"},
};

const figure_rows<consensus_counters> consensus_counters::figures = {
    {&consensus_counters::committed, "statushive_consensus_proposals_total",
     "Changes proposed to the cluster through this node, by outcome.", "outcome", "committed"},
    {&consensus_counters::no_leader, "statushive_consensus_proposals_total", "", "outcome",
     "no_leader"},
    {&consensus_counters::queue_full, "statushive_consensus_proposals_total", "", "outcome",
     "queue_full"},
    {&consensus_counters::superseded, "statushive_consensus_proposals_total", "", "outcome",
     "superseded"},
    {&consensus_counters::outcome_unknown, "statushive_consensus_proposals_total", "", "outcome",
     "outcome_unknown"},
    {&consensus_counters::other, "statushive_consensus_proposals_total", "", "outcome", "other"},
    {&consensus_counters::commit_latency, "statushive_consensus_commit_duration_seconds",
     "From the proposal of a change until it was committed and applied here."},
    {&consensus_counters::dropped_messages, "statushive_consensus_dropped_messages_total",
     "Messages of other nodes about the log that were dropped, because too many waited."},
    {&consensus_counters::queued_proposals_max, "statushive_queue_items_max", "", "queue",
     "proposals"},
    {&consensus_counters::queue_full, "statushive_queue_refusals_total", "", "queue", "proposals"},
    {&consensus_counters::queued_barriers, "statushive_queue_items", "", "queue", "read_barriers"},
    {&consensus_counters::queued_barriers_max, "statushive_queue_items_max", "", "queue",
     "read_barriers"},
};

}  // namespace statushive::cluster
