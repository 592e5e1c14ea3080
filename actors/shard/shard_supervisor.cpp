#include "actors/shard/shard_supervisor.hpp"

#include <algorithm>
#include <memory>
#include <optional>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include "actors/roles/fail_fast.hpp"
#include "proto/vocabulary/overloaded.hpp"

namespace statushive::actors {
namespace {

constexpr size_t early_checks_max = 1024;

/// The shard of which an event tells; nothing for one that tells of all or of none.
std::optional<shard_number> shard_concerned(const event& e, uint16_t shard_count) {
  using found = std::optional<shard_number>;
  return std::visit(
      overloaded{
          [&](const monitor_created& c) -> found { return shard_of(c.monitor.id, shard_count); },
          [&](const monitor_updated& u) -> found { return shard_of(u.monitor.id, shard_count); },
          [&](const monitor_deleted& d) -> found { return shard_of(d.id, shard_count); },
          [&](const monitor_transitioned& t) -> found { return shard_of(t.id, shard_count); },
          [](const shard_assigned& s) -> found { return s.shard.number; },
          [](const auto&) -> found { return {}; },
      },
      e.body);
}

struct supervisor_state {
  supervisor_state() = default;
  static inline const char* name = "shard-supervisor";

  struct running_shard {
    shard_actor handle;
    statushive::epoch epoch;
    uint64_t index = 0;  ///< Events up to here are contained in what it began with.
  };
  struct waiting_event {
    uint64_t index = 0;
    std::shared_ptr<const event> what;
  };
  enum class part : uint8_t { nothing, new_shards, everything };

  shard_supervisor_actor::pointer self = nullptr;
  supervisor_environment environment;
  std::unordered_map<shard_number, running_shard> shards;  ///< Owned here.
  std::unordered_set<shard_number> taken;                  ///< Given to this node, to be read next.
  std::unordered_set<shard_number> arriving;  ///< While new_shards are being read: these.
  uint16_t shard_count = default_shard_count;
  uint64_t index = 0;  ///< Events up to here are contained in what all shards began with.
  part being_read = part::nothing;
  bool should_read_everything = false;  ///< What is being read is out of date.
  std::vector<waiting_event> waiting;   ///< For what is being read.
  uint64_t followed = 0;                ///< The index of the latest events or state that came.
  std::vector<check_wanted> early;      ///< Asked for by somebody who knows a later state.

  void read_everything();
  void on_applied(const events_applied& applied);
  void on_loaded(result<node_assignment>& loaded);
  void on_asked(check_wanted asked);
  void stop();

