#include "cluster/placement/placement.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(placement_test)

using namespace statushive;
using namespace statushive::cluster;

namespace {

using node_ids = std::vector<node_id>;

bool has(const node_ids& nodes, node_id one) {
  return std::ranges::find(nodes, one) != nodes.end();
}

/// A shard table, and nodes that catch up at once unless told otherwise.
struct world {
  std::vector<shard> shards;
  std::vector<placement_node> nodes;
  placement_bounds bounds;
  uint64_t revision = 0;
  size_t changes = 0;

  explicit world(size_t count, size_t zones = 1, uint16_t shard_count = 64) {
    for (size_t i = 0; i < count; ++i)
      add(i, zones);
    const auto first = nodes.front().id;
    for (uint16_t number = 0; number < shard_count; ++number)
      shards.push_back({shard_number(number), first, epoch(1), {first}, {first}});
  }

  static node_id id_of(size_t i) { return node_id(0x9d3c000000000001 * (i + 1)); }
  void add(size_t i, size_t zones = 1) {
    nodes.push_back({id_of(i), "zone-" + std::to_string(i % zones), true});
  }
  placement_node& node(size_t i) {
    return *std::ranges::find(nodes, id_of(i), &placement_node::id);
  }
  [[nodiscard]] bool is_live(node_id id) const {
    const auto found = std::ranges::find(nodes, id, &placement_node::id);
    return found != nodes.end() && found->is_live;
  }

  /// As the state does it; answers how many rows changed.
  size_t round() {
    const auto plan = plan_placement(shards, nodes, bounds);
    for (const auto& change : plan) {
      auto& row = shards.at(change.number.value());
      BOOST_REQUIRE(row.revision == change.expected_revision);
      expect_safe(row, change);
      if (row.owner != change.owner) row.epoch = epoch(row.epoch.value() + 1);
      row.owner = change.owner;
      row.replicas = change.replicas;
      row.in_sync = change.in_sync;
      row.revision = ++revision;
    }
    changes += plan.size();
    return plan.size();
  }

  void expect_safe(const shard& row, const shard_assignment& change) const {
    BOOST_REQUIRE(has(change.replicas, change.owner));
    BOOST_REQUIRE(change.replicas.size() <= replicas_max);
    BOOST_REQUIRE(std::set(change.replicas.begin(), change.replicas.end()).size() ==
                  change.replicas.size());
    BOOST_REQUIRE(!change.in_sync.empty());
    for (const auto one : change.in_sync)
      BOOST_REQUIRE(has(change.replicas, one));
    // Somebody who had all heartbeats still has them, or is waited for.
    const bool is_kept =
        std::ranges::any_of(row.in_sync, [&](node_id one) { return has(change.replicas, one); });
    BOOST_REQUIRE(is_kept);
    const bool was_there = std::ranges::any_of(row.in_sync, [&](node_id i) { return is_live(i); });
    if (was_there) BOOST_REQUIRE(has(row.in_sync, change.owner));
  }

  /// Live replicas catch up.
  void catch_up() {
    for (auto& row : shards)
      catch_up(row);
  }
  void catch_up(shard& row) {
    node_ids now;
    std::ranges::copy_if(row.replicas, std::back_inserter(now),
                         [&](node_id one) { return is_live(one); });
    if (!is_live(row.owner) || now == row.in_sync) return;
    row.in_sync = now;
    row.revision = ++revision;
  }

  void settle() {
    for (int i = 0; i < 200; ++i) {
      const auto changed = round();
      catch_up();
      if (changed == 0 && round() == 0) return;
    }
    BOOST_FAIL("placement does not come to rest");
  }

  [[nodiscard]] std::map<node_id, size_t> owned() const {
    std::map<node_id, size_t> counts;
    for (const auto& row : shards)
      ++counts[row.owner];
    return counts;
  }
};

std::set<node_id> copies(const shard& row) {
  return {row.replicas.begin(), row.replicas.end()};
}

std::set<node_id> gone_from(const std::set<node_id>& before, const std::set<node_id>& after) {
  std::set<node_id> gone;
  std::ranges::set_difference(before, after, std::inserter(gone, gone.end()));
  return gone;
}

/// Each size of a cluster, with one zone and with several.
template <class Check>
void for_each_cluster(Check check) {
  for (size_t count = 1; count <= 7; ++count) {
    for (const size_t zones : {1U, 2U, 3U}) {
      for (const uint8_t copies : {uint8_t{1}, uint8_t{2}, uint8_t{3}}) {
        BOOST_TEST_CONTEXT(count << " nodes, " << zones << " zones, " << int{copies} << " copies") {
          world w(count, zones);
          w.bounds.replication_factor = copies;
          w.settle();
          check(w, count, zones);
        }
      }
    }
  }
}

}  // namespace

BOOST_AUTO_TEST_SUITE(placement)

