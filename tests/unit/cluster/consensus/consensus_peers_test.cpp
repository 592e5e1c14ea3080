#include <algorithm>
#include <deque>
#include <map>
#include <set>

#include <boost/test/unit_test.hpp>

#include "cluster/consensus/consensus_driver.hpp"
#include "cluster/consensus/consensus_messages.hpp"
#include "storage/database/generation.hpp"
#include "tests/support/cluster/history_machine.hpp"
#include "tests/support/dice.hpp"
#include "tests/support/storage/crash_faulty_log.hpp"
#include "tests/support/virtual_clock.hpp"

BOOST_AUTO_TEST_SUITE(consensus_peers_test)

/// What consensus drivers do with each other's messages, one at a time. Whole clusters with faults
/// are in tests/sim/consensus_cluster_test.cpp.

using namespace statushive;
using namespace statushive::cluster;
using namespace std::chrono_literals;
using statushive::tests::crash_faulty_log;
using statushive::tests::history_machine;

namespace {

constexpr node_id a{11};
constexpr node_id b{12};
constexpr node_id c{13};

struct letter {
  node_id from;
  node_id to;
  topic about;
  std::string bytes;
};

/// One node, and the messages that it sent.
struct node : message_port {
  explicit node(node_id name) : id(name) {}

  send_outcome send(node_id to, topic about, std::string bytes) override {
    BOOST_TEST(bytes.size() < link_message_bytes_max);
    if (away.contains(to)) return send_outcome::not_connected;
    sent.push_back({id, to, about, std::move(bytes)});
    return send_outcome::accepted;
  }
  void start(beginning how, consensus_options options, steady_time now) {
    driver.reset();
    options.self = id;
    auto started = consensus_driver::start(options, log, machine, *this, how, now);
    BOOST_REQUIRE_MESSAGE(started.has_value(), (started ? "" : started.failure().message()));
    driver = std::move(*started);
  }

  const node_id id;
  crash_faulty_log log;
  history_machine machine;
  std::unique_ptr<consensus_driver> driver;
  std::deque<letter> sent;
  std::set<node_id> away;  ///< To whom nothing gets from here.
};

/// Nodes whose messages arrive when a test says so.
struct cluster_fixture {
  cluster_fixture() {
    options.election_timeout = 300ms;
    options.heartbeat_interval = 50ms;
    options.proposal_timeout = 5s;
  }

  node& add(node_id id, beginning how) {
    auto& made = nodes.try_emplace(id, id).first->second;
    made.start(how, options, clock.steady_now());
    return made;
  }
  void run(node& one) { BOOST_REQUIRE(one.driver->run(clock.steady_now())); }
  /// Everybody works until nobody says anything any more.
  void settle() {
    bool has_said = true;
    while (has_said) {
      has_said = false;
      for (auto& [id, one] : nodes) {
        if (!one.driver) continue;
        run(one);
        for (auto& said : std::exchange(one.sent, {})) {
          const auto to = nodes.find(said.to);
          if (to == nodes.end() || !to->second.driver) continue;
          has_said = true;
          messages.push_back(said);
          BOOST_REQUIRE(
              to->second.driver->receive(said.from, said.about, said.bytes, clock.steady_now()));
        }
      }
    }
  }
  void pass(std::chrono::milliseconds time) {
    for (auto left = time; left > 0ms; left -= 10ms) {
      clock.advance(10ms);
      settle();
    }
  }
  /// Reason of the failure, `ok`, or nothing yet.
  std::string propose(node& at, const std::string& command) {
    std::string outcome;
    BOOST_REQUIRE(at.driver->admit(command));
    at.driver->propose(
        command,
        [&outcome](const result<committed>& done) {
          outcome = done ? "ok" : done.failure().reason();
        },
        clock.steady_now());
    pass(1s);
    return outcome;
  }
  std::string change(node& at, node_id whom, member_change how) {
    const auto outcome = std::make_shared<std::string>();
    at.driver->change_member(whom, how, [outcome](const result<void>& done) {
      *outcome = done ? "ok" : done.failure().reason();
    });
    pass(1s);
    return *outcome;
  }
  /// a leads, b and c vote.
  void found_three() {
    auto& first = add(a, beginning::found);
    BOOST_TEST(propose(first, "before the others") == "ok");
    for (const auto id : {b, c}) {
      add(id, beginning::join);
      BOOST_TEST(change(first, id, member_change::add) == "ok");
      BOOST_TEST(change(first, id, member_change::promote) == "ok");
    }
    BOOST_TEST(first.driver->status().members.size() == 3u);
  }
  std::vector<std::string> history(node& one) { return history_machine::commands(one.log.state()); }
  /// Its disk is put back to what `snapshot` had, and it starts again.
  void restore(node& one, const crash_faulty_log& snapshot) {
    one.driver.reset();
    one.log = snapshot;
    one.start(beginning::known, options, clock.steady_now());
  }
  node* leader() {
    for (auto& [id, one] : nodes) {
      if (one.driver && one.driver->status().role == consensus_role::leader) return &one;
    }
    return nullptr;
  }

