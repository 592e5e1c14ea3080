#pragma once

#include <string>
#include <vector>

#include "actors/gateway/fleet_gateway.hpp"
#include "proto/fields/resource.hpp"

namespace statushive::rest {

struct pulse_query {
  std::string ids;

  /// Errors: invalid_argument `invalid_parameter` at `ids`.
  [[nodiscard]] result<std::vector<monitor_id>> monitors() const;
};

[[nodiscard]] const resource<fleet_overview>& overview_resource();
[[nodiscard]] const resource<std::vector<monitor_pulse>>& pulse_list_resource();
[[nodiscard]] const resource<nothing, pulse_query>& pulse_query_resource();

}  // namespace statushive::rest
