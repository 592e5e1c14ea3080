#include <map>

#include <boost/test/unit_test.hpp>

#include "api_fixture.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(incident_api_test)

namespace {

using enum http::method;

constexpr char all[] = "/api/incidents";
const std::string one = std::string(all) + '/' + sample_id;
const std::string updates = one + "/updates";
constexpr char first_monitor[] = "0190a6f0-0000-7000-8000-000000000011";
constexpr char second_monitor[] = "0190a6f0-0000-7000-8000-000000000012";
constexpr char some_template[] = "0190a6f0-0000-7000-8000-000000000013";

std::string quoted(const std::string& text) {
  return '"' + text + '"';
}

incident sample_incident() {
  incident shown;
  shown.id = incident_id::parse(sample_id).value();
  shown.account = account_id::parse("0190a6f0-0000-7000-8000-00000000000b").value();
  shown.spec.title = "API Outage";
  shown.spec.severity = incident_severity::major;
  shown.created_at = shown.started_at = from_ms(1'700'000'000'000);
  shown.updated_at = from_ms(1'700'000'000'123);
  shown.revision = 77;
  return shown;
}

/// With something in every field that may be null.
incident resolved_incident() {
  auto shown = sample_incident();
  shown.spec.page = status_page_id::parse("0190a6f0-0000-7000-8000-000000000014").value();
  shown.spec.monitors = {monitor_id::parse(first_monitor).value(),
                         monitor_id::parse(second_monitor).value()};
  shown.spec.postmortem = "The disk was full.\nNow somebody watches it.";
  shown.source = incident_source::monitor;
  shown.status = incident_status::resolved;
  shown.acknowledged = {user_id::parse("0190a6f0-0000-7000-8000-00000000000a").value(),
                        from_ms(1'700'000'030'000)};
  shown.resolved_at = from_ms(1'700'000'060'000);
  return shown;
}

incident_update sample_update(const char* id, incident_status status, const char* message) {
  incident_update shown;
  shown.id = incident_update_id::parse(id).value();
  shown.incident = incident_id::parse(sample_id).value();
  shown.status = status;
  shown.message = message;
  shown.created_at = from_ms(1'700'000'000'000);
  return shown;
}

BOOST_FIXTURE_TEST_SUITE(incident_api, api_fixture)

BOOST_AUTO_TEST_CASE(the_documented_creation_opens_an_incident_with_its_first_update) {
  incidents.change_answer = sample_incident();
  const auto answer = post_to(all, R"({"title":"API Outage","severity":"major",
      "status":"investigating","message":"Looking into it"})");
  BOOST_TEST(answer.status == 201);
  BOOST_TEST(is_golden("incident_created", answer.body));
  BOOST_TEST(header_of(answer, "ETag") == "\"77\"");
  BOOST_TEST(header_of(answer, "Location") == one);
  const auto& draft = incidents.draft;
  BOOST_TEST(draft.said.title.value() == "API Outage");
  BOOST_TEST((draft.said.severity == incident_severity::major));
  BOOST_TEST((draft.said.status == incident_status::investigating));
  BOOST_TEST(draft.message.value() == "Looking into it");
  BOOST_TEST(!draft.said.monitors.has_value());
  BOOST_TEST(draft.from.is_nil());
}

BOOST_AUTO_TEST_CASE(who_opens_an_incident_that_no_page_shows_reads_it) {
  incidents.change_answer = sample_incident();
  BOOST_TEST(post_to(all, R"({"title":"Slow"})").body.ends_with("\"hint\":null}"));
  incidents.hidden_answer = true;
  BOOST_TEST(post_to(all, R"({"title":"Slow"})").body.find("\"hint\":\"no status page shows it") !=
             std::string::npos);
}

