#include <boost/json/parse.hpp>
#include <boost/test/unit_test.hpp>

#include "notifying_cluster.hpp"

BOOST_AUTO_TEST_SUITE(certificates_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;
using std::chrono::days;

namespace {

struct warned_cluster : notifying_cluster {
  explicit warned_cluster(uint32_t level = reliable_alerts_level) {
    write_level(level);
    check(shop, ending);
  }

  provider& pager = add_channel("pagerduty");
  monitor shop = add_monitor("Shop");
  server_certificate ending{"shop.example", {1}, now - days(80), now + days(10)};
  server_certificate renewed{"shop.example", {2}, now, now + days(90)};

  /// As the notifier does after each check.
  void check(const monitor& which, const server_certificate& seen) {
    if (lookout().is_of_interest(which.id, seen))
      BOOST_REQUIRE(lookout().look_at_certificate(which.id, seen).has_value());
    pass(5s);
  }
  void review() {
    pass(1min);
    BOOST_REQUIRE(lookout().look_at_nodes({{}, {}, {{node, ""}}}).has_value());
    pass(5s);
  }
  /// `trigger resolve`
  [[nodiscard]] std::string actions() const {
    std::string all;
    for (const auto& one : pager.got) {
      const auto body = boost::json::parse(one.request.body);
      all += (all.empty() ? "" : " ") + std::string(body.at("event_action").as_string());
    }
    return all;
  }
  [[nodiscard]] notification_kind last_kind() const {
    return messages(notification_state::accepted).at(0).kind;
  }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_renewal_resolves_the_ticket_that_the_warning_opened, warned_cluster) {
  check(shop, renewed);
  BOOST_TEST(actions() == "trigger resolve");
  BOOST_TEST((last_kind() == notification_kind::up));
  BOOST_TEST(boost::json::parse(pager.got.at(0).request.body).at("dedup_key") ==
             boost::json::parse(pager.got.at(1).request.body).at("dedup_key"));
  BOOST_TEST(rows_in(storage::table::alerts) == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_ticket_closes_when_its_certificate_expires, warned_cluster) {
  pass(days(11));
  BOOST_TEST(actions() == "trigger resolve");
  BOOST_TEST((last_kind() == notification_kind::unwatched));
}

BOOST_FIXTURE_TEST_CASE(a_shared_certificate_stays_open_until_its_last_monitor_sees_the_new_one,
                        warned_cluster) {
  const auto cart = add_monitor("Cart");
  check(cart, ending);
  check(shop, renewed);
  BOOST_TEST(actions() == "trigger");
  check(cart, renewed);
  BOOST_TEST(actions() == "trigger resolve");
}

BOOST_FIXTURE_TEST_CASE(a_ticket_closes_when_its_only_monitor_is_deleted, warned_cluster) {
  BOOST_REQUIRE(edit(delete_monitor{shop.id}).has_value());
  review();
  BOOST_TEST(actions() == "trigger resolve");
  BOOST_TEST((last_kind() == notification_kind::unwatched));
}

BOOST_FIXTURE_TEST_CASE(a_node_that_did_not_open_the_alert_ends_it, warned_cluster) {
  kill_sender();
  review();
  check(shop, renewed);
  BOOST_TEST(actions() == "trigger resolve");
}

// Uptime Kuma issue 5374: a CDN rolls out the new certificate slowly.
BOOST_FIXTURE_TEST_CASE(two_servers_with_different_certificates_do_not_make_the_ticket_flap,
                        warned_cluster) {
  for (int round = 0; round < 10; ++round) {
    check(shop, renewed);
    check(shop, ending);
  }
  BOOST_TEST(actions() == "trigger resolve trigger");
  pass(notify::certificate_watch::mixed_patience);
  check(shop, renewed);
  BOOST_TEST(actions() == "trigger resolve trigger resolve");
}

BOOST_FIXTURE_TEST_CASE(checks_of_healthy_certificates_cost_the_notifier_nothing, warned_cluster) {
  BOOST_TEST(!lookout().is_of_interest(add_monitor("Cart").id, renewed));
  BOOST_TEST(lookout().is_of_interest(shop.id, renewed));
}

BOOST_AUTO_TEST_CASE(a_cluster_with_older_nodes_keeps_the_older_policy) {
  warned_cluster at(reliable_alerts_level - 1);
  at.check(at.shop, at.renewed);
  at.pass(days(11));
  BOOST_TEST(at.actions() == "trigger");
}

BOOST_AUTO_TEST_SUITE_END()
