#include "actors/checks/check_engine.hpp"

#include <array>
#include <set>
#include <utility>

#include <arpa/inet.h>
#include <boost/test/data/monomorphic.hpp>
#include <boost/test/data/test_case.hpp>
#include <boost/test/unit_test.hpp>
#include <netinet/in.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include "actors/checks/running_check.hpp"
#include "engine_fixture.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/servers/dns_server.hpp"
#include "tests/support/servers/odd_server.hpp"

namespace statushive::checks {

BOOST_AUTO_TEST_SUITE(check_engine_test)

namespace {

namespace data = boost::unit_test::data;
using std::chrono::milliseconds;
using std::chrono::seconds;
using tests::check_exact_timeout;
using tests::dns_server;
using tests::eventually;
using tests::odd_server;
using tests::request_for;
using tests::running_engine;
using enum failure_reason;

constexpr milliseconds short_timeout{400};

bool has(const check_outcome& outcome, std::string_view text) {
  return outcome.message.find(text) != std::string::npos;
}

struct expectation {
  const char* path;
  failure_reason reason;
  uint16_t status;  ///< 0: none.
};

std::ostream& operator<<(std::ostream& out, const expectation& each) {
  return out << each.path;
}

const std::vector<expectation>& expectations() {
  static const std::vector<expectation> table = {
      {"/ok", none, 200},
      {"/drip", none, 200},
      {"/slow/150", none, 200},
      {"/gzip", none, 200},
      {"/http10", none, 200},
      {"/large", none, 200},
      {"/gzip-bomb", none, 200},
      {"/redirect?to=/ok", none, 200},
      {"/redirect/307?to=/redirect/308?to=/ok", none, 200},
      {"/status/503", http_status, 503},
      {"/status/404", http_status, 404},
      {"/continue", none, 204},
      {"/cookie", none, 200},
      {"/events", none, 200},
      {"/bad-gzip", none, 200},
      {"/header?line=Content-Encoding:%20UTF-8", none, 200},
      {"/header?line=Content-Encoding:%20aws-chunked", none, 200},
      {"/header?line=Content-Encoding:", none, 200},
      {"/header?line=Content-Length:%20-1", none, 200},
      {"/header?line=Content-Length:", none, 200},
      {"/header?line=no%20colon", none, 200},
      {"/silent", response_timeout, 0},
      {"/stalled", body_timeout, 200},
      {"/stalled-headers", body_timeout, 200},
      {"/reset", connection_reset, 0},
      {"/empty", empty_reply, 0},
      {"/garbage", http_protocol, 0},
      {"/truncated", body_truncated, 200},
      {"/huge-header", headers_too_large, 200},
      {"/many-headers", headers_too_large, 200},
      {"/bad-chunk", http_protocol, 200},
      {"/loop", too_many_redirects, 302},
      {"/redirect-file", redirect_blocked, 0},
      {"/redirect?to=http://127.0.0.2/", blocked_address, 0},
      {"/redirect?to=http://%5B::ffff:127.0.0.1%5D/", blocked_address, 0},
      {"/redirect?to=http://user@127.0.0.1/", redirect_blocked, 0},
  };
  return table;
}

BOOST_DATA_TEST_CASE(each_odd_answer_has_its_reason_on_both_paths, data::make(expectations()),
                     each) {
  odd_server server;
  running_engine running;
  check_engine::options settings;
  settings.has_direct_path = false;
  running_engine by_libcurl(settings);
  const bool is_timeout = each.reason == response_timeout || each.reason == body_timeout;
  const auto outcome = running.run(server.url(each.path), is_timeout ? short_timeout : seconds(20));
  const auto other =
      by_libcurl.run(server.url(each.path), is_timeout ? short_timeout : seconds(20));
  BOOST_TEST(outcome.reason == other.reason);
  BOOST_TEST(outcome.message == other.message);
  BOOST_TEST((outcome.status_code == other.status_code));
  BOOST_TEST(outcome.reason == each.reason);
  const auto failed = each.reason == blocked_address ? check_result::no_data : check_result::down;
  BOOST_TEST(outcome.result == (each.reason == none ? check_result::up : failed));
  BOOST_TEST(outcome.message.empty() == (each.reason == none));
  BOOST_TEST(outcome.status_code.value_or(0) == each.status);
  BOOST_TEST_MESSAGE(each.path << ": " << outcome.message);
  if (is_timeout) check_exact_timeout(outcome, short_timeout);
}

BOOST_AUTO_TEST_CASE(a_refused_connection_says_so_and_a_server_that_returns_is_up_again) {
  odd_server server;
  running_engine running;
  BOOST_TEST(running.run(server.url("/ok")).result == check_result::up);
  server.stop();
  const auto down = running.run(server.url("/ok"));
  BOOST_TEST(down.reason == connect_refused);
  BOOST_TEST(has(down, "127.0.0.1:" + std::to_string(server.port())), down.message);
  BOOST_TEST(!down.status_code.has_value());
  server.restart();
  BOOST_TEST(running.run(server.url("/ok")).result == check_result::up);
}

/// An address and port that does not answer to connecting: Linux drops SYNs when the backlog is
/// full.
class black_hole {
 public:
  explicit black_hole(const char* address, uint16_t port = 0)
      : listener_(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
    sockaddr_in place{};
    place.sin_family = AF_INET;
    place.sin_port = htons(port);
    inet_pton(AF_INET, address, &place.sin_addr);
    socklen_t length = sizeof place;
    auto* const generic = reinterpret_cast<sockaddr*>(&place);
    BOOST_REQUIRE(bind(listener_, generic, length) == 0);
    BOOST_REQUIRE(listen(listener_, 0) == 0);
    BOOST_REQUIRE(getsockname(listener_, generic, &length) == 0);
    port_ = ntohs(place.sin_port);
    for (auto& filler : fillers_) {
      filler = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
      (void)connect(filler, generic, length);
    }
  }
  ~black_hole() {
    for (const int filler : fillers_)
      close(filler);
    close(listener_);
  }
  black_hole(const black_hole&) = delete;
  black_hole& operator=(const black_hole&) = delete;

