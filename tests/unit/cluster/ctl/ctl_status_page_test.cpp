#include <boost/test/unit_test.hpp>

#include "ctl_fixture.hpp"

BOOST_AUTO_TEST_SUITE(ctl_status_page_test)

namespace {

using namespace statushive;

constexpr auto page =
    R"({"id":"p1","name":"My Status","slug":"my-status","theme":"auto","is_public":true,)"
    R"("monitor_ids":["m1","m2"],"description":null,"accent_color":null,"time_zone":"UTC",)"
    R"("language":"en","domains":["status.example.com"],"has_password":false,)"
    R"("show_response_times":true,"indexed":false,"created_at":"T1","updated_at":"T2"})";

std::string one_page() {
  return R"({"status_page":)" + std::string(page) + '}';
}

}  // namespace

BOOST_FIXTURE_TEST_SUITE(ctl_status_page, tests::ctl_token_fixture)

BOOST_AUTO_TEST_CASE(pages_are_a_table) {
  answer(200, R"({"status_pages":[)" + std::string(page) + R"(],"total":1})");
  BOOST_TEST(run("status-page list") == 0);
  BOOST_TEST(latest_request() == "GET /api/status-pages?limit=50&offset=0");
  BOOST_TEST(out.str() ==
             "ID  NAME       SLUG       PUBLIC  MONITORS\n"
             "p1  My Status  my-status  yes            2\n");
}

BOOST_AUTO_TEST_CASE(a_page_is_shown_with_its_monitors) {
  answer(200, R"({"status_page":)" + std::string(page) +
                  R"(,"monitors":[{"name":"Shop"},{"name":"Blog"}]})");
  BOOST_TEST(run("status-page show p1") == 0);
  BOOST_TEST(latest_request() == "GET /api/status-pages/p1");
  BOOST_TEST(out.str() ==
             "id              p1\n"
             "name            My Status\n"
             "slug            my-status\n"
             "description     -\n"
             "public          yes\n"
             "password        no\n"
             "monitors        Shop, Blog\n"
             "domains         status.example.com\n"
             "theme           auto\n"
             "accent color    -\n"
             "language        en\n"
             "time zone       UTC\n"
             "response times  yes\n"
             "indexed         no\n"
             "created         T1\n"
             "updated         T2\n");
}

BOOST_AUTO_TEST_CASE(a_page_is_created_with_what_is_said) {
  answer(201, one_page());
  BOOST_TEST(run_words({"status-page", "create", "My Status", "--monitor", "m1", "--monitor", "m2",
                        "--domain", "status.example.com"}) == 0);
  BOOST_TEST(latest_request() ==
             R"(POST /api/status-pages {"name":"My Status","monitor_ids":["m1","m2"],)"
             R"("domains":["status.example.com"]})");
  BOOST_TEST(out.str() == "status page p1 \"My Status\" is at " + std::string(ctl::default_server) +
                              "/status/my-status\n");
  answer(409, R"({"error":"the slug x1y is taken","code":"slug_taken","field":"slug"})");
  BOOST_TEST(run("status-page create Mine --slug x1y") == 1);
  BOOST_TEST(err.str() == "error: create status page \"Mine\": the slug x1y is taken\n");
}

BOOST_AUTO_TEST_CASE(a_page_is_changed) {
  answer(200, one_page());
  BOOST_TEST(run("status-page update p1 --theme dark --public no") == 0);
  BOOST_TEST(latest_request() == R"(PUT /api/status-pages/p1 {"theme":"dark","is_public":false})");
  BOOST_TEST(run("status-page update p1 --theme blue") == 2);
  BOOST_TEST(run("status-page update p1") == 2);
}

BOOST_AUTO_TEST_CASE(a_pages_password_is_asked_for_or_read_and_removed) {
  answer(200, one_page());
  io.is_interactive = true;
  BOOST_TEST(run("status-page update p1 --password") == 0);
  BOOST_TEST(latest_request() == R"(PUT /api/status-pages/p1 {"password":"hunter22"})");
  type("open sesame\n");
  answer(200, one_page());
  BOOST_TEST(run("status-page update p1 --password-stdin") == 0);
  BOOST_TEST(latest_request() == R"(PUT /api/status-pages/p1 {"password":"open sesame"})");
  answer(200, one_page());
  BOOST_TEST(run("status-page update p1 --no-password") == 0);
  BOOST_TEST(latest_request() == R"(PUT /api/status-pages/p1 {"password":null})");
}

BOOST_AUTO_TEST_CASE(a_page_is_deleted) {
  answer(200, R"({"deleted":true})");
  BOOST_TEST(run("status-page delete p1 --yes") == 0);
  BOOST_TEST(latest_request() == "DELETE /api/status-pages/p1");
  BOOST_TEST(out.str() == "status page p1 is deleted\n");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
