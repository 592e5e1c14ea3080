#include "rest/json/history/stats_fields.hpp"

#include <algorithm>
#include <array>
#include <limits>

#include "proto/fields/answer_field.hpp"
#include "rest/json/history/detail_fields.hpp"
#include "rest/json/history/measured_fields.hpp"

namespace statushive::rest {
namespace stats_fields_cpp {
namespace {

using enum field_type;
using enum field_use;

/// The names of statistics_windows.
constexpr auto window_names = std::to_array<std::string_view>({"24h", "7d", "30d", "90d", "365d"});
static_assert(window_names.size() == statistics_windows.size());

constexpr int64_t unbounded = std::numeric_limits<int64_t>::max();

template <auto Of>
constexpr resource_field<check_counts, nothing> count_field(std::string_view name,
                                                            std::string_view meaning,
                                                            std::string_view example) {
  return {
      {.name = name, .type = integer, .high = unbounded, .meaning = {meaning}, .example = example},
      [](json_writer& to, const check_counts& from) { to.value(std::invoke(Of, from)); }};
}

constexpr resource_field<check_counts, nothing> counts_table[] = {
    count_field<&check_counts::total>("total", "All of them, those without data included.", "8640"),
    count_field<&check_counts::up>("up", "Checks that found it up.", "8630"),
    count_field<&check_counts::degraded>("degraded", "Checks that found it up, but degraded.", "4"),
    count_field<&check_counts::down>("down", "Checks that found it down.", "4"),
    count_field<&check_counts::no_data>(
        "no_data", "Checks that the checking node's own trouble left without a result.", "2"),
};

const resource<failure_count>& failure_resource() {
  static constexpr resource_field<failure_count, nothing> table[] = {
      plain_field<failure_count, &failure_count::reason>(
          {.name = "reason",
           .is_nullable = true,
           .meaning = {"Why it failed, as a heartbeat says it.",
                       "La cause de l'échec, comme dans un heartbeat."},
           .example = R"("connect_refused")"}),
      plain_field<failure_count, &failure_count::outages>(
          {.name = "outages",
           .type = integer,
           .high = INT64_MAX,
           .meaning = {"How many outages began so.", "Le nombre de pannes qui ont commencé ainsi."},
           .example = "1"}),
      plain_field<failure_count, &failure_count::downtime>(
          {.name = "downtime_seconds",
           .type = integer,
           .high = INT64_MAX,
           .meaning = {"How long they lasted together.", "Leur durée totale."},
           .example = "240"}),
      plain_field<failure_count, &failure_count::last_at>(
          {.name = "last_at",
           .type = time,
           .meaning = {"When the latest began.", "Le début de la dernière."}}),
  };
  static constexpr resource<failure_count> all(table);
  return all;
}

constexpr resource_field<window_statistics, nothing> stats_table[] = {
    {{.name = "window",
      .type = choice,
      .choices = window_names,
      .meaning = {"How far the statistics look back.", "Jusqu'où remontent les statistiques."},
      .example = "\"30d\""},
     [](json_writer& to, const window_statistics& from) {
       const auto at = std::ranges::find(statistics_windows, from.window);
       to.value(window_names[static_cast<size_t>(at - statistics_windows.begin())]);
     }},
    {{.name = "from",
      .type = time,
      .meaning = {"Where the first whole hour of the window begins that the plan shows.",
                  "Le début de la première heure entière de la période que montre le forfait."},
      .example = "\"2026-10-24T08:00:00.000Z\""},
     [](json_writer& to, const window_statistics& from) { to.value(from.from); }},
    {{.name = "to", .type = time, .meaning = {"Now.", "Maintenant."}},
     [](json_writer& to, const window_statistics& from) { to.value(from.to); }},
    uptime_field<window_statistics>(),
    response_average_field<window_statistics>(),
    response_min_field<window_statistics>(),
    response_max_field<window_statistics>(),
    response_p50_field<window_statistics>(),
    response_p95_field<window_statistics>(),
    response_p99_field<window_statistics>(),
    checks_field<window_statistics>(),
    {{.name = "downtime_seconds",
      .type = integer,
      .high = unbounded,
      .meaning =
          {"For how many seconds the monitor's state was `down`, as the whole cluster agreed on "
           "it; time without checks counts by the state.",
           "Le nombre de secondes pendant lesquelles l'état du moniteur était `down`, tel que tout "
           "le cluster en est convenu ; le temps sans vérification compte selon l'état."},
      .example = "240"},
     [](json_writer& to, const window_statistics& from) { to.value(from.downtime.count()); }},
    {{.name = "incidents",
      .type = integer,
      .high = std::numeric_limits<uint32_t>::max(),
      .meaning = {"How often the monitor's state became `down`.",
                  "Combien de fois l'état du moniteur est devenu `down`."},
      .example = "1"},
     [](json_writer& to, const window_statistics& from) { to.value(from.incidents); }},
    list_field<window_statistics, failure_resource, &window_statistics::failures>(
        "failures", "Why it was down, the longest first."),
    timings_field<window_statistics, &window_statistics::recent>(
        {"Means of the latest 50 checks that did not fail.",
         "Les moyennes des 50 dernières vérifications, sans les échecs."}),
    expiry_field<window_statistics, &window_statistics::recent>(),
    issuer_field<window_statistics, &window_statistics::recent>(),
};

constexpr resource_field<nothing, stats_query> query_table[] = {
    {{.name = "window",
      .type = choice,
      .use = optional,
      .choices = window_names,
      .fallback = "\"30d\"",
      .meaning = {"How far to look back.", "Jusqu'où remonter."}},
     nullptr,
     [](stats_query& into, const json_value& value) {
       const auto at = std::ranges::find(window_names, *value.text());
       into.window = statistics_windows[static_cast<size_t>(at - window_names.begin())];
     }},
};

constexpr resource_field<window_statistics, nothing> one_table[] = {
    object_field<window_statistics, stats_resource>("stats", "What the checks found."),
};

constexpr resource<check_counts> counts(counts_table);
constexpr resource<window_statistics> stats(stats_table);
constexpr resource<nothing, stats_query> queries(query_table);
constexpr resource<window_statistics> ones(one_table);

}  // namespace
}  // namespace stats_fields_cpp

const resource<check_counts>& check_counts_resource() {
  return stats_fields_cpp::counts;
}
const resource<nothing, stats_query>& stats_query_resource() {
  return stats_fields_cpp::queries;
}
const resource<window_statistics>& stats_resource() {
  return stats_fields_cpp::stats;
}
const resource<window_statistics>& one_stats_resource() {
  return stats_fields_cpp::ones;
}

}  // namespace statushive::rest
