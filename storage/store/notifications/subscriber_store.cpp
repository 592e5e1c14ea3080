#include "storage/store/notifications/subscriber_store.hpp"

#include <algorithm>

#include "proto/model/automatic_incident.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/notifications/delivery_store.hpp"
#include "storage/store/owned/owned_store.hpp"
#include "storage/store/pages/status_page_store.hpp"
#include "storage/store/refusals.hpp"

namespace statushive::storage {
namespace {

constexpr std::chrono::hours confirmation_window{1};

/// The channel through which the page's subscribers get their mail; null if there is none.
const channel* mailer_of(outbox& box, const account_id& account, const status_page_id& page) {
  for (const auto& one : box.audience_of(account).channels) {
    const bool is_fit = one.spec.page == page && one.spec.active && one.spec.manner.sends_mail;
    if (is_fit && box.state_of(one.id, account).has_delivered) return &one;
  }
  return nullptr;
}

void store_subscriber(outbox& box, const subscriber& one) {
  box.context.rows.put(table::subscribers, pair_key(one.page, one.id), encode(one));
}

alert_facts facts_of_page(const status_page& page, timestamp now) {
  alert_facts facts;
  facts.subject = subject_id(page.id.bytes());
  facts.topic = alert_topic::page;
  facts.name = page.spec.name;
  facts.target = page.spec.slug;
  facts.since = now;
  return facts;
}

/// Of the incident's first monitor that the page shows.
std::string name_on_page(outbox& box, const incident& subject, const status_page& page) {
  for (const auto& id : subject.spec.monitors) {
    const auto shown = std::ranges::find(page.spec.monitors, id, &page_monitor::id);
    if (shown == page.spec.monitors.end()) continue;
    if (!shown->name.empty()) return shown->name;
    return box.read(find_monitor(box.context.rows, id)).value_or(monitor()).spec.name;
  }
  return {};
}

command_result ask_to_confirm(outbox& box, const status_page& page, const change_subscription& body,
                              const std::optional<subscriber>& known) {
  const auto now = box.context.now();
  const auto* mailer =
      takes_subscribers(page.spec) ? mailer_of(box, page.account, page.id) : nullptr;
  if (mailer == nullptr) return no_such("subscription to", page.spec.slug);
  if (auto valid = validate_email(body.email); !valid) return valid.failure();
  auto& state = box.state_of(mailer->id, page.account);
  if (std::chrono::abs(now - state.confirmations_since) >= confirmation_window) {
    state.confirmations_since = now;
    state.confirmations = 0;
  }
  const auto too_many =
      error(errc::resource_exhausted, "rate_limited", "the page takes no more subscribers now")
          .retrying_after(confirmation_window);
  if (state.confirmations >= confirmations_per_hour_max) return too_many;
  if (known && (known->is_confirmed || now - known->asked_at < confirmation_window))
    return std::string();
  ++state.confirmations;
  if (box.read(ids_under<subscriber_id>(box.context.rows, table::subscribers, page.id.raw()))
          .size() >= subscribers_per_page_max)
    return too_many;
  store_subscriber(box, {body.id, page.id, body.email, now});
  box.plan({now + unconfirmed_life, review_kind::unconfirmed, pair_key(page.id, body.id)});
  auto message = box.make(*mailer, notification_kind::confirmation, facts_of_page(page, now));
  message.subscriber = body.id;
  box.put(std::move(message));
  return std::string();
}

}  // namespace

command_result apply(const change_subscription& body, apply_context& context) {
  const auto page =
      editable(find_status_page(context.rows, body.page), "status page", body.page, context);
  if (!page) return page.failure();
  if (body.step == subscription_step::leave) {
    context.rows.erase(table::subscribers, pair_key(body.page, body.id));
    return std::string();
  }
  if (auto allowed = context.require_node(); !allowed) return allowed.failure();
  outbox box(context);
  auto known = box.read(find_subscriber(context.rows, body.page, body.id));
  if (body.step == subscription_step::ask) return box.done(ask_to_confirm(box, *page, body, known));
  if (!known) return box.done(no_such("subscriber", body.id.str()));
  known->is_confirmed = true;
  store_subscriber(box, *known);
  return box.done();
}

void tell_pages(outbox& box, const incident& subject,
                const std::optional<incident_update>& update) {
  for (const auto& to : box.audience_of(subject.account).channels) {
    if (to.spec.page.is_nil() || !to.spec.active) continue;
    const auto page = box.read(find_status_page(box.context.rows, to.spec.page));
    if (!page || !is_on_page(subject, *page)) continue;
    auto facts = facts_of_page(*page, subject.started_at);
    facts.subject = subject_id(subject.id.bytes());
    facts.name += ": " + public_title(subject, name_on_page(box, subject, *page), to.spec.language);
    facts.severity = subject.spec.severity;
    facts.status = subject.status;
    facts.until = subject.resolved_at;
    if (update) facts.detail = public_message(*update, to.spec.language);
    auto message =
        box.make(to, subject.resolved_at ? notification_kind::up : notification_kind::update,
                 std::move(facts));
    message.thread = notification_id(subject.id.bytes());
    if (takes_subscribers(page->spec) && mailer_of(box, subject.account, page->id) == &to) {
      box.plan({box.context.now(), review_kind::mailing, pair_key(message.id, page->id)});
    }
    box.put(std::move(message));
  }
}

void offer_mail(outbox& box, const account_id& account, const status_page_id& page) {
  const auto before = box.read(find_status_page(box.context.rows, page));
  if (!before) return;
  auto after = *before;
  after.spec.has_mail = mailer_of(box, account, page) != nullptr;
  if (after == *before) return;
  if (const auto changed = change_status_page(*before, after, box.context); !changed)
    box.note(changed.failure());
}

void count_mail(outbox& box, const status_page_id& page, const subscriber_id& id,
                const delivery_attempt& attempt) {
  auto known = box.read(find_subscriber(box.context.rows, page, id));
  if (!known) return;
  // No such mailbox or domain (RFC 3463, 3.2). What is wrong with our side must empty no list.
  const auto says = [&](const char* code) { return attempt.words.find(code) != std::string::npos; };
  if (attempt.outcome == delivery_outcome::delivered) {
    if (std::exchange(known->refusals, 0) == 0) return;
  } else if (!says("5.1.1") && !says("5.1.2")) {
    return;
  } else if (++known->refusals >= refusals_max) {
    return box.context.rows.erase(table::subscribers, pair_key(page, id));
  }
  store_subscriber(box, *known);
}

bool has_left(outbox& box, const notification& message) {
  if (message.subscriber.is_nil()) return false;
  const auto to = box.read(owned_store<channel_spec>::find(box.context.rows, message.channel));
  return !to || !box.read(find_subscriber(box.context.rows, to->spec.page, message.subscriber));
}

size_t go_on_mailing(outbox& box, const review& work, size_t most) {
  const auto& rows = box.context.rows;
  const auto id = work.of.substr(0, sizeof(uuid_bytes));
  const auto model = box.read(find_notification(rows, box.read(notification_id::from_raw(id))));
  const auto to =
      model ? box.read(owned_store<channel_spec>::find(rows, model->channel)) : std::nullopt;
  if (!to) return 0;
  const auto part = box.rows_from(table::subscribers, work.of.substr(id.size()), most);
  for (const auto& [key, value] : part) {
    const auto one = box.read(decode<subscriber>(value));
    if (!one.is_confirmed) continue;
    auto message = box.make(*to, model->kind, model->facts);
    message.thread = model->thread;
    message.subscriber = one.id;
    box.put(std::move(message));
  }
  if (part.size() == most) box.plan({work.due, work.kind, id + part.back().first + '\0'});
  return part.size();
}

size_t erase_subscribers(outbox& box, const status_page_id& page, size_t most) {
  const std::string all(page.raw());
  const auto part = box.rows_from(table::subscribers, all, most);
  for (const auto& [key, value] : part)
    box.context.rows.erase(table::subscribers, key);
  if (part.size() == most) box.plan({box.context.now(), review_kind::subscribers, all});
  return part.size();
}

void erase_unconfirmed(outbox& box, const review& work) {
  auto& rows = box.context.rows;
  const auto one = box.read(decoded(rows.find(table::subscribers, work.of), decode<subscriber>));
  if (one && !one->is_confirmed && one->asked_at + unconfirmed_life <= box.context.now()) {
    rows.erase(table::subscribers, work.of);
  }
}

}  // namespace statushive::storage
