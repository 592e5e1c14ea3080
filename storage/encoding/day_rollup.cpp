#include "storage/encoding/day_rollup.hpp"

#include <cassert>

#include <xxhash.h>

#include "proto/vocabulary/time.hpp"
#include "storage/encoding/byte_stream.hpp"

// What a day's digest covers, for each heartbeat in the order of slots, little-endian:
//
//   monitor(4) slot in ms(8) start delay in ms(4) response time in ms(4) result(1) reason(1)
//   attempt(1) has status code(1) status code(2) node(8) message's size(2) message
//
// All that a reader can see of a heartbeat, and nothing else: not the epoch (a heartbeat that two
// owners wrote is the same one), and not how the heartbeats are spread over chunks and generations,
// which depends on when a replica sealed them. The monitor's number is in it, so that a roll-up
// under another monitor's key shows.

namespace statushive::storage {
namespace {

constexpr size_t fixed_bytes = 36;

void put_heartbeat(std::string& out, const heartbeat& beat) {
  std::array<char, fixed_bytes> fixed;
  size_t at = 0;
  const auto put = [&](uint64_t value, size_t width) {
    for (size_t i = 0; i < width; ++i)
      fixed[at++] = static_cast<char>(value >> (8 * i));
  };
  put(beat.monitor.value(), 4);
  put(static_cast<uint64_t>(to_ms(beat.slot)), 8);
  put(static_cast<uint64_t>(beat.start_delay.count()), 4);
  put(static_cast<uint64_t>(beat.response_time.count()), 4);
  put(static_cast<uint64_t>(beat.result), 1);
  put(static_cast<uint64_t>(beat.reason), 1);
  put(beat.attempt, 1);
  put(beat.status_code.has_value() ? 1 : 0, 1);
  put(beat.status_code.value_or(0), 2);
  put(beat.node.value(), 8);
  put(beat.message.size(), 2);
  assert(at == fixed.size());
  out.append(fixed.data(), fixed.size()).append(beat.message);
}

uint64_t digest_of(const std::vector<owned_heartbeat>& heartbeats) {
  std::string covered;
  covered.reserve(heartbeats.size() * fixed_bytes);
  for (const auto& one : heartbeats)
    put_heartbeat(covered, one.beat);
  return XXH3_64bits(covered.data(), covered.size());
}

}  // namespace

std::string day_words(uint32_t day) {
  const timestamp begin{std::chrono::sys_days(std::chrono::days(day))};
  return rfc3339(begin).substr(0, 10);
}

day_rollup day_rollup_of(uint32_t day, const std::vector<owned_heartbeat>& heartbeats) {
  day_rollup made;
  std::array<stretch_counter, hours_of_day> hours;
  for (const auto& one : heartbeats) {
    const auto hour = hour_of(one.beat.slot);
    assert(day_of_hour(hour) == day);
    hours[hour - day * hours_of_day].add(one.beat);
    const bool is_answer =
        one.beat.result == check_result::up || one.beat.result == check_result::degraded;
    if (is_answer) made.responses.add(static_cast<uint32_t>(one.beat.response_time.count()));
  }
  rollup all;
  for (size_t i = 0; i < hours.size(); ++i) {
    auto& hour = made.hours[i] = hours[i].counts();
    all.merge(hour);
    hour.response_ms_min = hour.response_ms_max = 0;
  }
  made.response_ms_min = all.response_ms_min;
  made.response_ms_max = all.response_ms_max;
  made.digest = digest_of(heartbeats);
  return made;
}

void shard_digest::add(monitor_number monitor, uint64_t day_digest) {
  std::string covered;
  put_little_endian(covered, monitor.value(), 4);
  put_little_endian(covered, day_digest, 8);
  state_ = XXH3_64bits_withSeed(covered.data(), covered.size(), state_);
}

}  // namespace statushive::storage
