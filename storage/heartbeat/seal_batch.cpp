#include "storage/heartbeat/seal_batch.hpp"

#include <algorithm>
#include <map>

namespace statushive::storage {
namespace {

timestamp start_of_hour(uint32_t hour) {
  return timestamp(std::chrono::hours(hour));
}

/// Of a day whose chunks cannot be read: behind the ordinary ones, and another each hour, so that
/// it replaces nothing that may be there.
uint8_t blind_generation(uint32_t open_hour) {
  constexpr uint32_t first = 8;
  return static_cast<uint8_t>(first + open_hour % (UINT8_MAX - first));
}

}  // namespace

bool is_kept_whole(const retention_table& table, monitor_number monitor, uint32_t day,
                   timestamp now) {
  const auto first = day * hours_of_day;
  if (table.cut_before(monitor) > start_of_hour(first)) return false;
  for (auto hour = first; hour < first + hours_of_day; ++hour) {
    const auto kept = table.class_at(monitor, hour);
    if (!kept || start_of_hour(hour + 1) + days_of(*kept) <= now) return false;
  }
  return true;
}

result<bool> seal_batch::add(monitor_number monitor) {
  const auto& before = order_.before;
  const bool was_stored = memory_.is_stored(monitor);
  std::map<uint32_t, hours> days;
  for (auto& one : memory_.begin_seal(monitor, order_.after.open_hour))
    days[day_of_hour(one.chunk.hour)].push_back(std::move(one));
  const bool has_taken = !days.empty();
  // On the disk there is nothing of the hours that were open, so nothing of days behind them.
  if (was_stored && before.open_hour > 0) {
    const auto last = std::min(day_of_hour(before.open_hour - 1) + 1, order_.after.open_day);
    for (auto day = before.open_day; day < last; ++day)
      days.try_emplace(day);
  }
  written_monitor of{monitor, {}};
  for (const auto& [day, taken] : days) {
    if (auto done = seal_day(of, day, taken); !done) return done.failure();
  }
  if (has_taken) monitors_.push_back(std::move(of));
  if (monitors_.size() >= order_.monitors_at_once || bytes_ >= bytes_max) {
    if (auto done = write(heartbeat_tables::durability::written); !done) return done.failure();
  }
  return was_stored || has_taken;
}

result<void> seal_batch::seal_day(written_monitor& of, uint32_t day, const hours& taken) {
  const bool has_late = std::ranges::any_of(taken, &monitor_hours::sealing::is_late);
  const bool is_closed = day < order_.before.open_day;
  const bool is_closing = !is_closed && day < order_.after.open_day;
  const auto damaged_before = damaged_.load();
  day_chunks chunks(of.monitor, day);
  if (has_late || (is_closing && memory_.is_stored(of.monitor))) {
    if (auto read = chunks.read(tables_, damaged_); !read) return read;
  }
  const auto can_change = is_closed && has_late ? can_change_rollup(chunks) : true;
  if (!can_change) return can_change.failure();
  bool has_changed = false;
  for (const auto& one : taken) {
    const auto kept = order_.table->class_at(of.monitor, one.chunk.hour);
    if (!kept) continue;
    if (!one.is_late) {
      seal_open(chunks, one.chunk, *kept);
    } else if (*can_change) {
      has_changed = seal_late(chunks, one.chunk, *kept) || has_changed;
    } else {
      counters_.refused += one.chunk.size;
    }
  }
  // A roll-up that was made of everything is better than one without what is damaged now.
  const bool is_whole = damaged_ == damaged_before;
  if (is_closing || (is_closed && has_changed && is_whole)) put_rollup(chunks);
  if (!chunks.is_unread()) note_sealed(of, chunks, taken);
  return {};
}

/// False where some of a closed day is gone, or is to go: its roll-up could not be made anew. By
/// the roll-up that is there too, for what went when the clock was ahead.
result<bool> seal_batch::can_change_rollup(const day_chunks& chunks) {
  if (!is_kept_whole(*order_.table, chunks.monitor(), chunks.day(), order_.now)) return false;
  const auto damaged_before = damaged_.load();
  const auto beats = chunks.heartbeats(damaged_);
  // It stays as it is then.
  if (chunks.is_unread() || damaged_ != damaged_before) return true;
  bool is_same = true;
  const auto read = tables_.visit_days(chunks.monitor(), chunks.day(), chunks.day(),
                                       [&](uint32_t day, std::string_view bytes) -> result<bool> {
                                         const auto row = decode_day_rollup(bytes);
                                         is_same = !row || *row == day_rollup_of(day, beats);
                                         return true;
                                       });
  if (!read && read.failure().code() != errc::corruption) return read.failure();
  return is_same;
}

void seal_batch::note_sealed(written_monitor& of, const day_chunks& chunks, const hours& taken) {
  for (const auto& hour : chunks.hours()) {
    const auto found = std::ranges::find(
        taken, hour.hour, [](const monitor_hours::sealing& one) { return one.chunk.hour; });
    if (found == taken.end()) continue;
    if (!found->is_late && hour.is_single()) {
      of.sealed.push_back(found->chunk);
      continue;
    }
    const auto beats = chunks.merged_hour(hour, damaged_);
    if (!beats.empty()) of.sealed.push_back(make_hour_chunk(hour.hour, beats));
  }
}

void seal_batch::seal_open(day_chunks& chunks, const hour_chunk& taken, history_class kept) {
  put(chunks, taken, kept, 0);
  outcome_.heartbeats += taken.size;
}

bool seal_batch::seal_late(day_chunks& chunks, const hour_chunk& taken, history_class kept) {
  const auto late = decode_chunk(chunks.monitor(), taken.hour, taken.bytes);
  // The bytes were made in memory.
  if (!late) return false;
  const auto present_hours = chunks.hours();
  const auto found = std::ranges::find(present_hours, taken.hour, &day_chunks::hour_pieces::hour);
  if (found == present_hours.end()) {
    put(chunks, taken, kept, chunks.is_unread() ? blind_generation(order_.after.open_hour) : 0);
    outcome_.late_heartbeats += taken.size;
    return true;
  }
  const auto damaged_before = damaged_.load();
  auto present = chunks.merged_hour(*found, damaged_);
  const bool is_whole = damaged_ == damaged_before;
  auto news = news_of(*late, present);
  if (news.empty()) return false;
  const auto generation =
      std::ranges::max_element(*found, {}, &day_chunks::piece::generation)->generation;
  const auto generations = static_cast<size_t>(found->last - found->first);
  if (generation == UINT8_MAX && !is_whole) {
    counters_.refused += news.size();
    return false;
  }
  outcome_.late_heartbeats += news.size();
  if (is_whole && (generations + 1 >= generations_max || generation == UINT8_MAX)) {
    std::vector<std::vector<owned_heartbeat>> both;
    both.push_back(std::move(present));
    both.push_back(std::move(news));
    replace_hour(chunks, *found, merged(std::move(both)), kept);
    return true;
  }
  put(chunks, make_hour_chunk(taken.hour, news), kept, static_cast<uint8_t>(generation + 1));
  return true;
}

std::vector<owned_heartbeat> seal_batch::news_of(const std::vector<owned_heartbeat>& late,
                                                 const std::vector<owned_heartbeat>& present) {
  std::vector<owned_heartbeat> news;
  auto size = present.size();
  for (const auto& one : late) {
    const auto slot_of = [](const owned_heartbeat& of) { return of.beat.slot; };
    const auto at = std::ranges::lower_bound(present, one.beat.slot, {}, slot_of);
    if (at == present.end() || at->beat.slot != one.beat.slot) {
      if (size == chunk_heartbeats_max) {
        ++counters_.refused;
        continue;
      }
      ++size;
    } else {
      ++counters_.duplicates;
      if (one.owner < at->owner || one == *at) continue;
    }
    news.push_back(one);
  }
  return news;
}

void seal_batch::replace_hour(day_chunks& chunks, const day_chunks::hour_pieces& old,
                              const std::vector<owned_heartbeat>& whole, history_class kept) {
  std::vector<std::pair<history_class, uint8_t>> erased;
  for (const auto& piece : old) {
    if (piece.kept != kept || piece.generation != 0)
      erased.emplace_back(piece.kept, piece.generation);
  }
  const auto hour = old.hour;
  for (const auto& [of_class, generation] : erased) {
    chunks.erase(hour, of_class, generation);
    changes_.erased_chunks.emplace_back(
        of_class, chunk_place{chunks.day(), chunks.monitor(),
                              static_cast<uint8_t>(hour % hours_of_day), generation});
  }
  put(chunks, make_hour_chunk(hour, whole), kept, 0);
}

void seal_batch::put(day_chunks& chunks, const hour_chunk& chunk, history_class kept,
                     uint8_t generation) {
  chunks.put({.hour = chunk.hour,
              .is_stored = true,
              .generation = generation,
              .kept = kept,
              .bytes = chunk.bytes});
  bytes_ += chunk.bytes.size();
  outcome_.bytes += chunk.bytes.size();
  ++outcome_.chunks;
  changes_.chunks.push_back({kept,
                             {chunks.day(), chunks.monitor(),
                              static_cast<uint8_t>(chunk.hour % hours_of_day), generation},
                             chunk.bytes});
}

void seal_batch::put_rollup(const day_chunks& chunks) {
  const auto beats = chunks.heartbeats(damaged_);
  if (beats.empty()) return;
  auto bytes = encode_day_rollup(day_rollup_of(chunks.day(), beats), order_.table->newest_row());
  bytes_ += bytes.size();
  outcome_.bytes += bytes.size();
  ++outcome_.days;
  days_.insert(chunks.day());
  changes_.days.push_back({chunks.monitor(), chunks.day(), std::move(bytes)});
}

result<void> seal_batch::write(heartbeat_tables::durability wanted) {
  if (auto done = tables_.write(changes_, wanted); !done) return done;
  for (auto& [monitor, sealed] : monitors_)
    memory_.finish_seal(monitor, std::move(sealed));
  monitors_.clear();
  changes_ = {};
  bytes_ = 0;
  counters_.damaged += damaged_.exchange(0);
  return {};
}

result<void> seal_batch::finish(std::vector<heartbeat_tables::row> meta) {
  changes_.meta = std::move(meta);
  return write(heartbeat_tables::durability::synced);
}

}  // namespace statushive::storage
