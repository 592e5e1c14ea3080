#include "alert_scenario.hpp"

#include "storage/store/notifications/notification_rows.hpp"
#include "store_fixture.hpp"
#include "tests/support/dice.hpp"

namespace statushive::tests {
namespace {

using namespace std::chrono_literals;
using rule_id = strong_id<notification_rule_spec>;

class scenario : private store_fixture {
 public:
  explicit scenario(uint32_t level) : level_(level) {}

  std::vector<std::string> run() {
    rules.shard_count = 1;
    auto first = founding();
    first.first_member.feature_level = level_;
    as_node(first);
    for (int i = 0; i < 8; ++i)
      add_watched(i);
    add_channel({});
    add_channel({.lead = 3});
    add_channel({.keeps_tickets = true, .refresh = 120s});
    add_channel({.lead = 1}, true);
    for (int step = 0; step < 330; ++step) {
      if (luck_.chance(55)) flip(luck_.one_of(monitors_));
      if (level_ >= 9 && luck_.chance(10)) report_late_outage();
      if (luck_.chance(45)) deliver();
      if (luck_.chance(12)) report_certificate();
      if (luck_.chance(5)) acknowledge();
      if (luck_.chance(6)) change_monitor();
      if (luck_.chance(4)) change_channel();
      if (step > 60 && luck_.chance(6)) change_rules();
      if (luck_.chance(3)) write_incident();
      now += luck_.chance(2) ? std::chrono::seconds(25h) : luck_.one_of({0s, 1s, 5s, 40s, 700s});
      if (luck_.chance(50)) as_node(review_alerts{});
    }
    as_user(delete_monitor{monitors_.front()});
    as_user(delete_channel{channels_.front()});
    as_node(review_alerts{});
    return log_;
  }

 private:
  void commit(const principal& actor, command_body body) {
    const auto asked = ask(actor, std::move(body));
    log_.push_back(encode(asked));
    apply(asked);
  }
  void as_node(command_body body) { commit(by_node(), std::move(body)); }
  void as_user(command_body body) { commit(by_administrator(), std::move(body)); }

  void add_watched(int number) {
    create_monitor creation{make_id<monitor_id>(), owner.id, a_spec("m" + std::to_string(number))};
    creation.spec.tags = {number % 2 == 0 ? "even" : "odd"};
    if (number % 3 == 0) creation.spec.incident_severity = incident_severity::critical;
    if (level_ >= 9 && number < 3) creation.spec.description = "See the runbook.";
    as_user(creation);
    monitors_.push_back(creation.id);
  }

  void add_channel(const channel_manner& manner, bool only_down = false) {
    create_channel creation{make_id<channel_id>(), owner.id, {}};
    creation.spec.name = creation.spec.type = "c" + std::to_string(channels_.size());
    creation.spec.manner = manner;
    creation.spec.only_down = only_down;
    as_user(creation);
    channels_.push_back(creation.id);
  }

  void flip(const monitor_id& id) {
    const auto before = stored(id);
    const bool is_down = before.standing.state == monitor_state::down;
    auto change = transition(before, is_down ? monitor_state::up : monitor_state::down);
    if (!is_down) change.evidence.emplace_back().message = "HTTP 503";
    as_node(change);
    if (luck_.chance(30)) {
      as_node(follow_transition{id, stored(id).standing.version, make_id<incident_id>(),
                                make_id<incident_update_id>()});
    }
  }

  [[nodiscard]] std::vector<notification> latest(notification_state in) const {
    return list_notifications(view(), owner.id, {{}, {}, in}, {.limit = 12})->notifications;
  }

