#pragma once

// Private to cluster/placement.

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>

#include "cluster/consensus/consensus.hpp"

namespace statushive::cluster {

/// Which members, as the leader sees them, answer but do not take the log. Such a member would not
/// learn of the shards that it gets. Only time in which the leader looked counts. A value without
/// clock.
class backlog_watch {
 public:
  /// A member is behind when it still lacks an entry that was committed so long ago.
  static constexpr std::chrono::seconds patience{5};

  /// Members for which `is_heard` is false are not judged, and begin again when they are back.
  void look(steady_time now, const consensus_status& leader,
            const std::function<bool(node_id)>& is_heard);
  [[nodiscard]] bool is_behind(node_id who) const;

 private:
  struct awaited_entry {
    uint64_t index = 0;
    steady_time::duration waited{};
  };
  std::map<node_id, awaited_entry> awaited_;
  std::optional<steady_time> looked_at_;
};

}  // namespace statushive::cluster
