#include "cluster/ctl/nouns/field_options.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>

#include <boost/json.hpp>
#include <CLI/App.hpp>

#include "cluster/ctl/json_answer.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::ctl {
namespace {

namespace json = boost::json;

std::string with_case(std::string_view name, char space, int (*change)(int)) {
  std::string text;
  for (const char c : name)
    text += c == '_' ? space : static_cast<char>(change(c));
  return text;
}

/// `shop,berlin`; nothing gives none.
json::array listed(std::string_view text) {
  json::array parts;
  while (!text.empty()) {
    const auto end = std::min(text.find(','), text.size());
    if (end > 0) parts.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return parts;
}

/// Line ends are hard to type into an argument. Other backslashes stay.
std::string unescaped(std::string_view text) {
  constexpr std::string_view letters = "rnt\\";
  constexpr std::string_view meant = "\r\n\t\\";
  std::string bytes;
  while (!text.empty()) {
    const auto which = text.size() > 1 && text[0] == '\\' ? letters.find(text[1]) : letters.npos;
    bytes += which == letters.npos ? text[0] : meant[which];
    text.remove_prefix(which == letters.npos ? 1 : 2);
  }
  return bytes;
}

json::value typed_value(const field& about, const std::string& text) {
  if (about.element == field_type::object) {
    json::error_code failed;
    auto objects = json::parse(text, failed);
    return failed ? json::value(text) : objects;
  }
  if (about.type == field_type::list) return listed(text);
  if (about.type == field_type::boolean) return text == "true";
  if (about.is_nullable && text.empty()) return nullptr;
  int64_t number = 0;
  const auto* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, number);
  if (about.type == field_type::integer && read.ec == std::errc() && read.ptr == end) return number;
  return json::string(about.form == text_form::exact ? unescaped(text) : text);
}

/// `--set NAME=VALUE`, for an object whose members only the server knows.
void add_members(CLI::App& to, const field& about, const std::shared_ptr<json::object>& body) {
  const auto take = [body, &about](const std::vector<std::string>& pairs) {
    auto& members = (*body)[about.name].emplace_object();
    for (const auto& pair : pairs) {
      const auto mark = pair.find('=');
      if (mark == pair.npos) throw CLI::ValidationError("--set", "takes NAME=VALUE");
      members[folded_name(pair.substr(0, mark))] = pair.substr(mark + 1);
    }
  };
  to.add_option_function<std::vector<std::string>>(
        "--set", take,
        meaning_of(about.meaning) +
            "; repeatable. The value - is asked for, an empty one removes it")
      ->type_name("NAME=VALUE")
      ->allow_extra_args(false);
}

/// `--channel` for `channel_ids`, `--page` for `status_page_id`: so names are taken, too.
void add_references(CLI::App& to, const field& about, const std::shared_ptr<json::object>& body) {
  const auto thing = about.name.substr(0, about.name.rfind('_'));
  const bool is_list = about.type == field_type::list;
  const auto take = [body, &about, is_list](const std::vector<std::string>& ids) {
    (*body)[about.name] = typed_value(about, is_list ? joined(ids, ",") : ids.back());
  };
  to.add_option_function<std::vector<std::string>>(
        "--" + std::string(thing.substr(thing.rfind('_') + 1)), take,
        meaning_of(about.meaning) + (is_list ? "; repeatable" : ""))
      ->type_name("ID")
      ->allow_extra_args(false);
}

/// In place of `-`: a line, or all of the input for a field of several.
result<void> read_secret(const console& io, const field& about, json::value& into) {
  if (into != "-") return {};
  if (about.form == text_form::lines && !io.is_interactive) {
    std::string text(static_cast<size_t>(about.high) + 1, '\0');
    text.resize(static_cast<size_t>(io.in.read(text.data(), std::ssize(text)).gcount()));
    if (!is_utf8(text)) return invalid_field(std::string(about.name), "is no text in UTF-8");
    into = trimmed(text);
    return {};
  }
  const auto line =
      io.is_interactive ? io.ask_hidden(std::string(about.name) + ": ") : read_line(io.in, 8192);
  if (!line) return line.failure();
  into = *line;
  return {};
}

}  // namespace

std::vector<const field*> named_fields(const record& of, std::span<const std::string_view> but) {
  std::vector<const field*> fields;
  for (const auto& one : of.rows()) {
    const auto name = one.about.name;
    if (!name.empty() && std::ranges::count(but, name) == 0) fields.push_back(&one.about);
  }
  return fields;
}

std::shared_ptr<json::object> add_fields(CLI::App& to, const std::vector<const field*>& fields,
                                         body_purpose purpose, choice_judge judge) {
  auto body = std::make_shared<json::object>();
  for (const auto* about : fields) {
    if (!is_settable(*about, purpose)) continue;
    const bool is_reference = about->type == field_type::id || about->element == field_type::id;
    if (is_reference || about->type == field_type::object) {
      (is_reference ? add_references : add_members)(to, *about, body);
      continue;
    }
    const bool is_argument = purpose == body_purpose::creation && about->use == field_use::required;
    auto* option = to.add_option_function<std::string>(
        is_argument ? with_case(about->name, '_', std::toupper)
                    : "--" + with_case(about->name, '-', std::tolower),
        [body, about](const std::string& text) {
          (*body)[about->name] = typed_value(*about, text);
        },
        meaning_of(about->meaning) + (about->is_secret ? "; - reads it from the input" : "") +
            (about->form == text_form::exact ? R"(; knows \r \n \t \\)" : ""));
    option->required(is_argument)->type_name(about->type == field_type::list ? "TEXT,..." : "TEXT");
    if (about->element == field_type::object) option->type_name("JSON");
    if (about->type == field_type::integer)
      option->type_name("NUMBER")->check(CLI::Number.description(""));
    if (about->type == field_type::boolean) expect_one_of(*option, {"true", "false"});
    if (about->type != field_type::choice) continue;
    const std::vector<std::string> choices(about->choices.begin(), about->choices.end());
    if (judge == choice_judge::command_line) {
      expect_one_of(*option, choices);
    } else {
      option->type_name(header_of(*about))
          ->description(option->get_description() + ": " + joined(choices));
    }
  }
  return body;
}

result<void> read_secrets(const console& io, json::object& body,
                          const std::vector<const field*>& fields) {
  for (auto& member : body) {
    if (!member.value().is_object()) continue;
    for (auto& one : member.value().get_object()) {
      if (auto read = read_secret(io, {.name = one.key()}, one.value()); !read) return read;
    }
  }
  for (const auto* about : fields) {
    if (!about->is_secret || !body.contains(about->name)) continue;
    if (auto read = read_secret(io, *about, body[about->name]); !read) return read;
  }
  return {};
}

std::string label_of(const field& about) {
  return with_case(about.name, ' ', std::tolower);
}

std::string header_of(const field& about) {
  return with_case(about.name, ' ', std::toupper);
}

std::string meaning_of(const translation& text) {
  auto sentence = text.english.substr(0, text.english.find(';'));
  if (sentence.ends_with('.')) sentence.remove_suffix(1);
  return std::string(sentence);
}

std::string shown_value(const json::object& from, const field& about) {
  const auto* value = from.if_contains(about.name);
  if (value == nullptr || value->is_null()) return {};
  if (value->is_string() && about.form != text_form::exact) return text_of(from, about.name);
  if (!value->is_array()) return json::serialize(*value);
  std::vector<std::string> parts;
  for (const auto& one : value->get_array())
    parts.push_back(one.is_string() ? std::string(one.get_string()) : json::serialize(one));
  return joined(parts);
}

}  // namespace statushive::ctl
