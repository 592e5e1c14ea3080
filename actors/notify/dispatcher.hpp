#pragma once

#include <deque>
#include <functional>
#include <map>
#include <set>

#include "actors/notify/cluster_port.hpp"
#include "actors/notify/courier.hpp"
#include "actors/notify/lane.hpp"

namespace statushive::notify {

/// Works through the outbox of the channels that this node sends for (storage::sender_of): claims,
/// has sent, records. On the leader it also asks for the reviews that are due. All that it knows
/// can be lost at any moment: then a message goes again, under the same key. No thread and no clock
/// of its own; of one thread.
class dispatcher {
 public:
  /// Attempts under way. Beyond a quarter of it a channel gets only one, so that providers that
  /// hang leave room for others.
  static constexpr size_t sending_max = 128;

  /// Has a courier make the attempt. `done` comes later, on the dispatcher's thread.
  using sender = std::function<void(envelope, std::function<void(const delivery&)> done)>;

  /// Of all channels of the cluster, but for `sending`.
  struct backlog {
    size_t waiting = 0;
    size_t sending = 0;
    size_t broken_channels = 0;
    std::optional<timestamp> oldest;
    bool is_stuck = false;  ///< Something that could go is not even tried, by whoever should.
  };

  /// All outlive the object.
  dispatcher(cluster_port& cluster, const channels::channel_types& types, const clock& time,
             sender send)
      : cluster_(cluster), types_(types), time_(time), send_(std::move(send)) {}

  /// The state was replaced as a whole.
  void reset() { knows_channels_ = false; }
  void stir(const channel_id& id);
  /// Begins no more attempts; those under way are still recorded.
  void wind_down() { is_winding_down_ = true; }
  /// After each stir and each callback, and when the time that it answers has passed. Errors: those
  /// of reading the state.
  [[nodiscard]] result<std::chrono::milliseconds> turn();

  [[nodiscard]] backlog look() const;
  [[nodiscard]] bool is_idle() const { return sending_ == 0 && reports_.empty(); }

 private:
  struct watched {
    lane way;
    steady_time look_at = {};
    steady_time stirred_at = {};
    uint32_t waiting = 0;
    std::optional<outbox_entry> first = {};
    bool is_claiming = false;
    std::set<notification_id> sending = {};
    steady_time renew_at = {};  ///< The claims of those.
    std::deque<std::pair<notification_id, steady_time>> claimed =
        {};  ///< With when that was asked.
  };

  [[nodiscard]] result<void> look_at(const channel_id& id, watched& one);
  [[nodiscard]] result<void> claim_next(watched& one, const storage::table_reader& state,
                                        const channel_state& counts);
  void claim(watched& one, const claim_notifications& wanted);
  void renew_claims(watched& one);
  void release_claims(watched& one);
  [[nodiscard]] result<void> send_claimed(watched& one);
  void on_delivery(watched& one, const delivery& made, bool is_trial);
  void record();
  [[nodiscard]] result<void> review();

  cluster_port& cluster_;
  const channels::channel_types& types_;
  const clock& time_;
  const sender send_;
  /// Those for which something waits, or that are broken. One stays while it has anything in hand.
  std::map<channel_id, watched> channels_;
  std::deque<std::pair<watched*, delivery_report>> reports_;  ///< No more than lanes have in hand.
  size_t sending_ = 0;
  bool knows_channels_ = false;
  bool is_winding_down_ = false;
  /// The cluster has reliable_alerts_level, which failover, probes and renewals need.
  bool has_level_ = false;
  // Not before; the maximum while one is under way.
  steady_time record_at_;
  steady_time review_at_;
};

}  // namespace statushive::notify
