// What a monitor does with its slots: when it checks, and which of the checks counts.

#include <algorithm>
#include <utility>

#include "actors/monitor/failure_evidence.hpp"
#include "actors/monitor/monitor_actor_state.hpp"

namespace statushive::actors {
namespace {

/// An outcome that is later than this after the time-out does not come any more.
constexpr std::chrono::seconds outcome_grace{30};
/// An outcome that is later than this after the time-out comes from a node that stood still.
constexpr std::chrono::seconds outcome_delay_max{5};
/// After a check that said nothing the next slot is waited for, or if that is further away than
/// this, another check in the same one.
constexpr std::chrono::minutes next_slot_wait_max{1};
/// For an outage that goes on.
constexpr std::chrono::minutes confirmation_age_max{5};
/// Between the end of a failed check and its repetition, however short the retry interval is.
constexpr std::chrono::seconds repetition_pause_min{1};
/// The same where nobody else could confirm the failure: time enough for a server that starts
/// again.
constexpr std::chrono::seconds second_look_pause{2};

}  // namespace

void monitor_actor_state::on_alarm(alarm::cause why) {
  if (!spec.active) return;
  const auto at = now();
  if (why == alarm::cause::due) {
    give_up_lost_check(at);
    repeat_failed_check(at);
    make_up(at);
    if (const auto slot = schedule->take_due(at.wall)) {
      if (has_slot_in_hand()) {
        skip(*slot);
      } else {
        begin_slot(*slot, at);
      }
    }
  }
  arm(at);
}

void monitor_actor_state::arm(moment at) {
  next_slot_due = schedule->plan(at);
  if (const auto missed = schedule->take_missed()) {
    node_counters::add(environment->counters->slots_missed, missed);
  }
  if (const auto resets = schedule->take_resets()) {
    node_counters::add(environment->counters->schedule_resets, resets);
  }
  set_alarm();
}

void monitor_actor_state::set_alarm() {
  auto due = next_slot_due;
  if (check.is_repeating) due = std::min(due, repetition_due());
  if (make_up_due) due = std::min(due, *make_up_due);
  alarm_due = std::max(due, self->clock().now());
  self->send(place.wheel, arm_alarm{caf::actor_cast<alarm_client_actor>(self), due});
}

void monitor_actor_state::skip(timestamp slot) {
  schedule->give_back(slot);  // Another target need not wait for the next one.
  if (check.is_made_up && !std::exchange(should_check_soon, true)) return;
  node_counters::add(environment->counters->slots_skipped);
}

/// What the latest heartbeat saw may never have been committed: its node ended too soon.
std::optional<timestamp> monitor_actor_state::slot_of_untold_news() const {
  const auto latest = environment->journal->latest(number);
  return latest && transitions->is_news(latest->result) ? std::optional(latest->slot)
                                                        : std::nullopt;
}

/// Only now, because the former owner's last heartbeats may have come after the shard.
void monitor_actor_state::make_up(moment at) {
  if (!make_up_due || at.steady < *make_up_due) return;
  make_up_due.reset();
  if (has_slot_in_hand()) return;
  if (const auto last = environment->journal->last_slot(number)) schedule->learn(*last);
  // The next slot may be a day away.
  if (const auto slot = slot_of_untold_news()) schedule->give_back(*slot);
  check_current(at);
  check.is_made_up = is_checking();
  unasked_for = {};
}

void monitor_actor_state::check_current(moment at) {
  if (is_checking()) {
    should_check_soon = true;
  } else if (const auto slot = schedule->take_current(at.wall)) {
    begin_slot(*slot, at);
    unasked_for = check.start_delay;
  }
}

/// Beside the grid, in a slot of its own.
void monitor_actor_state::check_at_once(moment at) {
  if (check.is_repeating) return begin_repetition(at);
  if (has_slot_in_hand()) return;
  begin_slot(at.wall, at);
  check.is_made_up = true;
}

void monitor_actor_state::on_asked(check_wanted& asked) {
  askers.push_back(std::move(asked.answer));
  if (!spec.active) return refuse_askers_as_paused();
  if (failure) return answer_askers(*failure);
  check_at_once(now());
}

void monitor_actor_state::answer_askers(const result<heartbeat>& with) {
  for (const auto& answer : std::exchange(askers, {}))
    answer(with);
}

void monitor_actor_state::refuse_askers_as_paused() {
  answer_askers(invalid_field("active", "is false: a paused monitor is not checked"));
}

void monitor_actor_state::begin_slot(timestamp slot, moment at) {
  should_check_soon = false;
  attempts = {};
  unasked_for = {};
  slot_check first;
  first.started = at.steady;
  first.slot = slot;
  first.start_delay = at.wall - slot;
  begin_check(first);
}

/// From start to start, as slots are, so that by default all repetitions come before the next slot.
steady_time monitor_actor_state::repetition_due() const {
  if (check.is_doubted) return check.ended + second_look_pause;
  return std::max(check.started + retry_interval_of(spec), check.ended + repetition_pause_min);
}

void monitor_actor_state::repeat_failed_check(moment at) {
  if (!check.is_repeating || at.steady < repetition_due()) return;
  if (at.steady - alarm_due > check_schedule::start_delay_max) {
    // The node stood still: what it sees now says nothing about that slot.
    node_counters::add(environment->counters->slots_missed);
    check = {};
    return;
  }
  begin_repetition(at);
}

void monitor_actor_state::begin_repetition(moment at) {
  slot_check next;
  next.started = at.steady;
  next.slot = check.slot;
  next.is_made_up = check.is_made_up;
  // By the steady clock: the other may have been set meanwhile.
  next.start_delay =
      check.start_delay + std::chrono::floor<std::chrono::milliseconds>(at.steady - check.started);
  begin_check(next);
}

void monitor_actor_state::begin_check(slot_check next) {
  if (++last_check_token == 0) ++last_check_token;
  check = next;
  check.token = last_check_token;
  self->send(
      environment->checker,
      start_check{caf::actor_cast<check_client_actor>(self), check.token, {spec, 0, false, id}});
}

void monitor_actor_state::give_up_lost_check(moment at) {
  if (failure && at.steady - check.ended > 2 * spec.timeout + outcome_grace) {
    failure_judged lost{confirmation_token, failure_verdict::own_trouble, {}, {}};
    return on_judged(lost);
  }
  if (!is_checking() || at.steady - check.started <= spec.timeout + outcome_grace) return;
  node_counters::add(environment->counters->checks_lost);
  const auto lost = std::exchange(check, {});
  if (lost.is_stale) return schedule->give_back(lost.slot);
  heartbeat beat;
  beat.start_delay = lost.start_delay;
  beat.reason = failure_reason::internal;
  beat.message = "the check did not end";
  conclude(lost, std::move(beat), at);
}

void monitor_actor_state::on_completed(const check_completed& done) {
  if (!is_checking() || done.token != check.token) return;  // Given up; counted then.
  auto ended = std::exchange(check, {});
  const auto& outcome = done.outcome;
  ended.address = outcome.address;
  if (ended.is_stale || outcome.reason == failure_reason::cancelled) {
    node_counters::add(environment->counters->outcomes_dropped);
    ended.is_stale ? schedule->give_back(ended.slot) : answer_askers(check_wanted::not_here());
    go_on(now());
    return;
  }
  const auto at = now();
  if (outcome.certificate && environment->on_ending_certificate) {
    environment->on_ending_certificate(id, *outcome.certificate);
  }
  heartbeat beat;
  beat.start_delay = ended.start_delay + outcome.queue_time;
  take_outcome(beat, outcome);
  conclude(ended, std::move(beat), at);
  go_on(at);
}

void monitor_actor_state::go_on(moment at) {
  if (!has_slot_in_hand() && std::exchange(should_check_soon, false)) {
    check_current(at);
    arm(at);
  } else if (check.is_repeating) {
    set_alarm();
  }
  if (is_checking() || failure) return;
  // Somebody still asks if the check that was to answer was of the former target.
  if ((std::exchange(is_pushed, false) || !askers.empty()) && spec.active) check_at_once(at);
}

void monitor_actor_state::conclude(const slot_check& ended, heartbeat beat, moment at) {
  beat.monitor = number;
  beat.node = environment->self;
  beat.slot = ended.slot;
  beat.attempt = attempts.current();
  // Then a failure says nothing, and another check would say nothing about that slot.
  const bool is_late = at.steady - ended.started > spec.timeout + outcome_delay_max;
  if (is_late && beat.result == check_result::down) {
    beat.result = check_result::no_data;
    beat.reason = failure_reason::internal;
    beat.message = "this node stood still during the check";
  }
  if (!askers.empty()) answer_askers(beat);
  const bool is_news = transitions->is_news(beat.result);
  const bool is_spoiled = beat.result == check_result::no_data && !is_late;
  if (!attempts.decides(beat.result, is_news, spec.retries) && !is_late) {
    repeat(ended, at);
  } else if (is_spoiled && is_next_slot_far() && attempts.spoil()) {
    repeat(ended, at);
  } else if (beat.result == check_result::down && is_to_confirm(is_news, beat.reason, at)) {
    check = ended;
    check.token = 0;
    check.ended = at.steady;
    confirm(std::move(beat));
  } else {
    record(std::move(beat), at.wall);
  }
}

/// An outage is confirmed now and then while it lasts: others may reach the target again, or this
/// node may have it from one that did not. A failure with another reason may be this node's own.
bool monitor_actor_state::is_to_confirm(bool is_news, failure_reason reason, moment at) const {
  return is_news || (transitions->standing().state == monitor_state::down &&
                     (at.steady >= confirm_again_at || reason != confirmed_reason));
}

void monitor_actor_state::repeat(const slot_check& ended, moment at) {
  node_counters::add(environment->counters->checks_repeated);
  check = ended;
  check.token = 0;
  check.is_repeating = true;
  check.ended = at.steady;
}

/// What the slot's checks find or found is not about the present spec.
void monitor_actor_state::drop_check() {
  if (check.is_repeating || failure) {
    schedule->give_back(check.slot);
    check = {};
    failure.reset();
  } else {
    check.is_stale = true;
  }
}

void monitor_actor_state::confirm(heartbeat beat) {
  failure = std::make_unique<heartbeat>(std::move(beat));
  self->send(environment->confirmer,
             confirm_failure{caf::actor_cast<confirmation_client_actor>(self),
                             ++confirmation_token,
                             id,
                             {{spec}, failure->reason, check.address},
                             spec.confirmations});
}

bool monitor_actor_state::is_next_slot_far() const {
  return spec.interval > next_slot_wait_max;
}

bool monitor_actor_state::looks_again(moment at) {
  if (!transitions->is_news(check_result::down) || !attempts.doubt()) return false;
  repeat(check, at);
  check.is_doubted = true;
  return true;
}

void monitor_actor_state::on_judged(failure_judged& judged) {
  if (!failure || judged.token != confirmation_token) return;
  const auto at = now();
  auto beat = std::move(*std::exchange(failure, nullptr));
  auto witnesses = seen_by(judged.reports, beat);
  confirm_again_at = at.steady + confirmation_age_max;
  confirmed_reason = beat.reason;
  // An answer that is so late was read by a node that stood still.
  const bool is_late = at.steady - check.ended > 2 * spec.timeout + outcome_delay_max;
  const bool is_unconfirmed = judged.verdict == failure_verdict::unconfirmed;
  switch (is_unconfirmed && is_late ? failure_verdict::own_trouble : judged.verdict) {
    case failure_verdict::confirmed: break;
    case failure_verdict::contradicted:
      beat = seen_elsewhere(std::move(beat), witnesses, judged.reached_from);
      break;
    case failure_verdict::unconfirmed:
      if (looks_again(at)) return go_on(at);
      break;
    case failure_verdict::own_trouble:
      if (!is_late && is_next_slot_far() && attempts.spoil()) {
        repeat(check, at);
        return go_on(at);
      }
      if (!is_late && is_targets_answer(beat.reason)) {
        if (last_evidence != outage_evidence::kept_failure && looks_again(at)) return go_on(at);
        beat = as_kept_failure(std::move(beat));
        break;
      }
      beat.result = check_result::no_data;
      beat.message = "this node may be the one that does not see: " + beat.message;
      break;
  }
  record(std::move(beat), at.wall, std::move(witnesses));
  go_on(at);
}

}  // namespace statushive::actors
