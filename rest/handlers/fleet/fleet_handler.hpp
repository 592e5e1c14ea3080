#pragma once

#include <vector>

#include "actors/gateway/fleet_gateway.hpp"
#include "actors/gateway/vantage_gateway.hpp"
#include "rest/handlers/conventions/api_route.hpp"

namespace statushive::rest {

/// What concerns many monitors at once, or all nodes. The gateways outlive the routes.
[[nodiscard]] std::vector<api_route> fleet_routes(fleet_gateway& fleet, vantage_gateway& vantage);

}  // namespace statushive::rest
