#include <boost/test/unit_test.hpp>

#include "actors/zones/wall_clock.hpp"
#include "notifying_cluster.hpp"
#include "storage/store/row_check.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/environment_number.hpp"

BOOST_AUTO_TEST_SUITE(alerts_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;
using enum monitor_state;
using channels::provider_answer;

namespace {

struct shop_cluster : notifying_cluster {
  shop_cluster() : notifying_cluster(3) {}

  monitor shop = add_monitor("Shop");

  template <class Spec, class Member>
  void change(const strong_id<Spec>& id, Member Spec::* member, std::type_identity_t<Member> to) {
    update_owned<Spec> update{id, {}};
    update.patch[member] = std::move(to);
    BOOST_REQUIRE(edit(update).has_value());
    pass(5s);
  }
  incident_id open_incident() {
    const follow_transition follow{shop.id, stored(shop.id).standing.version,
                                   make_id<incident_id>(), make_id<incident_update_id>()};
    BOOST_REQUIRE(propose(follow).has_value());
    return follow.incident;
  }
  [[nodiscard]] size_t rows_of_notifications() const {
    size_t count = 0;
    for (auto one = storage::table_of<channel_spec>; one <= storage::table::subscribers;
         one = storage::table(static_cast<int>(one) + 1))
      count += rows_in(one);
    return count;
  }
};

/// Whether the last that a provider read about the monitor is that it is down.
bool believes_down(const provider& reader, const std::string& name) {
  bool is_down = false;
  for (const auto& one : reader.got) {
    const auto words = one.title + '\n' + one.text;
    if (has(words, name + " is "))
      is_down = has(words, name + " is down") || has(words, name + " is unstable");
  }
  return is_down;
}

}  // namespace

BOOST_FIXTURE_TEST_CASE(without_channels_nothing_is_written_and_the_first_hears_what_is_down,
                        shop_cluster) {
  for (int i = 0; i < 300; ++i)
    add_monitor();
  const auto last = add_monitor("last");
  set(last, down, 1min);
  change(last.id, &monitor_spec::name, "Last");
  BOOST_TEST(rows_of_notifications() == 0u);
  auto& hook = add_channel("webhook");
  pass(1s);
  BOOST_TEST(hook.got.at(0).title == "Last is down");
}

BOOST_FIXTURE_TEST_CASE(a_ticket_closes_when_its_monitor_is_paused_deleted_or_taken_out_of_the_rule,
                        shop_cluster) {
  auto& pager = add_channel("pagerduty");
  const auto rule = add_rule([](auto&) {});
  set(shop, down, 5s);
  change(shop.id, &monitor_spec::active, false);
  change(shop.id, &monitor_spec::active, true);
  set(shop, down, 5s);
  change(rule, &notification_rule_spec::tags, {"shop"});
  change(shop.id, &monitor_spec::tags, {"shop"});
  BOOST_TEST(edit(delete_monitor{shop.id}).has_value());
  pass(5s);
  BOOST_TEST(pager.story() == "down unwatched down unwatched down unwatched");
  BOOST_TEST(has(pager.got.back().request.body, "resolve"));
}

BOOST_FIXTURE_TEST_CASE(an_outage_shorter_than_the_wait_is_never_told, shop_cluster) {
  auto& hook = add_channel("webhook");
  add_rule([](auto& rule) { rule.wait = 2min; });
  set(shop, down, 119s);
  set(shop, up, 1h);
  BOOST_TEST(hook.story() == "");
  BOOST_TEST(rows_in(storage::table::alerts) == 0u);
  set(shop, down, 121s);
  BOOST_TEST(hook.story() == "down");
}

BOOST_FIXTURE_TEST_CASE(quiet_hours_hold_what_is_not_critical_and_no_end, shop_cluster) {
  auto& hook = add_channel("webhook");
  add_rule(
      [](auto& rule) { rule.quiet_hours = "15 \u2013 7h30", rule.time_zone = "Europe/Paris"; });
  const auto brief = add_monitor("brief");
  const auto vital = add_monitor("vital");
  change(vital.id, &monitor_spec::incident_severity, incident_severity::critical);
  set(shop, down, 2h);
  set(shop, up, 1min);
  set(brief, down, 1min);
  set(brief, up, 1min);
  set(vital, down, 1min);
  set(shop, down);
  pass(*parse_time("2026-12-26T06:29:59Z") - now);
  BOOST_TEST(hook.story() == "down up down");
  pass(1s);
  BOOST_TEST(hook.story() == "down up down down");
}

BOOST_AUTO_TEST_CASE(quiet_hours_end_by_the_clock_on_the_wall_when_that_changes) {
  notification_rule_spec rule;
  rule.name = "night";
  rule.quiet_hours = "22:00-07:00";
  for (const auto& [evening, morning] : {std::pair("2027-03-27T21:00Z", "2027-03-28T05:00Z"),
                                         std::pair("2027-10-30T20:00Z", "2027-10-31T06:00Z")}) {
    auto moment = *parse_time(evening);
    rule.offsets = wall_clock("Europe/Paris").offsets(moment);
    BOOST_TEST(!quiet_until(rule, moment - 1ms).has_value());
    while (const auto end = quiet_until(rule, moment))
      moment = *end;
    BOOST_TEST(rfc3339(moment) == rfc3339(*parse_time(morning)));
  }
  for (const auto* wrong : {"22", "7-7", "25-3", "22:60-7", "10pm-7am", "-"}) {
    rule.quiet_hours = wrong;
    BOOST_TEST(validate(rule).failure().field() == "quiet_hours");
  }
}

BOOST_FIXTURE_TEST_CASE(an_acknowledgement_stops_steps_and_reminders_for_four_hours, shop_cluster) {
  auto& first = add_channel("webhook");
  auto& second = add_channel("slack");
  add_rule([&](auto& rule) { rule.steps = {{10min, {second.id}}}, rule.repeat = 1h; });
  set(shop, down, 1min);
  const auto opened = open_incident();
  BOOST_TEST(propose(acknowledge_alert{first.got.at(0).key}).has_value());
  BOOST_TEST((*find_incident(view(), opened))->acknowledged.has_value());
  pass(239min);
  BOOST_TEST(first.story() + '/' + second.story() == "down acknowledged/");
  pass(2min);
  set(shop, up, 1min);
  BOOST_TEST(first.story() + '/' + second.story() == "down acknowledged reminder up/down up");
  set(shop, down, 1min);
  BOOST_TEST(propose(acknowledge_alert{first.got.at(0).key}).failure().reason() == "not_found");
}

BOOST_FIXTURE_TEST_CASE(acknowledging_the_incident_names_the_person, shop_cluster) {
  auto& chat = add_channel("slack_bot");
  set(shop, down, 1min);
  update_incident seen{open_incident(), {}};
  seen.patch.acknowledged = true;
  BOOST_TEST(edit(seen).has_value());
  pass(1min);
  BOOST_TEST(has(chat.got.at(1).text, "By: admin@example.com"));
  BOOST_TEST(has(chat.got.at(1).request.body, R"("thread_ts":"17.1")"));
}

BOOST_FIXTURE_TEST_CASE(what_people_write_is_one_message_for_each_update, shop_cluster) {
  auto& hook = add_channel("webhook");
  create_incident written{make_id<incident_id>(),         owner.id, {},
                          incident_status::investigating, {},       {}};
  written.spec.title = "Payments fail";
  BOOST_TEST(edit(written).has_value());
  for (const auto status : {incident_status::identified, incident_status::resolved}) {
    pass(5s);
    BOOST_TEST(edit(add_incident_update{make_id<incident_update_id>(), written.id, status,
                                        "It is the bank."})
                   .has_value());
  }
  pass(5s);
  BOOST_TEST(hook.story() == "incident.opened incident.update incident.resolved");
  BOOST_TEST(has(hook.got.at(1).text, "identified\n\nIt is the bank."));
}

BOOST_FIXTURE_TEST_CASE(a_node_that_stays_away_is_told_whatever_the_rules_say, shop_cluster) {
  auto& hook = add_channel("webhook");
  add_rule([](auto& rule) { rule.tags = {"shop"}; });
  notify::node_report seen{{}, {}, {{node, ""}, {node_id(node.value() + 1), ""}}};
  const auto look = [&](std::chrono::seconds lasting) {
    BOOST_TEST(lookout().look_at_nodes(seen).has_value());
    pass(lasting);
  };
  look(29s);
  look(1s);
  BOOST_TEST(hook.story() == "");
  look(5s);
  look(5s);
  BOOST_TEST(hook.got.at(0).title == "Node node-2 needs attention");
  seen.members[node_id(node.value() + 2)];
  look(5s);
  seen.backup = "its latest backup failed";
  look(5s);
  BOOST_TEST(hook.story() == "node.opened node.resolved node.opened");
}

BOOST_FIXTURE_TEST_CASE(for_a_dead_provider_a_message_waits_a_day_and_can_then_be_sent_again,
                        shop_cluster) {
  auto& dead = add_channel("webhook");
  auto& other = add_channel("slack");
  dead.answers(503);
  set(shop, down, 23h);
  BOOST_TEST(other.story() == "down channel.opened");
  BOOST_TEST(messages(notification_state::failed).empty());
  pass(2h);
  const auto failed = messages(notification_state::failed).at(0);
  BOOST_TEST(failed.attempts.size() == attempts_kept);
  dead.answer = {};
  BOOST_TEST(edit(retry_notification{failed.id}).has_value());
  pass(1min);
  BOOST_TEST(dead.got.at(0).request.body == dead.tried.at(0).request.body);
  BOOST_TEST(other.story() == "down channel.opened channel.resolved");
  set(shop, up, 1min);
  BOOST_TEST(edit(retry_notification{failed.id}).failure().reason() == "notification_outdated");
  BOOST_TEST(refusal(acting(add_user(role::editor)), retry_notification{failed.id}) == "not_owner");
}

BOOST_FIXTURE_TEST_CASE(a_message_that_always_fails_holds_back_no_other, shop_cluster) {
  auto& hook = add_channel("webhook");
  hook.answer = [](const arrival& one) {
    return has(one.title, "Shop") ? std::optional(provider_answer{500}) : std::nullopt;
  };
  set(shop, down, 5min);
  set(add_monitor(), down, 30s);
  BOOST_TEST(hook.story() == "down");
}

BOOST_FIXTURE_TEST_CASE(what_is_refused_goes_again_in_plain_form_and_three_break_the_channel,
                        shop_cluster) {
  auto& chat = add_channel("slack");
  chat.answers(400, "invalid_blocks");
  set(shop, down, 15min);
  BOOST_REQUIRE(chat.tried.size() == 5u);
  BOOST_TEST((has(chat.tried[0].request.body, "|Acknowledge>") &&
              !has(chat.tried[1].request.body, "|Acknowledge>")));
  set(shop, up, 15min);
  BOOST_TEST(stored_channel(chat).spec.broken == "");
  set(shop, down, 15min);
  BOOST_TEST(stored_channel(chat).spec.broken == "invalid_blocks");
}

BOOST_FIXTURE_TEST_CASE(a_404_is_believed_the_second_time_and_a_change_lets_out_what_was_held,
                        shop_cluster) {
  auto& push = add_channel("gotify");
  push.answers(404);
  set(shop, down, 59s);
  BOOST_TEST(stored_channel(push).spec.broken == "");
  pass(2s);
  BOOST_TEST(stored_channel(push).spec.broken == "HTTP 404");
  set(add_monitor("a"), down, 1h);
  set(add_monitor("b"), down, 1h);
  BOOST_TEST(push.tried.size() == 2u + 2h / notify::lane::probe_interval);
  push.answer = {};
  change(push.id, &channel_spec::name, "mended");
  BOOST_TEST(push.story() == "down summary");
}

BOOST_FIXTURE_TEST_CASE(a_chat_that_moved_is_followed, shop_cluster) {
  auto& chat = add_channel("telegram");
  chat.answer = [](const arrival& one) {
    return has(one.request.body, "-1002")
               ? std::nullopt
               : std::optional(provider_answer{
                     400, R"({"ok":false,"parameters":{"migrate_to_chat_id":-1002}})"});
  };
  set(shop, down, 5s);
  BOOST_TEST(chat.story() == "down");
  BOOST_TEST(audit().front().action == "update_channel");
  BOOST_TEST(decode<channel>(audit().front().after)->spec.sealed == "");
}

BOOST_FIXTURE_TEST_CASE(a_recipient_who_must_wait_keeps_nothing_from_the_others, shop_cluster) {
  auto& mail = add_channel("email", {{"to", "grey@a.example, gone@a.example, ana@a.example"}});
  const auto start = now;
  mail.answer = [&](const arrival& one) -> std::optional<provider_answer> {
    if (has(one.request.url, "gone")) return provider_answer{550, "no such user", "", true};
    if (has(one.request.url, "grey") && one.at < start + 5min)
      return provider_answer{450, "", "", true};
    return {};
  };
  set(shop, down, 20min);
  BOOST_TEST((mail.got.at(0).at == start));
  BOOST_TEST(std::ranges::count_if(
                 mail.tried, [](const auto& one) { return has(one.request.url, "ana"); }) == 1);
  BOOST_TEST(mail.got.at(1).request.url == "grey@a.example");
  BOOST_TEST(messages(notification_state::accepted).at(0).attempts.back().words ==
             "not for all: no such user");
}

BOOST_FIXTURE_TEST_CASE(a_providers_rate_is_kept, shop_cluster) {
  auto& pager = add_channel("opsgenie");
  for (int i = 0; i < 30; ++i)
    set(add_monitor(), down);
  pass(10s);
  BOOST_TEST(pager.got.size() == 20u);
}

BOOST_FIXTURE_TEST_CASE(who_forgets_is_told_again_without_filling_the_log, shop_cluster) {
  auto& forgetful = add_channel("alertmanager");
  set(shop, down, 5min);
  set(shop, up, 5min);
  BOOST_TEST(forgetful.story() == "down refresh refresh up");
  BOOST_TEST(rows_in(storage::table::notifications) == 2u);
}

BOOST_FIXTURE_TEST_CASE(rules_name_only_the_accounts_own_and_keep_their_channels, shop_cluster) {
  auto& hook = add_channel("webhook");
  const auto stranger = add_user(role::editor);
  create_notification_rule theirs{
      make_id<strong_id<notification_rule_spec>>(), stranger.account, {}};
  theirs.spec.name = "theirs";
  theirs.spec.steps = {{1s, {hook.id}}};
  BOOST_TEST(refusal(acting(stranger), theirs) == "not_owner");
  const auto rule = add_rule([&](auto& spec) { spec.channels = {hook.id}; });
  BOOST_TEST(edit(delete_channel{hook.id}).failure().reason() == "channel_in_use");
  hook.answers(500);
  set(shop, down, 1min);
  BOOST_TEST(edit(delete_notification_rule{rule}).has_value());
  BOOST_TEST(edit(delete_channel{hook.id}).has_value());
  pass(std::chrono::days(31));
  BOOST_TEST(rows_of_notifications() == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_deleted_account_leaves_nothing_and_is_told_nothing, shop_cluster) {
  auto& hook = add_channel("webhook");
  add_channel("slack").answers(500);
  add_rule([](auto&) {});
  set(shop, down, 1min);
  for (const auto& [name, value] : rows.rows())
    BOOST_TEST((name == storage::live_generation_key ||
                storage::check_row(name.substr(1), value).has_value()));
  BOOST_TEST(refusal(acting(add_user(role::admin)), delete_user{administrator.id}) == "");
  pass(25h);
  BOOST_TEST(hook.story() == "down");
  BOOST_TEST(rows_of_notifications() == 0u);
}

BOOST_AUTO_TEST_CASE(whatever_happens_readers_believe_the_truth_in_the_end) {
  const auto first = number_from("SIM_SEED").value_or(std::random_device()());
  for (auto seed = first; seed < first + number_from("STATUSHIVE_SEEDS").value_or(12); ++seed) {
    BOOST_TEST_INFO_SCOPE("replay with SIM_SEED=" << seed);
    dice luck(seed);
    notifying_cluster at(luck.one_of({1u, 3u}));
    const std::array readers{&at.add_channel("webhook"), &at.add_channel("slack"),
                             &at.add_channel("gotify")};
    const auto rule = at.add_rule([&](auto& spec) { spec.wait = luck.one_of({0s, 0s, 20s}); });
    const std::array all{at.add_monitor("m1"), at.add_monitor("m2"), at.add_monitor("m3"),
                         at.add_monitor("m4"), at.add_monitor("m5")};
    const auto is_down = [&](const monitor& one) {
      return at.stored(one.id).standing.state == down;
    };
    const auto narrow = [&](std::vector<monitor_id> to) {
      update_notification_rule update{rule, {}};
      update.patch[&notification_rule_spec::monitors] = std::move(to);
      BOOST_TEST(at.edit(update).has_value());
    };
    for (int step = 0; step < 50; ++step) {
      const auto& one = luck.one_of(all);
      if (luck.chance(70)) at.set(one, is_down(one) ? up : down);
      if (luck.chance(10)) luck.one_of(readers)->answers(luck.one_of<uint16_t>({0, 429, 500}));
      if (luck.chance(20)) luck.one_of(readers)->answer = {};
      if (luck.chance(15)) at.dies_after = static_cast<int>(luck.below(8));
      if (luck.chance(8)) narrow(luck.chance(30) ? std::vector{one.id} : std::vector<monitor_id>());
      at.pass(luck.one_of({0s, 1s, 5s, 40s}));
    }
    narrow({});
    for (auto* reader : readers)
      reader->answer = {};
    at.pass(1h);
    BOOST_TEST(at.rows_in(storage::table::outbox) == 0u);
    for (const auto* reader : readers) {
      for (const auto& one : all)
        BOOST_TEST(believes_down(*reader, one.spec.name) == is_down(one),
                   one.spec.name << ": " << reader->story());
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()