  tests::virtual_clock clock;
  consensus_options options;
  std::map<node_id, node> nodes;
  std::vector<letter> messages;
};

using strings = std::vector<std::string>;

}  // namespace

BOOST_FIXTURE_TEST_SUITE(peers, cluster_fixture)

BOOST_AUTO_TEST_CASE(a_lonely_node_takes_others_in_and_keeps_its_log) {
  found_three();
  BOOST_TEST(propose(nodes.at(a), "together") == "ok");
  pass(200ms);
  for (auto& [id, one] : nodes) {
    BOOST_TEST((history(one) == strings{"before the others", "together"}));
    const auto status = one.driver->status();
    BOOST_TEST(status.leader == a);
    BOOST_TEST(status.first_index == 1u);
    BOOST_TEST(status.snapshots_installed_total == 0u);
    BOOST_TEST(!status.is_changing_members);
    BOOST_REQUIRE(status.leader_heard.has_value());
    BOOST_TEST((clock.steady_now() - *status.leader_heard <= 100ms));
  }
}

BOOST_AUTO_TEST_CASE(a_follower_names_the_leader_to_whoever_proposes_or_reads) {
  found_three();
  BOOST_TEST(propose(nodes.at(b), "here") == "not_leader");
  std::string read;
  BOOST_REQUIRE(nodes.at(b).driver->admit_barrier());
  nodes.at(b).driver->read_barrier(
      [&](const result<void>& done) { read = done ? "ok" : done.failure().reason(); });
  pass(100ms);
  BOOST_TEST(read == "not_leader");
  BOOST_TEST(change(nodes.at(b), c, member_change::remove) == "not_leader");
}

BOOST_AUTO_TEST_CASE(followers_apply_what_is_committed_before_the_next_heartbeat) {
  found_three();
  BOOST_REQUIRE(nodes.at(a).driver->admit("now"));
  nodes.at(a).driver->propose(
      "now", [](const result<committed>&) {}, clock.steady_now());
  settle();
  for (auto& [id, one] : nodes)
    BOOST_TEST(history(one).back() == "now");
}

BOOST_AUTO_TEST_CASE(a_read_waits_until_a_majority_still_follows) {
  found_three();
  auto& first = nodes.at(a);
  const auto read = [&] {
    auto outcome = std::make_shared<std::string>("waiting");
    BOOST_REQUIRE(first.driver->admit_barrier());
    first.driver->read_barrier(
        [outcome](const result<void>& done) { *outcome = done ? "ok" : done.failure().reason(); });
    return outcome;
  };
  const auto writes = first.log.writes();
  const auto with_majority = read();
  run(first);
  BOOST_TEST(*with_majority == "waiting");
  settle();
  BOOST_TEST(*with_majority == "ok");
  BOOST_TEST(first.log.writes() == writes);

  first.away = {b, c};
  const auto cut_off = read();
  settle();
  BOOST_TEST(*cut_off == "waiting");
  pass(1s);
  BOOST_TEST(*cut_off == "no_leader");
}

