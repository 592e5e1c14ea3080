#include "cluster/link/switchboard.hpp"

#include <boost/test/unit_test.hpp>

#include "wired_nodes.hpp"

BOOST_AUTO_TEST_SUITE(switchboard_test)

namespace {

using namespace statushive;
using namespace statushive::cluster;
using namespace std::chrono_literals;
using calls = std::vector<std::string>;

struct fixture {
  tests::member_certificates certificates;
  tests::wired_nodes world{certificates};

  void start(std::initializer_list<uint64_t> ids) {
    for (const auto id : ids)
      world.start(id);
    world.introduce(ids);
  }
  bool is_up(uint64_t at, uint64_t peer) {
    const auto channel = world[at].peers.find(node_id(peer));
    return channel != nullptr && channel->statistics().is_up;
  }
  /// A second process of `id` starts. The first one goes on, and keeps its port and connections.
  tests::wired_nodes::node& start_copy(uint64_t id, uint64_t incarnation,
                                       const std::vector<uint64_t>& members) {
    const auto original = world.nodes.at(id);
    world.nodes.erase(id);
    world.start(id, incarnation);
    world.set_peers(id, members);
    world.nodes[port_of_copy] = world.nodes.at(id);
    world.nodes[id] = original;
    return world[port_of_copy];
  }
  cluster::link::peer_statistics seen(uint64_t at, uint64_t peer) {
    return world[at].peers.find(node_id(peer))->statistics();
  }
  static constexpr uint64_t port_of_copy = 99;

  /// Sorted; what came several times, once.
  calls told(uint64_t id) {
    auto all = world[id].told.take();
    std::sort(all.begin(), all.end());
    all.erase(std::unique(all.begin(), all.end()), all.end());
    return all;
  }
};

}  // namespace

BOOST_FIXTURE_TEST_SUITE(switchboard_suite, fixture)

BOOST_AUTO_TEST_CASE(every_pair_gets_one_connection_that_the_lower_id_dials) {
  start({2, 3, 4});
  world.run(2s);
  BOOST_TEST((told(2) == calls{"up 3", "up 4"}));
  BOOST_TEST((told(3) == calls{"up 2", "up 4"}));
  BOOST_TEST((told(4) == calls{"up 2", "up 3"}));
  BOOST_TEST(world[2].counters.dialled == 2U);
  BOOST_TEST(world[4].counters.dialled == 0U);
  world.run(20s);
  BOOST_TEST(told(3).empty());
}

BOOST_AUTO_TEST_CASE(a_node_that_comes_back_is_connected_soon_whoever_dials) {
  start({2, 3});
  world.run(1s);
  for (const uint64_t id : {2U, 3U}) {
    const uint64_t other = 5 - id;
    world.kill(id);
    world.run(60s);
    BOOST_TEST(!is_up(other, id));
    world.start(id, 2);
    world.set_peers(id, {2, 3});
    world.run(300ms);
    BOOST_TEST(is_up(other, id));
    const auto name = std::to_string(id);
    BOOST_TEST((told(other) == calls{"down " + name + " closed", "up " + name}));
  }
}

BOOST_AUTO_TEST_CASE(a_member_that_is_removed_hears_it_at_once) {
  start({2, 3, 4});
  world.run(1s);
  for (const uint64_t id : {2U, 3U, 4U})
    (void)told(id);
  world.set_peers(3, {2, 3});
  world.run(1s);
  BOOST_TEST((told(3) == calls{"down 4 removed"}));
  BOOST_TEST((told(4) == calls{"disowned by 3", "down 3 removed"}));
  BOOST_TEST(is_up(2, 3));
  BOOST_TEST(is_up(2, 4));
}

BOOST_AUTO_TEST_CASE(a_member_that_was_away_when_it_was_removed_hears_it_when_it_comes_back) {
  // Both the one that dials and the one that is dialled.
  for (const uint64_t removed : {2U, 4U}) {
    start({2, 3, 4});
    world.run(1s);
    world.kill(removed);
    world.set_peers(3, {2 + 4 - removed, 3});
    world.run(1s);
    world.start(removed, 2);
    world.set_peers(removed, {2, 3, 4});
    world.run(1s);
    const auto heard = told(removed);
    BOOST_TEST((std::find(heard.begin(), heard.end(), "disowned by 3") != heard.end()));
    BOOST_TEST(!is_up(3, removed));
  }
}

