#include <boost/test/unit_test.hpp>

#include "ctl_fixture.hpp"

BOOST_AUTO_TEST_SUITE(ctl_incident_test)

namespace {

using namespace statushive;

std::string incident_with(const std::string& status, const std::string& more = {}) {
  return R"({"incident":{"id":"i1","title":"Orders fail","severity":"major","status":")" + status +
         R"(","status_page_id":null,"affected_monitor_ids":["m1","m2"],"source":"manual",)"
         R"("acknowledged_by":null,"started_at":"T1","updated_at":"T2","resolved_at":null)" +
         more + "}}";
}

}  // namespace

BOOST_FIXTURE_TEST_SUITE(ctl_incident, tests::ctl_token_fixture)

BOOST_AUTO_TEST_CASE(incidents_are_a_table) {
  answer(200, R"({"incidents":[{"id":"i1","title":"Orders fail","severity":"major",
      "status":"resolved","started_at":"T1","resolved_at":"T2"},{"id":"i2","title":"Slow",
      "severity":"minor","status":"identified","started_at":"T3","resolved_at":null}],"total":2})");
  BOOST_TEST(run("incident list --status identified --monitor m1") == 0);
  BOOST_TEST(latest_request() ==
             "GET /api/incidents?limit=50&offset=0&status=identified&monitor_id=m1");
  BOOST_TEST(out.str() ==
             "ID  STATUS      SEVERITY  STARTED  RESOLVED  TITLE\n"
             "i1  resolved    major     T1       T2        Orders fail\n"
             "i2  identified  minor     T3       -         Slow\n");
  BOOST_TEST(run("incident list --status closed") == 2);
}

BOOST_AUTO_TEST_CASE(an_incident_is_shown_with_its_updates) {
  answer(200, incident_with("identified", R"(,"incident_updates":[{"status":"identified",
      "message":"A disk is full","created_at":"T3"}])"));
  BOOST_TEST(run("incident show i1") == 0);
  BOOST_TEST(latest_request() == "GET /api/incidents/i1");
  BOOST_TEST(out.str() ==
             "id               i1\n"
             "title            Orders fail\n"
             "status           identified\n"
             "severity         major\n"
             "source           manual\n"
             "monitors         m1, m2\n"
             "status page      -\n"
             "acknowledged by  -\n"
             "acknowledged     -\n"
             "started          T1\n"
             "updated          T2\n"
             "resolved         -\n"
             "postmortem       -\n"
             "\n"
             "TIME  STATUS      MESSAGE\n"
             "T3    identified  A disk is full\n");
}

BOOST_AUTO_TEST_CASE(the_servers_hint_is_passed_on) {
  answer(201, R"({"incident":{"id":"i1","title":"Slow","status":"investigating"},)"
              R"("hint":"no status page shows it"})");
  BOOST_TEST(run("incident create Slow") == 0);
  BOOST_TEST(out.str() == "incident i1 \"Slow\" is investigating\n");
  BOOST_TEST(err.str() == "hint: no status page shows it\n");
}

BOOST_AUTO_TEST_CASE(an_incident_is_opened_once_with_what_is_said) {
  answer(201, incident_with("investigating"));
  BOOST_TEST(run_words({"incident", "create", "Orders fail", "--severity", "major", "--message",
                        "Looking into it", "--monitor", "m1", "--monitor", "m2"}) == 0);
  BOOST_TEST(latest_request() ==
             R"(POST /api/incidents {"title":"Orders fail","severity":"major",)"
             R"("message":"Looking into it","affected_monitor_ids":["m1","m2"]})");
  BOOST_TEST(http.requests.back().idempotency_key.size() == 36u);
  BOOST_TEST(out.str() == "incident i1 \"Orders fail\" is investigating\n");
  answer(201, incident_with("investigating"));
  BOOST_TEST(run("incident create --template t1") == 0);
  BOOST_TEST(latest_request() == R"(POST /api/incidents {"template_id":"t1"})");
}