BOOST_AUTO_TEST_CASE(shards_come_to_rest_on_as_many_nodes_as_wanted) {
  for_each_cluster([](world& w, size_t count, size_t zones) {
    const auto wanted = std::min<size_t>(count, w.bounds.replication_factor);
    for (const auto& row : w.shards) {
      BOOST_TEST(row.replicas.size() == wanted);
      std::set<std::string> seen;
      for (const auto one : row.replicas)
        seen.insert(std::ranges::find(w.nodes, one, &placement_node::id)->zone);
      BOOST_TEST(seen.size() == std::min({wanted, zones, count}));
    }
    for (const auto& node : w.nodes)
      BOOST_TEST(w.owned()[node.id] >= w.shards.size() / count / 3);
    BOOST_TEST(w.round() == 0u);
  });
}

BOOST_AUTO_TEST_CASE(a_node_that_joins_gets_its_share_and_nothing_else_moves) {
  for_each_cluster([](world& w, size_t count, size_t zones) {
    const auto before = w.shards;
    w.add(count, zones);
    w.settle();
    const auto joined = world::id_of(count);
    size_t got = 0;
    size_t others = 0;
    for (size_t i = 0; i < before.size(); ++i) {
      const auto old_copies = copies(before[i]);
      const auto new_copies = copies(w.shards[i]);
      for (const auto one : gone_from(new_copies, old_copies))
        BOOST_TEST(one == joined);
      BOOST_TEST(gone_from(old_copies, new_copies).size() <= 1u);
      if (new_copies.contains(joined)) ++got;
      if (w.shards[i].owner != before[i].owner && !new_copies.contains(joined)) ++others;
    }
    // Shares are smaller now, and with them what a node may have beyond its own.
    BOOST_TEST(others <= before.size() / 8);
    const auto all = before.size() * std::min<size_t>(count + 1, w.bounds.replication_factor);
    BOOST_TEST(got >= all / (count + 1) / 3);
  });
}

BOOST_AUTO_TEST_CASE(the_loss_of_any_node_leaves_every_shard_with_a_live_owner_in_one_round) {
  for_each_cluster([](world& w, size_t count, size_t) {
    if (count == 1) return;
    for (size_t lost = 0; lost < count; ++lost) {
      auto after = w;
      after.bounds.moves_max = 0;
      after.node(lost).is_live = false;
      after.node(lost).is_awaited = true;
      const auto owned = after.owned()[world::id_of(lost)];
      BOOST_TEST(after.round() == owned);
      for (size_t i = 0; i < w.shards.size(); ++i) {
        const auto& row = after.shards[i];
        BOOST_TEST(after.is_live(row.owner));
        const bool has_moved = w.shards[i].owner == world::id_of(lost);
        BOOST_TEST(row.epoch.value() == w.shards[i].epoch.value() + (has_moved ? 1 : 0));
        // Its copy waits for it.
        BOOST_TEST((copies(row) == copies(w.shards[i]) || w.bounds.replication_factor == 1));
      }
      BOOST_TEST(after.round() == 0u);
    }
  });
}

BOOST_AUTO_TEST_CASE(a_node_that_comes_back_owns_its_share_again) {
  world w(3);
  w.settle();
  const auto before = w.owned();
  w.node(1).is_live = false;
  w.node(1).is_awaited = true;
  w.settle();
  BOOST_TEST(w.owned()[world::id_of(1)] == 0u);
  w.node(1).is_live = true;
  w.node(1).is_awaited = false;
  w.settle();
  const auto share = before.at(world::id_of(1));
  BOOST_TEST(w.owned()[world::id_of(1)] + 3 >= share);
  BOOST_TEST(w.owned()[world::id_of(1)] <= share + 3);
}

BOOST_AUTO_TEST_CASE(other_nodes_get_the_copies_of_one_that_stays_away) {
  world w(4);
  w.settle();
  const auto lost = world::id_of(2);
  w.node(2).is_live = false;
  w.settle();
  for (const auto& row : w.shards) {
    BOOST_TEST(row.in_sync.size() == 2u);
    BOOST_TEST(!has(row.in_sync, lost));
  }
  // It has heartbeats that nobody else has, perhaps.
  BOOST_TEST(std::ranges::any_of(w.shards, [&](const shard& s) { return has(s.replicas, lost); }));
  w.node(2).may_hold = false;
  w.settle();
  for (const auto& row : w.shards)
    BOOST_TEST(row.replicas.size() == 2u);
  BOOST_TEST(std::ranges::none_of(w.shards, [&](const shard& s) { return has(s.replicas, lost); }));
}

BOOST_AUTO_TEST_CASE(a_node_that_drains_keeps_its_shards_until_others_have_all_of_them) {
  for_each_cluster([](world& w, size_t count, size_t) {
    if (count == 1) return;
    w.node(0).may_hold = false;
    const auto drained = world::id_of(0);
    // Nobody catches up: who has no copy yet gets no shard.
    for (int i = 0; i < 3; ++i)
      w.round();
    if (w.bounds.replication_factor == 1) BOOST_TEST(w.owned()[drained] > 0u);
    w.settle();
    for (const auto& row : w.shards)
      BOOST_TEST(!has(row.replicas, drained));
  });
}

