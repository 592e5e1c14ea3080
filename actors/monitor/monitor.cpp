#include "actors/monitor/monitor.hpp"

#include <utility>

#include "actors/monitor/monitor_actor_state.hpp"
#include "actors/roles/fail_fast.hpp"
#include "proto/model/checks/check_types.hpp"
#include "storage/encoding/journal_codec.hpp"

namespace statushive::actors {
namespace {

/// For a proposer with too many transitions waiting.
constexpr std::chrono::seconds overload_pause{30};

}  // namespace

void monitor_actor_state::init(const monitor& subject, std::optional<timestamp> last_slot,
                               first_check when) {
  id = subject.id;
  number = subject.number;
  set_spec(subject.spec);
  schedule.emplace(slot_grid(id, spec.interval), last_slot);
  transitions.emplace(subject.standing);
  if (subject.standing.state == monitor_state::down) last_evidence = outage_evidence::failure;
  report_state();
  if (!spec.active) return;
  const auto at = now();
  if (when == first_check::at_once) check_current(at);
  if (when == first_check::taken_over || slot_of_untold_news()) {
    make_up_due = at.steady + schedule->make_up_delay(at.wall);
    make_up(at);
  }
  arm(at);
}

void monitor_actor_state::set_spec(monitor_spec changed) {
  spec = std::move(changed);
  spec.name = {};
  spec.tags = {};
  // All nodes would read the same.
  if (spec.type == monitor_type::push) spec.confirmations = 0;
}

void monitor_actor_state::record(heartbeat beat, timestamp at, std::vector<heartbeat> witnesses) {
  count(beat);
  report_forbidden(beat.reason == failure_reason::blocked_address);
  storage::cut_to_recordable(beat);
  if (beat.timings) beat.timings = timings.of(*beat.timings, beat.response_time);
  note_evidence(beat);
  const auto verdict = transitions->decide(beat, at, std::move(witnesses), spec.recover_after);
  self->send(place.shard, record_heartbeat{std::move(beat), verdict.token});
  if (verdict.withdraw_proposal) withdraw();
}

void monitor_actor_state::note_evidence(const heartbeat& beat) {
  const auto evidence = evidence_of(beat);
  if (evidence == outage_evidence::none || std::exchange(last_evidence, evidence) == evidence)
    return;
  if (environment->on_other_evidence) environment->on_other_evidence(id, beat.slot);
}

void monitor_actor_state::count(const heartbeat& beat) const {
  auto& counters = *environment->counters;
  const auto type = static_cast<size_t>(spec.type);
  node_counters::add(counters.results.at(type)[beat.result]);
  if (beat.reason != failure_reason::none && beat.result != check_result::up)
    node_counters::add(counters.failures[beat.reason]);
  if (beat.attempt == 1) counters.start_delays.observe(beat.start_delay - unasked_for);
  if (beat.result != check_result::no_data) {
    counters.response_times.at(type).observe(beat.response_time);
  }
}

void monitor_actor_state::report_state() {
  const auto state = transitions->standing().state;
  if (reported_state == state) return;
  auto& gauge = environment->counters->monitors_in;
  if (reported_state) node_counters::subtract(gauge[*reported_state]);
  node_counters::add(gauge[state]);
  reported_state = state;
}

void monitor_actor_state::report_forbidden(bool is_now) {
  if (std::exchange(is_forbidden, is_now) == is_now) return;
  auto& gauge = environment->counters->monitors_forbidden;
  is_now ? node_counters::add(gauge) : node_counters::subtract(gauge);
}

void monitor_actor_state::on_recorded(const heartbeat_recorded& answer) {
  propose(transitions->on_recorded(answer.token, answer.is_written));
}

void monitor_actor_state::on_answered(const transition_answered& answer) {
  propose(transitions->on_answered(answer.token, answer.outcome));
  report_state();
  if (answer.outcome != transition_outcome::overloaded) return;
  if (!std::exchange(will_propose_again, true)) {
    self->delayed_send(self, overload_pause, propose_again{});
  }
}

void monitor_actor_state::on_pause_over() {
  will_propose_again = false;
  propose(transitions->reconsider());
}

void monitor_actor_state::propose(std::optional<wanted_transition> wanted) {
  if (!wanted) return;
  propose_transition request;
  request.client = caf::actor_cast<transition_client_actor>(self);
  request.token = wanted->token;
  record_transition transition;
  transition.monitor = id;
  transition.shard = place.number;
  transition.epoch = place.epoch;
  transition.from_version = wanted->from_version;
  transition.to = wanted->to;
  transition.at = wanted->at;
  transition.slot = wanted->evidence.slot;
  transition.reason = wanted->reason;
  for (const auto& seen : wanted->witnesses) {
    if (seen.result == wanted->evidence.result) transition.confirmed_by.push_back(seen.node);
  }
  transition.evidence = std::move(wanted->witnesses);
  transition.evidence.insert(transition.evidence.begin(), std::move(wanted->evidence));
  request.change = std::move(transition);
  self->send(environment->proposer, std::move(request));
}

void monitor_actor_state::withdraw() {
  self->send(environment->proposer, withdraw_transition{self->id()});
}

void monitor_actor_state::on_revised(monitor& value) {
  const bool is_resumed = !spec.active && value.spec.active;
  const bool is_paused = spec.active && !value.spec.active;
  const bool is_retargeted = !is_same_check(spec, value.spec);
  const bool is_rescheduled = spec.interval != value.spec.interval;
  set_spec(std::move(value.spec));
  bool should_withdraw = transitions->on_standing(value.standing);
  report_state();
  if (is_retargeted || is_paused) {
    drop_check();
    report_forbidden(false);
    should_withdraw |= transitions->discard();
  }
  if (should_withdraw) withdraw();
  propose(transitions->reconsider());
  if (is_rescheduled) schedule->set_grid(slot_grid(id, spec.interval));
  if (is_paused) {
    refuse_askers_as_paused();
    schedule->suspend();
    should_check_soon = false;
    make_up_due.reset();
    self->send(place.wheel, disarm_alarm{self->id()});
  }
  if (!spec.active) return;
  if (!(is_resumed || is_retargeted || is_rescheduled)) {
    if (check.is_repeating) set_alarm();  // After another retry interval, perhaps.
    is_pushed = spec.type == monitor_type::push;
    if (is_pushed) go_on(now());
    return;
  }
  const auto at = now();
  if (is_resumed || is_retargeted) check_current(at);
  arm(at);
}

void monitor_actor_state::on_moved(const monitor_moved& moved) {
  if (transitions->on_standing(moved.standing)) withdraw();
  report_state();
  propose(transitions->reconsider());
}

void monitor_actor_state::stop() {
  answer_askers(check_wanted::not_here());
  self->send(place.wheel, disarm_alarm{self->id()});
  if (transitions->has_proposal()) withdraw();
  if (reported_state) node_counters::subtract(environment->counters->monitors_in[*reported_state]);
  report_forbidden(false);
  self->quit();
}

namespace {

monitor_impl::behavior_type monitor_behavior(
    monitor_impl::stateful_pointer<monitor_actor_state> self,
    const std::shared_ptr<const monitor_environment>& environment, const monitor_place& place,
    const monitor& subject, std::optional<timestamp> last_slot, first_check when) {
  fail_fast(self);
  auto& state = self->state;
  state.self = self;
  state.environment = environment;
  state.place = place;
  state.init(subject, last_slot, when);
  return {
      [self](const alarm& a) { self->state.on_alarm(a.why); },
      [self](const check_completed& done) { self->state.on_completed(done); },
      [self](check_wanted& asked) { self->state.on_asked(asked); },
      [self](failure_judged& judged) { self->state.on_judged(judged); },
      [self](const heartbeat_recorded& answer) { self->state.on_recorded(answer); },
      [self](const transition_answered& answer) { self->state.on_answered(answer); },
      [self](monitor_revised& revised) { self->state.on_revised(revised.value); },
      [self](const monitor_moved& moved) { self->state.on_moved(moved); },
      [self](const stop_monitor&) { self->state.stop(); },
      [self](const propose_again&) { self->state.on_pause_over(); },
  };
}

}  // namespace

monitor_actor spawn_monitor(caf::actor_system& system,
                            std::shared_ptr<const monitor_environment> environment,
                            monitor_place place, const monitor& subject,
                            std::optional<timestamp> last_slot, first_check when) {
  return system.spawn(monitor_behavior, std::move(environment), std::move(place), subject,
                      last_slot, when);
}

}  // namespace statushive::actors
