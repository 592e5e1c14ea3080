#pragma once

// What statushived does with --peers and the cluster secret before a node starts.

#include <span>
#include <string>
#include <string_view>

#include "proto/model/node_config.hpp"
#include "proto/vocabulary/random.hpp"
#include "proto/vocabulary/result.hpp"

namespace statushive::rest {

/// The entry of --peers whose host is the node's name, or else has it as its first label. A name
/// with dots also finds the host that is its own first label. Errors: invalid_argument
/// `invalid_option` unless there is exactly one.
[[nodiscard]] result<endpoint> find_own_peer(std::span<const endpoint> peers,
                                             std::string_view name);

/// Whether a node with an empty data directory gets into its cluster by the cluster secret.
[[nodiscard]] bool forms_by_secret(const node_config& config);

/// Writes a random secret to a file of mode 0600, which appears whole or not at all. A file that
/// exists stays as it is. Errors: failed_precondition `cannot_write_secret`.
[[nodiscard]] result<void> write_cluster_secret(const std::string& path, random_source& random);

}  // namespace statushive::rest
