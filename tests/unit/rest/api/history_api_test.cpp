#include <algorithm>
#include <map>

#include <boost/test/unit_test.hpp>

#include "api_fixture.hpp"
#include "proto/fields/json_value.hpp"
#include "rest/json/history/export_fields.hpp"
#include "rest/json/history/heartbeat_fields.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(history_api_test)

namespace {

using enum http::method;
using namespace std::chrono_literals;

const std::string one = std::string("/api/monitors/") + sample_id;

constexpr timestamp moment = from_ms(1'700'000'000'000);

measured_span sample_span() {
  return {.checks = {8630, 4, 4, 2},
          .uptime_basis_points = 9995,
          .response_ms_average = 245,
          .response_ms_min = 88,
          .response_ms_max = 1904};
}

window_statistics sample_statistics() {
  window_statistics shown;
  shown.window = std::chrono::days(30);
  shown.from = moment - std::chrono::days(30);
  shown.to = moment;
  shown.measured = sample_span();
  shown.measured.response_ms_p50 = 231;
  shown.measured.response_ms_p95 = 410;
  shown.measured.response_ms_p99 = 780;
  shown.downtime = 240s;
  shown.incidents = 1;
  return shown;
}

/// Of every result, and one with a message that is hard to write.
std::vector<shown_heartbeat> sample_heartbeats() {
  auto slow = sample_heartbeat(check_result::degraded, failure_reason::none);
  slow.attempt = 2;
  auto odd = sample_heartbeat(check_result::down, failure_reason::http_protocol);
  odd.message = "=cmd|' /C calc'!A1, \"quoted\"\r\nbad: \xff\xc3\xa9";
  return {{sample_heartbeat(check_result::up, failure_reason::none), "node-a"},
          {slow, "node-a"},
          {odd, "@node"},
          {sample_heartbeat(check_result::no_data, failure_reason::overloaded), "node-b"}};
}

BOOST_FIXTURE_TEST_SUITE(history_api, api_fixture)

BOOST_AUTO_TEST_CASE(heartbeats_show_integers_for_status_and_null_for_what_is_absent) {
  auto slow = sample_heartbeat(check_result::degraded, failure_reason::none);
  slow.attempt = 2;
  heartbeat_page page;
  page.heartbeats = {
      {sample_heartbeat(check_result::up, failure_reason::none), "node-a"},
      {slow, "node-a"},
      {sample_heartbeat(check_result::down, failure_reason::connect_refused), "node-b"},
      {sample_heartbeat(check_result::no_data, failure_reason::overloaded), "node-b"}};
  history.heartbeats_answer = page;
  BOOST_TEST(is_golden("heartbeats", get_from(one + "/heartbeats").body));
  BOOST_TEST(history.id.str() == sample_id);
  BOOST_TEST(history.page.limit == 50u);
  BOOST_TEST(!history.page.include_no_data);
  BOOST_TEST(!history.page.slots.from.has_value());
  BOOST_TEST(!history.page.slots.to.has_value());
  BOOST_TEST(history.page.cursor == "");
  BOOST_TEST(status_at(one + "/heartbeats?limit=1000&include=no_data&cursor=AQAAAZpZe0vA"
                             "&from=2023-11-14T22:13:20Z&to=2023-11-14T23:13:21.5Z") == 200);
  BOOST_TEST(history.page.limit == 1000u);
  BOOST_TEST(history.page.include_no_data);
  BOOST_TEST((history.page.slots.from == moment));
  BOOST_TEST((history.page.slots.to == moment + 1h + 1500ms));
  BOOST_TEST(history.page.cursor == "AQAAAZpZe0vA");
}

BOOST_AUTO_TEST_CASE(a_page_that_is_not_the_last_says_where_the_next_one_begins) {
  history.heartbeats_answer = heartbeat_page{
      {{sample_heartbeat(check_result::up, failure_reason::none), "node-a"}}, "AQAAAZpZe0vA"};
  const auto answer = get_from(one + "/heartbeats?limit=1");
  BOOST_TEST(member_of(answer, "next_cursor") == "AQAAAZpZe0vA");
  history.heartbeats_answer = heartbeat_page();
  BOOST_TEST(get_from(one + "/heartbeats").body == R"({"heartbeats":[],"next_cursor":null})");
}

BOOST_AUTO_TEST_CASE(a_wrong_query_is_refused_by_name_before_the_gateway_is_asked) {
  const auto refused = [&](const std::string& target) {
    return status_and_field(get_from(one + target));
  };
  for (const auto* query : {"limit=0", "limit=1001"})
    BOOST_TEST(refused(std::string("/heartbeats?") + query) == "400 limit", query);
  for (const auto* query : {"include=all", "include="})
    BOOST_TEST(refused(std::string("/heartbeats?") + query) == "400 include", query);
  BOOST_TEST(refused("/heartbeats?offset=1") == "400 offset");
  BOOST_TEST(refused("/heartbeats?cursor=") == "400 cursor");
  BOOST_TEST(refused("/heartbeats?cursor=" + std::string(65, 'A')) == "400 cursor");
  for (const auto* route : {"/heartbeats", "/series", "/export"}) {
    for (const auto* text : {"", "yesterday", "11/10/2023", "2023-11-31T22:13:20", "17000"}) {
      BOOST_TEST(refused(std::string(route) + "?from=" + text) == "400 from", text);
      BOOST_TEST(refused(std::string(route) + "?to=" + text) == "400 to", text);
    }
  }
  for (const auto* window : {"", "1d", "30", "25h", "366d"})
    BOOST_TEST(refused(std::string("/stats?window=") + window) == "400 window", window);
  BOOST_TEST(refused("/stats?from=2023-11-14T22:13:20Z") == "400 from");
  for (const auto* step : {"", "60", "2m", "2d"})
    BOOST_TEST(refused(std::string("/series?step=") + step) == "400 step", step);
  for (const auto* format : {"", "json", "xls"})
    BOOST_TEST(refused(std::string("/export?format=") + format) == "400 format", format);
  BOOST_TEST(history.calls == 0);
}

BOOST_AUTO_TEST_CASE(what_only_the_gateway_can_refuse_keeps_its_name) {
  history.heartbeats_answer =
      error(errc::invalid_argument, "invalid_parameter", "cursor is none").at("cursor");
  const auto answer = get_from(one + "/heartbeats?cursor=nonsense");
  BOOST_TEST(status_and_code(answer) == "400 invalid_parameter");
  BOOST_TEST(status_and_field(answer) == "400 cursor");
  history.export_answer = error(errc::permission_denied, "not_owner", "it is another account's");
  BOOST_TEST(status_and_code(get_from(one + "/export")) == "403 not_owner");
  BOOST_TEST(logged.empty());
}

BOOST_AUTO_TEST_CASE(statistics_show_percent_as_text_and_times_as_integers) {
  history.statistics_answer = sample_statistics();
  BOOST_TEST(is_golden("stats", get_from(one + "/stats").body));
  BOOST_TEST((history.window == std::chrono::days(30)));
}

BOOST_AUTO_TEST_CASE(every_window_has_its_name_both_ways) {
  for (const auto& [name, length] : std::map<std::string, std::chrono::hours>{
           {"24h", 24h}, {"7d", 168h}, {"30d", 720h}, {"90d", 2160h}, {"365d", 8760h}}) {
    auto shown = sample_statistics();
    shown.window = length;
    history.statistics_answer = shown;
    const auto answer = get_from(one + "/stats?window=" + name);
    BOOST_TEST((history.window == length), name);
    BOOST_TEST(answer.body.find("{\"window\":\"" + name + '"') != std::string::npos, answer.body);
  }
}

BOOST_AUTO_TEST_CASE(a_window_without_checks_has_nulls) {
  window_statistics empty;
  empty.window = 24h;
  history.statistics_answer = empty;
  BOOST_TEST(is_golden("stats_empty", get_from(one + "/stats?window=24h").body));
}

BOOST_AUTO_TEST_CASE(a_series_shows_its_steps_and_points) {
  monitor_series shown;
  shown.from = moment;
  shown.to = moment + 30min;
  shown.step = 15min;
  measured_span without_data;
  without_data.checks.no_data = 1;
  shown.points = {{moment, sample_span()}, {moment + 15min, without_data}};
  history.series_answer = shown;
  BOOST_TEST(is_golden("series", get_from(one + "/series").body));
  BOOST_TEST(!history.chart.step.has_value());
  BOOST_TEST(!history.chart.range.from.has_value());
}

BOOST_AUTO_TEST_CASE(every_step_has_its_name) {
  for (const auto& [name, length] : std::map<std::string, std::chrono::seconds>{
           {"1m", 1min}, {"5m", 5min}, {"15m", 15min}, {"1h", 1h}, {"6h", 6h}, {"1d", 24h}}) {
    monitor_series shown;
    shown.step = length;
    history.series_answer = shown;
    BOOST_TEST(status_at(one + "/series?to=2023-11-14T22:13:20Z&step=" + name) == 200);
    BOOST_TEST((history.chart.step == length), name);
    BOOST_TEST((history.chart.range.to == moment), name);
  }
}

BOOST_AUTO_TEST_CASE(an_export_is_a_file_with_an_object_for_each_heartbeat) {
  history.export_answer = sample_heartbeats();
  const auto answer = get_from(one + "/export?from=2023-11-14T22:13:20Z");
  BOOST_TEST(answer.status == 200);
  BOOST_TEST(answer.content_type == "application/x-ndjson");
  BOOST_TEST(header_of(answer, "Content-Disposition") ==
             "attachment; filename=\"heartbeats-" + std::string(sample_id) + ".ndjson\"");
  BOOST_TEST(header_of(answer, "Cache-Control") == "no-store");
  BOOST_TEST(header_of(answer, "X-Content-Type-Options") == "nosniff");
  BOOST_TEST((history.exported.from == moment));
  // As `GET .../heartbeats` shows them.
  std::string wanted;
  for (const auto& beat : sample_heartbeats())
    wanted += render(rest::heartbeat_resource(), beat) + '\n';
  BOOST_TEST(answer.body == wanted);
  BOOST_TEST(history.parts->asked == 5u);
}

BOOST_AUTO_TEST_CASE(a_table_has_a_header_and_nothing_that_a_spreadsheet_would_run) {
  history.export_answer = sample_heartbeats();
  const auto answer = get_from(one + "/export?format=csv");
  BOOST_TEST(answer.content_type == "text/csv; charset=utf-8");
  BOOST_TEST(header_of(answer, "Content-Disposition") ==
             "attachment; filename=\"heartbeats-" + std::string(sample_id) + ".csv\"");
  const std::string when = "2023-11-14T22:14:20.000Z,2023-11-14T22:14:20.007Z,";
  BOOST_TEST(
      answer.body ==
      "slot,checked_at,state,status,response_time,status_code,reason,message,node,attempt"
      ",dns_ms,connect_ms,tls_ms,first_byte_ms,certificate_expires_at,certificate_issuer\r\n" +
          when + "up,1,234,200,,,\"node-a\",1,,,,,,\r\n" + when +
          "degraded,1,234,200,,,\"node-a\",2,,,,,,\r\n" + when +
          "down,0,234,,http_protocol,\"'=cmd|' /C calc'!A1, \"\"quoted\"\"\r\nbad: "
          "\xef\xbf\xbd\xc3\xa9\",\"'@node\",1,,,,,,\r\n" +
          when + "no_data,,234,,overloaded,\"nobody listens on port 443\",\"node-b\",1,,,,,,\r\n");
}

BOOST_AUTO_TEST_CASE(a_table_has_the_fields_of_a_heartbeat) {
  const auto opening = rest::format_of(rest::export_kind::csv).opening;
  auto fields = rest::heartbeat_resource().shown_fields();
  const auto parts = std::ranges::find(fields, "timings", &field::name)->members();
  fields.insert(fields.end(), parts.begin(), parts.end());
  // The total is `response_time`.
  std::erase_if(fields,
                [](const field& one) { return one.name == "timings" || one.name == "total_ms"; });
  for (const auto& about : fields) {
    const auto name = std::string(about.name);
    const bool is_there = (',' + opening).find(',' + name + ',') != std::string::npos ||
                          opening.ends_with(',' + name + "\r\n");
    BOOST_TEST(is_there, name);
  }
  BOOST_TEST(std::ranges::count(opening, ',') + 1 == static_cast<ptrdiff_t>(fields.size()));
}

BOOST_AUTO_TEST_CASE(an_export_without_heartbeats_is_an_empty_table) {
  history.export_answer = std::vector<shown_heartbeat>();
  const auto answer = get_from(one + "/export?format=csv");
  BOOST_TEST(
      answer.body ==
      "slot,checked_at,state,status,response_time,status_code,reason,message,node,attempt"
      ",dns_ms,connect_ms,tls_ms,first_byte_ms,certificate_expires_at,certificate_issuer\r\n");
}

BOOST_AUTO_TEST_CASE(an_export_that_cannot_go_on_breaks_off) {
  history.export_answer = sample_heartbeats();
  history.export_failure = error(errc::not_found, "not_found", "there is no monitor");
  const auto answer = get_from(one + "/export");
  BOOST_TEST(answer.status == 200);
  BOOST_TEST(answer.body.ends_with("\n(broken off)"));
}

BOOST_AUTO_TEST_CASE(an_export_that_finds_no_room_is_to_be_asked_for_again) {
  const error full(errc::unavailable, "queue_full", "too many exports are under way");
  const auto check = [&] {
    const auto answer = get_from(one + "/export");
    BOOST_TEST(status_and_code(answer) == "503 queue_full");
    BOOST_TEST(header_of(answer, "Retry-After") == "1");
    BOOST_TEST(header_of(answer, "Content-Disposition") == "");
  };
  history.export_answer = full;
  check();
  // Also when its first part does not.
  history.export_answer = std::vector<shown_heartbeat>();
  history.export_failure = full;
  check();
}

BOOST_AUTO_TEST_CASE(a_message_with_broken_text_still_makes_valid_json) {
  history.heartbeats_answer = heartbeat_page{sample_heartbeats(), {}};
  BOOST_TEST(member_of(get_from(one + "/heartbeats"), "heartbeats") == "an array of 4");
  history.export_answer = sample_heartbeats();
  std::string lines = get_from(one + "/export").body;
  size_t count = 0;
  for (; !lines.empty(); ++count) {
    const auto end = lines.find('\n');
    BOOST_REQUIRE(end != std::string::npos);
    BOOST_TEST(parse_json(lines.substr(0, end)).has_value());
    lines.erase(0, end + 1);
  }
  BOOST_TEST(count == 4u);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
