#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <variant>

#include "proto/fields/record.hpp"

namespace statushive {

namespace detail {
template <class Body, class... Bodies>
constexpr size_t index_in(const std::variant<Bodies...>*) {
  size_t index = 0;
  const bool is_there = ((std::is_same_v<Body, Bodies> || (++index, false)) || ...);
  return is_there ? index : sizeof...(Bodies);
}
}  // namespace detail

/// `alternative_of<command_body, create_monitor>(21, "create_monitor")`: the record itself.
template <class Variant, class Body>
[[nodiscard]] constexpr alternative alternative_of(uint32_t number, std::string_view name,
                                                   uint32_t since_level = 1) {
  return {number,
          name,
          since_level,
          detail::index_in<Body>(static_cast<const Variant*>(nullptr)),
          &Body::rows,
          [](const void* of) -> const void* {
            return &std::get<Body>(*static_cast<const Variant*>(of));
          },
          [](void* of) -> void* { return &static_cast<Variant*>(of)->template emplace<Body>(); }};
}

/// `alternative_of<event_body, &settings_changed::settings>(20, "settings_changed")`: the one
/// record in it, which is all that is stored.
template <class Variant, auto Member>
[[nodiscard]] constexpr alternative alternative_of(uint32_t number, std::string_view name,
                                                   uint32_t since_level = 1) {
  using body = decltype(detail::record_of(Member));
  return {number,
          name,
          since_level,
          detail::index_in<body>(static_cast<const Variant*>(nullptr)),
          &decltype(detail::member_of(Member))::rows,
          [](const void* of) -> const void* {
            return &(std::get<body>(*static_cast<const Variant*>(of)).*Member);
          },
          [](void* of) -> void* {
            return &(static_cast<Variant*>(of)->template emplace<body>().*Member);
          }};
}

/// All alternatives of a variant, by their index in it.
template <size_t N>
[[nodiscard]] consteval std::array<alternative, N> in_order(
    const std::array<alternative, N>& given) {
  std::array<alternative, N> ordered{};
  for (const auto& one : given) {
    if (ordered[one.index].rows != nullptr) throw "an alternative twice";
    if (std::ranges::count(given, one.number, &alternative::number) > 1) throw "a number twice";
    ordered[one.index] = one;
  }
  return ordered;
}

}  // namespace statushive
