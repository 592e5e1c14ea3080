#pragma once

#include "actors/gateway/fleet/monitor_cache.hpp"
#include "actors/gateway/fleet_gateway.hpp"

namespace statushive {

/// Those that reach into [from, to). Keeps offset + limit of them in memory. REQUIRES: on the
/// thread for long reads; the range has both ends. Errors: those of the reads.
[[nodiscard]] result<outage_list> list_outages(const storage::table_reader& state,
                                               const cached_monitors& monitors,
                                               const outage_query& query);

}  // namespace statushive
