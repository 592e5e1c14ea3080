#include "cluster/reading/remote_history.hpp"

#include <boost/test/unit_test.hpp>

#include "reading_fixture.hpp"

BOOST_AUTO_TEST_SUITE(remote_history_test)

using namespace statushive;
using namespace statushive::tests;
using storage::heartbeat_history;

namespace {

/// Node 1 has no heartbeats; nodes 2 and 3 have them, in hours that are sealed and in open ones.
struct fixture : reading_nodes {
  fixture() : reading_nodes(3) {
    for (const uint64_t number : {2U, 3U}) {
      auto& database = *at(number).database;
      append_next(database, up_from(1, 60, 1600));
      append_next(database, {down_at(1, 1601), no_data(1602)});
      seal_at(database, 1500);
    }
  }
  static heartbeat no_data(int64_t n) {
    auto beat = no_data_in_slot(1, 0);
    beat.slot = minute(n);
    return beat;
  }

  const heartbeat_history& local = at(2).database->history();
  const cluster::remote_history remote{at(1).talk, {at(2).id, at(3).id}};
  const timestamp now = minute(1603);
  const heartbeat_history::question all{monitor_1, now, {}, true};
};

std::vector<heartbeat> visited(const heartbeat_history& history,
                               const heartbeat_history::question& asked, size_t most = SIZE_MAX) {
  std::vector<heartbeat> seen;
  const auto done = history.visit(asked, [&](const heartbeat& beat) {
    seen.push_back(beat);
    return seen.size() < most;
  });
  BOOST_TEST(done.has_value());
  return seen;
}

}  // namespace

BOOST_FIXTURE_TEST_CASE(every_reading_says_what_the_other_node_would_say, fixture) {
  BOOST_TEST((*remote.newest(all, 50) == *local.newest(all, 50)));
  const heartbeat_history::question some{monitor_1, now, {minute(100), minute(200)}, false};
  BOOST_TEST((*remote.newest(some, 2000) == *local.newest(some, 2000)));
  const auto hour = storage::hour_of(now);
  BOOST_TEST(*remote.counts(monitor_1, now, {hour - 5, hour}) ==
             *local.counts(monitor_1, now, {hour - 5, hour}));
  const auto summary = *remote.summary(monitor_1, now, minute(90));
  BOOST_TEST((summary.latest == local.summary(monitor_1, now, minute(90))->latest));
  BOOST_TEST(summary.window == local.summary(monitor_1, now, minute(90))->window);
  BOOST_TEST((*remote.responses(monitor_1, now, {0, hour}) ==
              *local.responses(monitor_1, now, {0, hour})));
  BOOST_TEST(*remote.days(monitor_1, now, day_0 - 1, day_0 + 1) ==
                 *local.days(monitor_1, now, day_0 - 1, day_0 + 1),
             boost::test_tools::per_element());
  const heartbeat_history::question charted{monitor_1, now, {minute(0), now}, true};
  const auto points = *remote.series(charted, std::chrono::hours(1));
  const auto expected = *local.series(charted, std::chrono::hours(1));
  BOOST_TEST_REQUIRE(points.size() == expected.size());
  for (size_t i = 0; i < points.size(); ++i) {
    BOOST_TEST((points[i].from == expected[i].from));
    BOOST_TEST(points[i].counts == expected[i].counts);
  }
  BOOST_TEST((remote.latest(monitor_1) == down_at(1, 1601)));
  BOOST_TEST((remote.last_slot(monitor_1) == minute(1602)));
  BOOST_TEST(!remote.recent(monitor_1, ever, 10, true).has_value());
}

BOOST_FIXTURE_TEST_CASE(a_monitor_without_heartbeats_has_none_elsewhere_either, fixture) {
  const monitor_number other(5);
  BOOST_TEST(remote.newest({other, now, {}, true}, 10)->empty());
  BOOST_TEST(!remote.latest(other).has_value());
  BOOST_TEST(!remote.last_slot(other).has_value());
  BOOST_TEST(!remote.summary(other, now, ever)->latest.has_value());
}

BOOST_FIXTURE_TEST_CASE(a_long_walk_comes_in_several_answers_and_may_end_early, fixture) {
  BOOST_TEST((visited(remote, all) == visited(local, all)));
  BOOST_TEST(at(2).questions == 2u);
  BOOST_TEST(visited(remote, all, 10).size() == 10u);
  BOOST_TEST(at(2).questions == 3u);
}

BOOST_FIXTURE_TEST_CASE(the_next_holder_answers_when_the_first_one_is_away, fixture) {
  at(2).is_away = true;
  BOOST_TEST(remote.newest(all, 50)->size() == 50u);
  BOOST_TEST(at(3).questions == 1u);
  at(3).is_away = true;
  BOOST_TEST(remote.newest(all, 50).failure().reason() == "heartbeats_away");
  BOOST_TEST(!remote.latest(monitor_1).has_value());
}

BOOST_FIXTURE_TEST_CASE(a_question_that_is_refused_is_not_asked_elsewhere, fixture) {
  at(2).talk.serve(cluster::question::heartbeats,
                   [](node_id, const std::string&, const cluster::questions::respond& answer) {
                     answer(error(errc::invalid_argument, "odd", "odd"));
                   });
  BOOST_TEST(remote.newest(all, 50).failure().reason() == "odd");
  BOOST_TEST(at(3).questions == 0u);
}

BOOST_AUTO_TEST_SUITE_END()
