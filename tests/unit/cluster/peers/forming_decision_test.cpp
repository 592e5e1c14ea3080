#include "cluster/peers/forming_decision.hpp"

#include <algorithm>
#include <set>

#include <boost/test/unit_test.hpp>

#include "tests/support/dice.hpp"

BOOST_AUTO_TEST_SUITE(forming_decision_test)

namespace {

using namespace statushive;
using namespace statushive::cluster;
using action = forming_step::action;

std::string address_of(char name) {
  return std::string(1, name) + ":7400";
}

/// Nodes are letters, and a peer list is a word.
peer_message empty_node(char name, std::string_view list = "abc") {
  peer_message node;
  node.has_secret = true;
  node.node = node_id(static_cast<uint64_t>(name));
  node.address = address_of(name);
  for (const char one : list)
    node.peers.push_back(address_of(one));
  return node;
}

peer_message member_node(char name, std::string_view list = "abc", uint8_t cluster = 1) {
  auto node = empty_node(name, list);
  node.is_member = true;
  node.cluster = cluster_id(uuid_bytes{cluster});
  return node;
}

peer_report proven(const peer_message& node) {
  return {node.address, false, received_peer_message{node, true, false}, {}};
}

peer_report unproven(const peer_message& node) {
  received_peer_message answer;
  answer.message.is_member = node.is_member;
  answer.message.has_secret = true;
  return {node.address, false, answer, {}};
}

peer_report silent(char name) {
  return {address_of(name), false, std::nullopt, "Connection refused"};
}

forming_step decide(const peer_message& self, const std::vector<peer_report>& reports) {
  return decide_forming(self, reports);
}

boost::test_tools::predicate_result waits_with(const forming_step& step, std::string_view words) {
  boost::test_tools::predicate_result holds(step.next == action::wait &&
                                            step.reason.find(words) != std::string::npos);
  holds.message() << "the reason is '" << step.reason << "'";
  return holds;
}

}  // namespace

BOOST_AUTO_TEST_CASE(only_the_first_peer_founds_when_all_are_empty) {
  const auto a = empty_node('a');
  const auto b = empty_node('b');
  const auto c = empty_node('c', "acb");
  BOOST_TEST((decide(a, {proven(b), proven(c)}).next == action::found));
  BOOST_TEST(waits_with(decide(b, {proven(a), proven(c)}), "a:7400 has not founded"));
}

BOOST_AUTO_TEST_CASE(a_list_of_one_founds_at_once) {
  BOOST_TEST((decide(empty_node('a', "a"), {}).next == action::found));
}

BOOST_AUTO_TEST_CASE(silence_is_no_answer) {
  BOOST_TEST(waits_with(decide(empty_node('a'), {proven(empty_node('b')), silent('c')}),
                        "c:7400 does not answer (Connection refused)"));
}

BOOST_AUTO_TEST_CASE(one_member_is_enough_to_join_also_for_the_first_peer) {
  for (const auto& other : {silent('c'), proven(empty_node('c')), unproven(member_node('c'))}) {
    const auto step = decide(empty_node('a'), {proven(member_node('b')), other});
    BOOST_TEST((step.next == action::join));
    BOOST_TEST(step.members == std::vector<std::string>{"b:7400"});
  }
}

BOOST_AUTO_TEST_CASE(nothing_is_decided_before_each_peer_was_asked) {
  const peer_report pending{"c:7400", true, std::nullopt, {}};
  BOOST_TEST(waits_with(decide(empty_node('a'), {proven(member_node('b')), pending}), "asking"));
}

BOOST_AUTO_TEST_CASE(a_wrong_or_short_secret_is_named) {
  const auto b = proven(empty_node('b'));
  BOOST_TEST(waits_with(decide(empty_node('a'), {b, unproven(empty_node('c'))}),
                        "c:7400 has a different cluster secret"));
  BOOST_TEST(waits_with(decide(empty_node('a'), {b, unproven(member_node('c'))}),
                        "or is a member of another cluster"));
  auto alone = empty_node('a', "a");
  alone.has_secret = false;
  BOOST_TEST(waits_with(decide(alone, {}), "too short"));
}

BOOST_AUTO_TEST_CASE(empty_nodes_with_different_lists_found_nothing) {
  for (const auto* list : {"abcd", "bac", "ac", ""}) {
    const auto step =
        decide(empty_node('a'), {proven(empty_node('b')), proven(empty_node('c', list))});
    BOOST_TEST(waits_with(step, "c:7400 has the cluster secret, but its peer list differs"));
  }
}

