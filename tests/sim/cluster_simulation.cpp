#include "cluster_simulation.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "storage/store/cluster/member_store.hpp"
#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/cluster/shard_store.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/owned/owned_store.hpp"

namespace statushive::tests {
namespace {

using namespace std::chrono_literals;

constexpr size_t machines_max = 7;
constexpr size_t members_min = 3;
/// As many templates as an account may have, less some whose outcome is never known.
constexpr size_t writes_max = 150;

settings rules_of(uint64_t seed) {
  dice chance(seed);
  settings rules;
  rules.shard_count = 6;
  rules.replication_factor = static_cast<uint8_t>(chance.between(2, 3));
  rules.timing = timing_profile::lan;
  return rules;
}

cluster::consensus_options consensus_of(uint64_t seed) {
  dice chance(seed + 1);
  cluster::consensus_options options;
  options.election_timeout = chance.one_of({300ms, 600ms});
  options.heartbeat_interval = options.election_timeout / 4;
  options.compaction_threshold = static_cast<uint64_t>(chance.between(10, 200));
  options.trailing_entries = chance.below(100);
  return options;
}

void require(bool holds, const std::string& otherwise) {
  if (!holds) throw std::logic_error(otherwise);
}

bool contains(const std::vector<node_id>& nodes, node_id one) {
  return std::ranges::find(nodes, one) != nodes.end();
}

}  // namespace

cluster_simulation::cluster_simulation(uint64_t seed)
    : all_(seed, rules_of(seed), consensus_of(seed)),
      around_{all_.chance,
              all_.network,
              checks_,
              [this](const monitor_id& one) {
                return std::ranges::find(targets_, one, &target::monitor)->is_up;
              },
              [this](node_id id) -> cluster_node& {
                return **std::ranges::find(nodes_, id,
                                           [](const auto& one) { return one->machine().id(); });
              },
              [this](simulated_member& machine) {
                ++counters_.crashes;
                restart_later(machine);
              }} {
  nodes_.push_back(std::make_unique<cluster_node>(all_.machine(0), around_));
  for (auto wanted = all_.chance.between(3, 5); wanted > 1; --wanted)
    add_node();
  all_.await("the cluster has formed", [this] { return is_settled(); });
  add_monitors(8);
}

cluster_simulation::~cluster_simulation() = default;

void cluster_simulation::add_node() {
  auto& machine = all_.add("zone-" + std::to_string(nodes_.size() % 2));
  nodes_.push_back(std::make_unique<cluster_node>(machine, around_));
}

void cluster_simulation::add_monitors(size_t count) {
  size_t made = 0;
  for (size_t i = 0; i < count; ++i) {
    create_monitor body;
    body.id = monitor_id::make(all_.informed().clock.now(), all_.informed().random);
    body.account = all_.owner();
    body.spec.name = "target " + std::to_string(i);
    body.spec.url = "https://example.com/" + std::to_string(i);
    targets_.push_back({body.id});
    all_.order(std::move(body), [&](const command_result& done) {
      require(done.has_value(), "a monitor cannot be created");
      ++made;
    });
  }
  all_.await("there are monitors", [&] { return made == count; });
}

void cluster_simulation::restart_later(simulated_member& machine) {
  all_.time.after(all_.chance.between(100ms, is_calm_ ? 200ms : 5000ms), [this, &machine] {
    if (!retired_.contains(machine.id())) all_.start(machine);
  });
}

void cluster_simulation::retire_removed() {
  const auto view = all_.informed().control().view();
  for (const auto& node : nodes_) {
    auto& machine = node->machine();
    if (retired_.contains(machine.id()) || !was_removed(view, machine.id()).value()) continue;
    retired_.insert(machine.id());
    ++counters_.members_gone;
    machine.crash(false);
  }
}

cluster_node& cluster_simulation::any_node() {
  return *all_.chance.one_of(nodes_);
}

void cluster_simulation::live(std::chrono::milliseconds span) {
  next_write();
  next_change_of_target();
  next_fault();
  all_.time.run_for(span);
}

void cluster_simulation::next_write() {
  all_.time.after(all_.chance.between(20ms, 300ms), [this] {
    if (is_calm_ || writes_ == writes_max) return;
    next_write();
    auto& machine = any_node().machine();
    if (!machine.takes_part()) return;
    create_incident_template body;
    body.id = incident_template_id::make(machine.clock.now(), machine.random);
    body.account = all_.owner();
    body.spec.name = body.spec.title = "write " + std::to_string(++writes_);
    machine.control().propose(
        all_.order_of(body), [this, &machine, id = body.id](const command_result& done) {
          if (!done) return;
          checks_.acknowledged(id);
          const auto seen =
              storage::owned_store<incident_template_spec>::find(machine.control().view(), id);
          require(seen->has_value(), "who was answered does not see the change");
        });
  });
}

void cluster_simulation::next_change_of_target() {
  all_.time.after(all_.chance.between(100ms, 3000ms), [this] {
    if (is_calm_) return;
    change(all_.chance.one_of(targets_));
    next_change_of_target();
  });
}

void cluster_simulation::change(target& which) {
  which.is_up = !which.is_up;
  checks_.target_changed(which.monitor);
}

void cluster_simulation::next_fault() {
  all_.time.after(all_.chance.between(100ms, 2500ms), [this] {
    if (is_calm_) return;
    break_something();
    next_fault();
  });
}

void cluster_simulation::break_something() {
  auto& chance = all_.chance;
  auto* leading = all_.leader();
  auto& node = leading != nullptr && chance.chance(30) ? around_.node(leading->id()) : any_node();
  auto& machine = node.machine();
  switch (chance.below(12)) {
    case 0:
      machine.disk.crash_at(
          chance.below(20) + 1,
          chance.one_of({crash_moment::before, crash_moment::unsynced, crash_moment::after}));
      break;
    case 1:
    case 2: machine.crash(chance.chance(70)); break;
    case 3:
    case 4: break_wires(machine); break;
    case 5:
    case 6: all_.network.mend(); break;
    case 7: machine.pause(chance.between(100ms, 4000ms)); break;
    case 8: machine.clock.set_pace(1 + static_cast<double>(chance.between(-50, 50)) / 1000); break;
    case 9: machine.clock.step_wall(chance.between(-3'600'000ms, 3'600'000ms)); break;
    case 10: node.fill_disk(chance.chance(50)); break;
    default: change_members(machine); break;
  }
}

void cluster_simulation::break_wires(const simulated_member& one) {
  auto& chance = all_.chance;
  const bool is_alone = chance.chance(40);
  for (const auto& other : all_.machines()) {
    if (other->id() == one.id() || (!is_alone && chance.chance(60))) continue;
    switch (chance.below(4)) {
      case 0: all_.network.cut(one.id(), other->id()); break;
      case 1: all_.network.cut(other->id(), one.id()); break;
      case 2: all_.network.lose_connection(one.id(), other->id()); break;
      default: all_.network.cut_both_ways(one.id(), other->id()); break;
    }
  }
}

void cluster_simulation::change_members(const simulated_member& one) {
  auto& chance = all_.chance;
  if (chance.chance(40)) return stop_planned(all_.machine(one.id()));
  if (chance.chance(50))
    return change_member(one.id(), {.role = {}, .is_draining = chance.chance(60)});
  const auto members = nodes_.size() - retired_.size();
  if (nodes_.size() == machines_max) return;
  // For each one that comes another one may go.
  add_node();
  if (members > members_min) {
    change_member(one.id(), {.role = member_role::leaving, .is_draining = {}});
  }
}

void cluster_simulation::change_member(node_id whom, const member_patch& patch) {
  all_.order(update_member{whom, patch});
}

void cluster_simulation::stop_planned(simulated_member& machine) {
  ++counters_.planned_stops;
  stop_when_handed_over(machine, all_.time.now() + 5s);
}

void cluster_simulation::stop_when_handed_over(simulated_member& machine, steady_time deadline) {
  if (!machine.takes_part()) return;
  if (machine.steward().try_hand_over() || all_.time.now() >= deadline) return machine.crash(false);
  all_.time.after(50ms, [this, &machine, deadline] { stop_when_handed_over(machine, deadline); });
}

void cluster_simulation::recover() {
  is_calm_ = true;
  all_.network.conditions.connection_lost_percent = 0;
  all_.network.mend();
  for (const auto& node : nodes_) {
    auto& machine = node->machine();
    node->fill_disk(false);
    machine.disk.crash_at(UINT64_MAX / 2, crash_moment::before);
    if (!machine.is_on()) restart_later(machine);
  }
  all_.await("a node takes part", [this] {
    return std::ranges::any_of(nodes_, [](const auto& one) { return one->machine().takes_part(); });
  });
  end_draining();
  all_.await(
      "every shard is where it belongs", [this] { return is_settled(); }, 3min);
  all_.await("all monitors show their targets", [this] { return agrees_with_targets(); });
  check_targets();
  all_.await("all nodes have the same state", [this] { return do_states_agree(); });
  check_writes();
  // A replica whose disk was full asks again half a minute later at the latest.
  std::string missing;
  all_.comes_true([&] { return (missing = missing_heartbeats()).empty(); }, 1min);
  require(missing.empty(), missing);
}

void cluster_simulation::end_draining() {
  auto next = all_.time.now();
  all_.await("nobody drains", [&] {
    bool does_any = false;
    const auto members = list_members(all_.informed().control().view()).value();
    for (const auto& row : members) {
      if (!row.is_draining) continue;
      does_any = true;
      if (all_.time.now() >= next) change_member(row.id, {.role = {}, .is_draining = false});
    }
    if (all_.time.now() >= next) next += 1s;
    return !does_any && all_.leader() != nullptr;
  });
}

bool cluster_simulation::is_settled() {
  retire_removed();
  if (all_.leader() == nullptr) return false;
  const auto view = all_.informed().control().view();
  const auto members = list_members(view).value();
  const bool are_there = std::ranges::all_of(members, [&](const member& row) {
    return row.role != member_role::leaving && all_.machine(row.id).takes_part();
  });
  const auto wanted = std::min<size_t>(members.size(), current_settings(view)->replication_factor);
  return are_there && std::ranges::all_of(list_shards(view).value(), [&](const shard& row) {
           return row.replicas.size() == wanted && row.in_sync.size() == wanted;
         });
}

bool cluster_simulation::agrees_with_targets() {
  const auto view = all_.informed().control().view();
  return std::ranges::all_of(targets_, [&](const target& one) {
    const auto shown = find_monitor(view, one.monitor).value();
    return shown->standing.state == (one.is_up ? monitor_state::up : monitor_state::down) &&
           checks_.has_open_incident(one.monitor) == !one.is_up;
  });
}

void cluster_simulation::check_targets() {
  std::vector<uint64_t> before;
  for (auto& one : targets_) {
    before.push_back(checks_.transitions_of(one.monitor));
    change(one);
  }
  all_.await("all monitors show a change", [this] { return agrees_with_targets(); });
  all_.time.run_for(2s);
  for (size_t i = 0; i < targets_.size(); ++i) {
    require(checks_.transitions_of(targets_[i].monitor) == before[i] + 1,
            "one change of a target shows more than once");
  }
}

bool cluster_simulation::do_states_agree() {
  retire_removed();
  const auto latest = all_.informed().control().status().applied_index;
  const auto first = all_.informed().control().view();
  return std::ranges::all_of(nodes_, [&](const auto& node) {
    auto& machine = node->machine();
    if (retired_.contains(machine.id())) return true;
    if (!machine.takes_part() || machine.control().status().applied_index != latest) return false;
    const auto view = machine.control().view();
    require(list_shards(view).value() == list_shards(first).value(),
            "two nodes have different shards");
    require(list_members(view).value() == list_members(first).value(),
            "two nodes have different members");
    for (const auto& one : targets_) {
      require(find_monitor(view, one.monitor).value() == find_monitor(first, one.monitor).value(),
              "two nodes have different monitors");
    }
    return true;
  });
}

void cluster_simulation::check_writes() {
  for (const auto& node : nodes_) {
    if (retired_.contains(node->machine().id())) continue;
    const auto view = node->machine().control().view();
    for (const auto& id : checks_.acknowledged()) {
      require(storage::owned_store<incident_template_spec>::find(view, id)->has_value(),
              "an acknowledged write is lost");
    }
  }
}

std::string cluster_simulation::missing_heartbeats() {
  const auto rows = all_.shards();
  for (const auto& [place, seq] : checks_.durable()) {
    const storage::journal_position last{place.first, place.second, seq};
    const auto& row = rows.at(place.first.value());
    bool is_anywhere = false;
    for (const auto& node : nodes_) {
      const bool is_here = node->journal().has(last);
      is_anywhere = is_anywhere || is_here;
      const auto tails = node->journal().tails(place.first);
      const auto later = std::distance(tails.upper_bound(place.second), tails.end());
      const bool must = contains(row.in_sync, node->machine().id()) &&
                        static_cast<size_t>(later) < storage::epochs_followed_max;
      if (must && !is_here) {
        return "shard " + std::to_string(place.first.value()) + ", epoch " +
               std::to_string(place.second.value()) + ": " + node->machine().row().name +
               " lacks durable heartbeats";
      }
    }
    require(is_anywhere, "durable heartbeats are lost");
  }
  return {};
}

cluster_simulation::statistics cluster_simulation::told() const {
  auto now = counters_;
  now.acknowledged = checks_.acknowledged().size();
  now.transitions = checks_.transitions();
  now.incidents = checks_.incidents();
  now.owners = checks_.owner_changes();
  for (const auto& [place, last] : checks_.durable())
    now.durable += last;
  return now;
}

}  // namespace statushive::tests
