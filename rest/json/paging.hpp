#pragma once

#include <cstdint>

#include "proto/fields/resource.hpp"

namespace statushive::rest {

// The paging parameters that all lists share, for queries with `limit` and `offset`.

template <class Query>
[[nodiscard]] constexpr resource_field<nothing, Query> limit_parameter(
    uint32_t limit_max, std::string_view fallback = "50") {
  return {{.name = "limit",
           .type = field_type::integer,
           .use = field_use::optional,
           .low = 1,
           .high = limit_max,
           .fallback = fallback,
           .meaning = {"How many to show at most.", "Le nombre maximal d'éléments à afficher."}},
          nullptr,
          [](Query& into, const json_value& value) {
            into.limit = static_cast<uint32_t>(*value.integer());
          }};
}

template <class Query>
[[nodiscard]] constexpr resource_field<nothing, Query> offset_parameter(uint32_t offset_max) {
  return {{.name = "offset",
           .type = field_type::integer,
           .use = field_use::optional,
           .high = offset_max,
           .fallback = "0",
           .meaning = {"How many to leave out at the start.",
                       "Le nombre d'éléments à omettre au début."}},
          nullptr,
          [](Query& into, const json_value& value) {
            into.offset = static_cast<uint32_t>(*value.integer());
          }};
}

/// Of lists whose elements have names of up to so many characters.
template <class Query>
[[nodiscard]] constexpr resource_field<nothing, Query> name_parameter(int64_t characters_max) {
  return {{.name = "name",
           .type = field_type::text,
           .use = field_use::optional,
           .low = 1,
           .high = characters_max,
           .fallback = "all of them",
           .meaning = {"Shows only what has exactly this name.",
                       "N'affiche que ce qui porte exactement ce nom."},
           .example = "\"Shop\""},
          nullptr,
          [](Query& into, const json_value& value) { into.name = *value.text(); }};
}

}  // namespace statushive::rest
