#include <algorithm>
#include <map>
#include <set>

#include <boost/test/unit_test.hpp>

#include "actors/monitor/check_schedule.hpp"
#include "tests/support/dice.hpp"
#include "virtual_node.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(hand_over_test)

namespace {

using namespace std::chrono_literals;
using actors::slot_grid;

constexpr node_id other{77};
constexpr uint16_t shard_count = 24;

/// Two nodes with the same state. The first has all shards at the beginning.
struct two_nodes {
  explicit two_nodes(std::shared_ptr<fake_journal> second_journal = nullptr)
      : second(other, second_journal ? std::move(second_journal) : first.journal, first.state,
               first.wall(), nullptr) {
    // The journal goes with the first one, the last to end.
    first.journal->set_time([this] { return first.steady(); });
  }

  void begin(int monitors, std::chrono::seconds interval) {
    for (int i = 0; i < monitors; ++i) {
      subjects.push_back(first.make_monitor(interval));
      subjects.back().standing.state = monitor_state::up;
      first.state->place(subjects.back());
    }
    first.start();
    second.start();
  }
  void advance(std::chrono::milliseconds by) { advance_together({&first, &second}, by); }
  /// Gives some shards to a node, by one command.
  void move(uint16_t from, uint16_t to, node_id owner) const {
    std::vector<shard> rows;
    for (auto number = from; number < to; ++number) {
      auto row = first.state->row(number);
      row.owner = owner;
      row.epoch = epoch(row.epoch.value() + 1);
      rows.push_back(std::move(row));
    }
    first.state->assign(std::move(rows));
  }
  /// The slots of which somebody wrote a heartbeat, with how many.
  [[nodiscard]] static std::map<timestamp, int> slots_of(const fake_journal& journal,
                                                         monitor_number number) {
    std::map<timestamp, int> slots;
    for (const auto& beat : journal.of(number))
      ++slots[beat.slot];
    return slots;
  }

