#include "actors/gateway/history/history_range.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(history_range_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using std::chrono::days;

/// 2023-11-14T22:13:20.000Z
constexpr timestamp now = from_ms(1'700'000'000'000);
constexpr timestamp this_hour = now - 13min - 20s;
constexpr timestamp today = now - 22h - 13min - 20s;
constexpr timestamp always{};

std::string fault_of(const result<chart_range>& found) {
  return found ? "" : found.failure().reason() + ' ' + found.failure().field();
}

int64_t points_of(const chart_range& found) {
  return (found.slots.to - found.slots.from) / found.step;
}

BOOST_AUTO_TEST_SUITE(ranges)

BOOST_AUTO_TEST_CASE(a_range_begins_before_it_ends) {
  BOOST_TEST(check_range({}).has_value());
  BOOST_TEST(check_range({now, {}}).has_value());
  BOOST_TEST(check_range({{}, now}).has_value());
  BOOST_TEST(check_range({now, now + 1ms}).has_value());
  for (const auto to : {now, now - 1ms}) {
    const auto refused = check_range({now, to}).failure();
    BOOST_TEST((refused.code() == errc::invalid_argument));
    BOOST_TEST(refused.reason() == "invalid_parameter");
    BOOST_TEST(refused.field() == "from");
  }
}

