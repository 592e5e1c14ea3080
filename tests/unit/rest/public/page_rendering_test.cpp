#include "rest/public/page_rendering.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <boost/test/unit_test.hpp>
#include <zlib.h>

#include "proto/fields/json_value.hpp"
#include "rest/documents/content_digest.hpp"
#include "rest/public/incident_html.hpp"
#include "rest/public/page_address.hpp"
#include "rest/public/page_documents.hpp"
#include "sample_pages.hpp"
#include "tests/support/golden_text.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(page_rendering_test)

namespace {

using namespace rest;
using namespace std::chrono_literals;

/// The same page with so little of each list that people can read the answers.
public_page short_page() {
  auto page = page_one_down();
  page.monitors.erase(page.monitors.begin() + 5, page.monitors.end());
  for (auto& one : page.monitors) {
    one.days.erase(one.days.begin(), one.days.end() - 2);
    one.responses.erase(one.responses.begin(), one.responses.end() - 2);
  }
  page.page.spec.groups[1].parent = "apps";
  // On another page; this one must not name it.
  page.open_incidents.front().incident.spec.monitors.push_back(
      monitor_id::parse("0190a6f0-0000-7000-8000-00000000dead").value());
  return page;
}

bool has(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

size_t count(std::string_view text, std::string_view part) {
  size_t found = 0;
  for (size_t at = text.find(part); at != std::string_view::npos; at = text.find(part, at + 1))
    ++found;
  return found;
}

/// What stands between the first `open` and the next `close`.
std::string between(const std::string& text, const std::string& open, const std::string& close) {
  const auto begin = text.find(open) + open.size();
  return text.substr(begin, text.find(close, begin) - begin);
}

std::string unpacked(const std::string& gzip, size_t size) {
  std::string text(size + 1, '\0');
  z_stream stream{};
  BOOST_TEST_REQUIRE(inflateInit2(&stream, 15 + 16) == Z_OK);
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(gzip.data()));
  stream.avail_in = static_cast<uInt>(gzip.size());
  stream.next_out = reinterpret_cast<Bytef*>(text.data());
  stream.avail_out = static_cast<uInt>(text.size());
  BOOST_TEST(inflate(&stream, Z_FINISH) == Z_STREAM_END);
  text.resize(stream.total_out);
  inflateEnd(&stream);
  return text;
}

bool is_golden_form(const std::string& file, const std::string& text) {
  return matches_golden(std::string(STATUSHIVE_GOLDEN_DIRECTORY) + "/public/" + file,
                        boost::replace_all_copy(text, server_mark, "https://example.com") + "\n");
}

}  // namespace

