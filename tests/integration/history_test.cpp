// History over the real binary: a node that has a past shows it, page by page, as figures and as a
// file, and forgets what is deleted.

#include <set>
#include <sstream>

#include <boost/json/parse.hpp>
#include <boost/test/unit_test.hpp>

#include "tests/integration/nodes/node_process.hpp"
#include "tests/integration/nodes/past_heartbeats.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/temporary_directory.hpp"

BOOST_AUTO_TEST_SUITE(history_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using boost::json::object;
using tests::api_answer;
using tests::eventually;

constexpr auto interval = 300s;
constexpr auto past = std::chrono::days(40);
constexpr int64_t checks_per_day = 24h / interval;

/// Of each day the first two checks fail; the others take as long as their hour says.
heartbeat check_at(timestamp slot) {
  const auto of_day = slot - std::chrono::floor<std::chrono::days>(slot);
  heartbeat beat;
  beat.start_delay = 3ms;
  if (of_day < 2 * interval) {
    beat.result = check_result::down;
    beat.reason = failure_reason::connect_refused;
    beat.message = "connection refused";
    return beat;
  }
  beat.result = check_result::up;
  beat.response_time = std::chrono::milliseconds(100 + of_day / 1h);
  beat.status_code = 200;
  return beat;
}

/// A node that has a paused monitor with a past.
struct fixture {
  tests::temporary_directory directory;
  tests::node_process node{directory / "data"};
  tests::api_client admin{""};
  std::string id;
  timestamp today;
  timestamp begin;

  fixture() {
    node.start();
    const auto made = node.client().post(
        "/api/monitors",
        object{{"name", "Shop"}, {"url", "http://example.invalid/"}, {"active", false}});
    BOOST_REQUIRE_MESSAGE(made.status == 201, made.body);
    id = made.json().at("monitor").at("id").as_string().c_str();
    BOOST_REQUIRE(node.complaint_at_stop() == "");
    today = std::chrono::floor<std::chrono::days>(system_clock().now());
    begin = today - past;
    {
      tests::past_heartbeats history(directory / "data");
      history.add(monitor(), begin, today, interval, check_at);
      history.seal(today + 1h);
    }
    node.start();
    admin = node.client();
  }
  ~fixture() { BOOST_TEST(node.complaint_at_stop() == "", node.log_tail()); }

  [[nodiscard]] monitor_id monitor() const { return monitor_id::parse(id).value(); }

  [[nodiscard]] api_answer get(const std::string& what) const {
    auto answer = admin.get("/api/monitors/" + id + what);
    BOOST_REQUIRE_MESSAGE(answer.status == 200, what + ": " + answer.body);
    return answer;
  }
};

size_t lines_of(const std::string& text) {
  return static_cast<size_t>(std::count(text.begin(), text.end(), '\n'));
}

}  // namespace

BOOST_FIXTURE_TEST_SUITE(history, fixture)

BOOST_AUTO_TEST_CASE(all_heartbeats_come_page_by_page_each_once_and_newest_first) {
  std::set<std::string> slots;
  std::string previous = "9";
  std::string query = "/heartbeats?limit=1000";
  for (std::string cursor;;) {
    const auto page = get(query + (cursor.empty() ? "" : "&cursor=" + cursor)).json();
    for (const auto& one : page.at("heartbeats").as_array()) {
      const std::string slot = one.at("slot").as_string().c_str();
      BOOST_TEST_REQUIRE((slot < previous));
      previous = slot;
      slots.insert(slot);
    }
    if (page.at("next_cursor").is_null()) break;
    cursor = page.at("next_cursor").as_string().c_str();
    BOOST_TEST_REQUIRE(slots.size() <= size_t{past.count()} * checks_per_day);
  }
  BOOST_TEST(slots.size() == size_t{past.count()} * checks_per_day);
  BOOST_TEST(*slots.begin() == rfc3339(begin));
}

BOOST_AUTO_TEST_CASE(a_range_has_the_heartbeats_from_its_start_to_before_its_end) {
  const auto from = begin + 24h * 7;
  const auto page =
      get("/heartbeats?limit=100&from=" + rfc3339(from) + "&to=" + rfc3339(from + 1h)).json();
  const auto& beats = page.at("heartbeats").as_array();
  BOOST_TEST_REQUIRE(beats.size() == 12U);
  BOOST_TEST(beats.back().at("slot") == rfc3339(from).c_str());
  BOOST_TEST(beats.back().at("status") == 0);
  BOOST_TEST(beats.back().at("reason") == "connect_refused");
  BOOST_TEST(beats.front().at("slot") == rfc3339(from + 55min).c_str());
  BOOST_TEST(beats.front().at("response_time") == 100);
}

