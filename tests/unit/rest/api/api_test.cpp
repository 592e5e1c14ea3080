#include <map>

#include <boost/test/unit_test.hpp>

#include "api_fixture.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(api_test)

namespace {

using enum http::method;

const std::string one = std::string("/api/monitors/") + sample_id;

/// What each route of the API demands: the whole list.
using rest::access;
struct expected_route {
  http::method method;
  std::string pattern;
  access needs;
};
const std::vector<expected_route> expected_routes = {
    {get, "/healthz", access::open},
    {get, "/readyz", access::open},
    {get, "/metrics", access::open},
    {get, "/openapi.json", access::open},
    {get, "/llms.txt", access::open},
    {get, "/llms-full.txt", access::open},
    {get, "/docs", access::open},
    {get, "/en/docs", access::open},
    {get, "/fr/docs", access::open},
    {post, "/auth/v1/token", access::open},
    {post, "/auth/v1/logout", access::session},
    {get, "/auth/v1/user", access::read},
    {get, "/api/token-keys", access::open},
    {get, "/api/me", access::read},
    {post, "/auth/v1/local", access::session},
    {get, "/api/me/second-factor", access::session},
    {post, "/api/me/second-factor", access::session},
    {post, "/api/me/password", access::session},
    {get, "/api/monitors", access::read},
    {post, "/api/monitors", access::write},
    {get, "/api/monitors/:id", access::read},
    {put, "/api/monitors/:id", access::write},
    {del, "/api/monitors/:id", access::write},
    {get, "/api/monitors/:id/heartbeats", access::read},
    {get, "/api/monitors/:id/stats", access::read},
    {get, "/api/monitors/:id/series", access::read},
    {get, "/api/monitors/:id/export", access::read},
    {get, "/api/overview", access::read},
    {get, "/api/pulses", access::read},
    {get, "/api/outages", access::read},
    {get, "/api/alert-coverage", access::read},
    {patch, "/api/monitors", access::write},
    {post, "/api/checks", access::write},
    {post, "/api/monitors/bulk", access::write},
    {post, "/api/monitors/:id/check", access::write},
    {get, "/api/monitors/:id/push", access::write},
    {get, "/api/push/:token", access::open},
    {post, "/api/push/:token", access::open},
    {get, "/api/push/:token/:what", access::open},
    {post, "/api/push/:token/:what", access::open},
    {get, "/api/cluster/loads", access::administration},
    {get, "/api/team", access::read},
    {post, "/auth/v1/session", access::open},
    {post, "/auth/v1/session/token", access::open},
    {del, "/auth/v1/session", access::open},
    {post, "/api/status-pages/:id/preview", access::write},
    {post, "/status/preview", access::open},
    {get, "/api/incidents/:id/timeline", access::read},
    {post, "/api/incidents/:id/merge", access::write},
    {get, "/api/incidents", access::read},
    {post, "/api/incidents", access::write},
    {get, "/api/incidents/:id", access::read},
    {put, "/api/incidents/:id", access::write},
    {del, "/api/incidents/:id", access::write},
    {post, "/api/incidents/:id/updates", access::write},
    {get, "/api/incident-templates", access::read},
    {post, "/api/incident-templates", access::write},
    {get, "/api/incident-templates/:id", access::read},
    {put, "/api/incident-templates/:id", access::write},
    {del, "/api/incident-templates/:id", access::write},
    {get, "/api/channels", access::read},
    {post, "/api/channels", access::write},
    {get, "/api/channels/:id", access::read},
    {put, "/api/channels/:id", access::write},
    {del, "/api/channels/:id", access::write},
    {get, "/api/notification-rules", access::read},
    {post, "/api/notification-rules", access::write},
    {get, "/api/notification-rules/:id", access::read},
    {put, "/api/notification-rules/:id", access::write},
    {del, "/api/notification-rules/:id", access::write},
    {get, "/api/channel-types", access::read},
    {post, "/api/channels/:id/test", access::write},
    {post, "/api/channels/test", access::write},
    {get, "/api/notifications", access::read},
    {post, "/api/notifications/:id/retry", access::write},
    {get, "/api/status-pages/:id/subscribers", access::read},
    {post, "/api/status-pages/:id/unsubscribe", access::write},
    {get, "/alert/:token", access::open},
    {post, "/alert/:token", access::open},
    {get, "/status/:slug/subscribe", access::open},
    {post, "/status/:slug/subscribe", access::open},
    {get, "/confirm/:token", access::open},
    {post, "/confirm/:token", access::open},
    {get, "/unsubscribe/:token", access::open},
    {post, "/unsubscribe/:token", access::open},
    {get, "/api/status-pages", access::read},
    {post, "/api/status-pages", access::write},
    {get, "/api/status-pages/:id", access::read},
    {put, "/api/status-pages/:id", access::write},
    {del, "/api/status-pages/:id", access::write},
    {get, "/", access::open},
    {get, "/status/:slug", access::open},
    {get, "/status/:slug.json", access::open},
    {get, "/status/:slug/feed.atom", access::open},
    {get, "/status/:slug/api/v2/summary.json", access::open},
    {get, "/status/:slug/api/v2/status.json", access::open},
    {get, "/status/:slug/api/v2/components.json", access::open},
    {get, "/status/:slug/api/v2/incidents.json", access::open},
    {get, "/status/:slug/api/v2/incidents/unresolved.json", access::open},
    {get, "/status/:slug/api/v2/scheduled-maintenances.json", access::open},
    {get, "/status/:slug/api/v2/scheduled-maintenances/upcoming.json", access::open},
    {get, "/status/:slug/api/v2/scheduled-maintenances/active.json", access::open},
    {get, "/api/v2/:document", access::open},
    {get, "/api/v2/:group/:document", access::open},
    {get, "/status/:slug/history", access::open},
    {get, "/status/:slug/logo", access::open},
    {get, "/status/:slug/widget", access::open},
    {get, "/status/:slug/events", access::open},
    {post, "/status/:slug/login", access::open},
    {get, "/api/badge/:id/status.svg", access::open},
    {get, "/api/badge/:id/uptime.svg", access::open},
    {get, "/api/badge/:id/response.svg", access::open},
    {get, "/api/badge/:id/uptime/:window", access::open},
    {get, "/api/badge/:id/status", access::open},
    {get, "/api/badge/:id/uptime", access::open},
    {get, "/api/badge/:id/ping", access::open},
    {get, "/api/badge/:id/ping/:window", access::open},
    {get, "/api/badge/:id/avg-response", access::open},
    {get, "/api/badge/:id/avg-response/:window", access::open},
    {get, "/api/api-keys", access::read},
    {post, "/api/api-keys", access::personal},
    {get, "/api/api-keys/:id", access::read},
    {del, "/api/api-keys/:id", access::personal},
    {get, "/api/users", access::administration},
    {post, "/api/users", access::administration},
    {get, "/api/users/:id", access::administration},
    {put, "/api/users/:id", access::administration},
    {del, "/api/users/:id", access::administration},
    {get, "/api/events", access::read},
    {get, "/api/audit", access::administration},
    {get, "/api/cluster/status", access::administration},
    {get, "/api/cluster/health", access::administration},
    {get, "/api/cluster/members", access::administration},
    {get, "/api/cluster/members/:member", access::administration},
    {post, "/api/cluster/members/:member/promote", access::administration},
    {post, "/api/cluster/members/:member/demote", access::administration},
    {post, "/api/cluster/members/:member/drain", access::administration},
    {post, "/api/cluster/members/:member/resume", access::administration},
    {post, "/api/cluster/members/:member/remove", access::administration},
    {post, "/api/cluster/join-tokens", access::administration},
    {post, "/api/cluster/transfer-leader", access::administration},
    {get, "/api/cluster/shards", access::administration},
    {get, "/api/cluster/shards/:shard", access::administration},
    {post, "/api/cluster/shards/:shard/move", access::administration},
    {get, "/api/cluster/storage", access::administration},
    {post, "/api/cluster/compact", access::administration},
    {post, "/api/backup", access::administration},
    {get, "/api/cluster/settings", access::administration},
    {put, "/api/cluster/settings", access::administration},
};

/// Who may use the routes of each kind; the code is that of the refusal, empty where there is none.
struct expected_access {
  access needs;
  std::map<std::string, std::string> codes;
};
const std::vector<expected_access> accesses = {
    {access::open, {}},
    {access::read, {}},
    {access::write, {{"viewer-token", "role_too_low"}, {"read-key", "scope_missing"}}},
    {access::personal, {{"read-key", "scope_missing"}}},
    {access::session,
     {{"read-key", "scope_missing"},
      {"write-key", "scope_missing"},
      {"admin-key", "scope_missing"}}},
    {access::administration,
     {{"viewer-token", "role_too_low"},
      {"editor-token", "role_too_low"},
      {"read-key", "scope_missing"},
      {"write-key", "scope_missing"}}},
};

std::string target_of(const expected_route& route) {
  auto target = route.pattern;
  if (const auto id = target.find(":id"); id != std::string::npos) target.replace(id, 3, sample_id);
  return target;
}

BOOST_FIXTURE_TEST_SUITE(api, api_fixture)

BOOST_AUTO_TEST_CASE(the_routes_are_exactly_these) {
  BOOST_TEST(routes.size() == expected_routes.size());
  for (const auto& wanted : expected_routes) {
    const auto count = std::count_if(routes.begin(), routes.end(), [&](const auto& route) {
      return route.method == wanted.method && route.pattern == wanted.pattern;
    });
    BOOST_TEST(count == 1, wanted.pattern);
  }
}

BOOST_AUTO_TEST_CASE(no_route_but_the_open_ones_answers_without_a_valid_token) {
  for (const auto& route : expected_routes) {
    for (const auto* token : {"", "expired-token"}) {
      const auto answer = call(route.method, target_of(route), {.token = token});
      BOOST_TEST((answer.status == 401) == (route.needs != access::open), route.pattern);
      if (answer.status != 401) continue;
      const std::string realm = "Bearer realm=\"statushive\"";
      BOOST_TEST(header_of(answer, "WWW-Authenticate") ==
                 (*token == '\0' ? realm : realm + ", error=\"invalid_token\""));
    }
  }
  BOOST_TEST(gateway_calls() == 0);
}

BOOST_AUTO_TEST_CASE(each_role_and_each_scope_reaches_its_routes_and_no_other) {
  for (const auto& route : expected_routes) {
    const auto& codes = std::find_if(accesses.begin(), accesses.end(), [&](const auto& one) {
                          return one.needs == route.needs;
                        })->codes;
    for (const auto& [token, who] : sessions.tokens) {
      const auto answer = call(route.method, target_of(route), {.token = token, .body = "{}"});
      const auto refusal = codes.find(token);
      const auto what = route.pattern + ' ' + token;
      BOOST_TEST((answer.status == 403) == (refusal != codes.end()), what);
      if (answer.status == 403) BOOST_TEST(member_of(answer, "code") == refusal->second, what);
    }
  }
}

BOOST_AUTO_TEST_CASE(only_one_well_formed_bearer_token_is_taken) {
  const auto status = [&](http::name_values headers) {
    return call(get, "/api/me", {.token = "", .headers = std::move(headers)}).status;
  };
  sessions.self_answer = sample_profile();
  BOOST_TEST(status({{"authorization", "bearer  viewer-token "}}) == 200);
  BOOST_TEST(status({{"apikey", "anon"}, {"Authorization", "Bearer viewer-token"}}) == 200);
  BOOST_TEST(status({{"apikey", "viewer-token"}}) == 401);
  BOOST_TEST(status({{"Authorization", "viewer-token"}}) == 401);
  BOOST_TEST(status({{"Authorization", "Basic viewer-token"}}) == 401);
  BOOST_TEST(status({{"Authorization", "Bearer"}}) == 401);
  BOOST_TEST(status({{"Authorization", "Bearer "}}) == 401);
  BOOST_TEST(status({{"Authorization", ""}}) == 401);
  BOOST_TEST(status({{"Authorization", "Bearer viewer-token,other"}}) == 401);
  BOOST_TEST(status({{"Authorization", "Bearer viewer-token"},
                     {"AUTHORIZATION", "Bearer viewer-token"}}) == 401);
}

BOOST_AUTO_TEST_CASE(the_gateway_learns_who_asks_and_from_where) {
  monitors.show_answer = monitor_details{sample_monitor(), {}};
  call(get, one, {.token = "viewer-token"});
  BOOST_TEST((monitors.who.role == role::viewer));
  BOOST_TEST(!monitors.who.account.is_nil());
  BOOST_TEST(monitors.who.source_address == "203.0.113.9");
}

BOOST_AUTO_TEST_CASE(a_malformed_id_is_not_found_whatever_the_body_is) {
  for (const std::string id : {"1", "x", "0190G6F0-0000-7000-8000-000000000001", "%00", "",
                               "0190a6f0-0000-7000-8000-0000000000011"}) {
    for (const auto method : {get, put, del}) {
      const auto answer = call(method, "/api/monitors/" + id, {.body = "not json"});
      BOOST_TEST(answer.status == 404, id);
      BOOST_TEST(member_of(answer, "code") == "not_found");
    }
    for (const auto* collection : {"/api/users/", "/api/api-keys/"}) {
      BOOST_TEST(as_admin(get, collection + id).status == 404, id);
      BOOST_TEST(as_admin(del, collection + id).status == 404, id);
    }
    for (const auto* part : {"/heartbeats", "/stats", "/series", "/export"})
      BOOST_TEST(status_at("/api/monitors/" + id + part) == 404, id);
    BOOST_TEST(call(get, "/api/monitors/" + id, {.token = ""}).status == 401, id);
  }
  BOOST_TEST(gateway_calls() == 0);
}

BOOST_AUTO_TEST_CASE(a_body_must_not_say_that_it_is_something_else_than_json) {
  monitors.change_answer = sample_monitor();
  const auto status = [&](std::optional<std::string> type) {
    return call(put, one, {.body = R"({"active":false})", .content_type = std::move(type)}).status;
  };
  for (const auto* type :
       {"application/json", "Application/JSON", "application/json; charset=utf-8",
        "application/json;charset=\"UTF-8\"", "application/json; x=y",
        "application/json; charset=utf-8; x=y", "application/json ; x=\"a;charset=b\" ;y=z;",
        R"(application/json; x="\";charset=b"; charset=UTF-8)",
        // What curl -d, axios and fetch() send unless told otherwise.
        "application/x-www-form-urlencoded", "Application/X-WWW-Form-Urlencoded; charset=UTF-8",
        "text/plain;charset=UTF-8"}) {
    BOOST_TEST(status(type) == 200, type);
  }
  for (const auto* type :
       {"application/x-www-form-urlencodedx", "text/html", "multipart/form-data",
        "application/jsonp", "", "application/octet-stream", "application/json; charset=iso-8859-1",
        "application/json/x", "application/json; x=y; Charset=latin1",
        "application/json; charset=utf-8; charset=latin1", "application/json; charset",
        "application/json; charset=utf-8x"}) {
    BOOST_TEST(status(type) == 415, type);
  }
  // Python's requests sends none with a text.
  BOOST_TEST(status(std::nullopt) == 200);
  const auto answer = call(post, "/api/monitors", {.body = "{}", .content_type = "text/xml"});
  BOOST_TEST(answer.body ==
             R"({"error":"Content-Type is \"text/xml\", allowed is application/json",)"
             R"("code":"unsupported_media_type"})");
}

