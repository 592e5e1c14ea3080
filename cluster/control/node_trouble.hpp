#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "proto/vocabulary/result.hpp"

namespace statushive::cluster {

/// What is wrong with a node itself, as it tells the leader with each question for its lease.
struct node_trouble {
  std::string what;          ///< Follows the node's name: "cannot look up names".
  std::string remedy;        ///< What an operator can do about it.
  bool is_blinding = false;  ///< Its checks have no data: others should have its shards.
  /// The node makes no progress: it is not ready, and others take its shards as if it were gone.
  /// Set together with `is_blinding`, which is all that a leader below feature level 9 reads.
  bool is_stalled = false;
  /// Seen by another node, and explains why this one is not connected.
  bool is_about_absence = false;
  friend bool operator==(const node_trouble&, const node_trouble&) = default;
};
using node_troubles = std::vector<node_trouble>;

[[nodiscard]] bool is_blinding(const node_troubles& all);
/// The first one that says that the node makes no progress; null if there is none.
[[nodiscard]] const node_trouble* find_stall(const node_troubles& all);

/// Empty for none, which is what nodes of released versions send.
[[nodiscard]] std::string encode(const node_troubles& all);
/// Errors: corruption.
[[nodiscard]] result<node_troubles> decode_node_troubles(std::string_view bytes);

}  // namespace statushive::cluster
