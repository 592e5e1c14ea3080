#include "storage/store/notifications/delivery_store.hpp"

#include <map>

#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/cluster/shard_store.hpp"
#include "storage/store/notifications/channel_store.hpp"
#include "storage/store/notifications/storms.hpp"
#include "storage/store/notifications/subscriber_store.hpp"
#include "storage/store/owned/owned_store.hpp"
#include "storage/store/refusals.hpp"

namespace statushive::storage {
namespace {

void add_attempt(notification& message, const delivery_report& report) {
  if (message.attempts.size() == attempts_kept) message.attempts.erase(message.attempts.begin());
  message.attempts.push_back(report.attempt);
  ++message.attempt_count;
  if (report.may_have_arrived) ++message.unconfirmed_attempts;
  message.claimed_by = {};
  message.due_at = report.retry_at.value_or(timestamp());
  message.parts_done = report.parts_done;
  message.is_plain |= report.attempt.outcome == delivery_outcome::refused;
  if (!report.kept.text.empty()) message.kept = report.kept;
}

/// Lets the next node in the order of their ids send for the channel. The channel follows a shard
/// of that node rather than the node, so it moves on with the shard when that node fails.
void hand_over(outbox& box, const channel& to, node_id failed) {
  std::map<node_id, uint16_t> shard_by_owner;
  auto& state = box.state_of(to.id, to.account);
  const auto all = box.read(list_shards(box.context.rows));
  const auto shard_count = box.read(current_settings(box.context.rows)).shard_count;
  const auto sending = state.sending_shard.value_or(shard_of(to.id, shard_count).value());
  for (const auto& one : all) {
    // Of several attempts that failed at once, only the first one hands over.
    if (one.number.value() == sending && one.owner != failed) return;
    if (!one.owner.is_none() && one.owner != failed)
      shard_by_owner.try_emplace(one.owner, one.number.value());
  }
  if (shard_by_owner.empty()) return;
  const auto next = shard_by_owner.upper_bound(failed);
  state.sending_shard = (next != shard_by_owner.end() ? next : shard_by_owner.begin())->second;
}

/// Keeps channel_state::last_failure, and finds another sender if the report asks for one.
void note_attempt(outbox& box, const channel& to, const notification& message,
                  const delivery_report& report) {
  auto& state = box.state_of(to.id, to.account);
  if (report.attempt.outcome == delivery_outcome::delivered) return state.last_failure.reset();
  // One subscriber's full mailbox says nothing about the channel.
  if (message.subscriber.is_nil() || report.hands_over || report.is_probe)
    state.last_failure = report.attempt;
  if (report.hands_over) hand_over(box, to, report.attempt.node);
}

/// What the attempt says about the channel, or about the subscriber.
void draw_conclusions(outbox& box, const channel& to, const notification& message,
                      const delivery_report& report) {
  using enum delivery_outcome;
  const auto& [at, node, outcome, status, words, took, blocked] = report.attempt;
  auto& state = box.state_of(to.id, to.account);
  const bool is_test = message.kind == notification_kind::test;
  const bool is_own = message.subscriber.is_nil();
  const bool is_current = box.context.has_level(reliable_alerts_level);
  if (is_test && message.trial) return;
  if (is_current) note_attempt(box, to, message, report);
  if (is_test && outcome != delivered) return;
  if (!is_own && !report.retry_at && outcome != gone)
    count_mail(box, to.spec.page, message.subscriber, report.attempt);
  if (outcome == delivered) {
    // What was under way when it broke proves nothing.
    if (is_test || report.is_probe || to.spec.broken.empty()) mend_channel(box, to);
    if (!std::exchange(state.has_delivered, true)) offer_mail(box, to.account, to.spec.page);
  } else if (report.retry_at) {
    if (is_own && at - message.created_at >= failing_after) report_failing(box, to, words);
  } else if (outcome == gone || (is_own && ++state.refusals >= refusals_max)) {
    if (is_current) state.refusals = std::min(state.refusals, refusals_max);
    break_channel(box, to, words);
  }
}

/// Whether a message that is refused for good stays, because its channel is broken or breaks now.
/// It is what the channel is probed with.
bool is_held(outbox& box, const notification& message, const delivery_report& report) {
  if (report.attempt.outcome != delivery_outcome::refused || !message.subscriber.is_nil() ||
      !box.context.has_level(reliable_alerts_level)) {
    return false;
  }
  return report.is_probe ||
         box.state_of(message.channel, message.account).refusals + 1 >= refusals_max;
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
  const bool goes_on =
      message->kind != notification_kind::test &&
      (report.retry_at || outcome == delivery_outcome::gone || is_held(box, *message, report));
  const auto next = is_delivered            ? accepted
                    : message->is_overtaken ? superseded
                    : goes_on               ? waiting
                                            : failed;
  next == waiting ? box.put(*message) : box.finish(*message, next);
  const auto to = box.read(owned_store<channel_spec>::find(rows, message->channel));
  if (to) draw_conclusions(box, *to, *message, report);
}

/// Renews or releases the claims that the node has, whether or not it still sends for the channel.
void change_claims(outbox& box, const claim_notifications& body) {
  for (const auto& id : body.ids) {
    auto message = box.read(find_notification(box.context.rows, id));
    if (!message || message->state != notification_state::waiting ||
        message->claimed_by != box.context.actor().node)
      continue;
    box.take(*message);
    message->claimed_at = box.context.now();
    if (body.is_release) message->claimed_by = {};
    if (body.is_release && message->is_overtaken) {
      box.finish(*std::move(message), notification_state::superseded);
    } else {
      box.put(*std::move(message));
    }
  }
}

/// Turns what was gathered for a broken channel into a message, which summarise() alone does not.
void offer_probe(outbox& box, const channel_id& id) {
  auto to = box.read(owned_store<channel_spec>::find(box.context.rows, id));
  if (to && !std::exchange(to->spec.broken, {}).empty()) summarise(box, *to);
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
  if (body.is_renewal || body.is_release) {
    change_claims(box, body);
    return box.done();
  }
  const auto sender = box.read(sender_of(context.rows, body.channel));
  if (sender != context.actor().node) {
    return box.done(error(errc::aborted, "fenced", "the channel's shard has another owner"));
  }
  if (body.is_probe) offer_probe(box, body.channel);
  for (const auto& id : body.ids) {
    auto message = box.read(find_notification(context.rows, id));
    if (!message || message->state != notification_state::waiting ||
        message->channel != body.channel)
      continue;
    box.take(*message);
    message->claimed_by = sender;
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
    message->parts_done = message->unconfirmed_attempts = 0;
    message->is_plain = message->is_overtaken = false;
  }
  message->due_at = {};
  box.put(*message);
  return box.done(encode(*message));
}

}  // namespace statushive::storage
