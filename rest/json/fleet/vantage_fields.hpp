#pragma once

#include <vector>

#include "actors/gateway/vantage_gateway.hpp"
#include "proto/fields/resource.hpp"

namespace statushive::rest {

[[nodiscard]] const resource<std::vector<tried_check>>& tried_checks_resource();
[[nodiscard]] const resource<std::vector<node_load>>& load_list_resource();

}  // namespace statushive::rest
