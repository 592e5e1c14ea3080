#include "rest/json/fleet/outage_fields.hpp"

#include "proto/fields/answer_field.hpp"
#include "proto/fields/optional_values.hpp"
#include "rest/json/history/time_range_parameters.hpp"
#include "rest/json/paging.hpp"

namespace statushive::rest {
namespace {

using enum field_type;

constexpr auto outage_states = std::to_array<std::string_view>({"down", "degraded"});

const resource<listed_outage>& outage_resource() {
  static constexpr resource_field<listed_outage, nothing> table[] = {
      plain_field<listed_outage, &listed_outage::monitor>(
          {.name = "monitor_id", .type = id, .meaning = {"Whose it is.", "Le moniteur concerné."}}),
      plain_field<listed_outage, &listed_outage::monitor_name>(
          {.name = "monitor_name",
           .meaning = {"What it is called now.", "Son nom actuel."},
           .example = R"("Shop")"}),
      plain_field<listed_outage, &listed_outage::state>(
          {.name = "state",
           .type = choice,
           .choices = outage_states,
           .meaning = {"The state that it had.", "L'état qu'il avait."}}),
      plain_field<listed_outage, &listed_outage::reason>(
          {.name = "reason",
           .is_nullable = true,
           .meaning = {"Why it failed, as a heartbeat says it.",
                       "La cause de l'échec, comme dans un heartbeat."},
           .example = R"("connect_refused")"}),
      plain_field<listed_outage, &listed_outage::began_at>(
          {.name = "began_at", .type = time, .meaning = {"When it began.", "Son début."}}),
      plain_field<listed_outage, &listed_outage::ended_at>(
          {.name = "ended_at",
           .type = time,
           .is_nullable = true,
           .meaning = {"Null while it goes on.", "Null tant qu'elle dure."}}),
      plain_field<listed_outage, &listed_outage::incident>(
          {.name = "incident_id",
           .type = id,
           .is_nullable = true,
           .meaning = {"The monitor's incident of that time.",
                       "L'incident du moniteur à ce moment."}}),
  };
  static constexpr resource<listed_outage> all(table);
  return all;
}

}  // namespace

const resource<outage_list>& outage_list_resource() {
  static constexpr resource_field<outage_list, nothing> table[] = {
      list_field<outage_list, outage_resource, &outage_list::outages>(
          "outages", "The outages, newest first.", outage_list_limit_max),
      total_field<outage_list, &outage_list::total>(),
  };
  static constexpr resource<outage_list> all(table);
  return all;
}

const resource<nothing, outage_query>& outage_query_resource() {
  static constexpr resource_field<nothing, outage_query> table[] = {
      from_parameter<outage_query, &outage_query::range>("a day before `to`",
                                                         "Leaves out those that ended before."),
      to_parameter<outage_query, &outage_query::range>("Leaves out those that began later."),
      {{.name = "monitor_id",
        .type = id,
        .use = field_use::optional,
        .fallback = "all of them",
        .meaning = {"Shows only those of this monitor.", "N'affiche que celles de ce moniteur."}},
       nullptr,
       [](outage_query& into, const json_value& value) {
         into.monitor = taken_id<monitor_id>(value);
       }},
      limit_parameter<outage_query>(outage_list_limit_max),
      offset_parameter<outage_query>(list_offset_max),
  };
  static constexpr resource<nothing, outage_query> all(table);
  return all;
}

}  // namespace statushive::rest
