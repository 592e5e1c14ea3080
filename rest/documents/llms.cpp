#include "rest/documents/llms.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <boost/json/serialize.hpp>

#include "rest/documents/documents.hpp"
#include "rest/documents/examples.hpp"
#include "rest/documents/field_text.hpp"
#include "rest/documents/names.hpp"
#include "rest/documents/prose.hpp"
#include "rest/documents/shared_errors.hpp"

namespace statushive::rest {
namespace {

/// In the format of llms.txt (llmstxt.org) a heading below the title begins a list of links, and
/// its parser takes every line with two `#` for one. So the text itself has none.
std::string heading(const std::string& title) {
  return "\n**" + title + "**\n";
}

void append_table(std::string& to, const std::vector<std::vector<std::string>>& rows) {
  for (size_t i = 0; i < rows.size(); ++i) {
    for (const auto& cell : rows[i])
      to += "| " + cell + ' ';
    to += "|\n";
    if (i > 0) continue;
    for (size_t column = 0; column < rows[i].size(); ++column)
      to += "|---";
    to += "|\n";
  }
}

void append(std::string& to, const prose_section& section) {
  to += heading(section.title);
  for (const auto& block : section.blocks) {
    to += '\n';
    if (!block.paragraph.empty()) to += block.paragraph + '\n';
    for (const auto& item : block.items)
      to += "- " + item + '\n';
    append_table(to, block.table);
    if (!block.code.empty()) to += "```\n" + block.code + "\n```\n";
  }
}

/// Joins neighbouring list items that say the same of different fields into one item.
std::string with_joined_fields(std::string_view text) {
  constexpr std::string_view item = "- `";
  std::string joined;
  std::string_view shared;  // What follows the name in the line before; empty unless it is an item.
  while (!text.empty()) {
    const auto line = text.substr(0, std::min(text.find('\n'), text.size() - 1) + 1);
    text.remove_prefix(line.size());
    const auto rest = line.starts_with(item) ? line.substr(line.find('`', item.size()) + 1)
                                             : std::string_view();
    if (!rest.empty() && rest == shared) {
      joined.resize(joined.size() - rest.size());
      joined.append(",").append(line.substr(1));
    } else {
      joined += line;
    }
    shared = rest;
  }
  return joined;
}

/// Writes the reference part.
class reference_writer {
 public:
  reference_writer(const outline& routes, const std::vector<route_kind>& kinds, translator& words,
                   llms_extent extent)
      : routes_(routes), kinds_(kinds), words_(words), extent_(extent) {}

  std::string take() && {
    return extent_ == llms_extent::brief ? with_joined_fields(out_) : std::move(out_);
  }

  void add(const route_group& group, std::span<const route_group> earlier) {
    out_ += heading(std::string(group.name));
    for (const auto& object : routes_.objects()) {
      if (object.group == group.name) add(object);
    }
    for (const auto& one : group.operations)
      add(one, earlier);
  }

 private:
  /// One that begins with all fields of an earlier one is only compared with it.
  void add(const named_object& object) {
    out_ += heading("Object " + object.name) + '\n';
    size_t told = 0;
    for (const auto& earlier : routes_.objects()) {
      if (&earlier == &object) break;
      if (!begins_with(object.fields, earlier.fields) || earlier.fields.size() <= told) continue;
      told = earlier.fields.size();
      out_ += "All fields of `" + earlier.name + "`, and\n";
    }
    for (size_t i = told; i < object.fields.size(); ++i) {
      add_once(object.fields[i], false);
      told_.insert(key_of(object.fields[i]));
    }
  }

  static std::string key_of(const field& about) {
    return std::string(about.name) + ' ' + std::string(about.meaning.english);
  }

  static bool begins_with(const std::vector<field>& all, const std::vector<field>& first) {
    return first.size() < all.size() &&
           std::equal(first.begin(), first.end(), all.begin(), [](const field& a, const field& b) {
             return a.name == b.name && a.meaning == b.meaning && !a.meaning.english.empty();
           });
  }

  /// A field of a body, whose type and meaning stand with its object if that has it, too.
  void add_given_field(const field& about, bool is_given) {
    if (!told_.contains(key_of(about))) return add_field(about, is_given);
    out_ += "- `" + std::string(about.name) + '`';
    if (is_given) add_need(about);
    out_ += '\n';
  }

