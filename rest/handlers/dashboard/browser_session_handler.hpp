#pragma once

#include <vector>

#include "actors/gateway/session_gateway.hpp"
#include "actors/gateway/user_gateway.hpp"
#include "rest/handlers/conventions/api_route.hpp"
#include "rest/handlers/conventions/outside_address.hpp"

namespace statushive::rest {

/// The three routes that know the dashboard's cookie. The gateways outlive them.
[[nodiscard]] std::vector<api_route> browser_session_routes(session_gateway& sessions,
                                                            user_gateway& users,
                                                            const outside_address& outside);

}  // namespace statushive::rest
