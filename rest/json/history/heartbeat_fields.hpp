#pragma once

#include <optional>

#include "actors/gateway/history_gateway.hpp"
#include "proto/fields/resource.hpp"

namespace statushive::rest {

[[nodiscard]] const resource<shown_heartbeat>& heartbeat_resource();
[[nodiscard]] const resource<shown_heartbeat>& one_heartbeat_resource();
[[nodiscard]] const resource<nothing, heartbeat_query>& heartbeat_query_resource();

/// `{"heartbeats": [...], "next_cursor"}`
[[nodiscard]] const resource<heartbeat_page>& heartbeat_list_resource();

/// The `status` of a heartbeat: 1, 0, or nothing where there is no data.
[[nodiscard]] std::optional<int> status_of(check_result result);

}  // namespace statushive::rest
