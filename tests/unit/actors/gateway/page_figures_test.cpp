#include "actors/page/page_figures.hpp"

#include <boost/test/unit_test.hpp>

#include "gateway_fixture.hpp"
#include "storage/store/monitors/transition_store.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(page_figures_test)

namespace {

using namespace std::chrono_literals;

struct fixture : gateway_fixture {
  monitor shop = make_monitor("shop");

  ~fixture() { stop_services(); }

  [[nodiscard]] actors::reader_finder here() const {
    return [this](const monitor_id& monitor) { return readers.of(monitor); };
  }
  [[nodiscard]] actors::page_figures measured(const actors::page_figures* earlier = nullptr,
                                              timestamp oldest = {}) const {
    const auto transitions = [this](monitor_number number, size_t limit) {
      return transitions_of(control.view(), number, limit);
    };
    return actors::measure(here(), transitions, {{shop.id, shop.number}}, oldest, time.now(),
                           earlier)
        .value();
  }
};

BOOST_FIXTURE_TEST_SUITE(page_figures, fixture)

BOOST_AUTO_TEST_CASE(a_monitor_has_ninety_days_the_last_one_today) {
  check(shop, 3);
  check(shop, 1, check_result::down);
  const auto figures = measured().of.at(shop.id);
  BOOST_TEST_REQUIRE(figures.days.size() == 90U);
  BOOST_TEST((figures.days.back().day == std::chrono::floor<std::chrono::days>(time.now())));
  BOOST_TEST(figures.days.back().checks > 0U);
  BOOST_TEST(figures.days.front().checks == 0U);
  BOOST_TEST(!figures.days.front().uptime_basis_points.has_value());
  BOOST_TEST(figures.past[public_window::hours_24].uptime_basis_points.has_value());
  BOOST_TEST(figures.past[public_window::days_90].response_ms.has_value());
  BOOST_TEST(!figures.responses.empty());
}

BOOST_AUTO_TEST_CASE(past_days_are_read_once_an_hour_and_today_each_time) {
  check(shop, 3);
  const auto first = measured();
  time.advance(48h);
  const auto later = measured();
  time.advance(1min);
  // What comes late for a past day shows only when the days are read anew.
  heartbeats.beats.clear();
  const auto soon = measured(&later).of.at(shop.id);
  const auto past = soon.days.size() - 3;
  BOOST_TEST(soon.days[past].checks == first.of.at(shop.id).days.back().checks);
  time.advance(2h);
  BOOST_TEST(measured(&later).of.at(shop.id).days[past].checks == 0U);
}

BOOST_AUTO_TEST_CASE(what_no_node_answers_for_stays_as_it_was_known_last) {
  check(shop, 3);
  const auto known = measured();
  time.advance(24h);
  heartbeats.failure = error(errc::unavailable, "heartbeats_away", "nobody answers");
  const auto away = measured(&known);
  const auto& shown = away.of.at(shop.id);
  BOOST_TEST(shown.days.back().checks == known.of.at(shop.id).days.back().checks);
  BOOST_TEST((shown.days.back().day == known.of.at(shop.id).days.back().day));
  const auto unknown = measured().of.at(shop.id);
  BOOST_TEST_REQUIRE(unknown.days.size() == 90U);
  BOOST_TEST((unknown.days.back().day == std::chrono::floor<std::chrono::days>(time.now())));
  // Then all days are read, because what was known may lack some.
  heartbeats.failure.reset();
  heartbeats.beats.clear();
  const auto back = measured(&away).of.at(shop.id);
  BOOST_TEST_REQUIRE(back.days.size() == 90U);
  for (const auto& one : back.days)
    BOOST_TEST(one.checks == 0U);
}

BOOST_AUTO_TEST_CASE(days_that_the_account_may_not_see_are_empty) {
  check(shop, 3);
  const auto figures = measured(nullptr, time.now() + 1h).of.at(shop.id);
  BOOST_TEST(figures.days.back().checks == 0U);
  BOOST_TEST(!figures.past[public_window::hours_24].uptime_basis_points.has_value());
  BOOST_TEST(!figures.response_ms.has_value());
}

BOOST_AUTO_TEST_CASE(a_failure_of_the_disk_is_passed_on) {
  heartbeats.failure = error(errc::unavailable, "storage_failed", "the disk is gone");
  const auto none = [](monitor_number, size_t) {
    return result<std::vector<transition_record>>(std::vector<transition_record>());
  };
  const auto read =
      actors::measure(here(), none, {{shop.id, shop.number}}, {}, time.now(), nullptr);
  BOOST_TEST(read.failure().reason() == "storage_failed");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
