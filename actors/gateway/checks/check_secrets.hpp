#pragma once

#include "proto/model/monitor.hpp"
#include "proto/vocabulary/random.hpp"

namespace statushive {

namespace cluster {
class cluster_key;
}

// A monitor's secrets are sealed before they enter a command or go to another node, and opened for
// a check.

/// Errors: corruption, for another cluster's.
[[nodiscard]] result<void> open_secrets(monitor_spec& spec, const cluster::cluster_key& key);

/// A new spec as people typed it, checked and sealed. Errors: invalid_argument at the field.
[[nodiscard]] result<void> admit_spec(monitor_spec& typed, const cluster::cluster_key& key,
                                      random_source& random);

/// The same for a change. One that would send a secret to another server must name it again: else
/// whoever may edit could read it.
[[nodiscard]] result<void> admit_patch(monitor_patch& typed, monitor_spec stored,
                                       const cluster::cluster_key& key, random_source& random);

}  // namespace statushive
