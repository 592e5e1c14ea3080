#include "rest/json/fleet/overview_fields.hpp"

#include <map>

#include "proto/fields/answer_field.hpp"
#include "proto/vocabulary/text.hpp"
#include "rest/json/monitor_fields.hpp"

namespace statushive::rest {
namespace {

using enum field_type;

/// A member, its member, and so on.
template <auto Part, auto... Inner>
decltype(auto) part_of(const auto& whole) {
  if constexpr (sizeof...(Inner) == 0) {
    return std::invoke(Part, whole);
  } else {
    return part_of<Inner...>(std::invoke(Part, whole));
  }
}

/// One field of all monitors: the names are not repeated, and equal values stand together for gzip.
template <auto... Path>
constexpr resource_field<fleet_overview, nothing> column(field about) {
  about.type = list;
  return {about, [](json_writer& to, const fleet_overview& from) {
            to.open_array();
            for (const auto& row : from.monitors)
              show_plain(to, part_of<Path...>(row), true);
            to.close_array();
          }};
}

std::string uptime_text(const overview_row& row) {
  return row.uptime_30d_basis_points ? percent(*row.uptime_30d_basis_points) : "";
}

void show_states(json_writer& to, const fleet_overview& from) {
  std::map<monitor_state, uint32_t> counts;
  for (const auto& row : from.monitors)
    ++counts[row.monitor->standing.state];
  to.open_object();
  for (const auto& [state, count] : counts)
    to.member(name_of(state), count);
  to.close_object();
}

const resource<fleet_overview>& columns_resource() {
  static constexpr resource_field<fleet_overview, nothing> table[] = {
      column<&overview_row::monitor, &monitor::id>(
          {.name = "id",
           .element = id,
           .meaning = {"Each list has one element for each monitor.",
                       "Chaque liste a un élément par moniteur."}}),
      column<&overview_row::monitor, &monitor::spec, &monitor_spec::name>(
          {.name = "name", .meaning = {"Their names.", "Leurs noms."}, .example = R"(["Shop"])"}),
      column<&overview_row::monitor, &monitor::spec, &monitor_spec::url>(
          {.name = "target",
           .meaning = {"What they check.", "Ce qu'ils vérifient."},
           .example = R"(["https://example.com"])"}),
      column<&overview_row::monitor, &monitor::standing, &monitor_standing::state>(
          {.name = "state",
           .choices = choice_names<monitor_state>,
           .element = choice,
           .meaning = {"Their states.", "Leurs états."},
           .example = R"(["up"])"}),
      column<&overview_row::monitor, &monitor::standing, &monitor_standing::since>(
          {.name = "state_since",
           .element = time,
           .meaning = {"Since when they have them.", "Depuis quand ils les ont."}}),
      column<&overview_row::monitor, &monitor::standing, &monitor_standing::reason>(
          {.name = "reason",
           .has_nulls = true,
           .meaning = {"Why they are down, or null.", "Pourquoi ils sont en panne, ou null."},
           .example = "[null]"}),
      column<&overview_row::is_stale>(
          {.name = "stale",
           .element = boolean,
           .meaning = {"As a monitor says it.", "Comme pour un moniteur."},
           .example = "[false]"}),
      column<&overview_row::response_time>(
          {.name = "response_ms",
           .element = integer,
           .has_nulls = true,
           .meaning = {"Of the latest check; null if it failed.",
                       "De la dernière vérification ; null si elle a échoué."},
           .example = "[234]"}),
      column<uptime_text>({.name = "uptime_30d",
                           .has_nulls = true,
                           .meaning = {"Percentage by the monitor's states, which may differ a "
                                       "little from that by its checks; or null.",
                                       "Le pourcentage selon les états du moniteur, qui peut "
                                       "différer un peu de celui de ses vérifications ; ou null."},
                           .example = R"(["99.95"])"}),
      column<&overview_row::monitor, &monitor::spec, &monitor_spec::interval>(
          {.name = "interval_seconds",
           .element = integer,
           .meaning = {"Their intervals.", "Leurs intervalles."},
           .example = "[60]"}),
      column<&overview_row::monitor, &monitor::spec, &monitor_spec::tags>(
          {.name = "tags",
           .element = list,
           .meaning = {"Their tags.", "Leurs étiquettes."},
           .example = R"([["shop"]])"}),
      column<&overview_row::day>(
          {.name = "day",
           .has_nulls = true,
           .meaning = {"A digit for each of the last 48 half hours: 0 up, 1 degraded, 2 down, 3 "
                       "maintenance, 4 not known; null when all are 0.",
                       "Un chiffre pour chacune des 48 dernières demi-heures : 0 en ligne, 1 "
                       "dégradé, 2 en panne, 3 maintenance, 4 inconnu ; null si tous valent 0."},
           .example = "[null]"}),
      column<&overview_row::certificate_expires_at>(
          {.name = "certificate_expires_at",
           .element = time,
           .has_nulls = true,
           .meaning = {"Null unless channels were warned of it.",
                       "Null, sauf si les canaux en ont été avertis."},
           .example = "[null]"}),
  };
  static constexpr resource<fleet_overview> all(table);
  return all;
}

std::string results_of(const monitor_pulse& pulse) {
  std::string digits;
  for (const auto& one : pulse.checks)
    digits += static_cast<char>('0' + static_cast<int>(one.result) - 1);
  return digits;
}

std::vector<std::chrono::milliseconds> response_times_of(const monitor_pulse& pulse) {
  std::vector<std::chrono::milliseconds> times;
  times.reserve(pulse.checks.size());
  for (const auto& one : pulse.checks)
    times.push_back(one.response_time);
  return times;
}

std::string message_of(const monitor_pulse& pulse) {
  return pulse.checks.empty() ? "" : pulse.checks.back().message;
}

const resource<monitor_pulse>& pulse_resource() {
  static constexpr resource_field<monitor_pulse, nothing> table[] = {
      plain_field<monitor_pulse, &monitor_pulse::id>(
          {.name = "monitor_id", .type = id, .meaning = {"Whose it is.", "Le moniteur concerné."}}),
      plain_field<monitor_pulse, &monitor_pulse::is_stale>(
          {.name = "stale",
           .type = boolean,
           .meaning = {"As a monitor says it.", "Comme pour un moniteur."},
           .example = "false"}),
      plain_field<monitor_pulse, results_of>(
          {.name = "results",
           .meaning = {"A digit for each check, oldest first: 0 up, 1 degraded, 2 down.",
                       "Un chiffre par vérification, de la plus ancienne à la plus récente : 0 en "
                       "ligne, 1 dégradé, 2 en panne."},
           .example = R"("02")"}),
      plain_field<monitor_pulse, response_times_of>(
          {.name = "response_ms",
           .type = list,
           .element = integer,
           .meaning = {"How long each took.", "La durée de chacune."},
           .example = "[234,3]"}),
      plain_field<monitor_pulse, message_of>(
          {.name = "message",
           .is_nullable = true,
           .meaning = {"Why the latest failed, for a person.",
                       "Pourquoi la dernière a échoué, pour une personne."},
           .example = R"("connection refused")"}),
  };
  static constexpr resource<monitor_pulse> all(table);
  return all;
}

}  // namespace

result<std::vector<monitor_id>> pulse_query::monitors() const {
  std::vector<monitor_id> all;
  for (std::string_view rest = ids; !rest.empty();) {
    const auto one = rest.substr(0, rest.find(','));
    rest.remove_prefix(std::min(one.size() + 1, rest.size()));
    const auto parsed = monitor_id::parse(ascii_lower(trimmed(one)));
    if (!parsed) {
      return error(errc::invalid_argument, "invalid_parameter",
                   "ids has " + json_value(std::string(one)).summary() +
                       ", allowed are UUIDs with commas between them")
          .at("ids");
    }
    all.push_back(*parsed);
  }
  return all;
}

const resource<fleet_overview>& overview_resource() {
  static constexpr resource_field<fleet_overview, nothing> table[] = {
      plain_field<fleet_overview, [](const fleet_overview& from) { return from.as_of.str(); }>(
          {.name = "event_id",
           .meaning =
               {"As `Last-Event-ID` it gives every change that is not in here.",
                "En tant que `Last-Event-ID`, il donne tous les changements qui manquent ici."},
           .example = R"("1842.0")"}),
      plain_field<fleet_overview, &fleet_overview::at>(
          {.name = "at", .type = time, .meaning = {"Now.", "Maintenant."}}),
      plain_field<fleet_overview, &fleet_overview::node>(
          {.name = "node",
           .meaning = {"The name of the node that answers.", "Le nom du nœud qui répond."},
           .example = R"("node-a")"}),
      plain_field<fleet_overview, &fleet_overview::total>(
          {.name = "total",
           .type = integer,
           .high = INT64_MAX,
           .meaning = {"How many monitors the account has; 100,000 are shown at most.",
                       "Le nombre de moniteurs du compte ; 100 000 sont affichés au plus."},
           .example = "1"}),
      {{.name = "states",
        .type = object,
        .meaning = {"How many are in each state that occurs.",
                    "Leur nombre dans chaque état présent."},
        .example = R"({"up":1})"},
       show_states},
      object_field<fleet_overview, columns_resource>("monitors", "The monitors by name, then id."),
  };
  static constexpr resource<fleet_overview> all(table);
  return all;
}

const resource<std::vector<monitor_pulse>>& pulse_list_resource() {
  static constexpr resource_field<std::vector<monitor_pulse>, nothing> table[] = {
      list_field<std::vector<monitor_pulse>, pulse_resource>("pulses",
                                                             "Of those that the account has."),
  };
  static constexpr resource<std::vector<monitor_pulse>> all(table);
  return all;
}

const resource<nothing, pulse_query>& pulse_query_resource() {
  static constexpr resource_field<nothing, pulse_query> table[] = {
      {{.name = "ids",
        .use = field_use::required,
        .low = 36,
        .high = 37 * pulses_max,
        .meaning = {"Up to 100 ids of monitors, with commas between them.",
                    "Jusqu'à 100 identifiants de moniteurs, séparés par des virgules."},
        .example = R"("0193583a-4c00-7000-8005-3c1d5e7f9a2b")"},
       nullptr,
       [](pulse_query& into, const json_value& value) { into.ids = *value.text(); }},
  };
  static constexpr resource<nothing, pulse_query> all(table);
  return all;
}

}  // namespace statushive::rest
