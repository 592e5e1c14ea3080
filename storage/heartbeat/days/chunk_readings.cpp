#include "storage/heartbeat/days/chunk_readings.hpp"

#include <algorithm>
#include <utility>

#include "storage/heartbeat/days/day_walk.hpp"
#include "storage/heartbeat/days/hour_sums.hpp"

namespace statushive::storage {
namespace {

/// The longest that chunks are kept.
constexpr std::chrono::days chunks_kept{365};
/// Up to so many hours, response times are counted as exactly as asked.
constexpr uint32_t exact_hours_max = 48;
/// Clocks differ by less, or one of them was wrong.
constexpr std::chrono::minutes ahead_max{5};

bool is_shown(const heartbeat& beat, bool include_no_data) {
  return include_no_data || beat.result != check_result::no_data;
}

/// The last hour of a range of slots. REQUIRES: it is not empty
uint32_t last_hour_of(const slot_range& slots) {
  return hour_of(slots.to - std::chrono::milliseconds(1));
}

/// From the first hour of the first day of which roll-ups are kept.
hour_range kept_hours(hour_range hours, timestamp now) {
  const auto oldest = day_of_hour(hour_of(now - day_rollups_kept)) * hours_of_day;
  return {std::max(hours.first, oldest), hours.last};
}

/// Heartbeats in the form of chunks, the newest hour first.
template <class See>
void see_parts_backwards(const monitor_hours::parts& parts, monitor_number monitor, See see) {
  for (auto end = parts.size(); end > 0;) {
    auto begin = end;
    std::vector<std::vector<owned_heartbeat>> generations;
    while (begin > 0 && parts[begin - 1].chunk.hour == parts[end - 1].chunk.hour)
      --begin;
    for (auto i = begin; i < end; ++i) {
      auto beats = decode_chunk(monitor, parts[i].chunk.hour, parts[i].chunk.bytes);
      if (beats) generations.push_back(*std::move(beats));
    }
    auto beats = merged(std::move(generations));
    for (auto beat = beats.rbegin(); beat != beats.rend(); ++beat) {
      if (!see(beat->beat)) return;
    }
    end = begin;
  }
}

}  // namespace

timestamp chunk_readings::end_of_slots() const {
  return wall_ == nullptr ? timestamp::max() : wall_->now() + ahead_max;
}

std::optional<std::vector<heartbeat>> chunk_readings::recent(monitor_number monitor,
                                                             timestamp oldest, size_t limit,
                                                             bool include_no_data) const {
  std::vector<heartbeat> found;
  if (limit == 0) return found;
  const auto end = end_of_slots();
  // A second look, at all there is, where no_data made the first one too short.
  for (const auto size : {limit, SIZE_MAX}) {
    const auto seen = memory_.newest(monitor, size);
    if (!seen) return found;
    found.clear();
    bool is_past_oldest = false;
    see_parts_backwards(seen->parts, monitor, [&](heartbeat& beat) {
      is_past_oldest = beat.slot < oldest;
      if (is_past_oldest) return false;
      if (beat.slot < end && is_shown(beat, include_no_data)) found.push_back(std::move(beat));
      return found.size() < limit;
    });
    if (found.size() == limit || is_past_oldest) return found;
    if (size == SIZE_MAX && seen->complete_from <= hour_of(oldest)) return found;
  }
  return {};
}

result<bool> chunk_readings::look_up(monitor_number monitor) const {
  const auto seen = memory_.newest(monitor, 1);
  if (!seen || seen->complete_from == 0) return false;
  auto size = seen->complete_heartbeats;
  if (size >= monitor_hours::recent_min) return false;
  std::vector<hour_chunk> older;
  auto complete_from = seen->complete_from;
  // What is late counts when it is on the disk.
  auto stored = *seen;
  stored.parts.clear();
  day_walk walk(tables_, monitor, stored, stored_days::of(stored, shards_),
                {0, day_of_hour(complete_from - 1)}, damaged_);
  while (size < monitor_hours::recent_min) {
    const auto day = walk.next();
    if (!day) return day.failure();
    if (!*day) {
      complete_from = 0;
      break;
    }
    day_chunks chunks(monitor, **day);
    if (auto read = chunks.read(tables_, damaged_); !read) return read.failure();
    const auto hours = chunks.hours();
    for (auto hour = hours.rbegin(); hour != hours.rend() && size < monitor_hours::recent_min;
         ++hour) {
      if (hour->hour >= seen->complete_from) continue;
      const auto beats = chunks.merged_hour(*hour, damaged_);
      if (beats.empty()) continue;
      older.push_back(make_hour_chunk(hour->hour, beats));
      size += beats.size();
      complete_from = hour->hour;
    }
  }
  std::ranges::reverse(older);
  return memory_.adopt(monitor, *seen, std::move(older), complete_from);
}

std::optional<timestamp> chunk_readings::last_slot(monitor_number monitor) const {
  const auto known = memory_.last_slot(monitor);
  if (known.is_known) return known.value;
  if (!look_up(monitor)) return {};
  return memory_.last_slot(monitor).value;
}

std::optional<heartbeat> chunk_readings::latest_in_memory(monitor_number monitor) const {
  auto newest = memory_.newest_open(monitor);
  if (newest && newest->result != check_result::no_data) return newest;
  std::optional<heartbeat> found;
  for (const auto size : {size_t{1}, SIZE_MAX}) {
    const auto seen = memory_.newest(monitor, size);
    if (!seen) break;
    see_parts_backwards(seen->parts, monitor, [&](heartbeat& beat) {
      if (beat.result != check_result::no_data) found = std::move(beat);
      return !found;
    });
    if (found) break;
  }
  return found;
}

std::optional<heartbeat> chunk_readings::latest(monitor_number monitor) const {
  auto found = latest_of_all(monitor);
  const auto end = end_of_slots();
  if (!found || found->slot < end) return found;
  const window right{.slots = {.to = end}, .now = {}, .include_no_data = false};
  const auto before = newest(monitor, right, 1);
  if (!before || before->empty()) return {};
  return before->front();
}

std::optional<heartbeat> chunk_readings::latest_of_all(monitor_number monitor) const {
  if (auto found = latest_in_memory(monitor)) return found;
  if (const auto known = memory_.earlier(monitor); known.is_known) return known.value;
  const auto has_changed = look_up(monitor);
  if (!has_changed) return {};
  if (*has_changed) {
    if (auto found = latest_in_memory(monitor)) return found;
    if (const auto known = memory_.earlier(monitor); known.is_known) return known.value;
  }
  // A long row of no_data.
  const auto seen = memory_.newest(monitor, 1);
  if (!seen) return {};
  const window earlier{.slots = {.to = timestamp(std::chrono::hours(seen->complete_from))},
                       .now = {},
                       .include_no_data = false};
  auto found = newest(monitor, earlier, 1);
  if (!found) return {};
  auto latest = found->empty() ? std::nullopt : std::optional(std::move(found->front()));
  memory_.set_earlier(monitor, *seen, latest);
  return latest;
}

timestamp chunk_readings::window::from_of(const day_chunks::piece& of) const {
  if (!of.is_stored || !now) return slots.from;
  return std::max<timestamp>(slots.from, *now - days_of(of.kept));
}

bool chunk_readings::see_hour(const day_chunks& of, const day_chunks::hour_pieces& hour,
                              const window& shown, const beat_visitor& see) const {
  if (!hour.is_single()) {
    std::vector<std::vector<owned_heartbeat>> generations;
    for (const auto& piece : hour) {
      auto beats = decode_chunk(of.monitor(), piece.hour, piece.bytes);
      if (!beats) {
        ++damaged_;
        continue;
      }
      std::erase_if(*beats, [from = shown.from_of(piece)](const owned_heartbeat& one) {
        return one.beat.slot < from;
      });
      generations.push_back(*std::move(beats));
    }
    for (const auto& [beat, owner] : merged(std::move(generations))) {
      if (beat.slot >= shown.slots.to) break;
      if (is_shown(beat, shown.include_no_data) && !see(beat)) return false;
    }
    return true;
  }
  const auto& piece = *hour.first;
  chunk_reader reader(piece.hour, piece.bytes);
  // All of them before the first is shown: a chunk that is damaged at its end shows nothing.
  std::vector<chunk_reader::row> rows(reader.size());
  size_t size = 0;
  while (size < rows.size() && reader.next(rows[size]))
    ++size;
  if (reader.failure()) {
    ++damaged_;
    return true;
  }
  const auto from = shown.from_of(piece);
  heartbeat beat;
  const chunk_reader::outcome* what = nullptr;
  for (const auto& row : rows) {
    if (row.slot < from || row.slot >= shown.slots.to) continue;
    if (row.what != what) beat = heartbeat_of(of.monitor(), row);
    what = row.what;
    beat.slot = row.slot;
    beat.start_delay = std::chrono::milliseconds(row.start_delay_ms);
    beat.response_time = std::chrono::milliseconds(row.response_ms);
    reader.details().fill(static_cast<size_t>(&row - rows.data()), beat);
    if (is_shown(beat, shown.include_no_data) && !see(beat)) return false;
  }
  return true;
}

std::vector<heartbeat> chunk_readings::hour_backwards(const day_chunks& of,
                                                      const day_chunks::hour_pieces& hour,
                                                      const window& shown) const {
  std::vector<heartbeat> beats;
  see_hour(of, hour, shown, [&](const heartbeat& beat) {
    beats.push_back(beat);
    return true;
  });
  std::ranges::reverse(beats);
  return beats;
}

result<std::vector<heartbeat>> chunk_readings::newest(const question& asked, size_t limit) const {
  // So that the same question is answered from memory the next time.
  if (asked.slots.to == timestamp::max() && limit <= recent_max + 1) {
    if (auto looked = look_up(asked.monitor); !looked) return looked.failure();
  }
  return newest(asked.monitor,
                {.slots = {std::max<timestamp>(asked.slots.from, timestamp()),
                           std::min(asked.slots.to, end_of_slots())},
                 .now = asked.now,
                 .include_no_data = asked.include_no_data},
                limit);
}

result<std::vector<heartbeat>> chunk_readings::newest(monitor_number monitor, const window& shown,
                                                      size_t limit) const {
  std::vector<heartbeat> found;
  if (limit == 0 || shown.slots.from >= shown.slots.to) return found;
  const auto first = hour_of(shown.slots.from);
  const auto last = last_hour_of(shown.slots);
  const auto seen = memory_.unsealed(monitor, first, last);
  if (!seen) return found;
  const auto oldest = shown.now ? day_of_hour(hour_of(*shown.now - chunks_kept)) : 0;
  day_walk walk(tables_, monitor, *seen, stored_days::of(*seen, shards_).since(oldest),
                {day_of_hour(first), day_of_hour(last)}, damaged_);
  while (found.size() < limit) {
    const auto day = walk.next();
    if (!day) return day.failure();
    if (!*day) break;
    day_chunks chunks(monitor, **day);
    chunks.add(seen->parts);
    if (seen->is_stored && **day >= oldest) {
      if (auto read = chunks.read(tables_, damaged_); !read) return read.failure();
    }
    const auto hours = chunks.hours();
    for (auto hour = hours.rbegin(); hour != hours.rend() && found.size() < limit; ++hour) {
      for (auto& beat : hour_backwards(chunks, *hour, shown)) {
        if (found.size() < limit) found.push_back(std::move(beat));
      }
    }
  }
  return found;
}

result<void> chunk_readings::visit(const question& asked, const visitor& see) const {
  const window shown{.slots = {std::max<timestamp>(asked.slots.from, timestamp()), asked.slots.to},
                     .now = asked.now,
                     .include_no_data = asked.include_no_data};
  if (shown.slots.from >= shown.slots.to) return {};
  const auto first = hour_of(shown.slots.from);
  const auto last = last_hour_of(shown.slots);
  const auto seen = memory_.unsealed(asked.monitor, first, last);
  if (!seen) return {};
  const auto oldest = day_of_hour(hour_of(asked.now - chunks_kept));
  day_walk walk(tables_, asked.monitor, *seen, stored_days::of(*seen, shards_).since(oldest),
                {day_of_hour(first), day_of_hour(last)}, damaged_);
  std::vector<uint32_t> days;
  while (true) {
    const auto day = walk.next();
    if (!day) return day.failure();
    if (!*day) break;
    days.push_back(**day);
  }
  for (auto day = days.rbegin(); day != days.rend(); ++day) {
    day_chunks chunks(asked.monitor, *day);
    chunks.add(seen->parts);
    if (seen->is_stored && *day >= oldest) {
      if (auto read = chunks.read(tables_, damaged_); !read) return read;
    }
    for (const auto& hour : chunks.hours()) {
      if (!see_hour(chunks, hour, shown, see)) return {};
    }
  }
  return {};
}

result<rollup> chunk_readings::counts(monitor_number monitor, timestamp now,
                                      hour_range hours) const {
  return counts_of(monitor, kept_hours(hours, now));
}

result<rollup> chunk_readings::counts_of(monitor_number monitor, hour_range hours) const {
  rollup all;
  if (hours.first > hours.last) return all;
  const auto seen = memory_.unsealed(monitor, hours.first, hours.last);
  if (!seen) return all;
  const hour_sums sums(tables_, shards_, damaged_, monitor, *seen, hours);
  const auto add = [&all](uint32_t, const rollup& counts) { all.merge(counts); };
  if (auto done = sums.visit_unsealed(add); !done) return done.failure();
  // Only what no hour behind can add to is remembered.
  const bool is_open_ended = hours.last >= shards_.progress_of(seen->shard).open_hour;
  if (!is_open_ended || sums.has_late()) {
    if (auto done = sums.visit_sealed(add); !done) return done.failure();
    return all;
  }
  const auto sealed = sealed_sum(monitor, *seen, hours);
  if (!sealed) return sealed;
  all.merge(*sealed);
  return all;
}

result<rollup> chunk_readings::sealed_sum(monitor_number monitor,
                                          const heartbeat_memory::view& seen,
                                          hour_range hours) const {
  rollup all;
  const auto is_remembered = [&](uint32_t first) {
    const auto found = std::ranges::find(seen.sums, first, &monitor_hours::sum_from::first_hour);
    if (found != seen.sums.end()) all.merge(found->sum);
    return found != seen.sums.end();
  };
  if (is_remembered(hours.first)) return all;
  const auto read = [&](hour_range of) {
    return hour_sums(tables_, shards_, damaged_, monitor, seen, of)
        .visit_sealed([&all](uint32_t, const rollup& counts) { all.merge(counts); });
  };
  // The days that are not closed apart: their chunks take longer to read than all roll-ups.
  const auto open = std::max(hours.first, shards_.progress_of(seen.shard).open_day * hours_of_day);
  if (!is_remembered(open)) {
    if (auto done = read({open, hours.last}); !done) return done.failure();
  }
  memory_.remember_sum(monitor, seen, {open, all});
  if (hours.first == open) return all;
  if (auto done = read({hours.first, open - 1}); !done) return done.failure();
  memory_.remember_sum(monitor, seen, {hours.first, all});
  return all;
}

result<heartbeat_summary> chunk_readings::summary(monitor_number monitor, timestamp now,
                                                  timestamp since) const {
  const auto counted = counts(monitor, now, {hour_of(since), UINT32_MAX});
  if (!counted) return counted.failure();
  return heartbeat_summary{latest(monitor), *counted};
}

result<response_sketch> chunk_readings::responses(monitor_number monitor, timestamp now,
                                                  hour_range hours) const {
  const auto kept = kept_hours(hours, now);
  if (kept.first > kept.last) return response_sketch();
  const bool is_exact = kept.last - kept.first < exact_hours_max;
  const auto seen = memory_.unsealed(monitor, kept.first, kept.last);
  if (!seen) return response_sketch();
  const hour_sums sums(tables_, shards_, damaged_, monitor, *seen, kept);
  return sums.responses(is_exact ? hour_sums::exactness::hours : hour_sums::exactness::days);
}

result<std::vector<rollup>> chunk_readings::days(monitor_number monitor, timestamp now,
                                                 uint32_t first, uint32_t last) const {
  std::vector<rollup> found(size_t{last} - first + 1);
  const auto hours =
      kept_hours({first * hours_of_day, last * hours_of_day + hours_of_day - 1}, now);
  if (hours.first > hours.last) return found;
  // The day that is going on, which is asked for again and again, by what is remembered.
  const auto today = day_of_hour(hour_of(now));
  const bool has_today = first < today && last == today;
  const hour_range before{hours.first, has_today ? today * hours_of_day - 1 : hours.last};
  const auto seen = memory_.unsealed(monitor, before.first, before.last);
  if (!seen) return found;
  const hour_sums sums(tables_, shards_, damaged_, monitor, *seen, before);
  const auto add = [&](uint32_t hour, const rollup& counts) {
    found[day_of_hour(hour) - first].merge(counts);
  };
  if (auto done = sums.visit_sealed(add); !done) return done.failure();
  if (auto done = sums.visit_unsealed(add); !done) return done.failure();
  if (!has_today) return found;
  auto open = counts_of(monitor, {today * hours_of_day, hours.last});
  if (!open) return open.failure();
  found.back() = *open;
  return found;
}

result<std::vector<series_point>> chunk_readings::series(const question& asked,
                                                         std::chrono::seconds step) const {
  if (step >= std::chrono::days(1)) return series_of_days(asked, step);
  std::vector<series_point> points;
  stretch_counter counter;
  response_sketch responses;
  mean_timings timings;
  const auto end_point = [&] {
    if (points.empty()) return;
    points.back().counts = std::exchange(counter, {}).counts();
    points.back().percentiles = std::exchange(responses, {}).percentiles();
    points.back().timings = std::exchange(timings, {}).value();
  };
  auto visited = visit(asked, [&](const heartbeat& beat) {
    const auto from = beat.slot - (beat.slot - asked.slots.from) % step;
    if (points.empty() || points.back().from != from) {
      end_point();
      points.push_back({from, {}});
    }
    counter.add(beat);
    if (beat.result == check_result::up || beat.result == check_result::degraded) {
      responses.add(static_cast<uint32_t>(beat.response_time.count()));
      timings.add(beat.timings);
    }
    return true;
  });
  if (!visited) return visited.failure();
  end_point();
  return points;
}

result<std::vector<series_point>> chunk_readings::series_of_days(const question& asked,
                                                                 std::chrono::seconds step) const {
  std::vector<series_point> points;
  if (asked.slots.from >= asked.slots.to) return points;
  const auto hours = kept_hours({hour_of(asked.slots.from), last_hour_of(asked.slots)}, asked.now);
  if (hours.first > hours.last) return points;
  const auto seen = memory_.unsealed(asked.monitor, hours.first, hours.last);
  if (!seen) return points;
  std::map<timestamp, rollup> found;
  const auto add = [&](uint32_t hour, const rollup& counts) {
    const timestamp at = timestamp(std::chrono::hours(hour));
    auto shown = counts;
    if (!asked.include_no_data) shown.no_data = 0;
    if (shown.heartbeats() > 0) found[at - (at - asked.slots.from) % step].merge(shown);
  };
  const hour_sums sums(tables_, shards_, damaged_, asked.monitor, *seen, hours);
  if (auto done = sums.visit_sealed(add); !done) return done.failure();
  if (auto done = sums.visit_unsealed(add); !done) return done.failure();
  for (const auto& [from, counts] : found) {
    const hour_range own{std::max(hours.first, hour_of(from)),
                         std::min(hours.last, hour_of(from + step) - 1)};
    const auto responses = hour_sums(tables_, shards_, damaged_, asked.monitor, *seen, own)
                               .responses(hour_sums::exactness::days);
    if (!responses) return responses.failure();
    points.push_back({from, counts, responses->percentiles()});
  }
  return points;
}

}  // namespace statushive::storage
