#include "rest/daemon/stall_watch.hpp"

#include <functional>

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(stall_watch_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using rest::stall_watch;
using activity = cluster::consensus_status::activity;

struct fixture {
  fixture() { seen.consensus.leader = node_id(1); }

  /// What is reported after so long, as one text. `each` changes the readings before each look.
  std::string after(std::chrono::milliseconds span, const std::function<void()>& each = [] {}) {
    cluster::node_troubles found;
    for (; span > 0ms; span -= stall_watch::look_every) {
      now += stall_watch::look_every;
      if (engine_runs) seen.checks_turned_at = now;
      if (scheduler_runs) ++seen.scheduler_steps;
      each();
      found = watch.look(seen, now);
    }
    std::string text;
    for (const auto& one : found) {
      BOOST_TEST((one.is_stalled && one.is_blinding));
      text += one.what;
    }
    return text;
  }

  stall_watch watch{"node-a"};
  stall_watch::readings seen;
  steady_time now{1h};
  bool engine_runs = true;
  bool scheduler_runs = true;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_node_without_work_is_not_stalled, fixture) {
  BOOST_TEST(after(1h) == "");
}

BOOST_FIXTURE_TEST_CASE(a_journal_write_that_hangs_is_reported_until_it_has_recovered, fixture) {
  seen.journal.is_working = true;
  BOOST_TEST(after(5s) == "");
  BOOST_TEST(after(500ms) == "makes no progress: a write to the heartbeat journal does not finish");
  seen.journal.is_working = false;
  BOOST_TEST(after(4s) != "");
  BOOST_TEST(after(1s) == "");
  figure_list figures;
  watch.show(figures);
  const auto& [labels, count] = figures.families().at("statushive_stalls_total").samples.at(3);
  BOOST_TEST(labels.front().second == "journal");
  BOOST_TEST(std::get<double>(count) == 1);
}

BOOST_FIXTURE_TEST_CASE(a_hung_log_is_the_only_cause_named_although_the_node_is_behind, fixture) {
  seen.consensus.doing = activity::logging;
  seen.consensus.leader_commit_index = 5;
  BOOST_TEST(after(6s) == "makes no progress: a write to the cluster's log does not finish");
}

BOOST_FIXTURE_TEST_CASE(an_apply_loop_that_stands_still_is_reported, fixture) {
  seen.consensus.doing = activity::applying;
  BOOST_TEST(after(6s) == "makes no progress: committed changes are not applied");
}

BOOST_FIXTURE_TEST_CASE(a_check_engine_that_stands_still_is_reported, fixture) {
  engine_runs = false;
  BOOST_TEST(after(6s) == "makes no progress: the check engine does not run");
}

BOOST_FIXTURE_TEST_CASE(a_scheduler_that_stands_still_is_reported, fixture) {
  scheduler_runs = false;
  BOOST_TEST(after(6s) == "makes no progress: the scheduler of monitors does not run");
  BOOST_TEST(watch.is_stalled(stall_watch::part::scheduler));
}

BOOST_FIXTURE_TEST_CASE(a_node_that_is_behind_is_stalled_only_while_nothing_arrives, fixture) {
  seen.consensus.leader_commit_index = 1'000;
  BOOST_TEST(after(1min, [&] { ++seen.consensus.applied_index; }) == "");
  BOOST_TEST(after(6s) ==
             "makes no progress: it lacks committed changes and does not receive them");
  seen.consensus.leader = {};
  BOOST_TEST(after(6s) == "");
}

BOOST_FIXTURE_TEST_CASE(a_slow_disk_that_finishes_its_writes_is_not_stalled, fixture) {
  seen.journal.is_working = true;
  for (int i = 0; i < 20; ++i, ++seen.journal.rounds)
    BOOST_TEST(after(4s) == "");
}

BOOST_FIXTURE_TEST_CASE(a_disk_on_which_every_write_hangs_for_a_while_stays_stalled, fixture) {
  seen.journal.is_working = true;
  BOOST_TEST(after(8s) != "");
  for (int second = 0; second < 60; ++second) {
    if (second % 8 == 0) ++seen.journal.rounds;
    BOOST_TEST(after(1s) != "");
  }
}

BOOST_FIXTURE_TEST_CASE(a_pause_of_the_whole_process_is_no_stall, fixture) {
  seen.journal.is_working = true;
  seen.consensus.doing = activity::logging;
  engine_runs = scheduler_runs = false;
  BOOST_TEST(after(1s) == "");
  now += 10min;
  BOOST_TEST(after(1s) == "");
}

BOOST_AUTO_TEST_SUITE_END()