BOOST_AUTO_TEST_CASE(a_body_that_is_no_json_object_is_refused) {
  for (const auto* body : {"{", "nope", "[]", "null", "\"\xff\"", R"({"name":"a","name":"b"})"}) {
    BOOST_TEST(post_to("/api/monitors", body).status == 400, body);
    BOOST_TEST(put_to(one, body).status == 400, body);
  }
  const auto answer =
      call(post, "/api/monitors", {.headers = {{"Content-Type", "application/json"}}});
  BOOST_TEST(answer.status == 400);
  BOOST_TEST(member_of(answer, "code") == "invalid_json");
  BOOST_TEST(monitors.calls == 0);
}

BOOST_AUTO_TEST_CASE(a_body_that_no_route_declares_is_ignored) {
  monitors.remove_answer = result<void>();
  BOOST_TEST(call(del, one, {.body = "whatever", .content_type = "text/plain"}).status == 200);
}

BOOST_AUTO_TEST_CASE(what_a_gateway_refuses_is_answered_with_its_status_and_code) {
  const auto refused = [&](errc code, const char* reason) {
    monitors.change_answer = error(code, reason, "a sentence");
    const auto answer = put_to(one, "{}");
    return std::to_string(answer.status) + ' ' + member_of(answer, "code");
  };
  BOOST_TEST(refused(errc::not_found, "not_found") == "404 not_found");
  BOOST_TEST(refused(errc::permission_denied, "not_owner") == "403 not_owner");
  BOOST_TEST(refused(errc::permission_denied, "plan_limit") == "403 plan_limit");
  BOOST_TEST(refused(errc::invalid_argument, "invalid_field") == "400 invalid_field");
  BOOST_TEST(refused(errc::unavailable, "no_leader") == "503 no_leader");
  BOOST_TEST(refused(errc::deadline_exceeded, "outcome_unknown") == "503 outcome_unknown");
  BOOST_TEST(logged.empty());
}

BOOST_AUTO_TEST_CASE(a_defect_goes_to_the_log_and_not_to_the_client) {
  monitors.show_answer = error(errc::corruption, "corrupt", "monitor does not decode");
  const auto answer = get_from(one);
  BOOST_TEST(answer.status == 500);
  BOOST_TEST(answer.body.find("decode") == std::string::npos);
  BOOST_REQUIRE(logged.size() == 1);
  BOOST_TEST(logged[0] ==
             "GET /api/monitors/:id | request req-1: corruption corrupt: monitor does not decode");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_node_whose_sender_stands_still_is_not_ready, tests::api_fixture) {
  cluster.readiness_answer = {};
  notifications.readiness_answer = error(errc::unavailable, "sender_stalled", "it does not move");
  BOOST_TEST(get_from("/readyz").body.find("sender_stalled") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
