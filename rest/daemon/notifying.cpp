#include "rest/daemon/notifying.hpp"

#include <spdlog/spdlog.h>

#include "cluster/control/node_trouble.hpp"

namespace statushive::rest {

result<notify::notifier::options> notifier_options_of(const node_config& config) {
  auto types = channels::load_types(config.channel_types);
  if (!types) return types.failure();
  notify::notifier::options options;
  options.types = *std::move(types);
  options.public_url = config.public_url;
  options.watchdog_url = config.watchdog_url;
  options.log = [](const std::string& line) { spdlog::warn("{}", line); };
  return options;
}

notify::node_report report_on_nodes(node_id self, const cluster_connection& cluster,
                                    const storage::disk_space& disk) {
  notify::node_report seen;
  // At the reserve a lone node could not even write the message.
  if (disk.free_bytes() < 2 * disk.reserve_bytes()) {
    seen.disk = "its disk has " + std::to_string(disk.free_bytes() >> 20) + " MiB left; at " +
                std::to_string(disk.reserve_bytes() >> 20) + " MiB it records nothing any more";
  }
  seen.members[self];
  for (const auto& peer : cluster.links()) {
    if (peer.is_up) seen.members[peer.id];
  }
  for (const auto& [node, troubles] : cluster.troubles()) {
    if (node == self) seen.is_stalled = statushive::cluster::find_stall(troubles) != nullptr;
    if (seen.members.contains(node) && !troubles.empty())
      seen.members[node] = "it " + troubles.front().what + "; " + troubles.front().remedy;
  }
  return seen;
}

}  // namespace statushive::rest
