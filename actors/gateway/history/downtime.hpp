#pragma once

#include <chrono>
#include <cstdint>
#include <vector>

#include "actors/gateway/history_gateway.hpp"
#include "proto/model/transition.hpp"

namespace statushive {

/// How long a monitor was down in some span of time, and how often it went down in it.
struct downtime {
  std::chrono::milliseconds total{};
  uint32_t incidents = 0;

  friend bool operator==(const downtime&, const downtime&) = default;
};

/// In [from, to), from the latest transitions, newest first. What stands at the newest one still
/// stands at `to`; of the time before the oldest nothing is known, and nothing counted. Where a
/// clock stepped back, time is not counted twice.
[[nodiscard]] downtime downtime_of(const std::vector<transition_record>& newest_first,
                                   timestamp from, timestamp to);

/// The same for each reason, the longest first.
[[nodiscard]] std::vector<failure_count> failures_of(
    const std::vector<transition_record>& newest_first, timestamp from, timestamp to);

}  // namespace statushive
