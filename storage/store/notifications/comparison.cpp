#include "storage/store/notifications/comparison.hpp"

#include <algorithm>

#include "storage/store/notifications/routing.hpp"
#include "storage/store/notifications/storms.hpp"

namespace statushive::storage {
namespace {

void bring_forward(std::optional<timestamp>& moment, timestamp to) {
  moment = std::min(moment.value_or(to), to);
}

class comparison {
 public:
  comparison(outbox& box, alert& about)
      : box_(box),
        about_(about),
        now_(box.context.now()),
        audience_(box.audience_of(about.account)),
        rules_(
            matching_rules(audience_.rules, {about.monitors, about.tags, about.facts.severity})) {}

  void run() {
    if (!about_.changes.empty() && has_come(about_.changes.back() + unstable_window))
      about_.changes.clear();
    if (about_.changes.empty()) about_.unstable_since.reset();
    // Once a certificate has expired, its monitors report the rest. Before reliable_alerts_level
    // its alert is dropped without an end.
    const bool has_expired = is_certificate() && has_come(about_.facts.until.value_or(now_));
    const bool is_dropped = has_expired && !box_.context.has_level(reliable_alerts_level);
    if (has_expired && about_.level == alert_level::wrong) about_.level = alert_level::unwatched;
    auto before = std::exchange(about_.told, {});
    if (is_dropped || audience_.channels.empty()) {
      about_.level = alert_level::unwatched;
      return about_.changes.clear();
    }
    is_acknowledged_ =
        about_.acknowledged_at && !has_come(*about_.acknowledged_at + acknowledgement_life);
    for (const auto& to : audience_.channels) {
      const auto told = std::ranges::find(before, to.id, &told_channel::channel);
      told == before.end() ? begin(to) : follow(to, *told);
    }
  }

 private:
  using enum notification_kind;

  /// When the rules want a channel told, if ever.
  struct wishes {
    std::optional<timestamp> first;
    std::optional<timestamp> again;
  };

  [[nodiscard]] bool is_certificate() const {
    return about_.facts.topic == alert_topic::certificate;
  }
  [[nodiscard]] bool is_unstable() const { return about_.unstable_since.has_value(); }
  [[nodiscard]] bool is_open() const { return about_.level == alert_level::wrong || is_unstable(); }

  /// If not, the alert is compared again when it has.
  bool has_come(timestamp moment) {
    if (moment > now_) bring_forward(about_.review_at, moment);
    return moment <= now_;
  }

  [[nodiscard]] wishes wishes_for(const channel& to, const told_channel& told) const {
    const auto& facts = about_.facts;
    if (!takes_alerts(to) || facts.subject.bytes() == to.id.bytes()) return {};
    // No rule may hide that alerts are in danger.
    const bool is_ours = facts.topic == alert_topic::node || facts.topic == alert_topic::delivery;
    if (is_ours || audience_.rules.empty()) return {now_, {}};
    wishes all;
    for (const auto* matching : rules_) {
      const auto& rule = *matching;
      const auto delay = delay_of(rule, to.id);
      if (!delay) continue;
      if (is_certificate() && *delay > rule.wait) continue;
      const auto earliest = facts.severity == incident_severity::critical
                                ? now_
                                : quiet_until(rule, now_).value_or(now_);
      const auto waited =
          delay->count() == 0 ? now_ : about_.unstable_since.value_or(facts.since) + *delay;
      bring_forward(all.first, std::max(earliest, waited));
      if (rule.repeat.count() > 0 && told.reminders < rule.repeat_at_most) {
        bring_forward(all.again, std::max(earliest, told.reminded_at + rule.repeat));
      }
    }
    return all;
  }

  void begin(const channel& to) {
    if (!is_open() || is_acknowledged_) return;
    told_channel told;
    const auto first = wishes_for(to, told).first;
    if (!first || !has_come(*first)) return;
    told.channel = to.id;
    told.is_unstable = is_unstable();
    told.edition = about_.edition;
    told.reminded_at = now_;
    tell(to, told, is_unstable() ? unstable : down);
    follow(to, told);
  }

  void follow(const channel& to, told_channel& told) {
    if (!is_open()) return end(to, told, about_.level == alert_level::fine ? up : unwatched);
    if (!wishes_for(to, told).first) return end(to, told, unwatched);
    if (std::exchange(told.is_unstable, is_unstable()) != is_unstable())
      tell(to, told, is_unstable() ? unstable : down);
    if (std::exchange(told.edition, about_.edition) != about_.edition) tell(to, told, update);
    const bool is_news = std::exchange(told.is_acknowledged, is_acknowledged_) != is_acknowledged_;
    if (is_news && is_acknowledged_) tell(to, told, acknowledged);
    if (!is_certificate()) repeat(to, told, is_news && !is_acknowledged_);
    about_.told.push_back(told);
  }

  void repeat(const channel& to, told_channel& told, bool is_abandoned) {
    const auto is_reminder_due = [&] {
      const auto again = wishes_for(to, told).again;
      return again && !is_acknowledged_ && !is_unstable() && has_come(*again);
    };
    // The second round of each loop only notes when the next one is due.
    while (std::exchange(is_abandoned, false) || is_reminder_due()) {
      ++told.reminders;
      told.reminded_at = now_;
      if (!waiting(told.latest)) tell(to, told, reminder);
    }
    const auto every = to.spec.manner.refresh;
    while (every.count() > 0 && has_come(told.latest_at + every)) {
      told.latest_at = now_;
      if (!waiting(told.latest)) tell(to, told, refresh);
    }
  }

  void end(const channel& to, told_channel& told, notification_kind how) {
    if ((to.spec.only_down || !to.spec.active) && !to.spec.manner.keeps_tickets) {
      if (about_.facts.topic == alert_topic::monitor) pass_over_end(box_, to, told.thread);
      return;
    }
    overtake(told.thread);
    if (told.latest != told.thread) overtake(told.latest);
    tell(to, told, how);
  }

  [[nodiscard]] std::optional<notification> waiting(const notification_id& id) {
    auto found = box_.read(find_notification(box_.context.rows, id));
    if (found && found->state != notification_state::waiting) found.reset();
    return found;
  }

  /// One that may be on its way stays, for the end must not arrive before it.
  void overtake(const notification_id& id) {
    auto message = waiting(id);
    if (!message) return;
    box_.take(*message);
    if (message->claimed_by.is_none())
      return box_.finish(*std::move(message), notification_state::superseded);
    message->is_overtaken = true;
    box_.put(*std::move(message));
  }

  void tell(const channel& to, told_channel& told, notification_kind kind) {
    auto message = box_.make(to, kind, about_.facts);
    if (told.thread.is_nil()) told.thread = message.id;
    message.thread = told.thread;
    told.latest = message.id;
    told.latest_at = now_;
    send_or_gather(box_, to, std::move(message));
  }

  outbox& box_;
  alert& about_;
  const timestamp now_;
  const audience& audience_;
  const std::vector<const notification_rule_spec*> rules_;
  bool is_acknowledged_ = false;
};

}  // namespace

void compare(outbox& box, alert about) {
  const auto key = pair_key(about.account, about.facts.subject);
  if (const auto planned = std::exchange(about.review_at, {}))
    box.cancel({*planned, review_kind::alert, key});
  comparison(box, about).run();
  if (about.level != alert_level::wrong && about.changes.empty())
    return box.context.rows.erase(table::alerts, key);
  if (about.review_at) box.plan({*about.review_at, review_kind::alert, key});
  box.context.rows.put(table::alerts, key, encode(about));
}

}  // namespace statushive::storage
