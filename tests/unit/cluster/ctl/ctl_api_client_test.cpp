#include <filesystem>

#include <boost/test/unit_test.hpp>

#include "cluster/ctl/api_client.hpp"
#include "ctl_fixture.hpp"

BOOST_AUTO_TEST_SUITE(ctl_api_client_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using tests::ctl_fixture;
using tests::ctl_token_fixture;

constexpr auto creation = "monitor create Shop https://example.com/";
constexpr auto created = R"({"monitor":{"id":"m1","name":"Shop","active":false}})";

error broken() {
  return {errc::unavailable, "broken_connection", "the connection broke (reset)"};
}

}  // namespace

BOOST_FIXTURE_TEST_SUITE(ctl_creations, ctl_token_fixture)

BOOST_AUTO_TEST_CASE(a_creation_is_repeated_once_under_the_same_key_when_the_connection_breaks) {
  answer(broken());
  answer(201, created);
  BOOST_TEST(run(creation) == 0);
  BOOST_REQUIRE(http.requests.size() == 2u);
  BOOST_TEST(http.requests[0].idempotency_key.size() == 36u);
  BOOST_TEST(http.requests[0].idempotency_key == http.requests[1].idempotency_key);
  BOOST_TEST(http.requests[0].body == http.requests[1].body);
  answer(201, created);
  BOOST_TEST(run(creation) == 0);
  BOOST_TEST(http.requests[2].idempotency_key != http.requests[0].idempotency_key);
}

BOOST_AUTO_TEST_CASE(a_creation_is_not_repeated_twice) {
  answer(broken());
  answer(broken());
  BOOST_TEST(run(creation) == 4);
  BOOST_TEST(http.requests.size() == 2u);
}

