#include "storage/encoding/rollup.hpp"

#include <boost/test/unit_test.hpp>

#include "encoding_fixture.hpp"
#include "storage/encoding/journal_codec.hpp"

BOOST_AUTO_TEST_SUITE(rollup_test)

using namespace statushive;
using namespace statushive::storage;
using namespace statushive::tests;

namespace {

constexpr int64_t hour_ms = 3'600'000;

rollup counted(const std::vector<std::pair<check_result, uint32_t>>& checks) {
  rollup counts;
  for (const auto& [result, response_ms] : checks)
    counts.add(result, response_ms);
  return counts;
}

}  // namespace

BOOST_AUTO_TEST_CASE(each_result_counts_for_itself_and_only_answers_have_response_times) {
  const auto counts = counted({{check_result::up, 10},
                               {check_result::degraded, 20},
                               {check_result::down, 1},
                               {check_result::no_data, 1000}});
  BOOST_TEST((counts == rollup{1, 1, 1, 1, 30, 10, 20}), counts);
  BOOST_TEST(counts.heartbeats() == 4u);
  BOOST_TEST((counted({{check_result::down, 9}, {check_result::no_data, 9}}) ==
              rollup{.down = 1, .no_data = 1}));
}

BOOST_AUTO_TEST_CASE(a_heartbeat_counts_with_its_result_and_response_time) {
  auto beat = up_in_slot(1, 0);
  beat.response_time = std::chrono::milliseconds(recordable_duration_ms_max);
  rollup counts;
  counts.add(beat);
  BOOST_TEST((counts == rollup{.up = 1,
                               .response_ms_sum = UINT32_MAX,
                               .response_ms_min = UINT32_MAX,
                               .response_ms_max = UINT32_MAX}),
             counts);
  counts.add(down_in_slot(1, 1));
  BOOST_TEST(counts.down == 1u);
  BOOST_TEST(counts.response_ms_min == UINT32_MAX);
}

BOOST_AUTO_TEST_CASE(an_answer_within_a_millisecond_is_the_smallest_and_not_no_answer) {
  const auto counts = counted({{check_result::up, 7}, {check_result::up, 0}});
  BOOST_TEST(counts.response_ms_min == 0u);
  BOOST_TEST(counts.response_ms_max == 7u);
  BOOST_TEST(counted({{check_result::up, 0}, {check_result::up, 7}}).response_ms_min == 0u);
}

BOOST_AUTO_TEST_CASE(merging_gives_what_counting_all_would) {
  const std::vector<std::pair<check_result, uint32_t>> morning{
      {check_result::up, 30}, {check_result::down, 0}, {check_result::up, 50}};
  const std::vector<std::pair<check_result, uint32_t>> evening{
      {check_result::degraded, 40}, {check_result::no_data, 0}, {check_result::up, 90}};
  auto all = morning;
  all.insert(all.end(), evening.begin(), evening.end());

  auto merged = counted(morning);
  merged.merge(counted(evening));
  BOOST_TEST(merged == counted(all));
  merged = counted(evening);
  merged.merge(counted(morning));
  BOOST_TEST(merged == counted(all));
}

BOOST_AUTO_TEST_CASE(merging_with_what_has_no_answer_leaves_the_response_times_alone) {
  const auto answered = counted({{check_result::up, 30}});
  const auto failed = counted({{check_result::down, 0}});
  auto merged = failed;
  merged.merge(answered);
  BOOST_TEST(merged.response_ms_min == 30u);
  BOOST_TEST(merged.response_ms_max == 30u);
  merged.merge(failed);
  BOOST_TEST(merged.response_ms_min == 30u);
  BOOST_TEST(merged.down == 2u);
}

