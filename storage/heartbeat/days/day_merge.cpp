#include "storage/heartbeat/days/day_merge.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace statushive::storage {
namespace {

/// Of two of the same slot and epoch, the later attempt; the rest only makes it the same one
/// everywhere.
auto rank_of(const owned_heartbeat& one) {
  const auto& beat = one.beat;
  return std::tuple(one.owner, beat.attempt, beat.result, beat.reason, beat.start_delay,
                    beat.response_time, beat.status_code, beat.node,
                    std::string_view(beat.message));
}

/// How much of a day a roll-up was made of.
uint64_t weight_of(const std::optional<day_rollup>& row) {
  return row ? row->total().heartbeats() : 0;
}

}  // namespace

std::vector<owned_heartbeat> union_of(const std::vector<owned_heartbeat>& one,
                                      const std::vector<owned_heartbeat>& other) {
  std::vector<owned_heartbeat> all;
  all.reserve(std::max(one.size(), other.size()));
  auto a = one.begin();
  auto b = other.begin();
  while ((a != one.end() || b != other.end()) && all.size() < chunk_heartbeats_max) {
    if (b == other.end() || (a != one.end() && a->beat.slot < b->beat.slot)) {
      all.push_back(*a++);
    } else if (a == one.end() || b->beat.slot < a->beat.slot) {
      all.push_back(*b++);
    } else {
      all.push_back(rank_of(*a) < rank_of(*b) ? *b : *a);
      ++a;
      ++b;
    }
  }
  return all;
}

result<void> day_merge::add(const monitor_day& theirs) {
  const auto monitor = theirs.monitor;
  if (table_->is_deleted(monitor)) return {};
  if (!table_->class_at(monitor, day_ * hours_of_day)) {
    return error(errc::unavailable, "monitor_unknown",
                 "heartbeats came of a monitor that this node does not know yet");
  }
  const auto hours = hours_of(theirs);
  if (!hours) return hours.failure();
  day_chunks ours(monitor, day_);
  std::atomic<uint64_t> damaged{0};
  if (auto read = ours.read(tables_, damaged); !read) return read;
  counters_.damaged += damaged;
  // What cannot be read is not to be written over.
  if (ours.is_unread()) return {};
  bool has_changed = false;
  for (const auto& hour : *hours)
    has_changed = merge_hour(ours, hour) || has_changed;
  const auto has_rollup = merge_rollup(ours, theirs, has_changed);
  if (!has_rollup) return has_rollup.failure();
  if (!has_changed && !*has_rollup) return {};
  changed_.push_back(monitor);
  ++outcome_.monitors;
  return {};
}

result<std::vector<day_merge::their_hour>> day_merge::hours_of(const monitor_day& theirs) const {
  std::map<uint32_t, their_hour> hours;
  for (const auto& one : theirs.chunks) {
    const auto hour = day_ * hours_of_day + one.hour;
    // The journal has it.
    if (hour >= sealed_.open_hour) continue;
    auto beats = decode_chunk(theirs.monitor, hour, one.bytes);
    if (!beats || beats->empty()) return invalid_page("has a chunk that does not decode");
    auto& of = hours[hour];
    of.hour = hour;
    of.beats = of.chunks.empty() ? *std::move(beats) : union_of(of.beats, *beats);
    of.chunks.push_back(&one);
  }
  std::vector<their_hour> found;
  for (auto& [hour, of] : hours)
    found.push_back(std::move(of));
  return found;
}

/// False when nothing of it is new.
bool day_merge::merge_hour(day_chunks& ours, const their_hour& theirs) {
  const auto present = ours.hours();
  const auto found = std::ranges::find(present, theirs.hour, &day_chunks::hour_pieces::hour);
  if (found == present.end()) {
    take_hour(ours, theirs);
    outcome_.heartbeats += theirs.beats.size();
    return true;
  }
  std::atomic<uint64_t> damaged{0};
  const auto beats = ours.merged_hour(*found, damaged);
  const auto whole = union_of(beats, theirs.beats);
  if (whole == beats) return false;
  size_t news = 0;
  auto at = beats.begin();
  for (const auto& one : whole) {
    while (at != beats.end() && at->beat.slot < one.beat.slot)
      ++at;
    if (at == beats.end() || *at != one) ++news;
  }
  outcome_.heartbeats += news;
  replace_hour(ours, *found, whole);
  return true;
}

void day_merge::take_hour(day_chunks& ours, const their_hour& theirs) {
  for (const auto* one : theirs.chunks)
    put(ours, theirs.hour, one->kept, one->generation, std::string(one->bytes));
}

void day_merge::replace_hour(day_chunks& ours, const day_chunks::hour_pieces& old,
                             const owned_heartbeats& whole) {
  const auto hour = old.hour;
  const auto kept = table_->class_at(ours.monitor(), hour).value_or(old.first->kept);
  std::vector<std::pair<history_class, uint8_t>> erased;
  for (const auto& piece : old) {
    if (piece.kept != kept || piece.generation != 0)
      erased.emplace_back(piece.kept, piece.generation);
  }
  for (const auto& [of_class, generation] : erased) {
    ours.erase(hour, of_class, generation);
    changes_.erased_chunks.emplace_back(
        of_class,
        chunk_place{day_, ours.monitor(), static_cast<uint8_t>(hour % hours_of_day), generation});
  }
  put(ours, hour, kept, 0, make_hour_chunk(hour, whole).bytes);
}

void day_merge::put(day_chunks& ours, uint32_t hour, history_class kept, uint8_t generation,
                    std::string bytes) {
  ours.put(
      {.hour = hour, .is_stored = true, .generation = generation, .kept = kept, .bytes = bytes});
  changes_.chunks.push_back(
      {kept,
       {day_, ours.monitor(), static_cast<uint8_t>(hour % hours_of_day), generation},
       std::move(bytes)});
}

/// Where all heartbeats of the day are kept, its roll-up is made of them. Where some have expired,
/// the roll-up that was made of more is better, and may be all that there is. False when the one
/// that is here stays.
result<bool> day_merge::merge_rollup(const day_chunks& ours, const monitor_day& theirs,
                                     bool has_changed) {
  if (day_ >= sealed_.open_day) return false;
  std::optional<day_rollup> known;
  const auto read = tables_.visit_days(ours.monitor(), day_, day_,
                                       [&](uint32_t, std::string_view bytes) -> result<bool> {
                                         if (auto row = decode_day_rollup(bytes))
                                           known = *std::move(row);
                                         return true;
                                       });
  if (!read && read.failure().code() != errc::corruption) return read.failure();
  auto best = known;
  if (!theirs.rollup.empty()) {
    auto row = decode_day_rollup(theirs.rollup);
    if (!row) return invalid_page("has a day's roll-up that does not decode");
    const auto weight = row->total().heartbeats();
    const bool is_other = ours.is_empty() && known && weight == weight_of(known);
    if (weight > weight_of(known) || (is_other && row->digest > known->digest))
      best = *std::move(row);
  }
  if (has_changed || best != known) {
    std::atomic<uint64_t> damaged{0};
    const auto beats = ours.heartbeats(damaged);
    if (!beats.empty() && damaged == 0) {
      if (auto made = day_rollup_of(day_, beats); made.total().heartbeats() >= weight_of(best))
        best = std::move(made);
    }
  }
  if (!best || best == known) return false;
  changes_.days.push_back({ours.monitor(), day_, encode_day_rollup(*best, table_->newest_row())});
  return true;
}

}  // namespace statushive::storage
