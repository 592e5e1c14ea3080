#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "cluster/exchange/questions.hpp"
#include "cluster/placement/shard_map.hpp"
#include "proto/model/monitor.hpp"
#include "storage/heartbeat/heartbeat_history.hpp"

namespace statushive::cluster {

/// The heartbeats of all monitors of the cluster: this node's own, where it owns the monitor's
/// shard or keeps a copy that is in sync, and else those of a node that does. Thread-safe.
class heartbeat_readers {
 public:
  /// All outlive the object. Without `peers` everything is here.
  struct parts {
    const storage::heartbeat_history& here;
    node_id self;
    const shard_map* shards = nullptr;
    questions* peers = nullptr;
  };
  explicit heartbeat_readers(parts from) : parts_(from) {}

  struct reader {
    /// Else each of its calls may wait for other nodes: see remote_history.
    bool is_here = true;
    std::shared_ptr<const storage::heartbeat_history> history;
  };
  [[nodiscard]] result<reader> of(const monitor_id& monitor) const;
  [[nodiscard]] const storage::heartbeat_history& here() const { return parts_.here; }

  /// How long latest_of waits for each other node.
  static constexpr std::chrono::milliseconds patience{500};

  /// A monitor's latest heartbeat that is not no_data.
  struct latest {
    std::optional<heartbeat> beat;
    bool is_away = false;  ///< None of the nodes that know did answer.
    std::vector<heartbeat> earlier = {};  ///< Where they were asked for: newest first.
  };
  using collected = std::function<void(std::vector<latest>)>;
  /// Of each monitor, in their order. An owner is asked once for all of them, and where it does not
  /// answer, a replica that is in sync. `done` is called within the call or later, once, on any
  /// thread: must only hand over. REQUIRES: no monitor is there twice
  void latest_of(const std::vector<monitor>& monitors, collected done) const;
  /// The same with up to `earlier` heartbeats before each, which may be read from the disk.
  void latest_of(const std::vector<const monitor*>& monitors, uint32_t earlier,
                 collected done) const;

 private:
  class collection;

  const parts parts_;
};

}  // namespace statushive::cluster
