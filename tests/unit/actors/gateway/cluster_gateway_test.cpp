#include <boost/test/unit_test.hpp>

#include "actors/gateway/control/control_cluster_gateway.hpp"
#include "cluster/link/link.hpp"
#include "gateway_fixture.hpp"
#include "storage/database/disk_space.hpp"
#include "storage/store/cluster/shard_store.hpp"
#include "tests/support/eventually.hpp"

BOOST_AUTO_TEST_SUITE(cluster_gateway_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using tests::answers;

struct fixture : tests::gateway_fixture {
  fixture() {
    space.refresh();
    lead({});
  }
  ~fixture() { gateway.stop(); }

  /// This node leads itself and the others, who are up.
  void lead(const std::vector<node_id>& others) {
    cluster::consensus_status leading;
    leading.role = cluster::consensus_role::leader;
    leading.leader = self.id;
    leading.term = 2;
    leading.commit_index = leading.applied_index = leading.last_index = 7;
    leading.members = {{self.id, cluster::voting::voter, 7}};
    peers.clear();
    for (const auto one : others) {
      leading.members.push_back({one, cluster::voting::voter, 5});
      cluster::link::peer_statistics peer;
      peer.id = one;
      peer.is_up = true;
      peer.last_heard = time.steady_now() - 40ms;
      peers.push_back(peer);
    }
    control.set_status(leading);
  }
  /// Lets a node join, by way of a token.
  member admit(const std::string& name) {
    const join_token token{join_token_id::make(time.now(), random), std::string(32, 's'),
                           time.now() + 1h};
    answers<std::string> made;
    services->proposer.propose(administrator(), create_join_token{token},
                               [reply = made.expect()](const command_result& outcome) {
                                 outcome ? reply(*outcome) : reply(outcome.failure());
                               });
    BOOST_REQUIRE(made.reason() == "");
    const member joined{node_id::make(random), name, "10.0.0.2:7400", "b", "0.1.0", 3,
                        feature_level};
    apply(admit_member{joined, token.id, token.secret_hash});
    return joined;
  }
  [[nodiscard]] shard row_of(uint16_t number) const {
    return find_shard(control.view(), shard_number(number)).value().value();
  }
  /// As the replication does it once the node has all heartbeats.
  void copy_to(uint16_t number, node_id node) {
    const auto row = row_of(number);
    apply(assign_shards{
        {{row.number, row.revision, row.owner, {row.owner, node}, {row.owner, node}}}});
  }
  std::string refusal(const std::string& of, member_operation what,
                      quorum_guard guard = quorum_guard::keeps) {
    answers<member_report> changed;
    gateway.change_member(administrator(), of, what, guard, changed.expect());
    return changed.reason();
  }

  uint64_t free_bytes = 1000;
  storage::disk_space space{100, [this] { return free_bytes; }};
  std::vector<cluster::link::peer_statistics> peers;
  control_cluster_gateway gateway{
      *services, space, self.id, "0.1.0", {nullptr, [this] { return peers; }, {}}};
  answers<cluster_report> report;
  answers<std::vector<member_report>> members;
  answers<shard_report> moved;
};

}  // namespace

BOOST_FIXTURE_TEST_SUITE(cluster_gateway_, fixture)

BOOST_AUTO_TEST_CASE(the_status_of_a_cluster_of_one) {
  gateway.status(administrator(), report.expect());
  BOOST_REQUIRE(report.reason() == "");
  const auto shown = report.at(0).value();
  BOOST_TEST(shown.cluster == data->identity().cluster);
  BOOST_TEST(shown.node_name == "node-a");
  BOOST_TEST(shown.leader_name == "node-a");
  BOOST_TEST(shown.term == 2u);
  BOOST_TEST(shown.commit_index == 7u);
  BOOST_TEST(shown.applied_index == 7u);
  BOOST_TEST(shown.members == 1u);
  BOOST_TEST(shown.members_up == 1u);
  BOOST_TEST(shown.shard_count == 64u);
  BOOST_TEST(shown.feature_level == feature_level);
  BOOST_TEST(shown.version == "0.1.0");
}

BOOST_AUTO_TEST_CASE(without_a_leader_its_name_is_empty) {
  control.set_status({});
  gateway.status(administrator(), report.expect());
  BOOST_TEST(report.at(0).value().leader_name == "");
}

BOOST_AUTO_TEST_CASE(this_node_is_up_and_owns_the_shards) {
  gateway.members(administrator(), members.expect());
  BOOST_REQUIRE(members.reason() == "");
  const auto shown = members.at(0).value();
  BOOST_REQUIRE(shown.size() == 1u);
  BOOST_TEST((shown[0].member == self));
  BOOST_TEST((shown[0].state == member_state::up));
  BOOST_TEST((shown[0].last_seen == 0ms));
  BOOST_TEST(shown[0].role == "leader");
  BOOST_TEST((shown[0].lag == 0u));
  BOOST_TEST(shown[0].shards == 64u);
}

