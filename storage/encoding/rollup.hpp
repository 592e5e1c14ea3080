#pragma once

#include <cstdint>
#include <optional>

#include "proto/model/heartbeat.hpp"

namespace statushive::storage {

/// Counts of a monitor's heartbeats in some span of time: the pure roll-up that both the statistics
/// of the open hour and the sealer use. A slot counts once, with the heartbeat that stands for it:
/// of several (retries, two epochs) the one of the higher epoch, and within an epoch the last in
/// the journal. no_data counts for nothing but itself.
struct rollup {
  uint32_t up = 0;
  uint32_t degraded = 0;
  uint32_t down = 0;
  uint32_t no_data = 0;
  // Over up and degraded; 0 without one.
  uint64_t response_ms_sum = 0;
  uint32_t response_ms_min = 0;
  uint32_t response_ms_max = 0;

  // A check speaks for the time until the next one is due, which its neighbours tell. Of the checks
  // with a result, `timed` have such a time, and of the good ones (up and degraded) `timed_good`.
  uint32_t timed = 0;
  uint32_t timed_good = 0;
  uint64_t timed_ms = 0;  ///< For which all of them speak.
  uint64_t good_ms = 0;   ///< For which the good ones do.

  void add(const heartbeat& beat);
  void add(check_result result, uint32_t response_ms);
  /// Says how long a check speaks that was added before.
  void add_time(check_result result, uint64_t ms);
  void merge(const rollup& other);

  [[nodiscard]] uint64_t heartbeats() const { return uint64_t{up} + degraded + down + no_data; }

  /// The share of the time for which there are results that was up or degraded, in hundredths of a
  /// percent, rounded down, so that 10000 means no failed check; nothing without a result. A check
  /// without a time of its own weighs as much as the others do on average: where all are equally
  /// far apart, this is the share of checks.
  [[nodiscard]] std::optional<uint32_t> uptime_basis_points() const;
  /// Mean over up and degraded, rounded to the nearest; nothing without one.
  [[nodiscard]] std::optional<uint32_t> average_response_ms() const;

  /// Whether the same was counted. Times follow from it, and older day roll-ups lack them.
  friend bool operator==(const rollup& a, const rollup& b);
};

/// Counts heartbeats with their times: of a stretch, in the order of their slots.
class stretch_counter {
 public:
  void add(const heartbeat& beat);
  void add(timestamp slot, check_result result, uint32_t response_ms);
  [[nodiscard]] rollup counts() const;

 private:
  rollup counts_;  ///< Without the times of the first and the last one.
  check_result first_ = check_result::no_data;
  check_result last_ = check_result::no_data;
  timestamp last_slot_;
  uint64_t step_ms_ = 0;          ///< Between the latest two; 0 before the second.
  uint64_t first_weight_ms_ = 0;  ///< How long the second one speaks; 0 before the third.
  uint64_t weight_ms_ = 0;        ///< And the last but one.
};

/// Hours since the Unix epoch that a slot falls in; 0 before it.
[[nodiscard]] uint32_t hour_of(timestamp slot);

}  // namespace statushive::storage
