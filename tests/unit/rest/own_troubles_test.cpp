#include "rest/daemon/own_troubles.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(own_troubles_test)

namespace {

using namespace statushive;
using actors::sense;

struct a_node {
  uint64_t free_mib = 10'000;
  storage::disk_space disk{storage::disk_space::default_reserve_bytes,
                           [this] { return free_mib << 20; }};
  actors::node_counters counters;
  checks::check_engine::statistics engine{.in_flight_max = 32};
  rest::own_troubles troubles{"node-c"};

  cluster::node_troubles look() {
    disk.refresh();
    return troubles.look(disk, counters, engine);
  }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_node_that_is_well_says_nothing, a_node) {
  BOOST_TEST(look().empty());
}

BOOST_FIXTURE_TEST_CASE(a_full_disk_is_told_in_the_words_of_readyz, a_node) {
  free_mib = 200;
  const auto told = look();
  BOOST_TEST_REQUIRE(told.size() == 1U);
  BOOST_TEST(told[0].what ==
             "takes no heartbeats and changes: the data directory's disk has 200 MiB left, less "
             "than the reserve of 256 MiB");
  BOOST_TEST(told[0].remedy == "make room on node-c's disk");
  BOOST_TEST(told[0].is_blinding);
  free_mib = 300;
  BOOST_TEST(look().empty());
}

BOOST_FIXTURE_TEST_CASE(each_lost_sense_is_told_with_its_cause, a_node) {
  counters.blinded_by[sense::names] = static_cast<uint64_t>(failure_reason::dns_servfail);
  counters.blinded_by[sense::internet] = static_cast<uint64_t>(failure_reason::connect_timeout);
  const auto told = look();
  BOOST_TEST_REQUIRE(told.size() == 2U);
  BOOST_TEST(told[0].what.starts_with("cannot look up names (dns_servfail)"));
  BOOST_TEST(told[0].remedy == "look at the DNS servers in node-c's /etc/resolv.conf");
  BOOST_TEST(told[1].what.starts_with("reaches hardly any public site (connect_timeout)"));
  BOOST_TEST(cluster::is_blinding(told));
}

BOOST_FIXTURE_TEST_CASE(forbidden_targets_are_told_and_move_nothing, a_node) {
  counters.monitors_forbidden = 1;
  const auto told = look();
  BOOST_TEST_REQUIRE(told.size() == 1U);
  BOOST_TEST(told[0].what.starts_with("may not contact the targets of 1 monitor: "));
  BOOST_TEST(!told[0].is_blinding);
}

BOOST_FIXTURE_TEST_CASE(checks_that_wait_for_files_name_the_limit_that_would_do, a_node) {
  engine.in_flight = 32;
  BOOST_TEST(look().empty(), "just enough");
  engine.queued = 168;
  const auto told = look();
  BOOST_TEST_REQUIRE(told.size() == 1U);
  BOOST_TEST(told[0].what.ends_with("so checks wait for each other; 2048 would do"));
  BOOST_TEST(!told[0].is_blinding);
  engine.queued = 0;
  for (int second = 0; second < 59; ++second)
    BOOST_TEST(look().size() == 1U, "they come in waves");
  BOOST_TEST(look().empty());
}

BOOST_FIXTURE_TEST_CASE(a_queue_that_no_limit_of_files_makes_says_nothing_of_files, a_node) {
  engine.in_flight = engine.in_flight_max = checks::check_engine::options().in_flight_max;
  engine.queued = 100;
  BOOST_TEST(look().empty());
}

BOOST_AUTO_TEST_SUITE_END()
