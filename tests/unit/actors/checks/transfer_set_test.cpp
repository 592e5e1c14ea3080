#include "actors/checks/transfer_set.hpp"

#include <boost/test/unit_test.hpp>

#include "engine_fixture.hpp"
#include "tests/support/servers/odd_server.hpp"

namespace statushive::checks {

BOOST_AUTO_TEST_SUITE(transfer_set_test)

namespace {

struct listener final : transfer::client {
  std::optional<transfer_facts> facts;
  void on_transfer_end(transfer_facts found) override { facts = std::move(found); }
};

struct requests {
  transfer_spec spec(const std::vector<std::string>& addresses = {"127.0.0.1"}) {
    auto wanted = tests::spec_for(server.url("/ok"), policy);
    wanted.addresses.clear();
    for (const auto& address : addresses)
      wanted.addresses.push_back(*ip_address::parse(address));
    return wanted;
  }

  std::vector<transfer_facts> run_all(const std::vector<transfer_spec>& wanted) {
    return tests::run_all(loop, transfers, wanted);
  }
  transfer_facts run(const transfer_spec& wanted) { return run_all({wanted})[0]; }

  tests::odd_server server;
  address_policy policy = tests::policy_allowing({"127.0.0.0/8", "::1"});
  event_loop loop;
  tls_trust trust{""};
  transfer_set transfers{loop, trust};
};

BOOST_FIXTURE_TEST_CASE(a_refused_address_gets_no_socket_even_if_it_was_passed_on, requests) {
  policy = {};
  const auto facts = run(spec());
  BOOST_TEST(facts.refused_address == "127.0.0.1");
  BOOST_TEST(facts.refusal == "loopback");
  BOOST_TEST(server.connections_peak() == 0U);
  const auto both = run(spec({"::1", "127.0.0.1"}));
  BOOST_TEST(!both.refusal.empty());
}

BOOST_FIXTURE_TEST_CASE(a_used_handle_keeps_nothing_of_the_request_before, requests) {
  const auto first = run(spec());
  BOOST_TEST(first.status == 200);
  BOOST_TEST(first.is_answered);
  listener owner;
  auto* const second = transfers.start(spec(), owner);
  BOOST_REQUIRE(second != nullptr);
  const auto facts = transfers.abort(*second, CURLE_OPERATION_TIMEDOUT);
  BOOST_TEST(facts.status == 0);
  BOOST_TEST(!facts.is_connected);
  BOOST_TEST(!facts.is_answered);
  BOOST_TEST(run(spec()).status == 200);
  BOOST_TEST(!owner.facts.has_value());
}

BOOST_FIXTURE_TEST_CASE(addresses_of_one_request_do_not_serve_another, requests) {
  for (int i = 0; i < 3; ++i) {
    const auto ends = run_all({spec({"::1", "127.0.0.1"}), spec({"::1", "127.0.0.2"}),
                               spec({"::1"}), spec({"::1", "127.0.0.1"})});
    BOOST_TEST(ends[0].status == 200);
    BOOST_TEST(ends[1].curl_code == CURLE_COULDNT_CONNECT);
    BOOST_TEST(ends[2].curl_code == CURLE_COULDNT_CONNECT);
    BOOST_TEST(ends[3].status == 200);
  }
}

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::checks
