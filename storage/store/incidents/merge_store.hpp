#pragma once

#include <vector>

#include "proto/model/command.hpp"
#include "storage/store/apply_context.hpp"

namespace statushive::storage {

// One incident for the outages of many monitors. While it is open they open none of their own, and
// it ends when the last of them is up.

/// The others are deleted; their monitors and what people wrote go into the one, which gets the
/// earliest start and the highest severity. Answers it. Refusals: those of update_incident;
/// invalid_argument at `incident_ids` for one that is resolved, or for too many monitors;
/// resource_exhausted `too_many_incident_updates`.
[[nodiscard]] command_result apply(const merge_incidents& body, apply_context& context);

/// The open ones. Reads the index rows of all of the monitor's incidents.
[[nodiscard]] result<std::vector<incident>> merged_incidents_of(const table_reader& rows,
                                                                const monitor_id& id);

/// The monitor's outage is over: resolves those of which it was the last.
[[nodiscard]] result<void> leave_merged(const monitor_id& id, monitor_state now,
                                        apply_context& context);

}  // namespace statushive::storage
