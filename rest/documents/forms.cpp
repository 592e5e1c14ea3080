#include "rest/documents/forms.hpp"

#include <array>

#include "proto/fields/answer_field.hpp"
#include "proto/fields/json_writer.hpp"
#include "proto/model/checks/check_types.hpp"
#include "proto/model/checks/reasons.hpp"
#include "rest/documents/catalogue.hpp"
#include "rest/documents/outline.hpp"

namespace statushive::rest {
namespace {

const char* type_name(field_type type) {
  return std::array{"text", "integer", "boolean", "choice", "id", "time", "object", "list"}.at(
      static_cast<size_t>(type));
}

void add_if_json(json_writer& to, std::string_view name, std::string_view text) {
  if (!parse_json(text)) return;
  to.key(name);
  to.literal(text);
}

void add_check_types(json_writer& to, const field& about) {
  std::vector<std::string_view> having;
  for (const auto type : choice_names<monitor_type>) {
    if (has_field(*enum_named<monitor_type>(type), about.name)) having.push_back(type);
  }
  if (having.size() == choice_names<monitor_type>.size()) return;
  to.key("check_types");
  show_plain(to, having, false);
}

void add_form(json_writer& to, const std::vector<field>& fields, body_purpose purpose,
              translator& words) {
  to.open_array();
  for (const auto& one : fields) {
    if (!is_settable(one, purpose)) continue;
    const bool is_list = one.type == field_type::list;
    to.open_object();
    to.member("name", one.name);
    to.member("type", type_name(is_list ? one.element : one.type));
    to.member("help", words(one.meaning));
    if (is_list) to.member("list", true);
    if (one.use == field_use::required && purpose == body_purpose::creation)
      to.member("required", true);
    if (one.is_nullable) to.member("nullable", true);
    if (one.is_secret) to.member("secret", true);
    if (one.form == text_form::lines) to.member("lines", true);
    if (one.form == text_form::exact) to.member("exact", true);
    to.member("low", one.low);
    to.member("high", one.high);
    add_if_json(to, "default", one.fallback);
    if (one.is_sparse) to.member("rare", true);
    add_check_types(to, one);
    if (!one.choices.empty()) {
      to.key("choices");
      show_plain(to, one.choices, false);
    }
    if (has_members(one)) {
      to.key("members");
      add_form(to, one.members(), body_purpose::creation, words);
    }
    to.close_object();
  }
  to.close_array();
}

}  // namespace

std::string forms_json(std::span<const route_description> routes, page_language in) {
  translator words(in == page_language::french ? language::french : language::english);
  json_writer to;
  to.open_object();
  for (const auto& one : routes) {
    if (one.is_for_visitors || one.bodies.size() != 1) continue;
    to.key(std::string(http::name_of(one.method)) + ' ' + one.pattern);
    add_form(to, one.bodies.front().fields, one.bodies.front().purpose, words);
  }
  to.key("sentences");
  to.open_array();
  for (const auto& one : reason_sentences()) {
    if (in == page_language::french)
      show_plain(to, std::array{one.text.english, one.text.french}, false);
  }
  to.close_array();
  to.close_object();
  return std::move(to).take();
}

}  // namespace statushive::rest
