#pragma once

#include "proto/model/command.hpp"
#include "proto/model/monitor.hpp"
#include "storage/store/apply_context.hpp"
#include "storage/store/incidents/outage_rows.hpp"

namespace statushive::storage {

// The incidents that monitors open and resolve by themselves. Which transitions have counted stands
// in the table `outages` (outage_rows.hpp); why it is so in storage/decisions/0004.

/// For nodes. Answers the incident if it changed or was made, else nothing. A transition at or
/// below the last one that counted, or of a monitor that is gone, changes nothing and leaves no
/// trace. Refusals: permission_denied `node_only`; invalid_argument at `version` for one that the
/// monitor has not reached, and at `incident` and `update` where an id is needed and missing;
/// already_exists; resource_exhausted `too_many_incidents`, after which the transition has not
/// counted.
[[nodiscard]] command_result apply(const follow_transition& body, apply_context& context);

/// What a change of a monitor by its owner or a plan means to its automatic incident. A pause ends
/// it. Where the monitor opens incidents from now on, outages of the time in which it did not count
/// no more, but for one that goes on. REQUIRES: `after` is stored.
[[nodiscard]] result<void> heed_change(const monitor& before, const monitor& after,
                                       apply_context& context);

/// Resolves the monitor's automatic incident, if one is open: the monitor is no longer watched.
/// What came before its current version counts no more.
[[nodiscard]] result<void> end_outage(const monitor& unwatched, apply_context& context);

/// Creates the resolved incident of an outage that was recorded after its end, unless the monitor
/// opens no incidents or the account has no room for one. It never opens again. REQUIRES: the
/// command's ids are unused and it has an end.
[[nodiscard]] result<void> add_past_incident(const record_late_outage& body, const monitor& subject,
                                             apply_context& context);

/// With the words of a monitor that is in that state now. REQUIRES: `open` is stored.
[[nodiscard]] result<incident> resolve_by_monitor(const incident& open, monitor_state now,
                                                  apply_context& context);

}  // namespace statushive::storage
