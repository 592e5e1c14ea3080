#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "proto/model/incident.hpp"
#include "proto/model/monitor.hpp"
#include "proto/model/status_page.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive {

/// One day (UTC) of a monitor, for its bar.
struct public_day {
  std::chrono::sys_days day;
  uint32_t checks = 0;  ///< Without those that have no data; 0: nothing is known of the day.
  uint32_t failed = 0;
  std::optional<uint32_t> uptime_basis_points;  ///< 10000 is 100.00 %.
  std::chrono::seconds downtime{0};             ///< From committed transitions.

  friend bool operator==(const public_day&, const public_day&) = default;
};

/// How far apart the points of a monitor's response times are.
inline constexpr std::chrono::minutes public_response_step{30};

/// Mean response time from `at` on, until the next point.
struct public_response {
  timestamp at;
  uint32_t average_ms = 0;

  friend bool operator==(const public_response&, const public_response&) = default;
};

/// Spans of time up to now that pages and badges sum up.
enum class public_window : uint8_t { hours_24, days_7, days_30, days_45, days_90 };
inline constexpr std::array<std::chrono::days, 5> public_window_days{
    std::chrono::days(1), std::chrono::days(7), std::chrono::days(30), std::chrono::days(45),
    std::chrono::days(90)};

/// What such a span comes to; nothing without a check that says it.
struct public_sums {
  std::optional<uint32_t> uptime_basis_points;  ///< 10000 is 100.00 %.
  std::optional<uint32_t> response_ms;          ///< Mean; nothing where the page hides it, too.

  friend bool operator==(const public_sums&, const public_sums&) = default;
};

/// By public_window.
class public_past {
 public:
  [[nodiscard]] const public_sums& operator[](public_window of) const {
    return sums_[static_cast<size_t>(of)];
  }
  [[nodiscard]] public_sums& operator[](public_window of) { return sums_[static_cast<size_t>(of)]; }
  void hide_response_times() {
    for (auto& one : sums_)
      one.response_ms.reset();
  }

  friend bool operator==(const public_past&, const public_past&) = default;

 private:
  std::array<public_sums, public_window_days.size()> sums_;
};

/// A monitor as a page shows it. Nothing in it names the target.
struct public_monitor {
  monitor_id id;
  std::string name;
  std::string description;
  std::string group;  ///< Id of one of the page's groups; empty: above all groups.
  monitor_state state = monitor_state::pending;
  timestamp since;               ///< When it came into that state.
  std::vector<public_day> days;  ///< The latest 90, oldest first; the last one is today.
  public_past past;
  /// Both empty where the page hides response times.
  std::optional<uint32_t> response_ms;     ///< Of the latest check that was answered.
  std::vector<public_response> responses;  ///< Of the last 24 hours, oldest first.

  friend bool operator==(const public_monitor&, const public_monitor&) = default;
};

/// How all monitors and incidents of a page look together, from best to worst.
enum class overall_status : uint8_t {
  operational = 1,
  maintenance = 2,
  degraded = 3,
  partial_outage = 4,  ///< Some monitors are down, or a major incident is open.
  major_outage = 5,    ///< All are, or a critical incident is open.
  unknown = 6,         ///< No monitor has a state yet.
  paused = 7           ///< Nor will one have: all are paused.
};

/// Everything that a status page says, at one moment. Immutable once it is shared.
struct public_page {
  status_page page;  ///< Without password hash.
  overall_status overall = overall_status::unknown;
  std::vector<public_monitor> monitors;  ///< In the page's order.
  /// Newest first. Titles and texts of monitors' incidents use the names that the page shows.
  std::vector<incident_report> open_incidents;
  std::vector<incident_report> past_incidents;  ///< Resolved in the days that bars show.
  timestamp at;
  uint64_t index = 0;  ///< Log index up to which the replicated state is in it.
};

/// A page's answers as clients get them, made once for each change of the page.
struct rendered_page {
  struct form {
    std::string media_type;
    std::string plain;
    std::string gzip;
    std::string etag;  ///< With its quotes (RFC 9110, 8.8.3).
  };
  form html;
  form json;
  form atom;
  // In the shape of Atlassian Statuspage's API, version 2.
  form summary;
  form status;
  form components;
  form incidents;
  form unresolved_incidents;
  form scheduled_maintenances;
  /// The Content-Security-Policy that `html` needs and is sent with.
  std::string html_policy;
};

}  // namespace statushive
