#pragma once

#include <vector>

#include "actors/gateway/incident_gateway.hpp"
#include "storage/store/tables.hpp"

namespace statushive {

/// From its updates, and the transitions and messages of its time as far as they are kept; oldest
/// first. A long read. Errors: those of the reads.
[[nodiscard]] result<std::vector<timeline_entry>> timeline_of(const storage::table_reader& state,
                                                              const incident_report& report);

}  // namespace statushive
