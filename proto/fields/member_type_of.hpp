#pragma once

#include <chrono>
#include <concepts>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "proto/fields/member_type.hpp"
#include "proto/vocabulary/enum_names.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/network.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive {

template <class T>
class changes;

namespace detail {

template <class T>
concept has_rows = requires { T::rows(); };
template <class T>
inline constexpr bool is_duration = false;
template <class Rep, class Period>
inline constexpr bool is_duration<std::chrono::duration<Rep, Period>> = true;
template <class T>
inline constexpr bool is_strong_id = false;
template <class Tag>
inline constexpr bool is_strong_id<strong_id<Tag>> = true;
template <class T>
inline constexpr bool is_strong_number = false;
template <class Tag, class Rep>
inline constexpr bool is_strong_number<strong_number<Tag, Rep>> = true;
template <class T>
inline constexpr bool is_list = false;
template <class T>
inline constexpr bool is_list<std::vector<T>> = true;
template <class T>
inline constexpr bool is_maybe = false;
template <class T>
inline constexpr bool is_maybe<std::optional<T>> = true;
template <class T>
concept has_alternatives = requires { T::alternatives(); };
template <class T>
inline constexpr bool is_changes = false;
template <class T>
inline constexpr bool is_changes<changes<T>> = true;

template <class T>
uint64_t number_in(const void* member) {
  const auto& value = *static_cast<const T*>(member);
  if constexpr (std::is_same_v<T, timestamp>) {
    return static_cast<uint64_t>(to_ms(value));
  } else if constexpr (is_duration<T>) {
    // The nearest there is, so that what is out of range stays so.
    const auto count = static_cast<int64_t>(value.count());
    return count < 0 ? 0 : count > UINT32_MAX ? UINT32_MAX : static_cast<uint64_t>(count);
  } else if constexpr (std::is_class_v<T>) {
    return value.value();
  } else {
    return static_cast<uint64_t>(value);
  }
}

template <class Int>
constexpr bool is_in_range(uint64_t value) {
  return std::is_signed_v<Int> || value <= std::numeric_limits<Int>::max();
}

/// The highest that a number of the type may be.
template <class T>
inline constexpr uint64_t highest = std::numeric_limits<uint64_t>::max();

template <class T>
bool set_number_in(void* member, uint64_t value) {
  auto& into = *static_cast<T*>(member);
  if constexpr (std::is_same_v<T, timestamp>) {
    into = from_ms(static_cast<int64_t>(value));
  } else if constexpr (is_duration<T>) {
    if (value > UINT32_MAX) return false;
    into = T(static_cast<typename T::rep>(value));
  } else if constexpr (std::is_enum_v<T>) {
    if (!is_in_range<std::underlying_type_t<T>>(value)) return false;
    if (!names_of_enum<T>.has(static_cast<T>(value))) return false;
    into = static_cast<T>(value);
  } else if constexpr (std::is_same_v<T, bool>) {
    into = value != 0;
  } else if constexpr (std::is_class_v<T>) {
    using rep = decltype(into.value());
    if (!is_in_range<rep>(value) || value > highest<T>) return false;
    into = T(static_cast<rep>(value));
  } else {
    if (!is_in_range<T>(value)) return false;
    into = static_cast<T>(value);
  }
  return true;
}

template <class T>
std::string_view text_in(const void* member, [[maybe_unused]] std::string& room) {
  const auto& value = *static_cast<const T*>(member);
  if constexpr (std::is_same_v<T, std::string>) {
    return value;
  } else if constexpr (std::is_same_v<T, json_text>) {
    return value.text;
  } else if constexpr (std::is_same_v<T, cidr>) {
    return room = value.str();
  } else {
    return value.is_nil() ? std::string_view() : value.raw();
  }
}

template <class T>
bool set_text_in(void* member, std::string_view bytes) {
  auto& into = *static_cast<T*>(member);
  if constexpr (std::is_same_v<T, std::string>) {
    into = bytes;
  } else if constexpr (std::is_same_v<T, json_text>) {
    into.text = bytes;
  } else {
    auto parsed = [&] {
      if constexpr (std::is_same_v<T, cidr>)
        return cidr::parse(bytes);
      else
        return T::from_raw(bytes);
    }();
    if (!parsed) return false;
    into = *parsed;
  }
  return true;
}

template <class T>
bool is_empty_in([[maybe_unused]] const void* member) {
  if constexpr (std::is_same_v<T, std::string> || is_list<T>)
    return static_cast<const T*>(member)->empty();
  else if constexpr (is_maybe<T>)
    return !static_cast<const T*>(member)->has_value();
  else if constexpr (std::is_integral_v<T> || is_duration<T>)
    return *static_cast<const T*>(member) == T();
  else
    return false;
}

template <class T>
constexpr field_type shown_as() {
  if constexpr (std::is_same_v<T, bool>)
    return field_type::boolean;
  else if constexpr (std::is_enum_v<T>)
    return field_type::choice;
  else if constexpr (std::is_same_v<T, timestamp>)
    return field_type::time;
  else if constexpr (std::is_same_v<T, std::string> || std::is_same_v<T, cidr>)
    return field_type::text;
  else if constexpr (is_strong_id<T>)
    return field_type::id;
  else if constexpr (is_list<T>)
    return field_type::list;
  else if constexpr (is_maybe<T>)
    return shown_as<typename T::value_type>();
  else if constexpr (has_rows<T> || is_changes<T> || has_alternatives<T> ||
                     std::is_same_v<T, json_text>)
    return field_type::object;
  else
    return field_type::integer;
}

template <class T>
constexpr std::span<const std::string_view> choices_of() {
  if constexpr (std::is_enum_v<T>)
    return choice_names<T>;
  else if constexpr (is_list<T> || is_maybe<T>)
    return choices_of<typename T::value_type>();
  else
    return {};
}

template <class T>
constexpr member_type make_member_type();

}  // namespace detail

