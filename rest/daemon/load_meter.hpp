#pragma once

#include <deque>
#include <mutex>
#include <string>

#include "actors/gateway/vantage_gateway.hpp"
#include "actors/roles/node_counters.hpp"

namespace statushive::rest {

/// How busy this node was in the last minute. One thread looks, any reads.
class load_meter {
 public:
  /// Each second. `known` has what is not about checks or the disk.
  void look(node_load known, const actors::node_counters& counters, const std::string& directory,
            steady_time now);
  [[nodiscard]] node_load current() const;

 private:
  struct sample {
    steady_time at;
    uint64_t checks = 0;
    histogram::snapshot start_delays;
  };

  std::deque<sample> samples_;  ///< Of a minute, oldest first.
  mutable std::mutex mutex_;
  node_load current_;
};

}  // namespace statushive::rest