BOOST_AUTO_TEST_CASE(when_applied_answers_as_soon_as_the_entry_is_there_or_when_patience_ends) {
  found_three();
  auto& second = nodes.at(b);
  const auto next = nodes.at(a).driver->status().last_index + 1;
  std::string there;
  std::string never;
  const auto deadline = clock.steady_now() + 2s;
  for (auto* outcome : {&there, &never}) {
    BOOST_REQUIRE(second.driver->admit_barrier());
    second.driver->when_applied(
        outcome == &there ? next : next + 100, deadline,
        [outcome](const result<void>& done) { *outcome = done ? "ok" : done.failure().reason(); });
  }
  pass(100ms);
  BOOST_TEST(there.empty());
  BOOST_TEST(propose(nodes.at(a), "that one") == "ok");
  BOOST_TEST(there == "ok");
  BOOST_TEST(never.empty());
  pass(1s);
  BOOST_TEST(never == "not_applied_yet");
  BOOST_TEST(second.driver->queued_barriers() == 0u);
}

BOOST_AUTO_TEST_CASE(when_applied_answers_at_once_what_was_applied_since_the_caller_looked) {
  found_three();
  auto& second = *nodes.at(b).driver;
  std::string outcome;
  BOOST_REQUIRE(second.admit_barrier());
  second.when_applied(second.status().applied_index, clock.steady_now() + 2s,
                      [&](const result<void>& done) { outcome = done ? "ok" : "late"; });
  BOOST_TEST(outcome == "ok");
  BOOST_TEST(second.queued_barriers() == 0u);
}

BOOST_AUTO_TEST_CASE(the_others_elect_a_leader_when_theirs_is_silent) {
  found_three();
  nodes.at(a).driver.reset();
  pass(2s);
  auto* next = leader();
  BOOST_REQUIRE(next != nullptr);
  BOOST_TEST(propose(*next, "after it") == "ok");
  nodes.at(a).start(beginning::known, options, clock.steady_now());
  pass(500ms);
  BOOST_TEST((history(nodes.at(a)) == strings{"before the others", "after it"}));
  BOOST_TEST(leader() == next);
}

BOOST_AUTO_TEST_CASE(the_leadership_is_given_to_whom_it_is_meant_for) {
  found_three();
  std::string outcome;
  nodes.at(a).driver->transfer_leadership(
      c, [&](const result<void>& done) { outcome = done ? "ok" : done.failure().reason(); });
  settle();
  BOOST_TEST(outcome == "ok");
  BOOST_TEST(leader() == &nodes.at(c));
  // Nobody had to wait for an election.
  BOOST_TEST(nodes.at(c).driver->status().elections_total == 1u);
}

BOOST_AUTO_TEST_CASE(a_successor_that_lacks_entries_gets_them_first) {
  found_three();
  auto& first = nodes.at(a);
  first.away = {c};
  // More than are ever on their way at once.
  for (int i = 0; i < 3000; ++i) {
    const auto command = std::to_string(i);
    BOOST_REQUIRE(first.driver->admit(command));
    first.driver->propose(
        command, [](const result<committed>&) {}, clock.steady_now());
  }
  pass(100ms);
  first.away.clear();
  std::string outcome;
  first.driver->transfer_leadership(
      c, [&](const result<void>& done) { outcome = done ? "ok" : done.failure().reason(); });
  pass(options.election_timeout);
  BOOST_TEST(outcome == "ok");
  BOOST_TEST(leader() == &nodes.at(c));
  BOOST_TEST(history(nodes.at(c)).size() == 3001u);
}

BOOST_AUTO_TEST_CASE(a_leadership_that_nobody_takes_stays_where_it_is) {
  found_three();
  auto& first = nodes.at(a);
  first.away = {c};
  std::string outcome;
  first.driver->transfer_leadership(
      c, [&](const result<void>& done) { outcome = done ? "ok" : done.failure().reason(); });
  BOOST_TEST(propose(first, "in between") == "ok");
  BOOST_TEST(outcome == "no_leader");
  BOOST_TEST(leader() == &first);
}

