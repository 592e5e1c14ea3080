#include <boost/test/unit_test.hpp>

#include "actors/confirmation/check_messages.hpp"
#include "actors/confirmation/witness.hpp"
#include "actors/outage/kept_failure.hpp"
#include "one_monitor.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(confirmation_test)

namespace {

using namespace std::chrono_literals;

constexpr node_id near_node{77};
constexpr node_id far_node{78};

std::shared_ptr<fake_neighbours> two_others() {
  return std::make_shared<fake_neighbours>(
      std::vector<cluster::placement_node>{{virtual_node::self, "here", true, true},
                                           {near_node, "here", true, true},
                                           {far_node, "there", true, true}});
}

fake_engine::answer after(fake_engine::answer found, std::chrono::milliseconds delay) {
  found.after = delay;
  return found;
}

/// A monitor that is up, on one of three nodes.
struct watched_by_three : one_monitor {
  explicit watched_by_three(std::chrono::seconds interval = 10s,
                            const std::function<void(monitor_spec&)>& adjust = {})
      : one_monitor(interval, adjust, two_others()) {
    advance(interval + 1s);
    BOOST_TEST_REQUIRE((committed_state() == monitor_state::up));
    advance(grid().after(wall()) - wall() + 1s);
    state->proposed.clear();
    state->committed.clear();
    engine.started.clear();
  }
  void others_see(const std::optional<fake_engine::answer>& all) const {
    neighbours->sees = [all](node_id, const checks::check_request&) { return all; };
  }
  void next_slot() { advance(grid().after(wall()) - wall() + 1s); }
};

BOOST_FIXTURE_TEST_SUITE(confirmation, watched_by_three)

BOOST_AUTO_TEST_CASE(an_outage_that_another_node_sees_too_is_committed_with_its_word) {
  answer(down());
  others_see(down(failure_reason::connect_timeout));
  next_slot();
  BOOST_TEST((neighbours->asked == std::vector{far_node}));
  BOOST_TEST_REQUIRE(state->committed.size() == 1U);
  const auto& outage = state->committed[0];
  BOOST_TEST((outage.to == monitor_state::down));
  BOOST_TEST((outage.reason == failure_reason::connect_refused));
  BOOST_TEST((outage.confirmed_by == std::vector{far_node}));
  BOOST_TEST_REQUIRE(outage.evidence.size() == 2U);
  BOOST_TEST((outage.evidence[0] == beats().back()));
  BOOST_TEST((outage.evidence[1].node == far_node));
  BOOST_TEST((outage.evidence[1].reason == failure_reason::connect_timeout));
  BOOST_TEST(counters.failures_confirmed == 1U);

  advance(4min);  // Nobody is asked again so soon, and its end needs no word.
  answer(up());
  next_slot();
  BOOST_TEST((committed_state() == monitor_state::up));
  BOOST_TEST(neighbours->asked.size() == 1U);
  check_slots();
}

BOOST_AUTO_TEST_CASE(a_node_that_loses_its_route_during_an_outage_does_not_prolong_it) {
  answer(down());
  others_see(down());
  next_slot();
  BOOST_TEST_REQUIRE((committed_state() == monitor_state::down));
  answer(down(failure_reason::connect_timeout));
  others_see(up());
  next_slot();
  advance(1s);  // Until its heartbeat is written.
  BOOST_TEST((beats().back().result == check_result::up));
  BOOST_TEST((committed_state() == monitor_state::up));
}

BOOST_AUTO_TEST_CASE(an_outage_that_changes_its_reason_is_confirmed_once_more) {
  answer(down());
  others_see(down());
  next_slot();
  answer(down(failure_reason::connect_timeout));
  advance(2min);
  BOOST_TEST((committed_state() == monitor_state::down));
  BOOST_TEST(neighbours->asked.size() == 2U);
}

BOOST_AUTO_TEST_CASE(an_outage_that_goes_on_for_this_node_alone_ends_within_minutes) {
  answer(down());
  others_see(down());
  advance(1h);
  BOOST_TEST((committed_state() == monitor_state::down));
  BOOST_TEST((neighbours->asked.size() >= 11U && neighbours->asked.size() <= 13U));
  others_see(up());
  advance(6min);
  BOOST_TEST((committed_state() == monitor_state::up));
  BOOST_TEST(state->committed.size() == 2U);
}

BOOST_AUTO_TEST_CASE(
    a_failure_that_only_this_node_sees_changes_nothing_and_what_others_see_counts) {
  answer(down());
  others_see(after(up(), 70ms));
  next_slot();
  advance(1s);  // Until its heartbeat is written.
  BOOST_TEST(state->proposed.empty());
  BOOST_TEST((beats().back().result == check_result::up));
  BOOST_TEST((beats().back().node == far_node));
  advance(10min);
  BOOST_TEST(state->proposed.empty());
  for (const auto& beat : beats())
    BOOST_TEST((beat.result == check_result::up));
  check_slots();
  // It is an outage as soon as the others see it, too.
  others_see(down());
  next_slot();
  BOOST_TEST((committed_state() == monitor_state::down));
}

BOOST_AUTO_TEST_CASE(a_target_that_some_nodes_reach_and_others_do_not_is_degraded) {
  state->update(subject.id, [](monitor& m) { m.spec.confirmations = 2; });
  answer(down());
  neighbours->sees = [](node_id node, const checks::check_request&) {
    return node == far_node ? down() : after(up(), 70ms);
  };
  next_slot();
  BOOST_TEST_REQUIRE(state->committed.size() == 1U);
  const auto& change = state->committed[0];
  BOOST_TEST((change.to == monitor_state::degraded));
  BOOST_TEST(change.confirmed_by.empty());
  BOOST_TEST_REQUIRE(change.evidence.size() == 3U);
  BOOST_TEST((change.evidence[0].node == self));
  BOOST_TEST((change.evidence[0].reason == failure_reason::connect_refused));
  BOOST_TEST((beats().back().response_time == 20ms));
  BOOST_TEST(beats().back().message ==
             "reached from node-77, but not from here: it does not answer");
}

BOOST_AUTO_TEST_CASE(without_an_answer_a_second_failure_and_the_lease_are_enough) {
  answer(down());
  others_see({});
  next_slot();
  const auto before = beats().size();
  advance(2 * subject.spec.timeout + 3s);  // The others say nothing; the node looks again.
  BOOST_TEST(engine.started.size() == 2U);
  BOOST_TEST(counters.failures_unconfirmed == 1U);
  BOOST_TEST(beats().size() == before);
  BOOST_TEST(state->proposed.empty());
  advance(2 * subject.spec.timeout + 1s);
  BOOST_TEST_REQUIRE(state->committed.size() == 1U);
  BOOST_TEST((state->committed[0].to == monitor_state::down));
  BOOST_TEST(state->committed[0].confirmed_by.empty());
  BOOST_TEST(beats()[before].attempt == 2);
}

BOOST_AUTO_TEST_CASE(an_answer_counts_within_twice_the_time_out) {
  answer(down());
  others_see(after(down(), 2 * subject.spec.timeout - 1s));
  next_slot();
  advance(2 * subject.spec.timeout);
  BOOST_TEST((committed_state() == monitor_state::down));
  BOOST_TEST(counters.failures_confirmed == 1U);

  answer(up());
  next_slot();
  BOOST_TEST_REQUIRE((committed_state() == monitor_state::up));
  answer(down());
  others_see(after(down(), 2 * subject.spec.timeout + 1s));
  next_slot();
  advance(2 * subject.spec.timeout);
  BOOST_TEST((committed_state() == monitor_state::up));
  BOOST_TEST(counters.failures_unconfirmed == 1U);
}

BOOST_AUTO_TEST_CASE(a_single_failure_that_nobody_could_judge_is_forgotten_after_a_success) {
  others_see({});
  for (int i = 0; i < 3; ++i) {
    answer(down());
    next_slot();
    advance(20s);
    answer(up());
    next_slot();
  }
  BOOST_TEST(state->proposed.empty());
}

BOOST_AUTO_TEST_CASE(a_node_that_is_cut_off_has_no_data_instead_of_outages) {
  neighbours->renews = false;
  for (auto& node : neighbours->nodes)
    node.is_live = node.id == self;
  answer(down());
  advance(5min);
  neighbours->renews = true;
  answer(up());
  advance(5min);
  BOOST_TEST(state->proposed.empty());
  BOOST_TEST(counters.failures_doubted > 10U);
  size_t spoiled = 0;
  for (const auto& beat : beats()) {
    BOOST_TEST((beat.result != check_result::down));
    spoiled += beat.result == check_result::no_data ? 1 : 0;
  }
  BOOST_TEST(spoiled > 10U);
  check_slots();
}

BOOST_AUTO_TEST_CASE(a_node_that_is_cut_off_keeps_the_targets_own_wrong_answers) {
  neighbours->renews = false;
  for (auto& node : neighbours->nodes)
    node.is_live = node.id == self;
  advance(1s);  // Until the latest heartbeat is written.
  const auto before = beats().size();
  answer(down(failure_reason::http_status));
  advance(1min + 2s);
  const auto all = beats();
  BOOST_TEST_REQUIRE(all.size() == before + 6);
  for (size_t i = before; i < all.size(); ++i) {
    BOOST_TEST((actors::evidence_of(all[i]) == actors::outage_evidence::kept_failure));
    BOOST_TEST(all[i].attempt == (i == before ? 2 : 1));  // The first is looked at twice.
  }
  answer(down(failure_reason::connect_timeout));
  advance(30s);
  BOOST_TEST((actors::evidence_of(beats().back()) == actors::outage_evidence::none));
  BOOST_TEST(state->proposed.empty());
}

BOOST_AUTO_TEST_CASE(silence_is_no_outage_for_a_node_that_is_cut_off_and_asks_nobody) {
  state->update(subject.id, [](monitor& m) { m.spec.confirmations = 0; });
  neighbours->renews = false;
  answer(down(failure_reason::connect_timeout));
  advance(1min);
  for (const auto& beat : beats())
    BOOST_TEST((beat.result != check_result::down));
  BOOST_TEST((beats().back().result == check_result::no_data));
}

BOOST_AUTO_TEST_CASE(a_lease_from_before_the_cut_counts_for_nothing) {
  // The others are gone at once, the lease a little later.
  next_slot();
  neighbours->renews = false;
  for (auto& node : neighbours->nodes)
    node.is_live = node.id == self;
  answer(down());
  state->update(subject.id, [](monitor& m) { m.spec.interval = 1s; });
  advance(10s);
  for (const auto& beat : beats())
    BOOST_TEST((beat.result != check_result::down));
  BOOST_TEST(state->proposed.empty());
}

BOOST_AUTO_TEST_CASE(an_outage_confirmed_without_the_lease_waits_for_it) {
  neighbours->renews = false;
  advance(4s);
  answer(down());
  others_see(down());
  next_slot();
  BOOST_TEST((beats().back().result == check_result::down));
  advance(1min);
  BOOST_TEST(state->proposed.empty());
  neighbours->renews = true;
  advance(1s);
  BOOST_TEST((committed_state() == monitor_state::down));
}

BOOST_AUTO_TEST_CASE(a_silent_node_is_replaced_by_the_next) {
  answer(down());
  neighbours->sees = [](node_id node, const checks::check_request&) {
    return after(node == far_node ? no_data(failure_reason::overloaded) : down(), 30ms);
  };
  next_slot();
  BOOST_TEST((neighbours->asked == std::vector{far_node, near_node}));
  BOOST_TEST_REQUIRE(state->committed.size() == 1U);
  BOOST_TEST((state->committed[0].confirmed_by == std::vector{near_node}));
}

BOOST_AUTO_TEST_CASE(as_many_must_agree_as_the_monitor_asks_for_and_the_cluster_has) {
  state->update(subject.id, [](monitor& m) { m.spec.confirmations = 4; });
  answer(down());
  others_see(down());
  next_slot();
  BOOST_TEST_REQUIRE(state->committed.size() == 1U);
  BOOST_TEST((state->committed[0].confirmed_by == std::vector{far_node, near_node}));
}

BOOST_AUTO_TEST_CASE(members_that_are_away_need_not_agree) {
  state->update(subject.id, [](monitor& m) { m.spec.confirmations = 2; });
  neighbours->nodes[2].is_live = false;
  answer(down());
  others_see(down());
  next_slot();
  BOOST_TEST_REQUIRE(state->committed.size() == 1U);
  BOOST_TEST((state->committed[0].confirmed_by == std::vector{near_node}));
}

BOOST_AUTO_TEST_CASE(a_monitor_that_asks_for_no_confirmation_gets_none) {
  state->update(subject.id, [](monitor& m) { m.spec.confirmations = 0; });
  answer(down());
  next_slot();
  BOOST_TEST((committed_state() == monitor_state::down));
  BOOST_TEST(neighbours->asked.empty());
}

BOOST_AUTO_TEST_CASE(a_cluster_of_one_has_nobody_to_ask_and_looks_again_itself) {
  neighbours->nodes.resize(1);
  answer(down());
  next_slot();
  BOOST_TEST((committed_state() == monitor_state::up));
  advance(2s);
  BOOST_TEST((committed_state() == monitor_state::down));
  BOOST_TEST(engine.started.size() == 2U);
}

BOOST_AUTO_TEST_CASE(another_target_makes_what_the_others_say_worthless) {
  answer(down());
  others_see(after(down(), 5s));
  next_slot();
  BOOST_TEST(counters.confirmations_pending == 1U);
  answer(up());
  state->update(subject.id, [](monitor& m) { m.spec.url = "http://another.example/"; });
  advance(6s);
  BOOST_TEST(counters.confirmations_pending == 0U);
  BOOST_TEST(state->proposed.empty());
  BOOST_TEST((beats().back().result == check_result::up));
  check_slots();
}

BOOST_AUTO_TEST_SUITE_END()

/// A monitor that is up, on a node without others.
struct watched_alone : one_monitor {
  explicit watched_alone(const std::function<void(monitor_spec&)>& adjust = {})
      : one_monitor(60s, [&](monitor_spec& spec) {
          spec.confirmations = 1;
          if (adjust) adjust(spec);
        }) {
    advance(grid().after(wall()) - wall() + 30s);
    BOOST_TEST_REQUIRE((committed_state() == monitor_state::up));
    state->proposed.clear();
    engine.started.clear();
  }
  void fail_first() {
    engine.target = [this](const checks::check_request&) {
      return engine.started.size() > 1 ? up() : down();
    };
  }
  void next_slot() { advance(grid().after(wall()) - wall() + 1s); }
};

BOOST_AUTO_TEST_CASE(one_lost_answer_is_no_outage) {
  watched_alone node;
  node.fail_first();
  node.next_slot();
  BOOST_TEST(node.engine.started.size() == 1U);
  node.advance(2s);
  BOOST_TEST(node.engine.started.size() == 2U);
  node.advance(1s);
  BOOST_TEST((node.beats().back().result == check_result::up));
  BOOST_TEST(node.beats().back().attempt == 2);
  node.advance(5min);
  BOOST_TEST(node.state->proposed.empty());
  BOOST_TEST(node.engine.started.size() == 7U);
}

BOOST_AUTO_TEST_CASE(an_outage_is_known_within_seconds_and_its_later_checks_are_single) {
  watched_alone node;
  node.answer(down());
  node.next_slot();
  BOOST_TEST((node.committed_state() == monitor_state::up));
  node.advance(2s);
  BOOST_TEST((node.committed_state() == monitor_state::down));
  node.advance(10min);
  BOOST_TEST(node.engine.started.size() == 12U);
}

BOOST_AUTO_TEST_CASE(who_has_retries_or_wants_no_confirmation_is_told_without_another_look) {
  watched_alone retrying([](monitor_spec& spec) {
    spec.retries = 1;
    spec.retry_interval = 10s;
  });
  retrying.answer(down());
  retrying.next_slot();
  retrying.advance(10s);
  BOOST_TEST((retrying.committed_state() == monitor_state::down));
  BOOST_TEST(retrying.engine.started.size() == 2U);
  watched_alone hasty([](monitor_spec& spec) { spec.confirmations = 0; });
  hasty.answer(down());
  hasty.next_slot();
  BOOST_TEST((hasty.committed_state() == monitor_state::down));
}

BOOST_AUTO_TEST_CASE(
    a_failure_that_nobody_could_judge_is_checked_again_long_before_a_distant_slot) {
  watched_by_three node(3600s);
  node.answer(down());
  node.next_slot();
  node.advance(3min);
  BOOST_TEST_REQUIRE(node.state->committed.size() == 1U);
  BOOST_TEST((node.committed_state() == monitor_state::down));
  BOOST_TEST(node.beats().back().attempt == 2);
}

BOOST_AUTO_TEST_CASE(a_node_that_stood_still_while_it_asked_others_does_not_look_again) {
  watched_by_three node(3600s);
  node.answer(down());
  node.others_see(after(down(), 5s));
  node.next_slot();
  BOOST_TEST_REQUIRE(node.counters.confirmations_pending == 1U);
  node.answer(up());
  node.freeze(5h);
  node.advance(2min);
  BOOST_TEST((node.beats().back().result == check_result::up));
  for (const auto& beat : node.beats())
    BOOST_TEST((beat.start_delay < 1min));
  BOOST_TEST(node.state->proposed.empty());
  node.check_slots();
}

struct asked_node : virtual_node {
  asked_node() { start(); }
  /// What the witness answers to such a question.
  void ask(const std::string& body) {
    caf::anon_send(witness,
                   actors::witness_question{body, [this](const result<std::string>& answer) {
                                              answers.push_back(answer);
                                            }});
    run();
  }
  static checks::check_request question() {
    checks::check_request request;
    request.url = "http://a-site.example/";
    request.timeout = 5s;
    return request;
  }
  ~asked_node() { caf::anon_send_exit(witness, caf::exit_reason::user_shutdown); }

