#pragma once

#include "actors/gateway/notification_gateway.hpp"
#include "rest/handlers/conventions/api_route.hpp"

namespace statushive::rest {

/// What readers of messages and visitors do without a login: GET asks, POST acts. The gateway must
/// outlive the routes.
[[nodiscard]] std::vector<api_route> link_routes(notification_gateway& gateway);

}  // namespace statushive::rest