BOOST_AUTO_TEST_CASE(a_cluster_that_grows_or_was_made_with_tokens_is_joined) {
  for (const auto* list : {"abc", "abcdef", "abx", ""})
    BOOST_TEST(
        (decide(empty_node('d', "abcde"), {proven(member_node('a', list))}).next == action::join));
  BOOST_TEST((decide(empty_node('d'), {proven(member_node('a'))}).next == action::join));
}

BOOST_AUTO_TEST_CASE(a_peer_of_another_cluster_is_not_joined_although_it_has_the_secret) {
  BOOST_TEST(waits_with(
      decide(empty_node('a'), {proven(empty_node('b')), proven(member_node('c', "cxy"))}),
      "c:7400 is a member of another cluster"));
  BOOST_TEST(waits_with(
      decide(empty_node('a'), {proven(member_node('b')), proven(member_node('c', "abc", 2))}),
      "b:7400 is a member of another cluster than c:7400"));
}

BOOST_AUTO_TEST_CASE(one_node_cannot_answer_for_two_entries) {
  for (const char name : {'a', 'b'}) {
    auto alias = proven(empty_node(name));
    alias.address = "c:7400";
    BOOST_TEST(waits_with(decide(empty_node('a'), {proven(empty_node('b')), alias}),
                          "and c:7400 lead to the same node"));
  }
}

BOOST_AUTO_TEST_CASE(a_node_outside_the_list_founds_only_if_the_first_entry_leads_to_it) {
  const auto x = empty_node('x', "ab");
  const auto b = proven(empty_node('b', "ab"));
  BOOST_TEST(waits_with(decide(x, {proven(empty_node('a', "ab")), b}), "has not founded"));
  auto itself = proven(x);
  itself.address = "a:7400";
  BOOST_TEST((decide(x, {itself, b}).next == action::found));
}

BOOST_AUTO_TEST_CASE(a_node_that_was_told_whom_to_join_does_not_found) {
  BOOST_TEST(waits_with(decide(empty_node('a', "a"), {proven(empty_node('j', "a"))}), "--join"));
}

BOOST_AUTO_TEST_CASE(no_node_founds_beside_a_founder_or_a_member_that_it_lists) {
  constexpr uint64_t seed = 25;
  BOOST_TEST_MESSAGE("seed " << seed);
  tests::dice dice(seed);
  size_t foundings = 0;
  for (int round = 0; round < 2000; ++round) {
    std::vector<peer_message> nodes;
    for (const char name : {'a', 'b', 'c'}) {
      const auto* list = dice.one_of({"abc", "abc", "abc", "bac", "cab", "ab", "cb"});
      nodes.push_back(dice.chance(15) ? member_node(name, list) : empty_node(name, list));
    }
    const auto reports_for = [&](const peer_message& self) {
      std::vector<peer_report> reports;
      for (const auto& other : nodes) {
        if (other.node == self.node || std::ranges::count(self.peers, other.address) == 0) continue;
        reports.push_back(dice.chance(10) ? silent(other.address[0]) : proven(other));
      }
      return reports;
    };
    std::set<std::string> with_cluster;
    std::vector<peer_message> founders;
    for (const auto& one : nodes) {
      const bool founds = !one.is_member && decide(one, reports_for(one)).next == action::found;
      if (founds) founders.push_back(one);
      if (founds || one.is_member) with_cluster.insert(one.address);
    }
    foundings += founders.size();
    for (const auto& founder : founders) {
      for (const auto& listed : founder.peers)
        BOOST_TEST(with_cluster.contains(listed) == (listed == founder.address));
    }
  }
  BOOST_TEST(foundings > 0U);
}

BOOST_AUTO_TEST_CASE(members_without_a_secret_or_a_list_have_no_conflict_with_their_fellows) {
  const auto self = member_node('a');
  auto old = member_node('b', "");
  BOOST_TEST(!find_conflict(self, {old, true, true}, "b").has_value());
  BOOST_TEST(find_conflict(self, {old, false, true}, "b").has_value());
  old.has_secret = false;
  BOOST_TEST(!find_conflict(self, {old, false, true}, "b").has_value());
  BOOST_TEST(find_conflict(self, {old, false, false}, "b").value_or(peer_conflict()).message ==
             "b is a member of another cluster");
}

BOOST_AUTO_TEST_SUITE_END()
