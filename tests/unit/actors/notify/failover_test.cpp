#include <boost/test/unit_test.hpp>

#include "notifying_cluster.hpp"

BOOST_AUTO_TEST_SUITE(failover_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;
using enum monitor_state;
using channels::provider_answer;

namespace {

struct three_senders : notifying_cluster {
  three_senders() : notifying_cluster(3) {}

  node_id first = node;
  node_id second = give_shard(1, 1);
  node_id third = give_shard(2, 2);
  monitor shop = add_monitor("Shop");

  /// The provider gives these nodes that answer, and takes the messages of all others.
  static void keep_out(provider& from, const std::set<node_id>& nodes,
                       const provider_answer& answer = {0, "Connection refused"}) {
    from.answer = [nodes, answer](const arrival& one) {
      return nodes.contains(one.from) ? std::optional(answer) : std::nullopt;
    };
  }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(another_node_sends_the_same_bytes_when_one_cannot_connect, three_senders) {
  auto& hook = add_channel("webhook");
  keep_out(hook, {first});
  set(shop, down, 3s);
  BOOST_REQUIRE(hook.story() == "down");
  BOOST_TEST(hook.got[0].request.body == hook.tried.at(0).request.body);
  BOOST_TEST(hook.got[0].key == hook.tried.at(0).key);
  const auto attempts = messages(notification_state::accepted).at(0).attempts;
  BOOST_REQUIRE(attempts.size() == 2u);
  BOOST_TEST(attempts[0].node == first);
  BOOST_TEST(attempts[1].node == second);
}

BOOST_FIXTURE_TEST_CASE(the_node_that_got_through_keeps_the_channel, three_senders) {
  auto& hook = add_channel("webhook");
  keep_out(hook, {first, second});
  set(shop, down, 10s);
  set(shop, up, 0s);
  BOOST_TEST(hook.story() == "down up");
  BOOST_TEST(hook.tried.size() == 4u);
  BOOST_TEST(hook.tried.back().from == third);
}

BOOST_FIXTURE_TEST_CASE(a_receiver_that_admits_only_some_addresses_is_reached, three_senders) {
  auto& push = add_channel("gotify");
  auto& mail = add_channel("email");
  keep_out(push, {first}, {403, "Forbidden"});
  keep_out(mail, {first, second}, {554, "554 5.7.1 Relay access denied", "", true});
  set(shop, down, 61s);
  BOOST_TEST(push.story() == "down");
  BOOST_TEST(mail.story() == "down");
  BOOST_TEST(stored_channel(push).spec.broken == "");
}

BOOST_FIXTURE_TEST_CASE(a_rate_limit_is_not_dodged_through_another_node, three_senders) {
  auto& hook = add_channel("webhook");
  hook.answer = [](const arrival&) { return provider_answer{429, "", "30"}; };
  set(shop, down, 70s);
  BOOST_TEST(hook.tried.size() == 3u);
  BOOST_TEST(std::ranges::count(hook.tried, first, &arrival::from) == 3);
}

BOOST_FIXTURE_TEST_CASE(a_storm_does_not_wait_for_the_claims_of_the_node_that_failed,
                        three_senders) {
  auto& hook = add_channel("webhook");
  keep_out(hook, {first});
  for (int i = 0; i < 40; ++i)
    set(add_monitor(), down);
  pass(3s);
  BOOST_TEST(hook.got.size() == 40u);
}

BOOST_FIXTURE_TEST_CASE(the_channel_moves_on_when_the_node_that_took_over_loses_its_shards,
                        three_senders) {
  auto& hook = add_channel("webhook");
  keep_out(hook, {first});
  set(shop, down, 5s);
  give_shard(1, 2);
  set(shop, up, 1s);
  BOOST_REQUIRE(hook.story() == "down up");
  BOOST_TEST(hook.got[1].from == third);
}

BOOST_FIXTURE_TEST_CASE(a_provider_that_is_down_for_all_is_spared_and_reached_soon_after,
                        three_senders) {
  auto& hook = add_channel("webhook");
  hook.answers(503);
  set(shop, down, 1h);
  BOOST_TEST(hook.tried.size() <= 3u * (1h / notify::lane::breaker_pause));
  hook.answer = {};
  pass(30s);
  BOOST_TEST(hook.story() == "down");
}

BOOST_FIXTURE_TEST_CASE(no_other_node_repeats_a_mail_that_is_still_being_confirmed, three_senders) {
  auto& mail = add_channel("email");
  mail.takes = 8min;
  set(shop, down, 1min);
  give_shard(0, 1);
  pass(9min);
  BOOST_TEST(mail.tried.size() == 1u);
  BOOST_TEST(messages(notification_state::accepted).size() == 1u);
}

BOOST_FIXTURE_TEST_CASE(during_an_upgrade_the_shards_owner_alone_sends, three_senders) {
  write_level(reliable_alerts_level - 1);
  auto& hook = add_channel("webhook");
  keep_out(hook, {first});
  set(shop, down, 1min);
  BOOST_TEST(hook.story() == "");
  const auto state = find_channel_state(view(), hook.id)->value();
  BOOST_TEST(!state.last_failure.has_value());
  BOOST_TEST(!state.sending_shard.has_value());
  write_level(reliable_alerts_level);
  pass(1min);
  BOOST_TEST(hook.story() == "down");
}

BOOST_AUTO_TEST_SUITE_END()
