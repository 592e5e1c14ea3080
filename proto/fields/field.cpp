#include "proto/fields/field.hpp"

#include <algorithm>
#include <limits>
#include <optional>
#include <set>

#include "proto/fields/meant.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive {
namespace {

/// The reasons under which the mistakes of one kind of input are reported.
struct input_kind {
  std::string_view noun;
  std::string_view unknown;
  std::string_view missing;
  std::string_view invalid;
};
constexpr input_kind body_input{"field", "unknown_field", "missing_field", "invalid_field"};
constexpr input_kind query_input{"parameter", "unknown_parameter", "missing_parameter",
                                 "invalid_parameter"};

error refusal(std::string_view reason, std::string_view name, std::string what_is_wrong) {
  return error(errc::invalid_argument, std::string(reason), std::move(what_is_wrong))
      .at(std::string(name));
}

int64_t characters(std::string_view text) {
  return static_cast<int64_t>(utf8_characters(text));
}

std::string listing(std::span<const std::string_view> choices) {
  std::string text;
  for (size_t i = 0; i < choices.size(); ++i) {
    if (i > 0) text += i + 1 == choices.size() ? " or " : ", ";
    text += '"' + std::string(choices[i]) + '"';
  }
  return text;
}

std::string range(const field& about) {
  return std::to_string(about.low) + " to " + std::to_string(about.high);
}

bool is_in_range(const field& about, int64_t value) {
  return value >= about.low && value <= about.high;
}

/// Of a value that is no list and not null: as it was meant, nothing if it is not acceptable.
std::optional<json_value> accepted(const field& about, const json_value& given) {
  auto value = meant_value(about, given);
  if (!value) return {};
  if (about.type == field_type::text && !is_in_range(about, characters(*value->text()))) return {};
  if (about.type == field_type::integer && !is_in_range(about, *value->integer())) return {};
  return value;
}

/// What an element of the list must be.
field element_of(const field& list) {
  const bool is_bounded = list.element_high > 0;
  return {.name = list.name,
          .type = list.element,
          .form = list.form,
          .use = list.use,
          .is_secret = list.is_secret,
          .low = is_bounded ? list.element_low : std::numeric_limits<int64_t>::min(),
          .high = is_bounded ? list.element_high : std::numeric_limits<int64_t>::max(),
          .choices = list.choices,
          .members = list.members};
}

/// Whether the list is a set: what its elements name makes no sense twice.
bool is_set(const field& list) {
  return list.element == field_type::choice || list.element == field_type::id;
}

std::string given_value(const field& about, const json_value& value) {
  if (about.is_secret && !value.is_null()) return "is not acceptable";
  const auto* text = value.text();
  if (about.type == field_type::text && text != nullptr) {
    return "has " + std::to_string(characters(meant_text(about, *text))) + " characters";
  }
  return "is " + value.summary();
}

error unacceptable(const input_kind& input, const field& about, std::string_view path,
                   const std::string& given) {
  return refusal(input.invalid, path,
                 std::string(path) + ' ' + given + ", allowed is " + accepted_values(about));
}

result<json_value> check_object(const input_kind& input, std::span<const field> fields,
                                const json_value::object& given, body_purpose purpose,
                                const std::string& place);

result<json_value> check_elements(const input_kind& input, const field& list, std::string_view path,
                                  const json_value::array& given) {
  const auto about = element_of(list);
  const auto members = about.members == nullptr ? std::vector<field>() : about.members();
  json_value::array elements;
  std::set<std::string> seen;
  for (size_t i = 0; i < given.size(); ++i) {
    const auto at = std::string(path) + '[' + std::to_string(i) + ']';
    if (!members.empty() && given[i].members() != nullptr) {
      auto checked =
          check_object(input, members, *given[i].members(), body_purpose::creation, at + '.');
      if (!checked) return checked;
      elements.push_back(*std::move(checked));
      continue;
    }
    auto value = accepted(about, given[i]);
    if (!value) return unacceptable(input, about, at, given_value(about, given[i]));
    if (is_set(list) && !seen.insert(*value->text()).second) {
      return refusal(input.invalid, at,
                     at + ' ' + given_value(about, given[i]) + " again, allowed is each once");
    }
    elements.push_back(*std::move(value));
  }
  return json_value(std::move(elements));
}

result<json_value> check_list(const input_kind& input, const field& about, std::string_view path,
                              const json_value& value) {
  const auto* elements = value.elements();
  if (elements == nullptr) return unacceptable(input, about, path, given_value(about, value));
  const auto count = static_cast<int64_t>(elements->size());
  if (!is_in_range(about, count)) {
    return unacceptable(input, about, path, "has " + std::to_string(count) + " elements");
  }
  return check_elements(input, about, path, *elements);
}

result<json_value> check_value(const input_kind& input, const field& about, std::string_view path,
                               const json_value& given) {
  const bool is_empty =
      given.text() != nullptr && !about.is_secret && trimmed(*given.text()).empty();
  if (about.is_nullable && (given.is_null() || is_empty)) return json_value();
  if (about.type == field_type::list) return check_list(input, about, path, given);
  if (auto value = accepted(about, given)) return *std::move(value);
  return unacceptable(input, about, path, given_value(about, given));
}

const field* find_field(std::span<const field> fields, std::string_view name) {
  const auto found = std::find_if(fields.begin(), fields.end(),
                                  [&](const field& about) { return about.name == name; });
  return found == fields.end() ? nullptr : &*found;
}

/// `place` goes before the names of fields: `groups[1].`, or nothing for the body's own.
error unknown(const input_kind& input, std::span<const field> fields, const std::string& name,
              body_purpose purpose, const std::string& place) {
  std::string known;
  for (const auto& about : fields) {
    if (!is_settable(about, purpose)) continue;
    known += (known.empty() ? "" : ", ") + std::string(about.name);
  }
  return refusal(
             input.unknown, place + name,
             "there is no " + std::string(input.noun) + ' ' + json_value(place + name).summary())
      .hinting(known.empty() ? "none is taken here" : "known here: " + known);
}

result<void> check_missing(const input_kind& input, std::span<const field> fields,
                           const json_value::object& given, const std::string& place) {
  for (const auto& about : fields) {
    if (about.use != field_use::required) continue;
    const bool is_there = std::any_of(
        given.begin(), given.end(), [&](const auto& member) { return member.first == about.name; });
    if (is_there) continue;
    const auto path = place + std::string(about.name);
    return refusal(input.missing, path, path + " is missing, needed is " + accepted_values(about));
  }
  return {};
}

result<void> check_use(const field& about, body_purpose purpose, const std::string& path) {
  if (is_settable(about, purpose)) return {};
  const auto why =
      about.use == field_use::creation_only ? " cannot be changed, only a creation sets it"
      : about.use == field_use::change_only ? " cannot be set by a creation, only a change sets it"
                                            : " cannot be set, it is read-only";
  return refusal("read_only_field", path, path + why);
}

result<json_value> check_object(const input_kind& input, std::span<const field> fields,
                                const json_value::object& given, body_purpose purpose,
                                const std::string& place) {
  json_value::object members;
  for (const auto& [name, value] : given) {
    const auto* about = find_field(fields, name);
    if (about == nullptr) return unknown(input, fields, name, purpose, place);
    const auto path = place + name;
    if (auto allowed = check_use(*about, purpose, path); !allowed) return allowed.failure();
    const bool is_default = value.is_null() && !about->is_nullable &&
                            purpose == body_purpose::creation && about->use != field_use::required;
    if (is_default) continue;
    auto checked = check_value(input, *about, path, value);
    if (!checked) return checked;
    members.emplace_back(name, *std::move(checked));
  }
  if (purpose == body_purpose::creation) {
    if (auto checked = check_missing(input, fields, members, place); !checked) {
      return checked.failure();
    }
  }
  return json_value(std::move(members));
}

/// Of the elements of lists it is not.
bool is_bounded(const field& about) {
  return about.high < std::numeric_limits<int64_t>::max();
}

std::string accepted_list(const field& about) {
  if (about.high == 0) return "an array";
  const auto elements = element_of(about);
  std::string text = "an array of " + range(about) + (about.high == 1 ? " element" : " elements");
  if (about.element == field_type::object) return text;
  text += ", each " + accepted_values(elements);
  return is_set(about) ? text + ", none of them twice" : text;
}

}  // namespace

