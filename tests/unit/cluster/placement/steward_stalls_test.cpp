// What happens to the shards of nodes that answer but make no progress.

#include <boost/test/unit_test.hpp>

#include "steward_fixture.hpp"

BOOST_AUTO_TEST_SUITE(steward_stalls_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using tests::steward_fixture;

cluster::node_troubles hung_disk() {
  return {{"makes no progress: its disk hangs", "look at its disk", true, true}};
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_stalled_follower_loses_its_shards_is_named_and_gets_work_back) {
  steward_fixture f;
  f.form(3);
  auto& whom = f.follower();
  auto& leader = f.all.leader()->steward();
  whom.steward().report_stalls(hung_disk());
  BOOST_TEST(f.all.comes_true([&] { return f.owned_by(whom.id()) == 0u; }, 2s));
  BOOST_TEST((leader.troubles()[whom.id()] == hung_disk()));
  BOOST_TEST(leader.counters().nodes_stalled == 1u);
  BOOST_TEST(f.totals().nodes_judged_dead == 0u);
  whom.steward().report_stalls({});
  BOOST_TEST(f.all.comes_true([&] { return f.owned_by(whom.id()) >= 4u; }, 1min));
  BOOST_TEST(leader.counters().nodes_stalled == 0u);
}

BOOST_AUTO_TEST_CASE(a_stalled_leader_loses_its_shards_too) {
  steward_fixture f;
  f.form(3);
  auto& leader = *f.all.leader();
  leader.steward().report_stalls(hung_disk());
  BOOST_TEST(f.all.comes_true([&] { return f.owned_by(leader.id()) == 0u; }, 2s));
}

BOOST_AUTO_TEST_CASE(a_stalled_node_loses_shards_of_which_it_has_the_only_copy) {
  steward_fixture f(timing_profile::standard, 1);
  f.form(3);
  auto& whom = f.follower();
  BOOST_REQUIRE(f.owned_by(whom.id()) > 0u);
  whom.steward().report_stalls(hung_disk());
  BOOST_TEST(f.all.comes_true([&] { return f.owned_by(whom.id()) == 0u; }, 2s));
}

BOOST_AUTO_TEST_CASE(copies_of_a_node_that_stays_stalled_are_made_elsewhere) {
  steward_fixture f;
  f.form(3);
  auto& whom = f.follower();
  f.behind.insert(whom.id());
  whom.steward().report_stalls(hung_disk());
  f.all.time.run_for(2min);
  for (const auto& row : f.all.shards())
    BOOST_TEST(row.in_sync.size() == 2u);
}

BOOST_AUTO_TEST_CASE(when_all_nodes_stall_the_shards_keep_an_owner_until_one_recovers) {
  steward_fixture f;
  f.form(3);
  for (const auto& machine : f.all.machines())
    machine->steward().report_stalls(hung_disk());
  f.all.time.run_for(5s);
  const auto owners = f.owners();
  f.all.time.run_for(1min);
  BOOST_TEST((f.owners() == owners));
  BOOST_TEST(f.all.leader()->steward().counters().shards_ownerless == 0u);
  for (const auto& machine : f.all.machines())
    BOOST_TEST(machine->has_lease());
  auto& recovered = f.follower();
  recovered.steward().report_stalls({});
  BOOST_TEST(f.all.comes_true([&] { return f.owned_by(recovered.id()) == owners.size(); }, 3s));
}

BOOST_AUTO_TEST_CASE(a_stalled_node_reports_to_every_member_because_it_may_not_know_the_leader) {
  steward_fixture f;
  f.form(3);
  auto& whom = f.follower();
  const auto refused = [&] {
    uint64_t sum = 0;
    for (const auto& machine : f.all.machines())
      sum += machine->steward().counters().leases_refused;
    return sum;
  };
  const auto before = refused();
  whom.steward().report_stalls(hung_disk());
  f.all.time.run_for(2900ms);
  BOOST_TEST(refused() - before == 3u);
}

BOOST_AUTO_TEST_CASE(a_node_whose_steward_stands_still_is_named_by_the_leader) {
  steward_fixture f;
  f.form(3);
  auto& whom = f.follower();
  whom.pause(1min);
  f.all.time.run_for(7s);
  const auto seen = f.all.leader()->steward().troubles()[whom.id()];
  BOOST_REQUIRE(cluster::find_stall(seen) != nullptr);
  BOOST_TEST(seen.front().what == "is connected, but does not report to the leader");
}

BOOST_AUTO_TEST_SUITE_END()
