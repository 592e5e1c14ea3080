#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "proto/fields/record.hpp"
#include "proto/vocabulary/ids.hpp"

namespace statushive {

/// What a job says of itself. Stored; never renumber.
enum class push_kind : uint8_t { success = 1, failure = 2, start = 3 };
template <>
inline constexpr auto names_of_enum<push_kind> =
    names_table<push_kind>({{push_kind::success, "success"},
                            {push_kind::failure, "failure"},
                            {push_kind::start, "start"}});

struct push_signal {
  push_kind kind = push_kind::success;
  std::string message = {};          ///< Of a failure: one line of at most push_message_bytes_max.
  std::chrono::milliseconds took{};  ///< Zero: since its start, if that was pushed.

  static const record& rows();
  friend bool operator==(const push_signal&, const push_signal&) = default;
};

inline constexpr size_t push_message_bytes_max = 160;

/// What was last heard of a push monitor's job.
struct push_state {
  std::optional<timestamp> started_at;  ///< Of the first run that has not ended.
  std::optional<timestamp> ended_at;
  push_signal end;

  static const record& rows();
  friend bool operator==(const push_state&, const push_state&) = default;
};

/// The command, by the node that got the push.
struct record_push {
  monitor_id monitor;
  push_signal signal;

  static const record& rows();
  friend bool operator==(const record_push&, const record_push&) = default;
};

}  // namespace statushive
