#pragma once

#include <chrono>
#include <set>
#include <vector>

#include "actors/channels/answers.hpp"
#include "storage/store/notifications/notification_rows.hpp"

namespace statushive::notify {

/// Which of one channel's messages may go now: order, back-off, the provider's rate, the breaker.
/// In the memory of the node that sends; another node begins anew and loses nothing by that.
class lane {
 public:
  static constexpr size_t at_once_max = 4;
  /// After so many failures in a row, one message in breaker_pause finds out whether it is over.
  static constexpr unsigned failures_max = 5;
  static constexpr std::chrono::seconds breaker_pause{30};
  /// A node begins to send within so long after it asked for the claim, or not at all.
  static constexpr std::chrono::seconds claim_use_max{5};
  /// So what another node claimed is on its way for no longer than this, unless that node renews
  /// the claim, which it does in this interval.
  static constexpr std::chrono::seconds claim_life{20};
  static constexpr std::chrono::seconds renewal_interval{7};
  /// So long after its last failure, one message finds out whether a broken channel works again.
  static constexpr std::chrono::minutes probe_interval{3};

  /// The clock outlives the object.
  lane(const clock& time, node_id self) : time_(&time), self_(self) {}

  /// A changed channel may be a mended one. `type` may be null.
  void follow(const channel& now, const channels::channel_type* type);
  [[nodiscard]] const channel& to() const { return to_; }

  /// Whether the channel is broken, and it is time for one more attempt by any node.
  [[nodiscard]] bool is_probe_due(const channel_state& state) const;
  /// What to claim, oldest first; in hand from now on. Of a broken channel that is a test, or one
  /// message if it `probes`.
  [[nodiscard]] result<std::vector<notification_id>> choose(const storage::table_reader& state,
                                                            bool probes);
  /// The state knows what became of it, or it was never sent.
  void release(const notification_id& id) { in_hand_.erase(id); }
  void learn(const channels::verdict& found);

  /// How many requests may be under way.
  [[nodiscard]] size_t at_once() const { return failures_ > 0 ? 1 : at_once_max; }
  /// When the rate lets the next one go.
  [[nodiscard]] steady_time free_at() const { return spent_until_ - every_ * (burst_ - 1); }
  /// Whether a new lane would do the same.
  [[nodiscard]] bool is_at_rest() const;

 private:
  [[nodiscard]] size_t room(bool probes) const;
  [[nodiscard]] bool is_due(const outbox_entry& entry) const;
  [[nodiscard]] bool is_taken(const notification_id& id, const outbox_entry& entry) const;

  const clock* time_;
  node_id self_;
  channel to_;
  std::chrono::milliseconds every_{0};
  int64_t burst_ = 1;
  std::set<notification_id> in_hand_;
  unsigned failures_ = 0;
  steady_time paused_until_;
  steady_time spent_until_;  ///< Of the rate (GCRA's theoretical arrival time).
  timestamp forgiven_at_;    ///< What failed before need not wait for its back-off.
};

}  // namespace statushive::notify
