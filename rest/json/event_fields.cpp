#include "rest/json/event_fields.hpp"

#include <utility>

#include "proto/vocabulary/overloaded.hpp"
#include "rest/json/audit_fields.hpp"
#include "rest/json/incident_fields.hpp"
#include "rest/json/monitor_fields.hpp"
#include "rest/json/settings_fields.hpp"
#include "rest/json/status_page_fields.hpp"

namespace statushive::rest {
namespace event_fields_cpp {
namespace {

using enum field_type;
using enum field_use;

constexpr int64_t types_characters_max = 1000;
/// The longest one is `18446744073709551615.4294967295`.
constexpr int64_t position_characters_max = 31;

constexpr resource_field<nothing, event_request> query_table[] = {
    {{.name = "types",
      .type = text,
      .use = optional,
      .low = 1,
      .high = types_characters_max,
      .fallback = "all types",
      .meaning = {"Types of events with commas between them; `incident_*` is all that begin so.",
                  "Types d'événements séparés par des virgules ; `incident_*` désigne tous ceux "
                  "qui commencent ainsi."},
      .example = "\"monitor_transitioned,incident_*\""},
     nullptr,
     [](event_request& into, const json_value& value) { into.types = *value.text(); }},
    {{.name = "monitor_id",
      .type = id,
      .use = optional,
      .fallback = "all monitors",
      .meaning = {"Sends only events of this monitor and of the incidents that affect it.",
                  "N'envoie que les événements de ce moniteur et des incidents qui le touchent."}},
     nullptr,
     [](event_request& into, const json_value& value) {
       into.others.selection.monitor = monitor_id::parse(*value.text()).value();
     }},
    {{.name = "incident_id",
      .type = id,
      .use = optional,
      .fallback = "all incidents",
      .meaning = {"Sends only events of this incident.",
                  "N'envoie que les événements de cet incident."}},
     nullptr,
     [](event_request& into, const json_value& value) {
       into.others.selection.incident = incident_id::parse(*value.text()).value();
     }},
    {{.name = "status_page_id",
      .type = id,
      .use = optional,
      .fallback = "all status pages",
      .meaning = {"Sends only events of this status page and of the incidents opened on it.",
                  "N'envoie que les événements de cette page de statut et des incidents ouverts "
                  "sur elle."}},
     nullptr,
     [](event_request& into, const json_value& value) {
       into.others.selection.page = status_page_id::parse(*value.text()).value();
     }},
    {{.name = "last_event_id",
      .type = text,
      .use = optional,
      .low = 3,
      .high = position_characters_max,
      .fallback = "only what happens from now on",
      .meaning = {"Goes on behind this event, for clients that cannot set the header "
                  "`Last-Event-ID`, which wins.",
                  "Reprend après cet événement, pour les clients qui ne peuvent pas envoyer "
                  "l'en-tête `Last-Event-ID`, qui l'emporte."},
      .example = "\"1842.0\""},
     nullptr,
     [](event_request& into, const json_value& value) { into.last_event_id = *value.text(); }},
    {{.name = "follow",
      .type = boolean,
      .use = optional,
      .fallback = "true",
      .meaning =
          {"`false` sends the events that are kept, from the oldest on, and ends.",
           "`false` envoie les événements conservés, à partir du plus ancien, puis s'arrête."}},
     nullptr,
     [](event_request& into, const json_value& value) { into.others.follows = *value.boolean(); }},
};

constexpr resource<nothing, event_request> queries(query_table);

void show_monitor(json_writer& to, const monitor& changed) {
  to.key("monitor");
  monitor_resource().show(to, monitor_overview{changed, {}});
}

void show_incident(json_writer& to, const incident& changed,
                   const std::optional<incident_update>& update) {
  to.key("incident");
  incident_resource().show(to, incident_report{changed, {}});
  to.key("update");
  update ? incident_update_resource().show(to, *update) : to.null();
}

void show_page(json_writer& to, const status_page& changed) {
  to.key("status_page");
  status_page_resource().show(to, changed);
}

void show_transition(json_writer& to, const monitor_transitioned& change) {
  to.member("monitor_id", change.id);
  to.member("from", name_of(change.from));
  to.member("to", name_of(change.to.state));
  to.member("since", change.to.since);
  to.key("reason");
  change.to.reason == failure_reason::none ? to.null() : to.value(name_of(change.to.reason));
}

void show_shard(json_writer& to, const shard& assigned) {
  to.key("shard");
  to.open_object();
  to.member("number", assigned.number.value());
  to.member("owner", assigned.owner);
  to.member("epoch", assigned.epoch.value());
  to.close_object();
}

void show_body(json_writer& to, const event_body& body) {
  std::visit(overloaded{
                 [&](const monitor_created& e) { show_monitor(to, e.monitor); },
                 [&](const monitor_updated& e) { show_monitor(to, e.monitor); },
                 [&](const monitor_deleted& e) { to.member("monitor_id", e.id); },
                 [&](const monitor_transitioned& e) { show_transition(to, e); },
                 [&](const settings_changed& e) {
                   to.key("settings");
                   settings_resource().show(to, e.settings);
                 },
                 [&](const member_changed& e) {
                   to.key("member");
                   show_audited(to, "member", encode(e.member));
                 },
                 [&](const member_removed& e) {
                   to.member("member_id", e.id);
                   to.member("name", e.name);
                 },
                 [&](const shard_assigned& e) { show_shard(to, e.shard); },
                 [&](const incident_created& e) { show_incident(to, e.incident, e.update); },
                 [&](const incident_updated& e) { show_incident(to, e.incident, e.update); },
                 [&](const incident_deleted& e) { to.member("incident_id", e.id); },
                 [&](const status_page_created& e) { show_page(to, e.page); },
                 [&](const status_page_updated& e) { show_page(to, e.page); },
                 [&](const status_page_deleted& e) {
                   to.member("status_page_id", e.id);
                   to.member("slug", e.slug);
                 },
             },
             body);
}

error no_position(std::string_view code, std::string_view where, const std::string& given) {
  return error(errc::invalid_argument, std::string(code),
               std::string(where) + " is " + json_value(given).summary() +
                   ", it must be the id of an event, such as `1842.0`")
      .at(std::string(where));
}

}  // namespace
}  // namespace event_fields_cpp

result<event_query> event_request::query(const std::string* header) const {
  using namespace event_fields_cpp;
  auto wanted = others;
  if (types) {
    auto parsed = parse_event_types(*types);
    if (!parsed) return parsed.failure();
    wanted.selection.types = *std::move(parsed);
  }
  if (last_event_id) {
    wanted.after = event_position::parse(*last_event_id);
    if (!wanted.after) return no_position("invalid_parameter", "last_event_id", *last_event_id);
  }
  if (header != nullptr) {
    wanted.after = event_position::parse(*header);
    if (!wanted.after) return no_position("invalid_header", "Last-Event-ID", *header);
  }
  return wanted;
}

const resource<nothing, event_request>& event_query_resource() {
  return event_fields_cpp::queries;
}

std::string event_text(const event_position& at, const event& what) {
  using namespace event_fields_cpp;
  const auto type = name_of(what.body);
  json_writer to;
  to.open_object();
  to.member("id", at.str());
  to.member("type", type);
  to.member("at", what.at);
  show_body(to, what.body);
  to.close_object();
  std::string text = "id: " + at.str() + "\nevent: " + std::string(type) + "\ndata: ";
  // JSON has no line breaks, which would end the field.
  text += std::move(to).take();
  text += "\n\n";
  return text;
}

}  // namespace statushive::rest
