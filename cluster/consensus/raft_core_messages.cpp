#include <algorithm>
#include <cassert>
#include <utility>

#include "cluster/consensus/raft_core.hpp"

namespace statushive::cluster {
namespace {

using storage::entry_kind;
using storage::log_entry;

/// Versions of the library's messages that its own transport would send.
constexpr unsigned char vote_version = 2;
constexpr unsigned char result_version = 2;
/// That the capacity counts; ours is always the same.
constexpr unsigned short capacity_feature = 1;
constexpr unsigned short capacity = 0xffff;
/// No cluster gets there; from there on sums could overflow.
constexpr uint64_t number_max = uint64_t{1} << 60;

/// Of entries on their way to one follower; less than the link's window.
constexpr size_t flight_bytes_max = 3 << 20;
constexpr size_t frame_bytes = 64;  ///< Of a message without its entries, at most.

}  // namespace

bool raft_core::send(node_id to, topic about, const consensus_message& message) {
  return peers_.send(to, about, encode(message)) == send_outcome::accepted;
}

result<void> raft_core::send_messages() {
  const auto update = engine_.update().messages;
  for (const auto& message : std::span(update.batch, update.n)) {
    const node_id to(message.server_id);
    switch (message.type) {
      case RAFT_APPEND_ENTRIES: {
        if (auto sent = send_entries(to, message.append_entries); !sent) return sent;
        break;
      }
      case RAFT_APPEND_ENTRIES_RESULT: {
        const auto& result = message.append_entries_result;
        send(to, topic::consensus,
             append_result{result.term, result.rejected, result.last_log_index});
        break;
      }
      case RAFT_REQUEST_VOTE: {
        const auto& vote = message.request_vote;
        send(to, topic::consensus,
             vote_request{vote.term, vote.last_log_index, vote.last_log_term, vote.pre_vote,
                          vote.disrupt_leader});
        break;
      }
      case RAFT_REQUEST_VOTE_RESULT: {
        const auto& vote = message.request_vote_result;
        send(to, topic::consensus, vote_result{vote.term, vote.vote_granted, vote.pre_vote});
        break;
      }
      // The library says it once, and perhaps before the other has the whole log, which then does
      // not listen: see urge_successor.
      case RAFT_TIMEOUT_NOW: break;
      case RAFT_INSTALL_SNAPSHOT: stranded_.insert(to); break;
    }
  }
  return {};
}

result<void> raft_core::send_entries(node_id to, const raft_append_entries& wanted) {
  append_entries message{
      wanted.term, wanted.prev_log_index, wanted.prev_log_term, wanted.leader_commit, {}};
  auto end = wanted.prev_log_index + 1 + wanted.n_entries;
  // Entries for one that does not listen would be read and packed for nothing, again and again.
  if (!has_heard(to, options_.election_timeout)) end = message.previous_index + 1;
  do {
    if (auto filled = fill(message, end); !filled) return filled;
    // A follower that misses something says so, and gets it again.
    if (!send(to, message) || message.entries.empty()) return {};
    message.previous_term = message.entries.back().term;
    message.previous_index = message.last_index();
    message.entries.clear();
  } while (message.previous_index + 1 < end);
  return {};
}

bool raft_core::send(node_id to, const append_entries& message) {
  if (!send(to, topic::consensus, message)) return false;
  auto& told = told_commit_[to];
  told = std::max(told, std::min(message.commit_index, message.last_index()));
  return true;
}

void raft_core::announce_commit() {
  if (engine_.role() != consensus_role::leader) return;
  const auto commit = engine_.commit_index();
  for (const auto& server : engine_.members()) {
    const node_id peer(server.id);
    // Whoever lacks entries hears of it with them.
    const bool has_all = engine_.match_index(peer).value_or(0) >= commit;
    if (peer == options_.self || !has_all || told_commit_[peer] >= commit) continue;
    send(peer, {engine_.term(), commit, engine_.term_of(commit), commit, {}});
  }
}

void raft_core::urge_successor() {
  const auto to = engine_.successor();
  const auto last = engine_.last_index();
  if (to.is_none() || engine_.match_index(to) != last) return;
  if (urged_ && now_ - *urged_ < options_.heartbeat_interval) return;
  urged_ = now_;
  send(to, topic::consensus, timeout_now{engine_.term(), last, engine_.term_of(last)});
}

result<void> raft_core::fill(append_entries& message, uint64_t end) {
  size_t bytes = frame_bytes;
  std::vector<log_entry> old;
  const auto next = message.previous_index + 1;
  if (next < end && !recent_.has(next)) {
    auto read = log_.read(next, end - next, consensus_message_bytes_max);
    if (!read) return read.failure();
    old = std::move(*read);
  }
  for (auto index = next; index < end; ++index) {
    const auto at = index - next;
    const bool is_recent = recent_.has(index);
    if (!is_recent && at >= old.size()) break;
    const auto& entry = is_recent ? recent_.at(index) : old[at];
    bytes += encoded_size(entry);
    if (bytes > consensus_message_bytes_max) break;
    message.entries.push_back(entry);
  }
  if (message.entries.empty()) return {};
  entry_bytes_ = (entry_bytes_ * 3 + bytes / message.entries.size()) / 4;
  const auto in_flight = std::clamp<size_t>(flight_bytes_max / std::max<size_t>(entry_bytes_, 1),
                                            entries_in_flight_min, entries_in_flight_max);
  engine_.limit_entries_in_flight(static_cast<unsigned>(in_flight));
  return {};
}

result<void> raft_core::receive(node_id from, consensus_message message) {
  heard_[from] = now_;
  const auto term = std::visit(
      [](const auto& one) {
        if constexpr (requires { one.term; }) return one.term;
        return uint64_t{0};
      },
      message);
  if (term > number_max) {
    ++counters_.refused_messages;
    return {};
  }
  return std::visit([&](auto& one) { return take(from, std::move(one)); }, message);
}

result<void> raft_core::tell(raft_message& message, node_id from) {
  const auto address = address_of(from);
  message.server_id = from.value();
  message.server_address = address.c_str();
  auto event = raft_engine::event(RAFT_RECEIVE, now_);
  event.receive.message = &message;
  return step(event);
}

bool raft_core::is_sound(const std::vector<log_entry>& entries, uint64_t first,
                         uint64_t term) const {
  auto index = first;
  for (const auto& entry : entries) {
    if (entry.term < term || entry.term == 0) return false;
    term = entry.term;
    const bool is_configuration = entry.kind == entry_kind::configuration;
    if (is_configuration && !raft_members::decode(entry.payload)) return false;
    // The first entry of a cluster says who founded it, and is the same everywhere.
    if (index == 1 && !is_configuration) return false;
    const auto known = engine_.term_of(index);
    const bool is_fixed = index <= engine_.commit_index() || index == 1;
    if (is_fixed && known != 0 && known != entry.term) return false;
    ++index;
  }
  return true;
}

bool raft_core::is_sound(append_entries& message) const {
  const bool contradicts_us =
      engine_.role() == consensus_role::leader && message.term == engine_.term();
  const bool has_previous = message.previous_index != 0;
  if (contradicts_us || has_previous != (message.previous_term != 0)) return false;
  if (message.previous_index > number_max || message.previous_term > message.term) return false;
  if (!message.entries.empty() && message.entries.back().term > message.term) return false;
  if (!is_sound(message.entries, message.previous_index + 1, message.previous_term)) return false;

  // What is committed is the same everywhere. The library takes the beginning of the log for an
  // entry that it misses when it has forgotten it, so it never hears of committed entries again.
  const auto commit = engine_.commit_index();
  if (message.previous_index < commit) {
    const auto known = std::min<size_t>(commit - message.previous_index, message.entries.size());
    message.entries.erase(message.entries.begin(),
                          message.entries.begin() + static_cast<ptrdiff_t>(known));
    message.previous_index = commit;
    message.previous_term = engine_.term_of(commit);
  }
  return message.previous_index != commit || message.previous_term == engine_.term_of(commit);
}

result<void> raft_core::take(node_id from, append_entries message) {
  if (message.term < engine_.term()) {
    // The library would answer with a number that it forgot to set, which may pass for a success.
    send(from, topic::consensus,
         append_result{engine_.term(), std::max<uint64_t>(message.previous_index, 1), 0});
    return {};
  }
  if (!is_sound(message)) {
    ++counters_.refused_messages;
    return {};
  }
  leader_heard_ = now_;
  leader_commit_index_ = std::max(leader_commit_index_, message.commit_index);
  // The library takes a configuration for the first of the new entries, so it must be that.
  const auto& entries = message.entries;
  size_t begin = 0;
  do {
    auto end = std::min(begin + 1, entries.size());
    while (end < entries.size() && entries[end].kind != entry_kind::configuration)
      ++end;
    if (auto taken = take_piece(from, message, begin, end); !taken) return taken;
    begin = end;
  } while (begin < entries.size());
  return {};
}

result<void> raft_core::take_piece(node_id from, append_entries& message, size_t begin,
                                   size_t end) {
  const auto previous_index = message.previous_index + begin;
  const auto previous_term = begin == 0 ? message.previous_term : message.entries[begin - 1].term;
  const auto open = engine_.open_configuration();
  const bool is_configuration =
      begin < end && message.entries[begin].kind == entry_kind::configuration;
  // A leader begins a change when the one before is committed. The library would go back behind
  // both if the later one came to nothing.
  if (is_configuration && open != 0 && open <= previous_index &&
      engine_.term_of(previous_index) == previous_term) {
    if (auto settled = settle_configuration(); !settled) return settled;
  }

  // The library wants to own some memory for the entries, but only reads the payloads.
  void* batch = begin < end ? raft_malloc(1) : nullptr;
  std::vector<raft_entry> entries;
  entries.reserve(end - begin);
  for (auto at = begin; at < end; ++at) {
    auto& entry = message.entries[at];
    entries.push_back(entry_of(entry.kind, entry.payload));
    entries.back().term = entry.term;
    entries.back().batch = batch;
  }
  raft_message told{};
  told.type = RAFT_APPEND_ENTRIES;
  auto& append = told.append_entries;
  append.term = message.term;
  append.prev_log_index = previous_index;
  append.prev_log_term = previous_term;
  append.leader_commit = message.commit_index;
  append.entries = entries.data();
  append.n_entries = static_cast<unsigned>(entries.size());
  if (auto stepped = tell(told, from); !stepped) return stepped;
  return engine_.open_configuration() == 1 ? settle_configuration() : result<void>();
}

void raft_core::note_denial(node_id from, const append_result& message, uint64_t match) {
  if (message.rejected == 0 && message.last_index >= match) denials_.erase(from);
  if (message.rejected == 0 || message.rejected > match) return;
  auto& known = denials_.try_emplace(from, denial{now_}).first->second;
  if (known.is_rollback || now_ - known.since < options_.election_timeout / 2) return;
  known.is_rollback = true;
  ++counters_.rollbacks;
  counters_.rolled_back = from;
}

result<void> raft_core::end_term_after_rollback() {
  const auto lost =
      std::ranges::find_if(denials_, [](const auto& one) { return one.second.is_rollback; });
  if (lost == denials_.end() || !can_append()) return {};
  node_id successor;
  for (const auto& server : engine_.members()) {
    const node_id id(server.id);
    const bool is_fit = server.role == RAFT_VOTER && id != options_.self &&
                        !denials_.contains(id) && has_heard(id, options_.election_timeout);
    if (is_fit && (successor.is_none() || engine_.match_index(id) > engine_.match_index(successor)))
      successor = id;
  }
  if (!successor.is_none() && !std::exchange(has_tried_successor_, true)) {
    const auto begun = give_way(successor);
    return begun ? result<void>() : result<void>(begun.failure());
  }
  // Nobody takes over. A leader that hears of a later term steps down, and an election follows.
  return take(lost->first, append_result{engine_.term() + 1, 0, 0});
}

result<void> raft_core::take(node_id from, const append_result& message) {
  const auto match = engine_.match_index(from).value_or(0);
  if (engine_.role() == consensus_role::leader && message.term == engine_.term()) {
    followed_[from] = now_;
    note_denial(from, message, match);
  }
  raft_message told{};
  told.type = RAFT_APPEND_ENTRIES_RESULT;
  auto& result = told.append_entries_result;
  result.version = result_version;
  result.term = message.term;
  result.rejected = message.rejected;
  result.last_log_index = message.last_index;
  result.features = capacity_feature;
  result.capacity = capacity;
  // The library is lost when somebody takes back what it had confirmed: see note_denial.
  if (message.rejected != 0 && message.rejected <= match) {
    result.rejected = 0;
    result.last_log_index = match;
  } else if (message.rejected != 0) {
    result.last_log_index = std::clamp<uint64_t>(message.last_index, match, message.rejected - 1);
  }
  return tell(told, from);
}

result<void> raft_core::take(node_id from, const vote_request& message) {
  if (message.is_pre_vote && message.term < engine_.term()) {
    // The library would refuse in the candidate's own term. If that has the only complete log, it
    // must learn ours, or nobody will ever be elected.
    send(from, topic::consensus, vote_result{engine_.term(), false, true});
    return {};
  }
  raft_message told{};
  told.type = RAFT_REQUEST_VOTE;
  auto& vote = told.request_vote;
  vote.version = vote_version;
  vote.term = message.term;
  vote.candidate_id = from.value();
  vote.last_log_index = message.last_index;
  vote.last_log_term = message.last_term;
  vote.disrupt_leader = message.may_disrupt;
  vote.pre_vote = message.is_pre_vote;
  return tell(told, from);
}

result<void> raft_core::take(node_id from, const vote_result& message) {
  // The library looks at the votes without looking whether there are any.
  if (engine_.role() != consensus_role::candidate) return {};
  const bool is_pre_vote = engine_.is_asking_for_pre_votes();
  const bool is_of_the_future = message.is_granted && message.term > engine_.term() + 1;
  if (message.is_pre_vote != is_pre_vote || is_of_the_future) return {};
  raft_message told{};
  told.type = RAFT_REQUEST_VOTE_RESULT;
  auto& vote = told.request_vote_result;
  vote.version = vote_version;
  vote.term = message.term;
  vote.vote_granted = message.is_granted;
  vote.pre_vote = message.is_pre_vote;
  vote.features = capacity_feature;
  vote.capacity = capacity;
  return tell(told, from);
}

result<void> raft_core::take(node_id from, const timeout_now& message) {
  // The library elects the only voter without a new term.
  if (engine_.voter_count() < 2) return {};
  raft_message told{};
  told.type = RAFT_TIMEOUT_NOW;
  told.timeout_now.term = message.term;
  told.timeout_now.last_log_index = message.last_index;
  told.timeout_now.last_log_term = message.last_term;
  return tell(told, from);
}

result<void> raft_core::take(node_id from, const term_question& message) {
  const bool leads = engine_.role() == consensus_role::leader;
  if (!leads && message.term == engine_.term()) {
    send(from, topic::consensus, term_confirmation{message.term, message.round});
  }
  return {};
}

}  // namespace statushive::cluster
