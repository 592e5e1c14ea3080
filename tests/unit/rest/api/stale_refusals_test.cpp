#include <boost/test/unit_test.hpp>

#include "api_fixture.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(stale_refusals_test)

namespace {

using enum http::method;

struct stale_node : api_fixture {
  stale_node() { monitors.remove_answer = error(errc::not_found, "not_found", "no such monitor"); }

  const std::string monitor = std::string("/api/monitors/") + sample_id;
  int catch_ups = 0;

  void cut_off() {
    cluster.on_catch_up = [this]() -> result<void> {
      ++catch_ups;
      return error(errc::unavailable, "not_applied_yet", "no leader");
    };
  }
  /// What catching up brings to the node.
  void learns(const std::function<void()>& news) {
    cluster.on_catch_up = [this, news]() -> result<void> {
      ++catch_ups;
      ++cluster.applied;
      news();
      return {};
    };
  }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_node_that_is_cut_off_gives_no_final_refusal, stale_node) {
  cut_off();
  for (const auto& refusal : {error(errc::not_found, "not_found", "no such monitor"),
                              error(errc::permission_denied, "not_owner", "not yours"),
                              error(errc::aborted, "if_match_failed", "it has changed")}) {
    monitors.remove_answer = refusal;
    const auto answer = call(del, monitor);
    BOOST_TEST(status_and_code(answer) == "503 not_applied_yet");
    BOOST_TEST(header_of(answer, "Retry-After") == "1");
  }
  BOOST_TEST(call(get, monitor, {.token = "a-new-key"}).status == 503);
  BOOST_TEST(call(del, monitor, {.token = "viewer-token"}).status == 503);
  BOOST_TEST(logged.empty());
}

BOOST_FIXTURE_TEST_CASE(what_no_state_could_accept_is_refused_at_once, stale_node) {
  cut_off();
  BOOST_TEST(call(get, monitor, {.token = ""}).status == 401);
  BOOST_TEST(call(del, "/api/monitors/no-id").status == 404);
  BOOST_TEST(put_to(monitor, "{").status == 400);
  monitors.remove_answer = result<void>();
  BOOST_TEST(call(del, monitor).status == 200);
  BOOST_TEST(catch_ups == 0);
}

BOOST_FIXTURE_TEST_CASE(a_node_that_catches_up_handles_the_request_again, stale_node) {
  learns([&] { monitors.remove_answer = result<void>(); });
  BOOST_TEST(call(del, monitor).status == 200);
  learns([&] { sessions.tokens["a-new-key"] = sessions.tokens.at("editor-token"); });
  BOOST_TEST(call(del, monitor, {.token = "a-new-key"}).status == 200);
}

BOOST_FIXTURE_TEST_CASE(a_request_is_repeated_at_most_once_and_only_if_the_state_changed,
                        stale_node) {
  BOOST_TEST(call(del, monitor).status == 404);
  BOOST_TEST(monitors.calls == 1);
  learns([] {});
  BOOST_TEST(call(del, monitor).status == 404);
  BOOST_TEST(monitors.calls == 3);
  BOOST_TEST(catch_ups == 1);
}

BOOST_FIXTURE_TEST_CASE(a_repeated_request_counts_once_for_the_rate_limit, stale_node) {
  sessions.tokens.at("editor-token").plan = plan::free;
  const int before = std::stoi(header_of(call(del, monitor), "RateLimit-Remaining"));
  learns([] {});
  BOOST_TEST(header_of(call(del, monitor), "RateLimit-Remaining") == std::to_string(before - 1));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
