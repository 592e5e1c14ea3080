#include "cluster/ctl/nouns/resource_names.hpp"

#include <algorithm>
#include <array>

#include <boost/json.hpp>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/json_answer.hpp"
#include "cluster/ctl/noun.hpp"
#include "cluster/ctl/percent_encoding.hpp"
#include "proto/model/owned_specs.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::ctl {
namespace {

/// Resources that people know by something else than their ids.
struct named_kind {
  std::string_view noun;    ///< As people say it; the command has hyphens for its spaces.
  std::string_view option;  ///< That takes its id, without hyphens.
  std::string_view path;    ///< Of the list.
  std::string_view member;  ///< The list in the answer.
  const char* name;
  const char* other_name = "";
  bool has_filter = false;  ///< Whether the list can be asked for a name.
  bool has_pages = true;
};

constexpr std::array own_kinds = {
    named_kind{"monitor", "monitor", "/api/monitors", "monitors", "name", "", true},
    named_kind{"status-page", "page", "/api/status-pages", "status_pages", "name", "slug", true},
    named_kind{"incident", "incident", "/api/incidents", "incidents", "title"},
    named_kind{"notification", "notification", "/api/notifications", "notifications", "title"},
    named_kind{"user", "user", "/api/users", "users", "email"},
    named_kind{"key", "key", "/api/api-keys", "api_keys", "name", "", true},
    named_kind{"member", "to", "/api/cluster/members", "members", "name", "", false, false}};
constexpr auto kinds = owned_specs::extend(own_kinds, []<class Spec>() {
  const auto& kind = Spec::kind;
  const auto last_word = kind.noun.substr(kind.noun.rfind(' ') + 1);
  return std::array{named_kind{kind.noun, last_word, kind.collection, kind.many, "name", "", true}};
});

constexpr size_t page_rows = 100;
/// So many of the list are looked through for a part of an id, or a name in other letters.
constexpr size_t rows_max = 1000;
constexpr size_t id_part_min = 4;
constexpr size_t candidates_shown = 10;

const named_kind* kind_of(const CLI::Option& option, const CLI::App& verb) {
  const bool is_argument = option.get_positional();
  const auto is_meant = [&](const named_kind& one) {
    return is_argument ? verb.get_parent()->get_name() == command_of(one.noun)
                       : option.get_name() == "--" + std::string(one.option);
  };
  const auto shown = is_argument ? option.get_name(true) : option.get_type_name();
  const auto* const found = std::ranges::find_if(kinds, is_meant);
  return shown == "ID" && found != kinds.end() ? found : nullptr;
}

/// How surely a word means a resource.
enum class likeness : uint8_t { none, part_of_id, other_letters, same };

likeness likeness_of(const named_kind& kind, const boost::json::object& row,
                     std::string_view word) {
  const auto id = text_of(row, "id");
  const auto small = ascii_lower(word);
  auto best = likeness::none;
  if (word.size() >= id_part_min && (id.starts_with(small) || id.ends_with(small))) {
    best = likeness::part_of_id;
  }
  for (const auto* field : {kind.name, kind.other_name}) {
    const auto name = text_of(row, field);
    if (name == word) return likeness::same;
    if (!name.empty() && ascii_lower(name) == small) best = likeness::other_letters;
  }
  return id == small ? likeness::same : best;
}

struct candidate {
  std::string id;
  std::string name;
};

/// Those that the word means most surely.
struct search {
  likeness best = likeness::none;
  std::vector<candidate> found;

  void look(const named_kind& kind, const boost::json::object& row, std::string_view word) {
    const auto how = likeness_of(kind, row, word);
    if (how == likeness::none || how < best) return;
    if (how > best) found.clear();
    best = how;
    found.push_back({text_of(row, "id"), text_of(row, kind.name)});
  }
};

/// Looks through the list, or what a filter leaves of it.
result<search> look_through(context& with, const named_kind& kind, const std::string& word,
                            const std::string& filter) {
  search done;
  for (size_t offset = 0; offset < rows_max; offset += page_rows) {
    const auto page =
        "?limit=" + std::to_string(page_rows) + "&offset=" + std::to_string(offset) + filter;
    const auto answer =
        with.api.call("GET", std::string(kind.path) + (kind.has_pages ? page : std::string()));
    if (!answer) return answer.failure();
    const auto body = parse_answer(*answer);
    if (!body) return body.failure();
    const auto rows = objects_of(*body, kind.member);
    for (const auto* row : rows)
      done.look(kind, *row, word);
    if (!kind.has_pages || rows.size() < page_rows) break;
  }
  return done;
}

error ambiguous(const named_kind& kind, const std::string& word,
                const std::vector<candidate>& found) {
  std::string all;
  for (size_t i = 0; i < std::min(found.size(), candidates_shown); ++i)
    all += (i > 0 ? ", " : "") + found[i].id + " \"" + found[i].name + '"';
  if (found.size() > candidates_shown) all += ", ...";
  return error(errc::invalid_argument, "ambiguous_name",
               "'" + word + "' may be any of " + std::to_string(found.size()) + ' ' +
                   std::string(kind.noun) + "s")
      .hinting("give the id of one: " + all);
}

bool is_whole_id(const named_kind& kind, const std::string& word) {
  if (parse_uuid(word)) return true;
  const auto is_hex = [](unsigned char c) { return std::isxdigit(c) != 0; };
  return kind.noun == "member" && word.size() == node_id().str().size() &&
         std::ranges::all_of(word, is_hex);
}

result<std::string> id_of(context& with, const named_kind& kind, const std::string& typed) {
  const std::string word(trimmed(typed));
  if (word.empty() || is_whole_id(kind, word)) return ascii_lower(word);
  result<search> done = search();
  if (kind.has_filter) {
    done = look_through(with, kind, word, "&name=" + percent_encoded(word));
    // Nodes of earlier versions have no filter.
    if (!done && done.failure().reason() != "unknown_parameter") return done.failure();
  }
  if (!done || done->found.empty()) done = look_through(with, kind, word, {});
  if (!done) return done.failure();
  if (done->found.size() > 1) return ambiguous(kind, word, done->found);
  if (done->found.size() == 1) return done->found.front().id;
  return error(errc::not_found, "not_found",
               "there is no " + std::string(kind.noun) + " with the name or id '" + word + "'")
      .hinting("statushivectl " + command_of(kind.noun) + " list");
}

}  // namespace

result<void> resolve_names(context& with, CLI::App& command) {
  for (auto* option : command.get_options()) {
    const auto* const kind = kind_of(*option, command);
    if (kind == nullptr || option->count() == 0) continue;
    std::vector<std::string> ids;
    for (const auto& word : option->results()) {
      const auto id = id_of(with, *kind, word);
      // Of an argument the command says so itself: it may have done something with others.
      const bool is_told =
          option->get_positional() && !id && id.failure().code() == errc::not_found;
      if (!id && !is_told) return id.failure();
      ids.push_back(id ? *id : word);
    }
    option->clear();
    option->add_result(std::move(ids));
    option->run_callback();  // Which sets the variable that the command reads.
  }
  return {};
}

}  // namespace statushive::ctl
