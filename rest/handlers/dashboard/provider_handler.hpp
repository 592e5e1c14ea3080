#pragma once

#include <vector>

#include "actors/gateway/provider_gateway.hpp"
#include "rest/handlers/conventions/api_route.hpp"
#include "rest/handlers/conventions/outside_address.hpp"

namespace statushive::rest {

/// The way of a browser to the identity provider and back. Why it failed goes to the log, and the
/// browser to the login. The gateway outlives the routes.
[[nodiscard]] std::vector<api_route> provider_routes(provider_gateway& provider,
                                                     const outside_address& outside,
                                                     const api_log& log);

}  // namespace statushive::rest
