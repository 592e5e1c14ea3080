#include "rest/public/tone.hpp"

namespace statushive::rest {

std::string_view tone_of(overall_status status) {
  switch (status) {
    case overall_status::operational: return "good";
    case overall_status::maintenance: return "info";
    case overall_status::degraded: return "warn";
    case overall_status::partial_outage: return "poor";
    case overall_status::major_outage: return "bad";
    case overall_status::paused:
    case overall_status::unknown: break;
  }
  return "none";
}

std::string_view tone_of(monitor_state state) {
  switch (state) {
    case monitor_state::up: return "good";
    case monitor_state::degraded: return "warn";
    case monitor_state::down: return "bad";
    case monitor_state::maintenance: return "info";
    case monitor_state::pending:
    case monitor_state::paused:
    case monitor_state::unknown: break;
  }
  return "none";
}

std::string_view tone_of(incident_severity severity) {
  switch (severity) {
    case incident_severity::minor: return "warn";
    case incident_severity::major: return "poor";
    case incident_severity::critical: break;
  }
  return "bad";
}

std::string_view tone_of(const public_day& day) {
  if (day.checks == 0 && day.downtime.count() == 0) return "none";
  if (day.failed == 0 && day.downtime.count() == 0) return "good";
  // A day of which only the outage is known: it counts as its share of the day.
  const auto lost = day.downtime * 10000 / std::chrono::days(1);
  const auto up = day.uptime_basis_points.value_or(static_cast<uint32_t>(10000 - lost));
  return up >= 9900 ? "warn" : up >= 9500 ? "poor" : "bad";
}

}  // namespace statushive::rest
