#include "storage/store/incidents/automatic_incident_store.hpp"

#include <algorithm>

#include "proto/model/automatic_incident.hpp"
#include "storage/store/incidents/incident_rows.hpp"
#include "storage/store/incidents/incident_store.hpp"
#include "storage/store/incidents/merge_store.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/monitors/transition_store.hpp"
#include "storage/store/refusals.hpp"

namespace statushive::storage {
namespace {

/// What a monitor says about its incident.
incident_update update_of(const incident& about, const incident_update_id& id,
                          incident_status status, monitor_state state, failure_reason reason,
                          const apply_context& context) {
  return {id, about.id, status, automatic_message(state, reason), context.now(), user_id()};
}

/// The incident after a change that its monitor made, which always finds room to say so.
result<incident> change_by_monitor(const incident& before, incident after, incident_update update,
                                   apply_context& context) {
  if (before.updates >= updates_per_incident_max) {
    const auto erased = erase_latest_of_monitor(context.rows, before.id);
    if (!erased) return erased.failure();
    if (!*erased) return change_incident(before, std::move(after), {}, context);
    --after.updates;
  }
  return change_incident(before, std::move(after), std::move(update), context);
}

/// The monitor's latest automatic incident.
result<std::optional<incident>> latest_of(const table_reader& rows, const outage& known) {
  if (known.incident.is_nil()) return std::optional<incident>();
  auto found = find_incident(rows, known.incident);
  if (found && !*found) return corrupt("outage");
  return found;
}

command_result answer(const std::optional<incident>& before, const incident& after,
                      apply_context& context) {
  auto encoded = encode(after);
  context.record({"incident", after.id.str(), after.account,
                  before ? encode(*before) : std::string(), encoded});
  return encoded;
}

/// A new, open incident that counts one update. It is not stored yet.
incident incident_of(const monitor& subject, const incident_id& id, timestamp started_at,
                     const apply_context& context) {
  incident made;
  made.id = id;
  made.account = subject.account;
  made.spec.title = automatic_title(subject.spec.name);
  made.spec.severity = subject.spec.incident_severity;
  made.spec.monitors = {subject.id};
  made.source = incident_source::monitor;
  made.created_at = made.updated_at = context.now();
  made.started_at = started_at;
  made.updates = 1;
  made.revision = context.revision();
  return made;
}

command_result open_incident(const follow_transition& body, const monitor& subject,
                             const transition_record& change, apply_context& context) {
  auto& rows = context.rows;
  const auto found = find_incident(rows, body.incident);
  if (auto fresh = require_new(found, "incident", body.incident); !fresh) return fresh.failure();
  if (auto room = make_room_for_incident(subject.account, context); !room) return room.failure();

  const auto made = incident_of(subject, body.incident, change.at, context);
  auto update = update_of(made, body.update, made.status, change.to, change.reason, context);
  write_incident_update(rows, update, context.revision());
  if (auto inserted = insert_incident(rows, made); !inserted) return inserted.failure();
  context.emit(made.account, incident_created{made, std::move(update)});
  return answer({}, made, context);
}

command_result begin(const follow_transition& body, const monitor& subject,
                     const transition_record& change, const outage& before,
                     apply_context& context) {
  auto& rows = context.rows;
  auto after = before;
  after.followed_version = body.version;
  if (before.phase != outage_phase::dismissed) after.phase = outage_phase::going_on;
  const auto latest = latest_of(rows, before);
  if (!latest) return latest.failure();
  const auto merged = merged_incidents_of(rows, subject.id);
  if (!merged) return merged.failure();
  const bool is_open = (*latest && !(*latest)->resolved_at) || !merged->empty();
  if (is_open || after.phase == outage_phase::dismissed || !subject.spec.opens_incidents) {
    write_outage(rows, subject.id, before, after);
    return std::string();
  }
  if (body.update.is_nil()) return invalid_field("update", "is missing");
  if (!*latest || change.at - *(*latest)->resolved_at >= reopening_window) {
    auto opened = open_incident(body, subject, change, context);
    if (!opened) return opened;
    after.incident = body.incident;
    write_outage(rows, subject.id, before, after);
    return opened;
  }
  write_outage(rows, subject.id, before, after);
  const auto again = incident_status::investigating;
  const auto now = change_by_monitor(
      **latest, moved_to(**latest, again, context.now()),
      update_of(**latest, body.update, again, change.to, change.reason, context), context);
  if (!now) return now.failure();
  return answer(*latest, *now, context);
}

command_result end(const follow_transition& body, const monitor& subject,
                   const transition_record& change, const outage& before, apply_context& context) {
  auto after = before;
  after.followed_version = body.version;
  after.phase = outage_phase::over;
  const auto latest = latest_of(context.rows, before);
  if (!latest) return latest.failure();
  // What people opened again after the outage was over is theirs to resolve.
  const bool is_theirs = before.phase == outage_phase::over;
  if (!*latest || (*latest)->resolved_at || is_theirs) {
    write_outage(context.rows, subject.id, before, after);
    return std::string();
  }
  if (body.update.is_nil()) return invalid_field("update", "is missing");
  write_outage(context.rows, subject.id, before, after);
  const auto& open = **latest;
  const auto over = incident_status::resolved;
  const auto now = change_by_monitor(
      open, moved_to(open, over, std::max(change.at, open.started_at)),
      update_of(open, body.update, over, change.to, change.reason, context), context);
  if (!now) return now.failure();
  return answer(open, *now, context);
}

/// For an update that no command brought an id for: one command writes at most one of an incident.
incident_update_id id_of_last_update(const incident_id& incident, uint64_t index) {
  auto bytes = incident.bytes();
  for (size_t i = bytes.size(); i > 9; --i, index >>= 8)
    bytes[i - 1] ^= static_cast<uint8_t>(index);
  return incident_update_id(bytes);
}

/// Brings what has counted up to now, but for an outage that goes on.
result<void> forget_silent_outages(const monitor& heard, apply_context& context) {
  const auto before = outage_of(context.rows, heard.id);
  if (!before) return before.failure();
  const auto latest = latest_of(context.rows, *before);
  if (!latest) return latest.failure();
  // The end of its outage may have happened and not counted yet.
  const bool is_open = *latest && !(*latest)->resolved_at;
  if (is_open && before->phase == outage_phase::going_on) return {};
  const bool is_down = heard.standing.state == monitor_state::down;
  auto after = *before;
  after.followed_version = heard.standing.version - (is_down ? 1 : 0);
  if (after.followed_version <= before->followed_version) return {};
  if (after.phase == outage_phase::dismissed) after.phase = outage_phase::over;
  write_outage(context.rows, heard.id, *before, after);
  return {};
}

}  // namespace

command_result apply(const follow_transition& body, apply_context& context) {
  if (auto allowed = context.require_node(); !allowed) return allowed.failure();
  const auto found = find_monitor(context.rows, body.monitor);
  if (!found) return found.failure();
  if (!*found) return std::string();
  const auto& subject = **found;
  if (body.version > subject.standing.version) {
    return invalid_field("version", "is " + std::to_string(body.version) +
                                        ", the monitor has reached " +
                                        std::to_string(subject.standing.version));
  }
  const auto known = outage_of(context.rows, subject.id);
  if (!known) return known.failure();
  if (body.version <= known->followed_version) return std::string();
  const auto change = find_transition(context.rows, subject.number, body.version);
  if (!change) return change.failure();
  // None led to the first version, and the history forgets the oldest ones.
  if (!*change) return std::string();

  const auto asked = automatic_status((*change)->to);
  if (!asked) {
    auto after = *known;
    after.followed_version = body.version;
    write_outage(context.rows, subject.id, *known, after);
    return std::string();
  }
  return *asked == incident_status::resolved ? end(body, subject, **change, *known, context)
                                             : begin(body, subject, **change, *known, context);
}

result<void> end_outage(const monitor& unwatched, apply_context& context) {
  if (auto left = leave_merged(unwatched.id, monitor_state::paused, context); !left) return left;
  const auto before = outage_of(context.rows, unwatched.id);
  if (!before) return before.failure();
  const auto latest = latest_of(context.rows, *before);
  if (!latest) return latest.failure();
  write_outage(context.rows, unwatched.id, *before,
               {unwatched.standing.version, outage_phase::over, before->incident});
  if (!*latest || (*latest)->resolved_at) return {};
  const auto now = resolve_by_monitor(**latest, monitor_state::paused, context);
  if (!now) return now.failure();
  return {};
}

result<void> add_past_incident(const record_late_outage& body, const monitor& subject,
                               apply_context& context) {
  if (!subject.spec.opens_incidents) return {};
  if (auto room = make_room_for_incident(subject.account, context); !room) {
    // The downtime and the message do not depend on the incident.
    return room.failure().code() == errc::resource_exhausted ? result<void>() : room;
  }
  const auto began_at = body.first.checked_at();
  const auto made = moved_to(incident_of(subject, body.incident, began_at, context),
                             incident_status::resolved, body.ended_at.value_or(began_at));
  incident_update update{body.update,   made.id, made.status, late_outage_message(body.first.reason),
                         context.now(), user_id()};
  write_incident_update(context.rows, update, context.revision());
  if (auto inserted = insert_incident(context.rows, made); !inserted) return inserted;
  context.emit(made.account, incident_created{made, std::move(update)});
  return {};
}

result<incident> resolve_by_monitor(const incident& open, monitor_state now,
                                    apply_context& context) {
  const auto over = incident_status::resolved;
  return change_by_monitor(open, moved_to(open, over, context.now()),
                           update_of(open, id_of_last_update(open.id, context.revision()), over,
                                     now, failure_reason::none, context),
                           context);
}

result<void> heed_change(const monitor& before, const monitor& after, apply_context& context) {
  if (before.spec.active && !after.spec.active) return end_outage(after, context);
  if (before.spec.opens_incidents || !after.spec.opens_incidents) return {};
  return forget_silent_outages(after, context);
}

}  // namespace statushive::storage
