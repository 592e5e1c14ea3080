#include <boost/test/unit_test.hpp>

#include "notifying_cluster.hpp"

BOOST_AUTO_TEST_SUITE(repeats_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;
using enum monitor_state;
using channels::provider_answer;

namespace {

struct repeating_cluster : notifying_cluster {
  monitor shop = add_monitor("Shop");
  timestamp start = now;

  /// When the provider was tried, in seconds after the start: `0 10 130`.
  [[nodiscard]] std::string times_of(const provider& to) const {
    std::string all;
    for (const auto& one : to.tried)
      all += (all.empty() ? "" : " ") + std::to_string((one.at - start) / 1s);
    return all;
  }
  /// In steps of a second, so that times are exact.
  void pass_minutes(int count) {
    for (int i = 0; i < count; ++i)
      pass(1min);
  }
};

}  // namespace

BOOST_AUTO_TEST_CASE(an_alert_outlasts_trouble_that_a_gateway_reports_as_the_messages_fault) {
  const std::pair<const char*, uint16_t> gateways[] = {
      {"signal", 400}, {"apprise", 424}, {"webhook", 422}, {"home_assistant", 400}};
  for (const auto& [type, status] : gateways) {
    repeating_cluster at;
    auto& gateway = at.add_channel(type);
    gateway.answers(status, "the service behind me is away");
    at.set(at.shop, down, 8s);
    gateway.answer = {};
    at.pass(3s);
    BOOST_TEST(gateway.story() == "down", type);
  }
}

BOOST_FIXTURE_TEST_CASE(a_refused_message_is_tried_five_times_with_growing_pauses,
                        repeating_cluster) {
  auto& hook = add_channel("webhook");
  hook.answers(400);
  set(shop, down);
  pass_minutes(30);
  BOOST_TEST(times_of(hook) == "0 0 10 70 670");
  BOOST_TEST(messages(notification_state::failed).size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_message_that_may_have_arrived_is_repeated_three_times) {
  for (const auto* type : {"email", "slack", "twilio"}) {
    BOOST_TEST_INFO_SCOPE(type);
    repeating_cluster at;
    auto& to = at.add_channel(type);
    to.loses_answers = true;
    to.answers(0, "timed out");
    at.set(at.shop, down);
    at.pass_minutes(40);
    at.pass(23h);
    BOOST_TEST(at.times_of(to) == "0 10 130 1930");
    BOOST_TEST(at.messages(notification_state::failed).size() == 1u);
  }
}

BOOST_FIXTURE_TEST_CASE(a_receiver_that_merges_repeats_is_tried_until_it_answers,
                        repeating_cluster) {
  auto& pager = add_channel("pagerduty");
  pager.loses_answers = true;
  pager.answers(0, "timed out");
  set(shop, down, 2h);
  pager.answer = {};
  pass(31s);
  BOOST_TEST(pager.story() == "down");
}

BOOST_FIXTURE_TEST_CASE(attempts_that_never_left_do_not_use_up_the_repeats, repeating_cluster) {
  auto& mail = add_channel("email");
  mail.answers(0, "Connection refused");
  set(shop, down, 1h);
  mail.loses_answers = true;
  pass(35s);
  mail.answer = {};
  pass(3min);
  BOOST_TEST(mail.story() == "down");
}

BOOST_FIXTURE_TEST_CASE(a_recipient_whose_mail_is_never_confirmed_keeps_nothing_from_the_others,
                        repeating_cluster) {
  auto& mail = add_channel("email", {{"to", "slow@a.example, ana@a.example"}});
  mail.loses_answers = true;
  mail.answer = [](const arrival& one) {
    return has(one.request.url, "slow") ? std::optional(provider_answer{0, "timed out"})
                                        : std::nullopt;
  };
  set(shop, down, 2h);
  BOOST_TEST((mail.got.at(0).at == start));
  BOOST_TEST(mail.tried.size() == 5u);
}

BOOST_FIXTURE_TEST_CASE(a_failed_look_up_of_a_room_is_repeated_before_the_message_goes,
                        repeating_cluster) {
  auto& chat = add_channel("matrix", {{"room", "#ops:a.example"}});
  chat.answer = [&](const arrival& one) -> std::optional<provider_answer> {
    if (one.request.method != "GET") return {};
    if (chat.tried.size() == 1) return provider_answer{502};
    return provider_answer{200, R"({"room_id":"!found:a.example"})"};
  };
  set(shop, down, 5s);
  BOOST_TEST(chat.tried.size() == 3u);
  BOOST_TEST(has(chat.got.at(0).request.url, "%21found"));
}

BOOST_AUTO_TEST_SUITE_END()
