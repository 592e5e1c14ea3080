#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/gateway/reply.hpp"
#include "actors/gateway/streams/part_source.hpp"
#include "proto/model/heartbeat.hpp"

namespace statushive {

/// A heartbeat as it is shown: with the name of the node that checked.
struct shown_heartbeat {
  heartbeat beat;
  std::string node_name;
};

/// What a reader wants to see: `from <= slot < to`. What the account may not see any more is left
/// out of it in silence.
struct time_range {
  std::optional<timestamp> from;
  std::optional<timestamp> to;
};

/// Bound of a query's `limit`; the smallest is 1.
inline constexpr uint32_t heartbeat_limit_max = 1000;

struct heartbeat_query {
  uint32_t limit = 50;
  bool include_no_data = false;
  time_range slots;
  std::string cursor;  ///< `next_cursor` of an earlier page; empty: begin with the newest.
};

struct heartbeat_page {
  std::vector<shown_heartbeat> heartbeats;  ///< Newest first.
  /// Where the next page begins, also when heartbeats came meanwhile; empty: this is the last.
  std::string next_cursor;
};

/// What checks found: retries inside a slot count as one check.
struct check_counts {
  uint64_t up = 0;
  uint64_t degraded = 0;
  uint64_t down = 0;
  uint64_t no_data = 0;
  [[nodiscard]] uint64_t total() const { return up + degraded + down + no_data; }
};

/// The checks of some span of time. Response times are those of up and degraded.
struct measured_span {
  check_counts checks;
  std::optional<uint32_t> uptime_basis_points;  ///< 10000 is 100.00 %.
  std::optional<uint32_t> response_ms_average;
  std::optional<uint32_t> response_ms_min;
  std::optional<uint32_t> response_ms_max;
  std::optional<uint32_t> response_ms_p50 = {};
  std::optional<uint32_t> response_ms_p95 = {};
  std::optional<uint32_t> response_ms_p99 = {};
};

/// The outages that began for one reason.
struct failure_count {
  failure_reason reason = failure_reason::none;
  uint32_t outages = 0;
  std::chrono::seconds downtime{};
  timestamp last_at;  ///< When the latest began.
};

/// Of the latest heartbeats in a window.
struct recent_checks {
  static constexpr size_t count_max = 50;
  // Means of up and degraded.
  std::optional<check_timings> timings;
  std::chrono::milliseconds response_time{};
  std::optional<certificate_facts> certificate;  ///< The latest.
};

/// How far statistics look back.
inline constexpr auto statistics_windows = std::to_array<std::chrono::hours>(
    {std::chrono::days(1), std::chrono::days(7), std::chrono::days(30), std::chrono::days(90),
     std::chrono::days(365)});

/// Over whole hours: from the one in which the window begins, or the first that the account may see
/// as a whole.
struct window_statistics {
  std::chrono::hours window{};
  timestamp from;
  timestamp to;  ///< Now.
  measured_span measured;
  // From the changes of state that the cluster agreed on, as far back as they are kept.
  std::chrono::seconds downtime{};
  uint32_t incidents = 0;  ///< Times that the monitor went down.
  std::vector<failure_count> failures = {};  ///< The longest first.
  recent_checks recent = {};
};

/// How far apart the points of a series may be.
inline constexpr auto series_steps = std::to_array<std::chrono::seconds>(
    {std::chrono::minutes(1), std::chrono::minutes(5), std::chrono::minutes(15),
     std::chrono::hours(1), std::chrono::hours(6), std::chrono::days(1)});
inline constexpr uint32_t series_points_max = 1000;
/// At most so many where the query leaves the step open, unless the longest one makes more.
inline constexpr uint32_t series_points_default_max = 200;

struct series_query {
  time_range range;  ///< By default the day up to now, or up to `to`.
  std::optional<std::chrono::seconds> step;
};

/// Points for a chart, oldest first; steps without a check have none. All steps are whole, on the
/// grid of Unix time, so that the same step has the same point whatever was asked for.
struct monitor_series {
  struct point {
    timestamp from;
    measured_span measured;
    std::chrono::seconds downtime{};
    std::optional<check_timings> timings = {};
  };
  timestamp from;
  timestamp to;
  std::chrono::seconds step{};
  std::vector<point> points;
};

/// How an export is written: pure functions, which run on the thread for long reads.
struct export_format {
  std::string opening;  ///< Before the first heartbeat.
  std::function<void(std::string& to, const shown_heartbeat& beat)> append;
};

/// What the checks of monitors found, for the edge. Errors: not_found `not_found`,
/// permission_denied `not_owner` (another account's monitor), invalid_argument `invalid_parameter`
/// at `from`, `cursor` or `step`, unavailable `queue_full`, `stopping`, `storage_failed`;
/// corruption. Thread-safe.
class history_gateway {
 public:
  virtual ~history_gateway() = default;

  virtual void heartbeats(const caller& who, const monitor_id& id, const heartbeat_query& query,
                          reply<heartbeat_page> answer) = 0;
  /// REQUIRES: the window is one of statistics_windows.
  virtual void statistics(const caller& who, const monitor_id& id, std::chrono::hours window,
                          reply<window_statistics> answer) = 0;
  /// REQUIRES: the step, if any, is one of series_steps.
  virtual void series(const caller& who, const monitor_id& id, const series_query& query,
                      reply<monitor_series> answer) = 0;
  /// All heartbeats up to now, those without data included, oldest first. A part that cannot be
  /// read, because the monitor was deleted meanwhile or for any other reason above, ends it with
  /// that error. Too many at once are `queue_full`, here or instead of the first part; later parts
  /// wait, and end with it only when they waited for as long as the edge does.
  virtual void export_heartbeats(const caller& who, const monitor_id& id, const time_range& slots,
                                 export_format format,
                                 reply<std::shared_ptr<part_source>> answer) = 0;
};

}  // namespace statushive
