#pragma once

#include <chrono>
#include <optional>

#include "cluster/consensus/consensus.hpp"

namespace statushive::cluster {

/// For how long the machine was suspended since its start: the steady clock leaves that out
/// (clock_gettime(2), CLOCK_BOOTTIME). Any thread.
[[nodiscard]] std::chrono::nanoseconds time_suspended();

/// How far behind the cluster a node with that status may be; nothing if it never heard of a
/// leader. `suspended`: time_suspended() at `now`.
[[nodiscard]] std::optional<std::chrono::milliseconds> staleness_of(
    const consensus_status& status, steady_time now, std::chrono::nanoseconds suspended);

}  // namespace statushive::cluster
