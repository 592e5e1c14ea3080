#include "actors/notify/certificate_watch.hpp"

#include <algorithm>

#include "storage/store/cluster/cluster_store.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/notifications/notification_rows.hpp"

namespace statushive::notify {

bool certificate_watch::is_of_interest(const monitor_id& of, const server_certificate& seen) const {
  if (warnings_due(seen, time_.now()) > 0) return true;
  const std::lock_guard lock(mutex_);
  return warned_.contains(of);
}

result<void> certificate_watch::look_at(const monitor_id& of, const server_certificate& seen) {
  if (auto warned = warn(of, seen); !warned) return warned;
  return end_others(of, subject_id(seen.fingerprint));
}

result<void> certificate_watch::warn(const monitor_id& of, const server_certificate& seen) {
  const auto edition = warnings_due(seen, time_.now());
  if (edition == 0) return {};
  const auto state = cluster_.view();
  const auto found = find_monitor(state, of);
  if (!found) return found.failure();
  if (!*found || !(*found)->spec.active) return {};
  report_trouble trouble{(*found)->account, {}, false, edition, {of}};
  auto& facts = trouble.facts;
  facts.subject = subject_id(seen.fingerprint);
  const auto is_heard = has_channels(state, trouble.account);
  if (!is_heard) return is_heard.failure();
  if (!*is_heard) return {};

  remember(of, facts.subject, {trouble.account, seen.not_after, time_.steady_now()});
  auto& noted = warned_.at(of).at(facts.subject);
  noted.seen_at = time_.steady_now();
  noted.is_mixed = noted.seemed_replaced;

  const auto known = find_alert(state, trouble.account, facts.subject);
  if (!known) return known.failure();
  const auto open = known->value_or(alert());
  const bool is_named =
      open.monitors.size() >= alert_monitors_max || std::ranges::count(open.monitors, of) > 0;
  if (open.edition >= edition && is_named) return {};
  facts.topic = alert_topic::certificate;
  facts.name = seen.host;
  facts.detail = (*found)->spec.name;
  facts.severity = incident_severity::minor;
  facts.since = time_.now();
  facts.until = seen.not_after;
  report_(trouble);
  return {};
}

result<void> certificate_watch::end_others(const monitor_id& of, const subject_id& current) {
  const auto found = warned_.find(of);
  if (found == warned_.end()) return {};
  for (auto& [subject, noted] : found->second) {
    if (subject == current) continue;
    if (noted.is_mixed && time_.steady_now() - noted.seen_at < mixed_patience) continue;
    const auto open = find_alert(cluster_.view(), noted.account, subject);
    if (!open) return open.failure();
    if (!*open || std::ranges::count((*open)->monitors, of) == 0) continue;
    noted.seemed_replaced = true;
    withdraw(noted.account, subject, {of});
  }
  return {};
}

result<void> certificate_watch::review() {
  if (time_.steady_now() < review_at_) return {};
  review_at_ = time_.steady_now() + review_pause;
  {
    const std::lock_guard lock(mutex_);
    for (auto& [id, all] : warned_)
      std::erase_if(all, [&](const auto& one) { return one.second.expires_at <= time_.now(); });
    std::erase_if(warned_, [](const auto& one) { return one.second.empty(); });
  }
  const auto state = cluster_.view();
  std::vector<alert> open;
  auto read = visit_decoded(state, storage::table::alerts, decode<alert>, [&](const alert& one) {
    if (one.facts.topic == alert_topic::certificate) open.push_back(one);
    return true;
  });
  if (!read) return read;
  for (const auto& one : open) {
    std::vector<monitor_id> unchecked;
    for (const auto& id : one.monitors) {
      const auto found = find_monitor(state, id);
      if (!found) return found.failure();
      if (!*found || !(*found)->spec.active) unchecked.push_back(id);
      remember(id, one.facts.subject,
               {one.account, one.facts.until.value_or(timestamp()), time_.steady_now()});
    }
    if (!unchecked.empty() && cluster_.is_leader())
      withdraw(one.account, one.facts.subject, std::move(unchecked));
  }
  return {};
}

void certificate_watch::remember(const monitor_id& of, const subject_id& subject,
                                 const warning& what) {
  const std::lock_guard lock(mutex_);
  warned_[of].try_emplace(subject, what);
}

void certificate_watch::withdraw(const account_id& account, const subject_id& subject,
                                 std::vector<monitor_id> monitors) const {
  // Older nodes would end the alert for all of its monitors.
  const auto level = cluster_feature_level(cluster_.view());
  if (!level || *level < reliable_alerts_level) return;
  report_trouble trouble{account, {}, true, 0, std::move(monitors)};
  trouble.facts.subject = subject;
  trouble.facts.topic = alert_topic::certificate;
  report_(trouble);
}

}  // namespace statushive::notify
