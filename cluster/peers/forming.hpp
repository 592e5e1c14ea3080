#pragma once

#include <functional>
#include <string>

#include "cluster/identity/data_directory.hpp"
#include "proto/model/member.hpp"
#include "proto/model/node_config.hpp"
#include "proto/vocabulary/random.hpp"
#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {

/// All outlive the call.
struct forming_parts {
  const node_config& config;
  const member& self;  ///< As what the node wants to be known.
  const clock& time;
  random_source& random;
  /// Gets why the node waits, and what to do about it, a few times a second and on the caller's
  /// thread.
  std::function<void(const std::string& reason, const std::string& remedy)> on_waiting;
  std::function<void(const std::string& line)> inform;  ///< Any thread, as is the next.
  std::function<void(const std::string& line)> warn;
};

/// Finds the cluster of a node with an empty data directory: asks the peers and answers them, until
/// decide_forming lets it join or found. Blocks for as long as that takes. Afterwards the directory
/// belongs to a cluster and the cluster port is free again. A crash at any moment leaves a
/// directory that goes on as the same node.
/// REQUIRES: directory.is_joining(), config.cluster. Errors: failed_precondition `cannot_listen`,
/// `data_dir_unwritable`.
[[nodiscard]] result<void> form_cluster(data_directory& directory, const forming_parts& with);

}  // namespace statushive::cluster
