#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "proto/model/transition.hpp"

namespace statushive {

/// A time in which a monitor had one state.
struct state_span {
  timestamp from;
  timestamp to;  ///< timestamp::max() while it goes on.
  monitor_state state = monitor_state::pending;
  failure_reason reason = failure_reason::none;

  [[nodiscard]] std::chrono::milliseconds overlap(timestamp begin, timestamp end) const;
};

/// Newest first. Where a clock stepped back they do not overlap all the same.
using state_spans = std::vector<state_span>;

[[nodiscard]] state_spans spans_of(const std::vector<transition_record>& newest_first);

/// The share of the time with a verdict that was not down, rounded down; 10000 is 100.00 %.
[[nodiscard]] std::optional<uint32_t> uptime_of(const state_spans& past, timestamp from,
                                                timestamp to);

inline constexpr size_t day_digits = 48;

/// The worst state in each half hour of the day before `now`, oldest first: 0 up, 1 degraded, 2
/// down, 3 maintenance, 4 not known. Empty where all are 0.
[[nodiscard]] std::string day_of(const state_spans& past, timestamp now);

}  // namespace statushive