BOOST_AUTO_TEST_CASE(slots_are_cut_at_what_the_account_may_see) {
  const auto cut = shown_slots({now - 2h, now - 1h}, now - 90min);
  BOOST_TEST((cut.from == now - 90min));
  BOOST_TEST((cut.to == now - 1h));
  const auto open = shown_slots({}, now - 90min);
  BOOST_TEST((open.from == now - 90min));
  BOOST_TEST((open.to == timestamp::max()));
  BOOST_TEST((shown_slots({now - 1h, {}}, now - 90min).from == now - 1h));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(windows)

BOOST_AUTO_TEST_CASE(a_window_begins_with_the_hour_that_holds_its_beginning) {
  const auto day = hours_of_window(24h, always, now);
  BOOST_TEST((day.from == this_hour - 24h));
  BOOST_TEST((day.to == now));
  BOOST_TEST(day.hours.value().last == storage::hour_of(now));
  BOOST_TEST(day.hours.value().last - day.hours.value().first == 24u);
  const auto on_the_hour = hours_of_window(24h, always, this_hour);
  BOOST_TEST((on_the_hour.from == this_hour - 24h));
}

BOOST_AUTO_TEST_CASE(an_hour_of_which_a_part_is_hidden_is_hidden) {
  const auto week = hours_of_window(days(7), now - days(7), now);
  BOOST_TEST((week.from == this_hour - days(7) + 1h));
  BOOST_TEST(week.hours.value().first == storage::hour_of(week.from));
  const auto whole = hours_of_window(days(7), this_hour - days(7), now);
  BOOST_TEST((whole.from == this_hour - days(7)));
  BOOST_TEST((hours_of_window(days(30), this_hour - days(7), now).from == this_hour - days(7)));
}

BOOST_AUTO_TEST_CASE(a_window_of_which_all_is_hidden_is_empty) {
  const auto none = hours_of_window(24h, now - 1min, now);
  BOOST_TEST(!none.hours.has_value());
  BOOST_TEST((none.from == now));
  BOOST_TEST(hours_of_window(24h, this_hour, now).hours.has_value());
}

BOOST_AUTO_TEST_CASE(a_clock_near_1970_does_not_go_before_it) {
  const auto early = hours_of_window(days(30), always, timestamp(90min));
  BOOST_TEST((early.from == timestamp()));
  BOOST_TEST(early.hours.value().first == 0u);
  BOOST_TEST(early.hours.value().last == 1u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(charts)

BOOST_AUTO_TEST_CASE(without_a_wish_it_is_the_last_day_in_quarters_of_an_hour) {
  const auto found = range_of_series({}, always, now).value();
  BOOST_TEST((found.step == 15min));
  BOOST_TEST((found.slots.from == this_hour - 24h));
  BOOST_TEST((found.slots.to == this_hour + 15min));
}

BOOST_AUTO_TEST_CASE(the_default_step_is_the_shortest_with_at_most_200_points) {
  const auto step_for = [](std::chrono::milliseconds length) {
    const time_range range{today - length, today};
    return range_of_series({range, {}}, always, now).value().step;
  };
  BOOST_TEST((step_for(200min) == 1min));
  BOOST_TEST((step_for(200min + 1ms) == 5min));
  BOOST_TEST((step_for(1000min) == 5min));
  BOOST_TEST((step_for(50h) == 15min));
  BOOST_TEST((step_for(200h) == 1h));
  BOOST_TEST((step_for(201h) == 6h));
  BOOST_TEST((step_for(days(50)) == 6h));
  BOOST_TEST((step_for(days(51)) == 24h));
  // There is no longer one.
  BOOST_TEST((step_for(days(365)) == 24h));
}

BOOST_AUTO_TEST_CASE(steps_that_the_range_touches_are_there_as_a_whole) {
  const series_query asked{{this_hour + 1ms, this_hour + 1h + 1ms}, 1h};
  const auto found = range_of_series(asked, always, now + 3h).value();
  BOOST_TEST((found.slots.from == this_hour));
  BOOST_TEST((found.slots.to == this_hour + 2h));
  const series_query exact{{this_hour, this_hour + 1h}, 1h};
  BOOST_TEST(points_of(range_of_series(exact, always, now + 3h).value()) == 1);
}

BOOST_AUTO_TEST_CASE(nothing_of_the_future_is_shown) {
  const series_query asked{{now - 1h, now + days(3000)}, 1min};
  const auto found = range_of_series(asked, always, now).value();
  BOOST_TEST((found.slots.to == this_hour + 14min));
  const auto later = range_of_series({{now + 1h, {}}, 1min}, always, now).value();
  BOOST_TEST(points_of(later) == 0);
}

BOOST_AUTO_TEST_CASE(a_step_of_which_a_part_is_hidden_is_hidden) {
  const series_query asked{{now - days(30), {}}, days(1)};
  const auto found = range_of_series(asked, now - days(7), now).value();
  BOOST_TEST((found.slots.from == today - days(6)));
  BOOST_TEST(points_of(found) == 7);
  BOOST_TEST((range_of_series(asked, today - days(7), now).value().slots.from == today - days(7)));
  // Also where all of what was asked for is hidden.
  const series_query before{{now - days(30), now - days(20)}, days(1)};
  BOOST_TEST(points_of(range_of_series(before, now - days(7), now).value()) == 0);
  const series_query inside{{now - 10min, now}, days(1)};
  BOOST_TEST(points_of(range_of_series(inside, now - 10min, now).value()) == 0);
}

BOOST_AUTO_TEST_CASE(more_than_a_thousand_points_are_refused) {
  const auto asked_for = [](std::chrono::milliseconds length) {
    return range_of_series({{this_hour - length, this_hour}, 1min}, always, now);
  };
  BOOST_TEST(points_of(asked_for(1000min).value()) == 1000);
  BOOST_TEST(fault_of(asked_for(1000min + 1ms)) == "invalid_parameter step");
  const auto message = asked_for(1001min).failure().message();
  BOOST_TEST(message.find("60 seconds makes 1001 points of the range from 2023-11-14T05:19:00.000Z "
                          "to 2023-11-14T22:00:00.000Z") != std::string::npos,
             message);
  // What the account cannot see makes no points.
  BOOST_TEST(
      range_of_series({{this_hour - days(365), this_hour}, 1min}, now - 1h, now).has_value());
}

BOOST_AUTO_TEST_CASE(a_range_that_ends_before_it_begins_is_refused) {
  BOOST_TEST(fault_of(range_of_series({{now, now}, {}}, always, now)) == "invalid_parameter from");
  // Only what somebody wrote is judged.
  BOOST_TEST(fault_of(range_of_series({{now + 1h, {}}, {}}, always, now)).empty());
}

BOOST_AUTO_TEST_CASE(the_first_and_the_last_moment_that_can_be_written_are_no_harm) {
  const auto first = parse_time("0000-01-01T00:00:00Z").value();
  const auto last = parse_time("9999-12-31T23:59:59.999Z").value();
  const series_query whole{{first, last}, days(1)};
  BOOST_TEST(points_of(range_of_series(whole, now - days(365), now).value()) == 365);
  BOOST_TEST(points_of(range_of_series({{last, {}}, {}}, always, now).value()) == 0);
  BOOST_TEST(points_of(range_of_series({{{}, first}, {}}, always, now).value()) == 0);
  // Before 1970 steps are rounded down as well.
  const series_query early{{timestamp(-90min), timestamp(-30min)}, 1h};
  const auto found = range_of_series(early, timestamp(-days(1)), now).value();
  BOOST_TEST((found.slots.from == timestamp(-2h)));
  BOOST_TEST((found.slots.to == timestamp()));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace

BOOST_AUTO_TEST_SUITE_END()