BOOST_AUTO_TEST_CASE(members_stand_by_name_and_are_up_if_this_node_hears_of_them) {
  const auto other = admit("a-node");
  gateway.members(administrator(), members.expect());
  auto shown = members.at(0).value();
  BOOST_REQUIRE(shown.size() == 2u);
  BOOST_TEST(shown[0].member.name == "a-node");
  BOOST_TEST((shown[0].state == member_state::unknown));
  BOOST_TEST(!shown[0].last_seen.has_value());
  BOOST_TEST(shown[0].shards == 0u);

  lead({other.id});
  gateway.members(administrator(), members.expect());
  shown = members.at(1).value();
  BOOST_TEST((shown[0].state == member_state::up));
  BOOST_TEST((shown[0].last_seen == 40ms));
  BOOST_TEST(shown[0].role == "follower");
  BOOST_TEST((shown[0].lag == 2u));
  peers[0].is_up = false;
  gateway.members(administrator(), members.expect());
  BOOST_TEST((members.at(2).value()[0].state == member_state::down));
  gateway.status(administrator(), report.expect());
  BOOST_TEST(report.at(0).value().members == 2u);
  BOOST_TEST(report.at(0).value().members_up == 1u);
}

BOOST_AUTO_TEST_CASE(a_join_token_takes_an_authority_and_keeps_its_secret_out_of_the_state) {
  answers<shown_join_token> token;
  gateway.create_join_token(administrator(), 10min, token.expect());
  BOOST_TEST(token.reason(0) == "no_cluster_address");
  apply(install_authority{{"a certificate", "its sealed key"}});
  gateway.create_join_token(administrator(), 10min, token.expect());
  BOOST_REQUIRE(token.reason(1) == "");
  const auto shown = token.at(1).value();
  BOOST_TEST(shown.text.starts_with("join_"));
  BOOST_TEST((shown.expires_at == time.now() + 10min));
  const auto proposed = control.proposed();
  const auto& stored = std::get<create_join_token>(proposed.back().body).token;
  BOOST_TEST(shown.text.find(stored.secret_hash) == std::string::npos);
}

BOOST_AUTO_TEST_CASE(what_is_done_with_a_member_shows_at_once) {
  const auto other = admit("node-b");
  lead({other.id});
  const auto done = [&](member_operation what) {
    answers<member_report> changed;
    gateway.change_member(administrator(), other.id.str(), what, quorum_guard::keeps,
                          changed.expect());
    BOOST_REQUIRE(changed.reason() == "");
    return changed.at(0).value().member;
  };
  BOOST_TEST(done(member_operation::drain).is_draining);
  BOOST_TEST(!done(member_operation::resume).is_draining);
  BOOST_TEST((done(member_operation::demote).role == member_role::learner));
  BOOST_TEST((done(member_operation::promote).role == member_role::voter));
  BOOST_TEST((done(member_operation::remove).role == member_role::leaving));
  BOOST_TEST((control.proposed().back().actor.user == admin.id), "the audit names who did it");
  BOOST_TEST(refusal("ffffffff", member_operation::drain) == "not_found");
}

BOOST_AUTO_TEST_CASE(the_last_voter_and_owner_stays) {
  BOOST_TEST(refusal(self.id.str(), member_operation::demote) == "last_voter");
  BOOST_TEST(refusal(self.id.str(), member_operation::drain) == "last_owner");
  BOOST_TEST(refusal(self.id.str(), member_operation::remove, quorum_guard::forced) ==
             "last_voter");
}

BOOST_AUTO_TEST_CASE(a_vote_that_a_majority_needs_is_taken_only_by_force) {
  const auto b = admit("node-b");
  const auto c = admit("node-c");
  lead({b.id, c.id});
  peers[1].is_up = false;
  // Of a and c one would be left.
  BOOST_TEST(refusal(b.id.str(), member_operation::remove) == "quorum_at_risk");
  BOOST_TEST(refusal(b.id.str(), member_operation::demote) == "quorum_at_risk");
  BOOST_TEST(refusal(b.id.str(), member_operation::drain) == "");
  BOOST_TEST(refusal(c.id.str(), member_operation::remove) == "");
  BOOST_TEST(refusal(b.id.str(), member_operation::remove, quorum_guard::forced) == "");
}

BOOST_AUTO_TEST_CASE(the_leadership_goes_to_voters_only) {
  const auto b = admit("node-b");
  lead({b.id});
  answers<member_report> leader;
  const auto ask = [&](const std::optional<std::string>& whom) {
    const auto before = leader.count();
    gateway.transfer_leadership(administrator(), whom, leader.expect());
    BOOST_REQUIRE(tests::eventually(5s, [&] { return leader.count() == before + 1; }));
    return leader.reason(before);
  };
  BOOST_TEST(ask(self.id.str()) == "", "it leads already");
  BOOST_TEST(control.transfers().empty());
  BOOST_TEST(ask(b.id.str()) == "");
  BOOST_TEST(ask({}) == "");
  BOOST_TEST((control.transfers() == std::vector<node_id>{b.id, node_id()}));
  const auto learner = admit("node-c");
  BOOST_TEST(ask(learner.id.str()) == "not_a_voter");
  stop_services();
}

