#include <array>
#include <thread>
#include <tuple>

#include <boost/test/unit_test.hpp>

#include "actors/gateway/control/control_monitor_gateway.hpp"
#include "history_fixture.hpp"

BOOST_AUTO_TEST_SUITE(history_gateway_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using std::chrono::days;
using tests::answers;
using tests::eventually;
using fixture = tests::history_fixture;
using free_fixture = tests::history_of_free_plan;

struct pro_fixture : fixture {
  pro_fixture() : fixture(plan::pro) {}
};

/// More than memory keeps of a monitor with 150 heartbeats.
const heartbeat_query beyond_memory{.limit = 120, .slots = {}, .cursor = {}};

}  // namespace

BOOST_FIXTURE_TEST_SUITE(history_gateway_, fixture)

BOOST_AUTO_TEST_CASE(another_accounts_monitor_and_one_that_is_not_there_have_no_history) {
  const auto subject = make_monitor("Site");
  check(subject, 1);
  const auto nothing = monitor_id::make(time.now(), random);
  const std::array<std::tuple<caller, monitor_id, std::string>, 2> cases{
      std::tuple{stranger(), subject.id, "not_owner"},
      std::tuple{administrator(), nothing, "not_found"}};
  for (const auto& [who, id, reason] : cases) {
    answers<heartbeat_page> beats;
    answers<window_statistics> sums;
    answers<monitor_series> chart;
    answers<std::shared_ptr<part_source>> file;
    gateway.heartbeats(who, id, {}, beats.expect());
    gateway.statistics(who, id, 24h, sums.expect());
    gateway.series(who, id, {}, chart.expect());
    gateway.export_heartbeats(who, id, {}, rows(), file.expect());
    BOOST_TEST(beats.reason() == reason);
    BOOST_TEST(sums.reason() == reason);
    BOOST_TEST(chart.reason() == reason);
    BOOST_TEST(file.reason() == reason);
  }
  BOOST_TEST(long_reads->counters().done == 0u);
}

BOOST_AUTO_TEST_CASE(viewers_and_reading_keys_see_all_of_it) {
  const auto subject = make_monitor("Site");
  check(subject, 1);
  for (const auto& who : {with_role(role::viewer), with_reach(scope::read)}) {
    answers<heartbeat_page> beats;
    gateway.heartbeats(who, subject.id, {}, beats.expect());
    BOOST_TEST(beats.at(0).value().heartbeats.size() == 1u);
    answers<std::shared_ptr<part_source>> file;
    gateway.export_heartbeats(who, subject.id, {}, rows(), file.expect());
    BOOST_TEST(read(*file.at(0).value()).size() == 1u);
  }
}

