#include "rest/json/history/series_fields.hpp"

#include <algorithm>
#include <array>

#include "proto/fields/answer_field.hpp"
#include "rest/json/history/detail_fields.hpp"
#include "rest/json/history/measured_fields.hpp"
#include "rest/json/history/time_range_parameters.hpp"

namespace statushive::rest {
namespace series_fields_cpp {
namespace {

using enum field_type;
using enum field_use;
using point = monitor_series::point;

/// The names of series_steps.
constexpr auto step_names = std::to_array<std::string_view>({"1m", "5m", "15m", "1h", "6h", "1d"});
static_assert(step_names.size() == series_steps.size());

timed_check timed_of(const point& from) {
  return {from.timings, std::chrono::milliseconds(from.measured.response_ms_average.value_or(0))};
}

constexpr resource_field<point, nothing> point_table[] = {
    {{.name = "from", .type = time, .meaning = {"When the step begins.", "Le début du pas."}},
     [](json_writer& to, const point& from) { to.value(from.from); }},
    uptime_field<point>(),
    response_average_field<point>(),
    response_min_field<point>(),
    response_max_field<point>(),
    response_p50_field<point>(),
    response_p95_field<point>(),
    response_p99_field<point>(),
    timings_field<point, timed_of>(
        {"Means, for steps below a day.", "Les moyennes, pour un pas inférieur à un jour."}),
    checks_field<point>(),
    plain_field<point, &point::downtime>(
        {.name = "downtime_seconds",
         .type = integer,
         .high = INT64_MAX,
         .meaning = {"For how long the state was `down`.",
                     "La durée pendant laquelle l'état était `down`."},
         .example = "0"}),
};

constexpr resource_field<monitor_series, nothing> series_table[] = {
    {{.name = "from",
      .type = time,
      .meaning = {"When the first step begins.", "Le début du premier pas."}},
     [](json_writer& to, const monitor_series& from) { to.value(from.from); }},
    {{.name = "to",
      .type = time,
      .meaning = {"When the last step ends.", "La fin du dernier pas."},
      .example = "\"2026-11-24T08:30:00.000Z\""},
     [](json_writer& to, const monitor_series& from) { to.value(from.to); }},
    {{.name = "step_seconds",
      .type = integer,
      .low = series_steps.front().count(),
      .high = series_steps.back().count(),
      .meaning = {"How many seconds each step has.", "La durée de chaque pas en secondes."},
      .example = "900"},
     [](json_writer& to, const monitor_series& from) { to.value(from.step.count()); }},
    list_field<monitor_series, series_point_resource, &monitor_series::points>(
        "points", "The steps that have checks, oldest first.", series_points_max),
};

constexpr resource_field<nothing, series_query> query_table[] = {
    from_parameter<series_query, &series_query::range>(
        "a day before `to`",
        "Where the series begins; the step that it falls into is there as a whole."),
    to_parameter<series_query, &series_query::range>(
        "Where the series ends; the step that it falls into is there as a whole."),
    {{.name = "step",
      .type = choice,
      .use = optional,
      .choices = step_names,
      .fallback = "the shortest one that makes at most 200 points",
      .meaning = {"How long each step is; they may make at most 1000 points.",
                  "La durée de chaque pas ; ils peuvent donner 1000 points au plus."}},
     nullptr,
     [](series_query& into, const json_value& value) {
       const auto at = std::ranges::find(step_names, *value.text());
       into.step = series_steps[static_cast<size_t>(at - step_names.begin())];
     }},
};
static_assert(series_points_default_max == 200 && series_points_max == 1000);

constexpr resource_field<monitor_series, nothing> one_table[] = {
    object_field<monitor_series, series_resource>("series", "What the checks found, step by step."),
};

constexpr resource<point> points(point_table);
constexpr resource<monitor_series> series(series_table);
constexpr resource<nothing, series_query> queries(query_table);
constexpr resource<monitor_series> ones(one_table);

}  // namespace
}  // namespace series_fields_cpp

const resource<nothing, series_query>& series_query_resource() {
  return series_fields_cpp::queries;
}
const resource<monitor_series::point>& series_point_resource() {
  return series_fields_cpp::points;
}
const resource<monitor_series>& series_resource() {
  return series_fields_cpp::series;
}
const resource<monitor_series>& one_series_resource() {
  return series_fields_cpp::ones;
}

}  // namespace statushive::rest
