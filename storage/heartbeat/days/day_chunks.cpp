#include "storage/heartbeat/days/day_chunks.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace statushive::storage {
namespace {

/// The disk before memory, and each in the order in which it came.
auto order_of(const day_chunks::piece& piece) {
  return std::tuple(piece.hour, !piece.is_stored, piece.generation, piece.kept);
}

bool is_at(const day_chunks::piece& piece, uint32_t hour, history_class kept, uint8_t generation) {
  return piece.is_stored && piece.hour == hour && piece.kept == kept &&
         piece.generation == generation;
}

}  // namespace

result<void> day_chunks::read(const heartbeat_tables& tables, std::atomic<uint64_t>& damaged) {
  const auto read = tables.visit_chunks(
      monitor_, day_,
      [this](history_class kept, const chunk_place& place, std::string_view bytes) -> result<bool> {
        insert({.hour = day_ * hours_of_day + place.hour,
                .is_stored = true,
                .generation = place.generation,
                .kept = kept,
                .bytes = std::string(bytes)});
        return true;
      });
  if (read) return {};
  if (read.failure().code() != errc::corruption) return read;
  ++damaged;
  is_unread_ = true;
  std::erase_if(pieces_, [](const piece& one) { return one.is_stored; });
  return {};
}

void day_chunks::add(const monitor_hours::parts& parts) {
  for (const auto& part : parts) {
    if (day_of_hour(part.chunk.hour) != day_) continue;
    insert({.hour = part.chunk.hour,
            .is_late = part.from == monitor_hours::origin::late,
            .bytes = part.chunk.bytes});
  }
}

void day_chunks::insert(piece added) {
  const auto order = order_of(added);
  auto at = pieces_.end();
  while (at != pieces_.begin() && order < order_of(*std::prev(at)))
    --at;
  pieces_.insert(at, std::move(added));
}

void day_chunks::put(piece written) {
  erase(written.hour, written.kept, written.generation);
  insert(std::move(written));
}

void day_chunks::erase(uint32_t hour, history_class kept, uint8_t generation) {
  std::erase_if(pieces_, [&](const piece& one) { return is_at(one, hour, kept, generation); });
}

std::vector<day_chunks::hour_pieces> day_chunks::hours() const {
  std::vector<hour_pieces> found;
  for (const auto& one : pieces_) {
    if (found.empty() || found.back().hour != one.hour) found.push_back({one.hour, &one, &one});
    ++found.back().last;
  }
  return found;
}

std::vector<owned_heartbeat> day_chunks::merged_hour(const hour_pieces& of,
                                                     std::atomic<uint64_t>& damaged) const {
  std::vector<std::vector<owned_heartbeat>> generations;
  for (const auto& one : of) {
    auto beats = decode_chunk(monitor_, one.hour, one.bytes);
    if (beats) {
      generations.push_back(*std::move(beats));
    } else {
      ++damaged;
    }
  }
  if (generations.size() == 1) return std::move(generations.front());
  auto beats = merged(std::move(generations));
  // More than is ever written of an hour: whoever makes one chunk of them counts on its bound.
  if (beats.size() > chunk_heartbeats_max) {
    ++damaged;
    beats.erase(beats.begin() + chunk_heartbeats_max, beats.end());
  }
  return beats;
}

rollup day_chunks::rollup_of(const hour_pieces& of, std::atomic<uint64_t>& damaged) const {
  if (of.is_single()) {
    rollup counts;
    if (!add_chunk(counts, of.hour, of.first->bytes)) ++damaged;
    return counts;
  }
  stretch_counter counter;
  for (const auto& one : merged_hour(of, damaged))
    counter.add(one.beat);
  return counter.counts();
}

std::vector<owned_heartbeat> day_chunks::heartbeats(std::atomic<uint64_t>& damaged) const {
  std::vector<owned_heartbeat> all;
  for (const auto& hour : hours()) {
    auto beats = merged_hour(hour, damaged);
    all.insert(all.end(), std::make_move_iterator(beats.begin()),
               std::make_move_iterator(beats.end()));
  }
  return all;
}

}  // namespace statushive::storage
