#pragma once

// How a member that runs twice is reported. A copy calls every member except its original, so the
// leader sees the copies of others by itself, and hears of its own copy from the others.

#include <map>
#include <string>

#include "cluster/control/node_trouble.hpp"
#include "proto/vocabulary/ids.hpp"

namespace statushive::rest {

/// Of a member whose copy runs at `address`.
[[nodiscard]] cluster::node_trouble has_duplicate(const std::string& address);
/// Of the process at `address` that the member named `by` refuses as a copy.
[[nodiscard]] cluster::node_trouble is_refused_as_duplicate(const std::string& by,
                                                            const std::string& address);
/// What a node reports among its own troubles when a copy of the leader calls it.
[[nodiscard]] cluster::node_trouble sees_duplicate_of_leader(const std::string& address);
/// Turns such reports, however many there are, into one trouble of the leader.
void attribute_duplicate(std::map<node_id, cluster::node_troubles>& all, node_id leader);

}  // namespace statushive::rest
