#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "proto/model/command.hpp"
#include "proto/model/incident.hpp"
#include "storage/store/apply_context.hpp"
#include "storage/store/listing.hpp"

namespace statushive::storage {

// Incidents with their updates: the tables from `incidents` to `incident_counts`. What monitors do
// with theirs stands in automatic_incident_store.hpp.

/// One point read.
[[nodiscard]] result<std::optional<incident>> find_incident(const table_reader& rows,
                                                            const incident_id& id);
/// With all its updates, oldest first.
[[nodiscard]] result<std::optional<incident_report>> find_incident_report(const table_reader& rows,
                                                                          const incident_id& id);
/// Newest first by creation. Reads offset + limit rows of one index, and limit incidents; of a
/// monitor's, all rows of its index.
[[nodiscard]] result<incident_page> list_incidents(const table_reader& rows,
                                                   const account_id& account,
                                                   const incident_filter& filter,
                                                   const page& wanted);
/// The same of one monitor, whoever owns it.
[[nodiscard]] result<incident_page> list_of_monitor(const table_reader& rows,
                                                    const monitor_id& monitor,
                                                    const incident_filter& filter,
                                                    const page& wanted);
/// The open ones, newest first by creation, then those that were resolved at `since` or later, the
/// latest first; the visitor returns false to end.
[[nodiscard]] result<void> visit_recent_incidents(
    const table_reader& rows, const account_id& account, timestamp since,
    const std::function<bool(const incident&)>& visit);

/// Makes room for one more incident of the account: where it has incidents_per_account_max, the one
/// that was resolved first goes. Errors: resource_exhausted `too_many_incidents` where none is.
[[nodiscard]] result<void> make_room_for_incident(const account_id& account,
                                                  apply_context& context);
/// Stores the incident as the command leaves it, with the update that it adds, if any, and emits
/// the event. Sets `updated_at`, `revision` and `updates`, and returns it so.
/// REQUIRES: `before` is stored.
[[nodiscard]] result<incident> change_incident(const incident& before, incident after,
                                               std::optional<incident_update> update,
                                               apply_context& context);

// Of all of them: permission_denied `not_owner` or `role_too_low` for a user who may not change the
// account's incidents, not_found `not_found`, invalid_argument at the field. A page or a monitor of
// another account is permission_denied `not_owner`, one that does not exist invalid_argument, at
// `status_page_id`, at `monitor_id` for the only monitor and at `affected_monitor_ids` for others.

/// Answers the incident. Further refusals: already_exists; resource_exhausted `too_many_incidents`.
[[nodiscard]] command_result apply(const create_incident& body, apply_context& context);

/// A patch that changes nothing leaves nothing behind. Further refusals: aborted `if_match_failed`.
[[nodiscard]] command_result apply(const update_incident& body, apply_context& context);

/// An automatic incident does not come back for the same outage. Further refusals: aborted
/// `if_match_failed`.
[[nodiscard]] command_result apply(const delete_incident& body, apply_context& context);

/// Answers an incident_report with the one new update. Further refusals: aborted `if_match_failed`;
/// resource_exhausted `too_many_incident_updates`.
[[nodiscard]] command_result apply(const add_incident_update& body, apply_context& context);

}  // namespace statushive::storage
