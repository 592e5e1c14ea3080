#include "cluster/consensus/raft_core.hpp"

#include <algorithm>
#include <cassert>
#include <limits>

namespace statushive::cluster {
namespace {

using storage::applied_mark;
using storage::entry_kind;
using storage::log_entry;

/// Entries in memory for followers that are a little behind.
constexpr size_t recent_bytes_max = 8 << 20;
/// Followers that are online keep the log from being trimmed, up to so many times what is kept
/// anyway.
constexpr uint64_t patience_factor = 8;

error stopped_working(std::string what) {
  return {errc::internal, "consensus_failed", std::move(what)};
}

entry_kind kind_of(raft_entry_type type) {
  switch (type) {
    case RAFT_COMMAND: return entry_kind::command;
    case RAFT_BARRIER: return entry_kind::barrier;
    case RAFT_CHANGE: return entry_kind::configuration;
  }
  return entry_kind::command;
}

log_entry copy_of(const raft_entry& entry) {
  return {entry.term, kind_of(entry.type),
          std::string(static_cast<const char*>(entry.buf.base), entry.buf.len)};
}

/// The latest configuration, committed or not.
std::string_view latest_configuration(const storage::recovered_log& log) {
  std::string_view found = log.applied.configuration;
  for (const auto& entry : log.entries) {
    if (entry.kind == entry_kind::configuration) found = entry.payload;
  }
  return found;
}

/// The library elects the only voter without a new term. That is sound only while nobody else can
/// have entries of this term that the voter lost.
bool must_raise_term(node_id self, std::string_view configuration) {
  const auto members = raft_members::decode(configuration);
  if (!members || members->list().size() < 2) return false;
  return std::ranges::all_of(members->list(), [&](const raft_server& server) {
    return (server.role == RAFT_VOTER) == (server.id == self.value());
  });
}

}  // namespace

raft_core::raft_core(const consensus_options& options, storage::consensus_log& log,
                     message_port& peers, steady_time now)
    : options_(options), log_(log), peers_(peers), engine_(options), now_(now) {}

result<void> raft_core::start(storage::recovered_log recovered) {
  if (must_raise_term(options_.self, latest_configuration(recovered))) {
    recovered.hard = {recovered.hard.term + 1, options_.self.value()};
    ++counters_.syncs;
    if (auto saved = log_.save(recovered.hard); !saved) return saved;
  }
  applied_ = recovered.applied;
  first_index_ = recovered.first_index;
  snapshot_index_ = applied_.index;
  recent_.begin(applied_.index + 1);
  const auto applied_here = applied_.index + 1 - first_index_;
  recent_.put(applied_.index + 1, std::span(recovered.entries).subspan(applied_here));

  auto event = raft_engine::event(RAFT_START, now_);
  event.start.term = recovered.hard.term;
  event.start.voted_for = recovered.hard.voted_for;
  // To the library the state that we have applied is a snapshot, however long the log before it.
  raft_snapshot_metadata snapshot{};
  if (applied_.index != 0) {
    auto members = raft_members::decode(applied_.configuration);
    if (!members) return members.failure();
    snapshot = {applied_.index, applied_.term, members->release(), applied_.configuration_index};
    event.start.metadata = &snapshot;
  }
  std::vector<raft_entry> entries;
  entries.reserve(recovered.entries.size());
  for (auto& entry : recovered.entries) {
    entries.push_back(entry_of(entry.kind, entry.payload));
    entries.back().term = entry.term;
  }
  event.start.start_index = first_index_;
  event.start.entries = entries.data();
  event.start.n_entries = static_cast<unsigned>(entries.size());
  return step(event);
}

result<void> raft_core::do_what_is_due() {
  if (now_ < engine_.timeout()) return {};
  auto event = raft_engine::event(RAFT_TIMEOUT, now_);
  return step(event);
}

raft_entry raft_core::entry_of(entry_kind kind, std::string& payload) const {
  raft_entry entry{};
  entry.term = engine_.term();
  switch (kind) {
    case entry_kind::command: entry.type = RAFT_COMMAND; break;
    case entry_kind::barrier: entry.type = RAFT_BARRIER; break;
    case entry_kind::configuration: entry.type = RAFT_CHANGE; break;
  }
  entry.buf = {payload.data(), payload.size()};
  // Only wanted not to be null: the memory stays ours.
  entry.batch = payload.data();
  return entry;
}

result<void> raft_core::append(std::span<raft_entry> entries) {
  assert(can_append());
  auto event = raft_engine::event(RAFT_SUBMIT, now_);
  event.submit.entries = entries.data();
  event.submit.n = static_cast<unsigned>(entries.size());
  return step(event);
}

result<void> raft_core::append(entry_kind kind, std::string payload) {
  auto entry = entry_of(kind, payload);
  return append({&entry, 1});
}

result<bool> raft_core::give_way(node_id to) {
  assert(can_append());
  const auto* member = engine_.find_member(to);
  if (member == nullptr || member->role != RAFT_VOTER || to == options_.self) return false;
  auto event = raft_engine::event(RAFT_TRANSFER, now_);
  event.transfer.server_id = to.value();
  urged_.reset();
  if (auto stepped = step(event); !stepped) return stepped.failure();
  return true;
}

result<void> raft_core::step(raft_event& event) {
  const auto role = engine_.role();
  const auto term = engine_.term();
  if (const int code = engine_.step(event); code != 0) {
    return stopped_working("the consensus library refused a step: " + engine_.explain(code));
  }
  const bool is_new_term = engine_.term() != term;
  if (is_new_term && engine_.voted_for() == options_.self.value()) ++counters_.elections;
  if (is_new_term || engine_.role() != role) {
    followed_.clear();
    told_commit_.clear();
    denials_.clear();
    has_tried_successor_ = false;
  }
  return persist(event.type);
}

result<void> raft_core::persist(raft_event_type cause) {
  const auto update = engine_.update();
  std::vector<log_entry> entries;
  if (engine_.has_update(RAFT_UPDATE_ENTRIES)) {
    entries.reserve(update.entries.n);
    for (const auto& entry : std::span(update.entries.batch, update.entries.n))
      entries.push_back(copy_of(entry));
    // What was not submitted here came to us with the entries.
    if (cause != RAFT_SUBMIT) raft_free(update.entries.batch[0].batch);
    recent_.put(update.entries.index, entries);
  }
  if (engine_.has_update(RAFT_UPDATE_CURRENT_TERM) || engine_.has_update(RAFT_UPDATE_VOTED_FOR)) {
    ++counters_.syncs;
    if (auto saved = log_.save({engine_.term(), engine_.voted_for()}); !saved) return saved;
  }
  // Followers write at the same time as this node.
  if (engine_.has_update(RAFT_UPDATE_MESSAGES)) {
    if (auto sent = send_messages(); !sent) return sent;
  }
  if (engine_.has_update(RAFT_UPDATE_SNAPSHOT)) return persist_state();
  return entries.empty() ? result<void>() : persist_entries(entries, update.entries.index);
}

result<void> raft_core::persist_entries(const std::vector<log_entry>& entries, uint64_t first) {
  ++counters_.syncs;
  if (auto appended = log_.append(first, entries); !appended) return appended;
  auto event = raft_engine::event(RAFT_PERSISTED_ENTRIES, now_);
  event.persisted_entries.index = first + entries.size() - 1;
  return step(event);
}

result<bool> raft_core::install(node_id leader, uint64_t term, const applied_mark& mark,
                                const storage::write_batch& changes, state_machine& machine) {
  const bool leads = engine_.role() == consensus_role::leader;
  if (term != engine_.term() || leads || mark.index <= applied_.index || mark.term == 0) {
    return false;
  }
  auto members = raft_members::decode(mark.configuration);
  if (!members) return members.failure();

  raft_message message{};
  message.type = RAFT_INSTALL_SNAPSHOT;
  auto& offered = message.install_snapshot;
  offered.term = term;
  offered.last_index = mark.index;
  offered.last_term = mark.term;
  offered.conf = members->release();
  offered.conf_index = mark.configuration_index;
  // The rows are on the disk already; the library only looks after some memory.
  offered.data = {raft_malloc(1), 1};

  arriving_state arriving{mark, changes, machine};
  arriving_ = &arriving;
  auto told = tell(message, leader);
  arriving_ = nullptr;
  if (!told) return told.failure();
  return applied_.index == mark.index;
}

result<void> raft_core::persist_state() {
  auto update = engine_.update().snapshot;
  raft_free(update.chunk.base);
  if (arriving_ == nullptr) return stopped_working("the library installs a state that nobody sent");
  arriving_->machine.replacing();
  ++counters_.syncs;
  if (auto written = log_.install(arriving_->changes, arriving_->mark); !written) {
    raft_configuration_close(&update.metadata.configuration);
    return written;
  }
  applied_ = arriving_->mark;
  first_index_ = applied_.index + 1;
  snapshot_index_ = applied_.index;
  recent_.begin(first_index_);

  auto event = raft_engine::event(RAFT_PERSISTED_SNAPSHOT, now_);
  event.persisted_snapshot.metadata = update.metadata;
  event.persisted_snapshot.last = true;
  return step(event);
}

result<applied_batch> raft_core::apply(state_machine& machine) {
  const auto commit_index = engine_.commit_index();
  if (commit_index >= recent_.end() || !recent_.has(applied_.index + 1)) {
    return stopped_working("entry " + std::to_string(commit_index) +
                           " is committed, but is not in the log");
  }
  storage::state_transaction transaction(log_.state());
  auto mark = applied_;
  applied_batch batch;
  batch.first_index = applied_.index + 1;
  size_t bytes = 0;
  while (mark.index < commit_index && batch.entries.size() < options_.entries_per_batch_max &&
         bytes < options_.bytes_per_batch_max) {
    const auto& entry = recent_.at(++mark.index);
    bytes += entry.payload.size();
    mark.term = entry.term;
    std::string answer;
    if (entry.kind == entry_kind::command) {
      auto applied = machine.apply(mark.index, entry.payload, transaction);
      if (!applied) return applied.failure();
      answer = std::move(*applied);
    } else if (entry.kind == entry_kind::configuration) {
      mark.configuration_index = mark.index;
      mark.configuration = entry.payload;
      batch.has_configuration = true;
    }
    batch.entries.push_back({entry.term, std::move(answer)});
  }
  if (auto written = log_.apply(transaction.take(), mark); !written) return written.failure();
  applied_ = std::move(mark);
  const bool has_peers = engine_.members().size() > 1;
  recent_.forget(applied_.index, has_peers ? recent_bytes_max : 0);
  return batch;
}

result<void> raft_core::adopt_configuration() {
  auto members = raft_members::decode(applied_.configuration);
  if (!members) return members.failure();
  auto event = raft_engine::event(RAFT_CONFIGURATION, now_);
  event.configuration.index = applied_.configuration_index;
  event.configuration.conf = members->release();
  return step(event);
}

result<void> raft_core::settle_configuration() {
  auto event = raft_engine::event(RAFT_CONFIGURATION, now_);
  event.configuration.index = engine_.open_configuration();
  event.configuration.conf = raft_members::copy(engine_.members()).release();
  return step(event);
}

uint64_t raft_core::first_index_to_keep() const {
  const auto trailing =
      std::min<uint64_t>(options_.trailing_entries, std::numeric_limits<unsigned>::max() / 16);
  const auto behind = [&](uint64_t entries) {
    return applied_.index + 1 - std::min(entries, applied_.index);
  };
  auto first = behind(trailing);
  if (kept_behind_) first = std::min(first, *kept_behind_ + 1);
  if (engine_.role() == consensus_role::leader) {
    for (const auto& server : engine_.members()) {
      const node_id peer(server.id);
      if (!has_heard(peer, options_.election_timeout)) continue;
      const auto match = engine_.match_index(peer).value_or(0);
      if (match != 0) first = std::min(first, match + 1);
    }
  }
  return std::max(first, behind(trailing * patience_factor));
}

result<void> raft_core::compact_when_due() {
  const auto keep = first_index_to_keep();
  if (keep < first_index_ + options_.compaction_threshold || applied_.index == snapshot_index_) {
    return {};
  }
  auto members = raft_members::decode(applied_.configuration);
  if (!members) return members.failure();
  auto event = raft_engine::event(RAFT_SNAPSHOT, now_);
  event.snapshot.metadata = {applied_.index, applied_.term, members->release(),
                             applied_.configuration_index};
  event.snapshot.trailing = static_cast<unsigned>(applied_.index + 1 - keep);
  if (auto stepped = step(event); !stepped) return stepped;
  snapshot_index_ = applied_.index;
  first_index_ = keep;
  ++counters_.compactions;
  return log_.trim(first_index_);
}

bool raft_core::has_heard(node_id peer, std::chrono::milliseconds within) const {
  const auto heard = heard_.find(peer);
  return heard != heard_.end() && now_ - heard->second < within;
}

std::optional<steady_time> raft_core::leader_heard() const {
  if (engine_.role() != consensus_role::leader) return leader_heard_;
  std::vector<steady_time> voters;
  for (const auto& server : engine_.members()) {
    if (server.role != RAFT_VOTER) continue;
    const auto followed = followed_.find(node_id(server.id));
    const bool is_self = server.id == options_.self.value();
    if (is_self) voters.push_back(now_);
    if (!is_self && followed != followed_.end()) voters.push_back(followed->second);
  }
  const auto majority = engine_.voter_count() / 2 + 1;
  if (voters.size() < majority) return leader_heard_;
  std::ranges::sort(voters, std::greater());
  return voters[majority - 1];
}

}  // namespace statushive::cluster
