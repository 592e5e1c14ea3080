#pragma once

#include <cstddef>
#include <string>

#include "actors/checks/check_engine.hpp"
#include "actors/roles/node_counters.hpp"
#include "cluster/control/node_trouble.hpp"
#include "storage/database/disk_space.hpp"

namespace statushive::rest {

/// What is wrong with this node, in words for its operator: `cluster health` has them, and the
/// leader's placement follows them. Used by the main thread.
class own_troubles {
 public:
  /// Of a file limit, each check has two sockets of a quarter.
  static constexpr size_t files_for_check = 8;

  explicit own_troubles(std::string node_name) : name_(std::move(node_name)) {}

  /// Called each second.
  [[nodiscard]] cluster::node_troubles look(const storage::disk_space& disk,
                                            const actors::node_counters& counters,
                                            const checks::check_engine::statistics& engine);

 private:
  void look_at_files(const checks::check_engine::statistics& engine);

  const std::string name_;
  size_t files_wanted_ = 0;  ///< More than there are; 0 while they are enough.
  unsigned seconds_enough_ = 0;
};

}  // namespace statushive::rest
