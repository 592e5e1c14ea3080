#pragma once

#include <chrono>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "proto/model/monitor.hpp"
#include "storage/store/notifications/outbox.hpp"

namespace statushive::storage {

// Which channels an account's rules alert. These are pure functions, for any thread. The alert
// policy and the coverage report both use them, so the two cannot disagree.

/// What rules look at. It points into a monitor or an alert, which must outlive it.
struct alert_subject {
  std::span<const monitor_id> monitors;
  std::span<const std::string> tags;
  incident_severity severity = incident_severity::major;
};
[[nodiscard]] alert_subject subject_of(const monitor& watched);

/// The ordinary rules that match, or else the fallback rules that do. They point into `rules`.
[[nodiscard]] std::vector<const notification_rule_spec*> matching_rules(
    const std::vector<notification_rule>& rules, const alert_subject& subject);

/// Whether the channel is switched on and takes alerts, rather than a status page's updates.
[[nodiscard]] bool takes_alerts(const channel& to);

/// How long after an outage begins the rule alerts the channel; nothing if it never does.
[[nodiscard]] std::optional<std::chrono::seconds> delay_of(const notification_rule_spec& rule,
                                                           const channel_id& whose);

/// The shortest such delay of all matching rules, quiet hours aside; nothing if the channel is not
/// alerted. Without rules, every channel that takes alerts is alerted at once.
[[nodiscard]] std::optional<std::chrono::seconds> alert_delay(const audience& all,
                                                              const channel& to,
                                                              const alert_subject& subject);

/// Whether any channel has such a delay.
[[nodiscard]] bool alerts_anybody(const audience& all, const alert_subject& subject);

}  // namespace statushive::storage