  virtual_node first{shard_count};
  virtual_node second;
  std::vector<monitor> subjects;
};

BOOST_FIXTURE_TEST_CASE(a_planned_hand_over_misses_no_slot_and_doubles_none, two_nodes) {
  begin(200, 1s);
  advance(5s);
  // Each moves in another moment of its second.
  for (uint16_t number = 0; number < shard_count; ++number) {
    move(number, number + 1, other);
    advance(170ms);
  }
  advance(3s);
  BOOST_TEST(first.counters.shards == 0U);
  BOOST_TEST(second.counters.monitors == 200U);
  BOOST_TEST(second.counters.shards_taken_over == shard_count);
  for (const auto& subject : subjects) {
    const auto slots = slots_of(*first.journal, subject.number);
    BOOST_TEST_REQUIRE(!slots.empty());
    const auto last = slots.rbegin()->first;
    BOOST_TEST((last >= first.wall() - 2s - 100ms));
    BOOST_TEST(slots.size() == static_cast<size_t>((last - slots.begin()->first) / 1s + 1));
    for (const auto& [slot, beats] : slots)
      BOOST_TEST(beats == 1);
  }
  BOOST_TEST(first.state->committed.empty());
}

BOOST_FIXTURE_TEST_CASE(a_check_that_the_former_owner_had_begun_is_made_up_for, two_nodes) {
  begin(1, 60s);
  first.engine.target = [](const checks::check_request&) { return std::nullopt; };
  const slot_grid grid(subjects[0].id, 60s);
  const auto slot = grid.after(first.wall());
  advance(slot - first.wall() + 2s);
  BOOST_TEST_REQUIRE(first.engine.started.size() == 1U);
  move(0, shard_count, other);
  advance(4s);
  const auto beats = first.journal->of(subjects[0].number);
  BOOST_TEST_REQUIRE(beats.size() == 1U);
  BOOST_TEST((beats[0].slot == slot));
  BOOST_TEST((beats[0].node == other));
  BOOST_TEST((beats[0].start_delay > 2s && beats[0].start_delay < 4s));
}

BOOST_FIXTURE_TEST_CASE(shards_that_come_together_are_read_once_and_disturb_no_others, two_nodes) {
  begin(300, 60s);
  move(0, 12, other);
  advance(1s);
  // An outage of a monitor that the second node has already, whose incident waits for the log.
  const auto& down_there = *std::find_if(subjects.begin(), subjects.end(), [](const auto& m) {
    return shard_of(m.id, shard_count) < shard_number(12);
  });
  second.engine.target = [&](const checks::check_request& request) {
    return request.url == down_there.spec.url ? down() : up();
  };
  first.state->follows = fake_state::mood::is_unavailable;
  advance(61s);
  BOOST_TEST_REQUIRE(!first.state->follows_proposed.empty());
  const auto request = first.state->follows_proposed.front().request;

  const auto loads = first.state->loads;
  move(12, 24, other);
  advance(6s);
  BOOST_TEST(first.state->loads == loads + 1);
  BOOST_TEST(first.state->last_load.size() == 12U);
  BOOST_TEST(second.counters.monitors == 300U);
  BOOST_TEST((first.state->follows_proposed.back().request == request));
}

BOOST_FIXTURE_TEST_CASE(shards_that_come_while_others_are_read_cost_one_more_read, two_nodes) {
  begin(100, 60s);
  const auto loads = first.state->loads;
  first.state->holds_loads = true;
  for (uint16_t number = 0; number < 12; ++number) {
    move(number, number + 1, other);
    second.run();
  }
  first.state->release_load();
  second.run();
  first.state->release_load();
  second.run();
  BOOST_TEST(first.state->loads == loads + 2);
  BOOST_TEST(second.counters.shards == 12U);
}

BOOST_FIXTURE_TEST_CASE(events_that_come_during_the_read_reach_the_new_shards_too, two_nodes) {
  begin(40, 60s);
  first.state->holds_loads = true;
  move(0, shard_count, other);
  second.run();
  first.state->remove(subjects[0].id);
  first.state->create(first.make_monitor(60s));
  first.state->create(first.make_monitor(60s));
  second.run();
  BOOST_TEST(second.counters.monitors == 0U);
  first.state->release_load();
  second.run();
  BOOST_TEST(second.counters.monitors == 41U);
}

BOOST_FIXTURE_TEST_CASE(a_shard_that_is_taken_back_during_the_read_does_not_stay, two_nodes) {
  begin(40, 60s);
  first.state->holds_loads = true;
  move(0, 1, other);
  second.run();
  move(0, 1, virtual_node::self);
  second.run();
  first.state->release_load();
  second.run();
  BOOST_TEST(second.counters.shards == 0U);
  first.state->holds_loads = false;
  move(0, 1, other);
  second.run();
  BOOST_TEST(second.counters.shards == 1U);
}

/// Starts of checks in each second of a while.
std::vector<size_t> starts_by_second(virtual_node& node, int seconds) {
  std::vector<size_t> starts;
  for (int i = 0; i < seconds; ++i) {
    const auto before = node.engine.started.size();
    node.advance(1s);
    starts.push_back(node.engine.started.size() - before);
  }
  return starts;
}

BOOST_FIXTURE_TEST_CASE(after_a_crash_the_missing_slots_are_made_up_for_without_a_burst,
                        two_nodes) {
  begin(600, 60s);
  advance(61s);
  const auto crashed_at = first.wall();
  second.advance(8s);  // The first one does not run any more.
  move(0, shard_count, other);
  const auto taken_at = second.wall();
  const auto starts = starts_by_second(second, 10);
  BOOST_TEST(*std::max_element(starts.begin(), starts.end()) < 45U);
  BOOST_TEST(starts[0] > 10U);
  second.advance(51s);
  size_t missing = 0;
  for (const auto& subject : subjects) {
    const slot_grid grid(subject.id, 60s);
    const auto slots = two_nodes::slots_of(*first.journal, subject.number);
    const auto due = grid.after(crashed_at);
    // What the first one saw in its last second went with it.
    if (due < taken_at) BOOST_TEST(slots.contains(due));
    for (const auto& [slot, beats] : slots)
      BOOST_TEST(beats == 1);
    missing += slots.contains(grid.at_or_before(crashed_at)) ? 0 : 1;
  }
  BOOST_TEST(missing == 0U);
  BOOST_TEST(first.state->committed.empty());
}

BOOST_AUTO_TEST_CASE(a_new_owner_that_knows_no_heartbeats_checks_everything_once_and_spread) {
  two_nodes nodes(std::make_shared<fake_journal>());
  nodes.begin(600, 60s);
  nodes.advance(61s);
  nodes.move(0, shard_count, other);
  const auto starts = starts_by_second(nodes.second, 10);
  BOOST_TEST(*std::max_element(starts.begin(), starts.end()) < 120U);
  nodes.second.advance(5s);
  std::set<uint32_t> seen;
  for (const auto& w : nodes.second.journal->written) {
    for (const auto& beat : w.entry.heartbeats)
      seen.insert(beat.monitor.value());
  }
  BOOST_TEST(seen.size() == 600U);
}

BOOST_FIXTURE_TEST_CASE(missed_slots_of_an_unplanned_take_over_stay_without_data, two_nodes) {
  begin(50, 1s);
  advance(5s);
  second.advance(8s);
  move(0, shard_count, other);
  second.advance(5s);
  for (const auto& subject : subjects) {
    const auto beats = first.journal->of(subject.number);
    BOOST_TEST(beats.size() <= 12U);
    BOOST_TEST(std::all_of(beats.begin(), beats.end(),
                           [](const auto& beat) { return beat.result == check_result::up; }));
  }
}

BOOST_FIXTURE_TEST_CASE(an_outage_that_the_former_owner_could_not_commit_is_looked_at_again,
                        two_nodes) {
  begin(1, 86'400s);
  const slot_grid grid(subjects[0].id, 86'400s);
  for (auto* node : {&first, &second})
    node->engine.target = [](const checks::check_request&) { return down(); };
  first.state->now = fake_state::mood::is_unavailable;
  const auto until_due = grid.after(first.wall()) - first.wall();
  first.advance(until_due + 1s);
  second.advance(until_due + 1s);
  BOOST_TEST(first.journal->of(subjects[0].number).size() == 1U);
  first.state->now = fake_state::mood::commits;
  move(0, shard_count, other);
  advance(3s);
  BOOST_TEST_REQUIRE(first.state->committed.size() == 1U);
  BOOST_TEST((first.state->committed[0].epoch == epoch(2)));
  BOOST_TEST((first.state->committed[0].evidence.at(0).node == other));
}

BOOST_FIXTURE_TEST_CASE(whoever_has_not_heard_of_its_successor_is_fenced_each_time, two_nodes) {
  begin(50, 5s);
  advance(6s);
  first.be_deaf();
  move(0, shard_count, other);
  for (auto* node : {&first, &second})
    node->engine.target = [](const checks::check_request&) { return down(); };
  advance(11s);
  BOOST_TEST(first.counters.monitors == 50U);
  BOOST_TEST(first.counters.transitions_fenced >= 100U);
  BOOST_TEST(first.counters.transitions_committed == 0U);
  BOOST_TEST(first.state->committed.size() == 50U);
  for (const auto& change : first.state->committed)
    BOOST_TEST((change.epoch == epoch(2)));

  first.catch_up();
  BOOST_TEST(first.counters.shards == 0U);
  const auto fenced = first.counters.transitions_fenced.load();
  advance(11s);
  BOOST_TEST(first.counters.transitions_fenced == fenced);
  BOOST_TEST(first.state->committed.size() == 50U);
  BOOST_TEST(first.state->followed.size() == 50U);
}

using states = std::vector<monitor_state>;

/// Shards change hands, and the log fails now and then, at each beginning and end of some outages.
void check_outages_among_owners(uint64_t seed) {
  two_nodes nodes;
  nodes.begin(100, 5s);
  nodes.advance(6s);
  bool is_down = false;
  for (auto* node : {&nodes.first, &nodes.second})
    node->engine.target = [&](const checks::check_request&) { return is_down ? down() : up(); };
  dice chance(seed);
  const auto mood = [&] {
    return chance.one_of({fake_state::mood::commits, fake_state::mood::is_unavailable});
  };
  auto& state = *nodes.first.state;
  states expected;
  for (const bool next : {true, false, true, false, true, false}) {
    is_down = next;
    expected.push_back(is_down ? monitor_state::down : monitor_state::up);
    for (uint16_t number = 0; number < shard_count; ++number) {
      state.now = mood();
      state.follows = mood();
      nodes.move(number, number + 1, chance.one_of({virtual_node::self, other}));
      nodes.advance(250ms);
    }
    state.now = state.follows = fake_state::mood::commits;
    nodes.advance(12s);
  }
  std::map<monitor_id, states> committed;
  for (const auto& change : state.committed)
    committed[change.monitor].push_back(change.to);
  std::map<monitor_id, states> followed;
  for (const auto& change : state.followed)
    followed[change.monitor].push_back(change.to);
  for (const auto& subject : nodes.subjects) {
    BOOST_TEST((committed[subject.id] == expected));
    BOOST_TEST((followed[subject.id] == expected));
  }
  BOOST_TEST(nodes.first.counters.incident_trackers == 0U);
  BOOST_TEST(nodes.second.counters.incident_trackers == 0U);
}

BOOST_AUTO_TEST_CASE(an_outage_is_one_transition_and_one_incident_whoever_owns_it_meanwhile) {
  for (const uint64_t seed : {1U, 2U, 3U})
    BOOST_TEST_CONTEXT("seed " << seed) check_outages_among_owners(seed);
}

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
