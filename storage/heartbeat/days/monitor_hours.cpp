#include "storage/heartbeat/days/monitor_hours.hpp"

#include <algorithm>
#include <cassert>
#include <utility>

namespace statushive::storage {
namespace {

std::vector<owned_heartbeat> decoded(monitor_number monitor, const hour_chunk& chunk) {
  auto beats = decode_chunk(monitor, chunk.hour, chunk.bytes);
  // The bytes were made here.
  assert(beats.has_value());
  return beats ? *std::move(beats) : std::vector<owned_heartbeat>();
}

enum class placing : uint8_t { added, replaced, ignored, refused };

/// Puts the heartbeat where its slot belongs.
placing place(std::vector<owned_heartbeat>& beats, const heartbeat& beat, epoch owner) {
  const auto at = std::ranges::lower_bound(
      beats, beat.slot, {}, [](const owned_heartbeat& one) { return one.beat.slot; });
  if (at != beats.end() && at->beat.slot == beat.slot) {
    if (owner < at->owner) return placing::ignored;
    *at = {beat, owner};
    return placing::replaced;
  }
  if (beats.size() >= chunk_heartbeats_max) return placing::refused;
  beats.insert(at, {beat, owner});
  return placing::added;
}

monitor_hours::insertion insertion_of(placing done, bool is_late) {
  return {.is_late = is_late,
          .is_duplicate = done == placing::replaced || done == placing::ignored,
          .is_refused = done == placing::refused};
}

constexpr auto hour_of_held = [](const auto& held) { return held.chunk.hour; };

}  // namespace

hour_chunk make_hour_chunk(uint32_t hour, const std::vector<owned_heartbeat>& heartbeats) {
  return {hour, static_cast<uint32_t>(heartbeats.size()), heartbeats.back().beat.slot,
          encode_chunk(hour, heartbeats)};
}

bool add_chunk(rollup& to, uint32_t hour, std::string_view bytes) {
  chunk_reader reader(hour, bytes);
  stretch_counter counter;
  for (chunk_reader::row row; reader.next(row);)
    counter.add(row.slot, row.what->result, row.response_ms);
  if (reader.failure()) return false;
  to.merge(counter.counts());
  return true;
}

hour_chunk monitor_hours::growing_hour::chunk() const {
  auto whole = encoder;
  whole.append(last.beat, last.owner);
  return {whole.hour(), static_cast<uint32_t>(whole.size()), last.beat.slot, whole.bytes()};
}

size_t monitor_hours::heap_bytes_of(const hour_chunk& chunk) {
  return chunk.bytes.capacity();
}

size_t monitor_hours::memory_bytes() const {
  auto bytes = sizeof *this + heap_bytes_ + (earlier_ ? sizeof *earlier_ : 0);
  if (open_) {
    bytes += open_->encoder.memory_bytes() - sizeof open_->encoder;
    bytes += open_->last.beat.message.capacity();
  }
  return bytes;
}

monitor_hours::insertion monitor_hours::insert(const heartbeat& beat, epoch owner,
                                               uint32_t open_hour) {
  const auto hour = hour_of(beat.slot);
  // What memory has of an hour goes to the disk as a whole, so an hour that a seal has passed but
  // not taken yet still takes heartbeats in.
  if (open_ && open_->encoder.hour() == hour) return insert_open(*open_, beat, owner);
  for (auto held = held_.rbegin(); held != held_.rend() && held->chunk.hour >= hour; ++held) {
    if (held->chunk.hour == hour && !held->is_sealing) return insert_held(*held, beat, owner);
  }
  ++unsealed_;
  const bool is_late = hour < open_hour;
  const bool is_newest = !open_ || hour > open_->encoder.hour();
  if (!is_late && is_newest) {
    begin_hour(hour, beat, owner);
  } else {
    hold({make_hour_chunk(hour, {{beat, owner}}), is_late, false});
  }
  return {.is_late = is_late};
}

void monitor_hours::begin_hour(uint32_t hour, const heartbeat& beat, epoch owner) {
  if (open_) finish_open(false);
  open_ = {chunk_encoder(hour), {beat, owner}};
}

monitor_hours::insertion monitor_hours::insert_open(growing_hour& into, const heartbeat& beat,
                                                    epoch owner) {
  if (beat.slot < into.last.beat.slot) return insert_earlier(into, beat, owner);
  const bool is_same_slot = beat.slot == into.last.beat.slot;
  if (is_same_slot && owner < into.last.owner) return {.is_duplicate = true};
  if (!is_same_slot && into.size() >= chunk_heartbeats_max) return {.is_refused = true};
  if (!is_same_slot) {
    into.encoder.append(into.last.beat, into.last.owner);
    ++unsealed_;
  }
  into.last.beat = beat;
  into.last.owner = owner;
  return {.is_duplicate = is_same_slot};
}

monitor_hours::insertion monitor_hours::insert_earlier(growing_hour& into, const heartbeat& beat,
                                                       epoch owner) {
  // Without the last, which stays.
  std::vector<owned_heartbeat> beats;
  const auto hour = into.encoder.hour();
  if (into.encoder.size() > 0) beats = decoded(beat.monitor, {hour, 0, {}, into.encoder.bytes()});
  const auto size = into.size();
  auto done = place(beats, beat, owner);
  if (done == placing::added && size >= chunk_heartbeats_max) done = placing::refused;
  if (done == placing::added || done == placing::replaced) {
    chunk_encoder made(hour);
    for (const auto& one : beats)
      made.append(one.beat, one.owner);
    into.encoder = std::move(made);
  }
  if (done == placing::added) ++unsealed_;
  return insertion_of(done, false);
}

monitor_hours::insertion monitor_hours::insert_held(held_hour& into, const heartbeat& beat,
                                                    epoch owner) {
  auto beats = decoded(beat.monitor, into.chunk);
  const auto done = place(beats, beat, owner);
  if (done == placing::added || done == placing::replaced) {
    heap_bytes_ -= heap_bytes_of(into.chunk);
    into.chunk = make_hour_chunk(into.chunk.hour, beats);
    heap_bytes_ += heap_bytes_of(into.chunk);
  }
  if (done == placing::added) ++unsealed_;
  return insertion_of(done, into.is_late);
}

void monitor_hours::hold(held_hour added) {
  heap_bytes_ += sizeof added + heap_bytes_of(added.chunk);
  held_.insert(std::ranges::upper_bound(held_, added.chunk.hour, {}, hour_of_held),
               std::move(added));
}

void monitor_hours::finish_open(bool is_sealing) {
  hold({open_->chunk(), false, is_sealing});
  open_.reset();
}

bool monitor_hours::has_to_seal(uint32_t open_hour) const {
  if (open_ && open_->encoder.hour() < open_hour) return true;
  return std::ranges::any_of(
      held_, [&](const held_hour& held) { return held.is_late || held.chunk.hour < open_hour; });
}

std::vector<monitor_hours::sealing> monitor_hours::begin_seal(uint32_t open_hour) {
  if (open_ && open_->encoder.hour() < open_hour) finish_open(true);
  std::vector<sealing> taken;
  for (auto& held : held_) {
    if (!held.is_late && held.chunk.hour >= open_hour) continue;
    held.is_sealing = true;
    taken.push_back({held.chunk, held.is_late});
  }
  return taken;
}

void monitor_hours::finish_seal(std::vector<hour_chunk> sealed) {
  update_sums();
  uint32_t unread_before = 0;
  std::erase_if(held_, [&](const held_hour& held) {
    if (!held.is_sealing) return false;
    heap_bytes_ -= sizeof held + heap_bytes_of(held.chunk);
    unsealed_ -= held.chunk.size;
    const auto hour = held.chunk.hour;
    const bool is_read =
        std::ranges::any_of(sealed, [hour](const hour_chunk& chunk) { return chunk.hour == hour; });
    if (!is_read) unread_before = std::max(unread_before, hour + 1);
    return true;
  });
  held_.shrink_to_fit();
  for (auto& chunk : sealed) {
    if (chunk.hour < complete_from_) {
      earlier_.reset();
    } else {
      keep_sealed(std::move(chunk));
    }
  }
  // What could not be read is not here as a whole.
  if (unread_before > complete_from_) drop_sealed_before(unread_before);
  trim();
  is_stored_ = true;
  ++version_;
}

void monitor_hours::update_sums() {
  for (const auto& held : held_) {
    if (sums_.empty()) return;
    if (!held.is_sealing) continue;
    rollup counts;
    if (held.is_late || !add_chunk(counts, held.chunk.hour, held.chunk.bytes)) sums_.clear();
    for (auto& one : sums_) {
      if (held.chunk.hour >= one.first_hour) one.sum.merge(counts);
    }
  }
}

void monitor_hours::keep_sealed(hour_chunk chunk) {
  const auto at = std::ranges::lower_bound(sealed_, chunk.hour, {}, &hour_chunk::hour);
  heap_bytes_ += sizeof chunk + heap_bytes_of(chunk);
  if (at == sealed_.end() || at->hour != chunk.hour) {
    sealed_.insert(at, std::move(chunk));
  } else {
    heap_bytes_ -= sizeof chunk + heap_bytes_of(*at);
    *at = std::move(chunk);
  }
}

void monitor_hours::drop_sealed_before(uint32_t hour) {
  const auto end = std::ranges::lower_bound(sealed_, hour, {}, &hour_chunk::hour);
  for (auto one = sealed_.begin(); one != end; ++one)
    heap_bytes_ -= sizeof *one + heap_bytes_of(*one);
  sealed_.erase(sealed_.begin(), end);
  complete_from_ = hour;
  earlier_.reset();
}

void monitor_hours::trim() {
  auto size = complete_heartbeats();
  auto first = sealed_.begin();
  for (; first != sealed_.end() && size - first->size >= recent_min; ++first)
    size -= first->size;
  if (first != sealed_.begin()) drop_sealed_before(std::prev(first)->hour + 1);
  sealed_.shrink_to_fit();
}

monitor_hours::parts monitor_hours::unsealed(uint32_t first, uint32_t last) const {
  parts found;
  auto held = std::ranges::lower_bound(held_, first, {}, hour_of_held);
  const auto add_held = [&](uint32_t to) {
    for (; held != held_.end() && held->chunk.hour <= to; ++held)
      found.push_back({held->chunk, held->is_late ? origin::late : origin::open});
  };
  const bool is_wanted = open_ && open_->encoder.hour() >= first && open_->encoder.hour() <= last;
  if (is_wanted) {
    add_held(open_->encoder.hour());
    found.push_back({open_->chunk(), origin::open});
  }
  add_held(last);
  return found;
}

monitor_hours::parts monitor_hours::newest(size_t size) const {
  parts found;
  size_t counted = 0;
  const auto* open = open_ ? &*open_ : nullptr;
  auto held = held_.rbegin();
  auto sealed = sealed_.rbegin();
  const auto hour_at = [](auto place, auto end, auto hour) {
    return place == end ? -1 : int64_t{hour(*place)};
  };
  while (true) {
    const auto of_open = open == nullptr ? -1 : int64_t{open->encoder.hour()};
    const auto of_held = hour_at(held, held_.rend(), hour_of_held);
    const auto of_sealed =
        hour_at(sealed, sealed_.rend(), [](const hour_chunk& one) { return one.hour; });
    const auto hour = std::max({of_open, of_held, of_sealed});
    if (hour < int64_t{complete_from_}) break;
    const bool is_enough = !found.empty() && counted >= size;
    if (is_enough && hour < int64_t{found.back().chunk.hour}) break;
    // Backwards: what is merged last first.
    if (of_open == hour) {
      found.push_back({std::exchange(open, nullptr)->chunk(), origin::open});
    } else if (of_held == hour) {
      found.push_back({held->chunk, held->is_late ? origin::late : origin::open});
      ++held;
    } else {
      found.push_back({*sealed++, origin::sealed});
    }
    // The slots of late ones may be those of others.
    if (found.back().from != origin::late) counted += found.back().chunk.size;
  }
  std::ranges::reverse(found);
  return found;
}

bool monitor_hours::is_sealing() const {
  return std::ranges::any_of(held_, [](const held_hour& held) { return held.is_sealing; });
}

size_t monitor_hours::complete_heartbeats() const {
  size_t size = open_ ? open_->size() : 0;
  for (const auto& held : held_)
    size += held.is_late ? 0 : held.chunk.size;
  for (const auto& chunk : sealed_)
    size += chunk.size;
  return size;
}

const heartbeat* monitor_hours::newest_open() const {
  if (!open_) return nullptr;
  const bool is_newest = held_.empty() || held_.back().chunk.hour < open_->encoder.hour();
  return is_newest ? &open_->last.beat : nullptr;
}

std::optional<timestamp> monitor_hours::last_slot() const {
  std::optional<timestamp> last;
  const auto see = [&](timestamp slot) { last = std::max(last.value_or(slot), slot); };
  if (open_) see(open_->last.beat.slot);
  for (auto held = held_.rbegin();
       held != held_.rend() && held->chunk.hour == held_.back().chunk.hour; ++held) {
    if (held->chunk.hour >= complete_from_) see(held->chunk.last_slot);
  }
  if (!sealed_.empty()) see(sealed_.back().last_slot);
  return last;
}

void monitor_hours::adopt(std::vector<hour_chunk> older, uint32_t complete_from) {
  assert(complete_from <= complete_from_);
  for (const auto& chunk : older)
    heap_bytes_ += sizeof chunk + heap_bytes_of(chunk);
  sealed_.insert(sealed_.begin(), std::make_move_iterator(older.begin()),
                 std::make_move_iterator(older.end()));
  complete_from_ = complete_from;
  earlier_.reset();
  ++version_;
}

void monitor_hours::set_stored_anew(uint32_t open_hour) {
  drop_sealed_before(std::max(open_hour, complete_from_));
  sums_.clear();
  is_stored_ = true;
  ++version_;
}

void monitor_hours::set_earlier(std::optional<heartbeat> found) {
  earlier_ = std::make_unique<looked_up>(looked_up{std::move(found)});
}

void monitor_hours::remember_sum(const sum_from& found) {
  if (sums_.capacity() == 0) {
    sums_.reserve(sums_max);
    heap_bytes_ += sums_max * sizeof found;
  }
  std::erase_if(sums_, [&](const sum_from& one) { return one.first_hour == found.first_hour; });
  if (sums_.size() == sums_max) sums_.erase(sums_.begin());
  sums_.push_back(found);
}

}  // namespace statushive::storage
