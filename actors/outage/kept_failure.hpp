#pragma once

#include <cstdint>

#include "proto/model/heartbeat.hpp"

/// A kept failure is one that its node could not have confirmed, although the target itself gave
/// the wrong answer. It is stored as `no_data` and rewritten as `down` once it counts. Pure
/// functions, for any thread.
namespace statushive::actors {

/// Whether the target answered, so that the node's own network cannot explain the failure.
[[nodiscard]] bool is_targets_answer(failure_reason reason);

/// REQUIRES: the check failed with the target's answer.
[[nodiscard]] heartbeat as_kept_failure(heartbeat failed);
/// The reverse. REQUIRES: it is a kept failure.
[[nodiscard]] heartbeat as_counted_failure(heartbeat kept);

/// What a heartbeat says about an outage.
enum class outage_evidence : uint8_t { none, success, failure, kept_failure };
[[nodiscard]] outage_evidence evidence_of(const heartbeat& beat);

}  // namespace statushive::actors