BOOST_AUTO_TEST_CASE(a_node_about_to_stop_loses_its_shards_in_one_round_and_keeps_its_copies) {
  world w(3);
  w.settle();
  const auto before = w.shards;
  w.bounds.moves_max = 0;
  w.node(0).is_awaited = true;
  w.round();
  for (size_t i = 0; i < before.size(); ++i) {
    BOOST_TEST(w.shards[i].owner != world::id_of(0));
    BOOST_TEST((w.shards[i].replicas == before[i].replicas));
    BOOST_TEST((w.shards[i].in_sync == before[i].in_sync));
  }
  BOOST_TEST(w.round() == 0u);
}

BOOST_AUTO_TEST_CASE(planned_moves_to_each_node_are_bounded) {
  world w(1);
  w.settle();
  w.add(1);
  w.add(2);
  w.bounds.moves_max = 5;
  BOOST_TEST(w.round() == 10u);
  const auto moving = [&] {
    return std::ranges::count_if(w.shards, [&](const shard& s) { return is_moving(s, w.nodes); });
  };
  BOOST_TEST(moving() == 10);
  BOOST_TEST(w.round() == 0u);
  w.settle();
  BOOST_TEST(moving() == 0);
}

BOOST_AUTO_TEST_CASE(a_node_that_cannot_catch_up_is_drained_of_all_that_others_have) {
  world w(4);
  w.settle();
  const auto full = world::id_of(1);
  w.node(1).may_hold = false;
  // Its copies are behind, more of them than may be moved at once.
  for (auto& row : w.shards) {
    if (row.owner != full) std::erase(row.in_sync, full);
  }
  for (int i = 0; i < 200; ++i) {
    w.round();
    for (auto& row : w.shards) {
      const auto behind = row.owner != full && !has(row.in_sync, full);
      w.catch_up(row);
      if (behind) std::erase(row.in_sync, full);
    }
  }
  BOOST_TEST(w.owned()[full] == 0u);
  for (const auto& row : w.shards)
    BOOST_TEST(std::ranges::count_if(row.in_sync, [&](node_id one) { return one != full; }) == 2);
}

BOOST_AUTO_TEST_CASE(a_shard_that_was_moved_by_hand_stays_where_it_is) {
  world w(3);
  w.settle();
  auto& row = w.shards[5];
  const auto other = row.replicas[row.replicas[0] == row.owner ? 1 : 0];
  row.owner = other;
  BOOST_TEST(w.round() == 0u);
  BOOST_TEST(row.owner == other);
}

BOOST_AUTO_TEST_CASE(without_a_copy_in_sync_the_next_in_line_takes_over_and_the_old_copy_stays) {
  world w(3);
  w.settle();
  const auto dead = world::id_of(0);
  for (auto& row : w.shards) {
    if (row.owner == dead) row.in_sync = {dead};
  }
  const auto before = w.shards;
  w.node(0).is_live = false;
  w.round();
  for (size_t i = 0; i < before.size(); ++i) {
    if (before[i].owner != dead) continue;
    BOOST_TEST(has(before[i].replicas, w.shards[i].owner));
    BOOST_TEST((w.shards[i].in_sync == node_ids{w.shards[i].owner}));
    BOOST_TEST(has(w.shards[i].replicas, dead));
  }
  w.settle();
  for (size_t i = 0; i < before.size(); ++i) {
    if (before[i].owner == dead) BOOST_TEST(has(w.shards[i].replicas, dead));
  }
}

BOOST_AUTO_TEST_CASE(an_old_owner_s_copy_goes_only_once_it_is_in_sync_again) {
  world w(2);
  w.bounds.replication_factor = 1;
  w.settle();
  // The first node's shards move to a third one.
  w.add(2);
  w.round();
  w.catch_up();
  w.bounds.moves_max = 100;
  w.round();
  const auto moved = std::ranges::find(w.shards, world::id_of(2), &shard::owner);
  BOOST_REQUIRE((moved != w.shards.end()));
  BOOST_TEST((moved->in_sync == node_ids{world::id_of(2)}));
  BOOST_TEST(moved->replicas.size() == 2u);
  w.round();
  BOOST_TEST(moved->replicas.size() == 2u);
  w.catch_up();
  w.round();
  BOOST_TEST(moved->replicas.size() == 1u);
}

BOOST_AUTO_TEST_CASE(without_any_live_node_nothing_changes) {
  world w(2);
  w.settle();
  w.node(0).is_live = w.node(1).is_live = false;
  BOOST_TEST(w.round() == 0u);
  BOOST_TEST(plan_placement(w.shards, {}, w.bounds).empty());
  BOOST_TEST(plan_placement({}, w.nodes, w.bounds).empty());
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
