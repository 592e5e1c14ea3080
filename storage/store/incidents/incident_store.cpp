#include "storage/store/incidents/incident_store.hpp"

#include <algorithm>
#include <functional>

#include "storage/store/accounts/account_store.hpp"
#include "storage/store/incidents/incident_rows.hpp"
#include "storage/store/index_page.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/pages/status_page_store.hpp"
#include "storage/store/refusals.hpp"

namespace statushive::storage {
namespace {

result<incident> editable_incident(const incident_id& id, const apply_context& context) {
  return editable(find_incident(context.rows, id), "incident", id, context);
}

/// That the page and the monitors which an incident names are there, and its account's.
result<void> validate_named(const table_reader& rows, const account_id& owner,
                            const status_page_id& page, const std::vector<monitor_id>& monitors) {
  if (!page.is_nil()) {
    auto owned = require_owned(find_status_page(rows, page), owner, page, "status_page_id");
    if (!owned) return owned;
  }
  const auto* field = monitors.size() == 1 ? "monitor_id" : "affected_monitor_ids";
  for (const auto& id : monitors) {
    if (auto owned = require_owned(find_monitor(rows, id), owner, id, field); !owned) return owned;
  }
  return {};
}

result<void> validate_creation(const create_incident& body, const apply_context& context) {
  if (auto allowed = context.require_editor_of(body.account); !allowed) return allowed;
  const auto found = find_incident(context.rows, body.id);
  if (auto fresh = require_new(found, "incident", body.id); !fresh) return fresh;
  if (auto valid = validate(body.spec); !valid) return valid;
  if (!body.message.empty()) {
    if (auto valid = validate_incident_message(body.message); !valid) return valid;
    if (body.update.is_nil()) return invalid_field("update", "is missing");
  }
  return validate_named(context.rows, body.account, body.spec.page, body.spec.monitors);
}

result<incident> patched(incident value, const incident_patch& patch,
                         const apply_context& context) {
  value.spec = patch.applied_to(std::move(value.spec));
  if (patch.status) value = moved_to(std::move(value), *patch.status, context.now());
  if (!patch.acknowledged) return value;
  if (!*patch.acknowledged) {
    value.acknowledged.reset();
  } else if (!value.acknowledged) {
    if (context.actor().user.is_nil()) return invalid_field("acknowledged", "is for people");
    value.acknowledged = {context.actor().user, context.now()};
  }
  return value;
}

/// Newest first by creation.
result<std::vector<incident_id>> open_incidents(const table_reader& rows,
                                                const account_id& account) {
  std::vector<std::string> keys;  // Behind the status: created_at, then the id.
  for (const auto status :
       {incident_status::investigating, incident_status::identified, incident_status::monitoring}) {
    const auto prefix = incident_status_prefix(account, status);
    auto scanned =
        rows.scan(table::incidents_by_status, prefix, [&](std::string_view key, std::string_view) {
          keys.emplace_back(key.substr(prefix.size()));
          return true;
        });
    if (!scanned) return scanned.failure();
  }
  std::ranges::sort(keys, std::greater());
  std::vector<incident_id> ids;
  for (const auto& key : keys) {
    const auto id = id_at_end<incident_id>(key);
    if (!id) return id.failure();
    ids.push_back(*id);
  }
  return ids;
}

result<incident_page> list_open(const table_reader& rows, const account_id& account,
                                const page& wanted) {
  auto ids = open_incidents(rows, account);
  if (!ids) return ids.failure();
  const auto total = static_cast<uint32_t>(ids->size());
  cut(*ids, wanted);
  auto found = values_of(rows, *ids, find_incident);
  if (!found) return found.failure();
  return incident_page{*std::move(found), total};
}

/// The latest first.
result<std::vector<incident_id>> incidents_ended_since(const table_reader& rows,
                                                       const account_id& account, timestamp since) {
  std::vector<incident_id> ids;
  std::optional<error> failure;
  auto scanned = rows.scan_backward(
      table::incidents_by_end, account.raw(), [&](std::string_view key, std::string_view) {
        const auto end = expiry_of_key(key.substr(account.raw().size()));
        const auto id = id_at_end<incident_id>(key);
        if (!end || !id) failure = corrupt("incident index");
        if (failure || *end < since) return false;
        ids.push_back(*id);
        return true;
      });
  if (!scanned) return scanned.failure();
  if (failure) return *failure;
  return ids;
}

}  // namespace

result<std::optional<incident>> find_incident(const table_reader& rows, const incident_id& id) {
  return decoded(rows.find(table::incidents, id.raw()), decode<incident>);
}

result<std::optional<incident_report>> find_incident_report(const table_reader& rows,
                                                            const incident_id& id) {
  auto found = find_incident(rows, id);
  if (!found) return found.failure();
  if (!*found) return std::optional<incident_report>();
  incident_report report{std::move(**found), {}};
  auto visited = visit_decoded(
      rows, table::incident_updates, decode<incident_update>,
      [&](incident_update&& update) {
        report.updates.push_back(std::move(update));
        return true;
      },
      id.raw());
  if (!visited) return visited.failure();
  return std::optional(std::move(report));
}

result<incident_page> list_of_monitor(const table_reader& rows, const monitor_id& monitor,
                                      const incident_filter& filter, const page& wanted) {
  std::vector<incident_id> ids;
  std::optional<error> failure;
  incident_page listed;
  auto scanned = rows.scan_backward(
      table::incidents_by_monitor, monitor.raw(), [&](std::string_view key, std::string_view of) {
        const auto id = id_at_end<incident_id>(key);
        if (!id || of.size() != 1) {
          failure = corrupt("incident index");
          return false;
        }
        const auto status = static_cast<incident_status>(of.front());
        if (filter.status && status != *filter.status) return true;
        if (filter.only_open && status == incident_status::resolved) return true;
        if (listed.total++ >= wanted.offset && ids.size() < wanted.limit) ids.push_back(*id);
        return true;
      });
  if (!scanned) return scanned.failure();
  if (failure) return *failure;
  auto found = values_of(rows, ids, find_incident);
  if (!found) return found.failure();
  listed.incidents = *std::move(found);
  return listed;
}

result<incident_page> list_incidents(const table_reader& rows, const account_id& account,
                                     const incident_filter& filter, const page& wanted) {
  if (filter.monitor) {
    const auto owner = find_monitor(rows, *filter.monitor);
    if (!owner) return owner.failure();
    if (!*owner || (*owner)->account != account) return incident_page{};
    return list_of_monitor(rows, *filter.monitor, filter, wanted);
  }
  if (filter.only_open) return list_open(rows, account, wanted);
  auto counts = incident_counts_of(rows, account);
  if (!counts) return counts.failure();
  incident_page listed;
  listed.total = filter.status ? counts->of(*filter.status) : counts->total();
  if (wanted.offset >= listed.total) return listed;
  const auto ids = filter.status
                       ? ids_on_page<incident_id>(rows, table::incidents_by_status,
                                                  incident_status_prefix(account, *filter.status),
                                                  wanted, reading_order::backward)
                       : ids_on_page<incident_id>(rows, table::incidents_by_age, account.raw(),
                                                  wanted, reading_order::backward);
  if (!ids) return ids.failure();
  auto found = values_of(rows, *ids, find_incident);
  if (!found) return found.failure();
  listed.incidents = *std::move(found);
  return listed;
}

result<void> visit_recent_incidents(const table_reader& rows, const account_id& account,
                                    timestamp since,
                                    const std::function<bool(const incident&)>& visit) {
  auto ids = open_incidents(rows, account);
  if (!ids) return ids.failure();
  const auto ended = incidents_ended_since(rows, account, since);
  if (!ended) return ended.failure();
  ids->insert(ids->end(), ended->begin(), ended->end());
  for (const auto& id : *ids) {
    const auto found = find_incident(rows, id);
    if (!found) return found.failure();
    // The reader may have moved on since the index was read.
    if (*found && !visit(**found)) return {};
  }
  return {};
}

result<void> make_room_for_incident(const account_id& account, apply_context& context) {
  const auto counts = incident_counts_of(context.rows, account);
  if (!counts) return counts.failure();
  if (counts->total() < incidents_per_account_max) return {};
  const auto oldest = ids_on_page<incident_id>(context.rows, table::incidents_by_end, account.raw(),
                                               {.limit = 1, .offset = 0});
  if (!oldest) return oldest.failure();
  if (oldest->empty()) {
    return error(errc::resource_exhausted, "too_many_incidents",
                 "the account has " + std::to_string(counts->total()) +
                     " incidents that are not resolved, as many as it may")
        .hinting("resolve those that are over");
  }
  const auto gone = find_incident(context.rows, oldest->front());
  if (!gone) return gone.failure();
  if (!*gone) return corrupt("incident index");
  if (auto erased = erase_incident(context.rows, **gone); !erased) return erased.failure();
  context.emit(account, incident_deleted{(*gone)->id});
  return {};
}

result<incident> change_incident(const incident& before, incident after,
                                 std::optional<incident_update> update, apply_context& context) {
  after.updated_at = context.now();
  after.revision = context.revision();
  if (update) {
    write_incident_update(context.rows, *update, context.revision());
    ++after.updates;
  }
  if (auto replaced = replace_incident(context.rows, before, after); !replaced) {
    return replaced.failure();
  }
  context.emit(after.account, incident_updated{after, std::move(update)});
  return after;
}

command_result apply(const create_incident& body, apply_context& context) {
  const auto owner = existing_account(context.rows, body.account);
  if (!owner) return owner.failure();
  if (auto valid = validate_creation(body, context); !valid) return valid.failure();
  if (auto room = make_room_for_incident(owner->id, context); !room) return room.failure();

  incident made;
  made.id = body.id;
  made.account = owner->id;
  made.spec = body.spec;
  made.created_at = made.started_at = made.updated_at = context.now();
  made.revision = context.revision();
  made = moved_to(std::move(made), body.status, context.now());
  std::optional<incident_update> update;
  if (!body.message.empty()) {
    update = {body.update, made.id, made.status, body.message, context.now(), context.actor().user};
    write_incident_update(context.rows, *update, context.revision());
    made.updates = 1;
  }
  if (auto inserted = insert_incident(context.rows, made); !inserted) return inserted.failure();
  auto encoded = encode(made);
  context.emit(made.account, incident_created{made, std::move(update)});
  context.record({"incident", made.id.str(), made.account, {}, encoded});
  return encoded;
}

command_result apply(const update_incident& body, apply_context& context) {
  const auto current = editable_incident(body.id, context);
  if (!current) return current.failure();
  auto changed = patched(*current, body.patch, context);
  if (!changed) return changed.failure();
  if (auto valid = validate(changed->spec); !valid) return valid.failure();
  auto named =
      validate_named(context.rows, current->account, body.patch.page.value_or(status_page_id()),
                     body.patch.monitors.value_or(std::vector<monitor_id>()));
  if (!named) return named.failure();

  auto before = encode(*current);
  if (*changed == *current) return before;
  const auto now = change_incident(*current, *std::move(changed), {}, context);
  if (!now) return now.failure();
  auto after = encode(*now);
  context.record({"incident", now->id.str(), now->account, std::move(before), after});
  return after;
}

command_result apply(const delete_incident& body, apply_context& context) {
  const auto current = editable_incident(body.id, context);
  if (!current) return current.failure();

  if (auto erased = erase_incident(context.rows, *current); !erased) return erased.failure();
  context.emit(current->account, incident_deleted{current->id});
  context.record({"incident", current->id.str(), current->account, encode(*current), {}});
  return std::string();
}

command_result apply(const add_incident_update& body, apply_context& context) {
  const auto current = editable_incident(body.incident, context);
  if (!current) return current.failure();
  if (body.id.is_nil()) return invalid_field("id", "is missing");
  if (auto valid = validate_incident_message(body.message); !valid) return valid.failure();
  if (current->updates >= updates_per_incident_max) {
    return error(errc::resource_exhausted, "too_many_incident_updates",
                 "the incident has " + std::to_string(current->updates) +
                     " updates, as many as it may")
        .hinting("open another incident");
  }

  const incident_update update{body.id,      current->id,   body.status,
                               body.message, context.now(), context.actor().user};
  const auto now =
      change_incident(*current, moved_to(*current, body.status, context.now()), update, context);
  if (!now) return now.failure();
  context.record({"incident", now->id.str(), now->account, encode(*current), encode(*now)});
  return encode(incident_report{*now, {update}});
}

}  // namespace statushive::storage
