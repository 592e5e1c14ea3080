#include <boost/test/unit_test.hpp>

#include "notifying_cluster.hpp"

BOOST_AUTO_TEST_SUITE(answers_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_CASE(answers_that_providers_document_have_their_outcomes) {
  const std::tuple<const char*, uint16_t, const char*, const char*> rows[] = {
      {"slack", 200, "delivered", "ok"},
      {"slack", 200, "refused", "<html>login</html>"},
      {"slack", 200, "delivered", R"({"ok":true})"},
      {"slack", 200, "delivered", ""},
      {"slack", 200, "refused", R"({"ok":false,"error":"invalid_workflow_input"})"},
      {"slack", 400, "refused", "no_teams_today"},
      {"mattermost", 200, "delivered", R"({"status":"OK"})"},
      {"mattermost", 200, "refused", "<!doctype html>"},
      {"pushover", 400, "gone",
       R"({"user":"invalid","errors":["user identifier is not a valid user, group, or subscribed user key"],"status":0})"},
      {"pushover", 400, "gone",
       R"({"errors":["application token is invalid, see https://pushover.net/api"],"status":0})"},
      {"telegram", 400, "gone",
       R"({"ok":false,"description":"Bad Request: message thread not found"})"},
      {"vonage", 200, "refused", R"({"messages":[{"status":"99","error-text":"2 parts"}]})"},
      {"slack", 404, "gone", "no_service"},
      {"slack", 400, "refused", "invalid_payload"},
      {"slack", 400, "gone", "invalid_token"},
      {"slack", 429, "later", R"({"retry_after":1,"ok":false,"error":"rate_limited"})"},
      {"slack_bot", 200, "delivered", R"({"ok":true,"ts":"17.1","channel":"C1"})"},
      {"slack_bot", 200, "gone", R"({"ok":false,"error":"channel_not_found"})"},
      {"slack_bot", 200, "later", R"({"ok":false,"error":"internal_error"})"},
      {"slack_bot", 200, "refused", R"({"ok":false,"error":"invalid_blocks"})"},
      {"discord", 200, "delivered", R"({"id":"1"})"},
      {"discord", 204, "delivered", ""},
      {"discord", 429, "later",
       R"({"message":"You are being rate limited.","retry_after":64.57,"global":false})"},
      {"discord", 404, "gone", R"({"message":"Unknown Webhook","code":10015})"},
      {"telegram", 200, "delivered", R"({"ok":true,"result":{"message_id":7}})"},
      {"telegram", 429, "later",
       R"({"ok":false,"error_code":429,"description":"Too Many Requests: retry after 8","parameters":{"retry_after":8}})"},
      {"telegram", 400, "moved",
       R"({"ok":false,"error_code":400,"description":"Bad Request: group chat was upgraded to a supergroup chat","parameters":{"migrate_to_chat_id":-1002}})"},
      {"telegram", 403, "gone",
       R"({"ok":false,"error_code":403,"description":"Forbidden: bot was blocked by the user"})"},
      {"telegram", 400, "gone",
       R"({"ok":false,"error_code":400,"description":"Bad Request: chat not found"})"},
      {"telegram", 400, "refused",
       R"({"ok":false,"error_code":400,"description":"Bad Request: can't parse entities"})"},
      {"teams", 202, "delivered", ""},
      {"google_chat", 429, "later",
       R"({"error":{"code":429,"message":"Resource exhausted","status":"RESOURCE_EXHAUSTED"}})"},
      {"rocket_chat", 200, "refused", R"({"success":false,"error":"x"})"},
      {"matrix", 429, "later",
       R"({"errcode":"M_LIMIT_EXCEEDED","error":"Too many","retry_after_ms":2500})"},
      {"matrix", 401, "gone", R"({"errcode":"M_UNKNOWN_TOKEN","error":"x"})"},
      {"zulip", 200, "delivered", R"({"result":"success","msg":"","id":1})"},
      {"pushover", 200, "delivered", R"({"status":1,"request":"x"})"},
      {"pushover", 400, "gone",
       R"({"user":"invalid","errors":["user identifier is invalid"],"status":0})"},
      {"pagerduty", 202, "delivered", R"({"status":"success","dedup_key":"a"})"},
      {"pagerduty", 400, "refused",
       R"({"status":"invalid event","message":"Event object is invalid","errors":["x"]})"},
      {"pagerduty", 429, "later", ""},
      {"vonage", 200, "delivered", R"({"messages":[{"status":"0"}]})"},
      {"vonage", 200, "later", R"({"messages":[{"status":"1","error-text":"Throttled"}]})"},
      {"vonage", 200, "gone", R"({"messages":[{"status":"4","error-text":"Bad Credentials"}]})"},
      {"twilio", 201, "delivered", R"({"sid":"SM1","status":"queued"})"},
      {"twilio", 400, "gone", R"({"code":21211,"message":"Invalid To","status":400})"},
      {"twilio", 429, "later", R"({"code":20429})"},
      {"whatsapp", 400, "later", R"({"error":{"code":130429,"message":"Rate limit hit"}})"},
      {"whatsapp", 401, "gone", R"({"error":{"code":190,"message":"token expired"}})"},
      {"bark", 200, "delivered", R"({"code":200,"message":"success"})"},
      {"bark", 400, "gone", R"({"code":400,"message":"failed to get device token: x"})"},
      {"apprise", 204, "gone", ""},
      {"apprise", 424, "refused", R"({"error":"x"})"},
      {"apprise", 200, "delivered", ""},
      {"splunk_on_call", 200, "delivered", R"({"result":"success","entity_id":"a"})"},
      {"opsgenie", 202, "delivered", R"({"result":"Request will be processed"})"},
      {"webhook", 410, "gone", ""},
      {"webhook", 302, "refused", ""},
      {"webhook", 503, "later", ""},
      {"home_assistant", 200, "delivered", "[]"},
  };
  for (const auto& [type, status, outcome, body] : rows)
    BOOST_TEST(name_of(judge(built_in().at(type), {status, body}, {}).outcome) == outcome,
               type << ' ' << status << ' ' << body);
}

BOOST_AUTO_TEST_CASE(a_gateway_that_reports_its_own_trouble_as_4xx_is_asked_again) {
  BOOST_TEST(!judge(built_in().at("apprise"), {424, R"({"error":"x"})"}, {}).is_sure);
  BOOST_TEST(!judge(built_in().at("signal"), {400, R"({"error":"Connection lost"})"}, {}).is_sure);
}

BOOST_AUTO_TEST_CASE(a_wait_is_seconds_or_any_form_of_a_date_and_between_a_second_and_an_hour) {
  const auto wait = [](const char* header, const char* type = "webhook", const char* body = "") {
    return judge(built_in().at(type), {429, body, header}, *parse_time("2026-12-23T04:59:00Z"))
        .wait.value_or(0ms)
        .count();
  };
  for (const auto* minute : {"60", "Wed, 23 Dec 2026 05:00:00 GMT",
                             "Wednesday, 23-Dec-26 05:00:00 GMT", "Wed Dec 23 05:00:00 2026"})
    BOOST_TEST(wait(minute) == 60'000, minute);
  BOOST_TEST(wait("Tue, 22 Dec 2026 05:00:00 GMT") == 1000);
  BOOST_TEST(wait("99999999999999999999") == 3'600'000);
  BOOST_TEST(wait("soon") + wait("nan") + wait("") == 0);
  BOOST_TEST(wait("65", "discord", R"({"retry_after":64.57})") == 64'570);
  BOOST_TEST(wait("", "matrix", R"({"retry_after_ms":2500})") == 2500);
}

BOOST_AUTO_TEST_CASE(a_mail_server_that_refuses_login_or_sender_refuses_the_channel) {
  const auto outcome = [](uint16_t status, bool is_about_recipient) {
    return name_of(channels::judge_mail({status, "", "", is_about_recipient}).outcome);
  };
  BOOST_TEST(outcome(250, true) == "delivered");
  BOOST_TEST(outcome(450, true) == "later");
  BOOST_TEST(outcome(0, false) == "later");
  BOOST_TEST(outcome(535, false) == "gone");
  BOOST_TEST(outcome(550, false) == "gone");
  BOOST_TEST(outcome(550, true) == "refused");
}

BOOST_AUTO_TEST_SUITE_END()
