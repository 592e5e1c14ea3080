#pragma once

#include <chrono>
#include <memory>
#include <optional>

#include "cluster/control/control_plane.hpp"
#include "proto/model/node_config.hpp"
#include "proto/model/shard.hpp"
#include "proto/vocabulary/random.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::rest {

/// Tells the cluster what this start of the node may have changed: the member's row, and on a
/// cluster of one the settings that options name. While the cluster has no majority, or the disk no
/// room, it waits for a better time. Used by the main thread.
class announcement {
 public:
  /// All but `self` outlive the object's last proposal: the control plane is stopped before them.
  announcement(cluster::control_plane& control, const node_config& config, const clock& time,
               random_source& random, member self);
  ~announcement();
  announcement(const announcement&) = delete;
  announcement& operator=(const announcement&) = delete;

  /// Proposes what is not said yet; nothing while a proposal is under way.
  void go_on();
  /// The same until all is said, there is no use in waiting, or `patience` has run out. Errors: why
  /// the cluster does not take this node, such as `not_a_member` and `member_removed`.
  [[nodiscard]] result<void> wait(std::chrono::milliseconds patience);
  /// Why the cluster does not take this node, if it said so.
  [[nodiscard]] std::optional<error> refusal() const;
  /// Under which the node is announced. It is higher than that of `self` when the cluster knows of
  /// later starts, because the data directory comes from an old snapshot.
  [[nodiscard]] uint64_t incarnation() const;

 private:
  class state;
  std::shared_ptr<state> state_;
};

}  // namespace statushive::rest
