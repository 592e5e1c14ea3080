#include "actors/notify/envelope.hpp"

#include "actors/channels/safe_text.hpp"
#include "actors/notify/message_words.hpp"
#include "actors/notify/signed_link.hpp"
#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/notifications/notification_rows.hpp"

namespace statushive::notify {
namespace {

namespace json = boost::json;

void add_links(json::object& values, const envelope& what, const std::string& server,
               const cluster::cluster_key& key) {
  const auto& message = what.message;
  const auto link = [&](const std::string& path, const translation& action) {
    values["link"] = server + path;
    values["action"] = in_language(action, what.to.language);
  };
  const auto subscription = storage::pair_key(what.to.page, message.subscriber);
  if (message.kind == notification_kind::confirmation) {
    return link(link_path(link_purpose::confirm, subscription, key), {"Confirm", "Confirmer"});
  }
  if (!message.subscriber.is_nil()) {
    values["list"] = message.facts.target;
    values["unsubscribe"] = server + link_path(link_purpose::unsubscribe, subscription, key);
    values["unsubscribe_action"] = in_language({"Unsubscribe", "Se désabonner"}, what.to.language);
  }
  if (message.facts.topic == alert_topic::page)
    return link("/status/" + message.facts.target, {"Status page", "Page de statut"});
  // A refresh is not kept.
  const auto& shown = message.kind == notification_kind::refresh ? message.thread : message.id;
  const auto path = link_path(link_purpose::alert, shown.raw(), key);
  if (!asks_for_somebody(message)) return link(path, {"Open", "Ouvrir"});
  link(path, {"Acknowledge", "Acquitter"});
  values["ack"] = server + path;
}

/// Receivers of webhooks read this: members are only added.
json::object event_of(const notification& message, const json::object& values) {
  const auto& facts = message.facts;
  const auto or_null = [](std::string_view text) {
    return text.empty() ? json::value() : json::value(channels::cleaned(text));
  };
  json::object event;
  event["subject"] = json::object{
      {"id", facts.subject.str()}, {"name", facts.name}, {"target", or_null(facts.target)}};
  for (const auto* name : {"thread", "title", "text", "link", "severity", "since"})
    event[name] = or_null(channels::text_in(values, name));
  event["until"] = or_null(facts.until ? rfc3339(*facts.until) : "");
  event["reason"] = or_null(facts.reason == failure_reason::none ? "" : name_of(facts.reason));
  event["detail"] = or_null(facts.detail);
  event["status"] = or_null(facts.status ? name_of(*facts.status) : "");
  event["failed_checks"] = facts.failed_checks;
  return event;
}

/// For a provider that forgets: until when it is to believe the message.
timestamp valid_until(const envelope& what) {
  const auto& message = what.message;
  if (is_end(message.kind)) return message.facts.until.value_or(message.created_at);
  return std::max(message.facts.until.value_or(timestamp()),
                  message.created_at + 3 * what.to.manner.refresh);
}

}  // namespace

result<std::optional<envelope>> envelope_of(const storage::table_reader& state,
                                            const notification_id& id, const channel_spec& to,
                                            node_id self) {
  const std::optional<envelope> none;
  auto found = find_notification(state, id);
  if (!found) return found.failure();
  if (!*found || (*found)->claimed_by != self) return none;
  const auto rules = current_settings(state);
  if (!rules) return rules.failure();
  envelope made{
      **found, (*found)->trial.value_or(to), {}, {}, address_policy(rules->allow_targets)};
  made.cluster_proxy = rules->notification_proxy;
  if (made.message.thread != id) {
    const auto first = find_notification(state, made.message.thread);
    if (!first) return first.failure();
    if (*first) {
      made.kept = (*first)->kept;
      made.first_facts = (*first)->facts;
    }
  }
  if (!made.message.subscriber.is_nil()) {
    const auto who = find_subscriber(state, to.page, made.message.subscriber);
    if (!who) return who.failure();
    if (!*who) return none;
    made.recipient = (*who)->email;
  }
  return std::optional(std::move(made));
}

json::object values_of(const envelope& what, const std::string& server,
                       const cluster::cluster_key& key) {
  const auto& message = what.message;
  const auto& facts = message.facts;
  const auto words = words_of(message, what.to.language, what.to.time_zone);
  auto kind = is_end(message.kind) ? notification_kind::up : message.kind;
  if (message.summary)
    kind = message.summary->still_down > 0 ? notification_kind::down
           : message.summary->other > 0    ? kind
                                           : notification_kind::up;
  json::object values{{"kind", name_of(kind)},
                      {"type", type_of(message)},
                      {"title", words.title},
                      {"text", words.text},
                      {"subject", words.subject},
                      {"severity", name_of(facts.severity)},
                      {"monitor.id", facts.subject.str()},
                      {"monitor.name", facts.name.empty() ? "StatusHive" : facts.name},
                      {"monitor.url", facts.target},
                      {"key", message.id.str()},
                      {"thread", message.thread.str()},
                      {"at", rfc3339(message.created_at)},
                      {"since", rfc3339(facts.since)},
                      {"until", rfc3339(valid_until(what))}};
  auto& listed = values["facts"].emplace_object();
  for (const auto& [name, value] : words.facts)
    listed[name] = value;
  for (const auto& one : channels::parsed_object(what.kept.text))
    values["kept." + std::string(one.key())] = one.value();
  if (!server.empty()) add_links(values, what, server, key);
  values["event"] = event_of(message, values);
  return values;
}

void make_plain(json::object& values) {
  values["text"] = channels::text_in(values, values.contains("link") ? "link" : "title");
  for (auto one = values.begin(); one != values.end();) {
    const auto name = one->key();
    one = name == "link" || name == "ack" || name == "facts" || name.starts_with("kept.")
              ? values.erase(one)
              : one + 1;
  }
}

}  // namespace statushive::notify
