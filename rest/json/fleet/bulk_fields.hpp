#pragma once

#include <optional>
#include <vector>

#include "actors/gateway/fleet_gateway.hpp"
#include "proto/fields/resource.hpp"

namespace statushive::rest {

struct bulk_request {
  std::optional<std::vector<monitor_id>> ids;
  json_value filter;
  json_value set;

  /// Errors: those of check_body, for what is in `filter` and `set`; invalid_argument at `ids`.
  [[nodiscard]] result<bulk_change> checked() const;
};

[[nodiscard]] const resource<nothing, bulk_request>& bulk_request_resource();
[[nodiscard]] const resource<bulk_outcome>& bulk_outcome_resource();

[[nodiscard]] const resource<nothing, bulk_exchange>& bulk_exchange_resource();
[[nodiscard]] const resource<bulk_results>& bulk_results_resource();

}  // namespace statushive::rest
