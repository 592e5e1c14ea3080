#pragma once

#include <atomic>
#include <optional>

#include "actors/checks/push/push_reception.hpp"
#include "actors/roles/ports.hpp"
#include "cluster/control/control_plane.hpp"
#include "cluster/identity/cluster_key.hpp"
#include "cluster/placement/owner_lease.hpp"
#include "proto/vocabulary/worker.hpp"

namespace statushive::actors {

/// Gives checks to the engine, with their secrets opened. Those of push monitors are a look into
/// the state, on a thread of its own. Thread-safe.
class node_runner final : public check_runner {
 public:
  /// All outlive stop().
  struct parts {
    checks::check_engine& engine;
    cluster::control_plane& control;
    const cluster::cluster_key* key;
    const clock& wall;
    checks::check_engine::sink deliver;
    const cluster::owner_lease* lease = nullptr;  ///< Null on a node without others.
  };

  /// Until then it refuses. Once.
  void connect(parts to);
  void stop();

  bool submit(checks::check_request request) override;
  void set_policy(const settings& changed);
  /// Whether all nodes can read heartbeats with timings.
  [[nodiscard]] bool may_keep_details() const { return may_keep_details_; }

 private:
  /// `is_current`: a quorum has just confirmed that the state here lacks no push.
  void judge(uint64_t ticket, const monitor_id& id, bool is_current);
  void judge_when_current(uint64_t ticket, const monitor_id& id);
  void deliver(uint64_t ticket, const result<checks::check_outcome>& found) const;
  void look_at_level();
  void look_at_quorum();

  std::optional<parts> parts_;
  checks::push_reception reception_;  ///< Of the reader's thread.
  std::atomic<bool> is_connected_{false};
  std::atomic<bool> may_keep_details_{false};
  std::optional<worker> reader_;  ///< The checker bounds what waits for it.
};

}  // namespace statushive::actors
