#include "storage/store/monitors/late_outage_store.hpp"

#include <algorithm>
#include <chrono>
#include <string>

#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/cluster/shard_store.hpp"
#include "storage/store/incidents/automatic_incident_store.hpp"
#include "storage/store/incidents/incident_store.hpp"
#include "storage/store/monitors/late_outage_rows.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/monitors/recorded_past.hpp"
#include "storage/store/notifications/late_alerts.hpp"
#include "storage/store/refusals.hpp"

namespace statushive::storage {
namespace {

result<void> validate_run(const record_late_outage& body, const monitor& subject) {
  const auto& first = body.first;
  if (auto valid = validate_time("first", first.slot); !valid) return valid;
  if (auto valid = validate_time("last_slot", body.last_slot); !valid) return valid;
  if (first.monitor != subject.number || first.result != check_result::down ||
      is_own_trouble(first.reason)) {
    return invalid_field("first", "is not a failed check of this monitor");
  }
  if (body.last_slot < first.slot) return invalid_field("last_slot", "is before the first slot");
  if (body.incident.is_nil()) return invalid_field("incident", "is missing");
  if (body.update.is_nil()) return invalid_field("update", "is missing");
  if (!body.ended_at) return {};
  if (*body.ended_at < first.checked_at()) return invalid_field("ended_at", "is before the start");
  return validate_time("ended_at", *body.ended_at);
}

/// A former owner may lack the heartbeats that contradict its own.
result<void> require_owner(const record_late_outage& body, const apply_context& context) {
  const auto rules = current_settings(context.rows);
  if (!rules) return rules.failure();
  const auto row = find_shard(context.rows, shard_of(body.monitor, rules->shard_count));
  if (!row) return row.failure();
  if (*row && (*row)->epoch == body.epoch && (*row)->owner == context.actor().node) return {};
  return error(errc::aborted, "fenced", "the monitor's shard has another owner");
}

result<void> add_whole_outage(const record_late_outage& body, timestamp ended_at,
                              const monitor& subject, apply_context& context) {
  const auto taken = find_incident(context.rows, body.incident);
  if (auto fresh = require_new(taken, "incident", body.incident); !fresh) return fresh;
  const late_outage made{body.first, body.last_slot, ended_at, body.failed_checks,
                         subject.standing.state == monitor_state::down};
  if (auto written = write_late_outage(context.rows, made); !written) return written;
  if (auto added = add_past_incident(body, subject, context); !added) return added;
  if (made.is_message_due) return {};
  return alert_late_outage(subject, made, context);
}

}  // namespace

command_result apply(const record_late_outage& body, apply_context& context) {
  using enum recorded_past::coverage;
  if (auto allowed = context.require_node(); !allowed) return allowed.failure();
  const auto subject = existing(find_monitor(context.rows, body.monitor), "monitor", body.monitor);
  if (!subject) return subject.failure();
  if (auto valid = validate_run(body, *subject); !valid) return valid.failure();
  if (auto allowed = require_owner(body, context); !allowed) return allowed.failure();
  const auto past = recorded_past::read(context.rows, *subject, body.first.slot);
  if (!past) return past.failure();

  const auto found = past->find(body);
  result<void> added;
  if (found.is == starts_later) {
    const auto last_slot = found.slots.from - std::chrono::milliseconds(1);
    added = write_late_outage(context.rows, {body.first, last_slot, found.began_at, 0, false});
  } else if (found.is == missing && body.ended_at) {
    added = add_whole_outage(body, *body.ended_at, *subject, context);
  } else {
    return std::string();
  }
  if (!added) return added.failure();
  // Lists and status pages keep a monitor's history until an event names the monitor.
  context.emit(subject->account, monitor_updated{*subject});
  return std::string();
}

result<void> heed_late_outages(const record_transition& body, const monitor& subject,
                               apply_context& context) {
  if (!context.has_level(reliable_alerts_level)) return {};
  auto late = late_outages_of(context.rows, subject.number);
  if (!late) return late.failure();
  if (body.to == monitor_state::down) {
    const bool is_recorded = std::ranges::any_of(*late, [&](const late_outage& one) {
      return one.first.slot <= body.slot && body.slot <= one.last_slot;
    });
    if (!is_recorded) return {};
    return error(errc::aborted, "fenced", "that outage has ended and is already recorded");
  }
  if (body.to != monitor_state::up && body.to != monitor_state::degraded) return {};
  std::reverse(late->begin(), late->end());
  for (auto& one : *late) {
    if (!one.is_message_due) continue;
    one.is_message_due = false;
    if (auto written = write_late_outage(context.rows, one); !written) return written;
    if (auto sent = alert_late_outage(subject, one, context); !sent) return sent;
  }
  return {};
}

}  // namespace statushive::storage
