#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "cluster/link/greeting.hpp"
#include "cluster/link/session.hpp"

namespace statushive::cluster {

/// Whether two greetings of one node come from the same start of it.
[[nodiscard]] bool is_same_process(const greeting& one, const greeting& other);

/// The processes that claim to be a member while another one is connected as that member. Such a
/// process is a copy if the connected one goes on talking, and its successor if that is silent: a
/// machine that was reset does not close its connections. A value without clock.
class rival_watch {
 public:
  static constexpr size_t rivals_max = 8;
  /// A copy that has not called for so long is gone. Longer than the pause between two calls.
  static constexpr std::chrono::seconds memory{45};

  enum class verdict : uint8_t { undecided, duplicate, successor };
  /// `who` calls from the host `remote`; the connected process was last heard at `heard`.
  [[nodiscard]] verdict judge(const greeting& who, const std::string& remote, steady_time heard,
                              steady_time now, const link_timing& timing);
  /// Whether `who` was turned away without being found to be a copy.
  [[nodiscard]] bool is_waiting(const greeting& who) const;
  /// `who` is the connected process from now on.
  void forget(const greeting& who);
  void forget_absent(steady_time now);

  /// Where a copy runs, for operators; empty if none is known.
  [[nodiscard]] std::string duplicate_at() const;

 private:
  struct rival {
    greeting who;
    std::string remote;
    steady_time first_call;
    steady_time last_call;
    bool is_duplicate = false;
  };
  std::vector<rival> rivals_;
};

}  // namespace statushive::cluster
