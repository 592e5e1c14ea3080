#pragma once

#include <string>
#include <vector>

#include "actors/roles/confirmation_role.hpp"
#include "proto/model/heartbeat.hpp"

namespace statushive::actors {

/// What other nodes found, as heartbeats of the slot in which this node's check failed.
[[nodiscard]] std::vector<heartbeat> seen_by(const std::vector<witness_report>& reports,
                                             const heartbeat& failed);

/// What counts when others reach the target. If all who looked do, only this node cannot, which
/// says nothing: it is what the first of them found. Else it is degraded, with why it failed here
/// and from where (`reached_from`) it is reached. REQUIRES: one of the witnesses is not down
[[nodiscard]] heartbeat seen_elsewhere(heartbeat failed, const std::vector<heartbeat>& witnesses,
                                       const std::vector<std::string>& reached_from);

void take_outcome(heartbeat& into, const checks::check_outcome& found);

}  // namespace statushive::actors
