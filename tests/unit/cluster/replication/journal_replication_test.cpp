#include <boost/test/unit_test.hpp>

#include "replication_fixture.hpp"

BOOST_AUTO_TEST_SUITE(journal_replication_test)

using namespace statushive;
using namespace std::chrono_literals;
using tests::replicated_nodes;

namespace {

constexpr shard_number shard_0(0);
using seqs = std::vector<uint64_t>;

uint64_t durable(replicated_nodes& nodes, uint64_t owner) {
  const auto last = nodes.at(owner).replication->durable(shard_0);
  return last ? last->seq : 0;
}

seqs held(replicated_nodes& nodes, uint64_t number, uint32_t of) {
  return nodes.at(number).journal.seqs(shard_0, epoch(of));
}

/// What the entries of an epoch hold, in their order.
std::vector<std::string> contents(replicated_nodes& nodes, uint64_t number, uint32_t of) {
  std::vector<std::string> all;
  BOOST_REQUIRE(nodes.at(number).journal.visit_journal({shard_0, epoch(of), 1},
                                                       [&](uint64_t, std::string_view bytes) {
                                                         all.emplace_back(bytes);
                                                         return true;
                                                       }));
  return all;
}

/// Node 1 owns epoch 1 and writes five entries. Then it starts from a snapshot that has the first
/// two, and is not connected yet.
void restore_owner(replicated_nodes& nodes, const std::vector<uint64_t>& replicas) {
  nodes.assign(1, 1, replicas, replicas);
  auto& owner = nodes.at(1);
  tests::memory_journal snapshot;
  for (int i = 0; i < 5; ++i) {
    if (i == 2) snapshot = owner.journal;
    nodes.check(1, 1);
    nodes.settle();
  }
  for (const auto other : replicas) {
    if (other != 1) nodes.cut(1, other);
  }
  owner.journal = snapshot;
  owner.replication.emplace(owner.self, owner.journal, owner, owner,
                            cluster::journal_replication::options());
  owner.replication->assign(nodes.row_of(1, 1, replicas, replicas), nodes.now());
}

}  // namespace

BOOST_AUTO_TEST_CASE(what_the_owner_writes_comes_to_the_replica_and_is_durable_then) {
  replicated_nodes nodes(3);
  nodes.assign(1, 1, {1, 2}, {1, 2});
  nodes.settle();
  for (int i = 0; i < 5; ++i)
    nodes.check(1, 1);
  BOOST_TEST(durable(nodes, 1) == 0u);
  nodes.settle();
  BOOST_TEST((held(nodes, 2, 1) == seqs{1, 2, 3, 4, 5}));
  BOOST_TEST(held(nodes, 3, 1).empty());
  BOOST_TEST(durable(nodes, 1) == 5u);
  BOOST_TEST(nodes.at(1).replication->counters().entries_acked == 5u);
}

BOOST_AUTO_TEST_CASE(an_entry_that_is_not_on_the_disk_does_not_leave_the_node) {
  replicated_nodes nodes(2);
  nodes.assign(1, 1, {1, 2}, {1, 2});
  nodes.check(1, 1);
  nodes.check(1, 1, false);
  nodes.pass(1s);
  BOOST_TEST((held(nodes, 2, 1) == seqs{1}));
  nodes.at(1).replication->synced({{shard_0, epoch(1), 2}});
  nodes.settle();
  BOOST_TEST((held(nodes, 2, 1) == seqs{1, 2}));
}

BOOST_AUTO_TEST_CASE(a_node_without_replicas_has_durable_heartbeats_and_says_nothing) {
  replicated_nodes nodes(2);
  nodes.assign(1, 1, {1}, {1});
  nodes.check(1, 1);
  nodes.pass(5s);
  BOOST_TEST(durable(nodes, 1) == 1u);
  BOOST_TEST(nodes.at(1).replication->counters().messages_sent == 0u);
}