 private:
  void read_taken();
  void pass_on_early();
  void read(part wanted);
  [[nodiscard]] bool is_being_read(const event& e) const;
  void install(node_assignment& assignment, part loaded);
  void replay(const std::vector<waiting_event>& missed, uint64_t contained);
  void apply(const event& e, uint64_t at);
  template <class Message>
  void route(const monitor_id& monitor, uint64_t at, Message message);
  void follow(const shard& row);
  void give_up(shard_number number);
};

void supervisor_state::read_everything() {
  taken.clear();
  if (being_read == part::nothing) {
    read(part::everything);
  } else {
    should_read_everything = true;
  }
}

/// All shards that came together, and those that came during the latest read, cost one read, and
/// those that run already notice nothing.
void supervisor_state::read_taken() {
  if (being_read != part::nothing || taken.empty()) return;
  arriving = std::exchange(taken, {});
  read(part::new_shards);
}

void supervisor_state::read(part wanted) {
  being_read = wanted;
  assignment_request request{environment.self, {}};
  if (wanted == part::new_shards) request.only.assign(arriving.begin(), arriving.end());
  node_counters::add(environment.shards->counters->state_loads);
  environment.source->load(std::move(request), [me = caf::actor_cast<shard_supervisor_actor>(self)](
                                                   result<node_assignment> loaded) {
    caf::anon_send(me,
                   assignment_loaded{std::make_shared<result<node_assignment>>(std::move(loaded))});
  });
}

bool supervisor_state::is_being_read(const event& e) const {
  if (being_read != part::new_shards) return being_read == part::everything;
  const auto number = shard_concerned(e, shard_count);
  return number && arriving.contains(*number);
}

void supervisor_state::on_applied(const events_applied& applied) {
  if (applied.index <= index) return;
  for (const auto& e : *applied.events) {
    if (is_being_read(e)) {
      waiting.push_back({applied.index, {applied.events, &e}});
    } else {
      apply(e, applied.index);
    }
  }
  if (waiting.size() > environment.queued_events_max) {
    waiting.clear();
    should_read_everything = true;
  }
  followed = applied.index;
  read_taken();
  pass_on_early();
}

void supervisor_state::on_asked(check_wanted asked) {
  if (being_read == part::nothing && asked.revision <= followed) {
    const auto found = shards.find(shard_of(asked.id, shard_count));
    if (found == shards.end()) return asked.answer(check_wanted::not_here());
    return self->send(found->second.handle, std::move(asked));
  }
  if (early.size() < early_checks_max) return early.push_back(std::move(asked));
  node_counters::add(environment.shards->counters->checks_refused);
  asked.answer(error(errc::unavailable, "queue_full", "That node is behind the others."));
}

void supervisor_state::pass_on_early() {
  for (auto& asked : std::exchange(early, {}))
    on_asked(std::move(asked));
}

void supervisor_state::on_loaded(result<node_assignment>& loaded) {
  const auto what = std::exchange(being_read, part::nothing);
  if (!loaded) {
    environment.on_failure(loaded.failure());
    return;
  }
  if (std::exchange(should_read_everything, false)) {
    read_everything();
    return;
  }
  install(*loaded, what);
  arriving.clear();
  replay(std::exchange(waiting, {}), loaded->index);
  if (what == part::everything) followed = std::max(followed, loaded->index);
  read_taken();
  pass_on_early();
}

/// The rows were read while these events came, so they may be newer than most of them. Of a
/// monitor's revisions only the last counts: the others would take it back to what it was, to pause
/// it or to drop its check. Not by `updated_at`, which follows the clocks of several proposers.
void supervisor_state::replay(const std::vector<waiting_event>& missed, uint64_t contained) {
  std::unordered_map<monitor_id, const monitor*> newest;  // Null: deleted.
  for (const auto& [at, e] : missed) {
    if (const auto* created = std::get_if<monitor_created>(&e->body)) {
      newest[created->monitor.id] = &created->monitor;
    } else if (const auto* updated = std::get_if<monitor_updated>(&e->body)) {
      newest[updated->monitor.id] = &updated->monitor;
    } else if (const auto* deleted = std::get_if<monitor_deleted>(&e->body)) {
      newest[deleted->id] = nullptr;
    }
  }
  for (const auto& [at, e] : missed) {
    if (at <= contained) continue;
    if (const auto* created = std::get_if<monitor_created>(&e->body)) {
      const auto* value = newest.at(created->monitor.id);
      if (value != nullptr) route(value->id, at, monitor_revised{*value, true});
    } else if (const auto* updated = std::get_if<monitor_updated>(&e->body)) {
      if (newest.at(updated->monitor.id) == &updated->monitor) apply(*e, at);
    } else {
      apply(*e, at);
    }
  }
}

void supervisor_state::install(node_assignment& assignment, part loaded) {
  const bool is_start = index == 0;
  if (loaded == part::everything) {
    index = assignment.index;
    shard_count = assignment.settings.shard_count;
    environment.on_settings(assignment.settings);
  }
  struct owned_shard {
    shard row;
    shard_loaded contents;
  };
  std::unordered_map<shard_number, owned_shard> owned;
  for (auto& row : assignment.shards) {
    if (row.owner != environment.self) continue;
    if (loaded == part::new_shards && !arriving.contains(row.number)) continue;
    owned[row.number].row = std::move(row);
  }
  const auto contents_of = [&](const monitor_id& id) -> shard_loaded* {
    const auto found = owned.find(shard_of(id, shard_count));
    return found == owned.end() ? nullptr : &found->second.contents;
  };
  for (auto& subject : assignment.monitors) {
    if (auto* to = contents_of(subject.id)) to->monitors.push_back(std::move(subject));
  }
  for (auto& outage : assignment.outages) {
    if (auto* to = contents_of(outage.monitor)) to->outages.push_back(std::move(outage));
  }
  std::vector<shard_number> lost;
  for (const auto& [number, running] : shards) {
    const auto found = owned.find(number);
    // Under another epoch it was another node's meanwhile, which knows more than its monitors here.
    const bool is_kept = found != owned.end() && found->second.row.epoch == running.epoch;
    if (loaded == part::everything && !is_kept) lost.push_back(number);
  }
  for (const auto number : lost)
    give_up(number);
  for (auto& [number, taken_in] : owned) {
    auto& running = shards[number];
    running.index = assignment.index;
    if (!running.handle) {
      running.epoch = taken_in.row.epoch;
      running.handle = spawn_shard(self->home_system(), environment.shards, taken_in.row);
      taken_in.contents.is_taken_over = !is_start;
      if (!is_start) node_counters::add(environment.shards->counters->shards_taken_over);
    }
    self->send(running.handle, std::move(taken_in.contents));
  }
}

void supervisor_state::apply(const event& e, uint64_t at) {
  std::visit(overloaded{
                 [&](const monitor_created& c) {
                   route(c.monitor.id, at, monitor_revised{c.monitor, true});
                 },
                 [&](const monitor_updated& u) {
                   route(u.monitor.id, at, monitor_revised{u.monitor, false});
                 },
                 [&](const monitor_deleted& d) { route(d.id, at, monitor_removed{d.number}); },
                 [&](const monitor_transitioned& t) {
                   route(t.id, at, monitor_moved{t.id, t.number, t.to});
                 },
                 [&](const settings_changed& s) { environment.on_settings(s.settings); },
                 [&](const shard_assigned& s) { follow(s.shard); },
                 // Of members, incidents and status pages nothing runs here.
                 [](const auto&) {},
             },
             e.body);
}

template <class Message>
void supervisor_state::route(const monitor_id& monitor, uint64_t at, Message message) {
  const auto found = shards.find(shard_of(monitor, shard_count));
  if (found == shards.end() || at <= found->second.index) return;
  self->send(found->second.handle, std::move(message));
}

void supervisor_state::follow(const shard& row) {
  if (const auto found = shards.find(row.number); found != shards.end()) {
    // The copies changed, or it is from before the shard came here: each owner has its own epoch.
    if (row.epoch <= found->second.epoch) return;
    give_up(row.number);
  }
  if (row.owner == environment.self) {
    taken.insert(row.number);
  } else {
    taken.erase(row.number);
  }
}

void supervisor_state::give_up(shard_number number) {
  const auto found = shards.find(number);
  if (found == shards.end()) return;
  self->send(found->second.handle, stop_shard{});
  shards.erase(found);
}

void supervisor_state::stop() {
  for (const auto& [number, running] : shards)
    self->send(running.handle, stop_shard{});
  self->quit();
}

shard_supervisor_actor::behavior_type supervisor(
    shard_supervisor_actor::stateful_pointer<supervisor_state> self,
    const supervisor_environment& environment, const event_hub_actor& hub) {
  fail_fast(self);
  self->state.self = self;
  self->state.environment = environment;
  self->send(hub, subscribe_events{caf::actor_cast<event_subscriber_actor>(self)});
  return {
      [self](const state_reset&) { self->state.read_everything(); },
      [self](const events_applied& applied) { self->state.on_applied(applied); },
      [self](const assignment_loaded& loaded) { self->state.on_loaded(*loaded.assignment); },
      [self](check_wanted& asked) { self->state.on_asked(std::move(asked)); },
      [self](const stop_shard&) { self->state.stop(); },
  };
}

}  // namespace

shard_supervisor_actor spawn_shard_supervisor(caf::actor_system& system,
                                              supervisor_environment environment,
                                              const event_hub_actor& hub) {
  return system.spawn(supervisor, std::move(environment), hub);
}

}  // namespace statushive::actors
