#include "actors/outage/outage_finder.hpp"

#include <algorithm>
#include <utility>

namespace statushive::actors {
namespace {

/// Covers the wait for the lease and the second look.
constexpr std::chrono::seconds confirmation_slack{10};

}  // namespace

outage_finder::outage_finder(const monitor_spec& spec, timestamp from,
                             std::vector<storage::recorded_past::span> pauses)
    : interval_(spec.interval),
      reach_(reach_of(spec)),
      recover_after_(spec.recover_after),
      is_push_(spec.type == monitor_type::push),
      asks_witnesses_(spec.confirmations > 0),
      from_(from),
      pauses_(std::move(pauses)) {}

std::chrono::milliseconds outage_finder::reach_of(const monitor_spec& spec) {
  const auto retrying = (retry_interval_of(spec) + spec.timeout) * int{spec.retries};
  return spec.interval + retrying + 3 * spec.timeout + confirmation_slack;
}

void outage_finder::add(const heartbeat& beat) {
  const sighting seen{evidence_of(beat), beat.node, beat.slot, beat.checked_at()};
  if (seen.evidence == outage_evidence::none) return;
  for (const auto& pause : pauses_) {
    if (seen.at < pause.from || previous_.at >= pause.to) continue;
    kept_.reset();
    open_.reset();
    previous_ = {};
    if (seen.at < pause.to) return;
  }
  if (beat.slot >= from_) {
    if (seen.evidence == outage_evidence::kept_failure) {
      const auto counted = as_counted_failure(beat);
      extend(kept_, counted, seen);
      if (kept_->outage.kept.size() < kept_max) kept_->outage.kept.push_back(counted);
    } else if (seen.evidence == outage_evidence::failure) {
      decide_kept(seen);
      extend(open_, beat, seen);
      successes_ = 0;
    } else {
      decide_kept(seen);
      add_success(seen);
    }
  }
  previous_ = seen;
}

void outage_finder::extend(std::optional<run>& failures, const heartbeat& failed,
                           const sighting& seen) const {
  if (!failures) {
    failures = run();
    failures->before = previous_;
    failures->outage.first = failed;
    failures->outage.is_partial =
        previous_.slot < from_ && (previous_.evidence == outage_evidence::failure ||
                                   previous_.evidence == outage_evidence::kept_failure);
  }
  failures->last = seen;
  failures->outage.last_slot = seen.slot;
  failures->outage.failed_checks += failed.attempt;
  failures->is_of_one_node &= seen.node == failures->outage.first.node;
  failures->has_targets_answer |= is_targets_answer(failed.reason);
}

void outage_finder::decide_kept(const sighting& next) {
  auto kept = std::exchange(kept_, std::nullopt);
  if (!kept) return;
  if (next.evidence == outage_evidence::success &&
      (is_contradicted_before(*kept) || is_contradicted_after(*kept, next))) {
    return;
  }
  successes_ = 0;
  if (!open_) {
    open_ = std::move(kept);
    return;
  }
  open_->last = kept->last;
  open_->has_targets_answer = true;
  open_->is_of_one_node &=
      kept->is_of_one_node && kept->outage.first.node == open_->outage.first.node;
  auto& outage = open_->outage;
  outage.last_slot = kept->outage.last_slot;
  outage.failed_checks += kept->outage.failed_checks;
  for (auto& beat : kept->outage.kept) {
    if (outage.kept.size() < kept_max) outage.kept.push_back(std::move(beat));
  }
}

void outage_finder::add_success(const sighting& seen) {
  if (!open_) return;
  auto& outage = open_->outage;
  if (successes_ == 0) outage.is_contradicted = is_contradicted(*open_, seen);
  if (++successes_ < recover_after_) return;
  outage.ended_at = std::max(seen.at, outage.first.checked_at());
  found_.push_back(std::move(outage));
  open_.reset();
}

bool outage_finder::is_contradicted_before(const run& failures) const {
  const auto& first = failures.outage.first;
  return failures.before.evidence == outage_evidence::success &&
         failures.before.node != first.node && first.slot - failures.before.slot <= interval_;
}

/// A new owner's heartbeats replace the former owner's in the same slots. So a success right after
/// a node's last visible failure may well stand in the place of another failure.
bool outage_finder::is_contradicted_after(const run& failures, const sighting& next) const {
  return next.node != failures.last.node && next.at - failures.last.at <= reach_;
}

/// For heartbeats that are `down`. Most were confirmed, and then they count whoever looks next.
bool outage_finder::is_contradicted(const run& failures, const sighting& next) const {
  if (is_push_ || !failures.is_of_one_node || !is_contradicted_after(failures, next)) return false;
  if (failures.has_targets_answer) {
    return is_contradicted_before(failures) && next.slot - failures.before.slot <= interval_;
  }
  // A former owner that is cut off confirms nothing while it believes the monitor to be down. Its
  // failures show in the slots that the new owner left out.
  return !asks_witnesses_ || is_contradicted_before(failures);
}

outage_finder::findings outage_finder::finish() {
  if (open_) found_.push_back(std::move(open_->outage));
  open_.reset();
  findings all{std::move(found_), {}};
  if (kept_) all.undecided_from = kept_->outage.first.slot;
  return all;
}

}  // namespace statushive::actors