BOOST_AUTO_TEST_CASE(changes_of_members_say_why_they_cannot_be) {
  auto& first = add(a, beginning::found);
  BOOST_TEST(change(first, b, member_change::promote) == "no_such_member");
  BOOST_TEST(change(first, b, member_change::remove) == "no_such_member");
  BOOST_TEST(change(first, a, member_change::demote) == "last_voter");
  BOOST_TEST(change(first, a, member_change::remove) == "last_voter");
  BOOST_TEST(change(first, a, member_change::promote) == "ok");
  // b is not there: it gets nothing, and never catches up.
  BOOST_TEST(change(first, b, member_change::add) == "ok");
  BOOST_TEST(change(first, b, member_change::add) == "ok");
  std::string promoted;
  first.driver->change_member(b, member_change::promote, [&](const result<void>& done) {
    promoted = done ? "ok" : done.failure().reason();
  });
  BOOST_TEST(change(first, c, member_change::add) == "change_under_way");
  pass(6s);
  BOOST_TEST(promoted == "not_caught_up");
  BOOST_TEST(change(first, b, member_change::remove) == "ok");
  BOOST_TEST(first.driver->status().members.size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_leader_that_is_removed_hands_over_first) {
  found_three();
  BOOST_TEST(change(nodes.at(a), a, member_change::remove) == "not_leader");
  auto* next = leader();
  BOOST_REQUIRE((next != nullptr && next->id != a));
  BOOST_TEST(change(*next, a, member_change::remove) == "ok");
  BOOST_TEST(next->driver->status().members.size() == 2u);
  // The one that is out bothers nobody.
  pass(5s);
  BOOST_TEST(leader() == next);
  BOOST_TEST(propose(*next, "without it") == "ok");
}

BOOST_AUTO_TEST_CASE(a_learner_lets_the_only_voter_come_back_with_its_promotion) {
  auto& first = add(a, beginning::found);
  auto& second = add(b, beginning::join);
  BOOST_TEST(change(first, b, member_change::add) == "ok");
  // The configuration in which b votes reaches the disk of a, and nobody else.
  first.away = {b};
  first.driver->change_member(b, member_change::promote, [](const result<void>&) {});
  run(first);
  BOOST_REQUIRE(first.driver->status().is_changing_members);
  first.start(beginning::known, options, clock.steady_now());
  first.away.clear();
  BOOST_TEST((first.driver->status().role != consensus_role::leader));
  pass(3s);
  BOOST_TEST(leader() == &first);
  BOOST_TEST(propose(first, "both") == "ok");
  pass(100ms);
  BOOST_TEST((history(second) == strings{"both"}));
}

BOOST_AUTO_TEST_CASE(an_only_voter_that_lost_entries_leads_in_a_new_term) {
  auto& first = add(a, beginning::found);
  add(b, beginning::join);
  BOOST_TEST(change(first, b, member_change::add) == "ok");
  const auto term = first.driver->status().term;
  first.start(beginning::known, options, clock.steady_now());
  BOOST_TEST((first.driver->status().role == consensus_role::leader));
  // Else b could have another entry of the same term at the same place.
  BOOST_TEST(first.driver->status().term == term + 1);
}

BOOST_AUTO_TEST_CASE(a_follower_from_an_old_snapshot_gets_the_entries_that_it_had_confirmed) {
  found_three();
  const auto snapshot = nodes.at(c).log;
  BOOST_TEST(propose(nodes.at(a), "after the snapshot") == "ok");
  restore(nodes.at(c), snapshot);
  // Less than an election would take: the leader hands over.
  pass(280ms);
  BOOST_TEST(history(nodes.at(c)) == (strings{"before the others", "after the snapshot"}));
  BOOST_TEST(nodes.at(a).driver->status().rollbacks_total == 1u);
  BOOST_TEST((nodes.at(a).driver->status().rolled_back == c));
  const auto term = leader()->driver->status().term;
  pass(5s);
  BOOST_TEST(leader()->driver->status().term == term);
}

BOOST_AUTO_TEST_CASE(a_follower_from_an_old_snapshot_is_refilled_when_nobody_else_can_lead) {
  found_three();
  const auto snapshot = nodes.at(c).log;
  BOOST_TEST(propose(nodes.at(a), "after the snapshot") == "ok");
  nodes.at(b).driver.reset();
  restore(nodes.at(c), snapshot);
  pass(3s);
  BOOST_REQUIRE(leader() == &nodes.at(a));
  BOOST_TEST(propose(nodes.at(a), "later") == "ok");
  BOOST_TEST(history(nodes.at(c)) == (strings{"before the others", "after the snapshot", "later"}));
}

BOOST_AUTO_TEST_CASE(a_learner_from_an_old_snapshot_is_refilled_by_the_only_voter) {
  auto& first = add(a, beginning::found);
  auto& learner = add(b, beginning::join);
  BOOST_TEST(change(first, b, member_change::add) == "ok");
  const auto snapshot = learner.log;
  BOOST_TEST(propose(first, "after the snapshot") == "ok");
  restore(learner, snapshot);
  pass(2s);
  BOOST_TEST(history(learner) == strings{"after the snapshot"});
}

BOOST_AUTO_TEST_CASE(a_late_rejection_does_not_end_the_term) {
  found_three();
  auto& first = *nodes.at(a).driver;
  const auto term = first.status().term;
  for (int i = 0; i < 5; ++i) {
    BOOST_REQUIRE(
        first.receive(c, topic::consensus, encode(append_result{term, 2, 1}), clock.steady_now()));
    pass(1s);
  }
  BOOST_TEST(first.status().term == term);
  BOOST_TEST(first.status().rollbacks_total == 0u);
}

BOOST_AUTO_TEST_CASE(the_status_shows_whether_the_thread_is_applying_or_idle) {
  using activity = consensus_status::activity;
  auto& first = add(a, beginning::found);
  const auto before = first.driver->status();
  auto while_answering = activity::idle;
  BOOST_REQUIRE(first.driver->admit("one"));
  first.driver->propose(
      "one", [&](const result<committed>&) { while_answering = first.driver->status().doing; },
      clock.steady_now());
  pass(100ms);
  BOOST_TEST((before.doing == activity::idle));
  BOOST_TEST((while_answering == activity::applying));
  BOOST_TEST((first.driver->status().doing == activity::idle));
  BOOST_TEST(first.driver->status().steps > before.steps);
}

BOOST_AUTO_TEST_CASE(a_follower_that_is_too_far_behind_gets_the_state_in_pieces) {
  options.compaction_threshold = 5;
  options.trailing_entries = 2;
  found_three();
  auto& first = nodes.at(a);
  auto& third = nodes.at(c);
  third.driver.reset();
  strings expected{"before the others"};
  for (int i = 0; i < 60; ++i) {
    expected.push_back(std::to_string(i) + std::string(20'000, 'x'));
    BOOST_TEST(propose(first, expected.back()) == "ok");
  }
  BOOST_TEST(first.driver->status().first_index > 50u);
  messages.clear();
  third.start(beginning::known, options, clock.steady_now());
  pass(2s);
  BOOST_TEST((history(third) == expected));
  BOOST_TEST(third.driver->status().snapshots_installed_total == 1u);
  BOOST_TEST(first.driver->status().snapshots_sent_total == 1u);
  BOOST_TEST(third.machine.applied_to == first.driver->status().applied_index);
  size_t pieces = 0;
  for (const auto& said : messages) {
    if (said.about != topic::snapshot) continue;
    ++pieces;
    BOOST_TEST(said.bytes.size() <= size_t{512} << 10);
  }
  BOOST_TEST(pieces > 5u);
  BOOST_TEST(propose(first, "goes on") == "ok");
  pass(100ms);
  BOOST_TEST(history(third).back() == "goes on");
  third.start(beginning::known, options, clock.steady_now());
  BOOST_TEST(history(third).size() == expected.size() + 1);
}

BOOST_AUTO_TEST_CASE(readers_find_the_old_state_for_a_while_after_a_snapshot) {
  options.compaction_threshold = 2;
  options.trailing_entries = 0;
  found_three();
  auto& third = nodes.at(c);
  const auto live = [&third] {
    return third.log.state().find(storage::live_generation_key).value().value();
  };
  const auto rows = [&third](const std::string& from) {
    size_t count = 0;
    BOOST_REQUIRE(third.log.state().scan(from, storage::prefix_end(from),
                                         [&](std::string_view, std::string_view) {
                                           ++count;
                                           return true;
                                         }));
    return count;
  };
  const auto old = live();
  const auto before = rows(old);
  BOOST_TEST(before > 0u);
  third.driver.reset();
  for (int i = 0; i < 30; ++i)
    BOOST_TEST(propose(nodes.at(a), std::to_string(i)) == "ok");
  third.start(beginning::known, options, clock.steady_now());
  pass(1s);
  BOOST_TEST(third.driver->status().snapshots_installed_total == 1u);
  BOOST_TEST(rows(old) == before);
  BOOST_TEST(rows(live()) > before);
  pass(61s);
  BOOST_TEST(rows(old) == 0u);
  BOOST_TEST(history(third).size() == 31u);
}

BOOST_AUTO_TEST_CASE(a_large_batch_travels_in_messages_that_the_link_takes) {
  found_three();
  auto& first = nodes.at(a);
  for (int i = 0; i < 30; ++i) {
    const auto command = std::to_string(i) + std::string(200'000, 'x');
    BOOST_REQUIRE(first.driver->admit(command));
    first.driver->propose(
        command, [](const result<committed>&) {}, clock.steady_now());
  }
  pass(1s);
  for (auto& [id, one] : nodes)
    BOOST_TEST(history(one).size() == 31u);
}

/// Whatever comes from a peer, the node neither breaks nor ends.
BOOST_AUTO_TEST_CASE(messages_that_no_sound_node_sends_do_no_harm) {
  for (uint64_t seed = 1; seed <= 60; ++seed) {
    BOOST_TEST_CONTEXT("seed " << seed) {
      tests::dice chance(seed);
      nodes.clear();
      messages.clear();
      options.compaction_threshold = 3;
      options.trailing_entries = chance.below(10);
      found_three();
      for (int i = 0; i < 10; ++i)
        BOOST_TEST(propose(nodes.at(a), std::to_string(i)) == "ok");
      auto& victim = nodes.at(chance.one_of({a, b, c}));
      const auto number = [&]() -> uint64_t {
        const auto status = victim.driver->status();
        const auto near = chance.one_of({status.term, status.last_index, status.commit_index});
        return chance.one_of({near, near + 1, near - 1, near + chance.below(10), uint64_t{0},
                              uint64_t{1}, chance.below(20), ~uint64_t{0}});
      };
      const auto configuration =
          victim.log.recover()->applied.configuration.substr(0, chance.one_of<size_t>({24, 1000}));
      const std::string row("\0\0\0\1\0\0\0\1ab", 10);
      const auto entries = [&] {
        std::vector<storage::log_entry> made;
        for (auto left = chance.below(4); left > 0; --left) {
          const auto kind = static_cast<storage::entry_kind>(chance.between(1, 3));
          made.push_back({number(), kind, chance.chance(70) ? configuration : "x"});
        }
        return made;
      };
      for (int i = 0; i < 200 && victim.driver; ++i) {
        const consensus_message lies[] = {
            append_entries{number(), number(), number(), number(), entries()},
            append_result{number(), number(), number()},
            vote_request{number(), number(), number(), chance.chance(50), chance.chance(50)},
            vote_result{number(), chance.chance(50), chance.chance(50)},
            timeout_now{number(), number(), number()},
            term_question{number(), number()},
            term_confirmation{number(), number()},
            snapshot_head{number(), number(), {number(), number(), number(), configuration}, true},
            snapshot_piece{number(), number(), chance.chance(30), row},
            snapshot_progress{number(), number(), chance.chance(50)}};
        const auto about = chance.one_of({topic::consensus, topic::snapshot});
        const auto from = chance.one_of({a, b, c, node_id(99), node_id()});
        const auto received = victim.driver->receive(
            from, about, encode(lies[chance.below(std::size(lies))]), clock.steady_now());
        BOOST_REQUIRE_MESSAGE(received.has_value(), (received ? "" : received.failure().message()));
        if (chance.chance(30)) {
          const auto ran = victim.driver->run(clock.steady_now());
          BOOST_REQUIRE_MESSAGE(ran.has_value(), (ran ? "" : ran.failure().message()));
        }
        if (chance.chance(10)) clock.advance(std::chrono::milliseconds(chance.below(400)));
      }
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
