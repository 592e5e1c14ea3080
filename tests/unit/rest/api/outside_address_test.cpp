#include "rest/handlers/conventions/outside_address.hpp"

#include <boost/test/unit_test.hpp>

namespace statushive::rest {

BOOST_AUTO_TEST_SUITE(outside_address_test)

namespace {

const std::vector<cidr> proxies = {cidr::parse("10.0.0.0/8").value()};
constexpr char proxy[] = "10.0.0.1";
constexpr char stranger[] = "203.0.113.9";

http::request asked(const std::string& peer, http::name_values headers) {
  http::request request;
  request.peer_address = peer;
  request.headers = std::move(headers);
  return request;
}

std::string address(const std::string& peer, http::name_values headers) {
  return outside_address{{}, proxies}.of(asked(peer, std::move(headers)));
}

BOOST_AUTO_TEST_CASE(a_request_says_where_it_went) {
  BOOST_TEST(address(stranger, {{"Host", "hive.example.com:8443"}}) ==
             "http://hive.example.com:8443");
  BOOST_TEST(address(stranger, {{"Host", "a"}, {"X-Forwarded-Proto", "https"}}) == "https://a");
  BOOST_TEST(address(stranger, {}) == "http://127.0.0.1:8080");
  BOOST_TEST(address(stranger, {{"Host", "a\"><script>"}}) == "http://127.0.0.1:8080");
}

BOOST_AUTO_TEST_CASE(a_trusted_proxy_says_more_and_others_do_not) {
  const http::name_values headers = {{"Host", "node:8080"},
                                     {"X-Forwarded-Host", "example.com"},
                                     {"X-Forwarded-Proto", "https"},
                                     {"X-Forwarded-Prefix", "/uptime/"}};
  BOOST_TEST(address(proxy, headers) == "https://example.com/uptime");
  BOOST_TEST(address(stranger, headers) == "https://node:8080");
  // What the visitor wrote stands before what the proxy did.
  BOOST_TEST(address(proxy, {{"X-Forwarded-Host", "evil.example, example.com"}}) ==
             "http://example.com");
  for (const auto* odd : {"uptime", "/a b", "/\"x", "/<b>", "/"})
    BOOST_TEST(address(proxy, {{"Host", "a"}, {"X-Forwarded-Prefix", odd}}) == "http://a", odd);
}

BOOST_AUTO_TEST_CASE(the_operators_word_rules) {
  const outside_address chosen{"https://example.com/uptime", proxies};
  BOOST_TEST(chosen.of(asked(proxy, {{"X-Forwarded-Host", "other.example"}})) ==
             "https://example.com/uptime");
}

BOOST_AUTO_TEST_CASE(a_pages_domain_is_the_host_that_was_asked_for) {
  const outside_address outside{{}, proxies};
  const auto host = [&](const std::string& peer, http::name_values headers) {
    return outside.host_of(asked(peer, std::move(headers)));
  };
  BOOST_TEST(host(stranger, {{"Host", "Status.Example.com.:8080"}}) == "status.example.com");
  BOOST_TEST(host(proxy, {{"Host", "node"}, {"X-Forwarded-Host", "status.example.com:443"}}) ==
             "status.example.com");
  BOOST_TEST(host(stranger, {{"Host", "node"}, {"X-Forwarded-Host", "status.example.com"}}) ==
             "node");
  BOOST_TEST(host(stranger, {}) == "");
}

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::rest