BOOST_AUTO_TEST_CASE(a_replica_that_was_away_gets_what_it_missed_and_nothing_twice) {
  replicated_nodes nodes(2);
  nodes.assign(1, 1, {1, 2}, {1, 2});
  nodes.check(1, 1);
  nodes.settle();
  nodes.cut(1, 2);
  for (int i = 0; i < 200; ++i)
    nodes.check(1, 1);
  nodes.pass(1s);
  BOOST_TEST(held(nodes, 2, 1).size() == 1u);
  nodes.mend(1, 2);
  nodes.settle();
  BOOST_TEST(held(nodes, 2, 1).size() == 201u);
  BOOST_TEST(durable(nodes, 1) == 201u);
  BOOST_TEST(nodes.at(2).replication->counters().entries_received == 201u);
}

BOOST_AUTO_TEST_CASE(without_credit_it_goes_on_later_from_the_journal) {
  replicated_nodes nodes(2);
  nodes.assign(1, 1, {1, 2}, {1, 2});
  nodes.settle();
  nodes.at(1).credit = 0;
  for (int i = 0; i < 50; ++i) {
    nodes.check(1, 1);
    nodes.settle();
  }
  BOOST_TEST(held(nodes, 2, 1).empty());
  BOOST_TEST(nodes.at(1).replication->counters().no_credit == 1u);
  nodes.at(1).credit = SIZE_MAX;
  nodes.at(1).replication->writable(node_id(2));
  nodes.settle();
  BOOST_TEST(held(nodes, 2, 1).size() == 50u);
}

BOOST_AUTO_TEST_CASE(a_new_owner_gets_the_tail_that_only_the_old_one_has) {
  replicated_nodes nodes(3);
  nodes.assign(1, 1, {1, 2, 3}, {1, 2, 3});
  nodes.check(1, 1);
  nodes.settle();
  nodes.cut(1, 2);
  nodes.cut(1, 3);
  // Nobody else has these, and the old owner does not know that it is none any more.
  nodes.check(1, 1);
  nodes.check(1, 1);
  const auto row = nodes.row_of(2, 2, {1, 2, 3}, {2, 3});
  nodes.at(2).replication->assign(row, nodes.now());
  nodes.at(3).replication->assign(row, nodes.now());
  nodes.check(2, 2);
  nodes.settle();
  BOOST_TEST((held(nodes, 3, 2) == seqs{1}));

  nodes.mend(1, 2);
  nodes.mend(1, 3);
  nodes.check(1, 1);
  nodes.pass(1s);
  // Only the new owner takes them.
  BOOST_TEST(nodes.at(3).replication->counters().entries_fenced > 0u);
  nodes.at(1).replication->assign(row, nodes.now());
  nodes.pass(1s);
  for (uint64_t number = 1; number <= 3; ++number) {
    BOOST_TEST((held(nodes, number, 1) == seqs{1, 2, 3, 4}));
    BOOST_TEST((held(nodes, number, 2) == seqs{1}));
  }
}

BOOST_AUTO_TEST_CASE(who_is_no_replica_any_more_still_brings_what_it_has) {
  replicated_nodes nodes(3);
  nodes.assign(1, 1, {1}, {1});
  nodes.check(1, 1);
  nodes.assign(2, 2, {2, 3}, {2});
  nodes.pass(1s);
  BOOST_TEST((held(nodes, 2, 1) == seqs{1}));
  BOOST_TEST((held(nodes, 3, 1) == seqs{1}));
}

BOOST_AUTO_TEST_CASE(entries_of_who_does_not_own_the_shard_are_refused) {
  replicated_nodes nodes(2);
  nodes.assign(2, 1, {1, 2}, {1, 2});
  nodes.at(2).replication->assign(nodes.row_of(3, 2, {1, 2}, {1, 2}), nodes.now());
  nodes.check(2, 3);
  nodes.settle();
  BOOST_TEST(held(nodes, 1, 3).empty());
  BOOST_TEST(nodes.at(1).replication->counters().entries_fenced > 0u);
}

