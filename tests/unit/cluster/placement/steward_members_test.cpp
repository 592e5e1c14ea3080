#include <algorithm>

#include <boost/test/unit_test.hpp>

#include "steward_fixture.hpp"
#include "storage/store/cluster/member_store.hpp"

BOOST_AUTO_TEST_SUITE(steward_members_test)

// What happens to shards, votes and rows when operators change the members, and when nodes stop as
// planned.

using namespace statushive;
using namespace std::chrono_literals;
using cluster::consensus_member;
using tests::simulated_member;
using tests::steward_fixture;

namespace {

/// Stops a node as the daemon does: first it has its shards taken. Meanwhile every shard has an
/// owner that runs.
void stop_planned(steward_fixture& f, simulated_member& whom) {
  BOOST_TEST_REQUIRE(f.all.comes_true(
      [&] {
        BOOST_TEST_REQUIRE(f.are_all_owned());
        return whom.steward().try_hand_over();
      },
      5s));
  BOOST_TEST(f.owned_by(whom.id()) == 0u);
  whom.crash(false);
  BOOST_TEST(f.are_all_owned());
}

bool has_copy(const shard& row, node_id one) {
  return std::ranges::find(row.replicas, one) != row.replicas.end();
}

bool is_counted(steward_fixture& f, node_id whom) {
  const auto members = f.all.leader()->control().status().members;
  return std::ranges::find(members, whom, &consensus_member::id) != members.end();
}

bool has_row(steward_fixture& f, node_id whom) {
  return find_member(f.all.leader()->control().view(), whom)->has_value();
}

}  // namespace

BOOST_AUTO_TEST_SUITE(steward_members_suite)

BOOST_AUTO_TEST_CASE(a_node_that_joins_gets_its_share_and_nothing_else_moves) {
  steward_fixture f;
  f.form(3);
  const auto before = f.all.shards();
  const auto joined = f.all.add().id();
  f.all.await("it takes part", [&] { return f.all.machine(joined).takes_part(); });
  f.settle();
  BOOST_TEST(f.owned_by(joined) >= 2u);
  const auto after = f.all.shards();
  for (size_t i = 0; i < before.size(); ++i) {
    // A former owner made room for the new copy.
    if (after[i].owner != before[i].owner) BOOST_TEST(has_copy(after[i], joined));
    for (const auto one : after[i].replicas) {
      BOOST_TEST((has_copy(before[i], one) || one == joined));
    }
  }
}

BOOST_AUTO_TEST_CASE(each_shard_has_copies_in_two_zones) {
  steward_fixture f;
  f.form(4, 2);
  for (const auto& row : f.all.shards()) {
    BOOST_TEST_REQUIRE(row.replicas.size() == 2u);
    BOOST_TEST(f.all.machine(row.replicas[0]).row().zone !=
               f.all.machine(row.replicas[1]).row().zone);
  }
}

BOOST_AUTO_TEST_CASE(a_node_that_drains_loses_its_shards_and_keeps_its_vote) {
  steward_fixture f;
  f.form(3);
  auto& drained = f.follower();
  f.change(drained.id(), {.role = {}, .is_draining = true});
  f.settle();
  BOOST_TEST(f.held_by(drained.id()) == 0u);
  BOOST_TEST(is_counted(f, drained.id()));
  f.change(drained.id(), {.role = {}, .is_draining = false});
  f.all.time.run_for(10s);
  f.settle();
  BOOST_TEST(f.owned_by(drained.id()) >= 4u);
}

BOOST_AUTO_TEST_CASE(a_node_that_leaves_ends_as_no_member_also_when_it_leads) {
  for (const bool leads : {false, true}) {
    steward_fixture f;
    f.form(4);
    const auto gone = (leads ? *f.all.leader() : f.follower()).id();
    f.change(gone, {.role = member_role::leaving, .is_draining = {}});
    f.all.await(
        "its row is gone", [&] { return f.all.leader() != nullptr && !has_row(f, gone); }, 5min);
    BOOST_TEST(!is_counted(f, gone));
    f.all.machine(gone).crash(false);
    f.settle();
    BOOST_TEST(f.held_by(gone) == 0u);
    BOOST_TEST(f.all.leader()->control().status().members.size() == 3u);
  }
}

BOOST_AUTO_TEST_CASE(a_dead_node_is_replaced) {
  steward_fixture f;
  f.form(3);
  const auto dead = f.follower().id();
  f.all.machine(dead).crash(true);
  f.all.time.run_for(10s);
  f.change(dead, {.role = member_role::leaving, .is_draining = {}});
  const auto successor = f.all.add().id();
  f.all.await(
      "the new one votes instead",
      [&] {
        if (f.all.leader() == nullptr || has_row(f, dead)) return false;
        const auto members = f.all.leader()->control().status().members;
        return members.size() == 3 &&
               std::ranges::all_of(members, [&](const consensus_member& one) {
                 return one.id != dead && one.role == cluster::voting::voter;
               });
      },
      5min);
  f.settle();
  BOOST_TEST(f.held_by(dead) == 0u);
  BOOST_TEST(f.owned_by(successor) >= 4u);
}

