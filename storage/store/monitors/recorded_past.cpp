#include "storage/store/monitors/recorded_past.hpp"

#include <algorithm>
#include <chrono>

#include "storage/store/monitors/late_outage_rows.hpp"
#include "storage/store/monitors/transition_store.hpp"

namespace statushive::storage {
namespace {

constexpr std::chrono::milliseconds tick{1};
/// Enough for nearly every monitor, so that the whole history is rarely read.
constexpr size_t few_transitions = 8;

/// A transition that had to be proposed again names a later slot than the one that first showed it.
timestamp start_of(const transition_record& change) {
  return std::min(change.slot.value_or(change.at), change.at);
}

result<std::vector<transition_record>> transitions_since(const table_reader& rows,
                                                         monitor_number monitor, timestamp since) {
  auto latest = transitions_of(rows, monitor, few_transitions);
  if (!latest || latest->size() < few_transitions || latest->back().at < since) return latest;
  return transitions_of(rows, monitor, transitions_per_monitor_max);
}

}  // namespace

result<recorded_past> recorded_past::read(const table_reader& rows, const monitor& subject,
                                          timestamp since) {
  const auto changes = transitions_since(rows, subject.number, since);
  if (!changes) return changes.failure();
  const auto late = late_outages_of(rows, subject.number);
  if (!late) return late.failure();

  recorded_past past;
  // The first check belongs to the slot in which the monitor was created.
  past.known_from_ = subject.created_at - subject.spec.interval;
  if (!changes->empty() && changes->back().version > 2)
    past.known_from_ = start_of(changes->back());
  if (late->size() >= late_outages_per_monitor_max)
    past.known_from_ = std::max(past.known_from_, late->back().first.slot);

  auto end = timestamp::max();
  for (const auto& change : *changes) {
    const auto start = start_of(change);
    if (change.to == monitor_state::down) {
      // The end may name the same slot as the start, if that slot was checked twice.
      const auto shown_by = change.slot.value_or(start);
      past.outages_.push_back({{start, std::max(end, shown_by + tick)}, change.at});
    } else if (change.to == monitor_state::paused || change.to == monitor_state::maintenance) {
      past.pauses_.push_back({start, end});
    }
    end = start;
  }
  for (const auto& one : *late) {
    past.outages_.push_back(
        {{one.first.slot, std::max(one.ended_at, one.last_slot + tick)}, one.began_at()});
  }
  return past;
}

recorded_past::finding recorded_past::find(const record_late_outage& run) const {
  const auto first_slot = run.first.slot;
  if (first_slot < known_from_) return {};
  const outage* earliest = nullptr;
  for (const auto& one : outages_) {
    if (first_slot >= one.slots.to || run.last_slot < one.slots.from) continue;
    if (earliest == nullptr || one.slots.from < earliest->slots.from) earliest = &one;
  }
  const auto began_at = run.first.checked_at();
  const auto lacking_until =
      earliest != nullptr ? earliest->began_at : run.ended_at.value_or(run.last_slot);
  const bool was_paused = std::ranges::any_of(pauses_, [&](const span& pause) {
    return began_at < pause.to && lacking_until > pause.from;
  });
  if (earliest == nullptr) return {was_paused ? coverage::unwatched : coverage::missing, {}, {}};
  const bool is_earlier =
      !was_paused && first_slot < earliest->slots.from && began_at < earliest->began_at;
  return {is_earlier ? coverage::starts_later : coverage::recorded, earliest->slots,
          earliest->began_at};
}

}  // namespace statushive::storage
