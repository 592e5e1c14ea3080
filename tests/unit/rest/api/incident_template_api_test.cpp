#include <map>

#include <boost/test/unit_test.hpp>

#include "api_fixture.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(incident_template_api_test)

namespace {

using enum http::method;

constexpr char all[] = "/api/incident-templates";
const std::string one = std::string(all) + '/' + sample_id;

incident_template sample_template() {
  incident_template shown;
  shown.id = incident_template_id::parse(sample_id).value();
  shown.account = account_id::parse("0190a6f0-0000-7000-8000-00000000000b").value();
  shown.spec = {"Payment provider down", "Payments fail", incident_severity::critical,
                incident_status::identified, "Our provider has an outage."};
  shown.created_at = from_ms(1'700'000'000'000);
  shown.updated_at = from_ms(1'700'000'000'123);
  shown.revision = 12;
  return shown;
}

BOOST_FIXTURE_TEST_SUITE(incident_template_api, api_fixture)

BOOST_AUTO_TEST_CASE(a_new_template_has_what_the_body_says_and_the_defaults) {
  incident_templates.one_answer = sample_template();
  const auto answer = post_to(all, R"({"name":"Payment provider down","title":"Payments fail"})");
  BOOST_TEST(answer.status == 201);
  BOOST_TEST(is_golden("incident_template", answer.body));
  BOOST_TEST(header_of(answer, "ETag") == "\"12\"");
  BOOST_TEST(header_of(answer, "Location") == one);
  const incident_template_spec expected{.name = "Payment provider down",
                                        .title = "Payments fail",
                                        .severity = incident_severity::minor,
                                        .status = incident_status::investigating,
                                        .message = ""};
  BOOST_TEST((incident_templates.spec == expected));
}

BOOST_AUTO_TEST_CASE(a_bad_field_of_a_template_is_refused_by_name) {
  const std::map<std::string, std::string> cases = {
      {R"("title":"t")", "name"},
      {R"("name":"n")", "title"},
      {R"("name":"n","title":"")", "title"},
      {R"("name":"n","title":"t","message":7)", "message"},
      {R"("name":"n","title":"t","severity":"worst")", "severity"},
      {R"("name":"n","title":"t","created_at":null)", "created_at"},
      {R"("name":"n","title":"t","monitor_id":null)", "monitor_id"}};
  for (const auto& [members, field] : cases) {
    const auto answer = post_to(all, '{' + members + '}');
    BOOST_TEST(status_and_field(answer) == "400 " + field, answer.body);
  }
  BOOST_TEST(incident_templates.calls == 0);
}

BOOST_AUTO_TEST_CASE(templates_are_listed_shown_changed_and_deleted) {
  auto without_message = sample_template();
  without_message.spec.message.clear();
  incident_templates.list_answer =
      owned_list<incident_template_spec>{{sample_template(), without_message}, 12};
  incident_templates.one_answer = sample_template();
  incident_templates.remove_answer = result<void>();
  BOOST_TEST(
      is_golden("incident_template_list", get_from(std::string(all) + "?limit=2&offset=3").body));
  BOOST_TEST(incident_templates.query.limit == 2);
  BOOST_TEST(incident_templates.query.offset == 3);
  BOOST_TEST(header_of(get_from(one), "ETag") == "\"12\"");
  BOOST_TEST(put_to(one, R"({"message":null})").status == 200);
  incident_template_patch expected;
  expected[&incident_template_spec::message] = "";
  BOOST_TEST((incident_templates.patch == expected));
  BOOST_TEST(call(del, one).body == R"({"deleted":true})");
  BOOST_TEST(incident_templates.id.str() == sample_id);
}

BOOST_AUTO_TEST_CASE(too_many_templates_are_refused) {
  incident_templates.one_answer =
      error(errc::resource_exhausted, "too_many_incident_templates", "a sentence");
  BOOST_TEST(status_and_code(post_to(all, R"({"name":"n","title":"t"})")) ==
             "429 too_many_incident_templates");
  BOOST_TEST(logged.empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