BOOST_AUTO_TEST_CASE(an_owner_from_an_old_snapshot_gets_its_entries_back_once) {
  replicated_nodes nodes(3);
  restore_owner(nodes, {1, 2, 3});
  auto& owner = *nodes.at(1).replication;
  BOOST_TEST(owner.recovery().unanswered == 1u);
  nodes.at(1).has_room = false;
  nodes.mend(1, 2);
  nodes.mend(1, 3);
  nodes.settle();
  BOOST_TEST(owner.recovery().unanswered == 0u);
  BOOST_TEST(owner.recovery().lacking == 1u);
  nodes.at(1).has_room = true;
  nodes.pass(1s);
  BOOST_TEST(owner.recovery().lacking == 0u);
  const auto given_back = nodes.at(2).replication->counters().entries_sent;
  nodes.check(1, 1);
  nodes.pass(1s);
  BOOST_TEST(owner.counters().entries_regained == 3u);
  BOOST_TEST((held(nodes, 1, 1) == seqs{1, 2, 3, 4, 5, 6}));
  BOOST_TEST((contents(nodes, 1, 1) == contents(nodes, 2, 1)));
  BOOST_TEST((contents(nodes, 1, 1) == contents(nodes, 3, 1)));
  // What the owner writes afterwards is not sent back to it.
  BOOST_TEST(nodes.at(2).replication->counters().entries_sent == given_back);
}

BOOST_AUTO_TEST_CASE(a_former_owner_from_an_old_snapshot_gets_its_entries_from_the_new_one) {
  replicated_nodes nodes(2);
  restore_owner(nodes, {1, 2});
  nodes.assign(2, 2, {1, 2}, {2});
  nodes.mend(1, 2);
  nodes.pass(1s);
  BOOST_TEST((held(nodes, 1, 1) == seqs{1, 2, 3, 4, 5}));
  BOOST_TEST((contents(nodes, 1, 1) == contents(nodes, 2, 1)));
}

BOOST_AUTO_TEST_CASE(a_restored_owner_that_wrote_before_it_was_connected_is_copied_again_at_once) {
  replicated_nodes nodes(2);
  restore_owner(nodes, {1, 2});
  nodes.check(1, 1);
  nodes.mend(1, 2);
  nodes.pass(1s);
  nodes.check(1, 1);
  nodes.pass(1s);
  auto here = contents(nodes, 1, 1);
  auto there = contents(nodes, 2, 1);
  BOOST_REQUIRE(here.size() == 6u);
  BOOST_REQUIRE(there.size() == 6u);
  // The entry whose number was used twice is left to the comparison of days.
  here.erase(here.begin() + 2);
  there.erase(there.begin() + 2);
  BOOST_TEST((here == there));
}

BOOST_AUTO_TEST_CASE(a_replica_that_lags_leaves_the_in_sync_set_and_comes_back) {
  replicated_nodes nodes(2);
  nodes.assign(1, 1, {1, 2}, {1, 2});
  nodes.pass(20s);
  auto& owner = nodes.at(1);
  BOOST_TEST(owner.proposals.empty());
  nodes.cut(1, 2);
  nodes.pass(9s);
  BOOST_TEST(owner.proposals.empty());
  nodes.pass(2s);
  BOOST_TEST_REQUIRE(owner.proposals.size() == 1u);
  BOOST_TEST_REQUIRE(owner.proposals[0].size() == 1u);
  const auto& left = owner.proposals[0][0];
  BOOST_TEST((left.in_sync == std::vector{node_id(1)}));
  BOOST_TEST((left.replicas == std::vector{node_id(1), node_id(2)}));
  BOOST_TEST(left.expected_revision == 1u);
  owner.replication->proposed(nodes.now());
  nodes.assign(1, 1, {1, 2}, {1});
  nodes.check(1, 1);
  nodes.pass(20s);
  BOOST_TEST(owner.proposals.size() == 1u);
  BOOST_TEST(durable(nodes, 1) == 0u);
  BOOST_TEST(owner.replication->counters().shards_out_of_sync == 1u);

  nodes.mend(1, 2);
  nodes.pass(2s);
  BOOST_TEST_REQUIRE(owner.proposals.size() == 2u);
  BOOST_TEST((owner.proposals[1][0].in_sync == std::vector{node_id(1), node_id(2)}));
  nodes.assign(1, 1, {1, 2}, {1, 2});
  BOOST_TEST(durable(nodes, 1) == 1u);
}

