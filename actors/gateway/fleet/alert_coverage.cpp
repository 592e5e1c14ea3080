#include "actors/gateway/fleet/alert_coverage.hpp"

#include <algorithm>

#include "storage/store/notifications/routing.hpp"
#include "storage/store/owned/owned_store.hpp"

namespace statushive {
namespace {

result<storage::audience> stored_audience(const storage::table_reader& state,
                                          const account_id& account) {
  auto channels = storage::owned_store<channel_spec>::list(state, account, {.limit = UINT32_MAX});
  if (!channels) return channels.failure();
  auto rules =
      storage::owned_store<notification_rule_spec>::list(state, account, {.limit = UINT32_MAX});
  if (!rules) return rules.failure();
  return storage::audience{std::move(channels->resources), std::move(rules->resources)};
}

result<std::vector<alert_coverage::failing_channel>> failing_among(
    const storage::table_reader& state, const std::vector<channel>& channels) {
  std::vector<alert_coverage::failing_channel> failing;
  for (const auto& one : channels) {
    if (!one.spec.active) continue;
    const auto used = storage::find_channel_state(state, one.id);
    if (!used) return used.failure();
    if (!one.spec.broken.empty()) {
      failing.push_back({one.id, one.spec.name, true, one.spec.broken});
    } else if (*used && (*used)->last_failure) {
      const auto& attempt = *(*used)->last_failure;
      failing.push_back({one.id, one.spec.name, false,
                         attempt.words.empty() ? std::to_string(attempt.status) : attempt.words});
    }
  }
  return failing;
}

}  // namespace

result<alert_coverage> coverage_of(const storage::table_reader& state, const account_id& account,
                                   const cached_monitors& monitors, bool lists_recipients) {
  const auto all = stored_audience(state, account);
  if (!all) return all.failure();
  auto failing = failing_among(state, all->channels);
  if (!failing) return failing.failure();

  alert_coverage coverage;
  coverage.has_channels = !all->channels.empty();
  coverage.failing_channels = *std::move(failing);
  for (const auto& cached : monitors) {
    const auto& one = cached->value();
    const auto subject = storage::subject_of(one);
    if (one.spec.active && !storage::alerts_anybody(*all, subject)) {
      ++coverage.unalerted_count;
      if (coverage.unalerted.size() < unalerted_listed_max)
        coverage.unalerted.push_back({one.id, one.spec.name});
    }
    if (!lists_recipients) continue;
    for (const auto& to : all->channels) {
      if (const auto delay = storage::alert_delay(*all, to, subject))
        coverage.recipients.push_back({to.id, to.spec.name, *delay});
    }
  }
  std::ranges::stable_sort(coverage.recipients, {}, &alert_coverage::recipient::after);
  return coverage;
}

}  // namespace statushive
