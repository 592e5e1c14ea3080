#include "actors/outage/outage_reconciler.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "storage/store/cluster/cluster_store.hpp"
#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/cluster/shard_store.hpp"
#include "storage/store/monitors/monitor_store.hpp"

namespace statushive::actors {
namespace {

constexpr std::chrono::milliseconds idle_pause{1000};
constexpr std::chrono::milliseconds busy_pause{25};
constexpr size_t monitors_per_turn = 200;
/// Leaves room in the journal's queue for the heartbeats of running checks.
constexpr size_t rewritten_per_turn = 1024;
constexpr size_t rewritten_per_entry = 64;
constexpr std::chrono::seconds look_pause_max{60};
constexpr std::chrono::seconds search_delay_max{30};
/// What is not settled by then never will be.
constexpr std::chrono::days watch_age_max{7};

}  // namespace

void outage_reconciler::note(const monitor_id& id, timestamp slot) {
  const watch wanted{slot, slot, parts_.time.steady_now() + settling_time};
  const std::lock_guard lock(mutex_);
  add_watch(noted_, id, wanted);
}

void outage_reconciler::add_watch(watches& to, const monitor_id& id, const watch& more) {
  auto& known = to.try_emplace(id, more).first->second;
  known.from = std::min(known.from, more.from);
  known.awaited_slot = std::max(known.awaited_slot, more.awaited_slot);
  known.due = std::min(known.due, more.due);
  known.pause = more.pause;
}

std::chrono::milliseconds outage_reconciler::turn() {
  const auto now = parts_.time.steady_now();
  if (parts_.lease != nullptr && !parts_.lease->is_held(now)) {
    // When the node is back, the transitions that waited with it come first.
    due_.clear();
    resumes_at_ = now + settling_time;
  }
  if (now < resumes_at_) return idle_pause;
  if (due_.empty() && !plan(now)) ++tally_->read_failures;
  rewritten_ = 0;
  for (size_t n = 0; n < monitors_per_turn && !due_.empty(); ++n) {
    if (tally_->unanswered >= proposals_max || rewritten_ >= rewritten_per_turn) break;
    look_at(due_.back(), now);
    due_.pop_back();
  }
  tally_->watched = watches_.size();
  return due_.empty() ? idle_pause : busy_pause;
}

result<void> outage_reconciler::plan(steady_time now) {
  watches noted;
  {
    const std::lock_guard lock(mutex_);
    noted.swap(noted_);
  }
  for (const auto& [id, wanted] : noted)
    add_watch(watches_, id, wanted);

  const auto state = parts_.control.view();
  const auto level = cluster_feature_level(state);
  if (!level) return level.failure();
  if (*level < reliable_alerts_level) return {};
  if (auto followed = follow_shards(state, now); !followed) return followed;
  if (auto watched = watch_whole_shards(state, now); !watched) return watched;
  for (const auto& [id, wanted] : watches_) {
    if (wanted.due <= now) due_.push_back(id);
  }
  return {};
}

result<void> outage_reconciler::follow_shards(const storage::table_reader& state, steady_time now) {
  const auto rules = current_settings(state);
  if (!rules) return rules.failure();
  shard_count_ = rules->shard_count;
  const auto rows = list_shards(state);
  if (!rows) return rows.failure();
  for (const auto& row : *rows) {
    if (row.owner != parts_.self) {
      shards_.erase(row.number);
      continue;
    }
    auto tails = parts_.tails(row.number);
    tails.erase(row.epoch);
    const auto [found, is_new] = shards_.try_emplace(row.number);
    auto& known = found->second;
    if (!is_new && known.epoch == row.epoch && known.earlier_tails == tails) continue;
    known.epoch = row.epoch;
    known.earlier_tails = std::move(tails);
    if (!known.search_at) known.search_by = now + search_delay_max;
    known.search_at = std::min<steady_time>(now + settling_time, known.search_by);
  }
  return {};
}

result<void> outage_reconciler::watch_whole_shards(const storage::table_reader& state,
                                                   steady_time now) {
  std::set<shard_number> wanted;
  for (const auto& [number, known] : shards_) {
    if (known.search_at && *known.search_at <= now) wanted.insert(number);
  }
  if (wanted.empty()) return {};
  const watch whole{parts_.time.now() - horizon, {}, now};
  auto visited = visit_monitors(state, [&](const monitor& subject) {
    if (wanted.contains(shard_of(subject.id, shard_count_))) add_watch(watches_, subject.id, whole);
    return true;
  });
  if (!visited) return visited;
  for (const auto number : wanted)
    shards_.at(number).search_at.reset();
  return {};
}

void outage_reconciler::look_at(const monitor_id& id, steady_time now) {
  auto& wanted = watches_.at(id);
  const auto unsettled_from = examine(id, wanted);
  if (!unsettled_from) {
    ++tally_->read_failures;
  } else if (*unsettled_from) {
    wanted.from = **unsettled_from;
  }
  const bool is_settled = unsettled_from && !*unsettled_from;
  if (is_settled || wanted.from < parts_.time.now() - watch_age_max) {
    watches_.erase(id);
    return;
  }
  wanted.due = now + wanted.pause;
  wanted.pause = std::min(wanted.pause * 2, look_pause_max);
}

result<std::optional<timestamp>> outage_reconciler::examine(const monitor_id& id,
                                                            const watch& wanted) {
  using slot = std::optional<timestamp>;
  const auto owned = shards_.find(shard_of(id, shard_count_));
  if (owned == shards_.end()) return slot();
  // A former owner's heartbeats may still be arriving.
  if (owned->second.search_at) return slot(wanted.from);
  const auto state = parts_.control.view();
  const auto stored = find_monitor(state, id);
  if (!stored) return stored.failure();
  if (!*stored) return slot();
  const auto& subject = **stored;
  const auto& history = parts_.heartbeats;
  const auto now = parts_.time.now();
  if (wanted.awaited_slot) {
    if (history.last_slot(subject.number) < wanted.awaited_slot) return slot(wanted.from);
  } else {
    const auto counts =
        history.counts(subject.number, now, {storage::hour_of(wanted.from), storage::hour_of(now)});
    if (!counts) return counts.failure();
    if (counts->down == 0 && counts->no_data == 0) return slot();
  }

  const auto read_from = wanted.from - outage_finder::reach_of(subject.spec);
  const auto past = storage::recorded_past::read(state, subject, read_from);
  if (!past) return past.failure();
  outage_finder finder(subject.spec, wanted.from, past->pauses());
  const auto visited =
      history.visit({subject.number, now, {.from = read_from}, true}, [&](const heartbeat& beat) {
        finder.add(beat);
        return true;
      });
  if (!visited) return visited.failure();

  const auto found = finder.finish();
  const storage::journal_position place{owned->first, owned->second.epoch, 0};
  auto unsettled_from = found.undecided_from;
  for (const auto& outage : found.outages) {
    if (settle(id, place, *past, outage)) continue;
    unsettled_from = std::min(unsettled_from.value_or(timestamp::max()), outage.first.slot);
  }
  return unsettled_from;
}

bool outage_reconciler::settle(const monitor_id& id, const storage::journal_position& place,
                               const storage::recorded_past& past, const found_outage& outage) {
  using coverage = storage::recorded_past::coverage;
  record_late_outage body{
      id, place.epoch, outage.first, outage.last_slot, outage.ended_at, outage.failed_checks,
      {}, {}};
  const auto found = past.find(body);
  if (found.is == coverage::unwatched) return true;
  if (found.is == coverage::recorded) {
    // Only now, so that no heartbeat becomes `down` without a report of its outage.
    count_kept(place, outage.kept);
    // An outage that goes on may still get an end that lies before these failures.
    const bool is_final = found.slots.to != timestamp::max() || outage.is_partial ||
                          outage.first.slot <= found.slots.from;
    return is_final && outage.kept.empty();
  }
  if (found.is == coverage::missing) {
    if (outage.is_partial) return true;
    // Until it ends, it is the monitor's to propose.
    if (!outage.ended_at) return false;
    if (outage.is_contradicted) return true;
  }
  propose(std::move(body));
  return false;
}

void outage_reconciler::propose(record_late_outage body) {
  if (tally_->unanswered >= proposals_max) return;
  const auto now = parts_.time.now();
  body.incident = incident_id::make(now, parts_.random);
  body.update = incident_update_id::make(now, parts_.random);
  command change;
  change.request = request_id::make(now, parts_.random);
  change.actor.node = parts_.self;
  change.proposed_at = now;
  change.body = std::move(body);
  ++tally_->unanswered;
  parts_.control.propose(change, [counted = tally_](const command_result& answer) {
    ++(answer ? counted->committed : counted->failed);
    --counted->unanswered;
  });
}

void outage_reconciler::count_kept(const storage::journal_position& place,
                                   const std::vector<heartbeat>& kept) {
  if (rewritten_ >= rewritten_per_turn) return;
  std::vector<heartbeat> entry;
  for (const auto& beat : kept) {
    entry.push_back(beat);
    if (entry.size() == rewritten_per_entry) parts_.write({place, std::exchange(entry, {})});
  }
  if (!entry.empty()) parts_.write({place, std::move(entry)});
  rewritten_ += kept.size();
  tally_->counted_failures += kept.size();
}

void outage_reconciler::show(figure_list& out) const {
  out.add(*tally_);
}

const figure_rows<outage_reconciler::tally> outage_reconciler::tally::figures = {
    {&tally::watched, "statushive_late_outage_watches",
     "Monitors whose heartbeats are still to be compared with their committed history."},
    {&tally::unanswered, "statushive_late_outage_proposals_pending",
     "Proposals of late outages that wait for the cluster's answer."},
    {&tally::committed, "statushive_late_outage_proposals_total",
     "Outages that the heartbeats showed but the history lacked, wholly or in part. A proposal "
     "that failed is repeated.",
     "outcome", "committed"},
    {&tally::failed, "statushive_late_outage_proposals_total", "", "outcome", "failed"},
    {&tally::counted_failures, "statushive_kept_failures_counted_total",
     "Failures that nobody could confirm at first, and that were rewritten as down later."},
    {&tally::read_failures, "statushive_late_outage_read_failures_total",
     "Searches for late outages that could not read the disk and are repeated."},
};

}  // namespace statushive::actors
