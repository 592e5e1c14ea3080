#include <random>

#include <boost/test/unit_test.hpp>

#include "actors/checks/push/cron.hpp"
#include "actors/checks/push/push_verdict.hpp"
#include "engine_fixture.hpp"

BOOST_AUTO_TEST_SUITE(push_test)

using namespace std::chrono_literals;
using namespace statushive;
using namespace statushive::tests;

namespace {

timestamp utc(const char* text) {
  return parse_time(text).value();
}

std::string next_run(const char* cron, const char* after, const char* zone = "UTC") {
  return rfc3339(checks::cron_schedule::parse(cron)
                     .value()
                     .next_after(utc(after), wall_clock(zone))
                     .value())
      .substr(0, 16);
}

struct hourly_job {
  hourly_job() {
    subject.spec.period = 1h;
    subject.standing.state = monitor_state::up;
    heard.ended_at = noon;
    reception.note(noon - 10s, true);
  }
  [[nodiscard]] failure_reason after(std::chrono::seconds wait) const {
    return checks::judge_pushes(subject, heard, noon + wait, reception).reason;
  }
  /// The cluster accepts pushes from the last note on, but for this time after noon.
  void refuse_pushes(std::chrono::seconds from, std::chrono::seconds to) {
    for (; noted < from; noted += 1s)
      reception.note(noon + noted, true);
    reception.note(noon + from, false);
    noted = to;
    reception.note(noon + to, true);
  }

