#include "storage/store/incidents/merge_store.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "storage/store/incidents/automatic_incident_store.hpp"
#include "storage/store/incidents/incident_rows.hpp"
#include "storage/store/incidents/incident_store.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/refusals.hpp"

namespace statushive::storage {
namespace {

constexpr char others_field[] = "incident_ids";

/// By the log index of their commands, which is their order.
using written_updates = std::map<uint64_t, incident_update>;

result<void> require_open(const incident& one) {
  if (!one.resolved_at) return {};
  return invalid_field(others_field, "must be open, and " + one.id.str() + " is resolved");
}

result<std::vector<incident>> others_of(const merge_incidents& body, const account_id& owner,
                                        const table_reader& rows) {
  std::vector<incident> others;
  for (const auto& id : std::set(body.others.begin(), body.others.end())) {
    if (id == body.id) continue;
    auto found = find_incident(rows, id);
    if (auto own = require_owned(found, owner, id, others_field); !own) return own.failure();
    if (auto open = require_open(**found); !open) return open.failure();
    others.push_back(**std::move(found));
  }
  return others;
}

void absorb(incident& all, const incident& other) {
  auto& spec = all.spec;
  for (const auto& id : other.spec.monitors) {
    if (spec.monitors.size() <= incident_monitors_max && std::ranges::count(spec.monitors, id) == 0)
      spec.monitors.push_back(id);
  }
  spec.severity = std::max(spec.severity, other.spec.severity);
  if (spec.page.is_nil()) spec.page = other.spec.page;
  if (!spec.postmortem.empty() && !other.spec.postmortem.empty()) spec.postmortem += "\n\n";
  spec.postmortem += other.spec.postmortem;
  all.started_at = std::min(all.started_at, other.started_at);
  if (!all.acknowledged) all.acknowledged = other.acknowledged;
}

result<void> add_peoples_updates(const table_reader& rows, const incident_id& of,
                                 written_updates& to) {
  bool is_sound = true;
  auto scanned = rows.scan(table::incident_updates, of.raw(),
                           [&](std::string_view key, std::string_view value) {
                             const auto index = decode_u64(key.substr(of.raw().size()));
                             auto update = decode<incident_update>(value);
                             is_sound = index && update;
                             if (is_sound && !update->author.is_nil())
                               to.emplace(*index, *std::move(update));
                             return is_sound && to.size() <= updates_per_incident_max;
                           });
  if (!is_sound) return corrupt("incident update");
  return scanned;
}

result<void> validate_merged(const incident& all) {
  if (all.spec.monitors.size() > incident_monitors_max) {
    return invalid_field(others_field, "affect more than the " +
                                           std::to_string(incident_monitors_max) +
                                           " monitors that one incident may have");
  }
  if (all.updates > updates_per_incident_max) {
    return error(errc::resource_exhausted, "too_many_incident_updates",
                 "together they have more than the " + std::to_string(updates_per_incident_max) +
                     " updates that one incident may have");
  }
  return validate(all.spec);
}

/// What is `unknown` may still be down.
result<bool> has_outage(const table_reader& rows, const incident& of, const monitor_id& but) {
  for (const auto& id : of.spec.monitors) {
    const auto found = find_monitor(rows, id);
    if (!found) return found.failure();
    if (id == but || !*found) continue;
    const auto state = (*found)->standing.state;
    if (state == monitor_state::down || state == monitor_state::unknown) return true;
  }
  return false;
}

result<incident> resolved_if_over(const incident& open, const monitor_id& but, monitor_state now,
                                  apply_context& context) {
  const auto goes_on = has_outage(context.rows, open, but);
  if (!goes_on) return goes_on.failure();
  if (*goes_on) return open;
  return resolve_by_monitor(open, now, context);
}

}  // namespace

command_result apply(const merge_incidents& body, apply_context& context) {
  auto& rows = context.rows;
  const auto current = editable(find_incident(rows, body.id), "incident", body.id, context);
  if (!current) return current.failure();
  if (auto open = require_open(*current); !open) return open.failure();
  const auto others = others_of(body, current->account, rows);
  if (!others) return others.failure();
  if (others->empty()) return encode(*current);

  auto all = *current;
  all.is_merged = true;
  written_updates written;
  for (const auto& other : *others) {
    absorb(all, other);
    if (auto read = add_peoples_updates(rows, other.id, written); !read) return read.failure();
  }
  all.updates += static_cast<uint32_t>(written.size());
  if (auto valid = validate_merged(all); !valid) return valid.failure();

  // It is no longer up to the monitor that opened it alone.
  if (auto freed = note_erased(rows, *current); !freed) return freed.failure();
  for (const auto& other : *others) {
    if (auto erased = erase_incident(rows, other); !erased) return erased.failure();
    context.emit(all.account, incident_deleted{other.id});
  }
  for (auto& [index, update] : written) {
    update.incident = all.id;
    write_incident_update(rows, update, index);
  }
  auto now = change_incident(*current, std::move(all), {}, context);
  // The last monitor may have recovered a moment ago.
  if (now && now->source == incident_source::monitor)
    now = resolved_if_over(*now, {}, monitor_state::up, context);
  if (!now) return now.failure();
  context.record({"incident", now->id.str(), now->account, encode(*current), encode(*now)});
  return encode(*now);
}

result<std::vector<incident>> merged_incidents_of(const table_reader& rows, const monitor_id& id) {
  auto open = list_of_monitor(rows, id, {.status = {}, .monitor = {}, .only_open = true},
                              {incidents_per_account_max, 0});
  if (!open) return open.failure();
  std::erase_if(open->incidents, [](const incident& one) { return !one.is_merged; });
  return std::move(open->incidents);
}

result<void> leave_merged(const monitor_id& id, monitor_state now, apply_context& context) {
  const auto merged = merged_incidents_of(context.rows, id);
  if (!merged) return merged.failure();
  for (const auto& one : *merged) {
    if (const auto after = resolved_if_over(one, id, now, context); !after) return after.failure();
  }
  return {};
}

}  // namespace statushive::storage
