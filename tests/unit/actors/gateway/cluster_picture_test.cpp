// What operators are told about the cluster, from what its state says and how its nodes are.

#include "actors/gateway/control/cluster_picture.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(cluster_picture_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using cluster::member_sight;
using cluster::voting;

/// Three voters, all up; the first one leads and owns both shards, which the second one copies.
struct healthy_cluster : cluster_picture {
  static constexpr node_id a{0xa000000000000001};
  static constexpr node_id b{0xb000000000000001};
  static constexpr node_id c{0xc000000000000001};

  healthy_cluster() {
    settings.replication_factor = 2;
    view.seen_by = view.leader = a;
    view.commit_index = 100;
    for (const auto& [id, name] :
         {std::pair(a, "node-a"), std::pair(b, "node-b"), std::pair(c, "node-c")}) {
      member row;
      row.id = id;
      row.name = name;
      members.push_back(row);
      view.members.push_back({id, true, 0ms, voting::voter, 100, {}});
    }
    for (const uint16_t number : {uint16_t{0}, uint16_t{1}})
      shards.push_back({shard_number(number), a, epoch(1), {a, b}, {a, b}});
  }

  void lose(node_id id, std::chrono::milliseconds since) {
    auto& seen = sight(id);
    seen.is_up = false;
    seen.last_heard = since;
  }
  member_sight& sight(node_id id) {
    return *std::ranges::find(view.members, id, &member_sight::id);
  }
};

/// All reasons in one text.
std::string reasons(const cluster_health& health) {
  std::string text;
  for (const auto& one : health.reasons)
    text += one + '\n';
  return text;
}

}  // namespace

BOOST_FIXTURE_TEST_SUITE(health_, healthy_cluster)

BOOST_AUTO_TEST_CASE(a_cluster_that_is_whole_is_healthy) {
  const auto now = health();
  BOOST_TEST(now.is_healthy);
  BOOST_TEST(reasons(now) == "");
  BOOST_TEST(now.next_step == "");
  BOOST_TEST(now.voters == 3U);
  BOOST_TEST(now.voters_up == 3U);
  BOOST_TEST(now.tolerated_failures() == 1U);
}

BOOST_AUTO_TEST_CASE(a_stalled_member_is_named_and_counts_neither_as_a_voter_nor_as_an_owner) {
  sight(a).troubles = {{"makes no progress: its disk hangs", "look at its disk", true, true}};
  const auto now = health();
  BOOST_TEST(reasons(now) ==
             "node-a makes no progress: its disk hangs\n"
             "2 shards without an owner that is up: their monitors are not checked\n"
             "2 shards with fewer than 2 complete copies on nodes that are up\n");
  BOOST_TEST(now.next_step == "look at its disk");
  BOOST_TEST(now.tolerated_failures() == 0U);
}

