#include "cluster/replication/journal_replication.hpp"

#include <algorithm>
#include <iterator>

namespace statushive::cluster {
namespace {

using namespace std::chrono_literals;

constexpr int messages_at_once = 4;
/// Shards in one proposal, and how often there is one.
constexpr size_t proposal_rows_max = 128;
constexpr auto proposal_pause = 1s;
/// After that a proposal without an effect is made again.
constexpr auto proposal_patience = 10s;

bool contains(const std::vector<node_id>& nodes, node_id one) {
  return std::ranges::find(nodes, one) != nodes.end();
}

}  // namespace

journal_replication::journal_replication(node_id self, const storage::shard_copies& store,
                                         message_port& port, replication_host& host,
                                         const options& bounds)
    : self_(self), store_(store), port_(port), host_(host), bounds_(bounds) {
  for (const auto shard : store.shards())
    shards_[shard].ready = store.tails(shard);
}

void journal_replication::assign(const shard& row, steady_time now) {
  auto& of = shards_[row.number];
  const bool is_other = !of.row || of.row->epoch != row.epoch || of.row->owner != row.owner;
  of.row = row;
  if (row.owner == self_) of.own.insert(row.epoch);
  if (of.own.size() > storage::shard_epochs_max) of.own.erase(of.own.begin());
  if (is_other) {
    // What was sent before may have been refused by who knew another owner.
    of.feeds.clear();
    of.durable.reset();
    of.owner_lacks = 0;
  }
  for (const auto partner : partners_of(of))
    of.feeds.try_emplace(partner, now);
  // Among them may be one whose entries were refused while this node knew another owner.
  if (is_other) tell(row.number, of);
  ask(row.number, of, now);
  feed(row.number, of);
  note_durable(of);
}

std::vector<node_id> journal_replication::partners_of(const shard_state& of) const {
  if (!of.row) return {};
  if (of.row->owner != self_) {
    // Also one that keeps the shard no more, for what the owner may lack.
    const bool has_part = contains(of.row->replicas, self_) || !of.ready.empty();
    return has_part ? std::vector{of.row->owner} : std::vector<node_id>();
  }
  std::vector<node_id> others;
  std::ranges::copy_if(of.row->replicas, std::back_inserter(others),
                       [this](node_id one) { return one != self_; });
  return others;
}

epoch journal_replication::fed_to(const shard_state& of, node_id peer) const {
  if (!of.row) return {};
  const auto current = of.row->epoch;
  if (of.row->owner == self_) return contains(of.row->replicas, peer) ? current : epoch();
  if (peer != of.row->owner) return {};
  return of.owner_lacks > 0 ? current : epoch(current.value() - 1);
}

journal_replication::own_recovery journal_replication::recovery() const {
  own_recovery found;
  for (const auto& [number, of] : shards_) {
    if (!of.row || of.row->owner != self_) continue;
    const auto here = store_.tails(number);
    const auto written = here.find(of.row->epoch);
    bool is_unanswered = false;
    uint64_t theirs = 0;
    for (const auto partner : partners_of(of)) {
      const auto known = of.feeds.find(partner);
      if (known == of.feeds.end() || !known->second.is_known()) {
        is_unanswered = true;
      } else {
        theirs = std::max(theirs, known->second.acked_seq(of.row->epoch));
      }
    }
    if (is_unanswered) ++found.unanswered;
    if (theirs > (written == here.end() ? 0 : written->second)) ++found.lacking;
  }
  return found;
}

void journal_replication::peer_up(node_id peer, steady_time now) {
  peers_.insert_or_assign(peer, peer_state());
  for (auto& [number, of] : shards_)
    ask(number, of, now);
}

void journal_replication::peer_down(node_id peer, steady_time /*now*/) {
  peers_.erase(peer);
  for (auto& [number, of] : shards_) {
    const auto found = of.feeds.find(peer);
    if (found == of.feeds.end()) continue;
    // How long it is behind still counts for one that matters.
    if (contains(partners_of(of), peer)) {
      found->second.forget();
    } else {
      of.feeds.erase(found);
    }
  }
}

void journal_replication::writable(node_id peer) {
  if (const auto found = peers_.find(peer); found != peers_.end()) found->second.has_credit = true;
}

void journal_replication::ask(shard_number number, shard_state& of, steady_time now) {
  for (const auto partner : partners_of(of)) {
    const auto peer = peers_.find(partner);
    if (peer == peers_.end()) continue;
    if (!of.feeds.try_emplace(partner, now).first->second.is_known())
      peer->second.tails_due[number] = true;
  }
}

void journal_replication::tell(shard_number number, shard_state& of) {
  auto others = partners_of(of);
  others.insert(others.end(), of.waiting.begin(), of.waiting.end());
  of.waiting.clear();
  for (const auto other : others) {
    const auto peer = peers_.find(other);
    if (peer == peers_.end()) continue;
    peer->second.tails_due.try_emplace(number, false);
    peer->second.pauses_due.erase(number);
  }
}

void journal_replication::feed(shard_number number, const shard_state& of) {
  for (const auto& [other, known] : of.feeds) {
    const auto peer = peers_.find(other);
    if (peer != peers_.end() && known.next(of.ready, fed_to(of, other)))
      peer->second.to_feed.insert(number);
  }
}

void journal_replication::synced(const std::vector<storage::journal_position>& tails) {
  for (const auto& at : tails) {
    auto& of = shards_[at.shard];
    auto& last = of.ready[at.epoch];
    last = std::max(last, at.seq);
    if (of.ready.size() > storage::shard_epochs_max) of.ready.erase(of.ready.begin());
    feed(at.shard, of);
    note_durable(of);
  }
}

// What goes out.

bool journal_replication::pump() {
  bool has_more = false;
  for (auto& [to, peer] : peers_)
    has_more = send_some(to, peer) || has_more;
  return has_more;
}

bool journal_replication::send_some(node_id to, peer_state& peer) {
  for (int i = 0; i < messages_at_once && peer.has_credit; ++i) {
    journal_message message;
    std::vector<stretch> taken;
    const auto said = add_words(message, peer);
    add_entries(message, to, peer, taken);
    if (message.is_empty()) return false;
    const auto size = message.size();
    const auto outcome = port_.send(to, topic::journal, message.take());
    if (outcome != send_outcome::accepted) {
      // All of it is still to be said when there is credit, or to the next connection.
      peer.has_credit = false;
      ++counters_.no_credit;
      return false;
    }
    ++counters_.messages_sent;
    counters_.bytes_sent += size;
    note_said(peer, said);
    note_sent(to, taken);
  }
  const bool is_all_said = peer.to_feed.empty() && peer.tails_due.empty() && peer.acks_due.empty();
  return peer.has_credit && !is_all_said;
}

journal_replication::words journal_replication::add_words(journal_message& message,
                                                          const peer_state& peer) const {
  words said;
  for (const auto& [shard, wants_answer] : peer.tails_due) {
    if (message.size() >= bounds_.message_bytes_wanted) return said;
    message.add(tails_record{shard, wants_answer, store_.tails(shard)});
    ++said.tails;
  }
  for (const auto& [place, seq] : peer.acks_due) {
    if (message.size() >= bounds_.message_bytes_wanted) return said;
    message.add(ack_record{{place.first, place.second, seq}});
    ++said.acks;
  }
  for (const auto shard : peer.gaps_due)
    message.add(gap_record{shard});
  // Behind the tails, which end a pause.
  for (const auto shard : peer.pauses_due)
    message.add(pause_record{shard});
  said.are_all = true;
  return said;
}

void journal_replication::note_said(peer_state& peer, const words& said) {
  const auto drop_first = [](auto& due, size_t count) {
    due.erase(due.begin(), std::next(due.begin(), static_cast<ptrdiff_t>(count)));
  };
  drop_first(peer.tails_due, said.tails);
  drop_first(peer.acks_due, said.acks);
  if (!said.are_all) return;
  peer.gaps_due.clear();
  peer.pauses_due.clear();
}

void journal_replication::add_entries(journal_message& message, node_id to, peer_state& peer,
                                      std::vector<stretch>& taken) {
  auto at = peer.to_feed.lower_bound(peer.next_fed);
  for (auto left = peer.to_feed.size(); left > 0; --left) {
    if (message.size() >= bounds_.message_bytes_wanted) return;
    if (at == peer.to_feed.end()) at = peer.to_feed.begin();
    const auto number = *at;
    const auto& of = shards_.at(number);
    const auto known = of.feeds.find(to);
    const auto next =
        known == of.feeds.end() ? std::nullopt : known->second.next(of.ready, fed_to(of, to));
    if (!next) {
      at = peer.to_feed.erase(at);
      continue;
    }
    const storage::journal_position first{number, next->first, next->second};
    const auto last = of.ready.at(first.epoch);
    std::string packed;
    uint64_t count = 0;
    const auto is_there = store_.visit_journal(first, [&](uint64_t seq, std::string_view bytes) {
      journal_message::put_entry(packed, bytes);
      ++count;
      return seq < last && packed.size() < bounds_.shard_bytes_wanted;
    });
    if (!is_there) {
      // The next tick tries again.
      ++counters_.read_errors;
      at = peer.to_feed.erase(at);
      continue;
    }
    if (*is_there) {
      message.add_entries(first, count, packed);
    } else {
      message.add(gap_record{number});
    }
    taken.push_back({number, first.epoch, first.seq + count - 1, count});
    ++at;
    peer.next_fed = shard_number(static_cast<uint16_t>(number.value() + 1));
  }
}

void journal_replication::note_sent(node_id to, const std::vector<stretch>& taken) {
  for (const auto& one : taken) {
    auto& of = shards_.at(one.shard);
    auto& known = of.feeds.at(to);
    if (one.entries == 0) {
      ++counters_.gaps;
      known.wait();
      continue;
    }
    known.sent(one.of, one.last_seq);
    counters_.entries_sent += one.entries;
    // An owner that still lacks some of them says so with its next tails.
    if (of.row && one.of == of.row->epoch && one.last_seq >= of.owner_lacks) of.owner_lacks = 0;
  }
}

// Who is in sync.

void journal_replication::tick(steady_time now) {
  for (auto& [to, peer] : peers_) {
    peer.has_credit = true;
    work_off(to, peer, now);
  }
  counters_.shards_owned = 0;
  counters_.shards_out_of_sync = 0;
  counters_.lag_max = {};
  for (auto& [number, of] : shards_)
    observe(number, of, now);
  propose(now);
}

void journal_replication::observe(shard_number number, shard_state& of, steady_time now) {
  for (const auto partner : partners_of(of)) {
    auto& known = of.feeds.try_emplace(partner, now).first->second;
    known.observe(of.ready, fed_to(of, partner), now);
    if (known.is_stuck(now)) known.forget();
  }
  ask(number, of, now);
  feed(number, of);
  const bool takes_none = of.copy_from || (of.is_refusing && of.in_flight > 0);
  if (of.tell_at && now >= *of.tell_at && !takes_none) {
    of.tell_at.reset();
    of.is_refusing = false;
    tell(number, of);
  }
  if (!of.row || of.row->owner != self_) return;
  ++counters_.shards_owned;
  if (of.row->in_sync.size() < of.row->replicas.size()) ++counters_.shards_out_of_sync;
  for (const auto partner : partners_of(of)) {
    const auto lag = of.feeds.at(partner).lag(now);
    counters_.lag_max =
        std::max(counters_.lag_max, std::chrono::duration_cast<std::chrono::milliseconds>(lag));
  }
}

std::optional<storage::journal_position> journal_replication::durable(shard_number shard) const {
  const auto found = shards_.find(shard);
  if (found == shards_.end() || !found->second.durable) return {};
  return storage::journal_position{shard, found->second.row->epoch, *found->second.durable};
}

void journal_replication::note_durable(shard_state& of) {
  if (!of.row || of.row->owner != self_) return;
  const auto current = of.row->epoch;
  uint64_t last = 0;
  if (of.row->replicas.size() <= 1) {
    if (const auto found = of.ready.find(current); found != of.ready.end()) last = found->second;
  }
  for (const auto& [other, known] : of.feeds) {
    if (contains(of.row->in_sync, other)) last = std::max(last, known.acked_seq(current));
  }
  of.durable = std::max(of.durable.value_or(0), last);
}

std::vector<node_id> journal_replication::wanted_in_sync(const shard_state& of,
                                                         steady_time now) const {
  std::vector<node_id> wanted;
  for (const auto replica : of.row->replicas) {
    if (replica == self_) {
      wanted.push_back(replica);
      continue;
    }
    const auto& known = of.feeds.at(replica);
    const bool is_in_sync = contains(of.row->in_sync, replica);
    const bool stays = is_in_sync && known.lag(now) <= bounds_.lag_max;
    // Two that are in sync have the same, and either may be taken away: not before this node has
    // what it lacked itself.
    const bool lacks_some = of.copy_from || known.has_more_than(of.ready, of.row->epoch);
    const bool joins =
        known.has_caught_up() && known.lag(now) <= bounds_.lag_to_join && !lacks_some;
    if (stays || joins) wanted.push_back(replica);
  }
  return wanted;
}

void journal_replication::propose(steady_time now) {
  const bool is_waiting = proposing_since_ && now - *proposing_since_ < proposal_patience;
  if (is_waiting || now < next_proposal_) return;
  std::vector<shard_assignment> changes;
  for (auto& [number, of] : shards_) {
    if (!of.row || of.row->owner != self_ || changes.size() == proposal_rows_max) continue;
    const auto& row = *of.row;
    const bool was_proposed = of.proposed_at && of.proposed_revision == row.revision &&
                              now - *of.proposed_at < proposal_patience;
    if (was_proposed) continue;
    auto wanted = wanted_in_sync(of, now);
    if (std::ranges::is_permutation(wanted, row.in_sync)) continue;
    of.proposed_at = now;
    of.proposed_revision = row.revision;
    changes.push_back({number, row.revision, row.owner, row.replicas, std::move(wanted)});
  }
  if (changes.empty()) return;
  counters_.proposals += changes.size();
  proposing_since_ = now;
  next_proposal_ = now + proposal_pause;
  host_.propose(std::move(changes));
}

void journal_replication::proposed(steady_time now) {
  proposing_since_.reset();
  next_proposal_ = now + proposal_pause;
}

const figure_rows<journal_replication::statistics> journal_replication::statistics::figures = {
    {&statistics::messages_sent, "statushive_replication_sent_messages_total",
     "Messages with heartbeats to the nodes that keep copies."},
    {&statistics::bytes_sent, "statushive_replication_sent_bytes_total", "Bytes of them."},
    {&statistics::entries_sent, "statushive_replication_sent_entries_total",
     "Journal entries in them, repeated ones included."},
    {&statistics::entries_acked, "statushive_replication_acknowledged_entries_total",
     "Journal entries that another node said it has."},
    {&statistics::entries_resent, "statushive_replication_lost_entries_total",
     "Journal entries to be sent again, because the connection was lost before the answer."},
    {&statistics::entries_received, "statushive_replication_received_entries_total",
     "Journal entries that came from other nodes, by what became of them. fenced: the sender does "
     "not own the shard any more.",
     "outcome", "written"},
    {&statistics::entries_repeated, "statushive_replication_received_entries_total", "", "outcome",
     "repeated"},
    {&statistics::entries_fenced, "statushive_replication_received_entries_total", "", "outcome",
     "fenced"},
    {&statistics::entries_refused, "statushive_replication_received_entries_total", "", "outcome",
     "refused"},
    {&statistics::entries_regained, "statushive_replication_regained_entries_total",
     "Journal entries that this node had written and lost, as after a restore from an old "
     "snapshot, and that other nodes gave back."},
    {&statistics::gaps, "statushive_replication_gaps_total",
     "Times at which another node lacked entries that this one has no more, so that whole days are "
     "copied."},
    {&statistics::no_credit, "statushive_replication_waits_total",
     "Messages with heartbeats that had to wait because a node did not take more."},
    {&statistics::read_errors, "statushive_replication_read_errors_total",
     "Entries for other nodes that could not be read from the disk."},
    {&statistics::proposals, "statushive_replication_sync_changes_total",
     "Times at which another node was to count as having every heartbeat of a shard, or not any "
     "more."},
    {&statistics::shards_out_of_sync, "statushive_shards_out_of_sync",
     "Shards that this node owns and of which another one lacks heartbeats."},
    {&statistics::lag_max, "statushive_replication_lag_seconds",
     "For how long the oldest entry waits that another node has not acknowledged."},
    {&statistics::messages_invalid, "statushive_replication_invalid_messages_total",
     "Messages about heartbeats that could not be read.", "type", "entries"},
};

}  // namespace statushive::cluster
