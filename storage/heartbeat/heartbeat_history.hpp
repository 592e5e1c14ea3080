#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "proto/model/heartbeat.hpp"
#include "proto/vocabulary/result.hpp"
#include "storage/encoding/day_rollup.hpp"
#include "storage/encoding/response_sketch.hpp"
#include "storage/encoding/rollup.hpp"

namespace statushive::storage {

/// `from <= slot < to`.
struct slot_range {
  timestamp from = timestamp::min();
  timestamp to = timestamp::max();
};

/// `first <= hour <= last`, since the Unix epoch.
struct hour_range {
  uint32_t first = 0;
  uint32_t last = 0;
};

/// What a monitor's latest heartbeats say at a glance.
struct heartbeat_summary {
  std::optional<heartbeat> latest;  ///< Latest that is not no_data.
  rollup window;                    ///< Over the window that was asked for.
};

/// One point of a chart: what is in [from, from + step).
struct series_point {
  timestamp from;
  rollup counts;
  std::optional<response_sketch::usual_percentiles> percentiles = {};
  std::optional<check_timings> timings = {};  ///< Mean of up and degraded, for steps below a day.
};

/// Reads of heartbeats and their roll-ups, across memory, and chunks and roll-ups on the disk. A
/// heartbeat shows from when the write of its batch has returned; (monitor, slot) is unique: of
/// several for it the one of the highest epoch stands, and within an epoch the last in the journal.
///
/// `now` decides what has expired: a heartbeat shows until it is older than its class keeps, to the
/// millisecond, whether or not its file is still there. What was cut, and which plan the reader
/// has, is the caller's to put into `slots`. Day roll-ups show for 400 days.
///
/// A chunk that is damaged shows as no heartbeats at all, and is counted (statistics::damaged); an
/// error is an answer that would be wrong throughout: unavailable `storage_failed`, corruption.
/// Calls read the disk unless said otherwise: tens of microseconds from the cache, milliseconds
/// without it, and long ranges by their length. Thread-safe.
class heartbeat_history {
 public:
  virtual ~heartbeat_history() = default;

  /// What memory keeps of every monitor of which it has seen a heartbeat.
  static constexpr size_t recent_max = 100;

  /// Memory only: newest first, at most `limit`, without no_data unless asked for; nothing where
  /// memory does not have all that the question asks for. It has the latest recent_max of any
  /// result, or all there are; after a start only what is not sealed, until `newest`, `latest` or
  /// `last_slot` had to read the others.
  [[nodiscard]] virtual std::optional<std::vector<heartbeat>> recent(
      monitor_number monitor, timestamp oldest, size_t limit, bool include_no_data) const = 0;
  /// The slot of the monitor's newest heartbeat of any result. From memory, for monitors with a
  /// heartbeat that is not sealed; of others it is looked up once. Nothing also when that fails.
  [[nodiscard]] virtual std::optional<timestamp> last_slot(monitor_number monitor) const = 0;
  /// The latest heartbeat that is not no_data, likewise. It may have expired since.
  [[nodiscard]] virtual std::optional<heartbeat> latest(monitor_number monitor) const = 0;

  struct question {
    monitor_number monitor;
    timestamp now;
    slot_range slots;
    bool include_no_data = false;
  };
  /// The newest first, at most `limit`.
  [[nodiscard]] virtual result<std::vector<heartbeat>> newest(const question& asked,
                                                              size_t limit) const = 0;
  /// Sees one heartbeat; false ends the visit.
  using visitor = std::function<bool(const heartbeat&)>;
  /// The oldest first. Memory is that of one day.
  [[nodiscard]] virtual result<void> visit(const question& asked, const visitor& see) const = 0;

  /// The heartbeats of whole hours, from day roll-ups where days are closed. The sum of 30 days
  /// costs 50 us at most. Smallest and largest response times of a closed day count as a whole,
  /// also when only some of its hours are asked for.
  [[nodiscard]] virtual result<rollup> counts(monitor_number monitor, timestamp now,
                                              hour_range hours) const = 0;
  /// `latest`, and `counts` from the hour that holds `since` on, which memory remembers until the
  /// next hour is sealed.
  [[nodiscard]] virtual result<heartbeat_summary> summary(monitor_number monitor, timestamp now,
                                                          timestamp since) const = 0;
  /// Response times of up and degraded. Hours of up to two days are counted exactly as asked; of
  /// longer ranges the first day counts as a whole.
  [[nodiscard]] virtual result<response_sketch> responses(monitor_number monitor, timestamp now,
                                                          hour_range hours) const = 0;
  /// One element for each day of first..last, in order; days without heartbeats are empty. The open
  /// day is as far as it has come. REQUIRES: first <= last
  [[nodiscard]] virtual result<std::vector<rollup>> days(monitor_number monitor, timestamp now,
                                                         uint32_t first, uint32_t last) const = 0;
  /// Points from `slots.from` on, each `step` long, those without heartbeats left out. Steps of a
  /// day or more come from day roll-ups, by whole hours; shorter ones from heartbeats. REQUIRES:
  /// the step is positive and from a multiple of it; at most 10,000 steps
  [[nodiscard]] virtual result<std::vector<series_point>> series(
      const question& asked, std::chrono::seconds step) const = 0;
};

}  // namespace statushive::storage
