#include "cluster/consensus/staleness.hpp"

#include <algorithm>
#include <ctime>

namespace statushive::cluster {

std::chrono::nanoseconds time_suspended() {
  timespec up{};
  clock_gettime(CLOCK_BOOTTIME, &up);
  return std::chrono::seconds(up.tv_sec) + std::chrono::nanoseconds(up.tv_nsec) -
         std::chrono::steady_clock::now().time_since_epoch();
}

std::optional<std::chrono::milliseconds> staleness_of(const consensus_status& status,
                                                      steady_time now,
                                                      std::chrono::nanoseconds suspended) {
  constexpr std::chrono::milliseconds none{0};
  const bool leads = status.role == consensus_role::leader;
  if (!status.leader_heard) return leads ? std::optional(none) : std::nullopt;
  // Whole seconds: the two clocks are not read at the same moment.
  const auto slept =
      std::chrono::duration_cast<std::chrono::seconds>(suspended - status.suspended_before);
  const auto awake = std::chrono::ceil<std::chrono::milliseconds>(now - *status.leader_heard);
  return std::max(none, slept + (leads ? none : awake));
}

}  // namespace statushive::cluster
