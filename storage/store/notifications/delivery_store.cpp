#include "storage/store/notifications/delivery_store.hpp"

#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/cluster/shard_store.hpp"
#include "storage/store/notifications/channel_store.hpp"
#include "storage/store/notifications/subscriber_store.hpp"
#include "storage/store/owned/owned_store.hpp"
#include "storage/store/refusals.hpp"

namespace statushive::storage {
namespace {

void add_attempt(notification& message, const delivery_report& report) {
  if (message.attempts.size() == attempts_kept) message.attempts.erase(message.attempts.begin());
  message.attempts.push_back(report.attempt);
  ++message.attempt_count;
  message.claimed_by = {};
  message.due_at = report.retry_at.value_or(timestamp());
  message.parts_done = report.parts_done;
  message.is_plain |= report.attempt.outcome == delivery_outcome::refused;
  if (!report.kept.text.empty()) message.kept = report.kept;
}

/// What the attempt says about the channel, or about the subscriber.
void draw_conclusions(outbox& box, const channel& to, const notification& message,
                      const delivery_report& report) {
  using enum delivery_outcome;
  const auto& [at, node, outcome, status, words, took, blocked] = report.attempt;
  auto& state = box.state_of(to.id, to.account);
  const bool is_test = message.kind == notification_kind::test;
  const bool is_own = message.subscriber.is_nil();
  if (is_test && (message.trial || outcome != delivered)) return;
  if (!is_own && !report.retry_at && outcome != gone)
    count_mail(box, to.spec.page, message.subscriber, report.attempt);
  if (outcome == delivered) {
    // What was under way when it broke proves nothing.
    if (is_test || to.spec.broken.empty()) mend_channel(box, to);
    if (!std::exchange(state.has_delivered, true)) offer_mail(box, to.account, to.spec.page);
  } else if (report.retry_at) {
    if (is_own && at - message.created_at >= failing_after) report_failing(box, to, words);
  } else if (outcome == gone || (is_own && ++state.refusals >= refusals_max)) {
    break_channel(box, to, words);
  }
}

void record_delivery(outbox& box, const delivery_report& report) {
  using enum notification_state;
  const auto& rows = box.context.rows;
  const auto outcome = report.attempt.outcome;
  const bool is_delivered = outcome == delivery_outcome::delivered;
  auto message = box.read(find_notification(rows, report.id));
  if (!message || message->state != waiting) return;
  if (!is_delivered && message->claimed_by != box.context.actor().node) return;
  box.take(*message);
  add_attempt(*message, report);
  const bool goes_on = message->kind != notification_kind::test &&
                       (report.retry_at || outcome == delivery_outcome::gone);
  const auto next = is_delivered            ? accepted
                    : message->is_overtaken ? superseded
                    : goes_on               ? waiting
                                            : failed;
  next == waiting ? box.put(*message) : box.finish(*message, next);
  const auto to = box.read(owned_store<channel_spec>::find(rows, message->channel));
  if (to) draw_conclusions(box, *to, *message, report);
}

/// Whether whoever reads it now would believe something wrong.
bool is_outdated(outbox& box, const notification& message) {
  const auto& rows = box.context.rows;
  if (!box.read(owned_store<channel_spec>::find(rows, message.channel))) return true;
  if (message.state == notification_state::waiting || message.summary ||
      message.kind == notification_kind::test || message.facts.topic == alert_topic::page) {
    return false;
  }
  if (!is_end(message.kind)) return !box.read(alert_behind(rows, message));
  const auto now = box.read(find_alert(rows, message.account, message.facts.subject));
  return now && now->level == alert_level::wrong;
}

}  // namespace

command_result apply(const claim_notifications& body, apply_context& context) {
  if (auto allowed = context.require_node(); !allowed) return allowed.failure();
  outbox box(context);
  const auto number = shard_of(body.channel, box.read(current_settings(context.rows)).shard_count);
  const auto assigned = box.read(find_shard(context.rows, number));
  if (!assigned || assigned->owner != context.actor().node) {
    return box.done(error(errc::aborted, "fenced", "the channel's shard has another owner"));
  }
  for (const auto& id : body.ids) {
    auto message = box.read(find_notification(context.rows, id));
    if (!message || message->state != notification_state::waiting ||
        message->channel != body.channel)
      continue;
    box.take(*message);
    message->claimed_by = assigned->owner;
    message->claimed_at = context.now();
    if (message->is_overtaken || has_left(box, *message)) {
      box.finish(*std::move(message), notification_state::superseded);
    } else {
      box.put(*std::move(message));
    }
  }
  return box.done();
}

command_result apply(const record_deliveries& body, apply_context& context) {
  if (auto allowed = context.require_node(); !allowed) return allowed.failure();
  outbox box(context);
  for (const auto& report : body.reports)
    record_delivery(box, report);
  return box.done();
}

alert_facts facts_of_test(const subject_id& subject, const std::string& channel_name,
                          timestamp now) {
  alert_facts facts;
  facts.subject = subject;
  facts.topic = alert_topic::delivery;
  facts.name = channel_name;
  facts.severity = incident_severity::minor;
  facts.since = now;
  return facts;
}

command_result apply(const test_channel& body, apply_context& context) {
  const auto to =
      editable(owned_store<channel_spec>::find(context.rows, body.id), "channel", body.id, context);
  if (!to) return to.failure();
  outbox box(context);
  auto message = box.make(*to, notification_kind::test,
                          facts_of_test(subject_id(to->id.bytes()), to->spec.name, context.now()));
  if (body.spec.settings != to->spec.settings || body.spec.sealed != to->spec.sealed)
    message.trial = body.spec;
  box.put(message);
  return box.done(encode(message));
}

command_result apply(const retry_notification& body, apply_context& context) {
  auto message = existing(find_notification(context.rows, body.id), "notification", body.id);
  if (!message) return message.failure();
  if (auto allowed = context.require_editor_of(message->account); !allowed)
    return allowed.failure();
  outbox box(context);
  if (is_outdated(box, *message)) {
    return box.done(error(errc::failed_precondition, "notification_outdated",
                          "what the notification tells is no longer so, or its channel is gone"));
  }
  box.take(*message);
  if (std::exchange(message->state, notification_state::waiting) != notification_state::waiting) {
    message->expires_at = context.now() + notification_life;
    message->parts_done = 0;
    message->is_plain = message->is_overtaken = false;
  }
  message->due_at = {};
  box.put(*message);
  return box.done(encode(*message));
}

}  // namespace statushive::storage
