#include "actors/gateway/notifications/control_notification_gateway.hpp"

#include "actors/channels/mail.hpp"
#include "actors/gateway/notifications/completions.hpp"
#include "actors/notify/envelope.hpp"
#include "actors/notify/message_words.hpp"
#include "actors/notify/notifier.hpp"
#include "actors/notify/signed_link.hpp"
#include "proto/fields/meant.hpp"
#include "proto/vocabulary/text.hpp"
#include "storage/store/index_page.hpp"
#include "storage/store/notifications/delivery_store.hpp"
#include "storage/store/notifications/notification_rows.hpp"
#include "storage/store/pages/status_page_store.hpp"

namespace statushive {
namespace {

error dead_link() {
  return {errc::not_found, "not_found", "the link leads to nothing, or to nothing any more"};
}

template <class Value>
result<Value> linked(result<std::optional<Value>> found) {
  if (!found) return found.failure();
  if (!*found) return dead_link();
  return **std::move(found);
}

class control_notification_gateway final : public notification_gateway {
 public:
  control_notification_gateway(const gateway_services& shared, node_id self)
      : services_(shared), self_(self) {}

  std::vector<channel_form> types() const override {
    std::vector<channel_form> all;
    for (const auto& one : services_.notifier->types())
      all.push_back(one.second);
    return all;
  }

  void test(const caller& who, const channel_id& id, const json_text& settings,
            reply<shown_notification> answer) override {
    const auto to =
        owned(storage::owned_store<channel_spec>::find(state(), id), who, "channel", id);
    if (!to) return answer(to.failure());
    changes<channel_spec> patch;
    patch[&channel_spec::settings] = settings;
    if (auto sound = completion<channel_spec>().complete(services_, who, &to->spec, patch); !sound)
      return answer(sound.failure());
    const reply<notification> await = [this,
                                       answer = std::move(answer)](result<notification> made) {
      if (!made) return answer(made.failure());
      services_.notifier->await(
          *std::move(made), [this, answer](notification sent) { answer(shown(std::move(sent))); });
    };
    services_.proposer.propose(who, test_channel{id, patch.applied_to(to->spec)},
                               told_to(await, decode<notification>));
  }

  void test_unsaved(const caller& who, const channel_spec& wanted,
                    reply<shown_notification> answer) override {
    if (services_.is_stopping) return answer(refused_stopping());
    if (auto allowed = require_role(who, role::editor); !allowed) return answer(allowed.failure());
    auto whole = changes<channel_spec>::to(wanted);
    if (auto sound = completion<channel_spec>().complete(services_, who, nullptr, whole); !sound)
      return answer(sound.failure());
    auto to = whole.applied_to({});
    to.name = to.type;
    notification message;
    message.id = message.thread = services_.proposer.make_id<notification_id>();
    message.account = who.account;
    message.kind = notification_kind::test;
    message.created_at = services_.time.now();
    message.facts =
        storage::facts_of_test(subject_id(message.id.bytes()), to.name, message.created_at);
    auto begun = services_.notifier->test_unsaved(
        std::move(message), std::move(to),
        [this, answer](notification sent) { answer(shown(std::move(sent))); });
    if (!begun) answer(begun.failure());
  }

  void list(const caller& who, const notification_query& query,
            reply<notification_list> answer) override {
    read_later(services_, who.account, std::move(answer),
               [this, account = who.account, query]() -> result<notification_list> {
                 storage::notification_filter filter{query.channel, {}, query.state};
                 if (query.subject) filter.subjects = {*query.subject};
                 auto found =
                     list_notifications(state(), account, filter, {query.limit, query.offset});
                 if (!found) return found.failure();
                 notification_list listed{{}, found->total};
                 for (auto& message : found->notifications) {
                   auto one = shown(std::move(message));
                   if (!one) return one.failure();
                   listed.notifications.push_back(*std::move(one));
                 }
                 return listed;
               });
  }

  void retry(const caller& who, const notification_id& id,
             reply<shown_notification> answer) override {
    const reply<notification> show = [this,
                                      answer = std::move(answer)](result<notification> again) {
      again ? answer(shown(*std::move(again))) : answer(again.failure());
    };
    services_.proposer.propose(who, retry_notification{id}, told_to(show, decode<notification>));
  }

  void subscribers(const caller& who, const status_page_id& page, const owned_query& query,
                   reply<subscriber_list> answer) override {
    if (const auto own = owned(find_status_page(state(), page), who, "status page", page); !own)
      return answer(own.failure());
    read_later(services_, who.account, std::move(answer),
               [this, page, query]() -> result<subscriber_list> {
                 auto all = subscribers_of(state(), page);
                 if (!all) return all.failure();
                 const auto total = static_cast<uint32_t>(all->size());
                 std::ranges::sort(*all, {}, &subscriber::email);
                 storage::cut(*all, {query.limit, query.offset});
                 return subscriber_list{*std::move(all), total};
               });
  }

