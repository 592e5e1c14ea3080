// What messages say, how they look and how loud they are, whatever the provider.

#include <random>

#include <boost/test/unit_test.hpp>

#include "actors/channels/mail.hpp"
#include "actors/channels/message_template.hpp"
#include "proto/vocabulary/text.hpp"
#include "sample_message.hpp"
#include "tests/support/dice.hpp"

BOOST_AUTO_TEST_SUITE(messages_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;
using enum notification_kind;

BOOST_AUTO_TEST_CASE(only_what_needs_somebody_is_loud) {
  const std::pair<notification_kind, std::string> rows[] = {
      {down, "5 9 critical"},     {unstable, "5 9 critical"}, {reminder, "5 9 critical"},
      {update, "3 4 active"},     {up, "2 2 passive"},        {acknowledged, "2 2 passive"},
      {unwatched, "2 2 passive"}, {test, "3 4 active"}};
  for (const auto& [kind, wanted] : rows) {
    std::string found;
    for (const auto* type : {"ntfy", "gotify", "bark"}) {
      sample_message one(type, {}, kind);
      one.facts().severity = incident_severity::critical;
      found += (found.empty() ? "" : " ") + one.at("/priority") + one.at("/level");
    }
    BOOST_TEST(found == wanted, name_of(kind) << ": " << found);
  }
  BOOST_TEST(sample_message("telegram", {}, acknowledged).at("/disable_notification") == "true");
  BOOST_TEST(sample_message("telegram", {}, reminder).at("/disable_notification") == "");
}

BOOST_AUTO_TEST_CASE(a_channel_has_its_own_priority_and_sound_for_alerts_and_recoveries) {
  const boost::json::object own{{"priority", "critical"},
                                {"recovery_priority", "high"},
                                {"sound", "alarm"},
                                {"recovery_sound", "chime"}};
  const auto heard = [&](notification_kind kind) {
    const sample_message one("bark", own, kind);
    return one.at("/level") + ' ' + one.at("/sound");
  };
  BOOST_TEST(heard(down) == "critical alarm");
  BOOST_TEST(heard(up) == "timeSensitive chime");
  BOOST_TEST(heard(acknowledged) == "passive ");
  BOOST_TEST(sample_message("opsgenie", {{"priority", "critical"}}).at("/priority") == "P1");
}

BOOST_AUTO_TEST_CASE(only_a_recovery_is_green_and_a_reminder_is_as_red_as_its_outage) {
  const auto color = [](notification_kind kind) {
    return sample_message("mattermost", {}, kind).at("/attachments/0/color");
  };
  BOOST_TEST(color(up) == "#12b76a");
  BOOST_TEST(color(unwatched) == "#667085");
  BOOST_TEST(color(down) == "#d92d20");
  BOOST_TEST(color(reminder) == "#d92d20");
  BOOST_TEST(color(acknowledged) == "#2e90fa");
  BOOST_TEST(sample_message("discord", {}, reminder).at("/embeds/0/color") == "14232864");
  BOOST_TEST(sample_message("ntfy", {}, reminder).at("/tags/0") == "rotating_light");
  BOOST_TEST(sample_message("apprise", {}, unwatched).at("/type") == "info");
  BOOST_TEST(sample_message("pagerduty", {}, unwatched).at("/event_action") == "resolve");
}

BOOST_AUTO_TEST_CASE(a_late_outage_is_news_with_its_start_and_end) {
  for (const auto kind : {up, down}) {
    sample_message late("webhook", {}, kind);
    late.facts().is_late = true;
    late.facts().until = late.facts().since + 3min;
    BOOST_TEST(late.value("title") == "Shop was down for 3 min, and is up again");
    BOOST_TEST(late.value("text").starts_with(
        "From: 2026-12-25 13:02 UTC\nUntil: 2026-12-25 13:05 UTC\nReason: Status 503"));
    BOOST_TEST(late.value("loudness") + ' ' + late.value("tone") == "normal warning");
    BOOST_TEST(late.value("ack") == "");
    BOOST_TEST(late.at("/data/late") == "true");
  }
}

BOOST_AUTO_TEST_CASE(the_end_of_a_certificates_alert_says_what_became_of_the_certificate) {
  const auto ending = [](notification_kind kind, std::chrono::hours left) {
    sample_message one("alertmanager", {}, kind);
    one.facts().topic = alert_topic::certificate;
    one.facts().until = one.what.message.created_at + left;
    BOOST_TEST(one.at("/0/endsAt") == "2026-12-25T13:07:00.000Z");
    return one.value("title") + ", " + one.value("tone");
  };
  BOOST_TEST(ending(up, 100h) == "The certificate of Shop was renewed, recovery");
  BOOST_TEST(ending(unwatched, 0h) == "The certificate of Shop has expired, outage");
  BOOST_TEST(ending(unwatched, 100h) == "The certificate of Shop is no longer checked, info");
}

BOOST_AUTO_TEST_CASE(a_summary_names_its_first_sites) {
  sample_message few("ntfy");
  few.summarise({2, 0, 0, 3, {}}, down, {"Blog", "Wiki"});
  BOOST_TEST(few.value("title") == "2 more down (Blog, Wiki)");
  sample_message many("ntfy");
  many.summarise({0, 4, 0, 0, {}}, up, {"a", "b", "c", "d"});
  BOOST_TEST(many.value("title") == "All 4 are up again (a, b, c, …)");
  BOOST_TEST(many.at("/priority") == "2");
}

BOOST_AUTO_TEST_CASE(the_plain_form_keeps_the_text_and_the_link) {
  for (const auto& [name, type] : built_in()) {
    if (type.manner.sends_mail || name == "pagerduty") continue;
    sample_message one(name);
    one.is_plain = true;
    BOOST_TEST(has(one.body(), "503"), name);
    BOOST_TEST(has(one.body(), "status.example"), name);
  }
  sample_message slack("slack");
  slack.is_plain = true;
  BOOST_TEST(slack.at("/attachments/0/blocks/1") == "");
}

BOOST_AUTO_TEST_CASE(a_hidden_target_is_in_no_request) {
  for (const auto& [name, type] : built_in()) {
    sample_message one(name, {{"hide_target", true}, {"text_template", "{text} {monitor.url}"}});
    one.facts().reason = failure_reason::dns_nxdomain;
    one.facts().detail = "my-shop.example.com does not exist";
    BOOST_TEST(!has(boost::json::serialize(one.values()), "my-shop"), name);
    BOOST_TEST(has(one.value("text"), "Reason: "), name);
    one.summarise({1, 0, 0, 1, {}}, down, {"Blog"});
    one.facts().target.clear();
    BOOST_TEST(!has(boost::json::serialize(one.values()), "my-shop"), name);
  }
  BOOST_TEST(has(sample_message("ntfy", {{"hide_target", true}}).value("text"), "Status 503"));
}

BOOST_AUTO_TEST_CASE(templates_have_tags_and_description_and_are_escaped_for_the_provider) {
  const boost::json::object own{{"title_template", "<{monitor.tags}> {monitor.name} is {state}"},
                                {"text_template", R"({ monitor.description |cut:9}\n\{{reason}})"}};
  sample_message chat("telegram", own);
  chat.facts().tags = {"eu", "shop"};
  chat.facts().description = "<b>{link} is here";
  BOOST_TEST(chat.at("/text") ==
             "🔴 <b>&lt;eu, shop&gt; Shop is down</b>\n&lt;b&gt;{link…\n{Status 503}\n");
  BOOST_TEST(has(
      channels::mail_for(sample_message("email", own, up).values(), "a@a.example", "b@a.example"),
      "\r\nSubject: <> Shop is up\r\n"));
}

BOOST_AUTO_TEST_CASE(a_template_cannot_disguise_a_test_or_a_summary_or_leave_nothing) {
  const boost::json::object own{{"title_template", "{monitor.name} is DOWN"},
                                {"text_template", "{monitor.description}"}};
  BOOST_TEST(sample_message("ntfy", own, test).value("title") == "[test] Shop is DOWN");
  sample_message one("ntfy", own);
  BOOST_TEST(has(one.value("text"), "Reason: Status 503"));
  one.summarise({1, 0, 0, 2, {}}, down, {"Blog"});
  BOOST_TEST(one.value("title") == "1 more down (Blog)");
}

BOOST_AUTO_TEST_CASE(any_template_is_refused_with_a_position_or_gives_text) {
  const auto seed = std::random_device()();
  BOOST_TEST_MESSAGE("seed " << seed);
  dice luck(seed);
  size_t accepted = 0;
  for (int round = 0; round < 2000; ++round) {
    std::string text = "a";
    for (auto left = luck.below(8); left > 0; --left)
      text += luck.one_of({"{title}", "{title", "{", "}", "|cut:2", "|line", "\\", "é", "\n", "n"});
    const auto mistake = channels::mistake_in_template(text);
    const auto made = channels::filled_template(text, {{"title", "😀\xff{title}"}});
    accepted += mistake ? 0U : 1U;
    BOOST_TEST((mistake ? has(*mistake, " at character ") && is_utf8(*mistake) && made.empty()
                        : made.starts_with('a') && is_utf8(made)),
               text);
  }
  BOOST_TEST(accepted > 200U);
}

BOOST_AUTO_TEST_CASE(a_mail_has_the_senders_name_and_a_link_to_the_monitor) {
  const auto mail = [](const char* from) {
    return channels::mail_for(sample_message("email", {{"from", from}}).values(), "s@a.example",
                              "t@a.example");
  };
  BOOST_TEST(mail("s@a.example").starts_with("From: s@a.example\r\n"));
  BOOST_TEST(
      mail(R"("Acme, Inc." <s@a.example>)").starts_with("From: \"Acme, Inc.\" <s@a.example>\r\n"));
  BOOST_TEST(mail(R"(A"\B <s@a.example>)").starts_with(R"(From: "A\"\\B" <s@a.example>)"));
  BOOST_TEST(
      mail("Café <s@a.example>").starts_with("From: =?utf-8?b?Q2Fmw6k=?=\r\n <s@a.example>\r\n"));
  BOOST_TEST(has(mail_part(mail("s@a.example")), "https://status.example/monitors/02000000-"));
}

BOOST_AUTO_TEST_SUITE_END()