BOOST_AUTO_TEST_CASE(heartbeats_in_memory_are_answered_at_once_newest_first) {
  const auto subject = make_monitor("Site");
  check(subject, 3);
  heartbeats.beats.back().node = node_id(0x12345678'00000000);
  const auto answer = ask(subject, {.limit = 2, .slots = {}, .cursor = {}});
  BOOST_REQUIRE(answer.count() == 1u);
  const auto shown = answer.at(0).value().heartbeats;
  BOOST_REQUIRE(shown.size() == 2u);
  BOOST_TEST((shown[0].beat.slot == time.now()));
  BOOST_TEST(shown[0].node_name == "12345678");
  BOOST_TEST(shown[1].node_name == "node-a");
  BOOST_TEST(long_reads->counters().done == 0u);
}

BOOST_AUTO_TEST_CASE(heartbeats_beyond_memory_are_read_on_another_thread) {
  const auto subject = make_monitor("Site");
  check(subject, 150);
  std::unique_lock reading(heartbeats.disk_gate);
  const auto answer = ask(subject, beyond_memory);
  BOOST_TEST(answer.count() == 0u);
  reading.unlock();
  const auto shown = waited(answer).heartbeats;
  BOOST_TEST(shown.size() == 120u);
  BOOST_TEST((shown.back().beat.slot == time.now() - 119min));
  for (const uint32_t limit : {0u, 1001u}) {
    auto query = beyond_memory;
    query.limit = limit;
    BOOST_TEST(ask(subject, query).at(0).failure().field() == "limit");
  }
}

BOOST_AUTO_TEST_CASE(no_data_in_memory_does_not_hide_what_is_behind_it) {
  const auto subject = make_monitor("Site");
  time.advance(-2h);
  check(subject, 60);
  time.advance(2h);
  check(subject, 90, check_result::no_data);
  heartbeat_query query;
  BOOST_TEST(page(subject, query).heartbeats.size() == 50u);
  query.include_no_data = true;
  const auto everything = page(subject, query).heartbeats;
  BOOST_TEST((everything.front().beat.result == check_result::no_data));
}

BOOST_AUTO_TEST_CASE(a_range_shows_from_its_beginning_to_before_its_end) {
  const auto subject = make_monitor("Site");
  check(subject, 10);
  heartbeat_query query;
  query.slots = {time.now() - 5min, time.now() - 2min};
  const auto shown = page(subject, query);
  BOOST_REQUIRE(shown.heartbeats.size() == 3u);
  BOOST_TEST((shown.heartbeats.front().beat.slot == time.now() - 3min));
  BOOST_TEST((shown.heartbeats.back().beat.slot == time.now() - 5min));
  BOOST_TEST(shown.next_cursor == "");
  query.slots.to = {};
  BOOST_TEST(page(subject, query).heartbeats.size() == 6u);
  query.slots = {time.now(), time.now()};
  BOOST_TEST(ask(subject, query).at(0).failure().field() == "from");
}

BOOST_AUTO_TEST_CASE(pages_follow_each_other_without_a_gap_while_heartbeats_come) {
  const auto subject = make_monitor("Site");
  check(subject, 130);
  const auto newest = time.now();
  heartbeat_query query;
  std::vector<timestamp> seen;
  size_t pages = 0;
  do {
    const auto shown = page(subject, query);
    ++pages;
    for (const auto& one : shown.heartbeats)
      seen.push_back(one.beat.slot);
    query.cursor = shown.next_cursor;
    time.advance(1min);
    check(subject, 1);
  } while (!query.cursor.empty());
  BOOST_TEST(pages == 3u);
  BOOST_REQUIRE(seen.size() == 130u);
  for (size_t i = 0; i < seen.size(); ++i)
    BOOST_TEST((seen[i] == newest - std::chrono::minutes(i)));
}

BOOST_AUTO_TEST_CASE(a_page_that_ends_with_the_last_heartbeat_is_the_last) {
  const auto subject = make_monitor("Site");
  check(subject, 20);
  heartbeat_query query;
  query.limit = 10;
  query.cursor = page(subject, query).next_cursor;
  BOOST_TEST(query.cursor != "");
  const auto last = page(subject, query);
  BOOST_TEST(last.heartbeats.size() == 10u);
  BOOST_TEST(last.next_cursor == "");
}

BOOST_AUTO_TEST_CASE(a_cursor_stays_within_the_range_and_a_wrong_one_is_refused) {
  const auto subject = make_monitor("Site");
  check(subject, 20);
  heartbeat_query query;
  query.limit = 3;
  query.slots.from = time.now() - 4min;
  query.cursor = page(subject, query).next_cursor;
  const auto rest = page(subject, query);
  BOOST_TEST(rest.heartbeats.size() == 2u);
  BOOST_TEST(rest.next_cursor == "");
  query.slots = {{}, time.now() - 10min};
  BOOST_TEST((page(subject, query).heartbeats.front().beat.slot == time.now() - 11min));
  // Of another query: nothing is left of the range.
  query.slots = {time.now() - 1min, {}};
  BOOST_TEST(ask(subject, query).at(0).value().heartbeats.empty());
  for (const auto* wrong : {"nonsense", "AQAAAYvP5Wg=", "-"}) {
    query.cursor = wrong;
    const auto refused = ask(subject, query).at(0).failure();
    BOOST_TEST((refused.code() == errc::invalid_argument));
    BOOST_TEST(refused.reason() == "invalid_parameter");
    BOOST_TEST(refused.field() == "cursor");
  }
}

BOOST_FIXTURE_TEST_CASE(heartbeats_end_where_the_plans_history_ends, free_fixture) {
  const auto subject = make_monitor("Site");
  check(subject, 2);
  time.advance(7 * 24h - 1min);
  BOOST_TEST(shown(subject) == 2u);
  time.advance(1ms);
  BOOST_TEST(shown(subject) == 1u);
  heartbeat_query query;
  query.slots.from = time.now() - days(30);
  BOOST_TEST(page(subject, query).heartbeats.size() == 1u);
  query.slots.to = time.now();
  BOOST_TEST(page(subject, query).heartbeats.size() == 1u);
}

BOOST_FIXTURE_TEST_CASE(what_a_smaller_plan_cut_off_stays_cut_off_on_a_larger_one, pro_fixture) {
  const auto subject = make_monitor("Site");
  check(subject, 1);
  time.advance(8 * 24h);
  check(subject, 1);
  const auto move_to = [&](plan wanted) {
    user_patch patch;
    patch.plan = wanted;
    apply(update_user{admin.id, patch});
  };
  const auto exported = [&] { return read(*export_of(subject, {}, rows())).front(); };
  const auto points = [&] {
    return series(subject, {{time.now() - days(30), {}}, days(1)}).points.size();
  };
  const auto checks = [&] { return statistics(subject, days(30)).measured.checks.total(); };
  const auto both = "begin\n11520 up node-a\n0 up node-a\n";
  BOOST_TEST(shown(subject) == 2u);
  BOOST_TEST(exported() == both);
  BOOST_TEST(points() == 2u);
  BOOST_TEST(checks() == 2u);
  for (const auto step : {plan::free, plan::pro}) {
    move_to(step);
    BOOST_TEST(shown(subject) == 1u);
    BOOST_TEST(exported() == "begin\n0 up node-a\n");
    BOOST_TEST(points() == 1u);
    BOOST_TEST(checks() == 1u);
  }
}

BOOST_AUTO_TEST_CASE(a_history_that_cannot_be_read_is_an_error) {
  const auto subject = make_monitor("Site");
  check(subject, 150);
  heartbeats.failure = corrupt("a chunk");
  const auto beats = ask(subject, beyond_memory);
  BOOST_REQUIRE(eventually(5s, [&] { return beats.count() == 1; }));
  BOOST_TEST(beats.reason() == "corrupt");
  answers<window_statistics> sums;
  gateway.statistics(administrator(), subject.id, 24h, sums.expect());
  BOOST_TEST(sums.reason() == "corrupt");
  const auto chart = ask_series(subject, {});
  BOOST_REQUIRE(eventually(5s, [&] { return chart.count() == 1; }));
  BOOST_TEST(chart.reason() == "corrupt");
  BOOST_TEST(next_of(*export_of(subject, {}, rows())).failure().reason() == "corrupt");
}

BOOST_AUTO_TEST_CASE(long_reads_have_a_bound_for_each_account_and_stop_answers_those_that_wait) {
  const auto subject = make_monitor("Site");
  check(subject, 150);
  std::unique_lock reading(heartbeats.disk_gate);
  const auto running = ask(subject, beyond_memory);
  BOOST_REQUIRE(eventually(5s, [&] { return heartbeats.readers == 1; }));
  std::vector<answers<heartbeat_page>> waiting;
  for (size_t i = 0; i < gateways::queued_reads_of_account_max; ++i)
    waiting.push_back(ask(subject, beyond_memory));
  const auto surplus = ask(subject, beyond_memory);
  BOOST_REQUIRE(surplus.count() == 1u);
  BOOST_TEST(surplus.reason() == "queue_full");
  BOOST_TEST(long_reads->counters().refused == 1u);
  answers<monitor_list> of_another;
  control_monitor_gateway monitors(*services, readers);
  monitors.list(stranger(), {std::nullopt, {}, 1, 2000}, of_another.expect());
  BOOST_TEST(of_another.count() == 0u);
  std::thread stopping([&] { stop_services(); });
  BOOST_TEST(eventually(5s, [&] {
    answers<void> refused;
    long_reads->submit({}, refused.expect());
    return refused.count() == 1 && refused.reason() == "stopping";
  }));
  reading.unlock();
  stopping.join();
  BOOST_TEST(running.reason() == "");
  for (const auto& answer : waiting)
    BOOST_TEST(answer.count() == 1u);
  BOOST_TEST(waiting[5].reason() == "stopping");
  BOOST_TEST(of_another.reason() == "stopping");
}

BOOST_AUTO_TEST_CASE(a_read_that_waited_too_long_is_not_made) {
  const auto subject = make_monitor("Site");
  check(subject, 150);
  std::unique_lock reading(heartbeats.disk_gate);
  const auto running = ask(subject, beyond_memory);
  BOOST_REQUIRE(eventually(5s, [&] { return heartbeats.readers == 1; }));
  const auto late = ask(subject, beyond_memory);
  time.advance(10s);
  reading.unlock();
  BOOST_REQUIRE(eventually(5s, [&] { return late.count() == 1; }));
  BOOST_TEST(running.reason() == "");
  BOOST_TEST(late.reason() == "queue_full");
  BOOST_TEST((late.at(0).failure().code() == errc::unavailable));
  BOOST_TEST(heartbeats.readers == 1);
  BOOST_TEST(eventually(5s, [&] { return long_reads->counters().expired == 1; }));
}

BOOST_AUTO_TEST_CASE(statistics_count_whole_hours_and_are_answered_at_once) {
  const auto subject = make_monitor("Site");
  const auto start = time.now();
  check(subject, 1, check_result::down);
  time.advance(24h);
  check(subject, 2);
  check(subject, 1, check_result::no_data);
  heartbeats.beats[1].response_time = 10ms;
  heartbeats.beats[2].response_time = 31ms;
  heartbeats.beats[2].result = check_result::degraded;
  answers<window_statistics> answer;
  gateway.statistics(administrator(), subject.id, 24h, answer.expect());
  BOOST_REQUIRE(answer.reason() == "");
  const auto found = answer.at(0).value();
  BOOST_TEST((found.window == 24h));
  BOOST_TEST((found.from == std::chrono::floor<std::chrono::hours>(start)));
  BOOST_TEST((found.to == time.now()));
  BOOST_TEST(found.measured.checks.up == 1u);
  BOOST_TEST(found.measured.checks.degraded == 1u);
  BOOST_TEST(found.measured.checks.down == 1u);
  BOOST_TEST(found.measured.checks.no_data == 1u);
  BOOST_TEST(found.measured.checks.total() == 4u);
  BOOST_TEST(found.measured.uptime_basis_points.value() == 6666u);
  BOOST_TEST(found.measured.response_ms_average.value() == 21u);
  BOOST_TEST(found.measured.response_ms_min.value() == 10u);
  BOOST_TEST(found.measured.response_ms_max.value() == 31u);
  BOOST_TEST(found.measured.response_ms_p50.value() == 10u);
  BOOST_TEST(found.measured.response_ms_p95.value() == 31u);
  BOOST_TEST(found.measured.response_ms_p99.value() == 31u);
  // The next hour has left the first heartbeat behind.
  time.advance(1h);
  BOOST_TEST(statistics(subject, 24h).measured.checks.total() == 3u);
  BOOST_TEST(statistics(subject, days(7)).measured.checks.total() == 4u);
  BOOST_TEST(long_reads->counters().done == 0u);
}

BOOST_AUTO_TEST_CASE(percentiles_are_never_beyond_what_was_measured) {
  const auto subject = make_monitor("Site");
  check(subject, 2);
  // Both are ends of the ranges whose middle stands for them: 1008 to 1023, and 2048 to 2111.
  heartbeats.beats[0].response_time = 1023ms;
  heartbeats.beats[1].response_time = 2048ms;
  const auto found = statistics(subject, 24h);
  BOOST_TEST(found.measured.response_ms_p50.value() == 1023u);
  BOOST_TEST(found.measured.response_ms_p99.value() == 2048u);
  // Of the first day responses count that its hours in the window have none of.
  check(subject, 1, check_result::down);
  heartbeats.responses_of_day.add(500);
  heartbeats.beats.erase(heartbeats.beats.begin(), heartbeats.beats.begin() + 2);
  const auto none = statistics(subject, 24h);
  BOOST_TEST(!none.measured.response_ms_average.has_value());
  BOOST_TEST(!none.measured.response_ms_p50.has_value());
}

BOOST_AUTO_TEST_CASE(statistics_without_checks_are_empty_and_not_zero) {
  const auto subject = make_monitor("Site");
  const auto found = statistics(subject, 24h);
  BOOST_TEST(found.measured.checks.total() == 0u);
  BOOST_TEST(!found.measured.uptime_basis_points.has_value());
  BOOST_TEST(!found.measured.response_ms_average.has_value());
  BOOST_TEST(!found.measured.response_ms_min.has_value());
  BOOST_TEST(!found.measured.response_ms_p50.has_value());
  BOOST_TEST((found.downtime == 0s));
  check(subject, 1, check_result::down);
  const auto down = statistics(subject, 24h);
  BOOST_TEST(down.measured.uptime_basis_points.value() == 0u);
  BOOST_TEST(!down.measured.response_ms_max.has_value());
}

BOOST_FIXTURE_TEST_CASE(statistics_begin_where_the_plan_shows_whole_hours, free_fixture) {
  const auto subject = make_monitor("Site");
  check(subject, 1);
  time.advance(days(7));
  const auto found = statistics(subject, days(30));
  const auto oldest = time.now() - days(7);
  BOOST_TEST((found.from == std::chrono::ceil<std::chrono::hours>(oldest)));
  BOOST_TEST(found.measured.checks.total() == 0u);
}

BOOST_AUTO_TEST_CASE(downtime_comes_from_committed_states_and_not_from_heartbeats) {
  const auto subject = make_monitor("Site");
  check(subject, 5, check_result::down);
  BOOST_TEST((statistics(subject, 24h).downtime == 0s));
  go(subject, monitor_state::down);
  time.advance(90s + 999ms);
  BOOST_TEST((statistics(subject, 24h).downtime == 90s));
  BOOST_TEST(statistics(subject, 24h).incidents == 1u);
  go(subject, monitor_state::up);
  time.advance(1h);
  go(subject, monitor_state::down);
  time.advance(9s + 1ms);
  go(subject, monitor_state::degraded);
  const auto found = statistics(subject, 24h);
  BOOST_TEST((found.downtime == 100s));
  BOOST_TEST(found.incidents == 2u);
  time.advance(days(2));
  BOOST_TEST(statistics(subject, 24h).incidents == 0u);
  BOOST_TEST(statistics(subject, days(7)).incidents == 2u);
}

BOOST_AUTO_TEST_CASE(a_long_history_of_states_is_read_on_another_thread_and_whole) {
  const auto subject = make_monitor("Site");
  for (int i = 0; i < 40; ++i) {
    go(subject, monitor_state::down);
    time.advance(10s);
    go(subject, monitor_state::up);
    time.advance(10min);
  }
  const auto found = statistics(subject, 24h);
  BOOST_TEST((found.downtime == 400s));
  BOOST_TEST(found.incidents == 40u);
  BOOST_TEST(eventually(5s, [&] { return long_reads->counters().done == 1; }));
  // As soon as few of them are in the window, few are read.
  time.advance(20h);
  BOOST_TEST(statistics(subject, 24h).incidents < 24u);
  BOOST_TEST(long_reads->counters().done < 3u);
  time.advance(4h);
  (void)statistics(subject, 24h);
  const auto done = long_reads->counters().done;
  BOOST_TEST(statistics(subject, 24h).incidents == 0u);
  BOOST_TEST(long_reads->counters().done == done);
}

BOOST_AUTO_TEST_CASE(a_series_has_a_point_for_each_step_with_checks) {
  const auto subject = make_monitor("Site");
  time.advance(-40min);
  check(subject, 1, check_result::down);
  time.advance(40min);
  check(subject, 2);
  check(subject, 1, check_result::no_data);
  const series_query asked{{time.now() - 1h, {}}, 15min};
  const auto found = series(subject, asked);
  // 22:13:20 is now.
  const auto quarter = time.now() - 13min - 20s;
  BOOST_TEST((found.from == quarter - 1h));
  BOOST_TEST((found.to == quarter + 15min));
  BOOST_TEST((found.step == 15min));
  BOOST_REQUIRE(found.points.size() == 2u);
  BOOST_TEST((found.points[0].from == quarter - 30min));
  BOOST_TEST(found.points[0].measured.uptime_basis_points.value() == 0u);
  BOOST_TEST((found.points[1].from == quarter));
  BOOST_TEST(found.points[1].measured.checks.up == 2u);
  BOOST_TEST(found.points[1].measured.checks.no_data == 1u);
  BOOST_TEST(found.points[1].measured.response_ms_average.value() == 20u);
}

BOOST_AUTO_TEST_CASE(only_a_series_of_days_is_answered_at_once) {
  const auto subject = make_monitor("Site");
  check(subject, 2);
  const auto by_days = ask_series(subject, {{time.now() - days(90), {}}, days(1)});
  BOOST_REQUIRE(by_days.count() == 1u);
  BOOST_TEST(by_days.at(0).value().points.size() == 1u);
  std::unique_lock reading(heartbeats.disk_gate);
  const auto by_minutes = ask_series(subject, {{}, 5min});
  BOOST_TEST(by_minutes.count() == 0u);
  reading.unlock();
  BOOST_TEST(waited(by_minutes).points.size() == 1u);
  const auto refused = ask_series(subject, {{time.now() - days(30), {}}, 1min});
  BOOST_TEST(refused.at(0).failure().field() == "step");
  // There is nothing to read.
  BOOST_TEST(ask_series(subject, {{time.now() + 1h, {}}, 1min}).count() == 1u);
}

BOOST_AUTO_TEST_CASE(after_stop_everything_says_so) {
  const auto subject = make_monitor("Site");
  check(subject, 1);
  const auto file = export_of(subject, {}, rows());
  stop_services();
  answers<window_statistics> sums;
  gateway.statistics(administrator(), subject.id, 24h, sums.expect());
  answers<std::shared_ptr<part_source>> refused;
  gateway.export_heartbeats(administrator(), subject.id, {}, rows(), refused.expect());
  BOOST_TEST(ask(subject, {}).reason() == "stopping");
  BOOST_TEST(sums.reason() == "stopping");
  BOOST_TEST(ask_series(subject, {}).reason() == "stopping");
  BOOST_TEST(refused.reason() == "stopping");
  BOOST_TEST(next_of(*file).failure().reason() == "stopping");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
