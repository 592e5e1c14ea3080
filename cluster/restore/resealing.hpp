#pragma once

// Private to cluster/restore.

#include <string>
#include <string_view>

#include "cluster/identity/cluster_key.hpp"
#include "storage/store/keys.hpp"

namespace statushive::cluster {

/// Moves the secrets of a state from one cluster key to another.
struct resealing {
  const cluster_key& from;
  const cluster_key& to;
  random_source& random;

  /// The row under the new key. Keys that sign tokens are replaced: the old key opens them. Errors:
  /// corruption.
  [[nodiscard]] result<std::string> of(storage::table rows, std::string_view key,
                                       std::string_view value) const;
};

}  // namespace statushive::cluster
