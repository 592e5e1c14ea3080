#include <algorithm>
#include <memory>
#include <sstream>

#include <boost/json.hpp>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/nouns/field_options.hpp"
#include "cluster/ctl/resource_verbs.hpp"
#include "cluster/ctl/table.hpp"
#include "proto/model/owned_specs.hpp"

namespace statushive::ctl {
namespace owned_cpp {
namespace {

namespace json = boost::json;

/// A kind of owned resource, whose verbs follow from what is known of it.
struct owned_noun {
  const owned_kind& words;
  const record& fields;

  [[nodiscard]] resource_kind kind() const {
    return {words.noun, words.collection, words.one, "name"};
  }
};

std::vector<const field*> columns_of(const owned_noun& noun) {
  const auto all = named_fields(noun.fields);
  std::vector<const field*> columns;
  std::istringstream names{std::string(noun.words.columns)};
  for (std::string name; names >> name;) {
    const auto found = std::ranges::find(all, name, &field::name);
    assert(found != all.end());
    columns.push_back(*found);
  }
  return columns;
}

std::string render_standing(const owned_noun& noun, const json::object& answer) {
  const auto& shown = object_of(answer, noun.words.one);
  if (noun.words.effect.empty()) return noun.kind().named(answer) + " is saved\n";
  auto text = noun.kind().named(answer) + ' ' + std::string(noun.words.effect) + " \"" +
              printable(shown_value(shown, *columns_of(noun).back())) + "\"\n";
  for (const auto& name : texts_of(shown, "secrets")) {
    const auto generated = text_of(object_of(shown, "settings"), name);
    if (!generated.empty())
      text += printable("its " + name + ", shown this once: " + generated) + '\n';
  }
  return text;
}

std::string render_list(const owned_noun& noun, const json::object& answer) {
  const auto columns = columns_of(noun);
  std::vector<table::column> headers = {{"ID"}};
  for (const auto* column : columns)
    headers.push_back({header_of(*column)});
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
  constexpr std::string_view printed_apart[] = {"warnings"};
  for (const auto* about : named_fields(noun.fields, printed_apart))
    lines.emplace_back(label_of(*about), shown_value(shown, *about));
  lines.emplace_back("created", text_of(shown, "created_at"));
  lines.emplace_back("updated", text_of(shown, "updated_at"));
  return property_lines(lines);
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
      return print_page(with, *answer, noun.words.many,
                        [&](const json::object& shown) { return render_list(noun, shown); });
    });
  });
}

void add_noun_of(CLI::App& to, const choose_verb& choose, const owned_noun& noun) {
  const auto kind = noun.kind();
  const auto details = [noun](const json::object& answer) { return render_details(noun, answer); };
  const auto standing = [noun](const json::object& answer) {
    return render_standing(noun, answer);
  };
  const auto command = command_of(noun.words.noun);
  auto* added =
      add_noun(to, command, meaning_of(noun.words.group), {"statushivectl " + command + " list"});
  add_list(*added, choose, noun);
  add_show(*added, choose, kind, meaning_of(noun.words.shows), details);

  auto* create = add_verb(*added, "create", meaning_of(noun.words.creates));
  const auto created = add_fields(*create, named_fields(noun.fields), body_purpose::creation);
  create->callback([=] {
    choose([=](context& with) {
      if (auto read = read_secrets(with.io, *created); !read) return read;
      return create_one(with, kind, *created, standing);
    });
  });

  auto* update = add_verb(*added, "update", meaning_of(noun.words.updates),
                          "What is not given stays as it is.");
  const auto id = add_id(*update, "Which " + std::string(noun.words.noun));
  const auto changed = add_fields(*update, named_fields(noun.fields), body_purpose::change);
  update->callback([=] {
    choose([=](context& with) {
      if (auto read = read_secrets(with.io, *changed); !read) return read;
      return update_one(with, kind, *id, *changed, standing);
    });
  });
  add_delete(*added, choose, kind, meaning_of(noun.words.deletes));
}

}  // namespace
}  // namespace owned_cpp

std::string command_of(std::string_view noun) {
  std::string command(noun);
  std::ranges::replace(command, ' ', '-');
  return command;
}

void add_owned_nouns(CLI::App& to, const choose_verb& choose) {
  using namespace owned_cpp;
  owned_specs::each([&]<class Spec>() { add_noun_of(to, choose, {Spec::kind, Spec::rows()}); });
}

}  // namespace statushive::ctl