BOOST_AUTO_TEST_CASE(statistics_of_a_window_count_its_hours) {
  const auto stats = get("/stats?window=30d").json().at("stats").as_object();
  const auto from = parse_time(stats.at("from").as_string()).value();
  int64_t total = 0;
  int64_t down = 0;
  for (auto slot = begin; slot < today; slot += interval) {
    if (slot < from) continue;
    ++total;
    down += check_at(slot).result == check_result::down;
  }
  const auto& checks = stats.at("checks").as_object();
  BOOST_TEST(checks.at("total").as_int64() == total);
  BOOST_TEST(checks.at("down").as_int64() == down);
  BOOST_TEST(checks.at("up").as_int64() == total - down);
  BOOST_TEST(stats.at("min_response_ms").as_int64() == 100);
  BOOST_TEST(stats.at("max_response_ms").as_int64() == 123);
  const auto median = stats.at("p50_response_ms").as_int64();
  BOOST_TEST((median >= 110 && median <= 114), median);
  BOOST_TEST(stats.at("uptime").as_string().starts_with("99."));
  const auto details = get("").json();
  BOOST_TEST(details.at("stats").at("uptime_30d") == stats.at("uptime"));
}

BOOST_AUTO_TEST_CASE(a_series_has_a_point_for_each_step) {
  const auto series = get("/series?step=1d&from=" + rfc3339(begin) + "&to=" + rfc3339(today))
                          .json()
                          .at("series")
                          .as_object();
  const auto& points = series.at("points").as_array();
  BOOST_TEST_REQUIRE(points.size() == size_t{past.count()});
  for (const auto& point : points)
    BOOST_TEST(point.at("checks").at("total").as_int64() == checks_per_day);
  const auto hours = get("/series?step=1h&from=" + rfc3339(begin) + "&to=" + rfc3339(begin + 24h))
                         .json()
                         .at("series")
                         .at("points")
                         .as_array();
  BOOST_TEST_REQUIRE(hours.size() == 24U);
  BOOST_TEST(hours[5].at("avg_response_ms").as_int64() == 105);
}

BOOST_AUTO_TEST_CASE(an_export_has_every_heartbeat) {
  const auto lines = get("/export?format=ndjson");
  BOOST_TEST(lines.headers.at("content-type") == "application/x-ndjson");
  BOOST_TEST(lines_of(lines.body) == size_t{past.count()} * checks_per_day);
  std::istringstream in(lines.body);
  std::string first;
  std::getline(in, first);
  BOOST_TEST(boost::json::parse(first).at("slot") == rfc3339(begin).c_str());
  const auto table = get("/export?format=csv&from=" + rfc3339(today - 24h));
  BOOST_TEST(lines_of(table.body) == 1U + checks_per_day);
}

BOOST_AUTO_TEST_CASE(a_deleted_monitor_is_gone_at_once_and_from_the_disk_after_compaction) {
  const auto number = [&] {
    BOOST_REQUIRE(node.complaint_at_stop() == "");
    const tests::past_heartbeats stopped(directory / "data");
    const auto known = stopped.number_of(monitor());
    BOOST_TEST(stopped.rows_of(known) > size_t{past.count()});
    return known;
  }();
  node.start();
  admin = node.client();
  BOOST_TEST(admin.del("/api/monitors/" + id).status == 200);
  BOOST_TEST(admin.get("/api/monitors/" + id + "/heartbeats").status == 404);
  BOOST_TEST(admin.get("/api/monitors/" + id + "/export").status == 404);
  BOOST_TEST(admin.post("/api/cluster/compact", object{}).status == 202);
  BOOST_TEST(eventually(30s, [&] {
    const auto storage = admin.get("/api/cluster/storage").json().at("storage").as_object();
    const auto& last = storage.at("last_compaction");
    return last.is_object() && !last.at("ended_at").is_null();
  }));
  BOOST_REQUIRE(node.complaint_at_stop() == "");
  {
    const tests::past_heartbeats stopped(directory / "data");
    BOOST_TEST(stopped.rows_of(number) == 0U);
  }
  node.start();
  admin = node.client();
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
