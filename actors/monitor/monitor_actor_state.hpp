#pragma once

// Private to actors/monitor.

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "actors/monitor/check_schedule.hpp"
#include "actors/monitor/monitor.hpp"
#include "actors/monitor/slot_attempts.hpp"
#include "actors/monitor/transition_tracker.hpp"
#include "actors/outage/kept_failure.hpp"

namespace statushive::actors {

/// To the monitor itself: the proposer has had time to find room.
struct propose_again {};

}  // namespace statushive::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(statushive::actors::propose_again)

namespace statushive::actors {

using monitor_impl = monitor_actor::extend<caf::reacts_to<propose_again>>;

/// The slot in hand, if any: its check is in flight, or has failed, and will be repeated or is
/// being confirmed by others.
struct slot_check {
  uint32_t token = 0;         ///< 0: none is in flight.
  bool is_stale = false;      ///< The outcome is not about the present spec.
  bool is_repeating = false;  ///< None is in flight, and the slot has no heartbeat yet.
  bool is_doubted = false;    ///< It is repeated soon, because nobody else could confirm it.
  bool is_made_up = false;    ///< Late, or beside the grid: the next slot waits for it.
  steady_time started;
  steady_time ended;  ///< When none is in flight.
  timestamp slot;
  std::chrono::milliseconds start_delay{};
  std::optional<ip_address> address;  ///< Of the target, once it has ended.
};

/// `monitor_state` by the naming rule, but that is the vocabulary's word for up, down and so on.
struct monitor_actor_state {
  monitor_actor_state() = default;
  static inline const char* name = "monitor";

  monitor_impl::pointer self = nullptr;
  std::shared_ptr<const monitor_environment> environment;
  monitor_place place;
  monitor_id id;
  monitor_number number;
  monitor_spec spec;  ///< Without the name, which nobody needs here.
  std::optional<check_schedule> schedule;
  std::optional<transition_tracker> transitions;
  slot_check check;
  slot_attempts attempts;     ///< At the slot in hand.
  steady_time next_slot_due;  ///< As last planned.
  steady_time alarm_due;      ///< Of the alarm that is armed, or was the last.
  uint32_t last_check_token = 0;
  bool should_check_soon = false;          ///< The present slot waits for the check to end.
  std::optional<steady_time> make_up_due;  ///< Of the slot during which the shard came here.
  /// Of the slot in hand, while others are asked; `confirmation_token` is the answer's.
  std::unique_ptr<heartbeat> failure;
  uint32_t confirmation_token = 0;
  steady_time confirm_again_at;
  failure_reason confirmed_reason = failure_reason::none;  ///< Of the failure last asked about.
  std::vector<decltype(check_wanted::answer)> askers;  ///< As many as trials_max lets through.
  bool is_pushed = false;                              ///< Since the slot in hand began.
  /// Of the slot in hand: what had passed when the monitor was made or changed. That is no
  /// lateness.
  std::chrono::milliseconds unasked_for{};
  steady_timings timings;
  outage_evidence last_evidence = outage_evidence::success;  ///< Of those that were recorded.
  bool will_propose_again = false;
  std::optional<monitor_state> reported_state;  ///< As which the node's gauge has this monitor.
  bool is_forbidden = false;  ///< The address, as the latest check found; counted by a gauge, too.

  void init(const monitor& subject, std::optional<timestamp> last_slot, first_check when);
  void on_alarm(alarm::cause why);
  void on_completed(const check_completed& done);
  void on_asked(check_wanted& asked);
  void on_judged(failure_judged& judged);
  void on_recorded(const heartbeat_recorded& answer);
  void on_answered(const transition_answered& answer);
  void on_pause_over();
  void on_revised(monitor& value);
  void on_moved(const monitor_moved& moved);
  void stop();

 private:
  [[nodiscard]] moment now() const { return {environment->wall->now(), self->clock().now()}; }
  [[nodiscard]] bool is_checking() const { return check.token != 0; }
  [[nodiscard]] bool has_slot_in_hand() const {
    return is_checking() || check.is_repeating || failure;
  }
  void begin_slot(timestamp slot, moment at);
  void begin_check(slot_check next);
  [[nodiscard]] steady_time repetition_due() const;
  void repeat_failed_check(moment at);
  void begin_repetition(moment at);
  void check_at_once(moment at);
  void answer_askers(const result<heartbeat>& with);
  void refuse_askers_as_paused();
  void drop_check();
  void check_current(moment at);
  [[nodiscard]] std::optional<timestamp> slot_of_untold_news() const;
  void make_up(moment at);
  void skip(timestamp slot);
  void give_up_lost_check(moment at);
  /// Records what a check of the slot found, or repeats the check.
  void conclude(const slot_check& ended, heartbeat beat, moment at);
  [[nodiscard]] bool is_to_confirm(bool is_news, failure_reason reason, moment at) const;
  void repeat(const slot_check& ended, moment at);
  /// False where another look is not needed: the failure is no news, or was seen twice.
  [[nodiscard]] bool looks_again(moment at);
  /// What follows when a check or its confirmation has ended.
  void go_on(moment at);
  void confirm(heartbeat beat);
  [[nodiscard]] bool is_next_slot_far() const;
  void record(heartbeat beat, timestamp at, std::vector<heartbeat> witnesses = {});
  void note_evidence(const heartbeat& beat);
  void count(const heartbeat& beat) const;
  /// Brings the node's gauge of states up to the committed one.
  void report_state();
  void report_forbidden(bool is_now);
  void propose(std::optional<wanted_transition> wanted);
  void withdraw();
  void arm(moment at);
  void set_alarm();
  void set_spec(monitor_spec changed);
};

}  // namespace statushive::actors
