#pragma once

#include <vector>

#include "actors/gateway/incident_gateway.hpp"
#include "proto/fields/resource.hpp"

namespace statushive::rest {

[[nodiscard]] const resource<std::vector<timeline_entry>>& timeline_resource();

}  // namespace statushive::rest
