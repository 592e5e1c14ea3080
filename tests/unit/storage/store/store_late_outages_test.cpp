#include <functional>
#include <ranges>
#include <string>
#include <vector>

#include <boost/test/unit_test.hpp>

#include "storage/store/monitors/late_outage_rows.hpp"
#include "storage/store/notifications/notification_rows.hpp"
#include "store_fixture.hpp"

BOOST_AUTO_TEST_SUITE(store_late_outages_test)

using namespace std::chrono_literals;
using namespace statushive;
using namespace statushive::storage;

namespace {

/// A monitor that is up from second 0 on.
struct missed_outages : tests::store_fixture {
  missed_outages() {
    auto body = founding();
    body.first_member.feature_level = reliable_alerts_level;
    BOOST_TEST_REQUIRE(refusal(by_node(), body) == "");
    site = add_monitor();
    go(monitor_state::up, 0s);
  }

  [[nodiscard]] record_transition change(monitor_state to, std::chrono::seconds at) const {
    auto body = transition(stored(site.id), to);
    body.at = body.slot = start + at;
    return body;
  }
  void go(monitor_state to, std::chrono::seconds at) {
    now = start + at;
    BOOST_TEST_REQUIRE(refusal(by_node(), change(to, at)) == "");
  }
  /// The last failed check is a second before the end.
  record_late_outage run(std::chrono::seconds from, std::chrono::seconds to) {
    heartbeat first;
    first.monitor = site.number;
    first.slot = start + from;
    first.result = check_result::down;
    first.reason = failure_reason::http_status;
    first.message = "It answers 503";
    return {site.id,
            epoch(1),
            first,
            start + to - 1s,
            start + to,
            3,
            make_id<incident_id>(),
            make_id<incident_update_id>()};
  }
  void report(std::chrono::seconds from, std::chrono::seconds to) {
    now = std::max<timestamp>(now, start + to);
    BOOST_TEST_REQUIRE(refusal(by_node(), run(from, to)) == "");
  }
  void set_active(bool is_active, std::chrono::seconds at) {
    now = start + at;
    update_monitor update{site.id, {}};
    update.patch[&monitor_spec::active] = is_active;
    BOOST_TEST_REQUIRE(refusal(by_administrator(), update) == "");
  }
  channel_id add_channel(const std::function<void(channel_spec&)>& adjust = {}) {
    create_channel body{make_id<channel_id>(), owner.id, {}};
    body.spec.name = body.id.str();
    body.spec.type = "webhook";
    if (adjust) adjust(body.spec);
    BOOST_TEST_REQUIRE(refusal(by_administrator(), body) == "");
    return body.id;
  }
  void add_rule(const std::function<void(notification_rule_spec&)>& adjust) {
    create_notification_rule body{make_id<strong_id<notification_rule_spec>>(), owner.id, {}};
    body.spec.name = body.id.str();
    adjust(body.spec);
    BOOST_TEST_REQUIRE(refusal(by_administrator(), body) == "");
  }

  /// `up@0 down@10`
  [[nodiscard]] std::string history() const {
    std::string text;
    const auto all = state_history_of(view(), site.number, 100).value();
    for (const auto& one : std::views::reverse(all)) {
      if (!text.empty()) text += ' ';
      text.append(name_of(one.to)).append("@").append(std::to_string((one.at - start) / 1s));
    }
    return text;
  }
  /// The oldest first.
  [[nodiscard]] std::vector<notification> waiting(const channel_id& of) const {
    const auto all =
        list_notifications(view(), owner.id, {of, {}, notification_state::waiting}, {100, 0});
    return {all.value().notifications.rbegin(), all.value().notifications.rend()};
  }
  [[nodiscard]] std::string story(const channel_id& of) const {
    std::string text;
    for (const auto& one : waiting(of)) {
      if (!text.empty()) text += ' ';
      text.append(one.facts.is_late ? "late-" : "").append(name_of(one.kind));
    }
    return text;
  }

