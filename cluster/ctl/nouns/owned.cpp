#include <algorithm>
#include <cctype>
#include <charconv>
#include <memory>

#include <boost/json.hpp>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/resource_verbs.hpp"
#include "cluster/ctl/table.hpp"
#include "proto/model/owned_specs.hpp"

namespace statushive::ctl {
namespace {

namespace json = boost::json;

/// A kind of owned resource, whose verbs follow from what is known of it.
struct owned_noun {
  const owned_kind& words;
  const record& fields;

  [[nodiscard]] resource_kind kind() const {
    return {words.noun, words.collection, words.one, "name"};
  }
  /// `incident-template`
  [[nodiscard]] std::string command() const {
    std::string name(words.noun);
    std::replace(name.begin(), name.end(), ' ', '-');
    return name;
  }
};

std::string with_case(std::string_view name, char space, int (*change)(int)) {
  std::string text;
  for (const char c : name)
    text += c == '_' ? space : static_cast<char>(change(c));
  return text;
}

std::string header_of(const field& about) {
  return with_case(about.name, ' ', std::toupper);
}

/// What the documents say of it, as help does: without the full stop.
std::string meaning_of(const translation& text) {
  auto sentence = text.english;
  if (sentence.ends_with('.')) sentence.remove_suffix(1);
  return std::string(sentence);
}

// Showing.

std::string shown_value(const json::object& from, const field& about) {
  const auto* value = from.if_contains(about.name);
  if (value == nullptr || value->is_null()) return {};
  if (value->is_string()) return text_of(from, about.name);
  if (!value->is_array()) return json::serialize(*value);
  std::vector<std::string> parts;
  for (const auto& one : value->get_array())
    parts.push_back(one.is_string() ? std::string(one.get_string()) : json::serialize(one));
  return joined(parts);
}

/// Columns for what is short: texts of several lines are left to `show`.
std::string render_list(const owned_noun& noun, const json::object& answer) {
  std::vector<const field*> columns;
  std::vector<table::column> headers = {{"ID"}};
  for (const auto& row : noun.fields.rows()) {
    if (row.about.name.empty() || row.about.form == text_form::lines) continue;
    columns.push_back(&row.about);
    headers.push_back({header_of(row.about)});
  }
  table listed(std::move(headers));
  for (const auto* one : objects_of(answer, noun.words.many)) {
    std::vector<std::string> cells = {text_of(*one, "id")};
    for (const auto* column : columns)
      cells.push_back(shown_value(*one, *column));
    listed.add(std::move(cells));
  }
  return listed.str();
}

std::string render_details(const owned_noun& noun, const json::object& answer) {
  const auto& shown = object_of(answer, noun.words.one);
  std::vector<std::pair<std::string, std::string>> lines = {{"id", text_of(shown, "id")}};
  for (const auto& row : noun.fields.rows()) {
    if (row.about.name.empty()) continue;
    lines.emplace_back(with_case(row.about.name, ' ', std::tolower), shown_value(shown, row.about));
  }
  lines.emplace_back("created", text_of(shown, "created_at"));
  lines.emplace_back("updated", text_of(shown, "updated_at"));
  return property_lines(lines);
}

// Setting.

/// What the command line gave, by field; the server judges the values.
using given_values = std::vector<std::pair<const field*, std::vector<std::string>>>;

json::value value_of(const field& about, const std::vector<std::string>& texts) {
  if (about.type == field_type::list) {
    return texts.front().empty() ? json::value(json::array()) : json::value_from(texts);
  }
  const auto& text = texts.front();
  if (about.type == field_type::boolean) return text == "true";
  int64_t number = 0;
  const auto* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, number);
  if (about.type == field_type::integer && read.ec == std::errc() && read.ptr == end) return number;
  return json::value_from(text);
}

json::object body_of(const given_values& given) {
  json::object body;
  for (const auto& [about, texts] : given) {
    if (!texts.empty()) body[about->name] = value_of(*about, texts);
  }
  return body;
}

/// An argument or flag for each field that may be set: at a creation, what is required is an
/// argument.
std::shared_ptr<given_values> add_fields(CLI::App& to, const record& fields, body_purpose purpose) {
  auto given = std::make_shared<given_values>();
  given->reserve(fields.rows().size());  // The options point into it.
  for (const auto& row : fields.rows()) {
    const auto& about = row.about;
    if (about.name.empty() || !is_settable(about, purpose)) continue;
    const bool is_argument =
        purpose == body_purpose::creation && about.use == field_use::required;
    auto& values = given->emplace_back(&about, std::vector<std::string>()).second;
    auto* option = to.add_option(
        is_argument ? header_of(about) : "--" + with_case(about.name, '-', std::tolower), values,
        meaning_of(about.meaning));
    option->required(is_argument)->type_name("TEXT");
    if (about.type == field_type::integer) option->type_name("NUMBER");
    if (about.type == field_type::boolean) expect_one_of(*option, {"true", "false"});
    if (about.type == field_type::choice) {
      expect_one_of(*option, {about.choices.begin(), about.choices.end()});
    }
    option->expected(1);
    if (about.type == field_type::list) option->delimiter(',')->expected(1, -1)->allow_extra_args(false);
  }
  return given;
}

void add_list(CLI::App& to, const choose_verb& choose, const owned_noun& noun) {
  auto* list = add_verb(to, "list", meaning_of(noun.words.lists));
  const auto page = std::make_shared<list_page>();
  add_paging(*list, *page);
  list->callback([=] {
    choose([=](context& with) -> result<void> {
      with.doing = "list " + std::string(noun.words.noun) + 's';
      const auto answer =
          with.api.call("GET", std::string(noun.words.collection) + '?' + page->query());
      if (!answer) return answer.failure();
      return print_page(with, *answer, noun.words.many, [&](const json::object& shown) {
        return render_list(noun, shown);
      });
    });
  });
}

void add_noun_of(CLI::App& to, const choose_verb& choose, const owned_noun& noun) {
  const auto kind = noun.kind();
  const auto details = [noun](const json::object& answer) { return render_details(noun, answer); };
  auto* added = to.add_subcommand(noun.command(), meaning_of(noun.words.group));
  added->require_subcommand(1);
  add_list(*added, choose, noun);
  add_show(*added, choose, kind, meaning_of(noun.words.shows), details);

  auto* create = add_verb(*added, "create", meaning_of(noun.words.creates));
  const auto created = add_fields(*create, noun.fields, body_purpose::creation);
  create->callback([=] {
    choose([=](context& with) { return create_one(with, kind, body_of(*created), details); });
  });

  auto* update = add_verb(*added, "update", meaning_of(noun.words.updates),
                          "What is not given stays as it is.");
  const auto id = add_id(*update, "Which " + std::string(noun.words.noun));
  const auto changed = add_fields(*update, noun.fields, body_purpose::change);
  update->callback([=] {
    choose([=](context& with) { return update_one(with, kind, *id, body_of(*changed), details); });
  });
  add_delete(*added, choose, kind, meaning_of(noun.words.deletes));
}

}  // namespace

void add_owned_nouns(CLI::App& to, const choose_verb& choose) {
  owned_specs::each([&]<class Spec>() {
    add_noun_of(to, choose, {Spec::kind(), Spec::rows()});
  });
}

}  // namespace statushive::ctl
