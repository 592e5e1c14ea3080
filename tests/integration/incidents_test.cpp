// Incidents and their templates over the real binary, as the contract has them.

#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include "tests/integration/nodes/shared_node.hpp"
#include "tests/support/eventually.hpp"

BOOST_AUTO_TEST_SUITE(incidents_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using boost::json::array;
using boost::json::object;
using boost::json::value;
using tests::api_answer;
using tests::api_client;
using tests::eventually;
using tests::expect_error;
using tests::shared_node;

constexpr const char* nothing = "018c0000-0000-7000-8000-000000000000";

struct fixture {
  const shared_node& shared = shared_node::instance();
  const api_client& api = shared.admin;
};

/// What a creation made, under its name in the answer.
object made(const api_client& api, const std::string& path, const object& body,
            const std::string& name) {
  const auto answer = api.post(path, body);
  BOOST_REQUIRE_MESSAGE(answer.status == 201, answer.body);
  return answer.json().at(name).as_object();
}

std::string id_of(const object& of) {
  return of.at("id").as_string().c_str();
}

object open_incident(const api_client& api, const object& body) {
  return made(api, "/api/incidents", body, "incident");
}

object make_monitor(const api_client& api, const std::string& name) {
  return made(api, "/api/monitors",
              {{"name", name},
               {"url", "http://example.invalid/"},
               {"interval_seconds", 86400},
               {"opens_incidents", false}},
              "monitor");
}

object incident_at(const api_client& api, const std::string& id) {
  const auto shown = api.get("/api/incidents/" + id);
  BOOST_REQUIRE_MESSAGE(shown.status == 200, shown.body);
  return shown.json().at("incident").as_object();
}

std::vector<std::string> titles_at(const api_client& api, const std::string& query) {
  const auto listed = api.get("/api/incidents" + query);
  BOOST_REQUIRE_MESSAGE(listed.status == 200, listed.body);
  std::vector<std::string> titles;
  const auto body = listed.json();
  for (const auto& one : body.at("incidents").as_array())
    titles.emplace_back(one.at("title").as_string().c_str());
  return titles;
}

}  // namespace

BOOST_FIXTURE_TEST_SUITE(incidents, fixture)

BOOST_AUTO_TEST_CASE(the_documented_requests_take_an_incident_from_its_opening_to_its_end) {
  const auto incident = open_incident(api, {{"title", "API Outage"},
                                            {"severity", "major"},
                                            {"status", "investigating"},
                                            {"message", "Looking into it"}});
  const auto path = "/api/incidents/" + id_of(incident);
  BOOST_TEST(incident.at("severity") == "major");
  BOOST_TEST(incident.at("status") == "investigating");
  BOOST_TEST(incident.at("source") == "manual");
  BOOST_TEST(incident.at("resolved_at").is_null());
  BOOST_TEST(incident.at("started_at") == incident.at("created_at"));

  const auto posted = api.post(path + "/updates", object{{"status", "monitoring"},
                                                         {"message", "Fix deployed, monitoring."}});
  BOOST_REQUIRE_MESSAGE(posted.status == 201, posted.body);
  BOOST_TEST(posted.json().at("update").at("message") == "Fix deployed, monitoring.");
  BOOST_TEST(posted.json().at("update").at("incident_id") == incident.at("id"));
  BOOST_TEST(posted.json().at("incident").at("status") == "monitoring");

  const auto resolved = api.put(path, object{{"status", "resolved"}});
  BOOST_REQUIRE_MESSAGE(resolved.status == 200, resolved.body);
  BOOST_TEST(resolved.json().at("incident").at("resolved_at").is_string());

  const auto shown = incident_at(api, id_of(incident));
  const auto& updates = shown.at("incident_updates").as_array();
  BOOST_REQUIRE(updates.size() == 2u);
  BOOST_TEST(updates[0].at("message") == "Looking into it");
  BOOST_TEST(updates[0].at("status") == "investigating");
  BOOST_TEST(updates[1].at("status") == "monitoring");

  const auto reopened = api.put(path, object{{"status", "identified"}}).json().at("incident");
  BOOST_TEST(reopened.at("resolved_at").is_null());
  BOOST_TEST(api.del(path).json() == value(object{{"deleted", true}}));
  expect_error(api.get(path), 404, "not_found");
  expect_error(api.post(path + "/updates", object{{"status", "resolved"}, {"message", "m"}}), 404,
               "not_found");
}

