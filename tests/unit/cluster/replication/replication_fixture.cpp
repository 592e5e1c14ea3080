#include "replication_fixture.hpp"

#include <algorithm>

#include "storage/encoding/journal_codec.hpp"

namespace statushive::tests {
namespace {

std::vector<node_id> ids_of(const std::vector<uint64_t>& numbers) {
  std::vector<node_id> ids;
  for (const auto number : numbers)
    ids.emplace_back(number);
  return ids;
}

error not_here() {
  return {errc::unavailable, "not_here", "this journal has no days"};
}

}  // namespace

void memory_journal::put(const storage::journal_position& at, std::string bytes) {
  auto& last = tails_[at.shard][at.epoch];
  last = std::max(last, at.seq);
  entries_.insert_or_assign(at, std::move(bytes));
}

void memory_journal::drop_until(const storage::journal_position& last) {
  std::erase_if(entries_, [&](const auto& one) {
    const auto& at = one.first;
    return at.shard == last.shard && at.epoch == last.epoch && at.seq <= last.seq;
  });
}

std::vector<uint64_t> memory_journal::seqs(shard_number shard, epoch e) const {
  std::vector<uint64_t> found;
  for (const auto& [at, bytes] : entries_) {
    if (at.shard == shard && at.epoch == e) found.push_back(at.seq);
  }
  return found;
}

std::vector<shard_number> memory_journal::shards() const {
  std::vector<shard_number> found;
  for (const auto& [shard, tails] : tails_)
    found.push_back(shard);
  return found;
}

storage::epoch_tails memory_journal::tails(shard_number shard) const {
  const auto found = tails_.find(shard);
  return found == tails_.end() ? storage::epoch_tails() : found->second;
}

result<bool> memory_journal::visit_journal(const storage::journal_position& from,
                                           const entry_visitor& see) const {
  auto next = from;
  auto found = entries_.find(next);
  if (found == entries_.end()) return false;
  for (; found != entries_.end() && found->first == next; ++found, ++next.seq) {
    if (!see(next.seq, found->second)) break;
  }
  return true;
}

result<std::optional<storage::shard_copies::sealed_extent>> memory_journal::sealed(
    shard_number /*shard*/) const {
  return not_here();
}
result<std::optional<uint64_t>> memory_journal::digest(shard_number /*shard*/,
                                                       uint32_t /*day*/) const {
  return not_here();
}
result<storage::shard_copies::day_page> memory_journal::read_day(shard_number /*shard*/,
                                                                 uint32_t /*day*/,
                                                                 monitor_number /*from*/,
                                                                 size_t /*bytes_wanted*/) const {
  return not_here();
}
result<storage::shard_copies::merge_outcome> memory_journal::merge_day(shard_number /*shard*/,
                                                                       uint32_t /*day*/,
                                                                       uint32_t /*open_hour*/,
                                                                       std::string_view /*rows*/) {
  return not_here();
}

result<void> memory_journal::skip_to(shard_number shard, const sealed_extent& covered) {
  for (const auto& [of, seq] : covered.gone) {
    auto& last = tails_[shard][of];
    last = std::max(last, seq);
  }
  return {};
}

replicated_nodes::node::node(replicated_nodes& others, node_id id) : all(others), self(id) {
  replication.emplace(self, journal, *this, *this, cluster::journal_replication::options());
}

cluster::send_outcome replicated_nodes::node::send(node_id to, cluster::topic /*about*/,
                                                   std::string bytes) {
  if (credit == 0) return cluster::send_outcome::no_credit;
  if (all.cuts_[{self, to}]) return cluster::send_outcome::not_connected;
  --credit;
  longest = std::max(longest, bytes.size());
  all.on_the_way_.push_back({self, to, std::move(bytes)});
  return cluster::send_outcome::accepted;
}

bool replicated_nodes::node::write(storage::journal_entry entry) {
  if (has_room) written.push_back(std::move(entry));
  return has_room;
}

void replicated_nodes::node::propose(std::vector<shard_assignment> changes) {
  proposals.push_back(std::move(changes));
}

void replicated_nodes::node::copy_days(shard_number shard, node_id from) {
  copies.emplace_back(shard, from);
}

replicated_nodes::replicated_nodes(size_t count) {
  for (uint64_t number = 1; number <= count; ++number)
    nodes_.push_back(std::make_unique<node>(*this, node_id(number)));
  for (uint64_t one = 1; one <= count; ++one) {
    for (auto other = one + 1; other <= count; ++other)
      mend(one, other);
  }
}

shard replicated_nodes::row_of(uint32_t epoch, uint64_t owner,
                               const std::vector<uint64_t>& replicas,
                               const std::vector<uint64_t>& in_sync) {
  return {shard_number(0),  node_id(owner),  statushive::epoch(epoch),
          ids_of(replicas), ids_of(in_sync), ++revision_};
}

void replicated_nodes::assign(uint32_t epoch, uint64_t owner, const std::vector<uint64_t>& replicas,
                              const std::vector<uint64_t>& in_sync) {
  const auto row = row_of(epoch, owner, replicas, in_sync);
  for (auto& one : nodes_)
    one->replication->assign(row, now_);
}

void replicated_nodes::check(uint64_t number, uint32_t epoch, bool is_synced) {
  heartbeat beat;
  beat.monitor = monitor_number(1);
  beat.slot = timestamp(std::chrono::minutes(++slots_));
  beat.result = check_result::up;
  auto& of = at(number);
  const statushive::epoch e(epoch);
  const auto tails = of.journal.tails(shard_number(0));
  const auto last = tails.contains(e) ? tails.at(e) : 0;
  const storage::journal_position next{shard_number(0), e, last + 1};
  of.journal.put(next, storage::encode_journal_entry(std::vector{beat}));
  if (is_synced) of.replication->synced({next});
}

void replicated_nodes::cut(uint64_t one, uint64_t other) {
  for (const auto& [from, to] : {std::pair(one, other), std::pair(other, one)}) {
    cuts_[{node_id(from), node_id(to)}] = true;
    at(from).replication->peer_down(node_id(to), now_);
  }
  std::erase_if(on_the_way_, [&](const message& m) { return cuts_[{m.from, m.to}]; });
}

void replicated_nodes::mend(uint64_t one, uint64_t other) {
  for (const auto& [from, to] : {std::pair(one, other), std::pair(other, one)}) {
    cuts_[{node_id(from), node_id(to)}] = false;
    at(from).replication->peer_up(node_id(to), now_);
  }
}

bool replicated_nodes::settle_writes(node& of) {
  if (of.written.empty()) return false;
  const auto entry = std::move(of.written.front());
  of.written.pop_front();
  auto at = entry.position;
  if (at.seq == 0) at.seq = of.journal.tails(at.shard)[at.epoch] + 1;
  if (!of.loses_entries) {
    of.journal.put(at, storage::encode_journal_entry(entry.heartbeats));
    of.replication->synced({at});
  }
  of.replication->settled(at, entry.heartbeats.size(), !of.loses_entries, now_);
  return true;
}

void replicated_nodes::settle() {
  for (bool goes_on = true; goes_on;) {
    goes_on = false;
    for (auto& one : nodes_) {
      goes_on = one->replication->pump() || goes_on;
      goes_on = settle_writes(*one) || goes_on;
    }
    if (on_the_way_.empty()) continue;
    goes_on = true;
    auto next = std::move(on_the_way_.front());
    on_the_way_.pop_front();
    at(next.to.value()).replication->received(next.from, std::move(next.bytes), nullptr, now_);
  }
}

void replicated_nodes::pass(std::chrono::milliseconds time) {
  constexpr std::chrono::milliseconds tick(250);
  for (; time > std::chrono::milliseconds(0); time -= tick) {
    now_ += tick;
    for (auto& one : nodes_)
      one->replication->tick(now_);
    settle();
  }
}

}  // namespace statushive::tests