BOOST_AUTO_TEST_CASE(pasted_text_is_taken_as_it_was_meant) {
  incidents.change_answer = sample_incident();
  BOOST_TEST(
      post_to(all, R"({"title":"\u001b[1mSlow\u001b[0m\uffff","message":"One\u000btwo"})").status ==
      201);
  BOOST_TEST(incidents.draft.said.title.value() == "Slow");
  BOOST_TEST(incidents.draft.message.value() == "One\ntwo");
}

BOOST_AUTO_TEST_CASE(a_template_stands_in_for_the_title) {
  incidents.change_answer = sample_incident();
  BOOST_TEST(status_and_code(post_to(all, "{}")) == "400 missing_field");
  BOOST_TEST(status_and_field(post_to(all, "{}")) == "400 title");
  BOOST_TEST(incidents.calls == 0);
  BOOST_TEST(post_to(all, R"({"template_id":")" + std::string(some_template) + "\"}").status ==
             201);
  BOOST_TEST(incidents.draft.from.str() == some_template);
  BOOST_TEST(!incidents.draft.said.title.has_value());
}

BOOST_AUTO_TEST_CASE(a_body_names_one_monitor_or_several_but_says_the_same_with_both) {
  incidents.change_answer = sample_incident();
  const auto monitors_of = [&](const std::string& members) -> std::string {
    const auto answer = put_to(one, '{' + members + '}');
    if (answer.status != 200) return status_and_field(answer);
    std::string ids;
    for (const auto& id : incidents.patch.monitors.value())
      ids += id.str().substr(34);
    return ids;
  };
  const auto first = quoted(first_monitor);
  const auto second = quoted(second_monitor);
  const auto both = '[' + first + ',' + second + ']';
  BOOST_TEST(monitors_of("\"monitor_id\":" + second) == "12");
  BOOST_TEST(monitors_of(R"("monitor_id":null)").empty());
  BOOST_TEST(monitors_of("\"affected_monitor_ids\":" + both) == "1112");
  BOOST_TEST(monitors_of(R"("affected_monitor_ids":[])").empty());
  BOOST_TEST(monitors_of("\"monitor_id\":" + first + ",\"affected_monitor_ids\":" + both) ==
             "1112");
  BOOST_TEST(monitors_of(R"("monitor_id":null,"affected_monitor_ids":[])").empty());
  BOOST_TEST(monitors_of("\"monitor_id\":" + second + ",\"affected_monitor_ids\":" + both) ==
             "400 monitor_id");
  BOOST_TEST(monitors_of("\"monitor_id\":null,\"affected_monitor_ids\":" + both) ==
             "400 monitor_id");
  BOOST_TEST(monitors_of("\"monitor_id\":" + first + ",\"affected_monitor_ids\":[]") ==
             "400 monitor_id");
}

BOOST_AUTO_TEST_CASE(a_bad_field_of_an_incident_is_refused_by_name) {
  const std::map<std::string, std::string> cases = {
      {R"("title":"")", "title"},
      {R"("title":null)", "title"},
      {"\"title\":\"" + std::string(301, 'x') + '"', "title"},
      {R"("title":"t","severity":"bad")", "severity"},
      {R"("title":"t","status":"open")", "status"},
      {R"("title":"t","status_page_id":"mine")", "status_page_id"},
      {R"("title":"t","monitor_id":7)", "monitor_id"},
      {R"("title":"t","affected_monitor_ids":["x"])", "affected_monitor_ids[0]"},
      {R"("title":"t","affected_monitor_ids":7)", "affected_monitor_ids"},
      {R"("title":"t","message":"")", "message"},
      {"\"title\":\"t\",\"message\":\"" + std::string(10'001, 'x') + '"', "message"},
      {R"("title":"t","acknowledged":true)", "acknowledged"},
      {R"("title":"t","resolved_at":null)", "resolved_at"},
      {R"("title":"t","source":"monitor")", "source"},
      {R"("title":"t","incident_updates":[])", "incident_updates"}};
  for (const auto& [members, field] : cases) {
    const auto answer = post_to(all, '{' + members + '}');
    BOOST_TEST(status_and_field(answer) == "400 " + field, answer.body);
  }
  for (const auto* body : {R"({"message":"m"})", R"({"template_id":null})", R"({"id":"x"})"}) {
    BOOST_TEST(status_and_code(put_to(one, body)) == "400 read_only_field", body);
  }
  BOOST_TEST(incidents.calls == 0);
}

BOOST_AUTO_TEST_CASE(incidents_are_listed_by_status_and_monitor) {
  incidents.list_answer = incident_list{{resolved_incident(), sample_incident()}, 5};
  BOOST_TEST(is_golden("incident_list", get_from(all).body));
  BOOST_TEST(incidents.query.limit == 20);
  BOOST_TEST(!incidents.query.status.has_value());
  BOOST_TEST(!incidents.query.monitor.has_value());
  BOOST_TEST(status_at(std::string(all) + "?status=investigating&limit=100&offset=3&monitor_id=" +
                       first_monitor) == 200);
  BOOST_TEST((incidents.query.status == incident_status::investigating));
  BOOST_TEST(incidents.query.monitor.value().str() == first_monitor);
  BOOST_TEST(incidents.query.limit == 100);
  BOOST_TEST(incidents.query.offset == 3);
  for (const auto* query :
       {"?status=closed", "?limit=0", "?limit=101", "?monitor_id=x", "?page=2"}) {
    BOOST_TEST(status_at(std::string(all) + query) == 400, query);
  }
}

BOOST_AUTO_TEST_CASE(one_incident_is_shown_with_its_updates) {
  incidents.report_answer = incident_report{
      resolved_incident(),
      {sample_update("0190a6f0-0000-7000-8000-000000000021", incident_status::investigating,
                     "Looking into it"),
       sample_update("0190a6f0-0000-7000-8000-000000000022", incident_status::resolved, "Over")}};
  const auto answer = get_from(one);
  BOOST_TEST(answer.status == 200);
  BOOST_TEST(is_golden("incident", answer.body));
  BOOST_TEST(header_of(answer, "ETag") == "\"77\"");
  BOOST_TEST(incidents.id.str() == sample_id);
}

BOOST_AUTO_TEST_CASE(a_change_says_only_what_is_to_change) {
  incidents.change_answer = resolved_incident();
  const auto answer = call(put, one,
                           {.body = R"({"status":"resolved","acknowledged":true,"postmortem":null,
                                        "status_page_id":null})",
                            .headers = {{"If-Match", "\"77\""}}});
  BOOST_TEST(answer.status == 200);
  BOOST_TEST(header_of(answer, "ETag") == "\"77\"");
  incident_patch expected;
  expected.status = incident_status::resolved;
  expected.acknowledged = true;
  expected.postmortem = "";
  expected.page = status_page_id();
  BOOST_TEST((incidents.patch == expected));
  BOOST_TEST((incidents.who.terms.expected_revisions == std::vector<uint64_t>{77}));
}

BOOST_AUTO_TEST_CASE(an_update_is_answered_with_the_incident_that_it_moved) {
  auto moved = sample_incident();
  moved.status = incident_status::monitoring;
  incidents.report_answer =
      incident_report{moved,
                      {sample_update("0190a6f0-0000-7000-8000-000000000021",
                                     incident_status::monitoring, "Fix deployed, monitoring.")}};
  const auto answer =
      post_to(updates, R"({"status":"monitoring","message":"Fix deployed, monitoring."})");
  BOOST_TEST(answer.status == 201);
  BOOST_TEST(is_golden("incident_update_created", answer.body));
  BOOST_TEST(header_of(answer, "Location") == one);
  BOOST_TEST((incidents.note.status == incident_status::monitoring));
  BOOST_TEST(incidents.note.message == "Fix deployed, monitoring.");
  BOOST_TEST(status_and_field(post_to(updates, R"({"message":"m"})")) == "400 status");
  BOOST_TEST(status_and_field(post_to(updates, R"({"status":"monitoring"})")) == "400 message");
  BOOST_TEST(incidents.calls == 1);
}

BOOST_AUTO_TEST_CASE(an_incident_is_deleted) {
  incidents.remove_answer = result<void>();
  const auto answer = call(del, one);
  BOOST_TEST(answer.status == 200);
  BOOST_TEST(answer.body == R"({"deleted":true})");
}

BOOST_AUTO_TEST_CASE(viewers_look_at_incidents_and_change_none) {
  incidents.list_answer = incident_list{};
  BOOST_TEST(call(get, all, {.token = "viewer-token"}).status == 200);
  const call_options options{.token = "viewer-token", .body = R"({"title":"t"})"};
  BOOST_TEST(status_and_code(call(post, all, options)) == "403 role_too_low");
  BOOST_TEST(status_and_code(call(put, one, options)) == "403 role_too_low");
  BOOST_TEST(status_and_code(call(del, one, options)) == "403 role_too_low");
  BOOST_TEST(status_and_code(call(post, updates, options)) == "403 role_too_low");
}

BOOST_AUTO_TEST_CASE(what_the_incident_gateway_refuses_is_answered_with_its_status_and_code) {
  const auto refused = [&](errc code, const char* reason, http::method method,
                           const std::string& target) {
    const error why(code, reason, "a sentence");
    incidents.change_answer = why;
    incidents.report_answer = why;
    incidents.remove_answer = why;
    return status_and_code(call(method, target, {.body = R"({"title":"t"})"}));
  };
  BOOST_TEST(refused(errc::resource_exhausted, "too_many_incidents", post, all) ==
             "429 too_many_incidents");
  BOOST_TEST(refused(errc::permission_denied, "not_owner", post, all) == "403 not_owner");
  BOOST_TEST(refused(errc::permission_denied, "not_owner", get, one) == "403 not_owner");
  BOOST_TEST(refused(errc::not_found, "not_found", del, one) == "404 not_found");
  BOOST_TEST(refused(errc::aborted, "if_match_failed", put, one) == "409 if_match_failed");
  incidents.report_answer = error(errc::resource_exhausted, "too_many_incident_updates", "why");
  BOOST_TEST(status_and_code(post_to(updates, R"({"status":"monitoring","message":"m"})")) ==
             "429 too_many_incident_updates");
  BOOST_TEST(logged.empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
