#pragma once

#include <vector>

#include "actors/gateway/fleet_gateway.hpp"
#include "rest/handlers/conventions/api_route.hpp"

namespace statushive::rest {

/// Adds `GET /api/alert-coverage`, and makes the routes that can end a monitor's alerts (changes of
/// rules, channels and monitors) say how many monitors would alert nobody. The gateway must outlive
/// the routes.
void add_alert_coverage(std::vector<api_route>& routes, fleet_gateway& fleet);

}  // namespace statushive::rest
