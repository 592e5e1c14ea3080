#include "storage/encoding/rollup.hpp"

#include <algorithm>
#include <tuple>

namespace statushive::storage {

void rollup::add(const heartbeat& beat) {
  const auto ms = std::clamp<int64_t>(beat.response_time.count(), 0, UINT32_MAX);
  add(beat.result, static_cast<uint32_t>(ms));
}

void rollup::add(check_result result, uint32_t response_ms) {
  switch (result) {
    case check_result::down: ++down; return;
    case check_result::no_data: ++no_data; return;
    case check_result::up:
    case check_result::degraded: break;
  }
  const bool is_first = up == 0 && degraded == 0;
  response_ms_min = is_first ? response_ms : std::min(response_ms_min, response_ms);
  response_ms_max = std::max(response_ms_max, response_ms);
  response_ms_sum += response_ms;
  ++(result == check_result::up ? up : degraded);
}

void rollup::add_time(check_result result, uint64_t ms) {
  if (result == check_result::no_data) return;
  ++timed;
  timed_ms += ms;
  if (result == check_result::down) return;
  ++timed_good;
  good_ms += ms;
}

void rollup::merge(const rollup& other) {
  if (other.up != 0 || other.degraded != 0) {
    const bool is_first = up == 0 && degraded == 0;
    response_ms_min =
        is_first ? other.response_ms_min : std::min(response_ms_min, other.response_ms_min);
    response_ms_max = std::max(response_ms_max, other.response_ms_max);
    response_ms_sum += other.response_ms_sum;
  }
  up += other.up;
  degraded += other.degraded;
  down += other.down;
  no_data += other.no_data;
  timed += other.timed;
  timed_good += other.timed_good;
  timed_ms += other.timed_ms;
  good_ms += other.good_ms;
}

std::optional<uint32_t> rollup::uptime_basis_points() const {
  const auto good = uint64_t{up} + degraded;
  const auto all = good + down;
  if (all == 0) return {};
  if (timed_ms == 0) return static_cast<uint32_t>(good * 10'000 / all);
  // (good_ms + others * timed_ms / timed) / (timed_ms + all others * timed_ms / timed)
  __extension__ typedef unsigned __int128 wide;
  const auto up_time = wide{good_ms} * timed + wide{good - timed_good} * timed_ms;
  return static_cast<uint32_t>(up_time * 10'000 / (wide{timed_ms} * all));
}

std::optional<uint32_t> rollup::average_response_ms() const {
  const auto answered = uint64_t{up} + degraded;
  if (answered == 0) return {};
  return static_cast<uint32_t>((response_ms_sum + answered / 2) / answered);
}

bool operator==(const rollup& a, const rollup& b) {
  const auto counted = [](const rollup& of) {
    return std::tie(of.up, of.degraded, of.down, of.no_data, of.response_ms_sum, of.response_ms_min,
                    of.response_ms_max);
  };
  return counted(a) == counted(b);
}

void stretch_counter::add(const heartbeat& beat) {
  const auto ms = std::clamp<int64_t>(beat.response_time.count(), 0, UINT32_MAX);
  add(beat.slot, beat.result, static_cast<uint32_t>(ms));
}

void stretch_counter::add(timestamp slot, check_result result, uint32_t response_ms) {
  if (counts_.heartbeats() > 0) {
    const auto step = static_cast<uint64_t>((slot - last_slot_).count());
    if (step_ms_ > 0) {
      // In a longer gap, before or behind, nobody checked: nothing is known of it.
      weight_ms_ = std::min(step_ms_, step);
      if (first_weight_ms_ == 0) first_weight_ms_ = weight_ms_;
      counts_.add_time(last_, weight_ms_);
    }
    step_ms_ = step;
  } else {
    first_ = result;
  }
  counts_.add(result, response_ms);
  last_slot_ = slot;
  last_ = result;
}

rollup stretch_counter::counts() const {
  auto all = counts_;
  if (step_ms_ == 0) return all;
  // The first and the last speak as long as their only neighbours.
  all.add_time(first_, first_weight_ms_ > 0 ? first_weight_ms_ : step_ms_);
  all.add_time(last_, weight_ms_ > 0 ? weight_ms_ : step_ms_);
  return all;
}

uint32_t hour_of(timestamp slot) {
  const auto hours = std::chrono::floor<std::chrono::hours>(slot.time_since_epoch()).count();
  return static_cast<uint32_t>(std::clamp<int64_t>(hours, 0, UINT32_MAX));
}

}  // namespace statushive::storage
