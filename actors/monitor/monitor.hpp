#pragma once

#include <memory>
#include <optional>

#include "actors/roles/checker_role.hpp"
#include "actors/roles/monitor_role.hpp"
#include "actors/roles/node_counters.hpp"
#include "actors/roles/shard_role.hpp"
#include "actors/roles/transition_role.hpp"
#include "proto/model/monitor.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::actors {

/// What all monitors of a node share. Clock, counters and journal outlive the actors.
struct monitor_environment {
  node_id self;
  const clock* wall = nullptr;
  node_counters* counters = nullptr;
  const heartbeat_journal* journal = nullptr;
  checker_actor checker;
  transition_proposer_actor proposer;
  confirmer_actor confirmer;
  /// Must only hand over; may be null.
  std::function<void(const monitor_id&, const server_certificate&)> on_ending_certificate = {};
  /// As outage_reconciler::note. Must only hand over; may be null.
  std::function<void(const monitor_id&, timestamp slot)> on_other_evidence = {};
};

/// Where one monitor runs.
struct monitor_place {
  shard_number number;
  statushive::epoch epoch;  ///< Under which all transitions that it sees here commit.
  shard_actor shard;
  wheel_actor wheel;
};

enum class first_check : uint8_t {
  on_schedule,  ///< At its next slot.
  at_once,      ///< At once if the current slot has not run: somebody waits for a result.
  /// Soon if the current slot has not run, because the shard came from another node meanwhile.
  taken_over
};

/// Starts a monitor, which reports to its shard and lives until it is told to stop. It checks on
/// its grid as long as its spec is active. The outcome of a check that began under another target,
/// or before a pause, says nothing about the present spec: it is dropped, and the present one is
/// checked at once, in the same slot if that one still lasts.
///
/// Others are asked before a failure counts. If they all reach the target, what they see counts; if
/// one does and another does not, it is degraded. If they cannot say, or there are none, the target
/// is checked again within seconds, and down after another failure. Where this node cannot see or
/// may be cut off, there is no data; a wrong answer of the target is then kept (kept_failure.hpp).
[[nodiscard]] monitor_actor spawn_monitor(caf::actor_system& system,
                                          std::shared_ptr<const monitor_environment> environment,
                                          monitor_place place, const monitor& subject,
                                          std::optional<timestamp> last_slot, first_check when);

}  // namespace statushive::actors