BOOST_AUTO_TEST_CASE(nodes_that_were_removed_before_this_one_started_hear_it_too) {
  start({2, 3});
  world[3].board.set_peers({}, world.now);
  world.start(3, 2);
  world[3].board.set_removed({node_id(2)}, world.now);
  world.run(2s);
  const auto heard = told(2);
  BOOST_TEST((std::find(heard.begin(), heard.end(), "disowned by 3") != heard.end()));
}

BOOST_AUTO_TEST_CASE(a_member_that_is_not_known_yet_is_heard_all_the_same) {
  // Whoever was away gets the log from a leader that joined meanwhile.
  for (const uint64_t newcomer : {2U, 3U}) {
    const uint64_t away = 5 - newcomer;
    world.start(newcomer);
    world.start(away);
    world.set_peers(newcomer, {2, 3});
    world.run(2s);
    BOOST_TEST((told(away) == calls{"up " + std::to_string(newcomer)}));
    BOOST_TEST((told(newcomer) == calls{"up " + std::to_string(away)}));
    // It is not said to be removed while its row is still to come.
    world.set_peers(away, {away, 4});
    world.run(1s);
    world.set_peers(away, {2, 3});
    world.run(1s);
    BOOST_TEST(told(away).empty());
    BOOST_TEST(told(newcomer).empty());
  }
}

BOOST_AUTO_TEST_CASE(a_member_that_has_moved_connects_by_itself) {
  start({2, 3});
  world.run(1s);
  world.kill(3);
  // Where it was.
  world[2].board.set_peers({{node_id(3), {{"127.0.0.1", 77}}}}, world.now);
  world.run(10s);
  (void)told(2);
  world.start(3, 2);
  world.set_peers(3, {2, 3});
  world.run(5s);
  BOOST_TEST(is_up(2, 3));
  BOOST_TEST((told(2) == calls{"up 3"}));
}

BOOST_AUTO_TEST_CASE(a_copy_is_refused_and_named_whatever_its_incarnation_and_whoever_dials) {
  for (const uint64_t incarnation : {4U, 5U, 6U}) {
    world.kill(port_of_copy);
    for (const uint64_t id : {2U, 3U, 4U})
      world.start(id, 5);
    world.introduce({2, 3, 4});
    world.run(1s);
    const auto& copy = start_copy(3, incarnation, {2, 3, 4});
    for (const uint64_t id : {2U, 3U, 4U})
      (void)told(id);
    world.run(2min);
    for (const uint64_t id : {2U, 4U}) {
      BOOST_TEST(told(id).empty());
      BOOST_TEST(seen(id, 3).duplicate_at == "127.0.0.1");
      BOOST_TEST(seen(port_of_copy, id).refuses_as_duplicate);
      BOOST_TEST(!seen(3, id).refuses_as_duplicate);
    }
    BOOST_TEST(told(3).empty());
    BOOST_TEST(copy.told.calls.empty());
    BOOST_TEST(copy.told.lines.back().find("runs twice") != std::string::npos);
  }
}

BOOST_AUTO_TEST_CASE(a_copy_that_was_stopped_is_forgotten) {
  start({2, 3});
  world.run(1s);
  start_copy(2, 2, {2, 3});
  world.run(5s);
  BOOST_TEST(!seen(3, 2).duplicate_at.empty());
  world.kill(port_of_copy);
  world.run(rival_watch::memory + 1s);
  BOOST_TEST(seen(3, 2).duplicate_at.empty());
}

BOOST_AUTO_TEST_CASE(a_copy_does_not_get_in_while_the_original_or_another_member_restarts) {
  start({2, 3});
  world.run(1s);
  const auto& copy = start_copy(2, 7, {2, 3});
  world.run(5s);
  world.kill(2);
  world.run(10s);
  world.start(2, 2);
  world.set_peers(2, {2, 3});
  world.run(2s);
  BOOST_TEST(is_up(2, 3));
  // The copy calls the restarted member long before the original does.
  world[2].is_running = false;
  world.start(3, 2);
  world.set_peers(3, {2, 3});
  world.run(5s);
  world[2].is_running = true;
  world.run(5s);
  BOOST_TEST(is_up(2, 3));
  BOOST_TEST(copy.told.calls.empty());
}

