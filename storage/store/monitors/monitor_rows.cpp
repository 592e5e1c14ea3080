#include "storage/store/monitors/monitor_rows.hpp"

#include <algorithm>

#include "storage/store/incidents/outage_rows.hpp"
#include "storage/store/index_rows.hpp"
#include "storage/store/monitors/late_outage_rows.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/monitors/transition_store.hpp"

namespace statushive::storage {
namespace {

/// Rows of a monitor beside its history and its tags: the monitor and three indexes.
constexpr uint64_t own_rows = 4;

/// What lists find a monitor by.
std::vector<index_row> list_rows(const monitor& value) {
  const auto& spec = value.spec;
  std::vector<index_row> rows = {
      {table::monitors_by_name, owned_name_key(value.account, spec.name, value.id), {}},
      {table::monitors_by_activity,
       monitor_activity_key(value.account, spec.active, spec.name, value.id),
       {}}};
  for (const auto& tag : spec.tags) {
    rows.push_back({table::monitors_by_tag,
                    monitor_tag_key(value.account, tag, spec.name, value.id),
                    std::string(1, spec.active ? '\1' : '\0')});
  }
  return rows;
}

/// Changes an account's counters by what one monitor was and is.
result<void> count(table_writer& rows, const account_id& account, const monitor* before,
                   const monitor* after) {
  auto counts = monitor_counts_of(rows, account);
  if (!counts) return counts.failure();
  const auto is_active = [](const monitor* m) { return m != nullptr && m->spec.active ? 1u : 0u; };
  const auto total = counts->total + (after != nullptr ? 1u : 0u);
  const auto active = counts->active + is_active(after);
  const auto total_less = before != nullptr ? 1u : 0u;
  if (total < total_less || active < is_active(before)) return corrupt("monitor counts");
  if (total == total_less) {
    rows.erase(table::monitor_counts, account.raw());
  } else {
    rows.put(table::monitor_counts, account.raw(),
             encode_u32(total - total_less) + encode_u32(active - is_active(before)));
  }
  return {};
}

}  // namespace

monitor_state unchecked_state(const monitor_spec& spec) {
  return spec.active ? monitor_state::pending : monitor_state::paused;
}

monitor_standing restarted(const monitor& before, const monitor_spec& spec, timestamp now) {
  return {unchecked_state(spec), before.standing.version + 1, now, failure_reason::none};
}

transition_record change_of(const monitor& before, const monitor& after) {
  transition_record made;
  made.version = after.standing.version;
  made.from = before.standing.state;
  made.to = after.standing.state;
  made.at = after.standing.since;
  made.reason = after.standing.reason;
  return made;
}

result<void> insert_monitor(table_writer& rows, const monitor& made) {
  if (auto counted = count(rows, made.account, nullptr, &made); !counted) return counted;
  rows.put(table::monitors, made.id.raw(), encode(made));
  rows.put(table::monitors_by_number, monitor_number_key(made.account, made.number), made.id.raw());
  change_index(rows, {}, list_rows(made));
  return {};
}

result<void> replace_monitor(table_writer& rows, const monitor& before, const monitor& after) {
  rows.put(table::monitors, after.id.raw(), encode(after));
  if (after.standing.version != before.standing.version) {
    write_transition(rows, after.number, change_of(before, after));
  }
  change_index(rows, list_rows(before), list_rows(after));
  if (after.spec.active == before.spec.active) return {};
  return count(rows, after.account, &before, &after);
}

result<uint64_t> erase_monitor(table_writer& rows, const monitor& gone) {
  if (auto counted = count(rows, gone.account, &gone, nullptr); !counted) return counted.failure();
  rows.erase(table::monitors, gone.id.raw());
  if (gone.spec.type == monitor_type::push) rows.erase(table::pushes, gone.id.raw());
  rows.erase(table::monitors_by_number, monitor_number_key(gone.account, gone.number));
  change_index(rows, list_rows(gone), {});
  erase_transitions(rows, gone.number, gone.standing.version);
  const auto late = erase_late_outages(rows, gone.number);
  if (!late) return late.failure();
  const auto followed = outage_of(rows, gone.id);
  if (!followed) return followed.failure();
  if (*followed != outage()) erase_outage(rows, gone.id, *followed);
  return own_rows + *late + gone.spec.tags.size() +
         std::min(gone.standing.version, transitions_per_monitor_max);
}

}  // namespace statushive::storage
