#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <vector>

#include <caf/all.hpp>

#include "actors/page/page_directory.hpp"
#include "actors/roles/checker_role.hpp"
#include "actors/roles/confirmation_role.hpp"
#include "actors/roles/events_role.hpp"
#include "actors/roles/node_counters.hpp"
#include "actors/roles/ports.hpp"
#include "actors/roles/transition_role.hpp"
#include "actors/roles/wheel_role.hpp"
#include "actors/transition/proposal_queue.hpp"
#include "actors/wheel/wheel.hpp"
#include "cluster/placement/owner_lease.hpp"
#include "proto/vocabulary/random.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::actors {

/// What the actors of a node use; everything outlives them. The tests' fakes or actors/system's
/// adapters.
struct node_ports {
  check_runner* runner = nullptr;
  heartbeat_journal* journal = nullptr;
  transition_log* log = nullptr;
  assignment_source* source = nullptr;
  const clock* wall = nullptr;
  random_source* random = nullptr;
  node_counters* counters = nullptr;
  std::function<void(const settings&)> on_settings;
  std::function<void(const error&)> on_failure;
  std::function<void(const monitor_id&, const server_certificate&)> on_ending_certificate = {};
  std::function<void(const monitor_id&, timestamp slot)> on_other_evidence = {};
};

/// What a node has of the others, if it is not alone. Everything outlives the actors.
struct node_neighbours {
  vantage_points* witnesses = nullptr;
  const cluster::owner_lease* lease = nullptr;
};

struct node_options {
  node_id self;
  unsigned wheels = 2;
  size_t checks_in_flight_max = 40'000;
  wheel_options wheel;
  proposal_queue::limits proposals;
  std::vector<std::string> reference_targets;
};

/// All actors of one node and the order in which they start and end. Used by one thread.
class actor_node {
 public:
  /// Starts those that others hand things to: the hub and the checker.
  actor_node(caf::actor_system& system, const node_options& options, const node_ports& ports);

  [[nodiscard]] const event_hub_actor& hub() const { return hub_; }
  [[nodiscard]] const checker_actor& checker() const { return checker_; }

  /// Starts the rest. Monitors run as soon as the hub has had its reset and the source has
  /// answered. Without `pages.pages` there are no status pages.
  void start(const page_environment& pages = {}, const node_neighbours& others = {});
  /// Checks for other nodes and for trials; null before start().
  [[nodiscard]] const witness_actor& witness() const { return witness_; }
  /// Likewise.
  [[nodiscard]] const shard_supervisor_actor& supervisor() const { return supervisor_; }
  /// Tells all to end: no new checks, then the shards and their monitors, which hand their last
  /// heartbeats to the journal, then the others. Does not wait for it.
  void stop();

 private:
  caf::actor_system& system_;
  node_options options_;
  node_ports ports_;
  event_hub_actor hub_;
  checker_actor checker_;
  std::vector<wheel_actor> wheels_;
  confirmer_actor confirmer_;
  witness_actor witness_;
  transition_proposer_actor proposer_;
  shard_supervisor_actor supervisor_;
  pages_in_use* pages_ = nullptr;
  std::optional<directory_maker> page_maker_;  ///< What pages_ is connected to.
};

}  // namespace statushive::actors
