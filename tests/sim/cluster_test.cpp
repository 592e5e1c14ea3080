#include <exception>

#include <boost/test/unit_test.hpp>

#include "cluster_simulation.hpp"
#include "tests/support/environment_number.hpp"

BOOST_AUTO_TEST_SUITE(cluster_test)

/// Whole clusters watch their targets while everything goes wrong, and must have missed and doubled
/// nothing. SIM_SEED=s in the environment replays one story, STATUSHIVE_SEEDS=n runs so many.

using namespace std::chrono_literals;
using statushive::tests::cluster_simulation;

namespace {

using statushive::tests::number_from;

cluster_simulation::statistics simulate(uint64_t seed) {
  cluster_simulation story(seed);
  story.live(15s);
  story.recover();
  return story.told();
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_cluster_loses_and_doubles_nothing_whatever_happens_to_its_nodes) {
  const auto seeds_by_default = statushive::tests::repeats(10, 40);
  const auto only = number_from("SIM_SEED");
  const auto first = only.value_or(1);
  const auto count = only ? 1 : number_from("STATUSHIVE_SEEDS").value_or(seeds_by_default);
  cluster_simulation::statistics all;
  for (auto seed = first; seed < first + count; ++seed) {
    try {
      const auto one = simulate(seed);
      all.acknowledged += one.acknowledged;
      all.transitions += one.transitions;
      all.incidents += one.incidents;
      all.owners += one.owners;
      all.crashes += one.crashes;
      all.durable += one.durable;
      all.planned_stops += one.planned_stops;
      all.members_gone += one.members_gone;
    } catch (const std::exception& violation) {
      BOOST_FAIL("seed " << seed << ": " << violation.what() << "; replay with SIM_SEED=" << seed
                         << " build/dev/tests/sim_test --run_test=cluster_test");
    }
  }
  BOOST_TEST_MESSAGE(count << " stories: " << all.acknowledged << " writes acknowledged, "
                           << all.transitions << " transitions, " << all.incidents << " incidents, "
                           << all.owners << " changes of owners, " << all.durable
                           << " durable journal entries, " << all.crashes << " crashes, "
                           << all.planned_stops << " planned stops, " << all.members_gone
                           << " members gone");
  if (only) return;
  // Else the stories are too quiet to show anything.
  BOOST_TEST(all.acknowledged > 20 * count);
  BOOST_TEST(all.transitions > 20 * count);
  BOOST_TEST(all.owners > 5 * count);
  BOOST_TEST(all.crashes > count);
}

BOOST_AUTO_TEST_SUITE_END()