BOOST_AUTO_TEST_CASE(a_shard_moves_to_a_node_that_has_all_of_it) {
  const auto b = admit("node-b");
  lead({b.id});
  const auto move = [&](uint16_t number, const std::string& to) {
    const auto before = moved.count();
    gateway.move_shard(administrator(), shard_number(number), to, moved.expect());
    BOOST_REQUIRE(tests::eventually(5s, [&] { return moved.count() == before + 1; }));
    return moved.reason(before);
  };
  BOOST_TEST(move(7, b.id.str()) == "not_in_sync");
  BOOST_TEST(move(64, b.id.str()) == "not_found");
  BOOST_TEST(move(7, "ffffffff") == "not_found");
  copy_to(7, b.id);
  BOOST_TEST(move(7, b.id.str()) == "");
  BOOST_TEST(moved.at(3).value().owner_name == "node-b");
  BOOST_TEST(row_of(7).owner == b.id);
  BOOST_TEST(row_of(7).epoch == epoch(2));
  BOOST_TEST(row_of(8).owner == self.id);
  const auto proposals = control.proposed().size();
  BOOST_TEST(move(7, b.id.str()) == "");
  BOOST_TEST(control.proposed().size() == proposals, "it is there already");
  stop_services();
}

BOOST_AUTO_TEST_CASE(a_move_that_comes_too_late_changes_nothing) {
  const auto b = admit("node-b");
  copy_to(7, b.id);
  lead({b.id});
  control.hold();
  gateway.move_shard(administrator(), shard_number(7), b.id.str(), moved.expect());
  const auto row = row_of(7);
  apply(assign_shards{{{row.number, row.revision, row.owner, {row.owner}, {row.owner}}}});
  control.release();
  BOOST_REQUIRE(tests::eventually(5s, [&] { return moved.count() == 1; }));
  BOOST_TEST(moved.reason() == "shard_changed");
  BOOST_TEST(row_of(7).owner == self.id);
  stop_services();
}

BOOST_AUTO_TEST_CASE(who_waits_for_an_index_is_told_on_another_thread) {
  answers<void> reached;
  BOOST_TEST(gateway.applied_index() == 7u);
  gateway.when_applied(7, reached.expect());
  BOOST_REQUIRE(tests::eventually(5s, [&] { return reached.count() == 1; }));
  BOOST_TEST(reached.reason(0) == "");
  gateway.when_applied(8, reached.expect());
  BOOST_REQUIRE(tests::eventually(5s, [&] { return reached.count() == 2; }));
  BOOST_TEST(reached.reason(1) == "not_applied_yet");
  BOOST_TEST((reached.at(1).failure().code() == errc::unavailable), "another node may have it");
  gateway.stop();
  gateway.when_applied(7, reached.expect());
  BOOST_TEST(reached.reason(2) == "stopping");
}

BOOST_AUTO_TEST_CASE(only_administrators_look_at_the_cluster) {
  for (const auto lower : {role::viewer, role::editor}) {
    answers<cluster_report> refused;
    gateway.status(with_role(lower), refused.expect());
    BOOST_TEST(refused.reason() == "role_too_low");
    answers<std::vector<member_report>> refused_too;
    gateway.members(with_role(lower), refused_too.expect());
    BOOST_TEST(refused_too.reason() == "role_too_low");
  }
}

BOOST_AUTO_TEST_CASE(an_administrators_key_needs_the_scope_for_it) {
  gateway.status(with_reach(scope::write), report.expect());
  BOOST_TEST(report.reason(0) == "scope_missing");
  BOOST_TEST((report.at(0).failure().code() == errc::permission_denied));
  gateway.members(with_reach(scope::read), members.expect());
  BOOST_TEST(members.reason(0) == "scope_missing");
  gateway.status(with_reach(scope::admin), report.expect());
  BOOST_TEST(report.reason(1) == "");
}

BOOST_AUTO_TEST_CASE(a_low_role_is_named_before_a_low_scope) {
  auto who = with_reach(scope::read);
  who.role = role::viewer;
  gateway.status(who, report.expect());
  BOOST_TEST(report.reason() == "role_too_low");
}

BOOST_AUTO_TEST_CASE(ready_takes_a_leader_and_room_on_the_disk) {
  BOOST_TEST(gateway.readiness().has_value());
  control.set_status({});
  BOOST_TEST(gateway.readiness().failure().reason() == "no_leader");
  free_bytes = 99;
  space.refresh();
  BOOST_TEST(gateway.readiness().failure().reason() == "no_space");
  BOOST_TEST((gateway.readiness().failure().code() == errc::unavailable));
}

BOOST_AUTO_TEST_CASE(after_stop_everything_says_so) {
  stop_services();
  gateway.status(administrator(), report.expect());
  BOOST_TEST(report.reason() == "stopping");
  gateway.members(administrator(), members.expect());
  BOOST_TEST(members.reason() == "stopping");
  BOOST_TEST(gateway.readiness().failure().reason() == "stopping");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
