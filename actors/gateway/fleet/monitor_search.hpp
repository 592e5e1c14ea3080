#pragma once

#include "actors/gateway/fleet/monitor_cache.hpp"

namespace statushive {

/// The query's page of those that its type, state and words let through.
[[nodiscard]] cached_page search(const cached_monitors& among, const monitor_query& query);

}  // namespace statushive
