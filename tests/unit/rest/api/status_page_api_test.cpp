#include <map>

#include <boost/test/unit_test.hpp>

#include "api_fixture.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(status_page_api_test)

namespace {

using enum http::method;

constexpr char all[] = "/api/status-pages";
const std::string one = std::string(all) + '/' + sample_id;
constexpr char first_monitor[] = "0190a6f0-0000-7000-8000-000000000011";
constexpr char second_monitor[] = "0190a6f0-0000-7000-8000-000000000012";

status_page sample_page() {
  status_page shown;
  shown.id = status_page_id::parse(sample_id).value();
  shown.account = account_id::parse("0190a6f0-0000-7000-8000-00000000000b").value();
  shown.spec.name = "My Status";
  shown.spec.slug = "my-status";
  shown.created_at = from_ms(1'700'000'000'000);
  shown.updated_at = from_ms(1'700'000'000'123);
  shown.revision = 31;
  return shown;
}

/// With something in every field that may be null or empty.
status_page full_page() {
  auto shown = sample_page();
  auto& spec = shown.spec;
  spec.theme = page_theme::dark;
  spec.is_public = false;
  spec.monitors = {{monitor_id::parse(first_monitor).value(), "Shop", "Where you buy", "web"},
                   {monitor_id::parse(second_monitor).value(), "", "", ""}};
  spec.groups = {{"all", "Everything", "", ""}, {"web", "Web", "What you see", "all"}};
  spec.description = "How we are";
  spec.logo = page_logo{"image/gif", "GIF89a"};
  spec.accent_color = "#0a7d33";
  spec.time_zone = "Europe/Paris";
  spec.language = page_language::french;
  spec.domains = {"status.example.com"};
  spec.password_hash = "$argon2id$never-shown";
  spec.shows_response_times = false;
  spec.is_indexed = false;
  return shown;
}

BOOST_FIXTURE_TEST_SUITE(status_page_api, api_fixture)

BOOST_AUTO_TEST_CASE(the_documented_creation_makes_a_page) {
  status_pages.change_answer = sample_page();
  const auto answer =
      post_to(all, R"({"name":"My Status","slug":"my-status","monitor_ids":[")" +
                       std::string(second_monitor) + "\",\"" + first_monitor + "\"]}");
  BOOST_TEST(answer.status == 201);
  BOOST_TEST(is_golden("status_page_created", answer.body));
  BOOST_TEST(header_of(answer, "ETag") == "\"31\"");
  BOOST_TEST(header_of(answer, "Location") == one);
  const auto& changes = status_pages.changes;
  BOOST_TEST(*changes.patch.find(&status_page_spec::name) == "My Status");
  BOOST_TEST(*changes.patch.find(&status_page_spec::slug) == "my-status");
  BOOST_REQUIRE(changes.monitors.value().size() == 2U);
  BOOST_TEST((*changes.monitors)[0].str() == second_monitor);
  BOOST_TEST(!changes.settings.has_value());
  BOOST_TEST(!changes.password.has_value());
  BOOST_TEST(changes.patch.find(&status_page_spec::theme) == nullptr);
}

BOOST_AUTO_TEST_CASE(every_field_of_a_page_is_taken) {
  status_pages.change_answer = full_page();
  const auto answer = put_to(one, R"({"theme":"dark","is_public":false,"description":"How we are",
      "groups":[{"id":"all","name":"Everything"},
                {"id":"web","name":"Web","description":"What you see","parent_id":"all"}],
      "monitor_settings":[{"monitor_id":")" +
                                      std::string(first_monitor) + R"(","name":"Shop",
          "description":"Where you buy","group_id":"web"}],
      "logo":"data:image/gif;base64,R0lGODlh","accent_color":"#0a7d33","time_zone":"Europe/Paris",
      "language":"fr","domains":["status.example.com"],"password":"open sesame",
      "show_response_times":false,"indexed":false})");
  BOOST_TEST(answer.status == 200);
  const auto full = full_page().spec;
  status_page_patch expected;
  expected[&status_page_spec::theme] = full.theme;
  expected[&status_page_spec::is_public] = false;
  expected[&status_page_spec::description] = full.description;
  expected[&status_page_spec::groups] = full.groups;
  expected[&status_page_spec::accent_color] = full.accent_color;
  expected[&status_page_spec::time_zone] = full.time_zone;
  expected[&status_page_spec::language] = full.language;
  expected[&status_page_spec::domains] = full.domains;
  expected[&status_page_spec::shows_response_times] = false;
  expected[&status_page_spec::is_indexed] = false;
  const auto& changes = status_pages.changes;
  BOOST_TEST((changes.patch == expected));
  BOOST_TEST((changes.settings == std::vector{full.monitors.front()}));
  BOOST_TEST(!changes.monitors.has_value());
  BOOST_TEST(changes.logo.value() == "data:image/gif;base64,R0lGODlh");
  BOOST_TEST(changes.password.value() == "open sesame");
}

