#include "actors/checks/push/push_verdict.hpp"

#include <algorithm>

#include "actors/checks/push/cron.hpp"
#include "proto/model/checks/reasons.hpp"

namespace statushive::checks {
namespace {

constexpr std::chrono::seconds start_up_patience_max{600};
/// A job whose clock is ahead by so much has not missed the run that it just made.
constexpr std::chrono::seconds job_clock_slack{5};

std::optional<timestamp> due_after(timestamp last, const monitor_spec& spec) {
  if (spec.cron.empty()) return last + (spec.period.count() > 0 ? spec.period : spec.interval);
  const auto schedule = cron_schedule::parse(spec.cron);
  if (!schedule) return {};
  return schedule->next_after(last + job_clock_slack,
                              wall_clock(spec.time_zone.empty() ? "UTC" : spec.time_zone));
}

std::optional<check_failure> lateness(const monitor_spec& spec, const push_state& heard,
                                      timestamp since, timestamp now) {
  if (heard.started_at && now > *heard.started_at + spec.grace)
    return failure_for(failure_reason::push_late, {rfc3339(*heard.started_at)}, "running");
  const auto due = due_after(heard.ended_at.value_or(since), spec);
  if (due && now > *due + spec.grace)
    return failure_for(failure_reason::push_late, {rfc3339(*due)});
  return {};
}

}  // namespace

check_outcome judge_pushes(const monitor& subject, push_state heard, timestamp now,
                           timestamp running_since) {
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
  if (late && now > running_since + std::min(spec.grace, start_up_patience_max))
    return found(check_result::down, *late);
  if (late || !heard.ended_at) return found(check_result::no_data, failure_for(push_awaited));
  if (spec.degraded_over.count() > 0 && heard.end.took > spec.degraded_over)
    return found(check_result::degraded,
                 failure_for(slow_response, {std::to_string(spec.degraded_over.count())}));
  return found(check_result::up, {none, {}});
}

}  // namespace statushive::checks