BOOST_AUTO_TEST_CASE(other_calls_and_other_failures_are_not_repeated) {
  answer(broken());
  BOOST_TEST(run("monitor pause m1") == 4);
  answer(error(errc::unavailable, "no_connection", "no connection (refused)"));
  BOOST_TEST(run(creation) == 4);
  answer(error(errc::deadline_exceeded, "timeout", "no answer in time"));
  BOOST_TEST(run(creation) == 4);
  answer(503, R"({"error":"the cluster has no leader","code":"no_leader"})");
  BOOST_TEST(run(creation) == 4);
  BOOST_TEST(http.requests.size() == 4u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(ctl_refusals, ctl_token_fixture)

BOOST_AUTO_TEST_CASE(a_rate_limit_says_when_to_try_again) {
  http.answers.push_back(fetch::http_answer{
      429, R"({"error":"too many requests","code":"rate_limited"})", std::chrono::seconds(250)});
  BOOST_TEST(run("monitor list") == 1);
  BOOST_TEST(err.str() == "error: list monitors: too many requests\nhint: try again in 4m10s\n");
  http.answers.push_back(fetch::http_answer{
      429, R"({"error":"no","code":"rate_limited","hint":"ask"})", std::chrono::seconds(250)});
  BOOST_TEST(run("monitor list") == 1);
  BOOST_TEST(err.str() == "error: list monitors: no\nhint: ask\n");
}

BOOST_AUTO_TEST_CASE(the_anon_key_goes_with_every_request_and_its_lack_is_told) {
  variables["STATUSHIVE_ANON_KEY"] = "from-the-environment";
  answer(200, R"({"monitors":[],"total":0})");
  BOOST_TEST(run("monitor list") == 0);
  BOOST_TEST(http.requests.back().anon_key == "from-the-environment");
  answer(200, R"({"monitors":[],"total":0})");
  BOOST_TEST(run("monitor list --anon-key from-a-flag") == 0);
  BOOST_TEST(http.requests.back().anon_key == "from-a-flag");
  BOOST_TEST(run_words({"--anon-key", "a\nb", "monitor", "list"}) == 2);
  variables.clear();
  variables["HOME"] = home.path();
  type("hunter22\n");
  answer(401, R"({"error":"the header apikey is missing","code":"missing_apikey"})");
  BOOST_TEST(run("login --email ada@example.com") == 6);
  BOOST_TEST(http.requests.back().anon_key == "");
  BOOST_TEST(err.str() ==
             "error: log in at http://127.0.0.1:8080: the header apikey is missing\n"
             "hint: --anon-key or STATUSHIVE_ANON_KEY; administrators see it in the settings\n");
}

BOOST_AUTO_TEST_CASE(a_missing_anon_key_does_not_cost_the_login) {
  variables.erase("STATUSHIVE_TOKEN");
  keep_login(time.now() + 1h);
  answer(401, R"({"error":"the header apikey is missing","code":"missing_apikey"})");
  BOOST_TEST(run("monitor list") == 6);
  BOOST_TEST(http.requests.size() == 1u);
  BOOST_TEST(logins.find(ctl::default_server).value().has_value());
}

BOOST_AUTO_TEST_SUITE_END()

namespace {

struct download_fixture : ctl_fixture {
  result<void> download() {
    ctl::api_client api(http, time, ctl::default_server, {token, logins, {}});
    return api.download("GET", "/api/export", {}, [this](std::string_view part) -> result<void> {
      got.emplace_back(part);
      return refusal ? result<void>(*refusal) : result<void>();
    });
  }

  std::optional<std::string> token;
  std::vector<std::string> got;
  std::optional<error> refusal;
};

}  // namespace

BOOST_FIXTURE_TEST_SUITE(ctl_downloads, download_fixture)

BOOST_AUTO_TEST_CASE(a_sink_gets_the_body) {
  token = "key";
  answer(200, "abcdef");
  BOOST_TEST(download().has_value());
  BOOST_TEST((got == std::vector<std::string>{"abc", "def"}));
  BOOST_TEST(latest_request() == "GET /api/export");
  BOOST_TEST(http.requests.back().bearer_token == "key");
}

BOOST_AUTO_TEST_CASE(a_refusal_is_the_apis_error_and_the_sink_gets_nothing) {
  token = "key";
  answer(404, R"({"error":"there is no such monitor","code":"not_found"})");
  const auto refused = download();
  BOOST_REQUIRE(!refused.has_value());
  BOOST_TEST((refused.failure().code() == errc::not_found));
  BOOST_TEST(refused.failure().message() == "there is no such monitor");
  BOOST_TEST(got.empty());
}

BOOST_AUTO_TEST_CASE(a_login_that_is_refused_is_renewed_before_the_sink_gets_anything) {
  keep_login(time.now() + 1h);
  answer(401, R"({"error":"the access token is not valid","code":"invalid_token"})");
  answer(200, grant("new-access", "new-refresh", time.now() + 1h));
  answer(200, "abcdef");
  BOOST_TEST(download().has_value());
  BOOST_TEST(http.requests.back().bearer_token == "new-access");
  BOOST_TEST((got == std::vector<std::string>{"abc", "def"}));
}

BOOST_AUTO_TEST_CASE(nobody_who_is_logged_in_is_told_how_to) {
  const auto refused = download();
  BOOST_REQUIRE(!refused.has_value());
  BOOST_TEST((refused.failure().code() == errc::unauthenticated));
  BOOST_TEST(!refused.failure().hint().empty());
  BOOST_TEST(http.requests.empty());
}

BOOST_AUTO_TEST_CASE(a_download_that_breaks_off_or_is_not_wanted_fails_and_is_not_repeated) {
  token = "key";
  answer(broken());
  BOOST_TEST(download().failure().reason() == "broken_connection");
  answer(200, "abcdef");
  refusal = error(errc::internal, "disk_full", "the disk is full");
  BOOST_TEST(download().failure().reason() == "disk_full");
  BOOST_TEST(got.size() == 1u);
  BOOST_TEST(http.requests.size() == 2u);
}

BOOST_AUTO_TEST_SUITE_END()

namespace {

/// Somebody is logged in at another node than the one that is asked.
struct elsewhere_fixture : ctl_fixture {
  elsewhere_fixture() { keep(time.now() + 1h); }
  void keep(timestamp expires) {
    BOOST_REQUIRE(logins.write(elsewhere, {"key-1.claims.signature", "r1", expires}).has_value());
  }
  void answer_keys() { answer(200, R"({"token_keys":["key-2","key-1"]})"); }
  void answer_list() { answer(200, R"({"monitors":[],"total":0})"); }

  static constexpr auto elsewhere = "https://lost.example.com:8080";
};

}  // namespace

BOOST_FIXTURE_TEST_SUITE(ctl_logins_elsewhere, elsewhere_fixture)

BOOST_AUTO_TEST_CASE(a_login_counts_at_every_node_of_its_cluster) {
  answer_keys();
  answer_list();
  BOOST_TEST(run("monitor list") == 0);
  BOOST_REQUIRE(http.requests.size() == 2u);
  BOOST_TEST(http.requests[0].url == "http://127.0.0.1:8080/api/token-keys");
  BOOST_TEST(http.requests[0].bearer_token == "");
  BOOST_TEST(http.requests[1].bearer_token == "key-1.claims.signature");
}

BOOST_AUTO_TEST_CASE(no_token_goes_to_a_server_that_does_not_know_its_key) {
  for (const auto* keys : {R"({"token_keys":["key-9"]})", R"({"token_keys":[]})", "{}",
                           R"({"token_keys":["", "key", "key-1.claims.signature"]})"}) {
    answer(200, keys);
    BOOST_TEST(run("monitor list") == 6);
    BOOST_TEST(err.str().starts_with("error: list monitors: nobody is logged in at"));
  }
  answer(404, R"({"error":"there is nothing at this path","code":"not_found"})");
  BOOST_TEST(run("monitor list") == 6);
  answer(error(errc::unavailable, "no_connection", "no connection (refused)"));
  BOOST_TEST(run("monitor list") == 4);
  for (const auto& sent : http.requests)
    BOOST_TEST(sent.bearer_token == "");
}

BOOST_AUTO_TEST_CASE(of_several_logins_the_servers_own_comes_first_then_the_latest) {
  const ctl::stored_login later{"key-2.claims.signature", "r2", time.now() + 1h};
  BOOST_REQUIRE(logins.write("http://other", later).has_value());
  std::filesystem::last_write_time(logins.path_of(elsewhere),
                                   std::filesystem::file_time_type::clock::now() - 1h);
  answer_keys();
  answer_list();
  BOOST_TEST(run("monitor list") == 0);
  BOOST_TEST(http.requests.back().bearer_token == "key-2.claims.signature");
  keep_login(time.now() + 1h);
  answer_list();
  BOOST_TEST(run("monitor list") == 0);
  BOOST_TEST(http.requests.back().bearer_token == "old-access");
}

BOOST_AUTO_TEST_CASE(it_is_renewed_where_one_asks_and_kept_where_it_was) {
  keep(time.now());
  answer_keys();
  answer(200, grant("key-2.new.signature", "r2", time.now() + 1h));
  answer_list();
  BOOST_TEST(run("monitor list") == 0);
  BOOST_TEST(http.requests[1].url ==
             "http://127.0.0.1:8080/auth/v1/token?grant_type=refresh_token");
  BOOST_TEST(http.requests[1].body == R"({"refresh_token":"r1"})");
  BOOST_TEST(logins.find(elsewhere).value()->refresh_token == "r2");
  BOOST_TEST(!logins.find(ctl::default_server).value().has_value());
}

BOOST_AUTO_TEST_CASE(a_logout_ends_it) {
  answer_keys();
  answer(204, "");
  BOOST_TEST(run("logout") == 0);
  BOOST_TEST(http.requests.back().bearer_token == "key-1.claims.signature");
  BOOST_TEST(logins.servers().empty());
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(ctl_tokens, ctl_fixture)

BOOST_AUTO_TEST_CASE(a_token_is_printed_for_other_programs) {
  keep_login(time.now() + 1h);
  BOOST_TEST(run("token") == 0);
  BOOST_TEST(out.str() == "old-access\n");
  BOOST_TEST(http.requests.empty());
  variables["STATUSHIVE_TOKEN"] = "key";
  BOOST_TEST(run("token") == 0);
  BOOST_TEST(out.str() == "key\n");
}

BOOST_AUTO_TEST_CASE(a_printed_token_lasts_for_some_minutes) {
  keep_login(time.now() + 5min);
  answer(200, grant("new-access", "new-refresh", time.now() + 1h));
  BOOST_TEST(run("token") == 0);
  BOOST_TEST(out.str() == "new-access\n");
  BOOST_TEST(logins.find(ctl::default_server).value()->refresh_token == "new-refresh");
}

BOOST_AUTO_TEST_CASE(without_a_login_there_is_no_token) {
  BOOST_TEST(run("token") == 6);
  BOOST_TEST(out.str() == "");
  BOOST_TEST(err.str().starts_with("error: print a token for http://127.0.0.1:8080: nobody is"));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(ctl_logout, ctl_fixture)

BOOST_AUTO_TEST_CASE(a_logout_ends_the_login_at_the_server_and_forgets_it) {
  keep_login(time.now() + 1h);
  answer(204, "");
  BOOST_TEST(run("logout") == 0);
  BOOST_TEST(latest_request() == "POST /auth/v1/logout");
  BOOST_TEST(http.requests.back().bearer_token == "old-access");
  BOOST_TEST(out.str() == "logged out at http://127.0.0.1:8080\n");
  BOOST_TEST(!logins.find(ctl::default_server).value().has_value());
  BOOST_TEST(run("logout -o json") == 0);
  BOOST_TEST(out.str() == "");
  BOOST_TEST(http.requests.size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_logout_everywhere_concerns_the_kept_login_whatever_the_token) {
  variables["STATUSHIVE_TOKEN"] = "key";
  keep_login(time.now() + 1h);
  answer(204, "");
  BOOST_TEST(run("logout --everywhere") == 0);
  BOOST_TEST(latest_request() == "POST /auth/v1/logout?scope=global");
  BOOST_TEST(http.requests.back().bearer_token == "old-access");
}

BOOST_AUTO_TEST_CASE(an_expired_login_is_renewed_to_be_ended) {
  keep_login(time.now());
  answer(200, grant("new-access", "new-refresh", time.now() + 1h));
  answer(204, "");
  BOOST_TEST(run("logout") == 0);
  BOOST_TEST(http.requests.back().bearer_token == "new-access");
  BOOST_TEST(!logins.find(ctl::default_server).value().has_value());
}

BOOST_AUTO_TEST_CASE(a_login_that_has_ended_already_is_only_forgotten) {
  keep_login(time.now() + 1h);
  answer(401, R"({"error":"the access token is not valid","code":"invalid_token"})");
  answer(400, R"({"error":"invalid_grant","error_description":"used","code":"invalid_grant"})");
  BOOST_TEST(run("logout") == 0);
  BOOST_TEST(!logins.find(ctl::default_server).value().has_value());
}

BOOST_AUTO_TEST_CASE(a_logout_that_finds_nobody_keeps_the_login) {
  keep_login(time.now() + 1h);
  answer(error(errc::unavailable, "no_connection", "no connection (refused)"));
  BOOST_TEST(run("logout") == 4);
  BOOST_TEST(logins.find(ctl::default_server).value().has_value());
}

BOOST_AUTO_TEST_CASE(a_login_that_came_meanwhile_stays) {
  keep_login(time.now() + 1h);
  const ctl::stored_login other{"their-access", "their-refresh", time.now() + 1h};
  http.on_request = [&] { BOOST_REQUIRE(logins.write(ctl::default_server, other).has_value()); };
  answer(204, "");
  BOOST_TEST(run("logout") == 0);
  BOOST_TEST((logins.find(ctl::default_server).value() == other));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
