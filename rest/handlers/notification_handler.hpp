#pragma once

#include "actors/gateway/notification_gateway.hpp"
#include "rest/handlers/conventions/api_route.hpp"

namespace statushive::rest {

/// Types and tests of channels, what was sent, and subscribers. The gateway must outlive the
/// routes.
[[nodiscard]] std::vector<api_route> notification_routes(notification_gateway& gateway);

}  // namespace statushive::rest
