#include <stdexcept>

#include <boost/test/unit_test.hpp>

#include "consensus_world.hpp"
#include "tests/support/environment_number.hpp"

BOOST_AUTO_TEST_SUITE(consensus_cluster_test)

/// Clusters of up to seven nodes work while everything goes wrong, and must agree afterwards.
/// SIM_SEED=s in the environment replays one story, STATUSHIVE_SEEDS=n runs so many.

using namespace statushive;
using namespace std::chrono_literals;
using tests::consensus_world;

namespace {

using statushive::tests::number_from;

consensus_world::statistics simulate(uint64_t seed) {
  consensus_world world(seed);
  world.live(20s);
  world.recover();
  return world.counters();
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_cluster_agrees_whatever_happens_to_its_nodes) {
  const auto seeds_by_default = statushive::tests::repeats(10, 40);
  const auto only = number_from("SIM_SEED");
  const auto first = only.value_or(1);
  const auto count = only ? 1 : number_from("STATUSHIVE_SEEDS").value_or(seeds_by_default);
  consensus_world::statistics all;
  for (auto seed = first; seed < first + count; ++seed) {
    try {
      const auto one = simulate(seed);
      all.acknowledged += one.acknowledged;
      all.crashes += one.crashes;
      all.snapshots += one.snapshots;
      all.changes += one.changes;
      all.reads += one.reads;
      all.runs += one.runs;
    } catch (const std::logic_error& violation) {
      BOOST_FAIL("seed " << seed << ": " << violation.what() << "; replay with SIM_SEED=" << seed
                         << " build/dev/tests/sim_test --run_test=consensus_cluster_test");
    }
  }
  BOOST_TEST_MESSAGE(count << " stories: " << all.acknowledged << " commands acknowledged, "
                           << all.reads << " reads, " << all.crashes << " crashes, "
                           << all.snapshots << " snapshots installed, " << all.changes
                           << " changes of members, " << all.runs << " runs");
  if (only) return;
  // Else the stories are too quiet to show anything.
  BOOST_TEST(all.acknowledged > 50 * count);
  BOOST_TEST(all.crashes > 2 * count);
  BOOST_TEST(all.snapshots > count / 4);
  BOOST_TEST(all.changes > 2 * count);
}

BOOST_AUTO_TEST_SUITE_END()