BOOST_AUTO_TEST_CASE(fifty_monitors_with_ninety_days_are_a_small_page) {
  for (const double troubled_percent : {0., 5., 25.}) {
    const auto html = render(page_of(50, troubled_percent)).html;
    BOOST_TEST_CONTEXT(troubled_percent << " % of the days had an outage") {
      BOOST_TEST(html.gzip.size() < 60'000U);
      BOOST_TEST(html.plain.size() < 400'000U);
    }
  }
}

BOOST_AUTO_TEST_CASE(each_form_is_there_plain_and_packed) {
  const auto answers = render(page_one_down(), "https://example.com/uptime");
  for (const auto* form : {&answers.html, &answers.json, &answers.atom, &answers.summary,
                           &answers.status, &answers.components, &answers.incidents,
                           &answers.unresolved_incidents, &answers.scheduled_maintenances}) {
    BOOST_TEST(!form->media_type.empty());
    BOOST_TEST(unpacked(form->gzip, form->plain.size()) == form->plain);
    BOOST_TEST(form->etag.starts_with("W/\""));
    BOOST_TEST(form->etag.ends_with("\""));
  }
}

BOOST_AUTO_TEST_CASE(a_tag_changes_exactly_with_the_content) {
  auto page = page_all_up();
  const auto before = render(page);
  BOOST_TEST(render(page).html.etag == before.html.etag);
  page.at += 1min;
  const auto later = render(page);
  BOOST_TEST(later.html.etag != before.html.etag);
  BOOST_TEST(later.atom.etag == before.atom.etag);
}

BOOST_AUTO_TEST_CASE(texts_of_people_are_never_markup) {
  const auto answers = render(page_with_long_names());
  for (const auto* markup : {"<script>alert", "<img src=x", "<iframe", "<b onclick"}) {
    BOOST_TEST_CONTEXT(markup) {
      BOOST_TEST(!has(answers.html.plain, markup));
      BOOST_TEST(!has(answers.atom.plain, markup));
    }
  }
  BOOST_TEST(has(answers.html.plain, "&lt;script&gt;alert(&#39;name&#39;)&lt;/script&gt;"));
  // In the feed it is text of HTML, which is text of XML.
  BOOST_TEST(has(answers.atom.plain, "&amp;lt;iframe src=//example.com&amp;gt;"));
}

BOOST_AUTO_TEST_CASE(the_policy_admits_the_style_and_the_script_and_nothing_else) {
  const auto answers = render(page_in_french());
  const auto& html = answers.html.plain;
  const auto& policy = answers.html_policy;
  BOOST_TEST(has(policy, "default-src 'none'"));
  BOOST_TEST(!has(policy, "unsafe"));
  const auto style = "style-src '" + content_digest(between(html, "<style>", "</style>")) + "';";
  const auto script =
      "script-src '" + content_digest(between(html, "<script>", "</script>")) + "';";
  BOOST_TEST(has(policy, style));
  BOOST_TEST(has(policy, script));
  BOOST_TEST(!has(html, "style=\""));
  BOOST_TEST(!has(html, "=\"http"));
}

BOOST_AUTO_TEST_CASE(a_page_speaks_the_language_of_its_owner) {
  const auto french = render(page_in_french()).html.plain;
  BOOST_TEST(has(french, "<html lang=\"fr\""));
  for (const auto* words :
       {"Panne partielle", "Incidents en cours", "En panne depuis le ",
        "18\u00a0décembre 2026 à 14:05 CET", "Fuseau horaire\u00a0: Europe/Paris"})
    BOOST_TEST(has(french, words), words);
  const auto english = render(page_one_down()).html.plain;
  BOOST_TEST(has(english, "<html lang=\"en\""));
  for (const auto* words :
       {"Partial outage", "Current incidents", "Down since ", "18\u00a0December 2026, 13:05 UTC"})
    BOOST_TEST(has(english, words), words);
}

BOOST_AUTO_TEST_CASE(each_monitor_has_a_bar_for_each_day) {
  auto page = page_all_up();
  page.monitors.resize(1);
  page.monitors[0].days.resize(88);  // Without yesterday and today.
  for (auto& one : page.monitors[0].days)
    one = {.day = one.day, .checks = 1440, .uptime_basis_points = 10000};
  auto& bad = page.monitors[0].days[80];
  bad.failed = 30;
  bad.downtime = 1700s;
  bad.uptime_basis_points = 9791;
  page.monitors[0].past[public_window::days_45].uptime_basis_points = 9995;
  const auto html = render(page).html.plain;
  const auto bars = between(html, "<div class=\"bars\"", "</div>");
  BOOST_TEST(count(bars, "<i") == 90U);
  BOOST_TEST(count(bars, "<i class=\"none\">") == 2U);
  BOOST_TEST(
      has(bars, "<i class=\"poor\" title=\"9\u00a0Dec: 97.91% uptime, down for 28\u00a0min\">"));
  BOOST_TEST(has(html, "<b class=\"narrow\">99.95% uptime</b>"));
  const auto table = between(html, "<tbody>", "</table>");
  BOOST_TEST(has(table, "<th>17\u00a0Dec – 18\u00a0Dec<td>–<td>–<td>–"));
  BOOST_TEST(has(table, "<th>9\u00a0Dec<td>97.91%<td>28\u00a0min<td>30 of 1,440"));
}

BOOST_AUTO_TEST_CASE(response_times_are_a_line_without_gaps) {
  auto page = page_one_down();
  for (auto& one : page.monitors) {
    one.responses.clear();
    for (auto at = page.at - 24h + 1min; at < page.at; at += public_response_step)
      one.responses.push_back({at, 20});
  }
  const auto drawing = between(render(page).html.plain, "preserveAspectRatio=\"none\"", "</svg>");
  BOOST_TEST(count(drawing, "M") == 1U);
}

BOOST_AUTO_TEST_CASE(past_incidents_stand_on_the_day_of_the_pages_zone) {
  auto page = page_one_down();
  const auto& begun = page.past_incidents.front().incident.started_at;
  BOOST_TEST_REQUIRE(rfc3339(begun) == "2026-12-13T20:25:00.000Z");
  const auto past = [&] { return between(render(page).html.plain, "id=\"past\"", "</section>"); };
  BOOST_TEST(has(past(), "<h3>13\u00a0December 2026</h3>"));
  page.page.spec.time_zone = "Asia/Tokyo";
  BOOST_TEST(has(past(), "<h3>14\u00a0December 2026</h3>"));
}

BOOST_AUTO_TEST_CASE(days_with_an_incident_are_not_called_quiet) {
  auto page = page_one_down();
  page.open_incidents.clear();
  page.past_incidents.resize(1);
  page.past_incidents[0].incident.started_at = parse_time("2026-12-10T12:00:00Z").value();
  page.past_incidents[0].incident.resolved_at = parse_time("2026-12-12T12:00:00Z").value();
  const auto past = between(render(page).html.plain, "id=\"past\"", "</section>");
  BOOST_TEST(has(past, "<b>13\u00a0Dec – 18\u00a0Dec</b> No incidents"));
  BOOST_TEST(has(past, "<b>4\u00a0Dec – 9\u00a0Dec</b> No incidents"));
  BOOST_TEST(count(past, "No incidents") == 2U);
}

BOOST_AUTO_TEST_CASE(long_timelines_show_the_latest_updates) {
  auto page = page_one_down();
  auto& updates = page.open_incidents.front().updates;
  updates.resize(updates_shown_max + 3, updates.back());
  const auto html = between(render(page).html.plain, "id=\"current\"", "</section>");
  BOOST_TEST(count(html, "<li>") == updates_shown_max);
  BOOST_TEST(has(html, "3 earlier updates are not shown."));
}

BOOST_AUTO_TEST_CASE(machines_read_the_documented_shapes) {
  const auto answers = render(short_page());
  BOOST_TEST(is_golden_form("page.json", answers.json.plain));
  BOOST_TEST(is_golden_form("feed.atom", answers.atom.plain));
  BOOST_TEST(is_golden_form("summary.json", answers.summary.plain));
  BOOST_TEST(is_golden_form("status.json", answers.status.plain));
  BOOST_TEST(is_golden_form("components.json", answers.components.plain));
  BOOST_TEST(is_golden_form("incidents.json", answers.incidents.plain));
  BOOST_TEST(is_golden_form("unresolved.json", answers.unresolved_incidents.plain));
  BOOST_TEST(is_golden_form("scheduled-maintenances.json", answers.scheduled_maintenances.plain));
  for (const auto* form : {&answers.json, &answers.summary, &answers.incidents}) {
    BOOST_TEST(parse_json(form->plain).has_value());
    BOOST_TEST(!has(form->plain, "dead"));
  }
}

BOOST_AUTO_TEST_CASE(the_question_for_a_password_tells_nothing_but_the_name) {
  const auto page = page_in_french();
  const auto first = password_page(page.page.spec, "/status/librairie", false);
  BOOST_TEST(has(first.html, "Librairie du Marché"));
  BOOST_TEST(has(first.html, "action=\"../status/librairie/login\""));
  BOOST_TEST(!has(first.html, page.page.spec.description));
  BOOST_TEST(!has(first.html, "Ce n’est pas le bon mot de passe"));
  BOOST_TEST(has(first.policy, "form-action 'self'"));
  const auto again = password_page(page.page.spec, "/status/librairie/login", true);
  BOOST_TEST(has(again.html, "Ce n’est pas le bon mot de passe"));
  BOOST_TEST(has(again.html, "action=\"../../status/librairie/login\""));
  BOOST_TEST(has(password_page(page.page.spec, "/", false).html, "action=\"status/"));
}

BOOST_AUTO_TEST_CASE(other_sites_frame_what_they_may) {
  auto page = page_one_down();
  const auto shown = widget(page);
  BOOST_TEST(has(shown.policy, "frame-ancestors *"));
  BOOST_TEST(has(shown.html, "Partial outage"));
  BOOST_TEST(has(shown.html, "href=\"../../status/meridian\""));
  BOOST_TEST(has(render(page).html_policy, "frame-ancestors *"));
  page.page.spec.is_frameable = false;
  BOOST_TEST(has(render(page).html_policy, "frame-ancestors 'none'"));
  BOOST_TEST(has(history_page(page).policy, "frame-ancestors 'none'"));
  BOOST_TEST(has(widget(page).policy, "frame-ancestors *"));
  for (const auto& notice :
       {missing_page(page_language::french), start_page(page_language::french, "/login"),
        password_page(page.page.spec, "/", false)})
    BOOST_TEST(has(notice.policy, "frame-ancestors 'none'"));
}

BOOST_AUTO_TEST_CASE(no_link_of_a_page_leaves_the_path_that_it_is_below) {
  auto page = page_one_down();
  page.page.spec.logo = page_logo{"image/png", "bytes"};
  for (const auto& html : {render(page).html.plain, widget(page).html, history_page(page).html,
                           start_page(page_language::english, "/a/b").html}) {
    for (const auto* link : {"href=\"/", "src=\"/", "action=\"/", "data-events=\"/"})
      BOOST_TEST(!has(html, link), link);
  }
}

BOOST_AUTO_TEST_CASE(other_programs_get_whole_addresses) {
  auto page = page_one_down();
  page.page.spec.domains.clear();
  const auto known = render(page, "https://example.com/uptime");
  BOOST_TEST(has(known.summary.plain, "\"url\":\"https://example.com/uptime/status/meridian\""));
  BOOST_TEST(
      has(known.atom.plain, "href=\"https://example.com/uptime/status/meridian/feed.atom\""));
  const auto asked = render(page);
  BOOST_TEST(has(asked.summary.plain, "\"url\":\"\uffff/status/meridian\""));
  BOOST_TEST(asked.summary.gzip.empty());
  BOOST_TEST(!asked.html.gzip.empty());
  page.page.spec.domains = {"status.example.org"};
  BOOST_TEST(has(render(page, "https://example.com").incidents.plain,
                 "\"shortlink\":\"https://status.example.org/status/meridian#incident-"));
}

BOOST_AUTO_TEST_CASE(one_odd_character_ends_no_feed) {
  auto page = page_one_down();
  page.open_incidents.front().incident.spec.title = "a\uffffb\x1b[31mc\ufffe";
  page.monitors.front().name = "m\x01n";
  const auto answers = render(page, "https://example.com");
  BOOST_TEST(has(answers.atom.plain, "<title>abc</title>"));
  BOOST_TEST(!has(answers.atom.plain, "\uffff"));
  BOOST_TEST(has(answers.html.plain, ">mn</h"));
}

BOOST_AUTO_TEST_CASE(older_incidents_have_a_page_of_their_own) {
  auto page = page_one_down();
  auto& old = page.past_incidents.back().incident;
  old.spec.title = "An old story";
  BOOST_TEST(!has(render(page).html.plain, "/history\""));
  old.started_at = page.at - 24h * 40;
  old.resolved_at = old.started_at + 1h;
  const auto html = render(page).html.plain;
  BOOST_TEST(!has(html, "An old story"));
  BOOST_TEST(has(html, "<a href=\"../status/meridian/history\">Older incidents</a>"));
  BOOST_TEST(has(render(page).atom.plain, "An old story"));
  const auto history = history_page(page).html;
  BOOST_TEST(has(history, "An old story"));
  BOOST_TEST(has(history, "href=\"../../status/meridian\""));
}

BOOST_AUTO_TEST_CASE(paused_monitors_are_not_waited_for) {
  auto page = page_all_up();
  page.overall = overall_status::paused;
  for (auto& one : page.monitors)
    one.state = monitor_state::paused;
  const auto answers = render(page);
  BOOST_TEST(has(answers.html.plain, "id=\"overall\">Monitoring is paused<"));
  BOOST_TEST(has(answers.status.plain, "Monitoring Is Paused"));
  // Programs know no other word for it.
  BOOST_TEST(has(answers.json.plain, "\"status\":\"unknown\""));
}

BOOST_AUTO_TEST_CASE(an_answer_within_a_millisecond_is_seen) {
  auto page = page_all_up();
  page.monitors.resize(1);
  page.monitors[0].response_ms = 0;
  for (auto& one : page.monitors[0].responses)
    one.average_ms = 0;
  const auto html = render(page).html.plain;
  BOOST_TEST(has(html, "<span class=\"ms\">&lt;1\u00a0ms</span>"));
  BOOST_TEST(has(between(html, "preserveAspectRatio=\"none\"", "</svg>"), "V99"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
