#include "storage/store/notifications/routing.hpp"

#include <boost/test/unit_test.hpp>

#include "notifying_cluster.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/environment_number.hpp"

BOOST_AUTO_TEST_SUITE(routing_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;
using enum monitor_state;

namespace {

struct routed_cluster : notifying_cluster {
  routed_cluster() { write_level(reliable_alerts_level); }

  provider& team = add_channel("webhook");
  provider& pager = add_channel("webhook");
  monitor shop = add_monitor("Shop");
  monitor cart = add_monitor("Cart");

  void add_fallback() {
    add_rule([&](auto& rule) {
      rule.is_fallback = true;
      rule.channels = {team.id};
    });
  }
  void tag(const monitor& which, std::vector<std::string> tags) {
    update_monitor update{which.id, {}};
    update.patch[&monitor_spec::tags] = std::move(tags);
    BOOST_REQUIRE(edit(update).has_value());
    pass(5s);
  }
  [[nodiscard]] storage::audience audience() const {
    return {storage::owned_store<channel_spec>::list(view(), owner.id, {.limit = 100})->resources,
            storage::owned_store<notification_rule_spec>::list(view(), owner.id, {.limit = 100})
                ->resources};
  }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_fallback_rule_alerts_only_for_what_no_other_rule_matches,
                        routed_cluster) {
  add_fallback();
  add_rule([&](auto& rule) {
    rule.monitors = {cart.id};
    rule.channels = {pager.id};
  });
  set(shop, down, 5s);
  set(cart, down, 5s);
  BOOST_REQUIRE(team.got.size() == 1u);
  BOOST_TEST(team.got[0].title == "Shop is down");
  BOOST_REQUIRE(pager.got.size() == 1u);
  BOOST_TEST(pager.got[0].title == "Cart is down");
}

BOOST_FIXTURE_TEST_CASE(a_first_rule_behind_a_fallback_does_not_end_an_open_alert, routed_cluster) {
  set(shop, down, 5s);
  add_fallback();
  add_rule([&](auto& rule) { rule.monitors = {cart.id}; });
  pass(5s);
  set(shop, up, 5s);
  BOOST_TEST(team.story() == "down up");
}

BOOST_FIXTURE_TEST_CASE(the_fallback_takes_over_when_a_monitor_loses_its_tag_during_an_outage,
                        routed_cluster) {
  add_fallback();
  add_rule([&](auto& rule) {
    rule.tags = {"cart"};
    rule.channels = {pager.id};
  });
  tag(cart, {"cart"});
  set(cart, down, 5s);
  tag(cart, {"basket"});
  BOOST_TEST(pager.story() + '/' + team.story() == "down unwatched/down");
}

BOOST_FIXTURE_TEST_CASE(a_rule_for_another_severity_does_not_hold_back_the_fallback,
                        routed_cluster) {
  add_fallback();
  add_rule([&](auto& rule) { rule.severities = {incident_severity::critical}; });
  set(shop, down, 5s);
  BOOST_TEST(pager.story() + '/' + team.story() == "/down");
}

BOOST_AUTO_TEST_CASE(a_fallback_rule_that_names_tags_is_refused) {
  notification_rule_spec rule;
  rule.name = "Rest";
  rule.is_fallback = true;
  BOOST_TEST(validate(rule).has_value());
  rule.tags = {"shop"};
  BOOST_TEST(validate(rule).failure().field() == "fallback");
}

BOOST_AUTO_TEST_CASE(the_channels_that_routing_predicts_are_those_that_get_the_alert) {
  const auto first = number_from("SIM_SEED").value_or(std::random_device()());
  for (auto seed = first; seed < first + number_from("STATUSHIVE_SEEDS").value_or(40); ++seed) {
    BOOST_TEST_INFO_SCOPE("replay with SIM_SEED=" << seed);
    dice luck(seed);
    routed_cluster at;
    if (luck.chance(50)) at.tag(at.shop, {"shop"});
    for (auto left = luck.below(4); left > 0; --left) {
      at.add_rule([&](auto& rule) {
        rule.is_fallback = luck.chance(30);
        if (!rule.is_fallback && luck.chance(60)) rule.tags = {luck.one_of({"shop", "cart"})};
        if (luck.chance(25)) rule.severities = {incident_severity::critical};
        if (luck.chance(60)) rule.channels = {luck.one_of({at.team.id, at.pager.id})};
        if (luck.chance(30)) rule.steps = {{20s, {luck.one_of({at.team.id, at.pager.id})}}};
      });
    }
    const auto began = at.now;
    at.set(at.shop, down, 30s);
    const auto all = at.audience();
    const auto watched = at.stored(at.shop.id);
    for (const auto* reader : {&at.team, &at.pager}) {
      const auto delay =
          storage::alert_delay(all, at.stored_channel(*reader), storage::subject_of(watched));
      BOOST_REQUIRE(delay.has_value() == !reader->got.empty());
      if (delay) BOOST_TEST(to_ms(reader->got[0].at) == to_ms(began + *delay));
    }
    BOOST_TEST(storage::alerts_anybody(all, storage::subject_of(watched)) ==
               !(at.team.got.empty() && at.pager.got.empty()));
  }
}

BOOST_FIXTURE_TEST_CASE(a_new_year_rewrites_no_rule_until_its_offsets_run_short, routed_cluster) {
  const auto id = add_rule([](auto& rule) {
    rule.quiet_hours = "22:00-07:00";
    rule.time_zone = "Europe/Paris";
  });
  const auto revision_after = [&](std::chrono::days length) {
    restart_all(length);
    BOOST_REQUIRE(lookout().look_at_zones().has_value());
    pass(1s);
    return (*storage::owned_store<notification_rule_spec>::find(view(), id))->revision;
  };
  const auto saved = revision_after(std::chrono::days(0));
  BOOST_TEST(revision_after(std::chrono::days(10)) == saved);
  BOOST_TEST(revision_after(std::chrono::days(5 * 365)) == saved);
  BOOST_TEST(revision_after(std::chrono::days(3 * 365)) > saved);
}

BOOST_FIXTURE_TEST_CASE(a_rule_is_rewritten_when_its_zone_changes_the_clocks_differently,
                        routed_cluster) {
  const auto id = add_rule([](auto& rule) {
    rule.quiet_hours = "22:00-07:00";
    rule.time_zone = "Europe/Paris";
  });
  update_notification_rule outdated{id, {}};
  outdated.patch[&notification_rule_spec::offsets] = {{now - 1h, 60}};
  BOOST_REQUIRE(edit(outdated).has_value());
  BOOST_REQUIRE(lookout().look_at_zones().has_value());
  pass(1s);
  BOOST_TEST(
      (*storage::owned_store<notification_rule_spec>::find(view(), id))->spec.offsets.size() > 10u);
}

BOOST_AUTO_TEST_SUITE_END()
