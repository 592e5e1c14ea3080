#include "rest/handlers/conventions/stale_refusals.hpp"

#include <atomic>
#include <memory>
#include <thread>
#include <utility>

namespace statushive::rest {
namespace {

bool is_final_refusal(int status) {
  return status == 400 || status == 401 || status == 403 || status == 404 || status == 409;
}

struct review_state {
  explicit review_state(refusal_review what) : review(std::move(what)) {}

  const refusal_review review;
  /// The thread that runs the handler, until the handler returns.
  std::atomic<std::thread::id> handling{std::this_thread::get_id()};
};

}  // namespace

void handle_with_review(refusal_review review, const answer& to,
                        const std::function<void(const answer&)>& handle) {
  const auto state = std::make_shared<review_state>(std::move(review));
  handle(to.intercepted([state](http::response response, const answer& onward) {
    if (!is_final_refusal(response.status)) return onward.send(std::move(response));
    const bool may_repeat =
        state->review.is_read_only || state->handling.load() == std::this_thread::get_id();
    state->review.position.catch_up(
        [state, may_repeat, onward, refusal = std::move(response)](const result<void>& caught_up) {
          if (!caught_up) return onward.fail(caught_up.failure());
          const auto& held = state->review;
          if (may_repeat && held.position.applied_index() != held.judged_at) return held.repeat();
          onward.send(refusal);
        });
  }));
  state->handling = std::thread::id();
}

}  // namespace statushive::rest
