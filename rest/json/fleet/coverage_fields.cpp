#include "rest/json/fleet/coverage_fields.hpp"

#include "proto/fields/answer_field.hpp"
#include "proto/fields/optional_values.hpp"

namespace statushive::rest {
namespace {

using enum field_type;

template <class Named>
constexpr resource_field<Named, nothing> id_field() {
  return plain_field<Named, &Named::id>(
      {.name = "id", .type = id, .meaning = {"Its id.", "Son identifiant."}});
}

template <class Named>
constexpr resource_field<Named, nothing> name_field() {
  return plain_field<Named, &Named::name>(
      {.name = "name", .meaning = {"Its name.", "Son nom."}, .example = R"("Shop")"});
}

const resource<alert_coverage::named_monitor>& unalerted_resource() {
  using shown = alert_coverage::named_monitor;
  static constexpr resource_field<shown, nothing> table[] = {id_field<shown>(),
                                                             name_field<shown>()};
  static constexpr resource<shown> all(table);
  return all;
}

const resource<alert_coverage::failing_channel>& failing_resource() {
  using shown = alert_coverage::failing_channel;
  static constexpr resource_field<shown, nothing> table[] = {
      id_field<shown>(),
      name_field<shown>(),
      plain_field<shown, &shown::is_broken>(
          {.name = "broken",
           .type = boolean,
           .meaning = {"Whether it is only probed until it works again.",
                       "S'il n'est plus que sondé jusqu'à son rétablissement."}}),
      plain_field<shown, &shown::error>(
          {.name = "error",
           .meaning = {"Why its last attempt failed.", "La cause de son dernier échec."},
           .example = R"("Connection refused")"}),
  };
  static constexpr resource<shown> all(table);
  return all;
}

const resource<alert_coverage::recipient>& recipient_resource() {
  using shown = alert_coverage::recipient;
  static constexpr resource_field<shown, nothing> table[] = {
      id_field<shown>(),
      name_field<shown>(),
      plain_field<shown, &shown::after>(
          {.name = "after_seconds",
           .type = integer,
           .high = INT32_MAX,
           .meaning = {"How long an outage must last before the channel is alerted.",
                       "La durée qu'une panne doit atteindre pour alerter le canal."}}),
  };
  static constexpr resource<shown> all(table);
  return all;
}

const resource<alert_coverage>& coverage_resource() {
  static constexpr resource_field<alert_coverage, nothing> table[] = {
      plain_field<alert_coverage, &alert_coverage::unalerted_count>(
          {.name = "unalerted_count",
           .type = integer,
           .high = overview_monitors_max,
           .meaning = {"How many active monitors would alert nobody.",
                       "Le nombre de moniteurs actifs qui n'alerteraient personne."}}),
      list_field<alert_coverage, unalerted_resource, &alert_coverage::unalerted>(
          "unalerted", "The first of them, by name.", unalerted_listed_max),
      list_field<alert_coverage, failing_resource, &alert_coverage::failing_channels>(
          "failing_channels", "The active channels whose last attempt failed."),
      list_field<alert_coverage, recipient_resource, &alert_coverage::recipients>(
          "recipients", "With `monitor_id`: the channels that the monitor alerts."),
  };
  static constexpr resource<alert_coverage> all(table);
  return all;
}

}  // namespace

const resource<alert_coverage>& one_coverage_resource() {
  static constexpr resource_field<alert_coverage, nothing> table[] = {
      object_field<alert_coverage, coverage_resource>("coverage", "It, as it is now."),
  };
  static constexpr resource<alert_coverage> all(table);
  return all;
}

const resource<nothing, std::optional<monitor_id>>& coverage_query_resource() {
  static constexpr resource_field<nothing, std::optional<monitor_id>> table[] = {
      {{.name = "monitor_id",
        .type = id,
        .use = field_use::optional,
        .fallback = "all of them",
        .meaning = {"Looks only at this monitor.", "N'examine que ce moniteur."}},
       nullptr,
       [](std::optional<monitor_id>& into, const json_value& value) {
         into = taken_id<monitor_id>(value);
       }},
  };
  static constexpr resource<nothing, std::optional<monitor_id>> all(table);
  return all;
}

}  // namespace statushive::rest
