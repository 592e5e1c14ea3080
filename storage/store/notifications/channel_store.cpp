#include "storage/store/notifications/channel_store.hpp"

#include <algorithm>

#include "storage/store/index_rows.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/notifications/alert_store.hpp"
#include "storage/store/notifications/comparison.hpp"
#include "storage/store/notifications/storms.hpp"
#include "storage/store/notifications/subscriber_store.hpp"
#include "storage/store/owned/owned_store.hpp"
#include "storage/store/pages/status_page_store.hpp"
#include "storage/store/refusals.hpp"

namespace statushive::storage {
namespace {

using stored_channels = owned_store<channel_spec>;
using stored_rules = owned_store<notification_rule_spec>;

/// Due at once, by whichever clock.
void review_now(outbox& box, review_kind kind, std::string_view of) {
  box.plan({timestamp(), kind, std::string(of)});
}

result<void> check_page(const table_reader& rows, const account_id& owner,
                        const status_page_id& id) {
  if (id.is_nil()) return {};
  return require_owned(find_status_page(rows, id), owner, id, "status_page_id");
}

/// A monitor that is deleted stays in its rules, which would else become rules for all.
result<void> check_named(const table_reader& rows, const account_id& owner,
                         const notification_rule_spec& rule,
                         const std::vector<monitor_id>& named_before) {
  for (const auto& id : channels_of(rule)) {
    auto owned = require_owned(stored_channels::find(rows, id), owner, id, "channel_ids");
    if (!owned) return owned;
  }
  for (const auto& id : rule.monitors) {
    if (std::ranges::count(named_before, id) > 0) continue;
    if (auto owned = require_owned(find_monitor(rows, id), owner, id, "monitor_ids"); !owned)
      return owned;
  }
  return {};
}

template <class Body>
command_result change_rules(const Body& body, const account_id& account, apply_context& context) {
  auto outcome = stored_rules::apply(body, context);
  outbox box(context);
  if (outcome) review_now(box, review_kind::all_alerts, account.raw());
  return box.done(std::move(outcome));
}

report_trouble trouble_of(const channel& which, timestamp now) {
  report_trouble trouble;
  trouble.account = which.account;
  trouble.facts.subject = subject_id(which.id.bytes());
  trouble.facts.topic = alert_topic::delivery;
  trouble.facts.name = which.spec.name;
  trouble.facts.severity = incident_severity::minor;
  trouble.facts.since = now;
  return trouble;
}

void end_failing(outbox& box, const channel& which) {
  if (!std::exchange(box.state_of(which.id, which.account).is_failing, false)) return;
  auto over = trouble_of(which, box.context.now());
  over.is_over = true;
  observe(box, over);
}

}  // namespace

command_result apply(const create_channel& body, apply_context& context) {
  if (auto allowed = context.require_editor_of(body.account); !allowed) return allowed.failure();
  if (auto named = check_page(context.rows, body.account, body.spec.page); !named)
    return named.failure();
  auto outcome = stored_channels::apply(body, context);
  if (!outcome) return outcome;
  outbox box(context);
  const auto others = box.read(count_of(context.rows, table::channel_counts, body.account));
  set_count(context.rows, table::channel_counts, body.account, others + 1);
  if (others == 0) review_now(box, review_kind::monitors, monitor_number_key(body.account, {}));
  review_now(box, review_kind::all_alerts, body.account.raw());
  return box.done(std::move(outcome));
}

command_result apply(const update_channel& body, apply_context& context) {
  const auto before =
      editable(stored_channels::find(context.rows, body.id), "channel", body.id, context);
  if (!before) return before.failure();
  if (const auto* page = body.patch.find(&channel_spec::page)) {
    if (auto named = check_page(context.rows, before->account, *page); !named)
      return named.failure();
  }
  auto outcome = stored_channels::apply(body, context);
  if (!outcome) return outcome;
  outbox box(context);
  auto after = box.read(decode<channel>(*outcome));
  mend_channel(box, after);
  if (after.spec.settings != before->spec.settings || after.spec.sealed != before->spec.sealed)
    box.state_of(after.id, after.account).last_failure.reset();
  offer_mail(box, after.account, before->spec.page);
  offer_mail(box, after.account, after.spec.page);
  review_now(box, review_kind::all_alerts, after.account.raw());
  after.spec.broken.clear();
  return box.done(encode(after));
}

command_result apply(const delete_channel& body, apply_context& context) {
  auto& rows = context.rows;
  const auto gone = editable(stored_channels::find(rows, body.id), "channel", body.id, context);
  if (!gone) return gone.failure();
  outbox box(context);
  for (const auto& rule :
       box.read(stored_rules::list(rows, gone->account, {.limit = UINT32_MAX})).resources) {
    if (std::ranges::count(channels_of(rule.spec), body.id) == 0) continue;
    return error(errc::failed_precondition, "channel_in_use",
                 "the rule \"" + rule.spec.name + "\" names the channel")
        .hinting("give the rule another channel first, or delete it");
  }
  auto outcome = stored_channels::apply(body, context);
  if (!outcome) return outcome;
  set_count(rows, table::channel_counts, gone->account,
            box.read(count_of(rows, table::channel_counts, gone->account)) - 1);
  if (auto failing = box.read(find_alert(rows, gone->account, subject_id(body.id.bytes())))) {
    failing->level = alert_level::unwatched;
    compare(box, *std::move(failing));
  }
  offer_mail(box, gone->account, gone->spec.page);
  review_now(box, review_kind::expiry, body.id.raw());
  review_now(box, review_kind::all_alerts, gone->account.raw());
  return box.done();
}

command_result apply(const create_notification_rule& body, apply_context& context) {
  if (auto allowed = context.require_editor_of(body.account); !allowed) return allowed.failure();
  if (auto named = check_named(context.rows, body.account, body.spec, {}); !named)
    return named.failure();
  return change_rules(body, body.account, context);
}

command_result apply(const update_notification_rule& body, apply_context& context) {
  const auto before = editable(stored_rules::find(context.rows, body.id), "rule", body.id, context);
  if (!before) return before.failure();
  auto named = check_named(context.rows, before->account, body.patch.applied_to(before->spec),
                           before->spec.monitors);
  if (!named) return named.failure();
  return change_rules(body, before->account, context);
}

command_result apply(const delete_notification_rule& body, apply_context& context) {
  const auto gone = existing(stored_rules::find(context.rows, body.id), "rule", body.id);
  if (!gone) return gone.failure();
  return change_rules(body, gone->account, context);
}

void report_failing(outbox& box, const channel& which, const std::string& why) {
  if (std::exchange(box.state_of(which.id, which.account).is_failing, true)) return;
  auto trouble = trouble_of(which, box.context.now());
  trouble.facts.detail = why;
  observe(box, trouble);
}

void break_channel(outbox& box, channel which, const std::string& why) {
  which.spec.broken = why;
  box.context.rows.put(table_of<channel_spec>, which.id.raw(), encode(which));
  report_failing(box, which, why);
}

void mend_channel(outbox& box, channel which) {
  box.state_of(which.id, which.account).refusals = 0;
  if (!std::exchange(which.spec.broken, {}).empty()) {
    box.context.rows.put(table_of<channel_spec>, which.id.raw(), encode(which));
    summarise(box, which);
  }
  end_failing(box, which);
}

result<uint64_t> erase_notifications_of(const account_id& account, uint64_t room,
                                        apply_context& context) {
  outbox box(context);
  for (const auto& id :
       box.read(ids_under<channel_id>(context.rows, table_by_name_of<channel_spec>, account.raw())))
    review_now(box, review_kind::expiry, id.raw());
  auto removed = box.read(stored_channels::erase_all_of(context.rows, account));
  set_count(context.rows, table::channel_counts, account, 0);
  const std::string all(account.raw());
  for (const auto& [key, value] : box.rows_from(table::alerts, all, room)) {
    compare(box, box.read(decode<alert>(value)));
    ++removed;
  }
  for (const auto& [key, value] : box.rows_from(table::notifications_by_account, all, room)) {
    const auto message =
        box.read(find_notification(context.rows, box.read(id_at_end<notification_id>(key))));
    message ? box.take(*message) : box.note(corrupt("index of notifications"));
    ++removed;
  }
  if (const auto done = box.done(); !done) return done.failure();
  return removed;
}

}  // namespace statushive::storage
