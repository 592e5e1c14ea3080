#include "rest/json/incident_fields.hpp"

#include <iterator>

#include "actors/gateway/list_bounds.hpp"
#include "proto/fields/answer_field.hpp"
#include "proto/fields/optional_values.hpp"
#include "rest/json/paging.hpp"

namespace statushive::rest {
namespace incident_fields_cpp {
namespace {

using enum field_type;
using enum field_use;
using report = incident_report;
using input = incident_input;

/// The updates last, so that what comes before them are the fields of an incident without.
constexpr resource_field<report, input> incident_table[] = {
    {{.name = "id",
      .type = id,
      .meaning = {"The incident's id, which never changes.",
                  "L'identifiant de l'incident, qui ne change jamais."}},
     [](json_writer& to, const report& from) { to.value(from.incident.id); }},
    {{.name = "title",
      .type = text,
      .use = optional,
      .low = 1,
      .high = incident_title_characters_max,
      .fallback = "the template's; needed without one",
      .meaning = {"What is wrong, in a few words.", "Ce qui ne va pas, en quelques mots."},
      .example = "\"Orders fail\""},
     [](json_writer& to, const report& from) { to.value(from.incident.spec.title); },
     [](input& into, const json_value& value) { into.patch.title = *value.text(); }},
    {{.name = "severity",
      .type = choice,
      .use = optional,
      .choices = choice_names<incident_severity>,
      .fallback = "\"minor\"",
      .meaning = {"How much it hurts."}},
     [](json_writer& to, const report& from) { to.value(name_of(from.incident.spec.severity)); },
     [](input& into, const json_value& value) {
       into.patch.severity = enum_named<incident_severity>(*value.text());
     }},
    {{.name = "status",
      .type = choice,
      .use = optional,
      .choices = choice_names<incident_status>,
      .fallback = "\"investigating\"",
      .meaning = {"How far the work on it is; any status may follow any other.",
                  "L'avancement de sa résolution ; les statuts peuvent se suivre dans n'importe "
                  "quel ordre."}},
     [](json_writer& to, const report& from) { to.value(name_of(from.incident.status)); },
     [](input& into, const json_value& value) {
       into.patch.status = enum_named<incident_status>(*value.text());
     }},
    {{.name = "status_page_id",
      .type = id,
      .use = optional,
      .is_nullable = true,
      .fallback = "null",
      .meaning =
          {"A status page that shows it, whatever monitors that page has.",
           "Une page de statut qui l'affiche, quels que soient les moniteurs de cette page."}},
     [](json_writer& to, const report& from) { show_or_null(to, from.incident.spec.page); },
     [](input& into, const json_value& value) {
       into.patch.page = taken_id<status_page_id>(value);
     }},
    {{.name = "monitor_id",
      .type = id,
      .use = optional,
      .is_nullable = true,
      .fallback = "null",
      .meaning = {"The first of the affected monitors; a body that names only this one makes it "
                  "the only one.",
                  "Le premier des moniteurs touchés ; un corps qui ne nomme que celui-ci en fait "
                  "le seul."}},
     [](json_writer& to, const report& from) {
       const auto& monitors = from.incident.spec.monitors;
       monitors.empty() ? to.null() : to.value(monitors.front());
     },
     [](input& into, const json_value& value) { into.first = taken_id<monitor_id>(value); }},
    {{.name = "affected_monitor_ids",
      .type = list,
      .use = optional,
      .high = incident_monitors_max,
      .element = id,
      .fallback = "[]",
      .meaning = {"The monitors that it affects; status pages with one of them show it.",
                  "Les moniteurs touchés ; les pages de statut qui affichent l'un d'eux affichent "
                  "l'incident."}},
     [](json_writer& to, const report& from) {
       to.open_array();
       for (const auto& one : from.incident.spec.monitors)
         to.value(one);
       to.close_array();
     },
     [](input& into, const json_value& value) { into.affected = taken_ids<monitor_id>(value); }},
    {{.name = "source",
      .type = choice,
      .choices = choice_names<incident_source>,
      .meaning =
          {"Who opened it: a person or program, or a monitor that went down.",
           "Ce qui l'a ouvert : une personne ou un programme, ou un moniteur tombé en panne."}},
     [](json_writer& to, const report& from) { to.value(name_of(from.incident.source)); }},
    {{.name = "acknowledged",
      .type = boolean,
      .use = change_only,
      .meaning = {"`true` makes the caller the one who works on it, unless somebody does already; "
                  "`false` takes that back.",
                  "`true` indique que l'appelant s'en occupe, sauf si quelqu'un le fait déjà ; "
                  "`false` annule cette prise en charge."}},
     nullptr,
     [](input& into, const json_value& value) { into.patch.acknowledged = value.boolean(); }},
    {{.name = "acknowledged_by",
      .type = id,
      .is_nullable = true,
      .meaning = {"The user who works on it; null when nobody said so, or somebody by a link.",
                  "L'utilisateur qui s'en occupe ; null si personne ne l'a indiqué, ou quelqu'un "
                  "par un lien."}},
     [](json_writer& to, const report& from) {
       const auto& seen = from.incident.acknowledged;
       seen ? show_or_null(to, seen->by) : to.null();
     }},
    {{.name = "acknowledged_at",
      .type = time,
      .is_nullable = true,
      .meaning = {"Since when somebody works on it.", "Depuis quand quelqu'un s'en occupe."}},
     [](json_writer& to, const report& from) {
       const auto& seen = from.incident.acknowledged;
       seen ? to.value(seen->at) : to.null();
     }},
    {{.name = "postmortem",
      .type = text,
      .use = optional,
      .is_nullable = true,
      .low = 1,
      .high = postmortem_characters_max,
      .fallback = "null",
      .meaning = {"What was learned from it.", "Les leçons tirées de l'incident."},
      .example = "null"},
     [](json_writer& to, const report& from) { show_or_null(to, from.incident.spec.postmortem); },
     [](input& into, const json_value& value) { into.patch.postmortem = taken_text(value); }},
    {{.name = "message",
      .type = text,
      .use = creation_only,
      .low = 1,
      .high = incident_message_characters_max,
      .fallback = "no update",
      .meaning = {"The text of its first update.", "Le texte de sa première mise à jour."},
      .example = "\"Looking into it\""},
     nullptr,
     [](input& into, const json_value& value) { into.message = *value.text(); }},
    {{.name = "template_id",
      .type = id,
      .use = creation_only,
      .fallback = "no template",
      .meaning =
          {"The template that gives title, severity, status and message where the body does not.",
           "Le modèle qui fournit le titre, la gravité, le statut et le message que le corps ne "
           "donne pas."}},
     nullptr,
     [](input& into, const json_value& value) {
       into.from = taken_id<incident_template_id>(value);
     }},
    {{.name = "created_at",
      .type = time,
      .meaning = {"When the incident was opened.", "Quand l'incident a été ouvert."}},
     [](json_writer& to, const report& from) { to.value(from.incident.created_at); }},
    {{.name = "started_at",
      .type = time,
      .meaning = {"When the outage began.", "Quand la panne a commencé."}},
     [](json_writer& to, const report& from) { to.value(from.incident.started_at); }},
    {{.name = "updated_at",
      .type = time,
      .meaning = {"When the incident last changed.", "La dernière modification de l'incident."}},
     [](json_writer& to, const report& from) { to.value(from.incident.updated_at); }},
    {{.name = "resolved_at",
      .type = time,
      .is_nullable = true,
      .meaning = {"When it was resolved; null while it is not.",
                  "Quand il a été résolu ; null tant qu'il ne l'est pas."}},
     [](json_writer& to, const report& from) { to.value(from.incident.resolved_at); }},
    list_field<report, incident_update_resource, &report::updates, input>(
        "incident_updates", "What was said about it, oldest first.", updates_per_incident_max),
};

constexpr resource_field<incident_update, incident_note> update_table[] = {
    {{.name = "id",
      .type = id,
      .meaning = {"The update's id, which never changes.",
                  "L'identifiant de la mise à jour, qui ne change jamais."}},
     [](json_writer& to, const incident_update& from) { to.value(from.id); }},
    {{.name = "incident_id",
      .type = id,
      .meaning = {"The incident that it is about.", "L'incident concerné."}},
     [](json_writer& to, const incident_update& from) { to.value(from.incident); }},
    {{.name = "status",
      .type = choice,
      .use = required,
      .choices = choice_names<incident_status>,
      .meaning = {"The status that the incident got with it.",
                  "Le statut que l'incident a pris avec elle."},
      .example = "\"monitoring\""},
     [](json_writer& to, const incident_update& from) { to.value(name_of(from.status)); },
     [](incident_note& into, const json_value& value) {
       into.status = *enum_named<incident_status>(*value.text());
     }},
    {{.name = "message",
      .type = text,
      .use = required,
      .low = 1,
      .high = incident_message_characters_max,
      .meaning = {"What there is to say.", "Ce qu'il y a à dire."},
      .example = "\"Fix deployed, monitoring.\""},
     [](json_writer& to, const incident_update& from) { to.value(from.message); },
     [](incident_note& into, const json_value& value) { into.message = *value.text(); }},
    {{.name = "created_at",
      .type = time,
      .meaning = {"When it was written.", "Quand elle a été écrite."}},
     [](json_writer& to, const incident_update& from) { to.value(from.created_at); }},
};

constexpr auto status_filters = std::to_array<std::string_view>(
    {"investigating", "identified", "monitoring", "resolved", "open"});

constexpr resource_field<nothing, incident_query> query_table[] = {
    {{.name = "status",
      .type = choice,
      .use = optional,
      .choices = status_filters,
      .fallback = "all of them",
      .meaning =
          {"Shows only the incidents with that status; `open` is any but `resolved`.",
           "N'affiche que les incidents de ce statut ; `open` les couvre tous, sauf `resolved`."}},
     nullptr,
     [](incident_query& into, const json_value& value) {
       into.only_open = *value.text() == status_filters.back();
       into.status = enum_named<incident_status>(*value.text());
     }},
    {{.name = "monitor_id",
      .type = id,
      .use = optional,
      .fallback = "all of them",
      .meaning = {"Shows only the incidents that affect that monitor.",
                  "N'affiche que les incidents qui touchent ce moniteur."}},
     nullptr,
     [](incident_query& into, const json_value& value) {
       into.monitor = taken_id<monitor_id>(value);
     }},
    limit_parameter<incident_query>(incident_list_limit_max, "20"),
    offset_parameter<incident_query>(list_offset_max),
};

constexpr resource<report, input> reports(incident_table);
constexpr resource<report, input> incidents({incident_table, std::size(incident_table) - 1});
constexpr resource<incident_update, incident_note> updates(update_table);
constexpr resource<nothing, incident_query> queries(query_table);

const resource<report, input>& incident_with_updates() {
  return reports;
}

report alone(const incident& from) {
  return {from, {}};
}
std::vector<report> each_alone(const incident_list& from) {
  std::vector<report> all;
  for (const auto& one : from.incidents)
    all.push_back(alone(one));
  return all;
}
const incident_update& only_update(const report& from) {
  return from.updates.front();
}

constexpr resource_field<incident, nothing> one_incident_table[] = {
    object_field<incident, incident_resource, alone>("incident", "The incident."),
};
constexpr resource_field<opened_incident, nothing> opened_table[] = {
    object_field<opened_incident, incident_resource,
                 [](const opened_incident& from) { return alone(from.made); }>("incident",
                                                                               "The incident."),
    {{.name = "hint",
      .type = text,
      .is_nullable = true,
      .high = 200,
      .meaning = {"What to do if none of the account's status pages shows it; else null.",
                  "Que faire si aucune page de statut du compte ne l'affiche ; null sinon."},
      .example = "null"},
     [](json_writer& to, const opened_incident& from) {
       from.is_hidden ? to.value(
                            "no status page shows it: give it a status_page_id, or "
                            "affected_monitor_ids that a page has")
                      : to.null();
     }},
};
constexpr resource_field<report, nothing> report_table[] = {
    object_field<report, incident_with_updates>("incident", "The incident, with its updates."),
};
constexpr resource_field<report, nothing> new_update_table[] = {
    object_field<report, incident_update_resource, only_update>("update", "The new update."),
    object_field<report, incident_resource>("incident", "The incident."),
};
constexpr resource_field<incident_list, nothing> list_table[] = {
    list_field<incident_list, incident_resource, each_alone>(
        "incidents", "The account's incidents, newest first.", incident_list_limit_max),
    total_field<incident_list, &incident_list::total>(),
};
constexpr resource<incident> one_incidents(one_incident_table);
constexpr resource<opened_incident> opened_incidents(opened_table);
constexpr resource<report> one_reports(report_table);
constexpr resource<report> new_updates(new_update_table);
constexpr resource<incident_list> lists(list_table);

}  // namespace
}  // namespace incident_fields_cpp

result<incident_patch> incident_input::changes() const {
  auto all = patch;
  all.monitors = affected;
  if (!first) return all;
  const std::vector<monitor_id> only =
      first->is_nil() ? std::vector<monitor_id>() : std::vector{*first};
  if (!affected) {
    all.monitors = only;
  } else if (affected->empty() != only.empty() ||
             (!only.empty() && affected->front() != only.front())) {
    return invalid_field("monitor_id",
                         "is " + (only.empty() ? "null" : first->str()) +
                             ", allowed beside affected_monitor_ids is the first of these");
  }
  return all;
}

result<incident_draft> incident_input::draft() const {
  auto said = changes();
  if (!said) return said.failure();
  if (!said->title && from.is_nil()) {
    return error(errc::invalid_argument, "missing_field",
                 "title is missing, needed is text of 1 to " +
                     std::to_string(incident_title_characters_max) +
                     " characters, or a template_id")
        .at("title");
  }
  return incident_draft{*std::move(said), message, from};
}

const resource<incident_report, incident_input>& incident_resource() {
  return incident_fields_cpp::incidents;
}
const resource<incident_update, incident_note>& incident_update_resource() {
  return incident_fields_cpp::updates;
}
const resource<nothing, incident_query>& incident_query_resource() {
  return incident_fields_cpp::queries;
}
const resource<incident>& one_incident_resource() {
  return incident_fields_cpp::one_incidents;
}
const resource<opened_incident>& opened_incident_resource() {
  return incident_fields_cpp::opened_incidents;
}
const resource<incident_report>& incident_report_resource() {
  return incident_fields_cpp::one_reports;
}
const resource<incident_report>& new_update_resource() {
  return incident_fields_cpp::new_updates;
}
const resource<incident_list>& incident_list_resource() {
  return incident_fields_cpp::lists;
}

const resource<nothing, std::vector<incident_id>>& merge_request_resource() {
  using namespace incident_fields_cpp;
  static constexpr resource_field<nothing, std::vector<incident_id>> table[] = {
      {{.name = "incident_ids",
        .type = list,
        .use = field_use::required,
        .high = incident_monitors_max,
        .element = id,
        .meaning = {"Open ones, which are deleted: it gets their monitors and what people wrote.",
                    "Des incidents ouverts, qui sont supprimés : il reçoit leurs moniteurs et ce "
                    "qui a été écrit."}},
       nullptr,
       [](std::vector<incident_id>& into, const json_value& value) {
         into = taken_ids<incident_id>(value);
       }},
  };
  static constexpr resource<nothing, std::vector<incident_id>> all(table);
  return all;
}

}  // namespace statushive::rest
