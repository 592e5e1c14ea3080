#include "rest/json/fleet/vantage_fields.hpp"

#include "proto/fields/answer_field.hpp"
#include "rest/json/history/detail_fields.hpp"

namespace statushive::rest {
namespace {

using enum field_type;

const resource<tried_check>& tried_check_resource() {
  static constexpr resource_field<tried_check, nothing> table[] = {
      plain_field<tried_check, &tried_check::node>(
          {.name = "node",
           .meaning = {"The name of the node that made the check.",
                       "Le nom du nœud qui a vérifié."},
           .example = R"("node-a")"}),
      plain_field<tried_check, &tried_check::zone>(
          {.name = "zone",
           .is_nullable = true,
           .meaning = {"Where that node is.", "Où se trouve ce nœud."},
           .example = R"("Paris")"}),
      plain_field<tried_check, &tried_check::result>(
          {.name = "state",
           .type = choice,
           .choices = choice_names<check_result>,
           .meaning = {"What the check found.", "Le constat de la vérification."}}),
      plain_field<tried_check, &tried_check::reason>(
          {.name = "reason",
           .is_nullable = true,
           .meaning = {"Why it failed, as a heartbeat says it.",
                       "La cause de l'échec, comme dans un heartbeat."},
           .example = "null"}),
      plain_field<tried_check, &tried_check::message>(
          {.name = "message",
           .is_nullable = true,
           .meaning = {"The same for a person.", "La même chose pour une personne."},
           .example = "null"}),
      plain_field<tried_check, &tried_check::status_code>(
          {.name = "status_code",
           .type = integer,
           .is_nullable = true,
           .high = INT64_MAX,
           .meaning = {"The HTTP status of the answer; null where none came.",
                       "Le statut HTTP de la réponse ; null s'il n'y en a pas eu."},
           .example = "200"}),
      plain_field<tried_check, &tried_check::response_time>(
          {.name = "response_time",
           .type = integer,
           .high = INT64_MAX,
           .meaning = {"How many milliseconds the check took.",
                       "La durée de la vérification en millisecondes."},
           .example = "184"}),
      plain_field<tried_check, &tried_check::address>(
          {.name = "address",
           .is_nullable = true,
           .meaning = {"To which the check went.", "L'adresse que la vérification a contactée."},
           .example = R"("203.0.113.18")"}),
      timings_field<tried_check, std::identity{}>(),
      expiry_field<tried_check, std::identity{}>(),
      issuer_field<tried_check, std::identity{}>(),
  };
  static constexpr resource<tried_check> all(table);
  return all;
}

const resource<node_load>& node_load_resource() {
  static constexpr resource_field<node_load, nothing> table[] = {
      plain_field<node_load, &node_load::node>(
          {.name = "member_id", .meaning = {"The node.", "Le nœud."}, .example = R"("6f2a91c0")"}),
      plain_field<node_load, &node_load::checks_per_minute>(
          {.name = "checks_per_minute",
           .type = integer,
           .high = INT64_MAX,
           .meaning = {"In the last minute.", "Durant la dernière minute."},
           .example = "4260"}),
      plain_field<node_load, &node_load::start_delay_p99>(
          {.name = "schedule_lag_ms_p99",
           .type = integer,
           .high = INT64_MAX,
           .meaning = {"99 of 100 of them started within this.",
                       "99 sur 100 ont commencé dans ce délai."},
           .example = "5"}),
      plain_field<node_load, &node_load::disk_free_bytes>(
          {.name = "disk_free_bytes",
           .type = integer,
           .high = INT64_MAX,
           .meaning = {"Room that is left on the disk.", "La place qui reste sur le disque."}}),
      plain_field<node_load, &node_load::disk_total_bytes>(
          {.name = "disk_total_bytes",
           .type = integer,
           .high = INT64_MAX,
           .meaning = {"The disk's size.", "La taille du disque."}}),
      plain_field<node_load, &node_load::heartbeat_files_bytes>(
          {.name = "heartbeat_files_bytes",
           .type = integer,
           .high = INT64_MAX,
           .meaning = {"Bytes that the heartbeats' files take.",
                       "Les octets qu'occupent les fichiers des heartbeats."}}),
  };
  static constexpr resource<node_load> all(table);
  return all;
}

}  // namespace

const resource<std::vector<tried_check>>& tried_checks_resource() {
  static constexpr resource_field<std::vector<tried_check>, nothing> table[] = {
      list_field<std::vector<tried_check>, tried_check_resource>("checks", "One for each node."),
  };
  static constexpr resource<std::vector<tried_check>> all(table);
  return all;
}

const resource<std::vector<node_load>>& load_list_resource() {
  static constexpr resource_field<std::vector<node_load>, nothing> table[] = {
      list_field<std::vector<node_load>, node_load_resource>(
          "loads", "Of the nodes that answer within a second."),
  };
  static constexpr resource<std::vector<node_load>> all(table);
  return all;
}

}  // namespace statushive::rest