BOOST_AUTO_TEST_CASE(a_new_incident_has_the_documented_defaults) {
  const auto incident = open_incident(api, {{"title", "Defaults"}});
  BOOST_TEST(incident.at("severity") == "minor");
  BOOST_TEST(incident.at("status") == "investigating");
  BOOST_TEST(incident.at("status_page_id").is_null());
  BOOST_TEST(incident.at("monitor_id").is_null());
  BOOST_TEST(incident_at(api, id_of(incident)).at("incident_updates").as_array().empty());
  expect_error(api.post("/api/incidents", object{}), 400, "missing_field", "title");
  expect_error(api.post("/api/incidents", object{{"title", std::string(301, 'x')}}), 400,
               "invalid_field", "title");
}

BOOST_AUTO_TEST_CASE(incidents_are_listed_newest_first_and_counted_with_the_filter) {
  const auto member = shared.member("lists@example.com", "free");
  const auto monitor = make_monitor(member, "listed");
  for (const auto* title : {"one", "two", "three"})
    open_incident(member, {{"title", title}});
  open_incident(member,
                {{"title", "four"}, {"status", "resolved"}, {"monitor_id", monitor.at("id")}});
  BOOST_TEST((titles_at(member, "") == std::vector<std::string>{"four", "three", "two", "one"}));
  BOOST_TEST((titles_at(member, "?limit=2&offset=1") == std::vector<std::string>{"three", "two"}));
  BOOST_TEST((titles_at(member, "?status=resolved") == std::vector<std::string>{"four"}));
  BOOST_TEST(
      (titles_at(member, "?monitor_id=" + id_of(monitor)) == std::vector<std::string>{"four"}));
  BOOST_TEST(titles_at(member, "?monitor_id=" + std::string(nothing)).empty());
  BOOST_TEST(
      member.get("/api/incidents?status=investigating&limit=1").json().at("total").as_int64() == 3);
  expect_error(member.get("/api/incidents?status=closed"), 400, "invalid_parameter", "status");
  expect_error(member.get("/api/incidents?limit=101"), 400, "invalid_parameter", "limit");
}

BOOST_AUTO_TEST_CASE(nobody_sees_changes_or_names_what_is_another_accounts) {
  const auto member = shared.member("stranger@example.com", "pro");
  const auto monitor = make_monitor(api, "not theirs");
  const auto incident = open_incident(api, {{"title", "Private"}});
  const auto path = "/api/incidents/" + id_of(incident);
  expect_error(member.get(path), 403, "not_owner");
  expect_error(member.put(path, object{{"title", "Mine"}}), 403, "not_owner");
  expect_error(member.del(path), 403, "not_owner");
  expect_error(member.post(path + "/updates", object{{"status", "resolved"}, {"message", "m"}}),
               403, "not_owner");
  const auto naming = [&](const char* field, const value& id) {
    return member.post("/api/incidents", object{{"title", "t"}, {field, id}});
  };
  expect_error(naming("monitor_id", monitor.at("id")), 403, "not_owner", "monitor_id");
  expect_error(naming("monitor_id", nothing), 400, "invalid_field", "monitor_id");
  expect_error(naming("status_page_id", nothing), 400, "invalid_field", "status_page_id");
  expect_error(naming("template_id", nothing), 400, "invalid_field", "template_id");
  BOOST_TEST(titles_at(member, "").empty());
}

BOOST_AUTO_TEST_CASE(what_is_deleted_leaves_the_incidents_that_name_it) {
  const auto first = make_monitor(api, "first");
  const auto second = make_monitor(api, "second");
  const auto page = made(api, "/api/status-pages", {{"name", "Short-lived"}}, "status_page");
  const auto id =
      id_of(open_incident(api, {{"title", "Both"},
                                {"affected_monitor_ids", array{first.at("id"), second.at("id")}},
                                {"status_page_id", page.at("id")}}));
  BOOST_TEST(incident_at(api, id).at("monitor_id") == first.at("id"));
  BOOST_REQUIRE(api.del("/api/monitors/" + id_of(first)).status == 200);
  BOOST_REQUIRE(api.del("/api/status-pages/" + id_of(page)).status == 200);
  BOOST_TEST(eventually(10s, [&] {
    const auto now = incident_at(api, id);
    return now.at("monitor_id") == second.at("id") && now.at("status_page_id").is_null() &&
           now.at("affected_monitor_ids") == array{second.at("id")};
  }));
}

