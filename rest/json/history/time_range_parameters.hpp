#pragma once

#include "actors/gateway/history_gateway.hpp"
#include "proto/fields/resource.hpp"

namespace statushive::rest {

// The parameters `from` and `to` of queries about a span of time; `Range` is the query's
// time_range.

template <class Query, time_range Query::*Range>
[[nodiscard]] constexpr resource_field<nothing, Query> from_parameter(std::string_view fallback,
                                                                      std::string_view meaning) {
  return {
      {.name = "from",
       .type = field_type::time,
       .use = field_use::optional,
       .fallback = fallback,
       .meaning = {meaning}},
      nullptr,
      [](Query& into, const json_value& value) { (into.*Range).from = parse_time(*value.text()); }};
}

template <class Query, time_range Query::*Range>
[[nodiscard]] constexpr resource_field<nothing, Query> to_parameter(std::string_view meaning) {
  return {
      {.name = "to",
       .type = field_type::time,
       .use = field_use::optional,
       .fallback = "now",
       .meaning = {meaning}},
      nullptr,
      [](Query& into, const json_value& value) { (into.*Range).to = parse_time(*value.text()); }};
}

// Of queries that ask for heartbeats.

template <class Query>
[[nodiscard]] constexpr resource_field<nothing, Query> first_slot_parameter() {
  return from_parameter<Query, &Query::slots>(
      "as far back as the plan shows", "Leaves out heartbeats whose slot is before this time.");
}

template <class Query>
[[nodiscard]] constexpr resource_field<nothing, Query> last_slot_parameter() {
  return to_parameter<Query, &Query::slots>(
      "Leaves out heartbeats whose slot is at this time or later.");
}

}  // namespace statushive::rest
