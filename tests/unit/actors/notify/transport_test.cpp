#include <boost/test/unit_test.hpp>

#include "notifying_cluster.hpp"
#include "tests/support/servers/odd_server.hpp"

BOOST_AUTO_TEST_SUITE(transport_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;

namespace {

struct odd_provider {
  odd_server server;
  std::atomic<bool> is_stopping{false};
  notify::route loopback{address_policy({*cidr::parse("127.0.0.1")})};

  notify::transport_answer ask(const char* path, std::chrono::milliseconds patience = 15s) {
    return notify::make_transport(is_stopping, {.request = patience})
        ->request({"POST", server.url(path), {}, {}}, loopback);
  }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(an_answer_is_read_only_so_far_and_no_redirect_is_followed, odd_provider) {
  const auto large = ask("/large");
  BOOST_TEST(large.status == 200);
  BOOST_TEST(large.body.size() == notify::transport::answer_bytes_max);
  BOOST_TEST(ask("/loop").status == 302);
  BOOST_TEST(server.requests() == 2u);
  BOOST_TEST(ask("/header?line=Retry-After:%2030").retry_after == "30");
}

BOOST_FIXTURE_TEST_CASE(half_an_answer_is_none, odd_provider) {
  for (const auto* path :
       {"/silent", "/stalled", "/reset", "/empty", "/truncated", "/garbage", "/many-headers"}) {
    const auto answer = ask(path, 300ms);
    BOOST_TEST((answer.status == 0 && !answer.body.empty()), path);
  }
}

BOOST_FIXTURE_TEST_CASE(the_guard_is_asked_also_about_a_connection_that_was_kept, odd_provider) {
  const auto way = notify::make_transport(is_stopping);
  const channels::http_request request{"POST", server.url("/ok"), {}, {}};
  BOOST_TEST(has(way->request(request, {}).body, "allow_targets +127.0.0.1"));
  const channels::mail_server mail{
      "smtp://127.0.0.1:" + std::to_string(server.port()), false, "a@a.example", {}, {}, {}};
  BOOST_TEST(has(way->mail(mail, "b@a.example", "", {}).body, "allow_targets"));
  BOOST_TEST(way->mail(mail, "b@a.example>\r\nRSET", "", loopback).status == 553);
  BOOST_TEST(way->request({"POST", request.url, {{"a", "1\r\nb: 2"}}, {}}, loopback).status == 0);
  BOOST_TEST(server.connections_peak() == 0u);
  BOOST_TEST(way->request(request, loopback).status == 200);
  BOOST_TEST(has(way->request(request, {}).body, "allow_targets"));
  BOOST_TEST(server.requests() == 1u);
}

BOOST_AUTO_TEST_SUITE_END()
