#include "rest/json/history/heartbeat_fields.hpp"

#include <array>
#include <limits>

#include "proto/fields/answer_field.hpp"
#include "rest/json/history/detail_fields.hpp"
#include "rest/json/history/time_range_parameters.hpp"
#include "rest/json/paging.hpp"

namespace statushive::rest {
namespace heartbeat_fields_cpp {
namespace {

using enum field_type;
using enum field_use;

constexpr auto inclusions = std::to_array<std::string_view>({"no_data"});

/// More than any that an answer gives has.
constexpr int64_t cursor_characters_max = 64;

constexpr resource_field<shown_heartbeat, nothing> heartbeat_table[] = {
    {{.name = "status",
      .type = integer,
      .is_nullable = true,
      .high = 1,
      .meaning = {"1 for up and degraded, 0 for down; null where there is no data.",
                  "1 pour en ligne ou dégradé, 0 pour hors ligne ; null en l'absence de données."}},
     [](json_writer& to, const shown_heartbeat& from) { to.value(status_of(from.beat.result)); }},
    {{.name = "response_time",
      .type = integer,
      .high = std::numeric_limits<int64_t>::max(),
      .meaning = {"How many milliseconds the check took.",
                  "La durée de la vérification en millisecondes."},
      .example = "234"},
     [](json_writer& to, const shown_heartbeat& from) {
       to.value(from.beat.response_time.count());
     }},
    {{.name = "status_code",
      .type = integer,
      .is_nullable = true,
      .low = 100,
      .high = 999,
      .meaning = {"The HTTP status of the answer; null where none came.",
                  "Le statut HTTP de la réponse ; null s'il n'en est pas venu."},
      .example = "200"},
     [](json_writer& to, const shown_heartbeat& from) { to.value(from.beat.status_code); }},
    {{.name = "checked_at",
      .type = time,
      .meaning = {"When the check started.", "Le début de la vérification."}},
     [](json_writer& to, const shown_heartbeat& from) { to.value(from.beat.checked_at()); }},
    {{.name = "slot",
      .type = time,
      .meaning =
          {"When the check was due; no two heartbeats of a monitor have the same.",
           "L'heure prévue de la vérification ; deux relevés d'un moniteur n'ont jamais la même."}},
     [](json_writer& to, const shown_heartbeat& from) { to.value(from.beat.slot); }},
    {{.name = "message",
      .type = text,
      .is_nullable = true,
      .low = 1,
      .high = heartbeat_message_bytes_max,
      .meaning = {"Why the check failed, for a person; null when it did not.",
                  "La cause de l'échec, pour une personne ; null s'il n'y a pas eu d'échec."}},
     [](json_writer& to, const shown_heartbeat& from) {
       from.beat.message.empty() ? to.null() : to.value(from.beat.message);
     }},
    {{.name = "reason",
      .type = text,
      .is_nullable = true,
      .low = 1,
      .high = 40,
      .meaning = {"Why the check failed, as a code such as `connect_refused` that never changes "
                  "its meaning; null when it did not.",
                  "La cause de l'échec, sous forme d'un code comme `connect_refused` dont le sens "
                  "ne change jamais ; null s'il n'y a pas eu d'échec."}},
     [](json_writer& to, const shown_heartbeat& from) {
       from.beat.reason == failure_reason::none ? to.null() : to.value(name_of(from.beat.reason));
     }},
    {{.name = "state",
      .type = choice,
      .choices = choice_names<check_result>,
      .meaning = {"What the check found.", "Le constat de la vérification."}},
     [](json_writer& to, const shown_heartbeat& from) { to.value(name_of(from.beat.result)); }},
    {{.name = "node",
      .type = text,
      .low = 1,
      .high = 255,
      .meaning = {"The name of the node that made the check.",
                  "Le nom du nœud qui a fait la vérification."},
      .example = "\"node-a\""},
     [](json_writer& to, const shown_heartbeat& from) { to.value(from.node_name); }},
    {{.name = "attempt",
      .type = integer,
      .low = 1,
      .high = std::numeric_limits<uint8_t>::max(),
      .meaning = {"1 for the first try of the check, more for its repetitions.",
                  "1 pour le premier essai de la vérification, davantage pour ses répétitions."}},
     [](json_writer& to, const shown_heartbeat& from) { to.value(from.beat.attempt); }},
    timings_field<shown_heartbeat, &shown_heartbeat::beat>(),
    expiry_field<shown_heartbeat, &shown_heartbeat::beat>(),
    issuer_field<shown_heartbeat, &shown_heartbeat::beat>(),
};

constexpr resource_field<nothing, heartbeat_query> query_table[] = {
    limit_parameter<heartbeat_query>(heartbeat_limit_max),
    {{.name = "include",
      .type = choice,
      .use = optional,
      .choices = inclusions,
      .fallback = "only heartbeats with a result",
      .meaning = {"Shows also heartbeats where the checking node's own trouble left no result.",
                  "Affiche aussi les relevés restés sans résultat à cause d'un problème du nœud "
                  "lui-même."}},
     nullptr,
     [](heartbeat_query& into, const json_value&) { into.include_no_data = true; }},
    first_slot_parameter<heartbeat_query>(),
    last_slot_parameter<heartbeat_query>(),
    {{.name = "cursor",
      .type = text,
      .use = optional,
      .low = 1,
      .high = cursor_characters_max,
      .fallback = "the newest ones",
      .meaning = {"Goes on behind an earlier answer, whose `next_cursor` it is; heartbeats that "
                  "came meanwhile make no difference.",
                  "Continue après une réponse antérieure, dont c'est le `next_cursor` ; les "
                  "relevés arrivés entre-temps n'y changent rien."}},
     nullptr,
     [](heartbeat_query& into, const json_value& value) { into.cursor = *value.text(); }},
};

constexpr resource_field<heartbeat_page, nothing> list_table[] = {
    list_field<heartbeat_page, heartbeat_resource, &heartbeat_page::heartbeats>(
        "heartbeats", "The latest ones, newest first.", heartbeat_limit_max),
    {{.name = "next_cursor",
      .type = text,
      .is_nullable = true,
      .low = 1,
      .high = cursor_characters_max,
      .meaning = {"The `cursor` of the next, older ones; null when there are none.",
                  "Le `cursor` des suivants, plus anciens ; null s'il n'y en a pas."},
      .example = "\"AQAAAZpZe0vA\""},
     [](json_writer& to, const heartbeat_page& from) {
       from.next_cursor.empty() ? to.null() : to.value(from.next_cursor);
     }},
};

constexpr resource<shown_heartbeat> heartbeats(heartbeat_table);
constexpr resource<nothing, heartbeat_query> queries(query_table);
constexpr resource<heartbeat_page> lists(list_table);

}  // namespace
}  // namespace heartbeat_fields_cpp

const resource<shown_heartbeat>& heartbeat_resource() {
  return heartbeat_fields_cpp::heartbeats;
}
const resource<nothing, heartbeat_query>& heartbeat_query_resource() {
  return heartbeat_fields_cpp::queries;
}
const resource<heartbeat_page>& heartbeat_list_resource() {
  return heartbeat_fields_cpp::lists;
}

std::optional<int> status_of(check_result result) {
  switch (result) {
    case check_result::up:
    case check_result::degraded: return 1;
    case check_result::down: return 0;
    case check_result::no_data: break;
  }
  return {};
}

const resource<shown_heartbeat>& one_heartbeat_resource() {
  static constexpr resource_field<shown_heartbeat, nothing> table[] = {
      object_field<shown_heartbeat, heartbeat_resource>("heartbeat", "Of its first attempt.")};
  static constexpr resource<shown_heartbeat> all(table);
  return all;
}

}  // namespace statushive::rest
