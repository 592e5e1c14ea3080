#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/gateway/cluster_operations.hpp"
#include "actors/gateway/replica_position.hpp"
#include "actors/gateway/reply.hpp"
#include "proto/model/shard.hpp"

namespace statushive {

struct cluster_report {
  cluster_id cluster;
  std::string node_name;    ///< Who answers.
  std::string leader_name;  ///< Empty when there is no leader.
  uint64_t term = 0;
  uint64_t commit_index = 0;
  uint64_t applied_index = 0;
  uint32_t members = 0;
  uint32_t members_up = 0;
  uint16_t shard_count = 0;
  uint32_t feature_level = 0;  ///< Of the cluster.
  std::string version;
};

/// Whether the cluster does all that it is there for, and what to do if not.
struct cluster_health {
  bool is_healthy = true;
  std::vector<std::string> reasons;  ///< Why not: sentences without an end.
  uint32_t voters = 0;
  uint32_t voters_up = 0;
  std::string next_step;  ///< Empty when there is nothing to do.

  /// Voters that must be up for any decision.
  [[nodiscard]] uint32_t quorum() const { return voters / 2 + 1; }
  /// How many more voters may be lost.
  [[nodiscard]] uint32_t tolerated_failures() const {
    return voters_up > quorum() ? voters_up - quorum() : 0;
  }
};

/// The cluster for those who operate it, the same whichever node is asked: members are shown as the
/// leader sees them, and as the answering node does while there is none. Thread-safe.
class cluster_gateway : public cluster_operations, public replica_position {
 public:
  // Administrators only: permission_denied `role_too_low` or `scope_missing`.
  virtual void status(const caller& who, reply<cluster_report> answer) = 0;
  virtual void health(const caller& who, reply<cluster_health> answer) = 0;
  /// By name.
  virtual void members(const caller& who, reply<std::vector<member_report>> answer) = 0;
  virtual void shards(const caller& who, reply<std::vector<shard_report>> answer) = 0;
  /// Whether this node can serve: it knows a leader and its storage takes writes. Does not block.
  /// Errors: unavailable with the reason (`no_leader`, `no_space`, `stalled`, `stopping`).
  [[nodiscard]] virtual result<void> readiness() const = 0;
};

}  // namespace statushive