  actors::witness_actor witness = actors::spawn_witness(system(), node().checker(), counters, 2);
  std::vector<result<std::string>> answers;
};

BOOST_FIXTURE_TEST_CASE(a_node_checks_for_another_as_it_would_for_itself, asked_node) {
  engine.target = [](const checks::check_request&) { return down(failure_reason::http_status); };
  ask(actors::encode(question()));
  advance(1s);
  BOOST_TEST_REQUIRE(engine.started.size() == 1U);
  BOOST_TEST(engine.started[0].url == "http://a-site.example/");
  BOOST_TEST((engine.started[0].timeout == 5s));
  BOOST_TEST_REQUIRE(answers.size() == 1U);
  const auto found = actors::decode_check_outcome(answers[0].value());
  BOOST_TEST_REQUIRE(found.has_value());
  BOOST_TEST((found->result == check_result::down));
  BOOST_TEST((found->reason == failure_reason::http_status));
  BOOST_TEST(found->message == "it does not answer");
}

BOOST_FIXTURE_TEST_CASE(a_node_refuses_what_no_monitor_could_ask_for, asked_node) {
  auto request = question();
  request.url = "file:///etc/passwd";
  ask(actors::encode(request));
  request = question();
  request.timeout = 1h;
  ask(actors::encode(request));
  ask("\xff\xff no message");
  BOOST_TEST(answers.size() == 3U);
  for (const auto& answer : answers)
    BOOST_TEST(!answer.has_value());
  BOOST_TEST(engine.started.empty());
  BOOST_TEST(counters.witness_checks_refused == 3U);
}

BOOST_FIXTURE_TEST_CASE(a_node_checks_for_others_only_so_much_at_a_time, asked_node) {
  engine.target = [](const checks::check_request&) { return std::nullopt; };
  for (int i = 0; i < 3; ++i)
    ask(actors::encode(question()));
  BOOST_TEST(engine.started.size() == 2U);
  BOOST_TEST_REQUIRE(answers.size() == 1U);
  BOOST_TEST(answers[0].failure().reason() == "too_many_checks");
  advance(10min);  // Checks that never ended are forgotten.
  ask(actors::encode(question()));
  BOOST_TEST(engine.started.size() == 3U);
}

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
