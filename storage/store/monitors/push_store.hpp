#pragma once

#include "proto/model/checks/push.hpp"
#include "storage/store/monitors/monitor_store.hpp"

namespace statushive::storage {

/// Empty before the first push.
[[nodiscard]] result<push_state> pushes_of(const table_reader& rows, const monitor_id& id);

/// A push that contradicts the monitor's state is told as `monitor_updated`, upon which it is
/// checked at once. Refusals: not_found; permission_denied unless a node asks; invalid_argument.
[[nodiscard]] command_result apply(const record_push& body, apply_context& context);

}  // namespace statushive::storage
