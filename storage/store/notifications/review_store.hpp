#pragma once

#include "storage/store/apply_context.hpp"

namespace statushive::storage {

/// Works through the table `reviews` as far as it is due. Time enters notifications here alone, so
/// an acknowledgement and the step that it prevents have one order on all nodes. Refusals:
/// permission_denied `node_only`.
[[nodiscard]] command_result apply(const review_alerts& body, apply_context& context);

}  // namespace statushive::storage