  /// The same parameter of another route, or field of another object, needs no second explanation.
  void add_once(const field& about, bool is_given) {
    const auto from = out_.size();
    add_field(about, is_given);
    if (told_.insert(out_.substr(from)).second) return;
    out_.resize(from);
    out_ += "- `" + std::string(about.name) + "`\n";
  }

  void add_need(const field& about) {
    if (about.use == field_use::required) out_ += ", required";
    if (about.fallback == "null" || about.fallback == "[]" || about.fallback == "all of them")
      return;
    if (const auto fallback = fallback_text(about, words_); !fallback.empty()) {
      out_ += ", default " + fallback;
    }
  }

  /// A long list of choices is told once. The brief text leaves the ranges of read-only fields, and
  /// the longest lists of choices, to the full one.
  std::string told_type(const field& about) {
    constexpr size_t long_list = 12;
    constexpr size_t longest_list = 30;
    if (is_bare(about) && (about.type == field_type::integer || about.type == field_type::text))
      return plain_type(about) + (about.is_nullable ? " or `null`" : "");
    if (extent_ == llms_extent::brief && about.choices.size() > longest_list)
      return "a choice listed in the full text";
    auto text = type_text(about, routes_, words_);
    if (about.type == field_type::boolean && !about.is_nullable) return "boolean";
    constexpr std::string_view needless = "text of ";  // "1 to 200 characters" says it.
    if (text.starts_with(needless)) return text.substr(needless.size());
    if (about.choices.size() <= long_list || told_choices_.insert(text).second) return text;
    return "one of those of `" + std::string(about.name) + "` above";
  }

  void add_field(const field& about, bool is_given) {
    out_ += "- `" + std::string(about.name) + "`: " + told_type(about);
    if (is_given) add_need(about);
    if (!is_bare(about)) out_ += ". " + std::string(about.meaning.english);
    out_ += '\n';
  }

  /// Whether it stands without its meaning.
  [[nodiscard]] bool is_bare(const field& about) const {
    return extent_ == llms_extent::brief && about.use == field_use::read_only;
  }

  [[nodiscard]] bool says_no_more_than_its_shape(const field& about) {
    const auto type = type_text(about, routes_, words_);
    return about.type == field_type::boolean || type == plain_type(about) ||
           type == "list of texts";
  }

  void add(const operation& about, std::span<const route_group> earlier) {
    const auto& route = about.about;
    out_ += heading(std::string(http::name_of(route.method)) + ' ' + route.pattern) + '\n' +
            std::string(route.summary);
    // Told again where it changes.
    const auto who = describe_access(route.needs);
    if (who != told_access_) out_ += ' ' + std::string(who);
    told_access_ = who;
    out_ += '\n';
    if (!route.query.empty()) {
      out_ += "\nQuery:\n";
      for (const auto& one : route.query)
        add_once(one, true);
    }
    for (const auto& body : route.bodies)
      add(body, about);
    if (route.conditions == conditions::if_match) out_ += "\nTakes `If-Match`.\n";
    if (route.conditions == conditions::idempotency_key) out_ += "\nTakes `Idempotency-Key`.\n";
    add_answer(about);
    add_errors(about);
    if (extent_ == llms_extent::brief) return;
    for (const auto& one : examples_of(about, earlier))
      out_ += "\n```sh\n" + one.script + "\n```\n";
  }

  /// A body of fields that an earlier one listed is only compared with it.
  void add(const body_declaration& body, const operation& of) {
    out_ += body.is_optional ? "\nBody, if any" : "\nBody";
    if (!body.parameter.empty()) {
      out_ += " with `" + std::string(body.parameter) + '=' + std::string(body.value) + '`';
    }
    std::string names;
    for (const auto& one : body.fields)
      names += std::string(one.name) + ' ';
    const auto earlier = bodies_.find(names);
    if (body.purpose == body_purpose::change && earlier != bodies_.end()) {
      out_ += ": any of the fields of `" + earlier->second + "`";
      for (const auto& one : body.fields) {
        if (one.use == field_use::creation_only)
          out_ += ", without `" + std::string(one.name) + '`';
      }
      out_ += ".\n";
      for (const auto& one : body.fields) {
        if (one.use == field_use::change_only) add_field(one, false);
      }
      return;
    }
    bodies_.emplace(names, std::string(http::name_of(of.about.method)) + ' ' + of.about.pattern);
    out_ += ":\n";
    for (const auto& one : body.fields) {
      if (!is_settable(one, body.purpose)) continue;
      add_given_field(one, body.purpose == body_purpose::creation);
    }
  }

