#include <boost/test/unit_test.hpp>

#include "engine_fixture.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/servers/dns_server.hpp"
#include "tests/support/servers/odd_server.hpp"

BOOST_AUTO_TEST_SUITE(tcp_check_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;

struct tcp_target {
  [[nodiscard]] checks::check_request to(const std::string& host) const {
    auto request = tests::request_for("tcp://" + host + ':' + std::to_string(server.port()));
    request.type = monitor_type::tcp;
    return request;
  }
  /// Talks to the server by hand.
  [[nodiscard]] checks::check_outcome ask(const std::string& path, const std::string& expected,
                                          std::chrono::milliseconds timeout = 20s) {
    auto request = to("127.0.0.1");
    request.send = "GET " + path + " HTTP/1.1\r\nConnection: close\r\n\r\n";
    request.expect = expected;
    request.timeout = timeout;
    return engine.run(request);
  }

  tests::odd_server server;
  tests::running_engine engine;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_port_is_up_while_it_takes_connections, tcp_target) {
  const auto found = engine.run(to("127.0.0.1"));
  BOOST_TEST(found.result == check_result::up);
  BOOST_TEST(!found.status_code.has_value());
  BOOST_TEST(tests::eventually(
      10s, [&] { return server.connections_peak() == 1 && server.connections() == 0; }));
  BOOST_TEST(server.resets() == 0U);
  server.stop();
  BOOST_TEST(engine.run(to("127.0.0.1")).reason == failure_reason::connect_refused);
}

BOOST_FIXTURE_TEST_CASE(the_text_is_sent_as_it_is_and_the_answer_must_have_the_other, tcp_target) {
  BOOST_TEST(ask("/ok", "hello").result == check_result::up);
  BOOST_TEST(server.latest_request().starts_with("GET /ok HTTP/1.1\r\nConnection: close\r\n"));
  const auto found = ask("/ok", "Hello");
  BOOST_TEST(found.result == check_result::down);
  BOOST_TEST(found.reason == failure_reason::keyword_missing);
}

BOOST_FIXTURE_TEST_CASE(a_text_is_found_that_comes_byte_by_byte, tcp_target) {
  BOOST_TEST(ask("/drip", "\r\n\r\nok").result == check_result::up);
}

BOOST_FIXTURE_TEST_CASE(each_way_not_to_answer_has_its_reason, tcp_target) {
  BOOST_TEST(ask("/empty", "hello").reason == failure_reason::empty_reply);
  BOOST_TEST(ask("/reset", "hello").reason == failure_reason::connection_reset);
  BOOST_TEST(ask("/large", "never").reason == failure_reason::keyword_missing);
  const auto silence = ask("/silent", "hello", 1500ms);
  BOOST_TEST(silence.reason == failure_reason::response_timeout);
  tests::check_exact_timeout(silence, 1500ms);
}

BOOST_FIXTURE_TEST_CASE(a_forbidden_address_gets_no_connection, tcp_target) {
  tests::running_engine strict({}, {});
  const auto found = strict.run(to("127.0.0.1"));
  BOOST_TEST(found.result == check_result::no_data);
  BOOST_TEST(found.reason == failure_reason::blocked_address);
  BOOST_TEST(server.connections_peak() == 0U);
}

BOOST_FIXTURE_TEST_CASE(one_address_of_several_is_enough, tcp_target) {
  tests::dns_server names;
  names.add("db.test", {"127.0.0.2", "127.0.0.3", "127.0.0.1"});
  checks::check_engine::options settings;
  settings.dns_servers = names.address();
  tests::running_engine resolving(settings, {"127.0.0.0/8"});
  BOOST_TEST(resolving.run(to("db.test")).result == check_result::up);
  BOOST_TEST(resolving.run(to("gone.test")).reason == failure_reason::dns_nxdomain);
}

BOOST_AUTO_TEST_SUITE_END()
