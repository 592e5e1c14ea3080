#pragma once

#include "actors/notify/notifier.hpp"
#include "rest/daemon/cluster_connection.hpp"
#include "storage/database/disk_space.hpp"

namespace statushive::rest {

// What the notifier gets of the daemon.

/// Reads the channel types. Without `self` and `on_failure`. Errors: invalid_argument
/// `invalid_option`, with file and line.
[[nodiscard]] result<notify::notifier::options> notifier_options_of(const node_config& config);

/// Without `backup`.
[[nodiscard]] notify::node_report report_on_nodes(node_id self, const cluster_connection& cluster,
                                                  const storage::disk_space& disk);

}  // namespace statushive::rest