BOOST_AUTO_TEST_CASE(uptime_is_rounded_down_and_100_percent_means_no_failed_check) {
  BOOST_TEST(rollup{}.uptime_basis_points().has_value() == false);
  BOOST_TEST((rollup{.no_data = 9}).uptime_basis_points().has_value() == false);
  BOOST_TEST(*(rollup{.up = 5}).uptime_basis_points() == 10'000u);
  BOOST_TEST(*(rollup{.up = 1, .degraded = 1, .no_data = 7}).uptime_basis_points() == 10'000u);
  BOOST_TEST(*(rollup{.up = 1'000'000, .down = 1}).uptime_basis_points() == 9'999u);
  BOOST_TEST(*(rollup{.up = 2, .down = 1}).uptime_basis_points() == 6'666u);
  BOOST_TEST(*(rollup{.down = 1}).uptime_basis_points() == 0u);
  BOOST_TEST(*(rollup{.up = UINT32_MAX, .degraded = UINT32_MAX}).uptime_basis_points() == 10'000u);
}

namespace {

/// Of checks at these seconds.
rollup stretch(std::initializer_list<std::pair<int, check_result>> checks) {
  stretch_counter counter;
  for (const auto& [second, result] : checks)
    counter.add(from_ms(int64_t{second} * 1000), result, 5);
  return counter.counts();
}

rollup steady(int from, int count, int step, check_result result) {
  stretch_counter counter;
  for (int i = 0; i < count; ++i)
    counter.add(from_ms(int64_t{from + i * step} * 1000), result, 5);
  return counter.counts();
}

}  // namespace

BOOST_AUTO_TEST_CASE(uptime_is_a_share_of_time_whatever_the_interval_was) {
  // Ten minutes up, looked at each minute; one minute down, looked at each second.
  auto day = steady(0, 10, 60, check_result::up);
  day.merge(steady(600, 60, 1, check_result::down));
  BOOST_TEST(day.down == 60u);
  BOOST_TEST(*day.uptime_basis_points() == 9090u);
  // The other way round.
  day = steady(0, 60, 1, check_result::up);
  day.merge(steady(60, 10, 60, check_result::down));
  BOOST_TEST(*day.uptime_basis_points() == 909u);
  // The interval changes in one stretch.
  stretch_counter counter;
  for (int second = 0; second < 70; second += second < 50 ? 10 : 1)
    counter.add(from_ms(int64_t{second} * 1000),
                second < 60 ? check_result::up : check_result::down, 5);
  BOOST_TEST(*counter.counts().uptime_basis_points() == 8571u);  // 60 s of 70
}

BOOST_AUTO_TEST_CASE(equal_intervals_give_the_share_of_checks) {
  using enum check_result;
  BOOST_TEST(*stretch({{0, up}, {60, down}, {120, up}}).uptime_basis_points() == 6666u);
  BOOST_TEST(*stretch({{0, down}, {60, up}}).uptime_basis_points() == 5000u);
  // Nobody checked for a while: that time is nobody's.
  BOOST_TEST(*stretch({{0, up}, {60, down}, {3000, up}, {3060, up}}).uptime_basis_points() ==
             7500u);
  BOOST_TEST(*stretch({{0, down}, {1800, up}, {1860, up}, {1920, up}}).uptime_basis_points() ==
             7500u);
  // Without data it tells the distance and nothing else.
  BOOST_TEST(*stretch({{0, up}, {60, no_data}, {120, down}}).uptime_basis_points() == 5000u);
  // A check without neighbours weighs as much as the others.
  auto hours = steady(0, 3, 60, up);
  hours.merge(stretch({{3600, down}}));
  BOOST_TEST(*hours.uptime_basis_points() == 7500u);
  BOOST_TEST(*stretch({{0, down}}).uptime_basis_points() == 0u);
}

BOOST_AUTO_TEST_CASE(all_is_well_only_without_a_failed_check) {
  auto year = steady(0, 1'000'000, 30, check_result::up);
  BOOST_TEST(*year.uptime_basis_points() == 10'000u);
  year.merge(steady(30'000'000, 2, 1, check_result::down));
  BOOST_TEST(*year.uptime_basis_points() == 9'999u);
}

BOOST_AUTO_TEST_CASE(the_mean_response_is_rounded_to_the_nearest) {
  BOOST_TEST((rollup{.down = 3}).average_response_ms().has_value() == false);
  BOOST_TEST(*(rollup{.up = 2, .response_ms_sum = 3}).average_response_ms() == 2u);
  BOOST_TEST(*(rollup{.up = 2, .degraded = 1, .response_ms_sum = 4}).average_response_ms() == 1u);
}

BOOST_AUTO_TEST_CASE(an_hour_begins_with_its_first_millisecond) {
  BOOST_TEST(hour_of(from_ms(0)) == 0u);
  BOOST_TEST(hour_of(from_ms(hour_ms - 1)) == 0u);
  BOOST_TEST(hour_of(from_ms(hour_ms)) == 1u);
  BOOST_TEST(hour_of(from_ms(-1)) == 0u);
}

BOOST_AUTO_TEST_SUITE_END()
