#pragma once

#include <limits>

#include "actors/gateway/history_gateway.hpp"
#include "proto/fields/answer_field.hpp"
#include "rest/json/monitor_fields.hpp"

namespace statushive::rest {

// What statistics and the points of a series have in common: fields of a `Shown` whose member
// `measured` is a measured_span.

/// The object `checks`.
[[nodiscard]] const resource<check_counts>& check_counts_resource();

template <class Shown>
[[nodiscard]] constexpr resource_field<Shown, nothing> uptime_field() {
  return {{.name = "uptime",
           .type = field_type::text,
           .is_nullable = true,
           .low = 4,
           .high = 6,
           .meaning = {"Percentage of the checked time in which it was up, with two decimals, "
                       "rounded down; null without a result.",
                       "Le pourcentage du temps vérifié où il était en ligne, à deux décimales, "
                       "arrondi par défaut ; null sans résultat."},
           .example = "\"99.95\""},
          [](json_writer& to, const Shown& from) {
            const auto& share = from.measured.uptime_basis_points;
            share ? to.value(percent(*share)) : to.null();
          }};
}

/// A time in milliseconds that may be missing; `Of` is the function or member that gives it.
template <class Shown, auto Of>
[[nodiscard]] constexpr resource_field<Shown, nothing> response_field(std::string_view name,
                                                                      std::string_view meaning,
                                                                      std::string_view example) {
  return {{.name = name,
           .type = field_type::integer,
           .is_nullable = true,
           .high = std::numeric_limits<uint32_t>::max(),
           .meaning = {meaning},
           .example = example},
          [](json_writer& to, const Shown& from) { to.value(std::invoke(Of, from)); }};
}

template <class Shown>
[[nodiscard]] constexpr resource_field<Shown, nothing> response_average_field() {
  return response_field<Shown, [](const Shown& from) { return from.measured.response_ms_average; }>(
      "avg_response_ms",
      "Mean response time of the checks that found it up, in milliseconds; null without one.",
      "245");
}

template <class Shown>
[[nodiscard]] constexpr resource_field<Shown, nothing> response_min_field() {
  return response_field<Shown, [](const Shown& from) { return from.measured.response_ms_min; }>(
      "min_response_ms", "The shortest of these response times.", "88");
}

template <class Shown>
[[nodiscard]] constexpr resource_field<Shown, nothing> response_max_field() {
  return response_field<Shown, [](const Shown& from) { return from.measured.response_ms_max; }>(
      "max_response_ms", "The longest of these response times.", "1904");
}

template <class Shown>
[[nodiscard]] constexpr resource_field<Shown, nothing> response_p50_field() {
  return response_field<Shown, [](const Shown& from) { return from.measured.response_ms_p50; }>(
      "p50_response_ms", "Half of these response times are at most this.", "231");
}

template <class Shown>
[[nodiscard]] constexpr resource_field<Shown, nothing> response_p95_field() {
  return response_field<Shown, [](const Shown& from) { return from.measured.response_ms_p95; }>(
      "p95_response_ms", "95 of 100 of these response times are at most this.", "410");
}

template <class Shown>
[[nodiscard]] constexpr resource_field<Shown, nothing> response_p99_field() {
  return response_field<Shown, [](const Shown& from) { return from.measured.response_ms_p99; }>(
      "p99_response_ms", "99 of 100 of these response times are at most this.", "780");
}

template <class Shown>
[[nodiscard]] constexpr resource_field<Shown, nothing> checks_field() {
  return object_field<Shown, check_counts_resource, [](const Shown& from) -> const check_counts& {
    return from.measured.checks;
  }>("checks", "How many checks there were, by what they found.");
}

}  // namespace statushive::rest
