#pragma once

#include <functional>

#include "actors/gateway/pages/public_page.hpp"
#include "actors/gateway/vantage_gateway.hpp"

namespace statushive {

/// What gateways need of the parts of a node that stand on them. Each is called on any thread,
/// until the gateways are stopped.
struct node_hooks {
  /// Has a node, this one or another, check once. Does not block.
  std::function<void(node_id, const monitor_spec&, reply<tried_check>)> check;
  /// What a page would show. Waits for the disk and for other nodes.
  std::function<result<public_page>(const status_page&)> view_draft;
  /// Does not block.
  std::function<node_load()> load;
  /// Of a monitor that this node owns. Does not block. The reply is dropped if it does not run
  /// here.
  std::function<void(const monitor&, reply<heartbeat>)> check_now = {};
};

}  // namespace statushive
