#pragma once

#include "actors/gateway/fleet_gateway.hpp"
#include "proto/fields/resource.hpp"

namespace statushive::rest {

[[nodiscard]] const resource<outage_list>& outage_list_resource();
[[nodiscard]] const resource<nothing, outage_query>& outage_query_resource();

}  // namespace statushive::rest
