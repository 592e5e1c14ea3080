#pragma once

#include <span>
#include <vector>

#include "rest/handlers/conventions/api_route.hpp"
#include "rest/handlers/conventions/outside_address.hpp"

namespace statushive::rest {

/// What clients read about the API: /openapi.json, /llms.txt, /docs, /en/docs, /fr/docs. Written
/// once, here, from what `others` and these routes themselves say; requests only copy. The pages
/// name the server by its address from outside. REQUIRES: `others` are all other routes.
[[nodiscard]] std::vector<api_route> document_routes(std::span<const api_route> others,
                                                     const outside_address& outside = {});

}  // namespace statushive::rest
