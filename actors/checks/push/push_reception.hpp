#pragma once

#include <chrono>
#include <cstddef>
#include <optional>
#include <vector>

#include "proto/vocabulary/time.hpp"

namespace statushive::checks {

/// When the cluster could accept pushes, as far as this node knows. No thread, no clock: pure.
class push_reception {
 public:
  /// A node notices that the quorum is gone at most this much later. A longer time between two
  /// calls of note() means that the node stood still.
  static constexpr std::chrono::seconds notice_delay{3};
  static constexpr size_t gaps_max = 64;

  /// A time in which pushes may have been refused.
  struct gap {
    timestamp from;
    timestamp to;
  };

  /// To be called about twice a second.
  void note(timestamp now, bool accepts_pushes);

  [[nodiscard]] bool is_open() const { return is_open_; }
  /// When pushes were first accepted after this node's start.
  [[nodiscard]] timestamp opened_at() const { return opened_at_; }
  /// The latest gaps_max that have ended since then, the oldest first.
  [[nodiscard]] const std::vector<gap>& gaps() const { return gaps_; }

 private:
  bool is_open_ = false;
  timestamp opened_at_;
  std::optional<timestamp> last_open_;
  std::vector<gap> gaps_;
};

}  // namespace statushive::checks