  void deliver() {
    using enum delivery_outcome;
    const auto to = luck_.one_of(channels_);
    claim_notifications claim{to, {}};
    record_deliveries reports;
    const auto outcome = luck_.one_of({delivered, delivered, delivered, later, refused, gone});
    for (const auto& message : latest(notification_state::waiting)) {
      if (message.channel != to) continue;
      claim.ids.push_back(message.id);
      auto& report = reports.reports.emplace_back();
      report.id = message.id;
      report.attempt.at = now;
      report.attempt.node = node;
      report.attempt.outcome = outcome;
      report.attempt.words = name_of(outcome);
      if (outcome == later) report.retry_at = now + 30s;
      if (level_ >= 9) report.hands_over = outcome == later && luck_.chance(30);
      if (level_ >= 9) report.may_have_arrived = outcome == later && luck_.chance(30);
      if (level_ >= 9) report.is_probe = luck_.chance(20);
    }
    if (claim.ids.empty()) return;
    if (level_ >= 9) claim.is_probe = luck_.chance(20);
    as_node(claim);
    if (luck_.chance(85)) as_node(reports);
  }

  void report_late_outage() {
    const auto subject = stored(luck_.one_of(monitors_));
    record_late_outage late;
    late.monitor = subject.id;
    late.epoch = epoch(1);
    late.first.monitor = subject.number;
    late.first.slot = now - luck_.one_of({10s, 100s});
    late.first.result = check_result::down;
    late.first.reason = failure_reason::http_status;
    late.last_slot = now - 3s;
    if (luck_.chance(80)) late.ended_at = now - 2s;
    late.failed_checks = 3;
    late.incident = make_id<incident_id>();
    late.update = make_id<incident_update_id>();
    as_node(late);
  }

  void report_certificate() {
    report_trouble trouble{owner.id, {}, false, 1 + luck_.below(3), {monitors_.at(luck_.below(2))}};
    trouble.is_over = luck_.chance(40);
    trouble.facts.subject = subject_id(uuid_bytes{static_cast<uint8_t>(1 + luck_.below(3))});
    trouble.facts.topic = luck_.chance(80) ? alert_topic::certificate : alert_topic::node;
    trouble.facts.name = "shop.example";
    trouble.facts.severity = incident_severity::minor;
    trouble.facts.since = now;
    trouble.facts.until = now + 2h;
    as_node(trouble);
  }

  void acknowledge() {
    const auto accepted = latest(notification_state::accepted);
    if (!accepted.empty()) as_node(acknowledge_alert{luck_.one_of(accepted).id});
  }

  void change_monitor() {
    update_monitor update{luck_.one_of(monitors_), {}};
    update.patch[&monitor_spec::active] = luck_.chance(75);
    update.patch[&monitor_spec::tags] = {luck_.one_of({"even", "odd", "other"})};
    as_user(update);
  }

  void change_channel() {
    update_channel update{luck_.one_of(channels_), {}};
    update.patch[&channel_spec::active] = luck_.chance(80);
    as_user(update);
  }

  void change_rules() {
    if (rules_.size() > 2) {
      as_user(delete_notification_rule{rules_.front()});
      rules_.erase(rules_.begin());
    }
    create_notification_rule creation{make_id<rule_id>(), owner.id, {}};
    auto& rule = creation.spec;
    rule.name = "rule";
    if (luck_.chance(60)) rule.tags = {luck_.one_of({"even", "odd"})};
    if (level_ >= 9) rule.is_fallback = rule.tags.empty() && luck_.chance(70);
    if (luck_.chance(40)) rule.channels = {luck_.one_of(channels_)};
    if (luck_.chance(40)) rule.steps = {{60s, {luck_.one_of(channels_)}}};
    if (luck_.chance(25)) rule.quiet_hours = "20:00-08:00";
    rule.wait = luck_.one_of({0s, 0s, 20s});
    rule.repeat = luck_.one_of({0s, 300s});
    as_user(creation);
    rules_.push_back(creation.id);
  }

  void write_incident() {
    create_incident written;
    written.id = make_id<incident_id>();
    written.account = owner.id;
    written.spec.title = "Payments fail";
    as_user(written);
    as_user(add_incident_update{
        make_id<incident_update_id>(), written.id,
        luck_.one_of({incident_status::identified, incident_status::resolved}), "It is the bank."});
  }

  const uint32_t level_;
  dice luck_{24};
  std::vector<std::string> log_;
  std::vector<monitor_id> monitors_;
  std::vector<channel_id> channels_;
  std::vector<rule_id> rules_;
};

}  // namespace

std::vector<std::string> alert_scenario(uint32_t level) {
  return scenario(level).run();
}

}  // namespace statushive::tests
