#pragma once

#include "proto/model/command.hpp"
#include "storage/store/apply_context.hpp"

namespace statushive::storage {

/// For nodes. An outage that has ended and is missing from the history gets its downtime, its
/// incident and its message. One that was committed after a delay only gets the downtime before
/// that. Anything else changes nothing. Refusals: permission_denied `node_only`; not_found; aborted
/// `fenced`; invalid_argument; already_exists.
[[nodiscard]] command_result apply(const record_late_outage& body, apply_context& context);

/// Comes just before a transition is written. It refuses one that would report a late outage a
/// second time (aborted `fenced`), and sends the messages that waited for the monitor to be up.
[[nodiscard]] result<void> heed_late_outages(const record_transition& body, const monitor& subject,
                                             apply_context& context);

}  // namespace statushive::storage
