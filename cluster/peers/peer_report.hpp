#pragma once

// What a node has found out about a peer, and what is wrong with that. Pure.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/peers/peer_messages.hpp"

namespace statushive::cluster {

/// The latest outcome of asking at one address.
struct peer_report {
  std::string address;      ///< HOST:PORT as the options have it.
  bool is_pending = false;  ///< The first question is still under way.
  std::optional<received_peer_message> answer;
  std::string silence;  ///< Why there is no answer.
};

/// A mistake in the options of this node or of a peer.
struct peer_conflict {
  enum class kind : uint8_t { short_secret, other_secret, other_cluster, other_list };
  kind what = kind::other_secret;
  std::string message;  ///< Names the peer, and never a secret.
  std::string remedy;
};

/// The kind in words that name no address, for readers who have not logged in.
[[nodiscard]] std::string_view summary_of(peer_conflict::kind what);

[[nodiscard]] peer_conflict short_secret_conflict();

/// What is wrong between this node and the one that has sent a message. `who` names that one in the
/// text.
[[nodiscard]] std::optional<peer_conflict> find_conflict(const peer_message& self,
                                                         const received_peer_message& other,
                                                         const std::string& who);

/// Whether two peer lists may be those of one cluster that grows, shrinks or replaces a node: one
/// is part of the other, or both begin with the same node.
[[nodiscard]] bool are_related(const std::vector<std::string>& one,
                               const std::vector<std::string>& other);

}  // namespace statushive::cluster
