#include "rest/json/public_page_fields.hpp"

#include <algorithm>
#include <array>
#include <limits>

#include "proto/fields/answer_field.hpp"
#include "rest/json/monitor_fields.hpp"

namespace statushive::rest {
namespace public_page_fields_cpp {
namespace {

using enum field_type;

constexpr auto overall_names = std::to_array<std::string_view>(
    {"operational", "maintenance", "degraded", "partial_outage", "major_outage", "unknown"});

constexpr int64_t unbounded = std::numeric_limits<int64_t>::max();
constexpr int64_t group_id_characters_max = 64;

/// Text that may be empty.
template <class Shown, auto Of>
constexpr resource_field<Shown, nothing> text_field(std::string_view name, int64_t characters_max,
                                                    std::string_view meaning,
                                                    std::string_view example) {
  return {{.name = name,
           .type = text,
           .high = characters_max,
           .meaning = {meaning},
           .example = example},
          [](json_writer& to, const Shown& from) { to.value(std::invoke(Of, from)); }};
}

template <class Shown, auto Of>
constexpr resource_field<Shown, nothing> share_field(std::string_view name,
                                                     std::string_view meaning) {
  return {{.name = name,
           .type = text,
           .is_nullable = true,
           .low = 4,
           .high = 6,
           .meaning = {meaning},
           .example = "\"99.95\""},
          [](json_writer& to, const Shown& from) {
            const auto& share = std::invoke(Of, from);
            share ? to.value(percent(*share)) : to.null();
          }};
}

template <public_window Window>
std::optional<uint32_t> uptime_of(const public_monitor& from) {
  return from.past[Window].uptime_basis_points;
}

template <class Shown, auto Of>
constexpr resource_field<Shown, nothing> number_field(std::string_view name,
                                                      std::string_view meaning,
                                                      std::string_view example) {
  return {
      {.name = name, .type = integer, .high = unbounded, .meaning = {meaning}, .example = example},
      [](json_writer& to, const Shown& from) { to.value(std::invoke(Of, from)); }};
}

template <class Shown, auto Of>
constexpr resource_field<Shown, nothing> time_field(std::string_view name,
                                                    std::string_view meaning) {
  return {{.name = name, .type = time, .meaning = {meaning}},
          [](json_writer& to, const Shown& from) { to.value(std::invoke(Of, from)); }};
}

template <class Shown, auto Of>
constexpr resource_field<Shown, nothing> id_field(std::string_view meaning) {
  return {{.name = "id", .type = id, .meaning = {meaning}},
          [](json_writer& to, const Shown& from) { to.value(std::invoke(Of, from)); }};
}

/// Id of a group, or null.
template <class Shown, auto Of>
constexpr resource_field<Shown, nothing> group_field(std::string_view name,
                                                     std::string_view meaning) {
  return {{.name = name,
           .type = text,
           .is_nullable = true,
           .low = 1,
           .high = group_id_characters_max,
           .meaning = {meaning},
           .example = "\"europe\""},
          [](json_writer& to, const Shown& from) {
            const auto& group = std::invoke(Of, from);
            group.empty() ? to.null() : to.value(group);
          }};
}

constexpr resource_field<status_page, nothing> head_table[] = {
    id_field<status_page, &status_page::id>("The page's id."),
    text_field<status_page, [](const status_page& from) { return from.spec.name; }>(
        "name", page_name_characters_max, "The page's name.", "\"Example status\""),
    text_field<status_page, [](const status_page& from) { return from.spec.slug; }>(
        "slug", slug_bytes_max, "The page's part of the address `/status/SLUG`.", "\"example\""),
    text_field<status_page, [](const status_page& from) { return from.spec.description; }>(
        "description", page_description_characters_max, "What its owner says about it.",
        "\"How our services are.\""),
    {{.name = "language",
      .type = choice,
      .choices = choice_names<page_language>,
      .meaning = {"The language of the page's own words."}},
     [](json_writer& to, const status_page& from) { to.value(name_of(from.spec.language)); }},
    text_field<status_page, [](const status_page& from) { return from.spec.time_zone; }>(
        "time_zone", 64, "The IANA time zone in which the page shows times.", "\"Europe/Paris\""),
};
constexpr resource<status_page> heads(head_table);

constexpr resource_field<page_group, nothing> group_table[] = {
    text_field<page_group, &page_group::id>("id", group_id_characters_max,
                                            "The group's id in this page.", "\"europe\""),
    text_field<page_group, &page_group::name>("name", page_name_characters_max,
                                              "The group's heading.", "\"Europe\""),
    text_field<page_group, &page_group::description>("description", page_description_characters_max,
                                                     "What is said below the heading.", "\"\""),
    group_field<page_group, &page_group::parent>("parent", "The group that it is in, or null."),
};
constexpr resource<page_group> groups(group_table);

constexpr resource_field<public_day, nothing> day_table[] = {
    {{.name = "date",
      .type = text,
      .low = 10,
      .high = 10,
      .meaning = {"A day in UTC."},
      .example = "\"2026-12-03\""},
     [](json_writer& to, const public_day& from) {
       to.value(std::string_view(rfc3339(from.day)).substr(0, 10));
     }},
    share_field<public_day, &public_day::uptime_basis_points>(
        "uptime", "Percentage of the day's checked time in which it was up; null without one."),
    number_field<public_day, [](const public_day& from) { return from.downtime.count(); }>(
        "downtime_seconds", "For how long its state was `down` on the day.", "240"),
    number_field<public_day, &public_day::checks>("checks", "How many checks had a result.",
                                                  "1440"),
    number_field<public_day, &public_day::failed>("failed", "How many of them found it down.", "4"),
};
constexpr resource<public_day> days(day_table);

constexpr resource_field<public_response, nothing> response_table[] = {
    time_field<public_response, &public_response::at>("at", "Where the span begins."),
    number_field<public_response, &public_response::average_ms>(
        "average_ms", "Mean response time until the next entry, in milliseconds.", "245"),
};
constexpr resource<public_response> responses(response_table);

const resource<public_day>& day_resource() {
  return days;
}
const resource<public_response>& response_resource() {
  return responses;
}

constexpr resource_field<public_monitor, nothing> monitor_table[] = {
    id_field<public_monitor, &public_monitor::id>("The monitor's id."),
    text_field<public_monitor, &public_monitor::name>("name", name_characters_max,
                                                      "What the page calls it.", "\"Shop\""),
    text_field<public_monitor, &public_monitor::description>(
        "description", page_description_characters_max, "What the page says about it.", "\"\""),
    group_field<public_monitor, &public_monitor::group>("group",
                                                        "The group that it is in, or null."),
    {{.name = "state",
      .type = choice,
      .choices = choice_names<monitor_state>,
      .meaning = {"How it is now."}},
     [](json_writer& to, const public_monitor& from) { to.value(name_of(from.state)); }},
    time_field<public_monitor, &public_monitor::since>("since", "When it came into that state."),
    share_field<public_monitor, uptime_of<public_window::hours_24>>(
        "uptime_24h",
        "Percentage of the checked time of the last 24 hours in which it was up, with two "
        "decimals, rounded down; null without a check."),
    share_field<public_monitor, uptime_of<public_window::days_7>>("uptime_7d",
                                                                  "Likewise of the last 7 days."),
    share_field<public_monitor, uptime_of<public_window::days_30>>("uptime_30d",
                                                                   "Likewise of the last 30 days."),
    share_field<public_monitor, uptime_of<public_window::days_90>>("uptime_90d",
                                                                   "Likewise of the last 90 days."),
    {{.name = "response_ms",
      .type = integer,
      .is_nullable = true,
      .high = std::numeric_limits<uint32_t>::max(),
      .meaning = {"How long the latest check took that was answered, in milliseconds; null without "
                  "one, or where the page hides response times."},
      .example = "245"},
     [](json_writer& to, const public_monitor& from) { to.value(from.response_ms); }},
    list_field<public_monitor, day_resource, &public_monitor::days>(
        "days", "The last 90 days, oldest first.", 90),
    list_field<public_monitor, response_resource, &public_monitor::responses>(
        "responses", "Response times of the last 24 hours, oldest first."),
};
constexpr resource<public_monitor> monitors(monitor_table);

constexpr resource_field<incident_update, nothing> update_table[] = {
    id_field<incident_update, &incident_update::id>("The update's id."),
    {{.name = "status",
      .type = choice,
      .choices = choice_names<incident_status>,
      .meaning = {"How far the work was then."}},
     [](json_writer& to, const incident_update& from) { to.value(name_of(from.status)); }},
    text_field<incident_update, &incident_update::message>(
        "message", incident_message_characters_max, "What was said.",
        "\"We are looking into it.\""),
    time_field<incident_update, &incident_update::created_at>("created_at", "When it was said."),
};
constexpr resource<incident_update> updates(update_table);
const resource<incident_update>& update_resource() {
  return updates;
}

/// An incident as far as a page may speak of it.
struct shown_incident {
  const incident_report& report;
  std::vector<monitor_id> monitors;  ///< Of those that the page shows.
};

constexpr const incident& of(const shown_incident& from) {
  return from.report.incident;
}

constexpr resource_field<shown_incident, nothing> incident_table[] = {
    id_field<shown_incident, [](const shown_incident& from) { return of(from).id; }>(
        "The incident's id."),
    text_field<shown_incident, [](const shown_incident& from) { return of(from).spec.title; }>(
        "title", incident_title_characters_max, "What happened, in a few words.",
        "\"Shop is down\""),
    {{.name = "severity",
      .type = choice,
      .choices = choice_names<incident_severity>,
      .meaning = {"How much it hurts."}},
     [](json_writer& to, const shown_incident& from) {
       to.value(name_of(of(from).spec.severity));
     }},
    {{.name = "status",
      .type = choice,
      .choices = choice_names<incident_status>,
      .meaning = {"How far the work is."}},
     [](json_writer& to, const shown_incident& from) { to.value(name_of(of(from).status)); }},
    time_field<shown_incident, [](const shown_incident& from) { return of(from).started_at; }>(
        "started_at", "When the trouble began."),
    time_field<shown_incident, [](const shown_incident& from) { return of(from).updated_at; }>(
        "updated_at", "When it last changed."),
    {{.name = "resolved_at",
      .type = time,
      .is_nullable = true,
      .meaning = {"When it was over; null while it is not."}},
     [](json_writer& to, const shown_incident& from) { to.value(of(from).resolved_at); }},
    {{.name = "monitor_ids",
      .type = list,
      .high = static_cast<int64_t>(incident_monitors_max),
      .element = id,
      .meaning = {"The monitors of the page that it affects."}},
     [](json_writer& to, const shown_incident& from) {
       to.open_array();
       for (const auto& one : from.monitors)
         to.value(one);
       to.close_array();
     }},
    list_field<shown_incident, update_resource,
               [](const shown_incident& from) -> const std::vector<incident_update>& {
                 return from.report.updates;
               }>("updates", "What was said about it, oldest first."),
    text_field<shown_incident, [](const shown_incident& from) { return of(from).spec.postmortem; }>(
        "postmortem", postmortem_characters_max, "What was learned; empty where nothing is yet.",
        "\"\""),
};
constexpr resource<shown_incident> incidents(incident_table);

std::vector<shown_incident> shown(const std::vector<incident_report>& reports,
                                  const public_page& page) {
  std::vector<shown_incident> all;
  for (const auto& report : reports) {
    auto& one = all.emplace_back(shown_incident{report, {}});
    for (const auto& monitor : report.incident.spec.monitors) {
      if (std::ranges::find(page.monitors, monitor, &public_monitor::id) != page.monitors.end()) {
        one.monitors.push_back(monitor);
      }
    }
  }
  return all;
}

const resource<status_page>& head_resource() {
  return heads;
}
const resource<page_group>& group_resource() {
  return groups;
}
const resource<public_monitor>& public_monitor_resource() {
  return monitors;
}
const resource<shown_incident>& incident_resource() {
  return incidents;
}

constexpr resource_field<public_page, nothing> page_table[] = {
    object_field<public_page, head_resource, &public_page::page>("status_page",
                                                                 "What the page is."),
    {{.name = "status",
      .type = choice,
      .choices = overall_names,
      .meaning = {"How all monitors and incidents of the page look together."}},
     [](json_writer& to, const public_page& from) { to.value(name_of(from.overall)); }},
    time_field<public_page, &public_page::at>("updated_at", "When all of this was so."),
    list_field<public_page, group_resource,
               [](const public_page& from) -> const std::vector<page_group>& {
                 return from.page.spec.groups;
               }>("groups", "Headings, in the page's order; parents before their children.",
                  page_groups_max),
    list_field<public_page, public_monitor_resource, &public_page::monitors>(
        "monitors", "In the page's order.", page_monitors_max),
    list_field<public_page, incident_resource,
               [](const public_page& from) { return shown(from.open_incidents, from); }>(
        "incidents", "Those that are not resolved, newest first."),
    list_field<public_page, incident_resource,
               [](const public_page& from) { return shown(from.past_incidents, from); }>(
        "past_incidents", "Those that were resolved in the last 90 days, newest first."),
};
constexpr resource<public_page> pages(page_table);

}  // namespace
}  // namespace public_page_fields_cpp

const resource<public_page>& public_page_resource() {
  return public_page_fields_cpp::pages;
}

std::string_view name_of(overall_status status) {
  using namespace public_page_fields_cpp;
  // Programs know these six; that a monitor is paused stands beside its name.
  if (status == overall_status::paused) status = overall_status::unknown;
  return overall_names[static_cast<size_t>(status) - 1];
}

}  // namespace statushive::rest
