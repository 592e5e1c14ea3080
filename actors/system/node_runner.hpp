#pragma once

#include <atomic>
#include <optional>

#include "actors/roles/ports.hpp"
#include "cluster/control/control_plane.hpp"
#include "cluster/identity/cluster_key.hpp"
#include "proto/vocabulary/worker.hpp"

namespace statushive::actors {

/// Gives checks to the engine, with their secrets opened. Those of push monitors are a look into
/// the state, on a thread of its own. Thread-safe.
class node_runner final : public check_runner {
 public:
  /// All outlive stop().
  struct parts {
    checks::check_engine& engine;
    const cluster::control_plane& control;
    const cluster::cluster_key* key;
    const clock& wall;
    checks::check_engine::sink deliver;
  };

  /// Until then it refuses. Once.
  void connect(parts to);
  void stop();

  bool submit(checks::check_request request) override;
  void set_policy(const settings& changed);
  /// Whether all nodes can read heartbeats with timings.
  [[nodiscard]] bool may_keep_details() const { return may_keep_details_; }

 private:
  [[nodiscard]] result<checks::check_outcome> judge(const monitor_id& id) const;
  void deliver(uint64_t ticket, const result<checks::check_outcome>& found) const;
  worker::duration look_at_level();

  std::optional<parts> parts_;
  timestamp since_;
  std::atomic<bool> is_connected_{false};
  std::atomic<bool> may_keep_details_{false};
  std::optional<worker> reader_;  ///< The checker bounds what waits for it.
};

}  // namespace statushive::actors
