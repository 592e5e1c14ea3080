#include <random>

#include <boost/test/unit_test.hpp>

#include "heartbeat_simulation.hpp"
#include "tests/support/environment_number.hpp"

BOOST_AUTO_TEST_SUITE(heartbeat_store_test)

/// The heartbeat database against a plain vector: 400 days of 20 monitors on a machine that loses
/// its power now and then. SIM_SEED=s in the environment replays one seed, STATUSHIVE_SEEDS=n runs
/// so many (scripts/soak.sh). Flushes and compactions run in the background, so that the replay of
/// a crash may need several tries.

using namespace statushive;
using namespace statushive::tests;
using std::chrono::days;

namespace {

/// Long enough that day roll-ups expire.
constexpr days simulated{420};
constexpr size_t crashes = 20;

void simulate(uint64_t seed) {
  BOOST_TEST_CONTEXT(
      "seed " << seed << "; replay with SIM_SEED=" << seed
              << " build/dev/tests/sim_test --run_test=heartbeat_store_test/answers_*") {
    heartbeat_simulation run(seed);
    run.run(simulated, crashes);
    const auto& seen = run.seen();
    BOOST_TEST_MESSAGE(
        "seed " << seed << ": " << seen.steps << " steps, " << seen.heartbeats << " heartbeats, "
                << seen.late_heartbeats << " of them late, " << seen.crashes << " crashes, "
                << seen.restarts << " restarts, " << seen.lost_entries << " unsynced entries lost, "
                << seen.waiting_shards << " shards waited, " << seen.rows_gone
                << " rows purged, recent " << seen.recent.answered << " of " << seen.recent.asked);
    // A simulation in which nothing happens proves nothing.
    BOOST_TEST(seen.heartbeats > 10'000u);
    BOOST_TEST(seen.late_heartbeats > 100u);
    BOOST_TEST(seen.crashes >= crashes / 2);
    BOOST_TEST(seen.chunks > 0u);
    BOOST_TEST(seen.recent.answered * 2 > seen.recent.asked);
  }
}

}  // namespace

BOOST_AUTO_TEST_CASE(answers_are_those_of_a_plain_vector_wherever_it_crashes) {
  if (const auto only = number_from("SIM_SEED")) return simulate(*only);
  const auto count = number_from("STATUSHIVE_SEEDS").value_or(repeats(1, 2));
  const uint64_t first = std::random_device()() % 1'000'000'000;
  BOOST_TEST_MESSAGE("seeds " << first << " to " << first + count - 1);
  for (auto seed = first; seed < first + count; ++seed)
    simulate(seed);
}

BOOST_AUTO_TEST_SUITE_END()
