#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/model/heartbeat.hpp"
#include "proto/model/monitor.hpp"

namespace statushive {

/// One committed change of a monitor's state, as its history keeps it: from these, and not from
/// heartbeats, comes its downtime.
struct transition_record {
  uint64_t version = 0;  ///< Of the standing that the change led to.
  monitor_state from = monitor_state::unknown;
  monitor_state to = monitor_state::unknown;
  timestamp at;  ///< When it was observed, or its command proposed.
  std::optional<timestamp>
      slot;  ///< Of the heartbeat that showed it; none if an owner's change did.
  failure_reason reason = failure_reason::none;
  std::vector<heartbeat> evidence;    ///< The heartbeats that decided it, oldest first.
  std::vector<node_id> confirmed_by;  ///< Other nodes that saw the same.

  static const record& rows();
  friend bool operator==(const transition_record&, const transition_record&) = default;
};

/// An outage that the heartbeats show but no transition does, because it ended before one could be
/// committed. It may also be just the first part of an outage that was committed after a delay.
struct late_outage {
  heartbeat first;  ///< The first failed check.
  timestamp last_slot;
  /// When a check succeeded again, or when the committed part of the outage began.
  timestamp ended_at;
  uint32_t failed_checks = 0;
  /// Its message waits until the monitor is up, so that "up" is never the last word on an outage.
  bool is_message_due = false;

  [[nodiscard]] timestamp began_at() const { return first.checked_at(); }

  static const record& rows();
  friend bool operator==(const late_outage&, const late_outage&) = default;
};

}  // namespace statushive
