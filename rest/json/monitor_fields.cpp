#include "rest/json/monitor_fields.hpp"

#include <array>
#include <limits>
#include <optional>

#include "proto/fields/answer_field.hpp"
#include "proto/model/checks/accepted_statuses.hpp"
#include "proto/model/checks/check_types.hpp"
#include "rest/json/paging.hpp"

namespace statushive::rest {
namespace monitor_fields_cpp {
namespace {

using enum field_type;
using enum field_use;
using overview = monitor_overview;

constexpr auto statuses = std::to_array<std::string_view>({"up", "down"});
constexpr auto pause_reasons = std::to_array<std::string_view>({"plan_limit"});

/// What is known of the latest check with a result.
struct latest_check {
  bool is_down = false;
  timestamp at;
  std::optional<std::chrono::milliseconds> took;
};

/// Where the node that has the heartbeat does not answer, the monitor's state tells what was found
/// last, and when first.
std::optional<latest_check> latest_check_of(const overview& from) {
  if (from.latest) {
    return latest_check{from.latest->result == check_result::down, from.latest->checked_at(),
                        from.latest->response_time};
  }
  using enum monitor_state;
  const auto& standing = from.monitor.standing;
  const bool is_found =
      standing.state == up || standing.state == degraded || standing.state == down;
  if (!from.is_stale || !is_found) return {};
  return latest_check{standing.state == down, standing.since, {}};
}

failure_reason state_reason_of(const overview& from) {
  return from.monitor.standing.reason;
}

std::string_view state_message_of(const overview& from) {
  const auto state = from.monitor.standing.state;
  if (!from.latest || (state != monitor_state::down && state != monitor_state::degraded)) return {};
  return from.latest->message;
}

const monitor_spec& spec_of(const overview& from) {
  return from.monitor.spec;
}

constexpr resource_field<overview, monitor_patch> monitor_table[] = {
    {{.name = "id",
      .type = id,
      .meaning = {"The monitor's id, which never changes.",
                  "L'identifiant du moniteur, qui ne change jamais."}},
     [](json_writer& to, const overview& from) { to.value(from.monitor.id); }},
    members_of<overview, monitor_patch, spec_of, std::identity{}>(),
    {{.name = "accepted_statuses",
      .type = text,
      .use = optional,
      .low = 1,
      .high = accepted_statuses_characters_max,
      .fallback = "\"200-299\"",
      .meaning = {"The HTTP statuses of an answer that count as up: numbers and ranges. A redirect "
                  "is followed unless its status is among them.",
                  "Les statuts HTTP d'une réponse pour que le moniteur soit en ligne : des nombres "
                  "et des plages. Une redirection est suivie, sauf si son statut en fait partie."},
      .example = "\"200-299,301\""},
     [](json_writer& to, const overview& from) { to.value(accepted_statuses_of(spec_of(from))); },
     [](monitor_patch& into, const json_value& value) {
       into[&monitor_spec::accepted_statuses] = *value.text();
     }},
    {{.name = "paused_reason",
      .type = choice,
      .is_nullable = true,
      .choices = pause_reasons,
      .meaning = {"`plan_limit` while the account has more monitors than its plan allows, so that "
                  "this one had to pause; otherwise null.",
                  "`plan_limit` tant que le compte a plus de moniteurs que ne le permet son "
                  "forfait et que celui-ci a dû être mis en pause ; null sinon."},
      .example = "null"},
     [](json_writer& to, const overview& from) {
       from.monitor.is_paused_by_plan ? to.value(pause_reasons[0]) : to.null();
     }},
    {{.name = "last_status",
      .type = choice,
      .is_nullable = true,
      .choices = statuses,
      .meaning = {"What the latest check with a result found; degraded counts as up, and null is "
                  "before the first.",
                  "Le constat de la dernière vérification concluante ; un état dégradé compte "
                  "comme en ligne, et null précède la première."}},
     [](json_writer& to, const overview& from) {
       const auto latest = latest_check_of(from);
       latest ? to.value(latest->is_down ? "down" : "up") : to.null();
     }},
    {{.name = "last_checked_at",
      .type = time,
      .is_nullable = true,
      .meaning = {"When the latest check with a result started; null before the first.",
                  "Le début de la dernière vérification concluante ; null avant la première."}},
     [](json_writer& to, const overview& from) {
       const auto latest = latest_check_of(from);
       latest ? to.value(latest->at) : to.null();
     }},
    {{.name = "last_response_ms",
      .type = integer,
      .is_nullable = true,
      .high = std::numeric_limits<int64_t>::max(),
      .meaning =
          {"How many milliseconds the latest check with a result took; null before the first.",
           "La durée en millisecondes de la dernière vérification concluante ; null avant la "
           "première."},
      .example = "234"},
     [](json_writer& to, const overview& from) {
       const auto latest = latest_check_of(from);
       latest && latest->took ? to.value(latest->took->count()) : to.null();
     }},
    {{.name = "stale",
      .type = boolean,
      .meaning = {"Whether the node that checks the monitor does not answer at the moment: then "
                  "`last_status` and `last_checked_at` are those of the latest change of `state`.",
                  "Si le nœud qui vérifie le moniteur ne répond pas pour le moment : `last_status` "
                  "et `last_checked_at` sont alors ceux du dernier changement de `state`."},
      .example = "false"},
     [](json_writer& to, const overview& from) { to.value(from.is_stale); }},
    {{.name = "state",
      .type = choice,
      .choices = choice_names<monitor_state>,
      .meaning = {"The monitor's state, as the whole cluster agreed on it.",
                  "L'état du moniteur, tel que tout le cluster en est convenu."},
      .example = "\"up\""},
     [](json_writer& to, const overview& from) { to.value(name_of(from.monitor.standing.state)); }},
    {{.name = "state_since",
      .type = time,
      .meaning = {"Since when the monitor has been in that state.",
                  "Depuis quand le moniteur est dans cet état."}},
     [](json_writer& to, const overview& from) { to.value(from.monitor.standing.since); }},
    plain_field<overview, state_reason_of, monitor_patch>(
        {.name = "state_reason",
         .is_nullable = true,
         .meaning = {"Why it went down, as a heartbeat's `reason`; null in other states.",
                     "La cause de la panne, comme `reason` dans un heartbeat ; null dans les "
                     "autres états."},
         .example = "null"}),
    plain_field<overview, state_message_of, monitor_patch>(
        {.name = "state_message",
         .is_nullable = true,
         .meaning = {"What the latest check said while it is down or degraded.",
                     "Ce qu'a dit la dernière vérification, tant qu'il est en panne ou dégradé."},
         .example = "null"}),
    {{.name = "created_at",
      .type = time,
      .meaning = {"When the monitor was created.", "La date de création du moniteur."}},
     [](json_writer& to, const overview& from) { to.value(from.monitor.created_at); }},
    {{.name = "updated_at",
      .type = time,
      .meaning = {"When somebody last changed the monitor.",
                  "La date de la dernière modification du moniteur par quelqu'un."}},
     [](json_writer& to, const overview& from) { to.value(from.monitor.updated_at); }},
};

constexpr resource_field<monitor_statistics, nothing> statistics_table[] = {
    {{.name = "uptime_30d",
      .type = text,
      .is_nullable = true,
      .low = 4,
      .high = 6,
      .meaning = {"Percentage of the checked time of the last 30 days in which it was up, with "
                  "two decimals, rounded down; null before the first check.",
                  "Le pourcentage du temps vérifié des 30 derniers jours où il était en ligne, à "
                  "deux décimales, arrondi par défaut ; null avant la première vérification."},
      .example = "\"99.95\""},
     [](json_writer& to, const monitor_statistics& from) {
       const auto& share = from.uptime_30d_basis_points;
       share ? to.value(percent(*share)) : to.null();
     }},
    {{.name = "avg_response_ms",
      .type = integer,
      .is_nullable = true,
      .high = std::numeric_limits<uint32_t>::max(),
      .meaning = {"Mean response time of the checks that found it up, in milliseconds; null before "
                  "the first.",
                  "Le temps de réponse moyen des vérifications qui l'ont trouvé en ligne, en "
                  "millisecondes ; null avant la première."},
      .example = "245"},
     [](json_writer& to, const monitor_statistics& from) { to.value(from.average_response_ms); }},
};

constexpr resource_field<nothing, monitor_query> query_table[] = {
    {{.name = "active",
      .type = boolean,
      .use = optional,
      .fallback = "all of them",
      .meaning = {"Shows only the monitors that are active, or only those that are not.",
                  "N'affiche que les moniteurs actifs, ou que ceux qui ne le sont pas."},
      .example = "true"},
     nullptr,
     [](monitor_query& into, const json_value& value) { into.active = value.boolean(); }},
    {{.name = "tag",
      .type = text,
      .use = optional,
      .low = 1,
      .high = tag_characters_max,
      .fallback = "all of them",
      .meaning = {"Shows only the monitors that have this tag.",
                  "N'affiche que les moniteurs qui portent ce mot."},
      .example = "\"shop\""},
     nullptr,
     [](monitor_query& into, const json_value& value) { into.tag = *value.text(); }},
    {{.name = "type",
      .type = choice,
      .use = optional,
      .choices = choice_names<monitor_type>,
      .fallback = "all of them",
      .meaning = {"Shows only those of this type.", "N'affiche que ceux de ce type."}},
     nullptr,
     [](monitor_query& into, const json_value& value) {
       into.type = enum_named<monitor_type>(*value.text());
     }},
    {{.name = "state",
      .type = choice,
      .use = optional,
      .choices = choice_names<monitor_state>,
      .fallback = "all of them",
      .meaning = {"Shows only those of this state.", "N'affiche que ceux dans cet état."}},
     nullptr,
     [](monitor_query& into, const json_value& value) {
       into.state = enum_named<monitor_state>(*value.text());
     }},
    {{.name = "q",
      .use = optional,
      .high = name_characters_max,
      .fallback = "all of them",
      .meaning = {"Words that must each be in the name, the address or a tag.",
                  "Des mots qui doivent tous figurer dans le nom, l'adresse ou une étiquette."},
      .example = "\"shop\""},
     nullptr,
     [](monitor_query& into, const json_value& value) { into.words = *value.text(); }},
    name_parameter<monitor_query>(name_characters_max),
    limit_parameter<monitor_query>(monitor_list_limit_max),
    offset_parameter<monitor_query>(list_offset_max),
};

constexpr resource_field<overview, nothing> one_monitor_table[] = {
    object_field<overview, monitor_resource>("monitor", "The monitor."),
};

constexpr resource_field<monitor_details, nothing> details_table[] = {
    object_field<monitor_details, monitor_resource, &monitor_details::overview>("monitor",
                                                                                "The monitor."),
    object_field<monitor_details, monitor_statistics_resource, &monitor_details::statistics>(
        "stats", "What its checks found."),
};

/// A monitor is listed more often than it is checked or changed, and comparing takes a tenth of
/// writing. Each thread keeps its last 1,024: 2 MB for usual ones.
const std::string& json_of(const overview& from) {
  thread_local std::vector<std::pair<overview, std::string>> written(1024);
  auto& [before, json] = written[from.monitor.number.value() % written.size()];
  if (json.empty() || before.monitor != from.monitor || before.latest != from.latest ||
      before.is_stale != from.is_stale) {
    before = from;
    json = render(monitor_resource(), from);
  }
  return json;
}

constexpr resource_field<monitor_list, nothing> list_table[] = {
    {list_field<monitor_list, monitor_resource, &monitor_list::monitors>(
         "monitors", "The account's monitors, by name, then id.", monitor_list_limit_max)
         .about,
     [](json_writer& to, const monitor_list& from) {
       to.open_array();
       for (const auto& one : from.monitors)
         to.literal(json_of(one));
       to.close_array();
     }},
    total_field<monitor_list, &monitor_list::total>(),
};

constexpr resource<overview, monitor_patch> monitors(monitor_table);
constexpr resource<monitor_statistics> statistics(statistics_table);
constexpr resource<nothing, monitor_query> queries(query_table);
constexpr resource<overview> one_monitors(one_monitor_table);
constexpr resource<monitor_details> details(details_table);
constexpr resource<monitor_list> lists(list_table);

}  // namespace
}  // namespace monitor_fields_cpp

monitor_draft draft_of(const monitor_patch& body) {
  auto spec = changed({}, body);
  if (!body.find(&monitor_spec::type)) spec.type = type_of_url(spec.url);
  return {std::move(spec), body.find(&monitor_spec::interval) != nullptr};
}

const resource<monitor_overview, monitor_patch>& monitor_resource() {
  return monitor_fields_cpp::monitors;
}
const resource<monitor_statistics>& monitor_statistics_resource() {
  return monitor_fields_cpp::statistics;
}
const resource<nothing, monitor_query>& monitor_query_resource() {
  return monitor_fields_cpp::queries;
}
const resource<monitor_overview>& one_monitor_resource() {
  return monitor_fields_cpp::one_monitors;
}
const resource<monitor_details>& monitor_details_resource() {
  return monitor_fields_cpp::details;
}
const resource<monitor_list>& monitor_list_resource() {
  return monitor_fields_cpp::lists;
}

std::string percent(uint32_t basis_points) {
  const auto hundredths = basis_points % 100;
  return std::to_string(basis_points / 100) + (hundredths < 10 ? ".0" : ".") +
         std::to_string(hundredths);
}

}  // namespace statushive::rest
