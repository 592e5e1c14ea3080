#include "cluster/consensus/consensus_driver.hpp"

#include <algorithm>
#include <utility>

#include "cluster/consensus/consensus_errors.hpp"
#include "cluster/consensus/member_changes.hpp"
#include "cluster/consensus/raft_core.hpp"
#include "cluster/consensus/read_rounds.hpp"
#include "cluster/consensus/snapshot_receiver.hpp"
#include "cluster/consensus/snapshot_sender.hpp"
#include "cluster/consensus/staleness.hpp"

namespace statushive::cluster {
namespace {

using storage::entry_kind;
using storage::recovered_log;
using activity = consensus_status::activity;

constexpr size_t entry_bytes_limit = consensus_message_bytes_max - 4096;

result<void> check(const consensus_options& options) {
  const auto require = [](bool holds, const char* field, const char* rule) -> result<void> {
    if (holds) return {};
    return invalid_field(field, rule);
  };
  const auto heartbeat = options.heartbeat_interval.count();
  for (const auto& checked :
       {require(!options.self.is_none(), "consensus.self", "must name this node"),
        require(heartbeat > 0, "consensus.heartbeat_interval", "must be at least 1 ms"),
        require(options.election_timeout.count() > heartbeat, "consensus.election_timeout",
                "must be longer than the heartbeat interval"),
        require(options.entries_per_batch_max > 0, "consensus.entries_per_batch_max",
                "must be at least 1"),
        require(options.entry_bytes_max > 0, "consensus.entry_bytes_max", "must be at least 1"),
        require(options.entry_bytes_max <= entry_bytes_limit, "consensus.entry_bytes_max",
                "must fit into a message between nodes"),
        require(options.compaction_threshold > 0, "consensus.compaction_threshold",
                "must be at least 1")}) {
    if (!checked) return checked;
  }
  return {};
}

/// The first entries of a cluster of one. Founding that was interrupted is done again.
result<void> found(node_id self, storage::consensus_log& log, recovered_log& recovered) {
  constexpr uint64_t first_term = 1;
  if (recovered.hard.term > first_term) {
    return error(errc::corruption, "log_damaged",
                 "the node has voted in term " + std::to_string(recovered.hard.term) +
                     ", but its log is empty: it is lost");
  }
  recovered.hard = {first_term, 0};
  if (auto saved = log.save(recovered.hard); !saved) return saved;
  recovered.entries.push_back(
      {first_term, entry_kind::configuration, raft_members::only(self).encode()});
  return log.append(1, recovered.entries);
}

/// That the node may go on with this log. One that joins learns later that it is a member.
result<void> check_members(node_id self, const recovered_log& recovered, beginning how) {
  if (recovered.last_index() == 0) return {};
  auto configuration = std::string_view(recovered.applied.configuration);
  for (const auto& entry : recovered.entries) {
    if (entry.kind == entry_kind::configuration) configuration = entry.payload;
  }
  const bool has_beginning =
      recovered.applied.index != 0 ||
      (recovered.first_index == 1 && recovered.entries[0].kind == entry_kind::configuration);
  if (!has_beginning) {
    return error(errc::corruption, "log_damaged", "the log does not begin with a configuration");
  }
  const auto members = raft_members::decode(configuration);
  if (!members) return members.failure();
  const bool is_member = std::ranges::any_of(
      members->list(), [&](const raft_server& server) { return server.id == self.value(); });
  if (is_member || how == beginning::join) return {};
  return error(errc::failed_precondition, "not_a_member",
               "the log is that of a cluster of " + std::to_string(members->list().size()) +
                   " nodes, and node " + self.str() + " is not among them");
}

/// What a log without entries needs for its beginning.
result<void> begin(node_id self, beginning how, storage::consensus_log& log,
                   recovered_log& recovered) {
  if (recovered.last_index() != 0) return {};
  switch (how) {
    case beginning::found: return found(self, log, recovered);
    case beginning::known:
      return error(errc::failed_precondition, "not_founded",
                   "the data directory belongs to no cluster yet");
    case beginning::join: break;
  }
  if (recovered.hard.voted_for == 0) return {};
  return error(errc::corruption, "log_damaged",
               "the node has voted in term " + std::to_string(recovered.hard.term) +
                   ", but its log is empty: it is lost");
}

}  // namespace

/// What does the work, each its own.
struct consensus_driver::parts {
  parts(const consensus_options& options, storage::consensus_log& log, state_machine& machine,
        message_port& peers, steady_time now)
      : core(options, log, peers, now),
        members(options, core),
        sender(options, log, core),
        receiver(log, core, machine) {}

