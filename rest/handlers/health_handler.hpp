#pragma once

#include <functional>
#include <string>
#include <vector>

#include "actors/gateway/cluster_gateway.hpp"
#include "actors/gateway/notification_gateway.hpp"
#include "rest/handlers/conventions/api_route.hpp"

namespace statushive::rest {

/// Whether the process runs and whether it can serve, for probes. The gateways must outlive the
/// routes. `warnings` is that of api_options.
[[nodiscard]] std::vector<api_route> health_routes(
    const cluster_gateway& cluster, const notification_gateway& notifications,
    std::function<std::vector<std::string>()> warnings);

}  // namespace statushive::rest
