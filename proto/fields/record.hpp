#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "proto/fields/json_writer.hpp"
#include "proto/fields/member_type_of.hpp"

namespace statushive {

/// How a member of a record stands in its bytes, which are those of a protobuf message.
enum class storing : uint8_t {
  plainly,         ///< Unless it is zero or empty, which is what its absence means.
  with_default,    ///< The same, but absence means the record's default: older records lack it.
  unless_default,  ///< Only where it differs from the record's default.
};

/// Where a member is in a record of one type.
struct member_place {
  const member_type* type = nullptr;
  void* (*in)(void* record) = nullptr;
};

namespace detail {
template <class T, class Member>
T record_of(Member T::*);
template <class T, class Member>
Member member_of(Member T::*);
}  // namespace detail

/// `at<&monitor_spec::name>`
template <auto Member>
inline constexpr member_place at{
    &member_type_of<decltype(detail::member_of(Member))>, [](void* of) -> void* {
      return &(static_cast<decltype(detail::record_of(Member))*>(of)->*Member);
    }};

/// What is unusual about a member.
struct row_options {
  storing how = storing::plainly;
  uint32_t since_level = 1;  ///< Builds below this feature_level cannot read it.
};

/// All that is known of one member of a record. Stored bytes, changes, checks, JSON in both
/// directions, documents and the command line follow from it.
struct row {
  uint32_t number = 0;  ///< In the record's bytes; never one that another member had.
  member_place where = {};
  field about = {};  ///< Without a name: never shown. Type and choices follow from the member.
  row_options options = {};

  [[nodiscard]] const void* in(const void* record) const {
    return where.in(const_cast<void*>(record));
  }
  /// False: bytes without the member say the same.
  [[nodiscard, gnu::always_inline]] bool is_telling(const void* record, const void* usual) const {
    return options.how == storing::unless_default ? !where.type->is_equal(in(record), in(usual))
                                                  : !where.type->is_empty(in(record));
  }
};

/// What errors call a record: `"monitor"` as a template's argument.
template <size_t N>
struct record_name {
  char text[N]{};
  consteval record_name(const char (&name)[N]) { std::copy(name, name + N, text); }
};

namespace detail {

/// Rows as they were written, with what follows from their members, and their order on disk.
template <size_t N>
struct completed_rows {
  std::array<row, N> rows{};
  std::array<uint8_t, N> by_number{};  ///< Indices into `rows`.

  consteval explicit completed_rows(const auto& given) {
    std::copy(std::begin(given), std::end(given), rows.begin());
    for (size_t i = 0; i < N; ++i) {
      by_number[i] = static_cast<uint8_t>(i);
      auto& about = rows[i].about;
      const auto& type = *rows[i].where.type;
      about.type = type.shown;
      about.choices = type.choices;
      if (type.shown == field_type::list) about.element = type.element->shown;
    }
    std::sort(by_number.begin(), by_number.end(),
              [&](uint8_t a, uint8_t b) { return rows[a].number < rows[b].number; });
    for (size_t i = 1; i < N; ++i) {
      if (rows[by_number[i - 1]].number == rows[by_number[i]].number) throw "two rows of a number";
    }
  }
};

template <const auto& Rows>
inline constexpr completed_rows<std::size(Rows)> table_of_rows(Rows);

template <auto... Members>
inline constexpr auto numbered_rows = [] {
  std::array<row, sizeof...(Members)> rows{row{0, at<Members>}...};
  for (uint32_t i = 0; i < rows.size(); ++i)
    rows[i].number = i + 1;
  return rows;
}();

template <class T, class Member>
T record_with(Member T::*, auto...);

}  // namespace detail

/// A struct as a table of its members: a view of constants. A struct is a record when it has
/// `static const record& rows()`.
class record {
 public:
  /// Of the struct `T`, with the constant `Rows` in the order in which answers show them:
  /// `record::of<monitor_spec, spec_rows, "monitor">()`.
  template <class T, const auto& Rows, record_name Name>
  [[nodiscard]] static const record& of() {
    static_assert(std::size(Rows) <= 64, "a set of rows is one number");
    constexpr auto& table = detail::table_of_rows<Rows>;
    static constexpr record all(Name.text, table.rows, table.by_number, usual_of<T>, is_sound_of<T>,
                                telling_of<T, table>);
    return all;
  }