BOOST_AUTO_TEST_CASE(a_silent_member_is_named_with_what_to_do) {
  lose(c, 250'999ms);
  const auto now = health();
  BOOST_TEST(!now.is_healthy);
  BOOST_TEST(reasons(now) == "member node-c unreachable for 4m10s\n");
  BOOST_TEST(now.next_step == "look at node-c's log, or `statushivectl member remove c0000000`");
  BOOST_TEST(now.voters_up == 2U);
  BOOST_TEST(now.tolerated_failures() == 0U);
}

BOOST_AUTO_TEST_CASE(one_that_never_came_is_told_as_such) {
  std::erase_if(view.members, [](const member_sight& one) { return one.id == c; });
  BOOST_TEST(reasons(health()) == "member node-c not heard of yet\n");
}

BOOST_AUTO_TEST_CASE(a_node_that_tells_of_its_troubles_is_named_with_each_and_the_first_remedy) {
  sight(b).troubles = {{"cannot look up names", "look at node-b's resolver", true},
                       {"has 200 MiB left on its disk", "make room", true}};
  const auto now = health();
  BOOST_TEST(!now.is_healthy);
  BOOST_TEST(reasons(now) == "node-b cannot look up names\nnode-b has 200 MiB left on its disk\n");
  BOOST_TEST(now.next_step == "look at node-b's resolver");
  lose(b, 5s);
  BOOST_TEST(reasons(health()).starts_with("member node-b unreachable for 5s\n"));
  BOOST_TEST(reasons(health()).find("names") == std::string::npos, "what it said is old");
}

BOOST_AUTO_TEST_CASE(without_a_leader_the_way_back_comes_first) {
  view.leader = {};
  lose(b, 2s);
  lose(c, 2s);
  const auto now = health();
  BOOST_TEST(now.reasons.front() == "the cluster has no leader, so nothing can be changed");
  BOOST_TEST(now.next_step.starts_with("start the nodes that are down"));
}

BOOST_AUTO_TEST_CASE(shards_without_an_owner_or_with_too_few_copies_count) {
  shards[0].in_sync = {a};
  BOOST_TEST(reasons(health()) ==
             "1 shard with fewer than 2 complete copies on nodes that are up\n");
  BOOST_TEST(health().next_step.find("statushivectl shard list") != std::string::npos);
  lose(a, 3s);
  const auto now = reasons(health());
  BOOST_TEST(now.find("2 shards without an owner that is up: their monitors are not checked\n") !=
                 std::string::npos,
             now);
  BOOST_TEST(now.find("2 shards with fewer than 2 complete copies") != std::string::npos, now);
}

BOOST_AUTO_TEST_CASE(no_more_copies_are_missed_than_there_are_nodes_for_them) {
  for (auto& row : shards)
    row.replicas = row.in_sync = {a};
  BOOST_TEST(!health().is_healthy);
  members[1].is_draining = true;
  members[2].role = member_role::leaving;
  BOOST_TEST(health().is_healthy);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(reports_, healthy_cluster)

BOOST_AUTO_TEST_CASE(each_member_has_its_role_lag_and_shards) {
  sight(b).match_index = 88;
  sight(c).role = voting::learner;
  const auto all = reports();
  BOOST_TEST(all[0].role == "leader");
  BOOST_TEST((all[0].lag == 0U));
  BOOST_TEST(all[0].shards == 2U);
  BOOST_TEST(all[1].role == "follower");
  BOOST_TEST((all[1].lag == 12U));
  BOOST_TEST(all[1].shards == 0U);
  BOOST_TEST(all[2].role == "learner");
  sight(c).role.reset();
  BOOST_TEST(reports()[2].role == "learner", "the consensus does not count it yet");
}

BOOST_AUTO_TEST_CASE(members_stand_by_name_and_shards_name_their_owner) {
  members[0].name = "z";
  BOOST_TEST(reports().back().member.id == a);
  shards[1].owner = node_id(7);
  BOOST_TEST(shard_reports()[0].owner_name == "z");
  BOOST_TEST(shard_reports()[1].owner_name == "", "it is no member any more");
}

BOOST_AUTO_TEST_CASE(members_are_found_by_the_id_that_is_shown) {
  BOOST_TEST(find("b0000000").value().name == "node-b");
  for (const auto* unknown : {"", "B0000000", "node-b", "b000000000000001"})
    BOOST_TEST(find(unknown).failure().reason() == "not_found", unknown);
}

BOOST_AUTO_TEST_CASE(a_voter_can_go_if_the_others_can_still_decide) {
  BOOST_TEST(check_quorum_without(members[0]).has_value());
  lose(c, 3s);
  BOOST_TEST(check_quorum_without(members[2]).has_value(), "it is gone anyway");
  const auto refused = check_quorum_without(members[1]);
  BOOST_REQUIRE(!refused.has_value());
  BOOST_TEST(refused.failure().reason() == "quorum_at_risk");
  BOOST_TEST(refused.failure().message().starts_with("without node-b only 1 of 2 voters"));
  sight(b).role = voting::learner;
  BOOST_TEST(check_quorum_without(members[1]).has_value(), "it has no vote");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
