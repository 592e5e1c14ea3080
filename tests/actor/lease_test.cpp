#include <boost/test/unit_test.hpp>

#include "one_monitor.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(lease_test)

namespace {

using namespace std::chrono_literals;

std::shared_ptr<fake_neighbours> one_other() {
  return std::make_shared<fake_neighbours>(std::vector<cluster::placement_node>{
      {virtual_node::self, "", true, true}, {node_id(77), "", true, true}});
}

/// A monitor that is up and asks no other node, on a node of several.
struct counted_on : one_monitor {
  counted_on()
      : one_monitor(
            10s, [](monitor_spec& spec) { spec.confirmations = 0; }, one_other()) {
    advance(11s);
    BOOST_TEST_REQUIRE((committed_state() == monitor_state::up));
    state->proposed.clear();
  }
  void lose_lease() {
    neighbours->renews = false;
    advance(4s);
  }
};

BOOST_FIXTURE_TEST_SUITE(lease, counted_on)

BOOST_AUTO_TEST_CASE(without_the_lease_a_node_checks_on_and_proposes_nothing) {
  lose_lease();
  answer(down());
  const auto before = beats().size();
  advance(10min);
  BOOST_TEST(beats().size() >= before + 59);
  BOOST_TEST(state->proposed.empty());
  BOOST_TEST(counters.transitions_pending == 1U);
  BOOST_TEST(counters.lease_waits == 1U);

  neighbours->renews = true;
  advance(1s);
  BOOST_TEST(state->proposed.size() == 1U);
  BOOST_TEST((committed_state() == monitor_state::down));
  BOOST_TEST(counters.transitions_pending == 0U);
}

BOOST_AUTO_TEST_CASE(an_outage_that_ended_before_the_lease_came_back_makes_no_transition) {
  lose_lease();
  answer(down());
  advance(30s);
  answer(up());
  advance(30s);
  neighbours->renews = true;
  advance(1min);
  BOOST_TEST(state->proposed.empty());
  BOOST_TEST((committed_state() == monitor_state::up));
}

BOOST_AUTO_TEST_CASE(without_the_lease_no_incident_follows_a_transition) {
  state->follows = fake_state::mood::holds;
  answer(down());
  advance(10s);
  BOOST_TEST_REQUIRE((committed_state() == monitor_state::down));
  lose_lease();
  state->release(false);
  const auto before = state->follows_proposed.size();
  state->follows = fake_state::mood::commits;
  advance(5min);
  BOOST_TEST(state->follows_proposed.size() == before);
  neighbours->renews = true;
  advance(1s);
  BOOST_TEST(state->followed.size() == 1U);
}

BOOST_AUTO_TEST_CASE(whoever_lost_the_shard_meanwhile_proposes_nothing_when_the_lease_is_back) {
  lose_lease();
  answer(down());
  advance(30s);
  BOOST_TEST(counters.transitions_pending == 1U);
  auto row = state->row(shard_of(subject.id, state->shard_count()).value());
  row.owner = node_id(77);
  row.epoch = epoch(2);
  state->assign(row);
  run();
  neighbours->renews = true;
  advance(1min);
  BOOST_TEST(state->proposed.empty());
  BOOST_TEST(counters.transitions_pending == 0U);
}

BOOST_AUTO_TEST_CASE(a_node_that_slept_does_not_act_before_it_is_counted_on_again) {
  journal->now = fake_journal::mood::holds;
  answer(down());
  advance(10s);
  freeze(1h);
  journal->now = fake_journal::mood::writes;
  journal->release();
  run();
  BOOST_TEST(state->proposed.empty());
  BOOST_TEST(counters.transitions_pending == 1U);
  advance(1s);
  BOOST_TEST(state->proposed.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_time_out_that_a_sleeping_node_saw_is_no_failure) {
  auto slow = down(failure_reason::response_timeout);
  slow.after = 9s;
  answer(slow);
  while (counters.checks_in_flight == 0U)
    advance(100ms);
  answer(up());  // For the checks that are still to begin.
  freeze(1min);
  advance(2s);
  BOOST_TEST((beats().back().result != check_result::down));
  advance(20s);
  BOOST_TEST(state->proposed.empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
