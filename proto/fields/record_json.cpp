#include "proto/fields/record_json.hpp"

#include <cassert>

namespace statushive {
namespace {

void show_value(json_writer& to, const member_type& type, const void* member, bool is_nullable);

void show_list(json_writer& to, const member_type& type, const void* member) {
  to.open_array();
  for (size_t i = 0; i < type.count(member); ++i)
    show_value(to, *type.element, type.at(member, i), false);
  to.close_array();
}

void show_text(json_writer& to, const member_type& type, const void* member, bool is_nullable) {
  std::string room;
  const auto text = type.text(member, room);
  if (text.empty() && is_nullable) return to.null();
  if (type.shown == field_type::object) return to.literal(text.empty() ? "{}" : text);
  if (type.shown != field_type::id) return to.value(text);
  uuid_bytes id{};
  std::copy(text.begin(), text.end(), id.begin());
  to.value(format_uuid(id));
}

void show_number(json_writer& to, const member_type& type, const void* member, bool is_nullable) {
  const auto number = static_cast<int64_t>(type.number(member));
  switch (type.shown) {
    case field_type::boolean: return to.value(number != 0);
    case field_type::choice: return to.value(type.name(member));
    case field_type::time: return to.value(from_ms(number));
    default: return number == 0 && is_nullable ? to.null() : to.value(number);
  }
}

void show_value(json_writer& to, const member_type& type, const void* member, bool is_nullable) {
  switch (type.kind) {
    case member_kind::text: return show_text(to, type, member, is_nullable);
    case member_kind::number:
    case member_kind::fixed: return show_number(to, type, member, is_nullable);
    case member_kind::list: return show_list(to, type, member);
    case member_kind::maybe:
      return type.count(member) == 0 ? to.null()
                                     : show_value(to, *type.element, type.at(member, 0), false);
    case member_kind::record:
      to.open_object();
      show_members(to, type.rows(), member);
      return to.close_object();
    case member_kind::changes:
    case member_kind::one_of: assert(false && "changes and alternatives are never shown");
  }
}

bool set_value(const member_type& type, void* member, const json_value& value) {
  const auto set_empty = [&] {
    return type.text != nullptr ? type.set_text(member, {}) : type.set_number(member, 0);
  };
  switch (type.shown) {
    case field_type::text:
      return value.is_null() ? set_empty() : type.set_text(member, *value.text());
    case field_type::id: {
      if (value.is_null()) return set_empty();
      const auto id = parse_uuid(*value.text()).value();
      return type.set_text(member, {reinterpret_cast<const char*>(id.data()), id.size()});
    }
    case field_type::choice: return type.set_name(member, *value.text());
    case field_type::boolean: return type.set_number(member, *value.boolean() ? 1 : 0);
    case field_type::integer:
      return type.set_number(member, static_cast<uint64_t>(value.is_null() ? 0 : *value.integer()));
    case field_type::time:
      return type.set_number(member, static_cast<uint64_t>(to_ms(*parse_time(*value.text()))));
    case field_type::object:
      if (type.kind == member_kind::text) return type.set_text(member, value.str());
      for (const auto& [name, inner] : *value.members()) {
        for (const auto& row : type.rows().rows()) {
          if (row.about.name == name) take_member(member, row, inner);
        }
      }
      return true;
    case field_type::list: return false;
  }
  return false;
}

void take_value(const member_type& type, void* member, const json_value& value) {
  if (type.kind == member_kind::maybe) return take_value(*type.element, type.add(member), value);
  if (type.kind == member_kind::list) {
    type.clear(member);
    for (const auto& element : *value.elements())
      take_value(*type.element, type.add(member), element);
    return;
  }
  [[maybe_unused]] const bool is_set = set_value(type, member, value);
  assert(is_set);
}

}  // namespace

void show_members(json_writer& to, const record& about, const void* value) {
  for (const auto& row : about.rows()) {
    if (row.about.name.empty()) continue;
    if (row.about.is_sparse && row.where.type->is_equal(row.in(value), row.in(about.usual())))
      continue;
    to.key(row.about.name);
    if (row.about.is_secret && row.about.type == field_type::text) {
      to.value(hidden_secret);
      continue;
    }
    show_value(to, *row.where.type, row.in(value), row.about.is_nullable);
  }
}

void take_member(void* record, const row& about, const json_value& value) {
  take_value(*about.where.type, about.where.in(record), value);
}

}  // namespace statushive