BOOST_AUTO_TEST_CASE(somebody_works_on_an_incident_until_they_take_it_back) {
  const auto me = api.get("/api/me").json().at("user").at("id");
  const auto path = "/api/incidents/" + id_of(open_incident(api, {{"title", "Whose?"}}));
  const auto taken = api.put(path, object{{"acknowledged", true}}).json().at("incident");
  BOOST_TEST(taken.at("acknowledged_by") == me);
  BOOST_TEST(taken.at("acknowledged_at").is_string());
  const auto left = api.put(path, object{{"acknowledged", false}}).json().at("incident");
  BOOST_TEST(left.at("acknowledged_by").is_null());
  BOOST_TEST(left.at("acknowledged_at").is_null());
}

BOOST_AUTO_TEST_CASE(changes_keep_to_if_match_and_creations_to_their_idempotency_key) {
  const auto once = api.with({"Idempotency-Key: one-incident"});
  const object body{{"title", "Once"}, {"message", "m"}};
  const auto first = open_incident(once, body);
  BOOST_TEST(open_incident(once, body).at("id") == first.at("id"));
  BOOST_TEST(incident_at(api, id_of(first)).at("incident_updates").as_array().size() == 1u);

  const auto path = "/api/incidents/" + id_of(first);
  const auto noted = api.with({"Idempotency-Key: one-update"});
  const object note{{"status", "identified"}, {"message", "said once"}};
  const auto update = made(noted, path + "/updates", note, "update");
  BOOST_TEST(made(noted, path + "/updates", note, "update").at("id") == update.at("id"));
  BOOST_TEST(incident_at(api, id_of(first)).at("incident_updates").as_array().size() == 2u);

  const auto tag = api.get(path).headers.at("etag");
  const auto bound = api.with({"If-Match: " + tag});
  BOOST_TEST(bound.put(path, object{{"severity", "major"}}).status == 200);
  expect_error(bound.put(path, object{{"severity", "minor"}}), 409, "if_match_failed");
  expect_error(bound.del(path), 409, "if_match_failed");
}

BOOST_AUTO_TEST_CASE(a_template_gives_the_words_that_the_body_does_not) {
  const auto words = made(api, "/api/incident-templates",
                          {{"name", "Payments"},
                           {"title", "Payments fail"},
                           {"severity", "critical"},
                           {"status", "identified"},
                           {"message", "Our provider has an outage."}},
                          "incident_template");
  const auto path = "/api/incident-templates/" + id_of(words);
  const auto whole = open_incident(api, {{"template_id", words.at("id")}});
  BOOST_TEST(whole.at("title") == "Payments fail");
  BOOST_TEST(whole.at("severity") == "critical");
  BOOST_TEST(whole.at("status") == "identified");
  const auto shown = incident_at(api, id_of(whole));
  BOOST_TEST(shown.at("incident_updates").at(0).at("message") == "Our provider has an outage.");
  const auto own = open_incident(
      api, {{"template_id", words.at("id")}, {"title", "Cards fail"}, {"severity", "minor"}});
  BOOST_TEST(own.at("title") == "Cards fail");
  BOOST_TEST(own.at("severity") == "minor");
  BOOST_TEST(own.at("status") == "identified");

  BOOST_TEST(api.put(path, object{{"message", nullptr}}).status == 200);
  const auto changed = api.get(path).json().at("incident_template");
  BOOST_TEST(changed.at("message").is_null());
  BOOST_TEST(changed.at("title") == "Payments fail");
  const auto listed = api.get("/api/incident-templates").json();
  BOOST_TEST(listed.at("total").as_int64() == 1);
  BOOST_TEST(listed.at("incident_templates").at(0) == changed);
  BOOST_TEST(api.del(path).status == 200);
  expect_error(api.get(path), 404, "not_found");
}

BOOST_AUTO_TEST_CASE(the_audit_tells_who_changed_an_incident_and_how) {
  const auto id = id_of(open_incident(api, {{"title", "Audited"}}));
  BOOST_REQUIRE(api.put("/api/incidents/" + id, object{{"severity", "major"}}).status == 200);
  const auto audit = api.get("/api/audit?resource_id=" + id).json().at("audit");
  BOOST_REQUIRE(audit.as_array().size() == 2u);
  BOOST_TEST(audit.at(0).at("action") == "update_incident");
  BOOST_TEST(audit.at(0).at("before").at("severity") == "minor");
  BOOST_TEST(audit.at(0).at("after").at("severity") == "major");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
