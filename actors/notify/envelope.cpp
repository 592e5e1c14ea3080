#include "actors/notify/envelope.hpp"

#include <algorithm>
#include <array>
#include <cstdio>

#include "actors/channels/common_settings.hpp"
#include "actors/channels/message_style.hpp"
#include "actors/channels/message_template.hpp"
#include "actors/channels/requests.hpp"
#include "actors/channels/safe_text.hpp"
#include "actors/notify/message_words.hpp"
#include "actors/notify/signed_link.hpp"
#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/notifications/notification_rows.hpp"

namespace statushive::notify {
namespace {

namespace json = boost::json;

/// Long enough for Alertmanager's default `group_wait` of 30 s, after which it notifies.
constexpr std::chrono::minutes short_alert_life{1};
constexpr size_t plain_text_bytes_max = 1500;

/// Telegram and Discord refuse a whole message if a button leads to a host without a dot.
bool takes_buttons(const std::string& server) {
  const auto target = parse_url(server);
  return target && target->host.find('.') != std::string::npos;
}

void add_links(json::object& values, const envelope& what, const std::string& server,
               const cluster::cluster_key& key) {
  const auto& message = what.message;
  const bool has_buttons = takes_buttons(server);
  if (const auto path = dashboard_path_of(message); !path.empty()) {
    values["monitor.link"] = server + '/' + path;
    if (has_buttons) values["monitor.button"] = server + '/' + path;
    values["monitor.action"] = dashboard_label_of(message, what.to.language);
  }
  const auto link = [&](const std::string& path, const translation& action) {
    values["link"] = server + path;
    values[has_buttons ? "button" : "bare_link"] = server + path;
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
  event["subject"] = json::object{{"id", facts.subject.str()},
                                  {"name", facts.name},
                                  {"target", or_null(facts.target)},
                                  {"description", or_null(facts.description)},
                                  {"tags", json::array(facts.tags.begin(), facts.tags.end())},
                                  {"link", or_null(channels::text_in(values, "monitor.link"))}};
  for (const auto* name : {"thread", "title", "text", "link", "severity", "since"})
    event[name] = or_null(channels::text_in(values, name));
  event["until"] = or_null(facts.until ? rfc3339(*facts.until) : "");
  event["reason"] = or_null(facts.reason == failure_reason::none ? "" : name_of(facts.reason));
  event["detail"] = or_null(facts.detail);
  event["status"] = or_null(facts.status ? name_of(*facts.status) : "");
  event["failed_checks"] = facts.failed_checks;
  event["late"] = facts.is_late;
  return event;
}

/// For a provider that forgets: until when it is to believe the message.
timestamp valid_until(const envelope& what) {
  const auto& message = what.message;
  const auto refresh = what.to.manner.refresh;
  if (refresh.count() > 0 && (message.kind == notification_kind::test || message.facts.is_late))
    return message.created_at + short_alert_life;
  // A certificate's `until` is its expiry, also when it was renewed long before.
  if (is_end(message.kind) && message.facts.topic == alert_topic::certificate)
    return message.created_at;
  if (is_end(message.kind)) return message.facts.until.value_or(message.created_at);
  return std::max(message.facts.until.value_or(timestamp()), message.created_at + 3 * refresh);
}

/// The kind that channel types go by: every end is `up`, so that tickets close.
notification_kind coarse_kind_of(const notification& message) {
  using enum notification_kind;
  if (!message.summary) return is_end(message.kind) ? up : message.kind;
  if (message.summary->still_down > 0) return down;
  return message.summary->other > 0 ? summary : up;
}

void add_style(json::object& values, const notification& message, const channel_spec& to) {
  const auto style = channels::style_of(message);
  const auto color = channels::color_of(style.tone);
  std::array<char, 8> hex{};
  std::snprintf(hex.data(), hex.size(), "#%06x", color & 0xffffffU);
  values["tone"] = name_of(style.tone);
  values["loudness"] = name_of(style.loudness);
  values["color"] = hex.data();
  values["color.number"] = color;
  values["sign"] = channels::sign_of(style.tone);
  if (style.is_alert) values["occasion"] = "alert";
  if (style.tone == channels::message_tone::recovery) values["occasion"] = "recovery";
  if (!message.summary && (!to.only_down || to.manner.keeps_tickets)) values["has_end"] = true;
}

/// The subjects that need no alarm any more, the most severe first, as the keys of an object.
json::object gathered_ends_of(const notification& message) {
  json::object ended;
  // The alarms of the storm's summaries have this summary's subject.
  if (message.summary->still_down == 0) ended[message.facts.subject.str()] = true;
  std::vector<const summary_line*> lines;
  for (const auto& line : message.summary->lines) {
    if (is_end(line.kind) || line.kind == notification_kind::acknowledged) lines.push_back(&line);
  }
  std::ranges::stable_sort(lines, std::ranges::greater(),
                           [](const summary_line* line) { return line->facts.severity; });
  for (const auto* line : lines) {
    if (ended.size() < channels::gathered_ends_max) ended[line->facts.subject.str()] = true;
  }
  return ended;
}

/// Templates are written for one monitor or incident. Summaries and our own troubles keep their
/// words, and a test says what it is.
void apply_templates(json::object& values, const notification& message,
                     const channels::channel_type& type, const json::object& settings) {
  const auto topic = message.facts.topic;
  const bool is_test = message.kind == notification_kind::test;
  const bool is_about_one =
      topic == alert_topic::monitor || topic == alert_topic::incident || topic == alert_topic::page;
  if (message.summary || message.kind == notification_kind::confirmation ||
      (!is_about_one && !is_test)) {
    return;
  }
  const auto filled = [&](std::string_view name) {
    const auto pattern = channels::common_setting(type, settings, name);
    return pattern.empty() ? pattern : channels::filled_template(pattern, values);
  };
  auto title = channels::one_line(filled("title_template"));
  const auto text = filled("text_template");
  if (is_test && !title.empty()) title = '[' + channels::text_in(values, "state") + "] " + title;
  if (!title.empty()) {
    values["title"] = title;
    values["subject"] = title;
  }
  if (!text.empty()) values["text"] = text;
}

bool hides_target(const channels::channel_type& type, const json::object& settings) {
  return !channels::common_setting(type, settings, "hide_target").empty();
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

notification visible_part(const notification& message, const channel_spec& to,
                          const channels::channel_type& type) {
  return hides_target(type, channels::parsed_object(to.settings.text)) ? without_targets(message)
                                                                       : message;
}

json::object values_of(const envelope& what, const channels::channel_type& type,
                       const std::string& server, const cluster::cluster_key& key) {
  const auto settings = channels::parsed_object(what.to.settings.text);
  const auto message = hides_target(type, settings) ? without_targets(what.message) : what.message;
  const auto& facts = message.facts;
  const bool has_first = what.first_facts && facts.topic != alert_topic::certificate;
  const auto& first = has_first ? *what.first_facts : facts;
  const auto words = words_of(message, what.to.language, what.to.time_zone);
  std::string tags;
  for (const auto& tag : facts.tags)
    tags += (tags.empty() ? "" : ", ") + tag;
  json::object values{{"kind", name_of(coarse_kind_of(message))},
                      {"type", type_of(message)},
                      {"title", words.title},
                      {"text", words.text},
                      {"subject", words.subject},
                      {"severity", name_of(facts.severity)},
                      {"monitor.id", facts.subject.str()},
                      {"monitor.name", facts.name.empty() ? "StatusHive" : facts.name},
                      {"monitor.url", facts.target},
                      {"monitor.tags", tags},
                      {"monitor.description", facts.description},
                      {"first.name", first.name.empty() ? "StatusHive" : first.name},
                      {"first.severity", name_of(first.severity)},
                      {"state", words.state},
                      {"reason", words.reason},
                      {"began", words.began},
                      {"ended", words.ended},
                      {"duration", words.duration},
                      {"sender", channels::common_setting(type, settings, "from_name")},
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
  add_style(values, message, what.to);
  if (message.summary) values["gathered_ends"] = gathered_ends_of(message);
  apply_templates(values, message, type, settings);
  values["event"] = event_of(message, values);
  return values;
}

void make_plain(json::object& values) {
  constexpr auto dropped = std::to_array<std::string_view>(
      {"link", "ack", "button", "bare_link", "monitor.link", "monitor.button", "facts"});
  auto text = channels::fitted(channels::cleaned(channels::text_in(values, "text")),
                               channels::markup::none, {plain_text_bytes_max, true});
  if (values.contains("link")) text += '\n' + channels::text_in(values, "link");
  values["text"] = text;
  for (auto one = values.begin(); one != values.end();) {
    const std::string_view name = one->key();
    one = std::ranges::count(dropped, name) > 0 || name.starts_with("kept.") ? values.erase(one)
                                                                             : one + 1;
  }
}

}  // namespace statushive::notify
