#include "storage/store/notifications/alert_store.hpp"

#include <algorithm>

#include "proto/vocabulary/overloaded.hpp"
#include "storage/store/accounts/user_rows.hpp"
#include "storage/store/incidents/incident_store.hpp"
#include "storage/store/incidents/merge_store.hpp"
#include "storage/store/incidents/outage_rows.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/monitors/transition_store.hpp"
#include "storage/store/notifications/comparison.hpp"
#include "storage/store/notifications/subscriber_store.hpp"
#include "storage/store/owned/owned_store.hpp"
#include "storage/store/refusals.hpp"

namespace statushive::storage {
namespace {

/// Nothing for what is well and has none.
std::optional<alert> alert_for(outbox& box, const account_id& account, const uuid_bytes& subject,
                               bool is_wrong) {
  auto found = box.read(find_alert(box.context.rows, account, subject_id(subject)));
  if (found || !is_wrong) return found;
  alert made;
  made.account = account;
  made.facts.subject = subject_id(subject);
  return made;
}

void match_by(outbox& box, alert& about, const std::vector<monitor_id>& monitors) {
  about.monitors = monitors;
  about.tags.clear();
  for (const auto& id : monitors) {
    const auto one = box.read(find_monitor(box.context.rows, id));
    if (one) about.tags.insert(about.tags.end(), one->spec.tags.begin(), one->spec.tags.end());
  }
  std::ranges::sort(about.tags);
  about.tags.erase(std::unique(about.tags.begin(), about.tags.end()), about.tags.end());
}

void unwatch(outbox& box, const account_id& account, const uuid_bytes& subject) {
  auto about = alert_for(box, account, subject, false);
  if (!about) return;
  about->level = alert_level::unwatched;
  about->facts.until = box.context.now();
  about->changes.clear();
  compare(box, *std::move(about));
}

void count_change(alert& about, timestamp now) {
  auto& changes = about.changes;
  if (changes.size() == unstable_changes) changes.erase(changes.begin());
  changes.push_back(now);
  if (about.unstable_since) return;
  about.acknowledged_at.reset();
  about.facts.acknowledged_by.clear();
  if (changes.size() == unstable_changes && now - changes.front() <= unstable_window)
    about.unstable_since = now;
}

void note_outage(outbox& box, alert_facts& facts, const monitor& subject) {
  const auto change =
      box.read(find_transition(box.context.rows, subject.number, subject.standing.version));
  const auto beat = change && !change->evidence.empty() ? change->evidence.front() : heartbeat();
  facts.since = subject.standing.since;
  facts.until.reset();
  facts.reason = subject.standing.reason;
  facts.detail = beat.message;
  facts.failed_checks = beat.attempt;
}

/// Heartbeats are not in the state: one check is taken to have failed in each interval between.
void note_recovery(alert_facts& facts, const monitor& subject) {
  const auto& spec = subject.spec;
  facts.until = std::max(subject.standing.since, facts.since);
  const auto slots =
      (*facts.until - facts.since + std::chrono::milliseconds(spec.interval) / 2) / spec.interval;
  facts.failed_checks += static_cast<uint32_t>(std::max<int64_t>(slots - spec.recover_after, 0));
}

void follow_acknowledgement(outbox& box, alert& about, const incident& of) {
  if (!of.acknowledged) return about.acknowledged_at.reset();
  if (about.acknowledged_at >= of.acknowledged->at) return;
  about.acknowledged_at = of.acknowledged->at;
  const auto who = box.read(find_user(box.context.rows, of.acknowledged->by));
  about.facts.acknowledged_by = who ? who->email : std::string();
}

void observe_automatic(outbox& box, const incident& subject) {
  if (subject.resolved_at) return;
  for (const auto& id : subject.spec.monitors) {
    auto about = alert_for(box, subject.account, id.bytes(), false);
    // Each outage of what is unstable opens the incident anew, for nobody.
    if (!about || (!subject.acknowledged && (!about->acknowledged_at || about->unstable_since)))
      continue;
    follow_acknowledgement(box, *about, subject);
    compare(box, *std::move(about));
  }
}

void observe_incident(outbox& box, const incident& subject,
                      const std::optional<incident_update>& update) {
  if (subject.source == incident_source::monitor) return observe_automatic(box, subject);
  auto about = alert_for(box, subject.account, subject.id.bytes(), !subject.resolved_at);
  if (!about) return;
  auto& facts = about->facts;
  if (update || facts.status != subject.status) {
    ++about->edition;
    facts.detail = update ? update->message : std::string();
  }
  about->level = subject.resolved_at ? alert_level::fine : alert_level::wrong;
  facts.topic = alert_topic::incident;
  facts.name = subject.spec.title;
  facts.severity = subject.spec.severity;
  facts.status = subject.status;
  facts.since = subject.started_at;
  facts.until = subject.resolved_at;
  match_by(box, *about, subject.spec.monitors);
  follow_acknowledgement(box, *about, subject);
  compare(box, *std::move(about));
}

/// The alert ends with its last monitor: as renewed if that is still checked.
void leave_certificate(outbox& box, alert about, const std::vector<monitor_id>& leaving) {
  auto staying = about.monitors;
  std::erase_if(staying, [&](const monitor_id& id) { return std::ranges::count(leaving, id) > 0; });
  if (staying.empty()) {
    const bool is_checked = std::ranges::any_of(leaving, [&](const monitor_id& id) {
      const auto one = box.read(find_monitor(box.context.rows, id));
      return one && one->spec.active;
    });
    about.level = is_checked ? alert_level::fine : alert_level::unwatched;
  } else {
    match_by(box, about, staying);
  }
  compare(box, std::move(about));
}

incident_id open_incident_of(outbox& box, const monitor_id& id) {
  const auto merged = box.read(merged_incidents_of(box.context.rows, id));
  return merged.empty() ? box.read(monitor_outage_of(box.context.rows, id)).open
                        : merged.front().id;
}

void heed(outbox& box, const event& fact) {
  const auto& rows = box.context.rows;
  const auto& account = fact.visible_to;
  const auto is_heard = [&] { return box.read(has_channels(rows, account)); };
  const auto incident_changed = [&](const auto& change, bool is_news) {
    if (!is_heard()) return;
    observe_incident(box, change.incident, change.update);
    if (is_news) tell_pages(box, change.incident, change.update);
  };
  std::visit(
      overloaded{[&](const monitor_transitioned& change) {
                   if (!is_heard()) return;
                   if (const auto now = box.read(find_monitor(rows, change.id))) observe(box, *now);
                 },
                 [&](const monitor_updated& change) { observe(box, change.monitor); },
                 [&](const monitor_deleted& gone) { unwatch(box, account, gone.id.bytes()); },
                 [&](const incident_created& change) { incident_changed(change, true); },
                 [&](const incident_updated& change) {
                   incident_changed(change,
                                    change.update || change.incident.resolved_at == fact.at);
                 },
                 [&](const incident_deleted& gone) { unwatch(box, account, gone.id.bytes()); },
                 [&](const status_page_deleted& gone) { erase_subscribers(box, gone.id, 1); },
                 [](const auto&) {}},
      fact.body);
}

}  // namespace

result<void> heed_events(apply_context& context) {
  if (context.events.empty()) return {};
  outbox box(context);
  for (const auto& fact : context.events)
    heed(box, fact);
  if (const auto done = box.done(); !done) return done.failure();
  return {};
}

void describe(alert_facts& facts, const monitor& subject, const apply_context& context) {
  facts.subject = subject_id(subject.id.bytes());
  facts.name = subject.spec.name;
  facts.target = subject.spec.url.substr(0, subject.spec.url.find_first_of("?#"));
  facts.severity = subject.spec.incident_severity;
  if (!context.has_level(reliable_alerts_level)) return;
  facts.tags = subject.spec.tags;
  facts.description = subject.spec.description;
}

void observe(outbox& box, const monitor& subject) {
  using enum monitor_state;
  const auto state = subject.standing.state;
  if (state == paused || state == pending) return unwatch(box, subject.account, subject.id.bytes());
  auto about = alert_for(box, subject.account, subject.id.bytes(), state == down);
  if (!about) return;
  auto& facts = about->facts;
  describe(facts, subject, box.context);
  about->monitors = {subject.id};
  about->tags = subject.spec.tags;
  const auto level = state == down                      ? alert_level::wrong
                     : state == up || state == degraded ? alert_level::fine
                                                        : about->level;
  if (std::exchange(about->level, level) != level) {
    count_change(*about, box.context.now());
    state == down ? note_outage(box, facts, subject) : note_recovery(facts, subject);
  }
  compare(box, *std::move(about));
}

void observe(outbox& box, const report_trouble& trouble) {
  auto about = alert_for(box, trouble.account, trouble.facts.subject.bytes(), !trouble.is_over);
  if (!about) return;
  if (trouble.is_over && about->facts.topic == alert_topic::certificate &&
      box.context.has_level(reliable_alerts_level))
    return leave_certificate(box, *std::move(about), trouble.monitors);
  if (trouble.is_over) {
    about->facts.until = box.context.now();
  } else if (about->level != alert_level::wrong || trouble.edition > about->edition) {
    about->facts = trouble.facts;
    about->edition = trouble.edition;
  }
  about->level = trouble.is_over ? alert_level::fine : alert_level::wrong;
  auto monitors = about->monitors;
  for (const auto& id : trouble.monitors) {
    if (monitors.size() < alert_monitors_max && std::ranges::count(monitors, id) == 0)
      monitors.push_back(id);
  }
  match_by(box, *about, monitors);
  compare(box, *std::move(about));
}

command_result apply(const report_trouble& body, apply_context& context) {
  if (auto allowed = context.require_node(); !allowed) return allowed.failure();
  outbox box(context);
  observe(box, body);
  return box.done();
}

command_result apply(const acknowledge_alert& body, apply_context& context) {
  if (auto allowed = context.require_node(); !allowed) return allowed.failure();
  const auto& rows = context.rows;
  const auto now = context.now();
  outbox box(context);
  const auto message = box.read(find_notification(rows, body.message));
  const bool is_recent = message && now < message->created_at + notification_life;
  auto about = is_recent ? box.read(alert_behind(rows, *message)) : std::nullopt;
  if (!about) return box.done(no_such("open alert of", body.message.str()));
  if (about->acknowledged_at > now - acknowledgement_life) return box.done();

  const auto through = box.read(owned_store<channel_spec>::find(rows, message->channel));
  about->acknowledged_at = now;
  about->facts.acknowledged_by = through ? through->spec.name : std::string();
  const auto subject = about->facts.subject.bytes();
  const auto which = about->facts.topic == alert_topic::monitor
                         ? open_incident_of(box, monitor_id(subject))
                         : incident_id(subject);
  compare(box, *std::move(about));
  if (const auto before = box.read(find_incident(rows, which)); before && !before->acknowledged) {
    auto after = *before;
    after.acknowledged = {user_id(), now};
    after = box.read(change_incident(*before, after, {}, context));
    context.record({"incident", after.id.str(), after.account, encode(*before), encode(after)});
  }
  return box.done();
}

}  // namespace statushive::storage