  const timestamp start = now;
  monitor site;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_missed_outage_gets_its_downtime_its_incident_and_one_message,
                        missed_outages) {
  const auto desk = add_channel();
  const auto standing = stored(site.id).standing;
  now = start + 1min;
  const auto body = run(10s, 26s);
  BOOST_TEST_REQUIRE(refusal(by_node(), body) == "");
  BOOST_TEST(history() == "up@0 down@10 up@26");
  BOOST_TEST((stored(site.id).standing == standing));
  const auto made = find_incident(view(), body.incident).value();
  BOOST_TEST_REQUIRE(made.has_value());
  BOOST_TEST((made->status == incident_status::resolved));
  BOOST_TEST((made->started_at == start + 10s));
  BOOST_TEST((made->resolved_at == start + 26s));
  BOOST_TEST_REQUIRE(story(desk) == "late-up");
  const auto facts = waiting(desk)[0].facts;
  BOOST_TEST((facts.since == start + 10s));
  BOOST_TEST((facts.until == start + 26s));
  BOOST_TEST(facts.detail == "It answers 503");
}

BOOST_FIXTURE_TEST_CASE(an_outage_is_reported_once_whichever_part_of_it_is_found, missed_outages) {
  const auto desk = add_channel();
  report(10s, 26s);
  report(10s, 26s);
  report(14s, 26s);
  report(6s, 26s);
  BOOST_TEST(history() == "up@0 down@6 up@26");
  BOOST_TEST(story(desk) == "late-up");
  BOOST_TEST(rows_in(table::incidents) == 1U);
  // A transition that was still on its way.
  BOOST_TEST(refusal(by_node(), change(monitor_state::down, 12s)) == "fenced");
  go(monitor_state::down, 28s);
}

BOOST_FIXTURE_TEST_CASE(a_committed_outage_only_gains_the_downtime_before_it, missed_outages) {
  go(monitor_state::down, 20s);
  go(monitor_state::up, 30s);
  const auto desk = add_channel();
  report(20s, 30s);
  BOOST_TEST(rows_in(table::late_outages) == 0U);
  report(12s, 30s);
  BOOST_TEST(history() == "up@0 down@12 up@30");
  BOOST_TEST(story(desk) == "");
  BOOST_TEST(rows_in(table::incidents) == 0U);
}

BOOST_FIXTURE_TEST_CASE(the_message_waits_while_the_monitor_is_down_again, missed_outages) {
  const auto desk = add_channel();
  go(monitor_state::down, 40s);
  report(10s, 20s);
  BOOST_TEST(history() == "up@0 down@10 up@20 down@40");
  BOOST_TEST(story(desk) == "down");
  go(monitor_state::up, 50s);
  go(monitor_state::degraded, 60s);
  BOOST_TEST(story(desk) == "late-up up");
}

BOOST_FIXTURE_TEST_CASE(ticket_systems_get_both_ends_and_channels_without_ends_hear_of_it_too,
                        missed_outages) {
  const auto tickets = add_channel([](channel_spec& spec) { spec.manner.keeps_tickets = true; });
  const auto pager = add_channel([](channel_spec& spec) { spec.only_down = true; });
  const auto off = add_channel([](channel_spec& spec) { spec.active = false; });
  report(10s, 20s);
  BOOST_TEST_REQUIRE(story(tickets) == "down late-up");
  BOOST_TEST((waiting(tickets)[1].thread == waiting(tickets)[0].id));
  BOOST_TEST(story(pager) == "late-up");
  BOOST_TEST(story(off) == "");
}

BOOST_FIXTURE_TEST_CASE(rules_decide_as_they_would_have_during_the_outage, missed_outages) {
  const auto patient = add_channel();
  const auto asleep = add_channel();
  add_rule([&](notification_rule_spec& rule) {
    rule.channels = {patient};
    rule.wait = 60s;
  });
  add_rule([&](notification_rule_spec& rule) {
    rule.channels = {asleep};
    rule.quiet_hours = "22:00-07:00";  // It is 22:13.
  });
  report(10s, 69s);
  BOOST_TEST(story(patient) == "");
  report(100s, 160s);
  BOOST_TEST(story(patient) == "late-up");
  BOOST_TEST(story(asleep) == "");
}

BOOST_FIXTURE_TEST_CASE(failures_during_a_pause_or_without_an_end_change_nothing, missed_outages) {
  set_active(false, 10s);
  set_active(true, 50s);
  report(20s, 30s);
  auto going_on = run(60s, 70s);
  going_on.ended_at.reset();
  BOOST_TEST(refusal(by_node(), going_on) == "");
  BOOST_TEST(rows_in(table::late_outages) == 0U);
}

BOOST_FIXTURE_TEST_CASE(only_the_shards_owner_may_report_and_only_a_failed_check, missed_outages) {
  BOOST_TEST(refusal(by_administrator(), run(10s, 20s)) == "node_only");
  auto body = run(10s, 20s);
  body.epoch = epoch(2);
  BOOST_TEST(refusal(by_node(), body) == "fenced");
  body = run(10s, 20s);
  body.first.result = check_result::no_data;
  BOOST_TEST(refusal(by_node(), body) != "");
  BOOST_TEST(refusal(by_node(), run(20s, 10s)) != "");
  BOOST_TEST(rows_in(table::late_outages) == 0U);
}

BOOST_FIXTURE_TEST_CASE(what_the_history_has_forgotten_is_not_reported_again, missed_outages) {
  for (auto at = 10s; at < 10s + 5s * 501; at += 5s) {
    go(monitor_state::down, at);
    go(monitor_state::up, at + 2s);
  }
  report(10s, 12s);
  BOOST_TEST(rows_in(table::late_outages) == 0U);
}

BOOST_FIXTURE_TEST_CASE(late_outages_are_bounded_and_go_with_their_monitor, missed_outages) {
  for (auto at = 10s; at < 10s + 5s * 201; at += 5s)
    report(at, at + 2s);
  report(10s, 12s);
  BOOST_TEST(rows_in(table::late_outages) == late_outages_per_monitor_max);
  BOOST_TEST(rows_in(table::incidents) == 201U);
  BOOST_TEST(refusal(by_administrator(), delete_monitor{site.id}) == "");
  BOOST_TEST(rows_in(table::late_outages) == 0U);
}

BOOST_AUTO_TEST_SUITE_END()