std::string accepted_values(const field& about) {
  const auto values = [&]() -> std::string {
    switch (about.type) {
      case field_type::text:
        return is_bounded(about) ? "text of " + range(about) + " characters" : "text";
      case field_type::integer:
        return is_bounded(about) ? "a whole number from " + range(about) : "a whole number";
      case field_type::boolean: return "true or false";
      case field_type::choice: return listing(about.choices);
      case field_type::id: return "a UUID";
      case field_type::time: return "a time such as 2026-11-23T08:30:00.000Z";
      case field_type::object: return "an object";
      case field_type::list: return accepted_list(about);
    }
    return {};
  }();
  return about.is_nullable ? values + ", or null" : values;
}

result<json_value> check_body(std::span<const field> fields, const json_value& body,
                              body_purpose purpose) {
  const auto* members = body.members();
  if (members == nullptr) {
    return error(errc::invalid_argument, "invalid_json",
                 "the body is " + body.summary() + ", allowed is a JSON object");
  }
  return check_object(body_input, fields, *members, purpose, {});
}

bool is_settable(const field& about, body_purpose purpose) {
  switch (about.use) {
    case field_use::read_only: return false;
    case field_use::optional:
    case field_use::required: return true;
    case field_use::creation_only: return purpose == body_purpose::creation;
    case field_use::change_only: return purpose == body_purpose::change;
  }
  return false;
}

result<json_value> parse_query(std::span<const field> parameters,
                               const std::vector<std::pair<std::string, std::string>>& given) {
  json_value::object query;
  for (const auto& [name, text] : given) {
    const auto* about = find_field(parameters, name);
    if (about == nullptr) {
      return unknown(query_input, parameters, name, body_purpose::creation, {});
    }
    const bool is_repeated = std::any_of(query.begin(), query.end(),
                                         [&](const auto& member) { return member.first == name; });
    if (is_repeated) return refusal(query_input.invalid, name, name + " is given twice");
    if (!is_utf8(text)) return refusal(query_input.invalid, name, name + " is not UTF-8");
    auto value = check_value(query_input, *about, name, json_value(text));
    if (!value) return value;
    query.emplace_back(name, *std::move(value));
  }
  if (auto checked = check_missing(query_input, parameters, query, {}); !checked) {
    return checked.failure();
  }
  return json_value(std::move(query));
}

}  // namespace statushive