BOOST_AUTO_TEST_CASE(a_copy_becomes_the_member_when_the_original_stays_away) {
  start({2, 3});
  world.run(1s);
  start_copy(2, 2, {2, 3});
  world.run(5s);
  world.kill(2);
  world.run(switchboard::original_patience + 2s);
  BOOST_TEST(is_up(port_of_copy, 3));
  BOOST_TEST(seen(3, 2).duplicate_at.empty());
  BOOST_TEST(!seen(port_of_copy, 3).refuses_as_duplicate);
}

BOOST_AUTO_TEST_CASE(a_start_after_a_machine_reset_takes_over_the_connection_that_was_left_open) {
  // With a lower incarnation too: the machine may have been put back to a snapshot.
  for (const auto& [id, incarnation] : {std::pair(2U, 6U), std::pair(2U, 3U), std::pair(3U, 6U)}) {
    const uint64_t other = 5 - id;
    world.kill(port_of_copy);
    world.start(2, 5);
    world.start(3, 5);
    world.introduce({2, 3});
    world.run(1s);
    world[id].is_running = false;
    start_copy(id, incarnation, {2, 3});
    // Sooner than the leader would give its shards away.
    world.run(4900ms);
    BOOST_TEST(is_up(other, id));
    BOOST_TEST(seen(other, id).incarnation == incarnation);
    BOOST_TEST(seen(other, id).duplicate_at.empty());
  }
}

BOOST_AUTO_TEST_CASE(members_that_cannot_be_reached_hold_up_nobody) {
  world.black_holes = {4, 5};
  for (const uint64_t id : {2U, 3U})
    world.start(id);
  world.introduce({2, 3, 4, 5, 6});
  world.run(100ms);
  BOOST_TEST(is_up(2, 3));
  world.run(60s);
  BOOST_TEST(is_up(2, 3));
  // Each try at a black hole takes 3 s, and up to 1 s goes by before the next one.
  BOOST_TEST(world[2].counters.dialled <= 1U + 2U * 21U + 130U);
  BOOST_TEST(world[2].counters.dialled >= 1U + 2U * 15U + 60U);
  // Three lines a minute for each.
  BOOST_TEST(world[2].told.lines.size() <= 12U);
}

BOOST_AUTO_TEST_CASE(a_stopped_peer_is_noticed_and_its_own_pause_blames_nobody) {
  start({2, 3, 4});
  world.run(1s);
  for (const uint64_t id : {2U, 3U, 4U})
    (void)told(id);
  world[3].is_running = false;
  world.run(2s);
  world[3].is_running = true;
  world.run(2s);
  BOOST_TEST(told(2).empty());
  BOOST_TEST(told(3).empty());
  world[3].is_running = false;
  world.run(4s);
  BOOST_TEST((told(2) == calls{"down 3 silent"}));
  BOOST_TEST(is_up(2, 4));
  world[3].is_running = true;
  world.run(2s);
  BOOST_TEST(is_up(2, 3));
}

BOOST_AUTO_TEST_CASE(strangers_are_few_and_do_not_keep_members_out) {
  start({2, 3});
  world.run(1s);
  for (int i = 0; i < 200; ++i)
    world.connect_stranger(3);
  BOOST_TEST(world[3].counters.strangers == switchboard::strangers_max);
  world.start(4);
  world.introduce({2, 3, 4});
  world.start(2, 2);
  world.set_peers(2, {2, 3, 4});
  world.run(100ms);
  BOOST_TEST(is_up(3, 2));
  world.run(4s);
  BOOST_TEST(world[3].counters.strangers == 0U);
  BOOST_TEST(is_up(3, 4));
}

BOOST_AUTO_TEST_CASE(a_stop_is_told_to_all) {
  start({2, 3, 4});
  world.run(1s);
  for (const uint64_t id : {2U, 3U, 4U})
    (void)told(id);
  world[3].board.stop(world.now);
  BOOST_TEST((told(3) == calls{"down 2 stopping", "down 4 stopping"}));
  BOOST_TEST(!world[3].board.is_drained());
  world.run(10ms);
  BOOST_TEST(world[3].board.is_drained());
  BOOST_TEST((told(2) == calls{"down 3 stopping"}));
  BOOST_TEST((told(4) == calls{"down 3 stopping"}));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