  const timestamp noon = utc("2026-06-01T12:00Z");
  checks::push_reception reception;
  std::chrono::seconds noted{-9};
  monitor subject;
  push_state heard;
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_schedule_is_read_as_cron_reads_it) {
  BOOST_TEST(next_run("30  2 * * MON-fri", "2026-12-25T02:30Z") == "2026-12-28T02:30");
  BOOST_TEST(next_run("0 0 * * 7", "2026-12-25T00:00Z") == "2026-12-27T00:00");
  BOOST_TEST(next_run("0 0 1 * sat", "2026-12-25T00:00Z") == "2026-12-26T00:00");
  BOOST_TEST(next_run("0 0 */2 * sat", "2026-12-25T00:00Z") == "2027-01-09T00:00");
  BOOST_TEST(next_run("0 0 29 feb *", "2026-12-25T00:00Z") == "2028-02-29T00:00");
  for (const auto* wrong : {"", "* * * *", "* * * * * *", "*/0 * * * *", "5-1 * * * *",
                            "1, * * * *", "* 24 * * *", "* * 0 * *", "* * * mon *"})
    BOOST_TEST(!checks::cron_schedule::parse(wrong).has_value(), wrong);
}

BOOST_AUTO_TEST_CASE(a_job_is_due_once_when_the_clocks_change) {
  BOOST_TEST(next_run("30 2 * * *", "2026-03-28T12:00Z", "Europe/Paris") == "2026-03-29T01:00");
  BOOST_TEST(next_run("30 2 * * *", "2026-10-24T12:00Z", "Europe/Paris") == "2026-10-25T01:30");
  BOOST_TEST(next_run("30 2 * * *", "2026-10-25T00:31Z", "Europe/Paris") == "2026-10-26T01:30");
}

BOOST_AUTO_TEST_CASE(the_next_run_is_the_first_minute_that_fits) {
  const auto seed = std::random_device()();
  BOOST_TEST_INFO_SCOPE("seed " << seed);
  std::mt19937 random(seed);
  const auto below = [&](unsigned end) { return static_cast<int64_t>(random() % end); };
  for (int round = 0; round < 300; ++round) {
    const auto [first, step, hour, day] = std::tuple(below(50), below(20) + 1, below(24), below(7));
    const auto text = std::to_string(first) + "-55/" + std::to_string(step) + " 3," +
                      std::to_string(hour) + " * * " + std::to_string(day);
    const auto from = below(40'000'000);
    auto at = from + 1;
    while (at % 60 < first || at % 60 > 55 || (at % 60 - first) % step != 0 ||
           (at / 60 % 24 != hour && at / 60 % 24 != 3) || (at / 1440 + 4) % 7 != day)
      ++at;
    BOOST_TEST((checks::cron_schedule::parse(text).value().next_after(
                    from_ms(from * 60'000), wall_clock("UTC")) == from_ms(at * 60'000)),
               text);
  }
}

BOOST_FIXTURE_TEST_CASE(a_push_is_late_after_period_and_grace, hourly_job) {
  BOOST_TEST(after(61min) == failure_reason::none);
  BOOST_TEST(after(61min + 1s) == failure_reason::push_late);
  heard.started_at = noon + 10min;
  BOOST_TEST(after(11min) == failure_reason::none);
  BOOST_TEST(after(12min) == failure_reason::push_late);
}

BOOST_FIXTURE_TEST_CASE(a_node_that_has_just_started_gives_the_job_its_grace, hourly_job) {
  reception = {};
  reception.note(noon + 5h, true);
  BOOST_TEST(after(5h + 1min) == failure_reason::push_awaited);
  BOOST_TEST(after(5h + 2min) == failure_reason::push_late);
}

BOOST_FIXTURE_TEST_CASE(there_is_no_data_while_the_cluster_cannot_accept_pushes, hourly_job) {
  reception.note(noon + 1min, false);
  BOOST_TEST(after(2min) == failure_reason::push_awaited);
  BOOST_TEST(after(5h) == failure_reason::push_awaited);
  // What the job has already said still counts.
  subject.standing.state = monitor_state::down;
  BOOST_TEST(after(2min) == failure_reason::none);
  heard.end.kind = push_kind::failure;
  BOOST_TEST(after(2min) == failure_reason::push_failed);
}

BOOST_FIXTURE_TEST_CASE(the_whole_grace_starts_again_after_pushes_were_refused, hourly_job) {
  subject.spec.grace = 30min;
  refuse_pushes(59min, 2h);
  BOOST_TEST(after(2h + 30min) == failure_reason::push_awaited);
  BOOST_TEST(after(2h + 30min + 1s) == failure_reason::push_late);
}

BOOST_FIXTURE_TEST_CASE(a_job_with_a_short_grace_gets_to_its_next_run, hourly_job) {
  subject.spec.period = 5s;
  subject.spec.grace = 1s;
  refuse_pushes(8s, 40s);  // The node notices it two seconds after the deadline.
  BOOST_TEST(after(46s) == failure_reason::push_awaited);
  BOOST_TEST(after(47s) == failure_reason::push_late);
}

BOOST_FIXTURE_TEST_CASE(refused_pushes_at_other_times_excuse_nothing, hourly_job) {
  refuse_pushes(10min, 59min);
  BOOST_TEST(after(61min + 1s) == failure_reason::push_late);
  refuse_pushes(70min, 80min);
  BOOST_TEST(after(80min + 1s) == failure_reason::push_late);
}

BOOST_FIXTURE_TEST_CASE(a_gap_now_and_then_does_not_put_off_the_alert_for_ever, hourly_job) {
  subject.spec.grace = 30min;
  for (auto at = 60min; at < 5h; at += 20min)
    refuse_pushes(at, at + 5s);
  BOOST_TEST(after(110min) == failure_reason::push_awaited);
  BOOST_TEST(after(111min) == failure_reason::push_late);
}

BOOST_FIXTURE_TEST_CASE(a_node_that_stood_still_could_not_accept_pushes, hourly_job) {
  reception.note(noon + 3h, true);
  BOOST_TEST(after(3h + 1min) == failure_reason::push_awaited);
  BOOST_TEST(after(3h + 2min) == failure_reason::push_late);
}

BOOST_FIXTURE_TEST_CASE(a_clock_that_was_ahead_excuses_nothing_once_it_is_right, hourly_job) {
  reception.note(noon + 48h, true);
  reception.note(noon + 1min, true);
  BOOST_TEST(after(62min) == failure_reason::push_late);
}

BOOST_FIXTURE_TEST_CASE(a_resumed_monitor_begins_anew, hourly_job) {
  heard.end.kind = push_kind::failure;
  BOOST_TEST(after(5h) == failure_reason::push_failed);
  subject.standing = {monitor_state::pending, 3, noon + 5h};
  BOOST_TEST(after(6h) == failure_reason::push_awaited);
  BOOST_TEST(after(7h) == failure_reason::push_late);
}

BOOST_AUTO_TEST_SUITE_END()
