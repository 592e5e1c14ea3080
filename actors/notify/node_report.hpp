#pragma once

#include <map>
#include <string>

#include "proto/vocabulary/ids.hpp"

namespace statushive::notify {

/// What a node knows to be wrong with nodes, in sentences; empty where nothing is.
struct node_report {
  std::string disk;                        ///< Its own.
  std::string backup;                      ///< Its latest.
  std::map<node_id, std::string> members;  ///< Those that it hears, itself too: as they say it.
  bool is_stalled = false;  ///< It makes no progress itself, so it cannot be relied on to alert.
};

}  // namespace statushive::notify
