#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "proto/vocabulary/result.hpp"
#include "storage/encoding/journal_codec.hpp"
#include "storage/encoding/response_sketch.hpp"
#include "storage/encoding/rollup.hpp"

namespace statushive::storage {

inline constexpr uint32_t hours_of_day = 24;

/// Days since the Unix epoch in UTC.
[[nodiscard]] constexpr uint32_t day_of_hour(uint32_t hour) {
  return hour / hours_of_day;
}
/// `2026-11-24`
[[nodiscard]] std::string day_words(uint32_t day);

/// What is kept of a monitor's day for 400 days: a pure function of its heartbeats, so that every
/// replica has the same.
struct day_rollup {
  /// Without the ranges of response times (0): where the heartbeats are these can be counted, and
  /// they would be a third of the row.
  std::array<rollup, hours_of_day> hours;
  // Of up and degraded; 0 without one.
  uint32_t response_ms_min = 0;
  uint32_t response_ms_max = 0;
  response_sketch responses;
  /// XXH3-64 over the day's heartbeats in the order of their slots (layout in the .cpp): equal days
  /// have equal digests, and a damaged one shows.
  uint64_t digest = 0;

  [[nodiscard]] rollup total() const;
  friend bool operator==(const day_rollup&, const day_rollup&) = default;
};

/// REQUIRES: all of the day and recordable, with slots that rise.
[[nodiscard]] day_rollup day_rollup_of(uint32_t day,
                                       const std::vector<owned_heartbeat>& heartbeats);

/// Versions of the stored form. `times` has the times for which checks speak, and builds below
/// feature_level 4 cannot read it. Never renumber.
enum class day_row : uint8_t { counts = 1, times = 2 };

/// First byte: version, `newest` or an older one that has all there is; about 100 bytes for a
/// monitor that is checked each minute. REQUIRES: what day_rollup_of answers can be
[[nodiscard]] std::string encode_day_rollup(const day_rollup& value,
                                            day_row newest = day_row::times);
/// Errors: corruption; failed_precondition `heartbeat_database_newer`. Never reads past the bytes,
/// whatever they are.
[[nodiscard]] result<day_rollup> decode_day_rollup(std::string_view bytes);
/// The same without the sketch and the digest, for sums over many days. Damage in the sketch does
/// not show here.
[[nodiscard]] result<std::array<rollup, hours_of_day>> decode_day_hours(std::string_view bytes);
/// day_rollup::total, as fast as decode_day_hours.
[[nodiscard]] result<rollup> decode_day_total(std::string_view bytes);

/// Over (monitor number, day's digest) in the order of numbers: the digest of a shard's day.
class shard_digest {
 public:
  void add(monitor_number monitor, uint64_t day_digest);
  [[nodiscard]] uint64_t value() const { return state_; }

 private:
  uint64_t state_ = 0;
};

}  // namespace statushive::storage
