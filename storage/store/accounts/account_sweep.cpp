#include "storage/store/accounts/account_sweep.hpp"

#include <algorithm>

#include "storage/store/accounts/account_store.hpp"
#include "storage/store/accounts/plan_adjustment.hpp"
#include "storage/store/incidents/incident_rows.hpp"
#include "storage/store/incidents/incident_store.hpp"
#include "storage/store/index_page.hpp"
#include "storage/store/loose_ends.hpp"
#include "storage/store/monitors/monitor_rows.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/notifications/channel_store.hpp"
#include "storage/store/owned/owned_store.hpp"
#include "storage/store/pages/status_page_store.hpp"
#include "storage/store/records/idempotency_store.hpp"

namespace statushive::storage {
namespace {

/// Resources of one kind that one command may remove of a deleted account.
constexpr uint32_t swept_resources_max = swept_monitors_max;

std::string encode(const sweep_cursor& cursor) {
  return encode_u32(cursor.next.value()) + encode_u32(cursor.kept);
}

result<sweep_cursor> decode_cursor(std::string_view bytes) {
  const auto next = decode_u32(bytes.substr(0, 4));
  const auto kept = decode_u32(bytes.substr(std::min<size_t>(4, bytes.size())));
  if (!next || !kept) return corrupt("account to sweep");
  return sweep_cursor{monitor_number(*next), *kept};
}

// Parts of what a deleted account owned. Each removes about `room` rows and answers how many; fewer
// say that nothing is left of its kind.

/// Erases the resources, which an index named, until there is no more room.
template <class Value, class Id, class Erase>
result<uint64_t> erase_each(const result<std::vector<Id>>& ids,
                            result<std::optional<Value>> (*find)(const table_reader&, const Id&),
                            uint64_t room, const apply_context& context, Erase erase) {
  if (!ids) return ids.failure();
  uint64_t removed = 0;
  for (const auto& id : *ids) {
    if (removed >= room) return removed;
    const auto found = find(context.rows, id);
    if (!found) return found.failure();
    if (!*found) return corrupt("index of an account");
    const result<uint64_t> erased = erase(**found);
    if (!erased) return erased.failure();
    removed += *erased;
  }
  // There may be more than these.
  return ids->size() == swept_resources_max ? std::max(removed, room) : removed;
}

result<uint64_t> erase_pages(const account_id& owner, uint64_t room, sweep_cursor&,
                             apply_context& context) {
  const auto ids = ids_on_page<status_page_id>(context.rows, table::status_pages_by_name,
                                               owner.raw(), {swept_resources_max, 0});
  return erase_each(ids, find_status_page, room, context,
                    [&](const status_page& gone) { return erase_status_page(gone, context); });
}

result<uint64_t> erase_notifications(const account_id& owner, uint64_t room, sweep_cursor&,
                                     apply_context& context) {
  return erase_notifications_of(owner, room, context);
}

result<uint64_t> erase_monitors(const account_id& owner, uint64_t room, sweep_cursor& reached,
                                apply_context& context) {
  const auto ids = monitors_from(context.rows, owner, reached.next, swept_resources_max);
  return erase_each(ids, find_monitor, room, context, [&](const monitor& gone) {
    context.emit(owner, monitor_deleted{gone.id, gone.number});
    reached.next = monitor_number(gone.number.value() + 1);
    return erase_monitor(context.rows, gone);
  });
}

result<uint64_t> erase_incidents(const account_id& owner, uint64_t room, sweep_cursor&,
                                 apply_context& context) {
  const auto ids = ids_on_page<incident_id>(context.rows, table::incidents_by_age, owner.raw(),
                                            {swept_resources_max, 0});
  return erase_each(ids, find_incident, room, context, [&](const incident& gone) {
    context.emit(owner, incident_deleted{gone.id});
    return erase_incident(context.rows, gone);
  });
}

result<uint64_t> erase_resources(const account_id& owner, uint64_t, sweep_cursor&,
                                 apply_context& context) {
  result<uint64_t> removed = 0;
  owned_specs::each([&]<class Spec>() {
    if (!removed) return;
    const auto more = owned_store<Spec>::erase_all_of(context.rows, owner);
    removed = more ? result<uint64_t>(*removed + *more) : more;
  });
  return removed;
}

result<uint64_t> erase_loose_ends(const account_id& owner, uint64_t room, sweep_cursor&,
                                  apply_context& context) {
  return erase_loose_ends_of(context.rows, owner, room);
}

result<uint64_t> erase_idempotency_keys(const account_id& owner, uint64_t room, sweep_cursor&,
                                        apply_context& context) {
  return erase_idempotency_keys_of(context.rows, owner, room);
}

/// Removes a part of what a deleted account owned; status pages first, which strangers see.
result<sweep_step> erase_owned(const account_id& owner, const sweep_cursor& from,
                               apply_context& context) {
  sweep_step step{from};
  for (const auto erase : {erase_pages, erase_notifications, erase_monitors, erase_incidents,
                           erase_resources, erase_loose_ends, erase_idempotency_keys}) {
    const auto room = swept_account_rows_max - step.changes;
    const auto erased = erase(owner, room, step.reached, context);
    if (!erased) return erased.failure();
    step.changes += *erased;
    if (*erased >= room) return step;
  }
  step.is_finished = true;
  return step;
}

/// Brings an account's monitors in line with its plan, or removes what it owned. Answers whether
/// anything changed but the cursor.
result<bool> sweep(const account_id& account, const sweep_cursor& from, apply_context& context) {
  const auto owner = find_account(context.rows, account);
  if (!owner) return owner.failure();
  const auto step =
      *owner ? adjust_monitors(**owner, from, context) : erase_owned(account, from, context);
  if (!step) return step.failure();
  if (step->is_finished) {
    context.rows.erase(table::accounts_to_sweep, account.raw());
  } else {
    context.rows.put(table::accounts_to_sweep, account.raw(), encode(step->reached));
  }
  return step->changes > 0;
}

}  // namespace

result<std::vector<account_id>> accounts_to_sweep(const table_reader& rows, size_t limit) {
  auto accounts = accounts_with_loose_ends(rows, limit);
  if (!accounts || limit == 0) return accounts;
  std::optional<error> failure;
  const auto most = accounts->size() + limit;
  auto scanned =
      rows.scan(table::accounts_to_sweep, {}, [&](std::string_view key, std::string_view) {
        const auto id = account_id::from_raw(key);
        if (!id) failure = id.failure();
        if (id) accounts->push_back(*id);
        return id && accounts->size() < most;
      });
  if (!scanned) return scanned.failure();
  if (failure) return *failure;
  std::ranges::sort(*accounts);
  const auto repeated = std::ranges::unique(*accounts);
  accounts->erase(repeated.begin(), repeated.end());
  accounts->resize(std::min(limit, accounts->size()));
  return accounts;
}

result<bool> is_to_be_swept(const table_reader& rows, const account_id& account) {
  const auto row = rows.find(table::accounts_to_sweep, account.raw());
  if (!row) return row.failure();
  return row->has_value();
}

result<void> begin_sweep(const account_id& account, apply_context& context) {
  const auto swept = sweep(account, {}, context);
  if (!swept) return swept.failure();
  return {};
}

command_result apply(const sweep_account& body, apply_context& context) {
  if (auto allowed = context.require_node(); !allowed) return allowed.failure();
  const auto cursor =
      decoded(context.rows.find(table::accounts_to_sweep, body.account.raw()), decode_cursor);
  if (!cursor) return cursor.failure();
  const auto swept =
      *cursor ? sweep(body.account, **cursor, context) : tie_loose_end(body.account, context);
  if (!swept) return swept.failure();
  if (!*swept) return std::string();
  const auto owner = find_account(context.rows, body.account);
  if (!owner) return owner.failure();
  auto now = *owner ? statushive::encode(**owner) : std::string();
  context.record({"account", body.account.str(), body.account, now, now});
  return std::string();
}

}  // namespace statushive::storage
