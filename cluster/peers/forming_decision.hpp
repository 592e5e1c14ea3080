#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "cluster/peers/peer_report.hpp"

namespace statushive::cluster {

/// What a node with an empty data directory does next.
struct forming_step {
  enum class action : uint8_t { wait, join, found };
  action next = action::wait;
  std::vector<std::string> members;  ///< To join by: HOST:PORT, all of one cluster.
  std::string reason;                ///< To wait: a clause for the operator.
  std::string remedy;
};

/// Decides by the reports of all addresses in the node's options, except its own. Pure.
///
/// The node joins if members of exactly one cluster prove the secret, and have a related list. It
/// founds only if it is the first of its list, was given no other address to join, and every other
/// entry is a different node that proves the secret, is empty and has the same list. Silence is no
/// answer: the silent node may be the one that has the data.
[[nodiscard]] forming_step decide_forming(const peer_message& self,
                                          std::span<const peer_report> reports);

}  // namespace statushive::cluster
