#include "storage/store/notifications/late_alerts.hpp"

#include <utility>

#include "storage/store/notifications/alert_store.hpp"
#include "storage/store/notifications/outbox.hpp"
#include "storage/store/notifications/routing.hpp"
#include "storage/store/notifications/storms.hpp"

namespace statushive::storage {
namespace {

/// Whether a rule's delay and quiet hours would have ended before the outage did.
bool would_have_alerted(const audience& everyone, const channel& to, const monitor& subject,
                        const late_outage& outage) {
  if (!takes_alerts(to)) return false;
  if (everyone.rules.empty()) return true;
  const bool is_critical = subject.spec.incident_severity == incident_severity::critical;
  for (const auto* rule : matching_rules(everyone.rules, subject_of(subject))) {
    const auto delay = delay_of(*rule, to.id);
    if (!delay) continue;
    const timestamp due = outage.began_at() + *delay;
    if ((is_critical ? due : quiet_until(*rule, due).value_or(due)) <= outage.ended_at) return true;
  }
  return false;
}

void supersede(outbox& box, const notification_id& id) {
  auto message = box.read(find_notification(box.context.rows, id));
  if (!message || message->state != notification_state::waiting) return;
  box.take(*message);
  box.finish(*std::move(message), notification_state::superseded);
}

/// Every channel's thread has a start, even one that is not sent, because storms count both ends.
void alert_channel(outbox& box, const channel& to, const alert_facts& facts) {
  auto start = box.make(to, notification_kind::down, facts);
  start.facts.until.reset();
  start.facts.is_late = false;
  const auto thread = start.id;
  send_or_gather(box, to, std::move(start));
  if (!to.spec.manner.keeps_tickets) supersede(box, thread);
  auto end = box.make(to, notification_kind::up, facts);
  end.thread = thread;
  send_or_gather(box, to, std::move(end));
}

}  // namespace

result<void> alert_late_outage(const monitor& subject, const late_outage& outage,
                               apply_context& context) {
  alert_facts facts;
  describe(facts, subject, context);
  facts.reason = outage.first.reason;
  facts.detail = outage.first.message;
  facts.since = outage.began_at();
  facts.until = outage.ended_at;
  facts.failed_checks = outage.failed_checks;
  facts.is_late = true;

  outbox box(context);
  const auto& everyone = box.audience_of(subject.account);
  for (const auto& to : everyone.channels) {
    if (would_have_alerted(everyone, to, subject, outage)) alert_channel(box, to, facts);
  }
  if (const auto done = box.done(); !done) return done.failure();
  return {};
}

}  // namespace statushive::storage
