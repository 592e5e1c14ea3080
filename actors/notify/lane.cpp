#include "actors/notify/lane.hpp"

#include <algorithm>

#include "proto/model/notifications/notification_command.hpp"

namespace statushive::notify {
namespace {

/// Where so many in front cannot go, those behind them could not either.
constexpr size_t entries_read_max = 4096;

}  // namespace

void lane::follow(const channel& now, const channels::channel_type* type) {
  if (to_.revision != 0 && to_.revision != now.revision) {
    failures_ = 0;
    paused_until_ = {};
    forgiven_at_ = time_->now();
  }
  to_ = now;
  if (type == nullptr) return;
  every_ = type->every;
  burst_ = type->burst;
}

bool lane::is_probe_due(const channel_state& state) const {
  if (to_.spec.broken.empty() || !in_hand_.empty()) return false;
  return !state.last_failure ||
         std::chrono::abs(time_->now() - state.last_failure->at) >= probe_interval;
}

size_t lane::room(bool probes) const {
  const auto now = time_->steady_now();
  if (now < paused_until_ || now < free_at()) return 0;
  if (!to_.spec.broken.empty()) return probes ? 1 : 0;
  if (failures_ > 0) return in_hand_.empty() ? 1 : 0;
  if (in_hand_.size() >= 2 * notification_batch_max) return 0;
  if (every_.count() == 0) return notification_batch_max;
  return std::min(static_cast<size_t>(std::min((now - free_at()) / every_ + 1, burst_)),
                  at_once_max);
}

bool lane::is_due(const outbox_entry& entry) const {
  // An attempt in the future was by a clock that is put right since.
  const auto now = time_->now();
  return entry.due_at <= now || entry.tried_at < forgiven_at_ || entry.tried_at > now + claim_life;
}

bool lane::is_taken(const notification_id& id, const outbox_entry& entry) const {
  const bool is_others = !entry.claimed_by.is_none() && entry.claimed_by != self_;
  return in_hand_.contains(id) ||
         (is_others && std::chrono::abs(time_->now() - entry.claimed_at) < claim_life);
}

result<std::vector<notification_id>> lane::choose(const storage::table_reader& state, bool probes) {
  const auto most = room(probes);
  std::vector<notification_id> chosen;
  // The one that was not tried for longest: one message that always fails must not hold the
  // breaker, or keep the channel broken.
  std::optional<std::pair<timestamp, notification_id>> probe;
  std::set<subject_id> ahead;
  bool may_be_passed = probes;
  size_t read = 0;
  auto visited =
      visit_outbox(state, to_.id, [&](const notification_id& id, const outbox_entry& entry) {
        if (entry.kind == notification_kind::test) {
          if (!is_taken(id, entry)) chosen.push_back(id);
          return chosen.empty();
        }
        if (most == 0) return false;
        // A summary is about all subjects. As a probe it may pass what is held, but never the end
        // of an outage, which would then arrive after the next beginning.
        const bool is_summary = entry.kind == notification_kind::summary;
        const bool is_next =
            is_summary ? ahead.empty() || may_be_passed : ahead.insert(entry.subject).second;
        const bool is_free = !is_taken(id, entry);
        may_be_passed &= is_free && !is_end(entry.kind);
        if (is_next && is_free && is_due(entry)) {
          const std::pair candidate(entry.tried_at, id);
          if (probes || failures_ >= failures_max) {
            probe = std::min(probe.value_or(candidate), candidate);
          } else {
            chosen.push_back(id);
          }
        }
        return !is_summary && chosen.size() < most && ++read < entries_read_max;
      });
  if (!visited) return visited.failure();
  if (probe) chosen.push_back(probe->second);
  in_hand_.insert(chosen.begin(), chosen.end());
  if (!chosen.empty())
    spent_until_ = std::max(spent_until_, time_->steady_now()) + every_ * std::ssize(chosen);
  return chosen;
}

void lane::learn(const channels::verdict& found) {
  const auto now = time_->steady_now();
  if (found.is_outage) {
    if (++failures_ >= failures_max) paused_until_ = std::max(paused_until_, now + breaker_pause);
    return;
  }
  if (std::exchange(failures_, 0) >= failures_max) {
    forgiven_at_ = time_->now();
    paused_until_ = {};
  }
  if (found.wait || found.status == 429)
    paused_until_ = now + found.wait.value_or(std::chrono::seconds(2));
}

bool lane::is_at_rest() const {
  return in_hand_.empty() && time_->steady_now() >= std::max(paused_until_, spent_until_);
}

}  // namespace statushive::notify
