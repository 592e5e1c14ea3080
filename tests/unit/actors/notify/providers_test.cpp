// What single providers need. channels.toml names the sources.

#include <boost/test/unit_test.hpp>

#include "actors/channels/answers.hpp"
#include "actors/channels/safe_text.hpp"
#include "actors/channels/sms_text.hpp"
#include "sample_message.hpp"

BOOST_AUTO_TEST_SUITE(providers_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;
using enum notification_kind;

BOOST_AUTO_TEST_CASE(a_link_to_a_host_without_a_dot_is_text_in_telegram_and_discord) {
  for (const std::string server : {"http://localhost:8080", "http://nas", "http://[fd00::1]"}) {
    for (const auto* type : {"telegram", "discord"}) {
      sample_message one(type);
      one.server = server;
      BOOST_TEST(!has(one.body(), "\"url\""), one.body());
      BOOST_TEST((has(one.body(), "Reason") && has(one.body(), server + "/alert/")), one.body());
    }
  }
  BOOST_TEST(sample_message("telegram")
                 .at("/reply_markup/inline_keyboard/0/1/url")
                 .starts_with("https://status.example/monitors/"));
}

BOOST_AUTO_TEST_CASE(a_host_name_and_a_url_get_no_backslashes_in_any_chat) {
  for (const auto* type : {"mattermost", "rocket_chat", "discord"}) {
    for (const bool is_plain : {false, true}) {
      sample_message one(type);
      one.facts().name = "my-shop.example.com (EU)";
      one.is_plain = is_plain;
      BOOST_TEST(!has(one.body(), "\\\\"), one.body());
    }
  }
}

BOOST_AUTO_TEST_CASE(each_field_is_escaped_by_its_own_grammar) {
  using channels::markup;
  const std::string text = "# a_b [x](y) @all <!here>\n- 1 http://a.example/_[";
  BOOST_TEST(fitted(text, markup::discord) ==
             "\\# a\\_b \\[x\\](y) @\u200ball <\u200b!here>\n\\- 1 http://a.example/_\\[");
  BOOST_TEST(fitted(text, markup::mattermost) ==
             "\\# a\\_b \\[x\\](y) @\u200ball <\u200b!here>\n\\- 1 http://a.example/_\\[");
  BOOST_TEST(fitted(text, markup::rocket_chat) ==
             "\\# a\\_b [x]\u200b(y) @\u200ball <\u200b!here>\n\u200b- 1 http://a.example/_[");
  sample_message one("mattermost");
  one.facts().name = "[prod] a_b @all";
  BOOST_TEST(one.at("/attachments/0/title") == "[prod] a_b @\u200ball is down");
  BOOST_TEST(one.at("/attachments/0/fallback") == "[prod] a_b @\u200ball is down");
}

BOOST_AUTO_TEST_CASE(a_mention_rings_for_alerts_alone) {
  const std::array<std::string, 4> rows[] = {
      {"slack", "@here", "/blocks/0/text/text", "<!here>"},
      {"slack_bot", "<@U1>", "/blocks/0/text/text", "<@U1>"},
      {"discord", "<@&7>", "/content", "<@&7>"},
      {"discord", "<@&7>", "/allowed_mentions/parse/1", "roles"},
      {"mattermost", "@channel", "/text", "@channel"},
      {"google_chat", "@all", "/text", "<users/all>"},
      {"matrix", "@room", "/m.mentions/room", "true"},
      {"matrix", "@a:x @b:x", "/m.mentions/user_ids", R"(["@a:x","@b:x"])"},
      {"teams", "a@a.example", "/attachments/0/content/msteams/entities/0/mentioned/id",
       "a@a.example"}};
  for (const auto& [type, mention, pointer, wanted] : rows) {
    BOOST_TEST(sample_message(type, {{"mention", mention}}, reminder).at(pointer) == wanted);
    BOOST_TEST(sample_message(type, {{"mention", mention}}, up).at(pointer) == "");
  }
  BOOST_TEST(sample_message("rocket_chat", {{"mention", "@all"}}).at("/text") ==
             "@all Shop is down");
}

BOOST_AUTO_TEST_CASE(slack_gets_links_in_place_of_buttons_and_a_workflow_gets_flat_variables) {
  BOOST_TEST(
      sample_message("slack").at("/attachments/0/blocks/1/text/text").ends_with("|Acknowledge>"));
  const sample_message workflow("slack", {{"url", "https://hooks.slack.com/triggers/T0/1/abc"}});
  BOOST_TEST(workflow.at("/text").starts_with("Shop is down\nSince: "));
  BOOST_TEST(workflow.at("/attachments") == "");
}

BOOST_AUTO_TEST_CASE(an_outage_has_one_post_in_a_discord_forum) {
  sample_message one("discord", {{"forum", true}});
  BOOST_TEST(one.at("/thread_name") == "Shop is down");
  const auto made = judge(one.type, {200, R"({"id":"8","channel_id":"9"})"}, {});
  one.what.kept.text = boost::json::serialize(made.values);
  BOOST_TEST(one.at("/thread_name") == "");
  BOOST_TEST(one.requests().front().url.ends_with("?thread_id=9&wait=true"));
  sample_message usual("discord");
  usual.what.kept = one.what.kept;
  BOOST_TEST(usual.requests().front().url.ends_with("abc?wait=true"));
  const sample_message thread(
      "discord", {{"url", "https://discord.com/api/webhooks/1/abc?thread_id=4"}, {"forum", true}});
  BOOST_TEST(thread.requests().front().url.ends_with("abc?thread_id=4&wait=true"));
  BOOST_TEST(thread.at("/thread_name") == "");
  BOOST_TEST(has(judge(one.type, {400, R"({"code":220001,"message":"x"})"}, {}).words, "forum"));
}

BOOST_AUTO_TEST_CASE(a_matrix_alias_is_looked_up_and_a_thread_has_its_fallback) {
  sample_message one("matrix", {{"room", "#ops:matrix.example"}});
  const auto lookup = lookup_for(one.type, one.settings).value();
  BOOST_TEST(lookup.method + ' ' + lookup.url + lookup.body ==
             "GET https://matrix.example/_matrix/client/v3/directory/room/%23ops%3Amatrix.example");
  const auto found = [&](uint16_t status, const char* body) {
    const auto verdict = judge_lookup(one.type, {status, body}, {});
    return std::string(name_of(verdict.outcome)) + channels::text_in(verdict.values, "room");
  };
  BOOST_TEST(found(200, R"({"room_id":"!a:x"})") == "delivered!a:x");
  BOOST_TEST(found(200, "<html>") == "refused");
  BOOST_TEST(found(404, R"({"errcode":"M_NOT_FOUND"})") == "gone");
  BOOST_TEST(found(502, "") == "later");
  BOOST_TEST(!lookup_for(one.type, example_settings("matrix")));
  one.what.kept.text = R"({"event":"$e"})";
  BOOST_TEST(one.at("/m.relates_to/m.in_reply_to/event_id") == "$e");
  BOOST_TEST(one.at("/m.relates_to/is_falling_back") == "true");
}

BOOST_AUTO_TEST_CASE(pushover_repeats_an_alarm_only_if_a_later_message_stops_it) {
  sample_message one("pushover");
  one.facts().severity = incident_severity::critical;
  BOOST_TEST(has(one.body(), "priority=2"));
  BOOST_TEST(has(one.body(), "%2C02000000-"));
  one.what.to.only_down = true;
  BOOST_TEST(has(one.body(), "priority=1"));
  one.what.to.only_down = false;
  one.summarise({1, 0, 0, 2, {}}, down, {"Blog"});
  BOOST_TEST(has(one.body(), "priority=1"));
  for (const auto kind : {acknowledged, up, unwatched})
    BOOST_TEST(has(sample_message("pushover", {}, kind).requests().back().url, "by_tag/01000000-"));

  sample_message ends("pushover");
  ends.facts().severity = incident_severity::major;
  ends.summarise({0, 30, 0, 1, {}}, up, std::vector<std::string>(30, "a"));
  ends.what.message.summary->lines.back().facts.severity = incident_severity::critical;
  BOOST_TEST(ends.requests().size() == 11U);
  BOOST_TEST(has(ends.requests().at(1).url, "by_tag/27000000-"));
}

BOOST_FIXTURE_TEST_CASE(alertmanagers_labels_stay_as_they_were_when_the_outage_began,
                        notifying_cluster) {
  auto& manager = add_channel("alertmanager");
  const auto shop = add_monitor("Shop");
  set(shop, monitor_state::down, 10s);
  changes<monitor_spec> patch;
  patch[&monitor_spec::name] = "Store";
  patch[&monitor_spec::incident_severity] = incident_severity::critical;
  BOOST_REQUIRE(edit(update_monitor{shop.id, patch}).has_value());
  pass(3min);
  set(shop, monitor_state::up, 10s);
  BOOST_TEST(manager.story() == "down refresh up");
  BOOST_TEST(manager.got.back().title.starts_with("Store"));
  // These four labels are also what the previous release sends.
  const boost::json::value labels{{"alertname", "StatusHiveMonitor"},
                                  {"monitor", "Shop"},
                                  {"monitor_id", shop.id.str()},
                                  {"severity", "major"}};
  for (const auto& one : manager.got)
    BOOST_TEST((boost::json::parse(one.request.body).at(0).at("labels") == labels));
}

BOOST_AUTO_TEST_CASE(a_test_of_alertmanager_is_information_that_ends_after_a_minute) {
  const sample_message one("alertmanager", {}, test);
  BOOST_TEST(one.at("/0/labels/alertname") + one.at("/0/labels/severity") == "StatusHiveTestinfo");
  BOOST_TEST(one.at("/0/endsAt") == "2026-12-25T13:08:00.000Z");
}

BOOST_AUTO_TEST_CASE(an_sms_uses_the_gsm_alphabet_where_it_suffices) {
  BOOST_TEST(channels::in_gsm_alphabet("Le nœud\u00a0: arrêté, jusqu’à 5 €…").value() ==
             "Le noeud : arreté, jusqu'à 5 €...");
  BOOST_TEST(!channels::in_gsm_alphabet("Łódź"));
  sample_message one("vonage");
  one.what.to.language = page_language::french;
  BOOST_TEST((has(one.body(), "type=text") && has(one.body(), "Depuis%20%3A")), one.body());
  one.facts().name = "東京";
  BOOST_TEST((has(one.body(), "type=unicode") && has(one.body(), "%E6%9D%B1")), one.body());
}

BOOST_AUTO_TEST_CASE(twilio_sends_from_a_name_a_short_code_or_a_messaging_service) {
  BOOST_TEST(has(sample_message("twilio", {{"from", "AcmeStatus"}}).body(), "From=AcmeStatus"));
  BOOST_TEST(has(sample_message("twilio", {{"from", 12345}}).body(), "From=12345"));
  const auto body = sample_message("twilio", {{"from", "MG" + std::string(32, '0')}}).body();
  BOOST_TEST((has(body, "MessagingServiceSid=MG0") && !has(body, "From=")), body);
}

BOOST_AUTO_TEST_CASE(a_webhook_has_a_method_a_form_body_and_a_query) {
  const auto sent = [](const boost::json::object& settings) {
    sample_message one("webhook", settings);
    one.facts().name = "A&B=c";
    auto request = one.requests().front();
    return request.method + ' ' + request.url + ' ' + request.headers["content-type"] + ' ' +
           request.body;
  };
  const auto* const own = R"({"n":"{monitor.name}"})";
  BOOST_TEST(sent({{"method", "put"}, {"body", own}}) ==
             R"(PUT https://ops.example/hook application/json {"n":"A&B=c"})");
  BOOST_TEST(sent({{"format", "form"}, {"body", own}}) ==
             "POST https://ops.example/hook application/x-www-form-urlencoded n=A%26B%3Dc");
  BOOST_TEST(sent({{"method", "GET"}, {"query", own}, {"url", "https://ops.example/?k=1"}}) ==
             "GET https://ops.example/?k=1&n=A%26B%3Dc  ");
  BOOST_TEST(has(sent({{"method", "GET"}}), "/hook?type=monitor.down&"));
  BOOST_TEST(has(sent({{"format", "form"}}), "&title=A%26B%3Dc%20is%20down&"));
}

BOOST_AUTO_TEST_CASE(a_webhooks_payload_has_its_earlier_members_and_the_new_ones) {
  sample_message one("webhook");
  one.facts().tags = {"eu"};
  one.facts().description = "Call Ana";
  const auto data = boost::json::parse(one.body()).at("data").as_object();
  for (const auto* name : {"subject", "thread", "title", "text", "link", "severity", "since",
                           "until", "reason", "detail", "status", "failed_checks"})
    BOOST_TEST(data.contains(name), name);
  BOOST_TEST(one.at("/data/subject/tags") + one.at("/data/subject/description") ==
             R"(["eu"]Call Ana)");
  BOOST_TEST(one.at("/data/subject/link").starts_with("https://status.example/monitors/"));
}

BOOST_AUTO_TEST_CASE(ntfy_logs_in_with_a_password_or_a_token) {
  const auto login = [](const boost::json::object& settings) {
    return sample_message("ntfy", settings).requests().front().headers["authorization"];
  };
  BOOST_TEST(login({{"user", "ana"}, {"password", "pw"}}) == "Basic YW5hOnB3");
  BOOST_TEST(login({{"token", "tk_A"}}) == "Bearer tk_A");
  BOOST_TEST(login({}) == "");
}

BOOST_AUTO_TEST_CASE(telegrams_general_topic_has_no_id_and_home_assistant_replaces_by_id) {
  BOOST_TEST(sample_message("telegram", {{"topic", 1}}).at("/message_thread_id") == "");
  BOOST_TEST(sample_message("telegram", {{"topic", 7}}).at("/message_thread_id") == "7");
  const sample_message home("home_assistant", {{"service", "persistent_notification"}});
  BOOST_TEST(home.at("/data/notification_id") == home.value("thread"));
}

BOOST_AUTO_TEST_SUITE_END()
