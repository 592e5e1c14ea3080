#pragma once

#include "actors/checks/check_engine.hpp"
#include "actors/checks/push/push_reception.hpp"
#include "proto/model/checks/push.hpp"

namespace statushive::checks {

/// A check of a push monitor: what its job's last words are worth now. What was heard before it was
/// resumed does not count. There is no data while the cluster cannot accept pushes. If that was so
/// when the push was expected, the grace period starts again afterwards. After this node's start it
/// does so for ten minutes at most, because the node cannot know whether the others were away, too.
[[nodiscard]] check_outcome judge_pushes(const monitor& subject, push_state heard, timestamp now,
                                         const push_reception& reception);

/// What such a check finds while the cluster cannot accept pushes.
[[nodiscard]] check_outcome pushes_not_accepted();

}  // namespace statushive::checks
