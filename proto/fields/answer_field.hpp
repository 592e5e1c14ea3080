#pragma once

#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "proto/fields/resource.hpp"
#include "proto/vocabulary/enum_names.hpp"

namespace statushive {

// What the tables of answers consist of. `Of` is the function that gives a resource; `Part` is what
// of an answer the field shows, as a member pointer or function: std::identity{} for all of it.

/// The fields that a resource shows, for field::members.
template <auto Of>
[[nodiscard]] std::vector<field> shown_by() {
  return Of().shown_fields();
}

/// A value as answers have it. Where it may be null, it is when it is missing, an empty text or an
/// enum's zero.
template <class T>
void show_plain(json_writer& to, const T& value, bool is_nullable) {
  if constexpr (std::is_enum_v<T>) {
    value == T{} && is_nullable ? to.null() : to.value(name_of(value));
  } else if constexpr (std::is_convertible_v<T, std::string_view>) {
    value.empty() && is_nullable ? to.null() : to.value(value);
  } else if constexpr (requires { value.has_value(); }) {
    value ? show_plain(to, *value, false) : to.null();
  } else if constexpr (requires { value.count(); }) {
    to.value(value.count());
  } else if constexpr (requires { value.begin(); }) {
    to.open_array();
    for (const auto& one : value)
      show_plain(to, one, false);
    to.close_array();
  } else {
    to.value(value);
  }
}

/// A text, number, duration, time, id or enum, or a list of them: `"name": "Shop"`.
template <class Answer, auto Part, class Taken = nothing>
[[nodiscard]] constexpr resource_field<Answer, Taken> plain_field(const field& about) {
  if (about.is_nullable)
    return {about, [](json_writer& to, const Answer& from) {
              show_plain(to, std::invoke(Part, from), true);
            }};
  return {about, [](json_writer& to, const Answer& from) {
            show_plain(to, std::invoke(Part, from), false);
          }};
}

/// One object: `"monitor": {...}`.
template <class Answer, auto Of, auto Part = std::identity{}>
[[nodiscard]] constexpr resource_field<Answer, nothing> object_field(std::string_view name,
                                                                     std::string_view meaning) {
  return {{.name = name, .type = field_type::object, .members = shown_by<Of>, .meaning = {meaning}},
          [](json_writer& to, const Answer& from) { Of().show(to, std::invoke(Part, from)); }};
}

/// Objects: `"monitors": [...]`, of which an answer has at most `most`; 0: as many as there are.
/// `Taken` is that of the table.
template <class Answer, auto Of, auto Part = std::identity{}, class Taken = nothing>
[[nodiscard]] constexpr resource_field<Answer, Taken> list_field(std::string_view name,
                                                                 std::string_view meaning,
                                                                 int64_t most = 0) {
  return {{.name = name,
           .type = field_type::list,
           .high = most,
           .element = field_type::object,
           .members = shown_by<Of>,
           .meaning = {meaning}},
          [](json_writer& to, const Answer& from) {
            to.open_array();
            for (const auto& one : std::invoke(Part, from))
              Of().show(to, one);
            to.close_array();
          }};
}

/// `"total": 12`
template <class Answer, auto Part>
[[nodiscard]] constexpr resource_field<Answer, nothing> total_field() {
  return {{.name = "total",
           .type = field_type::integer,
           .high = INT64_MAX,
           .meaning = {"How many there are in all that the filters let through.",
                       "Le nombre total d'éléments retenus par les filtres."}},
          [](json_writer& to, const Answer& from) { to.value(std::invoke(Part, from)); }};
}

}  // namespace statushive