BOOST_AUTO_TEST_CASE(who_has_more_than_the_owner_is_in_sync_when_the_owner_has_it_too) {
  replicated_nodes nodes(2);
  nodes.assign(1, 2, {1, 2}, {2});
  nodes.cut(1, 2);
  for (int i = 0; i < 3; ++i)
    nodes.check(2, 1);
  nodes.assign(2, 1, {1, 2}, {1});
  nodes.at(1).has_room = false;
  nodes.mend(1, 2);
  nodes.pass(5s);
  BOOST_TEST(held(nodes, 1, 1).empty());
  BOOST_TEST(nodes.at(1).proposals.empty());
  nodes.at(1).has_room = true;
  nodes.pass(5s);
  BOOST_TEST((held(nodes, 1, 1) == seqs{1, 2, 3}));
  BOOST_TEST(nodes.at(1).proposals.size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_slow_replica_under_steady_writes_stays_in_sync) {
  replicated_nodes nodes(2);
  nodes.assign(1, 1, {1, 2}, {1, 2});
  for (int i = 0; i < 120; ++i) {
    nodes.check(1, 1);
    nodes.pass(250ms);
    // Never up to date when somebody looks.
    nodes.check(1, 1);
  }
  BOOST_TEST(nodes.at(1).proposals.empty());
  BOOST_TEST((nodes.at(1).replication->counters().lag_max < 1s));
}

BOOST_AUTO_TEST_CASE(where_entries_are_gone_days_are_copied_and_the_journal_goes_on_behind) {
  replicated_nodes nodes(2);
  for (int i = 0; i < 10; ++i)
    nodes.check(1, 1);
  nodes.at(1).journal.drop_until({shard_0, epoch(1), 7});
  nodes.assign(1, 1, {1, 2}, {1});
  nodes.pass(1s);
  auto& replica = nodes.at(2);
  BOOST_TEST_REQUIRE(replica.copies.size() == 1u);
  BOOST_TEST((replica.copies[0] == std::pair(shard_0, node_id(1))));
  BOOST_TEST(held(nodes, 2, 1).empty());
  BOOST_TEST(nodes.at(1).proposals.empty());
  // Nothing is taken meanwhile.
  nodes.check(1, 1);
  nodes.pass(15s);
  BOOST_TEST(held(nodes, 2, 1).empty());

  const storage::epoch_tails gone{{epoch(1), 7}};
  BOOST_TEST(replica.journal.skip_to(shard_0, {0, 0, gone}).has_value());
  replica.replication->copied(shard_0, gone, nodes.now());
  nodes.pass(1s);
  BOOST_TEST((held(nodes, 2, 1) == seqs{8, 9, 10, 11}));
  BOOST_TEST(nodes.at(1).proposals.size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_new_replica_gets_what_many_owners_wrote) {
  constexpr uint32_t owners = 40;
  replicated_nodes nodes(3);
  for (uint32_t e = 1; e <= owners; ++e) {
    nodes.assign(e, 1 + e % 2, {1, 2}, {1, 2});
    nodes.check(1 + e % 2, e);
    nodes.settle();
  }
  nodes.assign(owners + 1, 1, {1, 2, 3}, {1, 2});
  nodes.pass(5s);
  for (uint32_t e = 1; e <= owners; ++e)
    BOOST_TEST((held(nodes, 3, e) == seqs{1}));
}

BOOST_AUTO_TEST_CASE(nodes_with_a_long_past_tell_it_in_parts) {
  constexpr uint32_t epochs = 500;
  constexpr uint16_t held_by_both = 128;
  replicated_nodes nodes(2);
  std::vector<shard> rows;
  std::vector<storage::journal_position> synced;
  for (uint16_t i = 0; i < shard_count_max; ++i) {
    auto row = nodes.row_of(epochs + 1, 1, {1, 2}, {1});
    row.number = shard_number(i);
    for (uint32_t e = 1; e <= epochs; ++e) {
      nodes.at(2).journal.put({row.number, epoch(e), 1}, {});
      if (i < held_by_both) synced.push_back({row.number, epoch(e), 1});
    }
    rows.push_back(row);
  }
  for (const auto& at : synced)
    nodes.at(1).journal.put(at, {});
  nodes.at(1).replication->synced(synced);
  for (const uint64_t number : {1U, 2U}) {
    for (const auto& row : rows)
      nodes.at(number).replication->assign(row, nodes.now());
  }
  nodes.settle();
  BOOST_TEST(nodes.at(2).longest <= cluster::message_bytes_max);
  // The owner knows of each shard what the replica has.
  nodes.pass(5s);
  size_t in_sync = 0;
  for (const auto& proposed : nodes.at(1).proposals)
    in_sync += proposed.size();
  BOOST_TEST(in_sync == held_by_both);
}

BOOST_AUTO_TEST_CASE(entries_that_a_replica_could_not_write_are_sent_again) {
  replicated_nodes nodes(2);
  nodes.assign(1, 1, {1, 2}, {1, 2});
  nodes.settle();
  nodes.at(2).loses_entries = true;
  for (int i = 0; i < 3; ++i)
    nodes.check(1, 1);
  nodes.pass(1s);
  BOOST_TEST(held(nodes, 2, 1).empty());
  BOOST_TEST(durable(nodes, 1) == 0u);
  nodes.at(2).loses_entries = false;
  nodes.at(2).has_room = false;
  nodes.pass(3s);
  BOOST_TEST(held(nodes, 2, 1).empty());
  nodes.at(2).has_room = true;
  nodes.pass(3s);
  BOOST_TEST((held(nodes, 2, 1) == seqs{1, 2, 3}));
  BOOST_TEST(durable(nodes, 1) == 3u);
}

BOOST_AUTO_TEST_CASE(a_replica_without_room_is_sent_less_and_less_until_it_has_some) {
  replicated_nodes nodes(2);
  nodes.assign(1, 1, {1, 2}, {1, 2});
  nodes.settle();
  nodes.at(2).loses_entries = true;
  const auto owner = [&] { return nodes.at(1).replication->counters(); };
  for (int minutes = 0; minutes < 10; ++minutes) {
    const auto sent = owner().entries_sent;
    for (int i = 0; i < 120; ++i) {
      nodes.check(1, 1);
      nodes.pass(500ms);
    }
    // All that there is, twice a minute; and what comes until it says that it takes nothing.
    const auto written = 120u * static_cast<uint64_t>(minutes + 1);
    if (minutes > 0) BOOST_TEST(owner().entries_sent - sent <= 2 * written + 10);
  }
  BOOST_TEST((owner().lag_max > 9min));
  nodes.at(2).loses_entries = false;
  nodes.pass(30s);
  BOOST_TEST(held(nodes, 2, 1).size() == 1200u);
}

BOOST_AUTO_TEST_CASE(who_is_refused_sends_nothing_until_the_other_node_knows_another_owner) {
  replicated_nodes nodes(3);
  nodes.assign(1, 1, {1, 3}, {1, 3});
  nodes.settle();
  // Only the replica knows the new owner, which has not begun.
  nodes.at(3).replication->assign(nodes.row_of(2, 2, {1, 2, 3}, {2, 3}), nodes.now());
  for (int i = 0; i < 60; ++i) {
    nodes.check(1, 1);
    nodes.pass(1s);
  }
  BOOST_TEST(nodes.at(3).replication->counters().entries_fenced <= 3u);
  nodes.at(3).replication->assign(nodes.row_of(3, 1, {1, 3}, {1}), nodes.now());
  nodes.pass(1s);
  BOOST_TEST(held(nodes, 3, 1).size() == 60u);
}

BOOST_AUTO_TEST_CASE(bytes_that_are_no_message_are_counted_and_nothing_else) {
  replicated_nodes nodes(2);
  nodes.assign(1, 1, {1, 2}, {1, 2});
  for (const std::string bytes : {"", "x", "\x01\x09", "\x01\x02\x01"})
    nodes.at(2).replication->received(node_id(1), bytes, nullptr, nodes.now());
  BOOST_TEST(nodes.at(2).replication->counters().messages_invalid == 4u);
  nodes.check(1, 1);
  nodes.settle();
  BOOST_TEST((held(nodes, 2, 1) == seqs{1}));
}

BOOST_AUTO_TEST_SUITE_END()