  [[nodiscard]] uint16_t port() const { return port_; }

 private:
  int listener_;
  uint16_t port_ = 0;
  std::array<int, 4> fillers_{};
};

BOOST_AUTO_TEST_CASE(a_host_that_does_not_answer_to_connecting_times_out_as_such) {
  const black_hole target("127.0.0.1");
  running_engine running;
  const auto outcome =
      running.run("http://127.0.0.1:" + std::to_string(target.port()) + "/", short_timeout);
  BOOST_TEST(outcome.reason == connect_timeout);
  BOOST_TEST(has(outcome, "400 ms"), outcome.message);
  check_exact_timeout(outcome, short_timeout);
}

BOOST_AUTO_TEST_CASE(a_url_that_is_none_and_one_of_another_scheme_are_told_apart) {
  running_engine running;
  const auto invalid = running.run("http://localhost:0/");
  BOOST_TEST(invalid.reason == url_invalid);
  BOOST_TEST(has(invalid, "port 0"), invalid.message);
  BOOST_TEST(running.run("").reason == url_invalid);
  BOOST_TEST(running.run("http://user:secret@localhost/").reason == url_invalid);
  BOOST_TEST(running.run("ftp://localhost/").reason == url_scheme);
  BOOST_TEST(running.run("file:///etc/passwd").reason == url_scheme);
}

BOOST_AUTO_TEST_CASE(a_request_looks_as_it_should) {
  odd_server server;
  running_engine running;
  auto request = request_for(server.url("/ok"));
  (void)running.run(request);
  const auto get = server.latest_request();
  BOOST_TEST(get.starts_with("GET /ok HTTP/1.1\r\n"), get);
  BOOST_TEST(get.find("User-Agent: StatusHive/") != std::string::npos, get);
  BOOST_TEST(get.find("Accept-Encoding: ") != std::string::npos, get);
  BOOST_TEST(get.find("Connection: close\r\n") != std::string::npos, get);
  BOOST_TEST(get.find("Cookie") == std::string::npos, get);
  BOOST_TEST(get.find("Host: 127.0.0.1:" + std::to_string(server.port())) != std::string::npos,
             get);

  request.method = http_method::head;
  BOOST_TEST(running.run(request).result == check_result::up);
  BOOST_TEST(server.latest_request().starts_with("HEAD /ok "));

  request.method = http_method::post;
  BOOST_TEST(running.run(request).result == check_result::up);
  const auto post = server.latest_request();
  BOOST_TEST(post.starts_with("POST /ok "), post);
  BOOST_TEST(post.find("Content-Length: 0\r\n") != std::string::npos, post);
  BOOST_TEST(post.find("Expect") == std::string::npos, post);
  BOOST_TEST(post.find("Content-Type") == std::string::npos, post);

  // The handle that sent a POST sends a GET again.
  request.method = http_method::get;
  (void)running.run(request);
  BOOST_TEST(server.latest_request().starts_with("GET /ok "));
}

BOOST_AUTO_TEST_CASE(both_paths_send_the_same_bytes) {
  odd_server server;
  check_engine::options settings;
  settings.has_direct_path = false;
  auto request = request_for(server.url("?a=%20#b"));
  request.headers = "accept: text/html\nX-Empty:";
  request.username = "ada";
  (void)running_engine(settings).run(request);
  const auto by_libcurl = server.latest_request();
  (void)running_engine().run(request);
  BOOST_TEST(server.requests() == 2U);
  BOOST_TEST(server.latest_request() == by_libcurl);
}

BOOST_AUTO_TEST_CASE(a_redirected_post_keeps_its_method_only_where_it_must) {
  odd_server server;
  running_engine running;
  auto request = request_for(server.url("/redirect/302?to=/ok"));
  request.method = http_method::post;
  BOOST_TEST(running.run(request).result == check_result::up);
  BOOST_TEST(server.latest_request().starts_with("GET /ok "));
  request.url = server.url("/redirect/307?to=/ok");
  BOOST_TEST(running.run(request).result == check_result::up);
  BOOST_TEST(server.latest_request().starts_with("POST /ok "));
}

BOOST_AUTO_TEST_CASE(a_cookie_is_kept_for_the_check_that_got_it_alone) {
  odd_server server;
  running_engine running;
  BOOST_TEST(running.run(server.url("/cookie")).result == check_result::up);
  BOOST_TEST(server.requests() == 3U);  // The first found that it is one for libcurl.
  BOOST_TEST(running.run(server.url("/cookie")).result == check_result::up);
  BOOST_TEST(server.requests() == 5U);
  BOOST_TEST(running.run(server.url("/ok")).result == check_result::up);
  BOOST_TEST(server.latest_request().find("Cookie") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(an_answer_that_need_not_end_is_up_at_the_time_out) {
  odd_server server;
  running_engine running;
  const auto outcome = running.run(server.url("/log"), short_timeout);
  BOOST_TEST(outcome.result == check_result::up, outcome.message);
  check_exact_timeout(outcome, short_timeout);
  auto request = request_for(server.url("/log"), short_timeout);
  request.accepted_statuses = "404";
  BOOST_TEST(running.run(request).reason == http_status);
}

BOOST_AUTO_TEST_CASE(a_body_that_is_of_no_use_is_not_waited_for_and_yet_nobody_is_reset) {
  odd_server server;
  running_engine running;
  BOOST_TEST(running.run(server.url("/late-body")).reason == http_status);
  BOOST_TEST(running.run(server.url("/ok")).result == check_result::up);
  BOOST_TEST(running.run(server.url("/cookie")).result == check_result::up);
  BOOST_TEST(eventually(seconds(10), [&] { return server.connections() == 0; }));
  BOOST_TEST(server.resets() == 0U);
}

BOOST_AUTO_TEST_CASE(a_fragment_is_no_part_of_what_a_redirect_is_relative_to) {
  odd_server server;
  running_engine running;
  BOOST_TEST(running.run(server.url("/redirect?to=ok#/a/b")).result == check_result::up);
  BOOST_TEST(server.requests() == 2U);
}

BOOST_AUTO_TEST_CASE(who_expects_a_redirect_gets_it_unfollowed) {
  odd_server server;
  running_engine running;
  auto request = request_for(server.url("/redirect/301?to=http://127.0.0.2/"));
  request.accepted_statuses = "200-299,301";
  BOOST_TEST(running.run(request).result == check_result::up);
  request.accepted_statuses = "302";
  BOOST_TEST(running.run(request).reason == blocked_address);
}

BOOST_AUTO_TEST_CASE(redirects_are_counted_and_their_time_too) {
  odd_server server;
  running_engine running;
  auto request = request_for(server.url("/loop"));
  request.redirects_max = 3;
  const auto outcome = running.run(request);
  BOOST_TEST(outcome.message == "More than 3 redirects");
  BOOST_TEST(server.requests() == 4U);
  const auto slow = running.run(server.url("/redirect?to=/redirect?to=/slow/200"));
  BOOST_TEST(slow.result == check_result::up);
  BOOST_TEST(slow.response_time.count() >= 200);
  const auto late = running.run(server.url("/redirect?to=/silent"), short_timeout);
  BOOST_TEST(late.reason == response_timeout);
  BOOST_TEST(has(late, "(after 1 redirect)"), late.message);
  check_exact_timeout(late, short_timeout);
}

BOOST_AUTO_TEST_CASE(a_body_is_read_up_to_its_bound) {
  odd_server server;
  running_engine running;
  const auto reason_of = [&](const char* path, uint32_t bytes_max) {
    auto request = request_for(server.url(path));
    request.body_bytes_max = bytes_max;
    return running.run(request).reason;
  };
  BOOST_TEST(reason_of("/ok", 5) == none);
  // Cut before the stall, so it is not seen.
  BOOST_TEST(reason_of("/stalled", 3) == none);
  BOOST_TEST(reason_of("/status/500", 3) == http_status);
}

BOOST_AUTO_TEST_CASE(an_address_that_is_not_allowed_is_never_contacted) {
  odd_server server;
  running_engine running({}, {});
  const auto outcome = running.run(server.url("/ok"));
  BOOST_TEST(outcome.reason == blocked_address);
  BOOST_TEST(outcome.result == check_result::no_data);
  BOOST_TEST(outcome.message == "This server may not contact 127.0.0.1 (loopback)");
  const auto port = std::to_string(server.port());
  for (const auto* const host : {"2130706433", "0x7f.1", "0177.0.0.1", "127.1", "%31%32%37.0.0.1",
                                 "localhost", "[::1]", "[::ffff:127.0.0.1]", "LOCALHOST."}) {
    const auto disguised = running.run("http://" + std::string(host) + ':' + port + "/ok");
    BOOST_TEST(disguised.reason == blocked_address, host << ": " << disguised.message);
  }
  BOOST_TEST(server.connections_peak() == 0U);
}

BOOST_AUTO_TEST_CASE(a_new_policy_is_for_the_checks_that_start_from_then_on) {
  odd_server server;
  running_engine running({}, {});
  BOOST_TEST(running.run(server.url("/ok")).reason == blocked_address);
  running.engine().set_policy(tests::policy_allowing({"127.0.0.1"}));
  BOOST_TEST(running.run(server.url("/ok")).result == check_result::up);
  running.engine().set_policy({});
  BOOST_TEST(running.run(server.url("/ok")).reason == blocked_address);
}

struct named_world {
  named_world() { settings.dns_servers = names.address(); }
  [[nodiscard]] std::string url(const std::string& host, const std::string& path = "/ok") const {
    return "http://" + host + ':' + std::to_string(server.port()) + path;
  }
  odd_server server;
  dns_server names;
  check_engine::options settings;
};

BOOST_FIXTURE_TEST_CASE(a_name_is_resolved_and_sent_as_host, named_world) {
  names.add("www.test", {"127.0.0.1"});
  running_engine running(settings);
  BOOST_TEST(running.run(url("www.test")).result == check_result::up);
  BOOST_TEST(server.latest_request().find("Host: www.test:") != std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(who_asks_anew_does_not_get_what_is_still_known, named_world) {
  names.add("www.test", {"127.0.0.1"});
  running_engine running(settings);
  const auto found = running.run(url("www.test"));
  BOOST_TEST(found.is_looked_up);
  BOOST_TEST((found.address == ip_address::parse("127.0.0.1")));
  names.set_behaviour("www.test", dns_server::behaviour::servfail);
  auto request = request_for(url("www.test"));
  BOOST_TEST(running.run(request).result == check_result::up);
  request.looks_up_anew = true;
  const auto lost = running.run(request);
  BOOST_TEST(lost.reason == dns_servfail);
  BOOST_TEST(!lost.address.has_value());
  BOOST_TEST(!running.run(url("localhost")).is_looked_up);
}

BOOST_FIXTURE_TEST_CASE(each_failure_to_resolve_has_its_reason, named_world) {
  names.add("empty.test", {});
  names.set_behaviour("servfail.test", dns_server::behaviour::servfail);
  names.set_behaviour("refused.test", dns_server::behaviour::refused);
  names.set_behaviour("silent.test", dns_server::behaviour::silent);
  running_engine running(settings);
  BOOST_TEST(running.run(url("unknown.test")).reason == dns_nxdomain);
  BOOST_TEST(running.run(url("empty.test")).reason == dns_nodata);
  BOOST_TEST(running.run(url("servfail.test")).reason == dns_servfail);
  BOOST_TEST(running.run(url("refused.test")).reason == dns_refused);
  const auto silent = running.run(url("silent.test"), short_timeout);
  BOOST_TEST(silent.reason == dns_timeout);
  BOOST_TEST(silent.result == check_result::down);
  check_exact_timeout(silent, short_timeout);
}

BOOST_FIXTURE_TEST_CASE(a_name_of_a_refused_address_is_blocked, named_world) {
  names.add("inside.test", {"127.0.0.2"});
  names.add("mapped.test", {"::ffff:127.0.0.1"});
  running_engine running(settings);
  const auto outcome = running.run(url("inside.test"));
  BOOST_TEST(outcome.reason == blocked_address);
  BOOST_TEST(outcome.message ==
             "inside.test resolves to 127.0.0.2 (loopback), which this server may not contact");
  BOOST_TEST(running.run(url("mapped.test")).reason == blocked_address);
  const auto redirected = running.run(server.url("/redirect?to=http://inside.test/"));
  BOOST_TEST(redirected.reason == blocked_address);
  BOOST_TEST(has(redirected, "(after 1 redirect)"), redirected.message);
}

BOOST_FIXTURE_TEST_CASE(the_good_one_of_several_addresses_is_used, named_world) {
  names.add("mixed.test", {"127.0.0.2", "127.0.0.1", "::1"});
  names.add("bad.test", {"127.0.0.2", "::1"});
  running_engine running(settings);
  BOOST_TEST(running.run(url("mixed.test")).result == check_result::up);
  BOOST_TEST(running.run(url("bad.test")).reason == blocked_address);
}

BOOST_DATA_TEST_CASE_F(named_world, the_next_of_several_permitted_addresses_is_tried,
                       data::make({0, 1}), is_direct) {
  settings.has_direct_path = is_direct != 0;
  names.add("dual.test", {"127.0.0.1", "::1"});  // Nothing listens on ::1.
  names.add("many.test", {"127.0.0.2", "127.0.0.3", "127.0.0.1"});
  running_engine running(settings, {"127.0.0.0/8", "::1"});
  for (int i = 0; i < 5; ++i) {
    BOOST_TEST(running.run(url("dual.test")).result == check_result::up);
    const auto many = running.run(url("many.test"));
    BOOST_TEST(many.result == check_result::up);
    BOOST_TEST(many.response_time.count() < 1'000);  // A refusal is known at once.
    BOOST_TEST(running.run(server.url("/ok")).result == check_result::up);
  }
  server.stop();
  BOOST_TEST(running.run(url("dual.test")).reason == connect_refused);
  BOOST_TEST(running.run(url("many.test")).reason == connect_refused);
}

BOOST_DATA_TEST_CASE_F(named_world, an_address_that_does_not_answer_leaves_time_for_the_next,
                       data::make({0, 1}), is_direct) {
  settings.has_direct_path = is_direct != 0;
  const black_hole silent("127.0.0.2", server.port());
  names.add("half.test", {"127.0.0.2", "127.0.0.1"});
  running_engine running(settings, {"127.0.0.0/8"});
  const auto outcome = running.run(url("half.test"), milliseconds(2'000));
  BOOST_TEST(outcome.result == check_result::up, outcome.message);
  BOOST_TEST(outcome.response_time.count() >= (settings.has_direct_path ? 250 : 900));
  names.add("none.test", {"127.0.0.2", "127.0.0.2"});
  const auto late = running.run(url("none.test"), short_timeout);
  BOOST_TEST(late.reason == connect_timeout);
  check_exact_timeout(late, short_timeout);
}

BOOST_FIXTURE_TEST_CASE(a_redirect_to_an_international_name_is_followed, named_world) {
  names.add("xn--exmple-cua.test", {"127.0.0.1"});
  running_engine running(settings);
  const auto there = "http://ex%C3%A4mple.test:" + std::to_string(server.port()) + "/ok";
  const auto outcome = running.run(server.url("/redirect?to=" + there));
  BOOST_TEST(outcome.result == check_result::up, outcome.message);
  BOOST_TEST(server.latest_request().find("Host: xn--exmple-cua.test:") != std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(without_descriptors_a_check_says_nothing_about_the_target, named_world) {
  names.add("www.test", {"127.0.0.1"});
  running_engine running(settings);
  rlimit before{};
  BOOST_REQUIRE(getrlimit(RLIMIT_NOFILE, &before) == 0);
  const rlimit none_left{3, before.rlim_max};
  BOOST_REQUIRE(setrlimit(RLIMIT_NOFILE, &none_left) == 0);
  const auto by_address = running.run(server.url("/ok"));
  const auto by_name = running.run(url("www.test"));
  BOOST_REQUIRE(setrlimit(RLIMIT_NOFILE, &before) == 0);
  for (const auto& outcome : {by_address, by_name}) {
    BOOST_TEST(outcome.reason == overloaded, outcome.message);
    BOOST_TEST(outcome.result == check_result::no_data);
  }
  BOOST_TEST(running.run(url("www.test")).result == check_result::up);
}

BOOST_FIXTURE_TEST_CASE(checks_of_many_names_at_once_all_reach_their_own, named_world) {
  for (int i = 0; i < 100; ++i)
    names.add("n" + std::to_string(i) + ".test", {"127.0.0.1", "127.0.0.2"});
  running_engine running(settings, {"127.0.0.0/8"});
  for (int i = 0; i < 100; ++i) {
    auto request = request_for(url("n" + std::to_string(i) + ".test"));
    request.ticket = static_cast<uint64_t>(i);
    BOOST_TEST_REQUIRE(running.engine().submit(std::move(request)));
  }
  std::set<uint64_t> up;
  for (const auto& outcome : running.wait_for(100)) {
    if (outcome.result == check_result::up) up.insert(outcome.ticket);
  }
  BOOST_TEST(up.size() == 100U);
}

BOOST_FIXTURE_TEST_CASE(stopping_cancels_a_lookup, named_world) {
  names.set_behaviour("silent.test", dns_server::behaviour::silent);
  running_engine running(settings);
  BOOST_TEST_REQUIRE(running.engine().submit(request_for(url("silent.test"), seconds(60))));
  BOOST_TEST_REQUIRE(eventually(seconds(10), [&] { return names.questions() > 0; }));
  running.engine().stop();
  BOOST_REQUIRE(running.outcomes() == 1U);
  BOOST_TEST(running.wait_for(1)[0].reason == cancelled);
}

BOOST_AUTO_TEST_CASE(an_address_without_a_route_from_here_says_nothing_where_another_refuses) {
  const failure no_route{network_unreachable, "no route"};
  const failure refused{connect_refused, "refused"};
  const failure late{connect_timeout, "late"};
  BOOST_TEST(telling(no_route, refused).reason == connect_refused);
  BOOST_TEST(telling(no_route, {}).reason == network_unreachable);
  BOOST_TEST(telling(late, refused).reason == connect_timeout);
}

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::checks
