#pragma once

#include <cstddef>

#include "actors/roles/checker_role.hpp"
#include "actors/roles/confirmation_role.hpp"
#include "actors/roles/node_counters.hpp"
#include "actors/roles/ports.hpp"
#include "cluster/placement/owner_lease.hpp"
#include "proto/vocabulary/ids.hpp"

namespace statushive::actors {

/// Everything outlives the actor.
struct confirmer_environment {
  node_id self;
  checker_actor checker;
  vantage_points* others = nullptr;  ///< Null on a node without others.
  const cluster::owner_lease* lease = nullptr;
  node_counters* counters = nullptr;
  size_t open_max = 20'000;  ///< Failures; beyond, they are no data.
};

/// Starts the confirmer. It answers within twice the check's time-out and the checker's look
/// around, but where the others say nothing not before the lease tells whether this node was still
/// connected when the check failed: seconds.
[[nodiscard]] confirmer_actor spawn_confirmer(caf::actor_system& system,
                                              const confirmer_environment& environment);

}  // namespace statushive::actors
