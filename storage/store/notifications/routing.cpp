#include "storage/store/notifications/routing.hpp"

#include <algorithm>

namespace statushive::storage {
namespace {

template <class T>
bool is_among(const T& one, const std::vector<T>& all) {
  return std::ranges::find(all, one) != all.end();
}

template <class T>
bool overlap(const std::vector<T>& some, std::span<const T> others) {
  return std::ranges::find_first_of(some, others) != some.end();
}

bool matches(const notification_rule_spec& rule, const alert_subject& subject) {
  if (!rule.severities.empty() && !is_among(subject.severity, rule.severities)) return false;
  return (rule.monitors.empty() && rule.tags.empty()) || overlap(rule.monitors, subject.monitors) ||
         overlap(rule.tags, subject.tags);
}

}  // namespace

alert_subject subject_of(const monitor& watched) {
  return {{&watched.id, 1}, watched.spec.tags, watched.spec.incident_severity};
}

std::vector<const notification_rule_spec*> matching_rules(
    const std::vector<notification_rule>& rules, const alert_subject& subject) {
  std::vector<const notification_rule_spec*> ordinary;
  std::vector<const notification_rule_spec*> fallbacks;
  for (const auto& rule : rules) {
    if (matches(rule.spec, subject))
      (rule.spec.is_fallback ? fallbacks : ordinary).push_back(&rule.spec);
  }
  return ordinary.empty() ? fallbacks : ordinary;
}

bool takes_alerts(const channel& to) {
  return to.spec.active && to.spec.page.is_nil();
}

std::optional<std::chrono::seconds> delay_of(const notification_rule_spec& rule,
                                             const channel_id& whose) {
  std::optional<std::chrono::seconds> delay;
  for (const auto& step : rule.steps) {
    if (is_among(whose, step.channels)) delay = std::min(delay.value_or(step.after), step.after);
  }
  if (is_among(whose, rule.channels) || (rule.channels.empty() && !delay)) return rule.wait;
  return delay ? std::optional(std::max(*delay, rule.wait)) : delay;
}

std::optional<std::chrono::seconds> alert_delay(const audience& all, const channel& to,
                                                const alert_subject& subject) {
  if (!takes_alerts(to)) return {};
  if (all.rules.empty()) return std::chrono::seconds(0);
  std::optional<std::chrono::seconds> shortest;
  for (const auto* rule : matching_rules(all.rules, subject)) {
    if (const auto delay = delay_of(*rule, to.id))
      shortest = std::min(shortest.value_or(*delay), *delay);
  }
  return shortest;
}

bool alerts_anybody(const audience& all, const alert_subject& subject) {
  const auto rules = matching_rules(all.rules, subject);
  return std::ranges::any_of(all.channels, [&](const channel& to) {
    const auto alerts = [&](const auto* rule) { return delay_of(*rule, to.id).has_value(); };
    return takes_alerts(to) && (all.rules.empty() || std::ranges::any_of(rules, alerts));
  });
}

}  // namespace statushive::storage
