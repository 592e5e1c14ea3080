#pragma once

#include <map>
#include <string>
#include <vector>

#include "actors/gateway/history_gateway.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/result.hpp"

namespace statushive::storage {
class table_reader;
}

namespace statushive {

/// The names of the cluster's nodes at a moment.
class node_names {
 public:
  [[nodiscard]] static result<node_names> at(const storage::table_reader& state);

  /// Its id where it is no member any more.
  [[nodiscard]] std::string of(node_id node) const;
  /// With the name of the node that checked.
  [[nodiscard]] shown_heartbeat shown(heartbeat beat) const;
  [[nodiscard]] std::vector<shown_heartbeat> shown(std::vector<heartbeat> beats) const;

 private:
  std::map<node_id, std::string> names_;
};

}  // namespace statushive
