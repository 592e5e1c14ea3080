#include "cluster/placement/backlog_watch.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(backlog_watch_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;

constexpr node_id follower{2};

struct fixture {
  fixture() {
    leader.commit_index = 10;
    leader.members = {{follower, cluster::voting::voter, 5}};
  }
  /// Each 100 ms the log grows by `written` entries, and the follower takes `taken`.
  void pass(std::chrono::milliseconds span, uint64_t written, uint64_t taken) {
    for (; span > 0ms; span -= 100ms) {
      now += 100ms;
      leader.commit_index += written;
      auto& match = leader.members.front().match_index;
      match = match.value_or(0) + taken;
      watch.look(now, leader, [this](node_id) { return is_heard; });
    }
  }

  cluster::consensus_status leader;
  cluster::backlog_watch watch;
  steady_time now{1h};
  bool is_heard = true;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_member_that_takes_no_entries_is_behind_until_it_has_them, fixture) {
  pass(5s, 0, 0);
  BOOST_TEST(!watch.is_behind(follower));
  pass(100ms, 0, 0);
  BOOST_TEST(watch.is_behind(follower));
  pass(500ms, 0, 1);
  BOOST_TEST(!watch.is_behind(follower));
}

BOOST_FIXTURE_TEST_CASE(a_member_that_follows_a_busy_log_at_a_distance_is_not_behind, fixture) {
  for (int i = 0; i < 600; ++i) {
    pass(100ms, 1, 1);
    BOOST_REQUIRE(!watch.is_behind(follower));
  }
}

BOOST_FIXTURE_TEST_CASE(a_pause_of_the_leader_does_not_count, fixture) {
  pass(1s, 0, 0);
  now += 1min;
  pass(1s, 0, 0);
  BOOST_TEST(!watch.is_behind(follower));
}

BOOST_FIXTURE_TEST_CASE(a_member_that_was_away_gets_time_to_catch_up, fixture) {
  is_heard = false;
  pass(1min, 1, 0);
  is_heard = true;
  pass(4s, 1, 0);
  BOOST_TEST(!watch.is_behind(follower));
}

BOOST_AUTO_TEST_SUITE_END()
