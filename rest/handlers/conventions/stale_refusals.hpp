#pragma once

#include <functional>

#include "actors/gateway/replica_position.hpp"
#include "rest/handlers/conventions/answer.hpp"

namespace statushive::rest {

/// Keeps a node that is behind from refusing what the leader would accept. A client takes 400, 401,
/// 403, 404 and 409 as final, but the monitor or API key that this node lacks may exist.
///
/// Calls `handle` with an answer that holds such a refusal back until the node has caught up with
/// the leader. If it cannot catch up, the client gets 503. If its state has changed since
/// `judged_at` (a log index), `repeat` handles the request once more. A request that is not
/// `is_read_only` is repeated only when `handle` refused it before returning, because a later
/// refusal may have had effects, such as counting a wrong password.
///
/// `position` must outlive the answer. Any thread; `repeat` runs where `position` answers.
struct refusal_review {
  replica_position& position;
  uint64_t judged_at = 0;
  bool is_read_only = false;
  std::function<void()> repeat;
};
void handle_with_review(refusal_review review, const answer& to,
                        const std::function<void(const answer&)>& handle);

}  // namespace statushive::rest