BOOST_AUTO_TEST_CASE(a_planned_stop_leaves_no_shard_without_an_owner) {
  steward_fixture f;
  f.form(3);
  auto& stopped = f.follower();
  const auto share = f.owned_by(stopped.id());
  stop_planned(f, stopped);
  f.all.time.run_for(2s);
  f.all.start(stopped);
  f.all.time.run_for(2s);
  f.settle();
  BOOST_TEST(f.owned_by(stopped.id()) + 1 >= share);
  BOOST_TEST(f.totals().take_overs == 0u);
}

BOOST_AUTO_TEST_CASE(a_leader_that_stops_as_planned_gives_the_leadership_away_too) {
  steward_fixture f;
  f.form(3);
  auto& stopped = *f.all.leader();
  stop_planned(f, stopped);
  BOOST_TEST((f.all.leader() != nullptr));
  // Nothing moves back to it either.
  f.all.time.run_for(10s);
  BOOST_TEST(f.are_all_owned());
}

BOOST_AUTO_TEST_CASE(a_rolling_restart_leaves_no_shard_without_an_owner) {
  steward_fixture f;
  f.form(3);
  for (const auto& machine : f.all.machines()) {
    stop_planned(f, *machine);
    f.all.time.run_for(2s);
    f.all.start(*machine);
    f.all.await("all know that it is back", [&] {
      const auto known = find_member(f.all.informed().control().view(), machine->id()).value();
      return machine->takes_part() && known->incarnation == machine->row().incarnation;
    });
  }
  BOOST_TEST(f.totals().take_overs == 0u);
}

BOOST_AUTO_TEST_CASE(a_node_that_sees_nothing_owns_nothing_until_it_does) {
  steward_fixture f;
  f.form(3);
  auto& whom = f.follower();
  const cluster::node_troubles blind{{"cannot look up names", "mend its resolver", true}};
  whom.steward().report(blind);
  BOOST_TEST(f.all.comes_true([&] { return f.owned_by(whom.id()) == 0u; }, 5s));
  BOOST_TEST((f.all.leader()->steward().troubles()[whom.id()] == blind));
  f.all.time.run_for(2min);
  BOOST_TEST(f.owned_by(whom.id()) == 0u);
  BOOST_TEST(f.are_all_owned());
  whom.steward().report({});
  BOOST_TEST(f.all.comes_true([&] { return f.owned_by(whom.id()) >= 4u; }, 2min));
  BOOST_TEST(!f.all.leader()->steward().troubles().contains(whom.id()));
}

BOOST_AUTO_TEST_CASE(a_leader_that_sees_nothing_goes_on_leading_and_owns_nothing) {
  steward_fixture f;
  f.form(3);
  auto& leader = *f.all.leader();
  leader.steward().report({{"has a full disk", "make room", true}});
  BOOST_TEST(f.all.comes_true([&] { return f.owned_by(leader.id()) == 0u; }, 5s));
  BOOST_TEST(f.all.leader() == &leader);
}

BOOST_AUTO_TEST_CASE(shards_stay_where_they_are_when_no_node_sees_anything) {
  steward_fixture f;
  f.form(3);
  const auto before = f.totals().shards_reassigned;
  for (const auto& machine : f.all.machines())
    machine->steward().report({{"cannot look up names", "", true}});
  f.all.time.run_for(1min);
  BOOST_TEST(f.are_all_owned());
  // Those that went to a node that was the last to say so.
  BOOST_TEST(f.totals().shards_reassigned - before <= 64u);
  const auto settled = f.totals().shards_reassigned;
  f.all.time.run_for(1min);
  BOOST_TEST(f.totals().shards_reassigned == settled);
}

BOOST_AUTO_TEST_CASE(a_trouble_that_blinds_nobody_moves_nothing) {
  steward_fixture f;
  f.form(3);
  auto& whom = f.follower();
  const auto owned = f.owned_by(whom.id());
  whom.steward().report({{"may open 256 files only", "raise the limit", false}});
  f.all.time.run_for(30s);
  BOOST_TEST(f.owned_by(whom.id()) == owned);
}

BOOST_AUTO_TEST_CASE(the_last_node_does_not_wait_for_others) {
  steward_fixture f;
  f.settle();
  BOOST_TEST(f.all.comes_true([&] { return f.all.machine(0).steward().try_hand_over(); }, 2s));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
