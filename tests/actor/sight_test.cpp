// What a node that cannot see says about its targets, alone and among others.

#include "actors/roles/sight.hpp"

#include <boost/test/unit_test.hpp>

#include "one_monitor.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(sight_test)

namespace {

using namespace std::chrono_literals;
using actors::sense;

/// Monitors of several sites, each on a machine of its own.
struct several_sites : virtual_node {
  explicit several_sites(std::shared_ptr<fake_neighbours> others = nullptr)
      : virtual_node(self, std::make_shared<fake_journal>(), std::make_shared<fake_state>(self, 4),
                     from_ms(1'700'000'123'456), std::move(others)) {
    for (int i = 0; i < 4; ++i) {
      auto one = make_monitor(10s);
      one.spec.url = "http://site" + std::to_string(i) + ".example/";
      one.spec.confirmations = 1;
      state->place(one);
      sites.push_back(one);
    }
    engine.target = [this](const checks::check_request& request) {
      const auto broken = fails.find(request.url);
      const bool has_no_route =
          broken != fails.end() && broken->second == failure_reason::network_unreachable;
      auto found = broken == fails.end() ? up()
                   : has_no_route        ? no_data(broken->second)
                                         : down(broken->second);
      const bool is_found =
          broken == fails.end() || broken->second >= failure_reason::connect_refused;
      if (is_found) {
        // The URL's digit.
        found.outcome.address = ip_address::parse("1.1.1." + request.url.substr(11, 1));
        found.outcome.is_looked_up = true;
      }
      return found;
    };
    start();
    advance(25s);
    BOOST_TEST_REQUIRE(count(monitor_state::up) == 4U);
    state->committed.clear();
  }
  void fail(size_t count, failure_reason reason) {
    for (size_t i = 0; i < count; ++i)
      fails[sites[i].spec.url] = reason;
  }
  [[nodiscard]] size_t count(monitor_state wanted) const {
    return static_cast<size_t>(std::ranges::count_if(
        sites, [&](const monitor& one) { return state->at(one.id).standing.state == wanted; }));
  }
  [[nodiscard]] failure_reason blinded_by(sense with) const {
    return static_cast<failure_reason>(counters.blinded_by[with].load());
  }
  [[nodiscard]] heartbeat latest(size_t site) const {
    return journal->of(sites[site].number).back();
  }

  std::vector<monitor> sites;
  std::map<std::string, failure_reason> fails;
};

std::shared_ptr<fake_neighbours> another(const fake_engine::answer& sees,
                                         const std::string& zone = {}) {
  auto both = std::make_shared<fake_neighbours>(std::vector<cluster::placement_node>{
      {virtual_node::self, zone, true, true}, {node_id(77), zone, true, true}});
  both->sees = [sees](node_id, const checks::check_request&) { return sees; };
  return both;
}

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_node_alone_whose_resolver_is_dead_has_no_data, several_sites) {
  fail(4, failure_reason::dns_timeout);
  advance(1min);
  BOOST_TEST(state->committed.empty());
  BOOST_TEST((blinded_by(sense::names) == failure_reason::dns_timeout));
  for (size_t i = 0; i < 4; ++i) {
    BOOST_TEST((latest(i).result == check_result::no_data));
    BOOST_TEST((latest(i).reason == failure_reason::dns_timeout));
  }
  fails.clear();
  advance(20s);
  BOOST_TEST((blinded_by(sense::names) == failure_reason::none));
  BOOST_TEST((latest(0).result == check_result::up));
  BOOST_TEST(state->committed.empty());
}

BOOST_FIXTURE_TEST_CASE(a_site_that_is_down_alone_is_down_at_once, several_sites) {
  fail(1, failure_reason::connect_timeout);
  advance(13s);
  BOOST_TEST(count(monitor_state::down) == 1U);
  BOOST_TEST((blinded_by(sense::internet) == failure_reason::none));
  // And the next one does not profit from it.
  fail(2, failure_reason::connect_timeout);
  advance(13s);
  BOOST_TEST(count(monitor_state::down) == 2U);
}

BOOST_FIXTURE_TEST_CASE(a_monitor_that_asks_for_no_confirmation_is_not_misled_either,
                        several_sites) {
  for (const auto& one : sites)
    state->update(one.id, [](monitor& m) { m.spec.confirmations = 0; });
  fail(4, failure_reason::host_unreachable);
  advance(30s);
  BOOST_TEST(state->committed.empty());
  BOOST_TEST((blinded_by(sense::internet) == failure_reason::host_unreachable));
}

BOOST_AUTO_TEST_CASE(among_others_a_blind_node_changes_no_state_and_says_so) {
  several_sites node(another(up()));
  node.fail(4, failure_reason::dns_servfail);
  node.advance(1min);
  BOOST_TEST(node.state->committed.empty());
  BOOST_TEST((node.blinded_by(sense::names) == failure_reason::dns_servfail));
}

BOOST_AUTO_TEST_CASE(an_outage_of_all_sites_is_one_when_another_node_confirms_it) {
  several_sites node(another(down(failure_reason::connect_timeout)));
  node.fail(4, failure_reason::connect_timeout);
  node.advance(15s);
  BOOST_TEST(node.count(monitor_state::down) == 4U);
  BOOST_TEST((node.blinded_by(sense::internet) == failure_reason::none));
}

BOOST_AUTO_TEST_CASE(an_uplink_that_the_nodes_of_a_zone_share_takes_no_site_down) {
  several_sites node(another(down(failure_reason::connect_timeout), "office"));
  node.fail(4, failure_reason::connect_timeout);
  node.advance(1min);
  BOOST_TEST(node.state->committed.empty());
  BOOST_TEST((node.latest(1).result == check_result::no_data));
}

BOOST_AUTO_TEST_CASE(a_node_without_a_route_is_blind_although_no_failure_asks) {
  several_sites node(another(up()));
  node.fail(4, failure_reason::network_unreachable);
  node.advance(30s);
  BOOST_TEST(node.state->committed.empty());
  BOOST_TEST((node.blinded_by(sense::internet) == failure_reason::network_unreachable));
}

BOOST_FIXTURE_TEST_CASE(a_forbidden_address_is_counted_while_it_lasts, several_sites) {
  engine.target = [](const checks::check_request& request) {
    const bool is_blocked = request.url < "http://site2";
    return is_blocked ? no_data(failure_reason::blocked_address) : up();
  };
  advance(11s);
  BOOST_TEST(counters.monitors_forbidden == 2U);
  BOOST_TEST(state->committed.empty());
  state->update(sites[0].id, [](monitor& m) { m.spec.active = false; });
  state->remove(sites[1].id);
  advance(1s);
  BOOST_TEST(counters.monitors_forbidden == 0U);
}

BOOST_AUTO_TEST_CASE(a_node_that_has_reached_nothing_yet_compares_with_its_reference_targets) {
  actors::sight eyes;
  eyes.refer_to({"https://reference.example/", "tcp://10.0.0.1:53"});
  const auto asked = eyes.look(sense::internet, {}, actors::testimony::none, {});
  BOOST_TEST_REQUIRE(asked.size() == 1U);
  BOOST_TEST(asked[0].url == "https://reference.example/");
  checks::check_outcome silence;
  silence.result = check_result::down;
  silence.reason = failure_reason::connect_timeout;
  BOOST_TEST(eyes.learn(sense::internet, silence));
  BOOST_TEST(eyes.is_blind(sense::internet));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