BOOST_AUTO_TEST_CASE(null_removes_what_a_page_may_lack) {
  status_pages.change_answer = sample_page();
  BOOST_TEST(put_to(one, R"({"description":null,"logo":null,"accent_color":null,"password":null,
                             "monitor_ids":[],"groups":[],"domains":[]})")
                 .status == 200);
  const auto& changes = status_pages.changes;
  BOOST_TEST(changes.patch.find(&status_page_spec::description)->empty());
  BOOST_TEST(changes.logo.value().empty());
  BOOST_TEST(changes.patch.find(&status_page_spec::accent_color)->empty());
  BOOST_TEST(changes.password.value().empty());
  BOOST_TEST(changes.monitors.value().empty());
  BOOST_TEST(changes.patch.find(&status_page_spec::groups)->empty());
  BOOST_TEST(changes.patch.find(&status_page_spec::domains)->empty());
}

BOOST_AUTO_TEST_CASE(a_bad_field_of_a_page_is_refused_by_name) {
  const std::string id = first_monitor;
  const std::map<std::string, std::string> cases = {
      {R"("slug":"my-status")", "name"},
      {R"("name":"n","slug":"ab")", "slug"},
      {R"("name":"n","slug":7)", "slug"},
      {R"("name":"n","theme":"blue")", "theme"},
      {R"("name":"n","is_public":2)", "is_public"},
      {R"("name":"n","monitor_ids":["x"])", "monitor_ids[0]"},
      {"\"name\":\"n\",\"monitor_ids\":[\"" + id + "\",\"" + id + "\"]", "monitor_ids[1]"},
      {R"("name":"n","groups":{})", "groups"},
      {R"("name":"n","groups":["web"])", "groups[0]"},
      {R"("name":"n","groups":[{"id":"web"}])", "groups[0].name"},
      {R"("name":"n","groups":[{"id":"a","name":"a"},{"id":"b","name":"b","colour":1}])",
       "groups[1].colour"},
      {R"("name":"n","groups":[{"id":"","name":"a"}])", "groups[0].id"},
      {R"("name":"n","monitor_settings":[{"name":"a"}])", "monitor_settings[0].monitor_id"},
      {R"("name":"n","domains":[""])", "domains[0]"},
      {R"("name":"n","accent_color":"green")", "accent_color"},
      {R"("name":"n","password":"short")", "password"},
      {R"("name":"n","has_password":true)", "has_password"},
      {R"("name":"n","logo_url":"x")", "logo_url"}};
  for (const auto& [members, field] : cases) {
    const auto answer = post_to(all, '{' + members + '}');
    BOOST_TEST(status_and_field(answer) == "400 " + field, answer.body);
  }
  BOOST_TEST(post_to(all, R"({"name":"n","password":"short"})").body.find("short") ==
             std::string::npos);
  BOOST_TEST(status_and_code(put_to(one, R"({"groups":[{"id":"web"}]})")) == "400 missing_field");
  BOOST_TEST(status_pages.calls == 0);
}

BOOST_AUTO_TEST_CASE(pages_are_listed_without_their_secrets) {
  status_pages.list_answer = status_page_list{{full_page(), sample_page()}, 5};
  const auto answer = get_from(std::string(all) + "?limit=2&offset=3");
  BOOST_TEST(is_golden("status_page_list", answer.body));
  BOOST_TEST(answer.body.find("never-shown") == std::string::npos);
  BOOST_TEST(status_pages.query.limit == 2);
  BOOST_TEST(status_pages.query.offset == 3);
}

BOOST_AUTO_TEST_CASE(one_page_is_shown_with_its_monitors_and_deleted) {
  status_pages.show_answer = status_page_details{full_page(), {sample_monitor()}};
  status_pages.remove_answer = result<void>();
  const auto answer = get_from(one);
  BOOST_TEST(answer.status == 200);
  BOOST_TEST(is_golden("status_page", answer.body));
  BOOST_TEST(header_of(answer, "ETag") == "\"31\"");
  BOOST_TEST(call(del, one).body == R"({"deleted":true})");
  BOOST_TEST(status_pages.id.str() == sample_id);
}

BOOST_AUTO_TEST_CASE(what_the_page_gateway_refuses_is_answered_with_its_status_and_code) {
  const auto refused = [&](errc code, const char* reason, http::method method) {
    status_pages.change_answer = error(code, reason, "a sentence");
    return status_and_code(method == post ? post_to(all, R"({"name":"n"})")
                                          : put_to(one, R"({"name":"n"})"));
  };
  BOOST_TEST(refused(errc::already_exists, "slug_taken", post) == "409 slug_taken");
  BOOST_TEST(refused(errc::already_exists, "slug_taken", put) == "409 slug_taken");
  BOOST_TEST(refused(errc::already_exists, "domain_taken", put) == "409 domain_taken");
  BOOST_TEST(refused(errc::permission_denied, "plan_limit", post) == "403 plan_limit");
  BOOST_TEST(refused(errc::permission_denied, "not_owner", put) == "403 not_owner");
  BOOST_TEST(refused(errc::unavailable, "no_memory", put) == "503 no_memory");
  BOOST_TEST(refused(errc::unavailable, "superseded", put) == "503 superseded");
  BOOST_TEST(logged.empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
