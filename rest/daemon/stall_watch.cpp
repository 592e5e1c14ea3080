#include "rest/daemon/stall_watch.hpp"

#include <algorithm>

namespace statushive::rest {
namespace {

struct part_words {
  const char* label;
  const char* what;
  const char* look_at;
};

/// In the order of stall_watch::part.
constexpr std::array<part_words, stall_watch::parts> words{{
    {"log", "a write to the cluster's log does not finish", "disk"},
    {"apply", "committed changes are not applied", "disk"},
    {"catch_up", "it lacks committed changes and does not receive them", "log and network"},
    {"journal", "a write to the heartbeat journal does not finish", "disk"},
    {"checks", "the check engine does not run", "log, CPU and memory"},
    {"scheduler", "the scheduler of monitors does not run", "log, CPU and memory"},
}};

}  // namespace

cluster::node_troubles stall_watch::look(const readings& seen, steady_time now) {
  using activity = cluster::consensus_status::activity;
  const std::lock_guard lock(mutex_);
  const auto passed = std::min<steady_time::duration>(now - looked_at_.value_or(now), step_max);
  looked_at_ = now;

  const auto& consensus = seen.consensus;
  note(part::log, consensus.doing == activity::logging, consensus.steps, passed);
  note(part::apply, consensus.doing == activity::applying, consensus.steps, passed);
  // A node whose own thread stands still is behind as well, but that is not the cause.
  const bool has_other_cause = std::max(of(part::log).still, of(part::apply).still) >= slow_step;
  const bool is_behind =
      !consensus.leader.is_none() && consensus.applied_index < consensus.leader_commit_index;
  note(part::catch_up, is_behind && !has_other_cause, consensus.applied_index, passed);
  note(part::journal, seen.journal.is_working, seen.journal.rounds, passed);
  note(part::checks, true, static_cast<uint64_t>(seen.checks_turned_at.time_since_epoch().count()),
       passed);
  note(part::scheduler, true, seen.scheduler_steps, passed);

  cluster::node_troubles all;
  for (size_t i = 0; i < parts; ++i) {
    if (!parts_.at(i).is_stalled) continue;
    all.push_back({std::string("makes no progress: ") + words.at(i).what,
                   "look at " + name_ + "'s " + words.at(i).look_at, true, true});
  }
  return all;
}

void stall_watch::note(part which, bool has_work, uint64_t step, steady_time::duration passed) {
  constexpr steady_time::duration none{};
  auto& one = of(which);
  one.still = has_work && one.step == step ? one.still + passed : none;
  one.step = has_work ? std::optional(step) : std::nullopt;
  one.well = one.still < slow_step ? one.well + passed : none;
  if (one.still >= patience && !one.is_stalled) ++one.stalls;
  one.is_stalled = one.still >= patience || (one.is_stalled && one.well < patience);
}

bool stall_watch::is_stalled(part which) const {
  const std::lock_guard lock(mutex_);
  return parts_.at(static_cast<size_t>(which)).is_stalled;
}

void stall_watch::show(figure_list& out) const {
  const std::lock_guard lock(mutex_);
  for (size_t i = 0; i < parts; ++i) {
    out.add("statushive_stalled",
            "1 while this part of the node makes no progress, so that other nodes take its shards.",
            parts_.at(i).is_stalled ? 1 : 0, {{"part", words.at(i).label}});
    out.add("statushive_stalls_total", "Times at which this part of the node stalled.",
            parts_.at(i).stalls, {{"part", words.at(i).label}});
  }
}

}  // namespace statushive::rest
