#pragma once

// Private to cluster/placement.

#include <cstddef>
#include <memory>
#include <optional>
#include <string>

#include "cluster/placement/attempts.hpp"
#include "cluster/placement/cluster_rows.hpp"
#include "cluster/placement/steward.hpp"
#include "cluster/placement/work_inbox.hpp"

namespace statushive::cluster {

/// Gets this node's shards to others, and the leadership too if it has it. Used by one thread.
class departure {
 public:
  /// Both outlive the object.
  departure(const steward::surroundings& with, std::shared_ptr<work_inbox> inbox)
      : with_(with), inbox_(std::move(inbox)) {}

  void tick(steady_time now, const consensus_status& consensus, const cluster_rows& rows);
  [[nodiscard]] bool is_done() const { return is_done_; }

 private:
  void tell(steady_time now, node_id leader);
  void told(node_id leader, const result<std::string>& answer);
  void give_up_leadership(steady_time now);

  const steward::surroundings& with_;
  const std::shared_ptr<work_inbox> inbox_;
  attempts telling_{std::chrono::milliseconds(100), std::chrono::milliseconds(500)};
  attempts transferring_{std::chrono::milliseconds(100), std::chrono::milliseconds(500)};
  steady_time now_{};
  node_id told_;        ///< The leader that knows of it.
  size_t staying_ = 0;  ///< Shards that no other node can have without loss.
  bool is_done_ = false;
};

}  // namespace statushive::cluster
