#include "rest/daemon/announcement.hpp"

#include <algorithm>
#include <condition_variable>
#include <mutex>
#include <utility>

#include <spdlog/spdlog.h>

#include "rest/daemon/founding.hpp"
#include "storage/store/cluster/member_store.hpp"
#include "storage/store/cluster/settings_store.hpp"

namespace statushive::rest {
namespace {

/// The cluster cannot answer now, which says nothing about this node.
bool is_for_later(const error& failure) {
  return failure.code() == errc::unavailable || failure.code() == errc::deadline_exceeded;
}

}  // namespace

class announcement::state : public std::enable_shared_from_this<state> {
 public:
  state(cluster::control_plane& control, const node_config& config, const clock& time,
        random_source& random, member self)
      : control_(control), config_(config), time_(time), random_(random), self_(std::move(self)) {}

  void go_on() {
    {
      const std::lock_guard lock(mutex_);
      if (is_under_way_ || step_ == step::done || refusal_) return;
      is_under_way_ = true;
    }
    advance();
  }

  result<void> wait(std::chrono::milliseconds patience) {
    go_on();
    std::unique_lock lock(mutex_);
    changed_.wait_for(lock, patience, [this] { return !is_under_way_; });
    if (refusal_) return *refusal_;
    return {};
  }

  std::optional<error> refusal() const {
    const std::lock_guard lock(mutex_);
    return refusal_;
  }

  uint64_t incarnation() const {
    const std::lock_guard lock(mutex_);
    return self_.incarnation;
  }

 private:
  enum class step : uint8_t { membership, settings, done };

  void advance() {
    if (step_ == step::membership) return propose(announce_member{self_}, step::settings);
    auto changed = changed_settings();
    if (!changed) return end(changed.failure());
    if (!*changed) {
      step_ = step::done;
      return end({});
    }
    propose(change_settings{**std::move(changed)}, step::done);
  }

  /// Nothing when they are as they should be. Only the options of a node alone count.
  result<std::optional<settings>> changed_settings() {
    const auto view = control_.view();
    const auto current = current_settings(view);
    if (!current) return current.failure();
    const auto members = list_members(view);
    if (!members) return members.failure();
    auto wanted = *current;
    // An option opens a range; what others opened stays, or their monitors would have no data.
    for (const auto& range : config_.allow_target.value_or(std::vector<cidr>())) {
      if (std::ranges::find(wanted.allow_targets, range) == wanted.allow_targets.end())
        wanted.allow_targets.push_back(range);
    }
    if (config_.default_plan) wanted.default_plan = *config_.default_plan;
    if (wanted != *current && members->size() > 1) {
      spdlog::warn(
          "allow-target and default-plan differ from the cluster's settings, which stay as they "
          "are");
      return std::optional<settings>();
    }
    if (wanted.anon_key.empty()) wanted.anon_key = generate_anon_key(random_);
    if (wanted == *current) return std::optional<settings>();
    return std::optional(std::move(wanted));
  }

  void propose(command_body body, step next) {
    const auto now = time_.now();
    command change;
    change.request = request_id::make(now, random_);
    change.actor.node = self_.id;
    change.proposed_at = now;
    change.body = std::move(body);
    control_.propose(change, [me = shared_from_this(), next](const command_result& outcome) {
      if (!outcome && outcome.failure().reason() == "stale_incarnation")
        return me->end(me->pass_later_starts());
      if (!outcome) return me->end(outcome.failure());
      me->step_ = next;
      me->end({});
    });
  }

  /// The later start has ended: while it was connected, the others would refuse this process.
  result<void> pass_later_starts() {
    const auto known = find_member(control_.view(), self_.id);
    if (!known) return known.failure();
    if (!*known) return {};
    spdlog::warn(
        "the data directory is older than this node's last start, as after a restore from a "
        "snapshot: the other nodes refill it");
    const std::lock_guard lock(mutex_);
    self_.incarnation = std::max(self_.incarnation, (*known)->incarnation + 1);
    return {};
  }

  void end(const result<void>& outcome) {
    const std::lock_guard lock(mutex_);
    is_under_way_ = false;
    if (!outcome && !is_for_later(outcome.failure())) refusal_ = outcome.failure();
    if (!outcome && is_for_later(outcome.failure())) {
      spdlog::warn("the node is not announced yet: {}", outcome.failure().message());
    }
    changed_.notify_all();
  }

  cluster::control_plane& control_;
  const node_config& config_;
  const clock& time_;
  random_source& random_;
  member self_;  ///< Changed under the mutex, by whoever has is_under_way_.
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  bool is_under_way_ = false;
  step step_ = step::membership;  ///< Of whoever has is_under_way_.
  std::optional<error> refusal_;
};

announcement::announcement(cluster::control_plane& control, const node_config& config,
                           const clock& time, random_source& random, member self)
    : state_(std::make_shared<state>(control, config, time, random, std::move(self))) {}
announcement::~announcement() = default;

void announcement::go_on() {
  state_->go_on();
}

result<void> announcement::wait(std::chrono::milliseconds patience) {
  const auto end = std::chrono::steady_clock::now() + patience;
  auto left = patience;
  // One step after another.
  for (int steps = 0; steps < 2 && left.count() > 0; ++steps) {
    if (auto said = state_->wait(left); !said) return said;
    left = std::chrono::duration_cast<std::chrono::milliseconds>(end -
                                                                 std::chrono::steady_clock::now());
  }
  return {};
}

uint64_t announcement::incarnation() const {
  return state_->incarnation();
}

std::optional<error> announcement::refusal() const {
  return state_->refusal();
}

}  // namespace statushive::rest