  void add_answer(const operation& about) {
    const auto& answer = about.about.answer;
    out_ += "\nAnswer " + std::to_string(answer.status);
    if (answer.content_type != "application/json") {
      out_ += ", `" + std::string(answer.content_type) + '`';
    }
    for (const auto other : answer.other_content_types)
      out_ += " or `" + std::string(other) + '`';
    if (answer.is_attachment) out_ += " with `Content-Disposition`";
    if (about.about.has_etag) out_ += " with `ETag`";
    if (answer.status == 201) out_ += " and `Location`";
    if (answer.fields.empty()) {
      out_ += ".\n";
      return;
    }
    out_ += ": `{";
    for (const auto& one : answer.fields) {
      if (out_.back() != '{') out_ += ", ";
      const auto* object = routes_.object_of(one);
      out_ += '"' + std::string(one.name) + "\": ";
      const auto shown = object == nullptr ? plain_type(one) : object->name;
      out_ += one.type == field_type::list ? '[' + shown + ", ...]" : shown;
    }
    out_ += "}`\n";
    for (const auto& one : answer.fields) {
      if (routes_.object_of(one) != nullptr || one.meaning.english.empty()) continue;
      if (is_bare(one) && says_no_more_than_its_shape(one)) continue;
      if (told_.insert(key_of(one)).second) add_field(one, false);
    }
  }

  static std::string plain_type(const field& about) {
    switch (about.type) {
      case field_type::integer: return "integer";
      case field_type::boolean:
        return about.example.empty() ? "boolean" : std::string(about.example);
      case field_type::object: return "object";
      default: return "text";
    }
  }

  void add_errors(const operation& about) {
    const auto own = own_errors(about, kinds_);
    if (own.empty()) return;
    out_ += "Errors:";
    int status = 0;
    for (const auto& one : own) {
      if (one.status != status) out_ += (status == 0 ? " " : "; ") + std::to_string(one.status);
      status = one.status;
      out_ += ' ' + std::string(one.code);
    }
    out_ += '\n';
  }

  const outline& routes_;
  const std::vector<route_kind>& kinds_;
  translator& words_;
  llms_extent extent_;
  std::map<std::string, std::string> bodies_;  ///< The route that first took these fields.
  std::set<std::string> told_;                 ///< Fields of objects, and plain ones of answers.
  std::string out_;
  std::set<std::string> told_choices_;
  std::string_view told_access_;  ///< Of the operation before.
};

}  // namespace

std::string llms_text_of(const outline& routes, std::string_view version, llms_extent extent) {
  translator words(language::english);
  std::string text = "# StatusHive API " + std::string(version) + "\n\n> " +
                     std::string(introduction_sentence()) + '\n';
  text += heading("Start") +
          (extent == llms_extent::brief ? ""
                                        : "\nThe examples run in a shell, in this order; what "
                                          "would change the cluster itself is a comment.\n") +
          "\n```sh\n" + opening_script() + "\n```\n";
  for (const auto& section : conventions(words))
    append(text, section);
  text += heading("Error codes") + '\n';
  for (const auto& one : error_codes()) {
    text += "- " + std::to_string(one.status) + " `" + std::string(one.code) +
            "`: " + std::string(one.meaning) + '\n';
  }
  const auto kinds = route_kinds(routes);
  text += "\nA route can answer the errors that it names, and those of its kinds:\n\n";
  for (const auto& kind : kinds) {
    text += "- " + std::string(kind.name) + ':';
    for (const auto& code : kind.codes)
      text += ' ' + std::string(code);
    text += '\n';
  }
  text +=
      "\nA parameter or field that stands without an explanation has it further up, fields of "
      "bodies with the object that has them, too. Who may use a route is said where it is another "
      "than for the route before.\n";
  reference_writer reference(routes, kinds, words, extent);
  const std::span groups(routes.groups());
  for (size_t i = 0; i < groups.size(); ++i)
    reference.add(groups[i], groups.first(i + 1));
  const std::string origin(origin_mark);
  return text + std::move(reference).take() + "\n## Documents\n\n- [OpenAPI](" + origin +
         "/openapi.json): the same as OpenAPI 3.1\n- [Pages](" + origin +
         "/en/docs): the same for people\n- [Full text](" + origin +
         "/llms-full.txt): with an example of each route and the meaning of each read-only field\n";
}

}  // namespace statushive::rest