  void unsubscribe(const caller& who, const status_page_id& page, const std::string& email,
                   reply<void> answer) override {
    services_.proposer.propose(
        who, change_subscription{page, id_of(page, email), subscription_step::leave, {}},
        told_to(std::move(answer)));
  }

  void follow_alert_link(const std::string& token, link_use use,
                         reply<linked_alert> answer) override {
    const auto ids = ids_in(notify::link_purpose::alert, token, services_.key);
    if (!ids) return answer(dead_link());
    const auto id = *notification_id::from_raw(*ids);
    auto found = alert_of(id);
    if (!found || use == link_use::look || found->now != linked_alert::standing::open)
      return answer(std::move(found));
    services_.proposer.propose(
        self_, acknowledge_alert{id},
        [this, id, answer = std::move(answer)](const command_result& outcome) {
          outcome || outcome.failure().code() == errc::not_found ? answer(alert_of(id))
                                                                 : answer(outcome.failure());
        });
  }

  void follow_subscription_link(subscription_step step, const std::string& token, link_use use,
                                reply<status_page_spec> answer) override {
    const bool leaves = step == subscription_step::leave;
    const auto ids =
        ids_in(leaves ? notify::link_purpose::unsubscribe : notify::link_purpose::confirm, token,
               services_.key);
    if (!ids) return answer(dead_link());
    const change_subscription change{*status_page_id::from_raw(ids->substr(0, 16)),
                                     *subscriber_id::from_raw(ids->substr(16)),
                                     step,
                                     {}};
    const auto page = linked(find_status_page(state(), change.page));
    if (!page) return answer(page.failure());
    if (use == link_use::look) return answer(page->spec);
    services_.proposer.propose(
        self_, change,
        [spec = page->spec, answer = std::move(answer)](const command_result& outcome) {
          outcome ? answer(spec) : answer(outcome.failure());
        });
  }

  result<status_page> page_to_subscribe(const std::string& slug) const override {
    auto page = linked(find_status_page_by_slug(state(), slug));
    if (page && !takes_subscribers(page->spec)) return dead_link();
    return page;
  }

  void subscribe(const status_page_id& page, const std::string& email,
                 reply<void> answer) override {
    const auto address =
        is_utf8(email) ? meant_text({.name = {}, .form = text_form::email}, email) : std::string();
    if (!channels::is_mail_address(address))
      return answer(invalid_field("email", "is no address such as you@example.com"));
    services_.proposer.propose(
        self_, change_subscription{page, id_of(page, address), subscription_step::ask, address},
        told_to(std::move(answer)));
  }

  result<void> readiness() const override { return services_.notifier->readiness(); }

 private:
  [[nodiscard]] storage::table_reader state() const { return services_.control.view(); }

  [[nodiscard]] subscriber_id id_of(const status_page_id& page, const std::string& email) const {
    return *subscriber_id::from_raw(
        services_.key.keyed_hash("statushive subscriber", page.str() + normalized_email(email))
            .substr(0, 16));
  }

  [[nodiscard]] result<shown_notification> shown(notification message) const {
    const auto to = storage::owned_store<channel_spec>::find(state(), message.channel);
    if (!to) return to.failure();
    const auto spec = to->value_or(channel()).spec;
    const auto& all_types = services_.notifier->types();
    const auto known = all_types.find(spec.type);
    // Without the type, nobody can say that the public page may show the target.
    const auto visible = known == all_types.end()
                             ? notify::without_targets(message)
                             : notify::visible_part(message, spec, known->second);
    auto words = notify::words_of(visible, spec.language, spec.time_zone);
    auto type = notify::type_of(message);
    return shown_notification{std::move(message),     spec.name,
                              spec.language,          std::move(type),
                              std::move(words.title), std::move(words.text)};
  }

  [[nodiscard]] result<linked_alert> alert_of(const notification_id& id) const {
    using enum linked_alert::standing;
    const auto message = linked(find_notification(state(), id));
    if (!message) return message.failure();
    const auto words = shown(*message);
    if (!words) return words.failure();
    const auto about = alert_behind(state(), *message);
    if (!about) return about.failure();
    const auto now = services_.time.now();
    const auto as = [&](linked_alert::standing standing, std::string by = {}) {
      return linked_alert{*words, standing, std::move(by), notify::dashboard_path_of(*message),
                          std::string(notify::dashboard_label_of(*message, words->language))};
    };
    if (!notify::asks_for_somebody(*message)) return as(nothing_to_do);
    if (!*about) return as(over);
    if (now >= message->created_at + notification_life) return as(too_old);
    const bool is_seen = (*about)->acknowledged_at > now - acknowledgement_life;
    return as(is_seen ? acknowledged : open, (*about)->facts.acknowledged_by);
  }

  const gateway_services services_;
  const node_id self_;
};

}  // namespace

std::unique_ptr<notification_gateway> make_notification_gateway(const gateway_services& shared,
                                                                node_id self) {
  return std::make_unique<control_notification_gateway>(shared, self);
}

}  // namespace statushive