/// The one description of each type that records have as members.
template <class T>
inline constexpr member_type member_type_of = detail::make_member_type<T>();

namespace detail {

template <class T>
constexpr member_type make_member_type() {
  member_type type{.kind = member_kind::number, .shown = shown_as<T>(), .choices = choices_of<T>()};
  type.is_equal = [](const void* one, const void* other) {
    return *static_cast<const T*>(one) == *static_cast<const T*>(other);
  };
  type.is_empty = is_empty_in<T>;
  type.copy = [](void* to, const void* from) {
    *static_cast<T*>(to) = *static_cast<const T*>(from);
  };
  if constexpr (is_list<T> || is_maybe<T>) {
    type.kind = is_list<T> ? member_kind::list : member_kind::maybe;
    type.element = &member_type_of<typename T::value_type>;
    type.clear = [](void* member) { *static_cast<T*>(member) = T(); };
    if constexpr (is_list<T>) {
      type.count = [](const void* member) { return static_cast<const T*>(member)->size(); };
      type.at = [](const void* member, size_t i) -> const void* {
        return &(*static_cast<const T*>(member))[i];
      };
      type.add = [](void* member) -> void* { return &static_cast<T*>(member)->emplace_back(); };
    } else {
      type.count = [](const void* member) -> size_t {
        return static_cast<const T*>(member)->has_value() ? 1 : 0;
      };
      type.at = [](const void* member, size_t) -> const void* {
        return &**static_cast<const T*>(member);
      };
      type.add = [](void* member) -> void* { return &static_cast<T*>(member)->emplace(); };
    }
  } else if constexpr (has_alternatives<T>) {
    type.kind = member_kind::one_of;
    type.alternatives = &T::alternatives;
    type.number = [](const void* member) -> uint64_t {
      return static_cast<const T*>(member)->index();
    };
  } else if constexpr (has_rows<T>) {
    type.kind = member_kind::record;
    type.rows = &T::rows;
  } else if constexpr (is_changes<T>) {
    type.kind = member_kind::changes;
    type.rows = &T::rows_of_record;
    type.number = [](const void* member) { return static_cast<const T*>(member)->set_; };
    type.set_number = [](void* member, uint64_t set) {
      static_cast<T*>(member)->set_ = set;
      return true;
    };
    type.at = [](const void* member, size_t) -> const void* {
      return &static_cast<const T*>(member)->values_;
    };
    type.add = [](void* member) -> void* { return &static_cast<T*>(member)->values_; };
  } else if constexpr (std::is_same_v<T, std::string> || std::is_same_v<T, cidr> ||
                       std::is_same_v<T, json_text> || is_strong_id<T>) {
    type.kind = member_kind::text;
    type.text = text_in<T>;
    type.set_text = set_text_in<T>;
  } else {
    type.kind = std::is_same_v<T, node_id> ? member_kind::fixed : member_kind::number;
    type.number = number_in<T>;
    type.set_number = set_number_in<T>;
    if constexpr (std::is_enum_v<T>) {
      type.name = [](const void* member) {
        return names_of_enum<T>.of(*static_cast<const T*>(member));
      };
      type.set_name = [](void* member, std::string_view name) {
        const auto found = names_of_enum<T>.find(name);
        if (found) *static_cast<T*>(member) = *found;
        return found.has_value();
      };
    }
  }
  return type;
}

}  // namespace detail

}  // namespace statushive