BOOST_AUTO_TEST_CASE(an_incident_is_changed_posted_to_and_resolved) {
  answer(200, incident_with("identified"));
  BOOST_TEST(run("incident update i1 --status identified --page p1") == 0);
  BOOST_TEST(latest_request() ==
             R"(PUT /api/incidents/i1 {"status":"identified","status_page_id":"p1"})");
  answer(201, incident_with("monitoring"));
  BOOST_TEST(run("incident post i1 Fixed --status monitoring") == 0);
  BOOST_TEST(latest_request() ==
             R"(POST /api/incidents/i1/updates {"status":"monitoring","message":"Fixed"})");
  BOOST_TEST(out.str() == "incident i1 \"Orders fail\" is monitoring\n");
  answer(200, incident_with("resolved"));
  BOOST_TEST(run("incident resolve i1") == 0);
  BOOST_TEST(latest_request() == R"(PUT /api/incidents/i1 {"status":"resolved"})");
  answer(201, incident_with("resolved"));
  BOOST_TEST(run("incident resolve i1 --message Over") == 0);
  BOOST_TEST(latest_request() ==
             R"(POST /api/incidents/i1/updates {"status":"resolved","message":"Over"})");
  BOOST_TEST(run("incident post i1 Fixed") == 2);
  BOOST_TEST(run("incident update i1") == 2);
  BOOST_TEST(err.str() ==
             "error: update incident i1: nothing is given to change\n"
             "hint: statushivectl incident update --help\n");
}

BOOST_AUTO_TEST_CASE(somebody_takes_an_incident_and_gives_it_back) {
  answer(200, R"({"incident":{"id":"i1","title":"Orders fail","acknowledged_by":"u1"}})");
  BOOST_TEST(run("incident acknowledge i1") == 0);
  BOOST_TEST(latest_request() == R"(PUT /api/incidents/i1 {"acknowledged":true})");
  BOOST_TEST(out.str() == "incident i1 \"Orders fail\" is worked on by user u1\n");
  answer(200, R"({"incident":{"id":"i1","title":"Orders fail","acknowledged_by":null}})");
  BOOST_TEST(run("incident acknowledge i1 --withdraw") == 0);
  BOOST_TEST(latest_request() == R"(PUT /api/incidents/i1 {"acknowledged":false})");
  BOOST_TEST(out.str() == "incident i1 \"Orders fail\" is nobody's\n");
}

BOOST_AUTO_TEST_CASE(an_incident_is_deleted_by_who_is_sure) {
  BOOST_TEST(run("incident delete i1") == 2);
  BOOST_TEST(http.requests.empty());
  answer(200, R"({"deleted":true})");
  BOOST_TEST(run("incident delete i1 --yes") == 0);
  BOOST_TEST(latest_request() == "DELETE /api/incidents/i1");
  BOOST_TEST(out.str() == "incident i1 is deleted\n");
  answer(404, R"({"error":"there is no incident i1","code":"not_found"})");
  BOOST_TEST(run("incident show i1") == 3);
  BOOST_TEST(err.str() == "error: show incident i1: there is no incident i1\n");
}

BOOST_AUTO_TEST_CASE(templates_are_written_listed_and_changed) {
  const auto body = R"({"incident_template":{"id":"t1","name":"Payments","title":"Payments fail",)"
                    R"("severity":"major","status":"investigating","message":null}})";
  answer(201, body);
  BOOST_TEST(run_words({"incident-template", "create", "Payments", "Payments fail", "--severity",
                        "major"}) == 0);
  BOOST_TEST(latest_request() ==
             R"(POST /api/incident-templates {"name":"Payments","title":"Payments fail",)"
             R"("severity":"major"})");
  BOOST_TEST(out.str() == "incident template t1 \"Payments\" makes incidents \"Payments fail\"\n");
  answer(200, R"({"incident_templates":[{"id":"t1","name":"Payments","title":"Payments fail",
      "severity":"major","status":"investigating"}],"total":1})");
  BOOST_TEST(run("incident-template list") == 0);
  BOOST_TEST(out.str() ==
             "ID  NAME      STATUS         SEVERITY  TITLE\n"
             "t1  Payments  investigating  major     Payments fail\n");
  answer(200, body);
  BOOST_TEST(run("incident-template update t1 --message Sorry") == 0);
  BOOST_TEST(latest_request() == R"(PUT /api/incident-templates/t1 {"message":"Sorry"})");
  answer(200, R"({"deleted":true})");
  BOOST_TEST(run("incident-template delete t1 --yes") == 0);
  BOOST_TEST(out.str() == "incident template t1 is deleted\n");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
