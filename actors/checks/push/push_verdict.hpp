#pragma once

#include "actors/checks/check_engine.hpp"
#include "proto/model/checks/push.hpp"

namespace statushive::checks {

/// A check of a push monitor: what its job's last words are worth now. What was heard before it was
/// resumed does not count. For a moment after `running_since`, this node's start, lateness is no
/// data: the job may have found nobody.
[[nodiscard]] check_outcome judge_pushes(const monitor& subject, push_state heard, timestamp now,
                                         timestamp running_since);

}  // namespace statushive::checks
