#include "actors/checks/push/push_verdict.hpp"

#include <algorithm>

#include "actors/checks/push/cron.hpp"
#include "proto/model/checks/reasons.hpp"

namespace statushive::checks {
namespace {

constexpr std::chrono::seconds start_up_patience_max{600};
constexpr std::chrono::seconds short_wait{30};
/// A job whose clock is ahead by so much has not missed the run that it just made.
constexpr std::chrono::seconds job_clock_slack{5};

std::optional<timestamp> due_after(timestamp last, const monitor_spec& spec) {
  if (spec.cron.empty()) return last + (spec.period.count() > 0 ? spec.period : spec.interval);
  const auto schedule = cron_schedule::parse(spec.cron);
  if (!schedule) return {};
  return schedule->next_after(last + job_clock_slack,
                              wall_clock(spec.time_zone.empty() ? "UTC" : spec.time_zone));
}

struct missed_push {
  timestamp due;
  check_failure why;
  /// Added to a grace period that starts again, so that a frequent job gets to its next run.
  std::chrono::seconds next_run_wait{};
};

std::chrono::seconds next_run_wait_of(const monitor_spec& spec) {
  const auto period = spec.period.count() > 0 ? spec.period : spec.interval;
  return spec.cron.empty() && period <= short_wait ? period : std::chrono::seconds(0);
}

/// Until when the push may be missing through the cluster's own fault.
timestamp excused_until(const missed_push& missed, std::chrono::seconds grace,
                        const push_reception& reception) {
  const auto wait = missed.next_run_wait;
  const timestamp deadline = missed.due + grace;
  auto until = std::max<timestamp>(
      deadline, reception.opened_at() + std::min(grace, start_up_patience_max) + wait);
  for (const auto& gap : reception.gaps()) {
    if (gap.from > until) continue;
    // Short gaps again and again must not put off a long grace period for ever.
    const auto again = gap.from <= deadline ? grace : std::min(grace, short_wait);
    until = std::max<timestamp>(until, gap.to + again + wait);
  }
  return until;
}

std::optional<missed_push> lateness(const monitor_spec& spec, const push_state& heard,
                                    timestamp since, timestamp now) {
  if (heard.started_at && now > *heard.started_at + spec.grace) {
    return missed_push{*heard.started_at, failure_for(failure_reason::push_late,
                                                      {rfc3339(*heard.started_at)}, "running")};
  }
  const auto due = due_after(heard.ended_at.value_or(since), spec);
  if (due && now > *due + spec.grace)
    return missed_push{*due, failure_for(failure_reason::push_late, {rfc3339(*due)}),
                       next_run_wait_of(spec)};
  return {};
}

}  // namespace

check_outcome pushes_not_accepted() {
  check_outcome outcome;
  outcome.result = check_result::no_data;
  outcome.reason = failure_reason::push_awaited;
  outcome.message = "The cluster cannot accept pushes at the moment";
  return outcome;
}

check_outcome judge_pushes(const monitor& subject, push_state heard, timestamp now,
                           const push_reception& reception) {
  using enum failure_reason;
  const auto& spec = subject.spec;
  const bool is_fresh = subject.standing.state == monitor_state::pending;
  const auto since = is_fresh ? subject.standing.since : subject.created_at;
  if (is_fresh && heard.started_at < since) heard.started_at.reset();
  if (is_fresh && heard.ended_at < since) heard.ended_at.reset();
  const auto found = [&](check_result result, check_failure why) {
    check_outcome outcome;
    outcome.result = result;
    outcome.reason = why.reason;
    outcome.message = std::move(why.message);
    outcome.response_time = heard.end.took;
    return outcome;
  };
  if (heard.ended_at && heard.end.kind == push_kind::failure) {
    const auto& words = heard.end.message;
    return found(check_result::down, words.empty() ? failure_for(push_failed)
                                                   : failure_for(push_failed, {words}, "words"));
  }
  const auto late = lateness(spec, heard, since, now);
  // A push that was accepted just before still changes the state.
  if (!reception.is_open() && (late || subject.standing.state == monitor_state::up))
    return pushes_not_accepted();
  if (late && now > excused_until(*late, spec.grace, reception))
    return found(check_result::down, late->why);
  if (late || !heard.ended_at) return found(check_result::no_data, failure_for(push_awaited));
  if (spec.degraded_over.count() > 0 && heard.end.took > spec.degraded_over)
    return found(check_result::degraded,
                 failure_for(slow_response, {std::to_string(spec.degraded_over.count())}));
  return found(check_result::up, {none, {}});
}

}  // namespace statushive::checks
