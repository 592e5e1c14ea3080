// What journal_replication takes from other nodes.

#include <algorithm>

#include "cluster/replication/journal_replication.hpp"

namespace statushive::cluster {
namespace {

using namespace std::chrono_literals;

/// Until others send again what the disk had no room for; twice as long each time that there is
/// none, since all of it comes again.
constexpr std::chrono::seconds refused_for_min{1};
constexpr std::chrono::seconds refused_for_max{30};
/// After days could not be copied, or an entry did not decode: its node may have it right later, or
/// have sealed it.
constexpr auto pause_after_failure = 10s;

bool is_followed(const storage::epoch_tails& ours, epoch e) {
  const auto later = std::distance(ours.upper_bound(e), ours.end());
  return static_cast<size_t>(later) < storage::epochs_followed_max;
}

uint64_t last_seq_in(const storage::epoch_tails& tails, epoch e) {
  const auto found = tails.find(e);
  return found == tails.end() ? 0 : found->second;
}

}  // namespace

void journal_replication::received(node_id from, std::string bytes, std::shared_ptr<void> credit,
                                   steady_time now) {
  const auto peer = peers_.find(from);
  if (peer == peers_.end()) return;
  auto& letters = peer->second.letters;
  // The records are views into the bytes, so these stay where they are.
  auto& added = letters.emplace_back(letter{std::move(bytes), std::move(credit)});
  auto records = decode_journal_message(added.bytes);
  if (!records) {
    ++counters_.messages_invalid;
    letters.pop_back();
    return;
  }
  added.records = *std::move(records);
  if (letters.size() == 1) work_off(from, peer->second, now);
}

void journal_replication::work_off(node_id from, peer_state& peer, steady_time now) {
  while (!peer.letters.empty()) {
    auto& open = peer.letters.front();
    for (; open.record < open.records.size(); ++open.record, open.entry = 0) {
      if (!take(from, open, now)) return;
    }
    peer.letters.pop_front();
  }
}

bool journal_replication::take(node_id from, letter& open, steady_time now) {
  const auto& record = open.records[open.record];
  if (const auto* entries = std::get_if<entries_record>(&record))
    return take_entries(from, open, *entries, now);
  if (const auto* tails = std::get_if<tails_record>(&record)) take_tails(from, *tails, now);
  if (const auto* ack = std::get_if<ack_record>(&record)) take_ack(from, *ack);
  if (const auto* gap = std::get_if<gap_record>(&record)) take_gap(from, *gap);
  if (const auto* pause = std::get_if<pause_record>(&record)) take_pause(from, *pause);
  return true;
}

void journal_replication::take_tails(node_id from, const tails_record& record, steady_time now) {
  auto& of = shards_[record.shard];
  auto& peer = peers_.at(from);
  auto& known = of.feeds.try_emplace(from, now).first->second;
  counters_.entries_resent += known.told(record.tails);
  if (of.row && of.row->owner == from) {
    // An owner sends only what is on its disk, so it has less only if that disk went back in time.
    const auto here = last_seq_in(store_.tails(record.shard), of.row->epoch);
    of.owner_lacks = here > last_seq_in(record.tails, of.row->epoch) ? here : 0;
  }
  if (record.wants_answer) peer.tails_due.try_emplace(record.shard, false);
  // Older epochs than those that are followed come with the days alone.
  const bool is_new = record.tails.empty() && of.ready.size() > storage::epochs_followed_max;
  if (is_new && fed_to(of, from) != epoch()) {
    known.wait();
    peer.gaps_due.insert(record.shard);
    ++counters_.gaps;
  }
  feed(record.shard, of);
  note_durable(of);
}

void journal_replication::take_ack(node_id from, const ack_record& record) {
  const auto shard = shards_.find(record.last.shard);
  if (shard == shards_.end()) return;
  const auto known = shard->second.feeds.find(from);
  if (known == shard->second.feeds.end()) return;
  const auto before = known->second.acked_seq(record.last.epoch);
  if (!known->second.acked(record.last.epoch, record.last.seq)) return;
  counters_.entries_acked += record.last.seq - before;
  note_durable(shard->second);
}

void journal_replication::take_pause(node_id from, const pause_record& record) {
  const auto shard = shards_.find(record.shard);
  if (shard == shards_.end()) return;
  const auto known = shard->second.feeds.find(from);
  if (known != shard->second.feeds.end()) known->second.wait();
}

void journal_replication::take_gap(node_id from, const gap_record& record) {
  auto& of = shards_[record.shard];
  of.waiting.insert(from);
  const bool may_give = of.row && (of.row->owner == from || of.row->owner == self_);
  if (!may_give || of.copy_from) return;
  of.copy_from = from;
  copy_when_settled(record.shard, of);
}

void journal_replication::copy_when_settled(shard_number number, shard_state& of) {
  if (!of.copy_from || of.is_copying || of.in_flight > 0) return;
  of.is_copying = true;
  host_.copy_days(number, *of.copy_from);
}

void journal_replication::copied(shard_number shard,
                                 const std::optional<storage::epoch_tails>& gone, steady_time now) {
  auto& of = shards_[shard];
  of.is_copying = false;
  of.copy_from.reset();
  if (!gone) {
    of.tell_at = now + pause_after_failure;
    return;
  }
  for (const auto& [e, seq] : store_.tails(shard)) {
    const auto found = gone->find(e);
    if (found == gone->end()) continue;
    auto& last = of.ready[e];
    last = std::max(last, std::min(seq, found->second));
  }
  tell(shard, of);
  feed(shard, of);
}

void journal_replication::acknowledge(node_id to, const storage::journal_position& last) {
  const auto peer = peers_.find(to);
  if (peer == peers_.end()) return;
  auto& due = peer->second.acks_due[{last.shard, last.epoch}];
  due = std::max(due, last.seq);
}

void journal_replication::put_off(node_id other, shard_number number, shard_state& of) {
  of.waiting.insert(other);
  peers_.at(other).pauses_due.insert(number);
}

/// Entries come from the owner, and to the owner those of earlier epochs and those that it lost.
bool journal_replication::may_take(const shard_state& of, node_id from, epoch e) const {
  if (!of.row) return false;
  if (of.row->owner == self_) return e <= of.row->epoch;
  return of.row->owner == from && e <= of.row->epoch;
}

bool journal_replication::take_entries(node_id from, letter& open, const entries_record& record,
                                       steady_time now) {
  const auto& first = record.first;
  auto& of = shards_[first.shard];
  const auto count = record.entries.size() - open.entry;
  if (!may_take(of, from, first.epoch)) {
    counters_.entries_fenced += count;
    put_off(from, first.shard, of);
    return true;
  }
  if (of.copy_from || of.is_refusing) {
    put_off(from, first.shard, of);
    return true;
  }
  const auto here = store_.tails(first.shard);
  const auto last_seq = first.seq + record.entries.size() - 1;
  const bool are_own = of.own.contains(first.epoch) && last_seq <= last_seq_in(here, first.epoch);
  if (are_own || !is_followed(here, first.epoch)) {
    // Whoever sent them need not do it again: what is missing here comes with the days.
    counters_.entries_refused += count;
    acknowledge(from, {first.shard, first.epoch, last_seq});
    return true;
  }
  of.givers[first.epoch] = from;
  const auto written = here.find(first.epoch);
  auto& last = of.taken[first.epoch];
  if (written != here.end()) last = std::max(last, written->second);
  if (first.seq + open.entry > last + 1) {
    of.waiting.insert(from);
    of.tell_at = now;
    return true;
  }
  const auto repeated = counters_.entries_repeated;
  if (!write_entries(from, open, record, of, now)) return false;
  if (counters_.entries_repeated > repeated && written != here.end())
    acknowledge(from, {first.shard, first.epoch, written->second});
  return true;
}

bool journal_replication::write_entries(node_id from, letter& open, const entries_record& record,
                                        shard_state& of, steady_time now) {
  auto at = record.first;
  auto& last = of.taken[at.epoch];
  for (; open.entry < record.entries.size(); ++open.entry) {
    at.seq = record.first.seq + open.entry;
    if (at.seq <= last) {
      ++counters_.entries_repeated;
      continue;
    }
    if (heartbeats_in_flight_ >= bounds_.heartbeats_in_flight_max) return false;
    auto beats = storage::decode_journal_entry(record.entries[open.entry]);
    if (!beats) {
      ++counters_.entries_refused;
      of.is_refusing = true;
      of.tell_at = now + pause_after_failure;
      put_off(from, at.shard, of);
      return true;
    }
    const auto size = beats->size();
    // This node may be writing to its own epoch, so the journal has to give the number.
    const bool is_regained = of.own.contains(at.epoch);
    const storage::journal_position place{at.shard, at.epoch, is_regained ? 0 : at.seq};
    if (!host_.write({place, *std::move(beats)})) return false;
    if (is_regained) ++counters_.entries_regained;
    last = at.seq;
    ++of.in_flight;
    heartbeats_in_flight_ += size;
    ++counters_.entries_received;
  }
  return true;
}

void journal_replication::settled(const storage::journal_position& at, size_t heartbeats,
                                  bool is_written, steady_time now) {
  auto& of = shards_.at(at.shard);
  const auto giver = of.givers.at(at.epoch);
  --of.in_flight;
  heartbeats_in_flight_ -= heartbeats;
  if (is_written) {
    of.refused_for = {};
    acknowledge(giver, at);
  } else {
    of.is_refusing = true;
    of.waiting.insert(giver);
  }
  if (of.in_flight == 0) {
    of.taken.clear();
    of.givers.clear();
    if (of.is_refusing) {
      of.refused_for = std::clamp(2 * of.refused_for, refused_for_min, refused_for_max);
      of.tell_at = std::max(of.tell_at.value_or(now), now + of.refused_for);
    }
    copy_when_settled(at.shard, of);
  }
  for (auto& [from, peer] : peers_)
    work_off(from, peer, now);
}

}  // namespace statushive::cluster