  raft_core core;
  member_changes members;
  snapshot_sender sender;
  snapshot_receiver receiver;
  read_rounds reads;
  applied_waiters waiters;
};

consensus_driver::consensus_driver(const consensus_options& options, storage::consensus_log& log,
                                   state_machine& machine, message_port& peers, steady_time now)
    : options_(options),
      machine_(machine),
      parts_(std::make_unique<parts>(options_, log, machine, peers, now)),
      proposal_budget_(options.queued_proposals_max, options.queued_bytes_max),
      barrier_budget_(options.queued_barriers_max, 0) {}

consensus_driver::~consensus_driver() = default;

result<std::unique_ptr<consensus_driver>> consensus_driver::start(const consensus_options& options,
                                                                  storage::consensus_log& log,
                                                                  state_machine& machine,
                                                                  message_port& peers,
                                                                  beginning how, steady_time now) {
  if (auto sound = check(options); !sound) return sound.failure();
  auto recovered = log.recover();
  if (!recovered) return recovered.failure();
  if (auto begun = begin(options.self, how, log, *recovered); !begun) return begun.failure();
  if (auto member = check_members(options.self, *recovered, how); !member) {
    return member.failure();
  }
  std::unique_ptr<consensus_driver> driver(new consensus_driver(options, log, machine, peers, now));
  auto& [core, members, sender, receiver, reads, waiters] = *driver->parts_;
  if (auto started = core.start(std::move(*recovered)); !started) return started.failure();
  if (auto started = receiver.start(); !started) return started.failure();
  machine.reset(core.applied().index);
  driver->publish_status();
  if (auto applied = driver->apply_committed(); !applied) return applied.failure();
  driver->begin_step(activity::idle);
  return driver;
}

result<void> consensus_driver::admit(const std::string& command) {
  {
    const std::lock_guard lock(status_mutex_);
    if (closed_) return *closed_;
  }
  if (command.size() > options_.entry_bytes_max) {
    return error(errc::invalid_argument, "command_too_large",
                 "the command has " + std::to_string(command.size()) + " bytes, more than " +
                     std::to_string(options_.entry_bytes_max));
  }
  if (!proposal_budget_.take(command.size())) {
    return error(errc::unavailable, "queue_full", "too many commands wait already");
  }
  return {};
}

result<void> consensus_driver::admit_barrier() {
  {
    const std::lock_guard lock(status_mutex_);
    if (closed_) return *closed_;
  }
  if (barrier_budget_.take(0)) return {};
  return error(errc::unavailable, "queue_full", "too many reads wait already");
}

void consensus_driver::propose(std::string command, proposal_done done, steady_time proposed_at) {
  if (closed_) {
    proposal_budget_.give_back(command.size());
    return done(*closed_);
  }
  queued_.push_back({std::move(command), std::move(done), proposed_at + options_.proposal_timeout});
}

void consensus_driver::read_barrier(barrier_done done) {
  if (closed_) return answer({std::move(done)}, *closed_);
  parts_->reads.add(std::move(done));
}

void consensus_driver::when_applied(uint64_t index, steady_time deadline, barrier_done done) {
  if (closed_) return answer({std::move(done)}, *closed_);
  // It may have been applied since the caller looked.
  if (parts_->core.applied().index >= index) return answer({std::move(done)}, {});
  parts_->waiters.add(index, deadline, std::move(done));
}

void consensus_driver::change_member(node_id whom, member_change how, change_done done) {
  if (closed_) return done(*closed_);
  parts_->members.change(whom, how, std::move(done));
}

void consensus_driver::transfer_leadership(node_id whom, change_done done) {
  if (closed_) return done(*closed_);
  parts_->members.transfer(whom, std::move(done));
}

result<void> consensus_driver::settled(result<void> worked) {
  if (!worked) {
    close({errc::unavailable, "stopping", "the node stops: " + worked.failure().message()});
  }
  return worked;
}

result<void> consensus_driver::receive(node_id from, topic about, std::string_view message,
                                       steady_time now) {
  if (closed_) return *closed_;
  parts_->core.set_time(now);
  begin_step(activity::logging);
  auto taken = settled(take(from, about, message));
  begin_step(activity::idle);
  return taken;
}

result<void> consensus_driver::take(node_id from, topic about, std::string_view message) {
  auto& [core, members, sender, receiver, reads, waiters] = *parts_;
  const bool is_ours = about == topic::consensus || about == topic::snapshot;
  if (!is_ours || from.is_none() || from == options_.self) return {};
  auto decoded = decode_consensus_message(message);
  if (!decoded) {
    core.refuse_message();
    return {};
  }
  if (const auto* confirmation = std::get_if<term_confirmation>(&*decoded)) {
    reads.confirm(from, confirmation->term, confirmation->round);
  } else if (const auto* progress = std::get_if<snapshot_progress>(&*decoded)) {
    sender.receive(from, *progress);
  } else if (const auto* head = std::get_if<snapshot_head>(&*decoded)) {
    return receiver.receive(from, *head);
  } else if (const auto* piece = std::get_if<snapshot_piece>(&*decoded)) {
    const auto is_replaced = receiver.receive(from, *piece);
    if (!is_replaced) return is_replaced.failure();
    if (*is_replaced) begin_anew();
    return {};
  }
  return core.receive(from, std::move(*decoded));
}

void consensus_driver::begin_anew() {
  const auto index = parts_->core.applied().index;
  machine_.reset(index);
  publish_status();
  // Whether they are in the state, nobody can say.
  std::vector<settled_proposal> lost;
  pending_.abandon(lost);
  answer(lost);
  answer(parts_->waiters.take_applied(index), {});
}

result<void> consensus_driver::run(steady_time now) {
  if (closed_) return *closed_;
  parts_->core.set_time(now);
  begin_step(activity::logging);
  auto worked = settled(work());
  publish_status();
  begin_step(activity::idle);
  return worked;
}

void consensus_driver::begin_step(activity what) {
  ++steps_;
  doing_ = what;
}

result<void> consensus_driver::work() {
  auto& [core, members, sender, receiver, reads, waiters] = *parts_;
  if (auto done = core.do_what_is_due(); !done) return done;
  if (auto ended = core.end_term_after_rollback(); !ended) return ended;
  expire();
  work_on_reads();
  if (auto submitted = submit_queued(); !submitted) return submitted;
  if (auto confirmed = confirm_term(); !confirmed) return confirmed;
  if (auto changed = members.work(); !changed) return changed;
  if (auto applied = apply_committed(); !applied) return applied;
  if (auto changed = members.work(); !changed) return changed;
  work_on_reads();
  core.announce_commit();
  core.urge_successor();
  if (auto sent = sender.work(); !sent) return sent;
  if (auto cleaned = receiver.work(); !cleaned) return cleaned;
  return core.compact_when_due();
}

void consensus_driver::expire() {
  const auto now = parts_->core.now();
  std::vector<settled_proposal> expired;
  timed_out_ += pending_.expire(now, expired);
  answer(expired);
  answer(parts_->waiters.take_late(now),
         error(errc::deadline_exceeded, "not_applied_yet",
               "the node has not got that far yet; ask again, or another one"));
}

steady_time consensus_driver::next_wake_up() const {
  const auto& [core, members, sender, receiver, reads, waiters] = *parts_;
  const auto ask_again =
      reads.open() ? reads.open()->asked + options_.heartbeat_interval : steady_time::max();
  return std::min({core.next_wake_up(), pending_.next_deadline().value_or(steady_time::max()),
                   waiters.next_deadline(), members.next_wake_up(), sender.next_wake_up(),
                   receiver.next_wake_up(), ask_again});
}

result<void> consensus_driver::submit_queued() {
  auto& core = parts_->core;
  while (!queued_.empty()) {
    if (core.engine().role() != consensus_role::leader) {
      refuse_queued(refused_without_leadership(core.leader()));
      return {};
    }
    // Somebody else is about to lead, or not: then it goes on here.
    if (!core.can_append()) return {};
    std::vector<proposal> batch;
    size_t bytes = 0;
    while (!queued_.empty() && batch.size() < options_.entries_per_batch_max) {
      auto& next = queued_.front();
      if (!batch.empty() && bytes + next.command.size() > options_.bytes_per_batch_max) break;
      bytes += next.command.size();
      batch.push_back(std::move(next));
      queued_.pop_front();
    }
    if (auto submitted = submit(std::move(batch)); !submitted) return submitted;
  }
  return {};
}

result<void> consensus_driver::submit(std::vector<proposal> batch) {
  auto& core = parts_->core;
  std::vector<settled_proposal> late;
  std::erase_if(batch, [&](proposal& waiting) {
    if (waiting.deadline > core.now()) return false;
    late.push_back({std::move(waiting.done), waiting.command.size(),
                    error(errc::unavailable, "queue_full",
                          "the node did not get to the command in time; it takes no effect")});
    return true;
  });
  timed_out_ += late.size();
  answer(late);
  if (batch.empty()) return {};

  const auto term = core.engine().term();
  auto index = core.last_index();
  std::vector<raft_entry> entries;
  entries.reserve(batch.size());
  for (auto& waiting : batch) {
    entries.push_back(core.entry_of(entry_kind::command, waiting.command));
    // Known before the step, which may fail behind the write.
    pending_.add(++index, term, std::move(waiting.done), waiting.command.size(), waiting.deadline);
  }
  begin_step(activity::logging);
  if (auto appended = core.append(entries); !appended) return appended;
  return apply_committed();
}

result<void> consensus_driver::confirm_term() {
  auto& core = parts_->core;
  const bool is_needed = !parts_->reads.is_empty() || parts_->members.needs_confirmed_term();
  if (!is_needed || !core.can_append()) return {};
  const auto term = core.engine().term();
  const bool is_on_its_way = core.engine().term_of(core.last_index()) == term;
  if (core.applied().term == term || is_on_its_way) return {};
  // As long as the library's own barriers.
  if (auto appended = core.append(entry_kind::barrier, std::string(8, '\0')); !appended) {
    return appended;
  }
  return apply_committed();
}

result<void> consensus_driver::apply_committed() {
  auto& core = parts_->core;
  while (core.has_unapplied()) {
    begin_step(activity::applying);
    auto batch = core.apply(machine_);
    if (!batch) return batch.failure();
    std::vector<settled_proposal> settled;
    auto index = batch->first_index;
    for (auto& entry : batch->entries)
      pending_.settle(index++, entry.term, std::move(entry.answer), settled);
    machine_.applied(core.applied().index);
    publish_status();
    // What is applied is answered whatever comes of the configuration.
    answer(settled);
    answer(parts_->waiters.take_applied(core.applied().index), {});
    begin_step(activity::logging);
    if (!batch->has_configuration) continue;
    if (auto adopted = core.adopt_configuration(); !adopted) return adopted;
  }
  return {};
}

void consensus_driver::work_on_reads() {
  auto& [core, members, sender, receiver, reads, waiters] = *parts_;
  if (reads.is_empty()) return;
  const auto& engine = core.engine();
  if (engine.role() != consensus_role::leader) {
    return answer(reads.take_all(), refused_without_leadership(core.leader()));
  }
  const auto term = engine.term();
  if (reads.open() && reads.open()->term != term) reads.restart();
  if (!reads.open()) {
    if (core.applied().term != term || core.has_unapplied()) return;
    reads.begin(term, engine.commit_index(), core.now());
    ask_voters();
  }
  if (leads_with_majority()) return answer(reads.finish(), {});
  if (core.now() - reads.open()->asked < options_.heartbeat_interval) return;
  reads.ask_again(core.now());
  ask_voters();
}

void consensus_driver::ask_voters() {
  auto& core = parts_->core;
  const auto& round = *parts_->reads.open();
  for (const auto& server : core.engine().members()) {
    const node_id voter(server.id);
    if (server.role != RAFT_VOTER || voter == options_.self) continue;
    core.send(voter, topic::consensus, term_question{round.term, round.number});
  }
}

bool consensus_driver::leads_with_majority() const {
  const auto& engine = parts_->core.engine();
  const auto& confirmed = parts_->reads.confirmed();
  const auto followers = std::ranges::count_if(engine.members(), [&](const raft_server& server) {
    const node_id id(server.id);
    return server.role == RAFT_VOTER && (id == options_.self || confirmed.contains(id));
  });
  return static_cast<size_t>(followers) > engine.voter_count() / 2;
}

void consensus_driver::refuse_queued(const error& reason) {
  for (auto& waiting : std::exchange(queued_, {})) {
    proposal_budget_.give_back(waiting.command.size());
    waiting.done(reason);
  }
}

void consensus_driver::answer(std::vector<settled_proposal>& settled) {
  for (auto& proposal : settled) {
    proposal_budget_.give_back(proposal.bytes);
    proposal.done(std::move(proposal.outcome));
  }
}

void consensus_driver::answer(std::vector<barrier_done> waiting, const result<void>& outcome) {
  for (const auto& done : waiting) {
    barrier_budget_.give_back(0);
    done(outcome);
  }
}

void consensus_driver::close(const error& reason) {
  {
    const std::lock_guard lock(status_mutex_);
    if (closed_) return;
    closed_ = reason;
  }
  publish_status();
  refuse_queued(reason);
  answer(parts_->reads.take_all(), reason);
  answer(parts_->waiters.take_all(), reason);
  parts_->members.close(reason);
  std::vector<settled_proposal> settled;
  pending_.abandon(settled);
  answer(settled);
}

consensus_status consensus_driver::status() const {
  const std::lock_guard lock(status_mutex_);
  auto status = status_;
  status.queued_proposals = proposal_budget_.count();
  status.refused_total = proposal_budget_.refused() + barrier_budget_.refused();
  status.doing = doing_;
  status.steps = steps_;
  return status;
}

uint64_t consensus_driver::applied_index() const {
  const std::lock_guard lock(status_mutex_);
  return status_.applied_index;
}

void consensus_driver::publish_status() {
  auto& [core, members, sender, receiver, reads, waiters] = *parts_;
  const auto& engine = core.engine();
  consensus_status status;
  status.role = closed_ ? consensus_role::unavailable : engine.role();
  status.leader = closed_ ? node_id() : core.leader();
  status.term = engine.term();
  status.commit_index = engine.commit_index();
  status.applied_index = core.applied().index;
  status.first_index = core.first_index();
  status.last_index = core.last_index();
  status.syncs = core.counters().syncs;
  status.timed_out_total = timed_out_;
  status.compactions_total = core.counters().compactions;
  status.snapshots_sent_total = sender.sent_total();
  status.snapshots_installed_total = receiver.installed_total();
  status.elections_total = core.counters().elections;
  status.leader_commit_index = core.leader_commit_index();
  status.rollbacks_total = core.counters().rollbacks;
  status.rolled_back = core.counters().rolled_back;
  for (const auto& server : engine.members()) {
    const node_id id(server.id);
    const auto role = server.role == RAFT_VOTER ? voting::voter : voting::learner;
    status.members.push_back({id, role, engine.match_index(id)});
  }
  status.is_changing_members = members.is_changing();
  status.leader_heard = core.leader_heard();
  const std::lock_guard lock(status_mutex_);
  status.suspended_before =
      status.leader_heard == status_.leader_heard ? status_.suspended_before : time_suspended();
  status_ = std::move(status);
}

}  // namespace statushive::cluster
