#include "cluster/placement/backlog_watch.hpp"

#include <algorithm>
#include <utility>

#include "cluster/placement/liveness.hpp"

namespace statushive::cluster {

void backlog_watch::look(steady_time now, const consensus_status& leader,
                         const std::function<bool(node_id)>& is_heard) {
  const auto step =
      std::min<steady_time::duration>(now - looked_at_.value_or(now), liveness::step_max);
  looked_at_ = now;
  const auto before = std::exchange(awaited_, {});
  for (const auto& one : leader.members) {
    if (!one.match_index || !is_heard(one.id)) continue;
    const auto known = before.find(one.id);
    if (known != before.end() && *one.match_index < known->second.index) {
      awaited_[one.id] = {known->second.index, known->second.waited + step};
    } else if (*one.match_index < leader.commit_index) {
      awaited_[one.id] = {leader.commit_index, {}};
    }
  }
}

bool backlog_watch::is_behind(node_id who) const {
  const auto known = awaited_.find(who);
  return known != awaited_.end() && known->second.waited >= patience;
}

}  // namespace statushive::cluster
