#pragma once

#include <string>
#include <utility>
#include <vector>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "actors/channels/requests.hpp"
#include "actors/channels/settings.hpp"
#include "actors/notify/envelope.hpp"
#include "notifying_cluster.hpp"

namespace statushive::tests {

/// One message about the monitor "Shop", down since five minutes, for a channel of a built-in type.
/// Tests change `what`, and look at what would be sent.
struct sample_message {
  explicit sample_message(const std::string& type_name, const boost::json::object& given = {},
                          notification_kind kind = notification_kind::down)
      : type(built_in().at(type_name)), settings(example_settings(type_name)) {
    for (const auto& one : given)
      settings[one.key()] = one.value();
    settings = channels::changed_settings(type, {}, settings, {}).value();
    what.to.settings.text = boost::json::serialize(settings);
    what.to.manner = type.manner;
    auto& message = what.message;
    message.id = message.thread = notification_id(uuid_bytes{1});
    message.kind = kind;
    message.created_at = *parse_time("2026-12-25T13:07:00Z");
    facts().subject = subject_id(uuid_bytes{2});
    facts().name = "Shop";
    facts().target = "https://my-shop.example.com/a_b";
    facts().reason = failure_reason::http_status;
    facts().detail = "Status 503";
    facts().since = *parse_time("2026-12-25T13:02:00Z");
    if (is_end(kind)) facts().until = message.created_at;
  }

  const channels::channel_type& type;
  boost::json::object settings;
  notify::envelope what;
  std::string server = "https://status.example";
  bool is_plain = false;

  [[nodiscard]] alert_facts& facts() { return what.message.facts; }

  /// Makes it a summary of monitors with these names, whose ids count up from 10.
  void summarise(storm_summary counts, notification_kind kind,
                 const std::vector<std::string>& names) {
    for (const auto& name : names) {
      auto one = facts();
      one.name = name;
      one.subject = subject_id(uuid_bytes{static_cast<uint8_t>(10 + counts.lines.size())});
      counts.lines.push_back({kind, std::move(one)});
    }
    what.message.kind = notification_kind::summary;
    what.message.summary = std::move(counts);
    facts().subject = {};
  }

  [[nodiscard]] boost::json::object values() const {
    auto all = notify::values_of(what, type, server,
                                 *cluster::cluster_key::from_bytes(std::string(32, 'k')));
    if (is_plain) notify::make_plain(all);
    return all;
  }
  [[nodiscard]] std::string value(const std::string& name) const {
    return channels::text_in(values(), name);
  }
  [[nodiscard]] std::vector<channels::http_request> requests() const {
    return channels::requests_for(type, settings, values(), {});
  }
  [[nodiscard]] std::string body() const { return requests().front().body; }
  /// What the JSON body has at the pointer, as text; empty if it has nothing there.
  [[nodiscard]] std::string at(const std::string& pointer) const {
    const auto parsed = boost::json::parse(body());
    boost::json::error_code failed;
    return channels::text_of(parsed.find_pointer(pointer, failed));
  }
};

}  // namespace statushive::tests
