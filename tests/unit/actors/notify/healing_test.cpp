#include <boost/test/unit_test.hpp>

#include "notifying_cluster.hpp"

BOOST_AUTO_TEST_SUITE(healing_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;
using enum monitor_state;
using channels::provider_answer;

namespace {

constexpr auto next_probe = notify::lane::probe_interval + 5s;

struct healing_cluster : notifying_cluster {
  monitor shop = add_monitor("Shop");

  [[nodiscard]] bool is_broken(const provider& which) const {
    return !stored_channel(which).spec.broken.empty();
  }
  [[nodiscard]] std::optional<delivery_attempt> last_failure(const provider& of) const {
    return find_channel_state(view(), of.id)->value().last_failure;
  }
  /// Three outages, each of which the provider refuses until the repeats are used up.
  void break_by_refusals(const provider& which) {
    for (const auto* name : {"odd 1", "odd 2", "odd 3"})
      set(add_monitor(name), down, 12min);
    BOOST_REQUIRE(is_broken(which));
  }
};

}  // namespace

BOOST_AUTO_TEST_CASE(whatever_answer_broke_a_channel_it_heals_when_the_receiver_is_back) {
  const std::pair<const char*, provider_answer> ways_in[] = {
      {"gotify", {404, "404 page not found"}},
      {"gotify", {401, "Unauthorized"}},
      {"webhook", {403, "Forbidden"}},
      {"webhook", {410, ""}},
      {"email", {535, "535 5.7.8 Authentication failed"}},
      {"email", {550, "550 5.7.1 Sender rejected"}},
      {"slack_bot", {200, R"({"ok":false,"error":"not_in_channel"})"}},
      {"vonage", {200, R"({"messages":[{"status":"9","error-text":"Quota Exceeded"}]})"}}};
  for (const auto& [type, answer] : ways_in) {
    BOOST_TEST_INFO_SCOPE(type << ' ' << answer.status);
    healing_cluster at;
    auto& to = at.add_channel(type);
    to.answers(answer.status, answer.body);
    at.set(at.shop, down, 10min);
    BOOST_TEST(at.is_broken(to));
    to.answer = {};
    at.pass(next_probe);
    BOOST_TEST(to.story() == "down");
    BOOST_TEST(!at.is_broken(to));
  }
}

BOOST_FIXTURE_TEST_CASE(the_other_channels_hear_that_it_works_again, healing_cluster) {
  auto& push = add_channel("gotify");
  auto& other = add_channel("webhook");
  push.answers(404);
  set(shop, down, 30min);
  push.answer = {};
  pass(next_probe);
  BOOST_TEST(other.story() == "down channel.opened channel.resolved");
}

BOOST_FIXTURE_TEST_CASE(restarts_do_not_make_probes_more_frequent, healing_cluster) {
  auto& hook = add_channel("webhook");
  hook.answers(410);
  set(shop, down, 0s);
  for (int minute = 0; minute < 10; ++minute) {
    restart_all(0s);
    pass(1min);
  }
  BOOST_TEST(hook.tried.size() == 4u);
}

BOOST_FIXTURE_TEST_CASE(an_end_that_was_gathered_while_it_was_broken_is_the_probe,
                        healing_cluster) {
  auto& push = add_channel("gotify");
  push.answers(404);
  set(shop, down, 2min);
  set(shop, up, 10min);
  push.answer = {};
  pass(next_probe);
  BOOST_TEST(push.story() == "up");
  BOOST_TEST(!is_broken(push));
}

BOOST_FIXTURE_TEST_CASE(with_nothing_left_to_probe_with_the_next_alert_goes_at_once,
                        healing_cluster) {
  auto& push = add_channel("gotify");
  push.answers(404);
  set(shop, down, 30h);
  BOOST_TEST(messages(notification_state::waiting).empty());
  push.answer = {};
  set(add_monitor("Blog"), down, 0s);
  BOOST_TEST(push.got.at(0).title == "Blog is down");
  BOOST_TEST(!is_broken(push));
}

BOOST_FIXTURE_TEST_CASE(the_message_whose_refusal_broke_the_channel_heals_it, healing_cluster) {
  auto& chat = add_channel("slack");
  chat.answers(400, "service trouble");
  break_by_refusals(chat);
  pass(15h);
  chat.answer = {};
  pass(next_probe);
  BOOST_TEST(chat.got.at(0).title == "odd 3 is down");
  BOOST_TEST(!is_broken(chat));
}

BOOST_FIXTURE_TEST_CASE(a_message_that_is_always_refused_does_not_keep_the_channel_broken,
                        healing_cluster) {
  auto& chat = add_channel("slack");
  chat.answer = [](const arrival& one) {
    return has(one.title, "odd") ? std::optional(provider_answer{400, "no"}) : std::nullopt;
  };
  break_by_refusals(chat);
  set(shop, down);
  set(add_monitor("Blog"), down, next_probe);
  BOOST_TEST(chat.story() == "summary");
  BOOST_TEST(!is_broken(chat));
  BOOST_TEST(messages(notification_state::waiting).empty());
}

BOOST_FIXTURE_TEST_CASE(a_probe_never_lets_an_end_arrive_after_the_next_beginning,
                        healing_cluster) {
  auto& chat = add_channel("slack");
  set(shop, down, 5min);
  chat.answers(400, "service trouble");
  break_by_refusals(chat);
  set(shop, up, 4min);
  set(add_monitor("Blog"), down);
  set(shop, down, 4min);
  chat.answer = {};
  pass(30min);
  BOOST_TEST((has(chat.story(), "up") && chat.story().ends_with("summary")), chat.story());
  BOOST_TEST(has(chat.got.back().text, "Shop is down"));
}

BOOST_FIXTURE_TEST_CASE(a_channel_that_broke_before_the_upgrade_heals_after_it, healing_cluster) {
  write_level(reliable_alerts_level - 1);
  auto& push = add_channel("gotify");
  push.answers(404);
  set(shop, down, 2min);
  push.answer = {};
  pass(1h);
  BOOST_TEST(push.tried.size() == 2u);
  write_level(reliable_alerts_level);
  pass(1s);
  BOOST_TEST(push.story() == "down");
}

BOOST_FIXTURE_TEST_CASE(the_last_failure_stays_until_a_success_or_other_settings, healing_cluster) {
  auto& push = add_channel("gotify");
  push.answers(502, "Bad Gateway");
  set(shop, down, 1s);
  BOOST_TEST(last_failure(push).value().words == "Bad Gateway");
  update_channel change{push.id, {}};
  change.patch[&channel_spec::name] = "renamed";
  BOOST_TEST(edit(change).has_value());
  BOOST_TEST(last_failure(push).has_value());
  change.patch[&channel_spec::settings].text = R"({"server":"https://other.example"})";
  BOOST_TEST(edit(change).has_value());
  BOOST_TEST(!last_failure(push).has_value());
  pass(5s);
  BOOST_TEST(last_failure(push).has_value());
  push.answer = {};
  pass(1min);
  BOOST_TEST(!last_failure(push).has_value());
}

BOOST_FIXTURE_TEST_CASE(a_test_counts_as_a_failure_only_with_the_saved_settings, healing_cluster) {
  auto& push = add_channel("gotify");
  push.answers(401);
  auto other = stored_channel(push).spec;
  other.settings.text = R"({"server":"https://other.example"})";
  BOOST_TEST(edit(test_channel{push.id, other}).has_value());
  pass(1s);
  BOOST_TEST(!last_failure(push).has_value());
  BOOST_TEST(edit(test_channel{push.id, stored_channel(push).spec}).has_value());
  pass(1s);
  BOOST_TEST(last_failure(push).value().status == 401);
}

BOOST_AUTO_TEST_SUITE_END()
