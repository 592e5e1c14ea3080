#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "proto/fields/field.hpp"

namespace statushive {

class record;

/// What a member consists of, as far as storing and showing it go.
enum class member_kind : uint8_t {
  text,     ///< Characters or bytes: also ids and address ranges.
  number,   ///< Also truth values, choices, durations, moments.
  fixed,    ///< A number that takes eight bytes wherever it is stored: ids of nodes.
  record,   ///< Has rows of its own.
  changes,  ///< To a record: some of its rows.
  list,
  maybe,   ///< A list of at most one.
  one_of,  ///< Of several records.
};

struct alternative;

/// One type of member, for code that learns only while it runs which members a record has. Every
/// function takes the member's address; those that the kind has no use for are null.
struct member_type {
  member_kind kind;
  field_type shown = field_type::text;  ///< What it is in JSON.
  std::span<const std::string_view> choices = {};

  bool (*is_equal)(const void* one, const void* other) = nullptr;
  bool (*is_empty)(const void* member) = nullptr;  ///< True: its absence says all.
  void (*copy)(void* to, const void* from) = nullptr;

  /// Of a text: its bytes, in `room` if they stand nowhere.
  std::string_view (*text)(const void* member, std::string& room) = nullptr;
  bool (*set_text)(void* member, std::string_view bytes) = nullptr;  ///< False: is none.

  uint64_t (*number)(const void* member) = nullptr;
  bool (*set_number)(void* member, uint64_t value) = nullptr;  ///< False: out of range, no choice.

  /// Of a choice: as clients see it.
  std::string_view (*name)(const void* member) = nullptr;
  bool (*set_name)(void* member, std::string_view name) = nullptr;  ///< False: no such choice.

  /// Of lists and what may be missing. Of changes `at` and `add` give the values, and `number` is
  /// which rows are set.
  const member_type* element = nullptr;
  size_t (*count)(const void* member) = nullptr;
  const void* (*at)(const void* member, size_t i) = nullptr;
  void* (*add)(void* member) = nullptr;
  void (*clear)(void* member) = nullptr;

  const record& (*rows)() = nullptr;  ///< Of records and changes.

  /// Of one_of, in the order of `number`, which is the index of the one that is there.
  std::span<const alternative> (*alternatives)() = nullptr;
};

/// One of several records that a member may be.
struct alternative {
  uint32_t number;        ///< In the bytes of the record that has the member.
  std::string_view name;  ///< As people see it: `create_monitor`.
  uint32_t since_level;   ///< Builds below this feature_level do not know it.
  size_t index;           ///< In the variant.
  const record& (*rows)();
  const void* (*in)(const void* variant);  ///< REQUIRES: it is the one that is there.
  void* (*make)(void* variant);            ///< Puts it there, with its defaults.
};

}  // namespace statushive
