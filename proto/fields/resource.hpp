#pragma once

#include <cassert>
#include <functional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "proto/fields/field.hpp"
#include "proto/fields/record_json.hpp"

namespace statushive {

/// Where a description has no such side: a body that is never shown, an answer that is never taken.
struct nothing {};

/// One field, described, with how it is shown from a `Shown` and how a checked value is taken into
/// a `Taken`.
template <class Shown, class Taken>
struct resource_field {
  field about;
  void (*show)(json_writer& to, const Shown& from) = nullptr;    ///< Null: never shown.
  void (*take)(Taken& into, const json_value& value) = nullptr;  ///< Null: read-only.

  /// In place of all that: the named members of a record, as its rows have them (members_of).
  const record& (*rows)() = nullptr;
  const void* (*part)(const Shown& from) = nullptr;  ///< The record in what is shown.
  void (*take_row)(Taken& into, const row& about, const json_value& value) = nullptr;
};

/// The members of the record that `Part` gives of what is shown; `Into` gives the changes of what
/// is taken. Member pointers or functions.
template <class Shown, class Taken, auto Part, auto Into>
[[nodiscard]] constexpr resource_field<Shown, Taken> members_of() {
  using record_type = std::remove_cvref_t<std::invoke_result_t<decltype(Part), const Shown&>>;
  resource_field<Shown, Taken> fields;
  fields.rows = &record_type::rows;
  fields.part = [](const Shown& from) -> const void* { return &std::invoke(Part, from); };
  fields.take_row = [](Taken& into, const row& about, const json_value& value) {
    std::invoke(Into, into).take(about, value);
  };
  return fields;
}

/// All fields of one resource, body or query, in the order of answers. A view of a constant table,
/// which is the only place that names the fields: what a request may hold, what an answer shows and
/// what documents say cannot differ.
template <class Shown, class Taken = nothing>
class resource {
 public:
  using entry = resource_field<Shown, Taken>;

  explicit constexpr resource(std::span<const entry> entries) : entries_(entries) {}

  /// Writes one object.
  void show(json_writer& to, const Shown& from) const {
    to.open_object();
    for (const auto& one : entries_) {
      if (one.rows != nullptr) show_members(to, one.rows(), one.part(from));
      if (one.show == nullptr) continue;
      to.key(one.about.name);
      one.show(to, from);
    }
    to.close_object();
  }

  /// REQUIRES: `checked` passed check_body or came from parse_query, with this resource's fields.
  [[nodiscard]] Taken take(const json_value& checked) const {
    Taken taken{};
    assert(checked.members() != nullptr);
    for (const auto& [name, value] : *checked.members())
      take_field(taken, name, value);
    return taken;
  }

  /// All of them, for bodies and queries.
  [[nodiscard]] std::vector<field> fields() const {
    std::vector<field> all;
    for (const auto& one : entries_)
      add_fields(all, one);
    return all;
  }

  /// Those of an answer: without what only bodies hold, such as a password.
  [[nodiscard]] std::vector<field> shown_fields() const {
    std::vector<field> shown;
    for (const auto& one : entries_) {
      if (one.show != nullptr || one.rows != nullptr) add_fields(shown, one);
    }
    return shown;
  }

 private:
  static void add_fields(std::vector<field>& to, const entry& one) {
    if (one.rows == nullptr) return to.push_back(one.about);
    for (const auto& row : one.rows().rows()) {
      if (!row.about.name.empty()) to.push_back(row.about);
    }
  }

  void take_field(Taken& into, std::string_view name, const json_value& value) const {
    for (const auto& one : entries_) {
      if (one.rows == nullptr) {
        if (one.about.name != name) continue;
        assert(one.take != nullptr);
        return one.take(into, value);
      }
      for (const auto& row : one.rows().rows()) {
        if (row.about.name == name) return one.take_row(into, row, value);
      }
    }
    assert(false && "a field without a row");
  }

  std::span<const entry> entries_;
};

/// The object that `what` shows of `from`, as JSON.
template <class Shown, class Taken>
[[nodiscard]] std::string render(const resource<Shown, Taken>& what, const Shown& from) {
  json_writer writer;
  what.show(writer, from);
  return std::move(writer).take();
}

}  // namespace statushive
