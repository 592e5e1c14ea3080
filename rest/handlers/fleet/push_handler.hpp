#pragma once

#include <vector>

#include "actors/gateway/push_gateway.hpp"
#include "rest/handlers/conventions/api_route.hpp"
#include "rest/handlers/conventions/outside_address.hpp"

namespace statushive::rest {

/// Where jobs report, and where their owners learn that address. The gateway outlives the routes.
[[nodiscard]] std::vector<api_route> push_routes(push_gateway& gateway,
                                                 const outside_address& outside);

}  // namespace statushive::rest
