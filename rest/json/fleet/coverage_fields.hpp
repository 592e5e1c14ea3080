#pragma once

#include <optional>

#include "actors/gateway/fleet_gateway.hpp"
#include "proto/fields/resource.hpp"

namespace statushive::rest {

[[nodiscard]] const resource<alert_coverage>& one_coverage_resource();
[[nodiscard]] const resource<nothing, std::optional<monitor_id>>& coverage_query_resource();

/// What responses to changes that can end alerts have beside the changed resource.
inline constexpr field unalerted_monitors_field{
    .name = "unalerted_monitors",
    .type = field_type::integer,
    .is_nullable = true,
    .is_sparse = true,
    .low = 1,
    .high = overview_monitors_max,
    .meaning = {"How many monitors would now alert nobody; absent if none, null if unknown.",
                "Le nombre de moniteurs qui n'alerteraient plus personne ; absent si aucun, null "
                "si inconnu."}};

}  // namespace statushive::rest