  /// Of a struct whose members are only stored, under the numbers 1, 2, ... in this order:
  /// `record::numbered<"session", &session::id, &session::user>()`. New ones go to the end.
  template <record_name Name, auto... Members>
  [[nodiscard]] static const record& numbered() {
    return of<decltype(detail::record_with(Members...)), detail::numbered_rows<Members...>, Name>();
  }

  [[nodiscard]] std::string_view name() const { return name_; }
  [[nodiscard]] std::span<const row> rows() const { return rows_; }
  /// Indices of the rows as their numbers rise.
  [[nodiscard]] std::span<const uint8_t> by_number() const { return by_number_; }
  /// A record with every member at its default.
  [[nodiscard]] const void* usual() const { return usual_(); }
  /// What the struct's own `bool is_sound() const` says, if it has one: records for which it is
  /// false do not decode.
  [[nodiscard]] bool is_sound(const void* value) const { return is_sound_(value); }
  /// Bit i: whether the row by_number()[i] is_telling. Most rows of a large record are not.
  [[nodiscard]] uint64_t telling(const void* value) const { return telling_(value); }

 private:
  /// Row by row at compile time, so that the optimiser makes a comparison of each.
  template <class T, const auto& Table>
  static uint64_t telling_of(const void* value) {
    const auto* usual = usual_of<T>();
    return [&]<size_t... I>(std::index_sequence<I...>) {
      return ((uint64_t{Table.rows[Table.by_number[I]].is_telling(value, usual)} << I) | ... | 0U);
    }(std::make_index_sequence<Table.rows.size()>());
  }
  template <class T>
  static const void* usual_of() {
    static const T value{};
    return &value;
  }
  template <class T>
  static bool is_sound_of([[maybe_unused]] const void* value) {
    if constexpr (requires(const T& one) { one.is_sound(); }) {
      return static_cast<const T*>(value)->is_sound();
    } else {
      return true;
    }
  }

  constexpr record(std::string_view name, std::span<const row> rows,
                   std::span<const uint8_t> by_number, const void* (*make_usual)(),
                   bool (*check)(const void*), uint64_t (*find_telling)(const void*))
      : name_(name),
        rows_(rows),
        by_number_(by_number),
        usual_(make_usual),
        is_sound_(check),
        telling_(find_telling) {}

  std::string_view name_;
  std::span<const row> rows_;
  std::span<const uint8_t> by_number_;
  const void* (*usual_)();
  bool (*is_sound_)(const void* value);
  uint64_t (*telling_)(const void* value);
};

template <class T>
concept is_record = detail::has_rows<T>;

/// The members that have names, for field::members.
template <is_record T>
[[nodiscard]] std::vector<field> fields_of() {
  std::vector<field> all;
  for (const auto& one : T::rows().rows()) {
    if (!one.about.name.empty()) all.push_back(one.about);
  }
  return all;
}

/// What to do with fields that this build does not know.
enum class unknown_fields : uint8_t {
  are_skipped,  ///< Whoever wrote them can do without us.
  are_refused,  ///< Whoever passes them over would do something else than the others.
};

namespace detail {
[[nodiscard]] std::string encoded(const record& about, const void* value);
[[nodiscard]] result<void> decode_into(const record& about, void* value, std::string_view bytes,
                                       unknown_fields unknown);
[[nodiscard]] uint32_t level_needed(const record& about, const void* value);
[[nodiscard]] result<void> checked(const record& about, const void* value);
}  // namespace detail

/// The record's bytes, by which it is stored.
template <is_record T>
[[nodiscard]] std::string encode(const T& value) {
  return detail::encoded(T::rows(), &value);
}

/// Errors: corruption, for bytes that `encode` did not write: ids of the wrong length, numbers that
/// are out of their member's range or no value of its enum.
template <is_record T>
[[nodiscard]] result<T> decode(std::string_view bytes) {
  result<T> value(std::in_place);
  auto read = detail::decode_into(T::rows(), &*value, bytes, unknown_fields::are_skipped);
  if (!read) value = read.failure();
  return value;
}

/// The feature level of the oldest build that can read the record.
template <is_record T>
[[nodiscard]] uint32_t level_of(const T& value) {
  return detail::level_needed(T::rows(), &value);
}

/// Whether each member that has a name is in its row's range. Errors: invalid_argument at the
/// member as the API names it.
template <is_record T>
[[nodiscard]] result<void> check_ranges(const T& value) {
  return detail::checked(T::rows(), &value);
}

}  // namespace statushive
