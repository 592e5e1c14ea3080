#include <random>

#include <boost/test/unit_test.hpp>

#include "actors/gateway/fleet/monitor_cache.hpp"
#include "actors/gateway/fleet/outage_listing.hpp"
#include "actors/gateway/history/downtime.hpp"
#include "actors/gateway/identity/sign_in_code.hpp"
#include "gateway_fixture.hpp"
#include "storage/store/accounts/user_rows.hpp"
#include "storage/store/cluster/shard_store.hpp"
#include "storage/store/monitors/monitor_store.hpp"

BOOST_AUTO_TEST_SUITE(fleet_test)

using namespace std::chrono_literals;
using namespace statushive;
using namespace statushive::tests;

using enum monitor_state;

struct cached : gateway_fixture {
  monitor_cache cache{control};

  [[nodiscard]] std::optional<monitor> stored(const monitor_id& id) const {
    return find_monitor(control.view(), id).value();
  }
  void rename(const monitor_id& id, const std::string& name) {
    monitor_patch patch;
    patch[&monitor_spec::name] = name;
    apply(update_monitor{id, patch});
  }
  void turn(const monitor_id& id, monitor_state to, std::chrono::minutes then = 1min) {
    record_transition change;
    change.monitor = id;
    change.shard = shard_of(id, settings().shard_count);
    change.epoch = epoch(1);
    change.from_version = stored(id)->standing.version;
    change.to = to;
    change.at = change.slot = time.now();
    if (to == down) change.reason = failure_reason::connect_refused;
    apply(change);
    time.advance(then);
  }
  [[nodiscard]] monitor known(const monitor_id& id) const {
    return cache.find({&id, 1})->at(0)->value();
  }
};

BOOST_FIXTURE_TEST_CASE(the_cache_is_never_behind_the_state, cached) {
  const auto seed = std::random_device()();
  BOOST_TEST_INFO_SCOPE("seed " << seed);
  std::mt19937 dice(seed);
  std::vector<monitor_id> ids{make_monitor("first").id};
  for (int step = 0; step < 300; ++step) {
    const auto id = ids[dice() % ids.size()];
    const auto before = stored(id);
    switch (before ? dice() % 8 : 0) {
      case 0: ids.push_back(make_monitor("more").id); break;
      case 1: apply(delete_monitor{id}); break;
      case 2: rename(id, std::to_string(step)); break;
      default: turn(id, before->standing.state == up ? down : up);
    }
    if (dice() % 4 != 0) continue;
    for (const auto& one : ids) {
      const auto found = cache.find({&one, 1}).value();
      BOOST_REQUIRE(
          (stored(one) == (found.empty() ? std::nullopt : std::optional(found[0]->value()))));
    }
  }
}

BOOST_FIXTURE_TEST_CASE(only_what_changed_is_read_again, cached) {
  const std::vector ids{make_monitor("a").id, make_monitor("b").id};
  BOOST_TEST(cache.find(ids)->size() == 2u);
  rename(ids[0], "c");
  BOOST_TEST(cache.find(ids)->size() == 2u);
  BOOST_TEST(cache.counters().misses == 3u);
}

BOOST_FIXTURE_TEST_CASE(a_change_whose_event_has_expired_shows_all_the_same, cached) {
  const auto id = make_monitor("a").id;
  BOOST_TEST(known(id).spec.name == "a");
  rename(id, "b");
  time.advance(std::chrono::days(8));
  for (int i = 0; i < 70; ++i)
    make_monitor("which sweeps events");
  BOOST_TEST(known(id).spec.name == "b");
}

BOOST_FIXTURE_TEST_CASE(a_failed_read_is_an_error_and_not_an_old_monitor, cached) {
  const auto id = make_monitor("a").id;
  BOOST_TEST(known(id).spec.name == "a");
  rename(id, "b");
  control.fail_scans(true);
  BOOST_TEST(!cache.find({&id, 1}).has_value());
  control.fail_scans(false);
  BOOST_TEST(known(id).spec.name == "b");
}

BOOST_FIXTURE_TEST_CASE(a_day_shows_the_worst_of_each_half_hour, cached) {
  const auto id = make_monitor("a").id;
  turn(id, up, 59min);
  turn(id, down, 2min);
  turn(id, degraded, 59min);
  turn(id, up, 30min);
  const auto past = *cache.find({&id, 1})->at(0)->past(control.view()).value();
  BOOST_TEST(day_of(past, time.now()) == std::string(43, '4') + "02210");
  BOOST_TEST(day_of(past, time.now() + 24h) == "");
  BOOST_TEST(uptime_of(past, time.now() - 24h, time.now()).value() == 148u * 10'000 / 150);
  BOOST_TEST(!uptime_of(past, time.now() - 24h, time.now() - 3h).has_value());
}

BOOST_FIXTURE_TEST_CASE(a_late_outage_shows_in_a_history_that_was_already_cached, cached) {
  const auto site = make_monitor("a");
  const auto start = time.now();
  turn(site.id, up, 100min);
  const auto uptime = [&] {
    const auto found = cache.find({&site.id, 1}).value();
    return uptime_of(*found.at(0)->past(control.view()).value(), start, time.now()).value();
  };
  BOOST_TEST(uptime() == 10'000U);
  heartbeat failed;
  failed.monitor = site.number;
  failed.slot = start + 10min;
  failed.result = check_result::down;
  failed.reason = failure_reason::http_status;
  apply(record_late_outage{site.id, epoch(1), failed, start + 14min, start + 15min, 5,
                           incident_id::make(start, random),
                           incident_update_id::make(start, random)});
  BOOST_TEST(uptime() == 9'500U);
}

BOOST_FIXTURE_TEST_CASE(outages_of_all_monitors_come_newest_first_in_pages, cached) {
  const std::vector ids{make_monitor("a").id, make_monitor("b").id};
  const auto begin = time.now();
  for (const auto& id : {ids[0], ids[1], ids[0]}) {
    turn(id, down);
    turn(id, up);
  }
  turn(ids[1], down);
  const auto page = [&](timestamp from, timestamp to, uint32_t offset) {
    const auto found =
        list_outages(control.view(), *cache.find(ids), {{from, to}, {}, 3, offset}).value();
    std::string text;
    for (const auto& one : found.outages)
      text += one.monitor_name + std::to_string((one.began_at - begin) / 1min) +
              (one.ended_at ? " " : "... ");
    return text + "of " + std::to_string(found.total);
  };
  BOOST_TEST(page(begin, time.now(), 0) == "b6... a4 b2 of 4");
  BOOST_TEST(page(begin, time.now(), 3) == "a0 of 4");
  BOOST_TEST(page(begin + 150s, begin + 6min, 0) == "a4 b2 of 2");
}

BOOST_FIXTURE_TEST_CASE(a_sign_in_code_is_good_for_an_hour_and_until_its_user_changes,
                        gateway_fixture) {
  const auto code =
      make_sign_in_code(find_user(control.view(), admin.id)->value(), *key, time.now());
  const auto is_good = [&](const std::string& text, std::chrono::minutes later) {
    return holder_of_code(text, control.view(), *key, time.now() + later).has_value();
  };
  BOOST_TEST(is_good(code, 59min));
  BOOST_TEST(!is_good(code, 60min));
  BOOST_TEST(!is_good(code.substr(0, code.size() - 4), 0min));
  apply(update_user{admin.id, {"ada@example.com", {}, {}, {}}});
  BOOST_TEST(!is_good(code, 0min));
}

BOOST_AUTO_TEST_SUITE_END()
