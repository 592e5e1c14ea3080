#pragma once

#include "proto/model/monitor.hpp"
#include "proto/model/transition.hpp"
#include "storage/store/apply_context.hpp"

namespace statushive::storage {

/// Reports an outage that is already over to each channel that the rules would have alerted while
/// it lasted. A channel gets one `up` with the start and the end, even if it otherwise
/// wants no ends. A ticket system ignores an end alone, so it gets `down` and then `up`. Errors:
/// those of reading the state.
[[nodiscard]] result<void> alert_late_outage(const monitor& subject, const late_outage& outage,
                                             apply_context& context);

}  // namespace statushive::storage
