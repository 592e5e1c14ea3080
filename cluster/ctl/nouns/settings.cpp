#include "proto/model/settings.hpp"

#include <algorithm>
#include <array>
#include <cassert>
#include <iterator>
#include <memory>

#include <boost/json.hpp>
#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/arguments.hpp"
#include "cluster/ctl/json_answer.hpp"
#include "cluster/ctl/nouns/cut_off.hpp"
#include "cluster/ctl/table.hpp"
#include "proto/fields/meant.hpp"
#include "proto/model/plan.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::ctl {
namespace settings_cpp {
namespace {

namespace json = boost::json;

constexpr const char* settings_path = "/api/cluster/settings";

enum class setting_type : uint8_t { text, number, yes_or_no, plan, timing, list };

/// A setting that can be changed.
struct setting {
  std::string_view name;
  setting_type type;
  std::string_view meaning;
};

constexpr std::array settings_table = {
    setting{"allow_targets", setting_type::list, "ranges that checks may reach though not public"},
    setting{"anon_key", setting_type::text, "what the header apikey holds; no secret"},
    setting{"cors_origins", setting_type::list,
            "origins whose pages may call from a browser, or *"},
    setting{"default_plan", setting_type::plan, "the plan of new accounts"},
    setting{"notification_proxy", setting_type::text,
            "http://HOST:PORT or socks5://HOST:PORT for alerts, or ''"},
    setting{"replication_factor", setting_type::number, "on how many nodes heartbeats are kept"},
    setting{"require_apikey", setting_type::yes_or_no, "whether requests need the header apikey"},
    setting{"timing", setting_type::timing, "how fast a silent node is taken for lost"},
};

/// REQUIRES: it is in the table
const setting& setting_of(std::string_view name) {
  const auto* found = std::find_if(settings_table.begin(), settings_table.end(),
                                   [&](const setting& one) { return one.name == name; });
  assert(found != settings_table.end());
  return *found;
}

std::vector<std::string> setting_names() {
  std::vector<std::string> names;
  for (const auto& one : settings_table)
    names.emplace_back(one.name);
  return names;
}

std::string form_of(setting_type type) {
  switch (type) {
    case setting_type::text: return "text";
    case setting_type::number: return "1 to " + std::to_string(replicas_max);
    case setting_type::yes_or_no: return "true or false";
    case setting_type::plan: return joined(plan_names());
    case setting_type::timing:
      return joined(names_of({timing_profile::standard, timing_profile::lan}));
    case setting_type::list: return "a list: A,B, '' or +C";
  }
  return {};
}

error wrong_value(const setting& of, const std::string& text) {
  return {errc::invalid_argument, "invalid_value",
          std::string(of.name) + " is " + form_of(of.type) + ", not '" + text + "'"};
}

result<json::value> list_value(const setting& of, const std::string& text) {
  json::array elements;
  if (trimmed(text).empty()) return json::value(elements);
  for (std::string_view rest = text;;) {
    const auto end = rest.find(',');
    const auto element = trimmed(rest.substr(0, end));
    if (element.empty()) return wrong_value(of, text);
    elements.emplace_back(element);
    if (end == std::string_view::npos) return json::value(std::move(elements));
    rest.remove_prefix(end + 1);
  }
}

/// The text as the API takes it. Errors: invalid_argument `invalid_value`.
result<json::value> parse_value(const setting& of, const std::string& typed) {
  const std::string text(trimmed(typed));
  switch (of.type) {
    case setting_type::text: return json::value(text);
    case setting_type::number:
      if (text.size() != 1 || text[0] < '1' || text[0] > char('0' + replicas_max)) {
        return wrong_value(of, text);
      }
      return json::value(text[0] - '0');
    case setting_type::yes_or_no:
      if (const auto is_wanted =
              meant_value({.name = {}, .type = field_type::boolean}, json_value(text))) {
        return json::value(*is_wanted->boolean());
      }
      return wrong_value(of, text);
    case setting_type::plan:
      if (!enum_named<plan>(folded_name(text))) return wrong_value(of, text);
      return json::value(folded_name(text));
    case setting_type::timing:
      if (!enum_named<timing_profile>(folded_name(text))) return wrong_value(of, text);
      return json::value(folded_name(text));
    case setting_type::list: return list_value(of, text);
  }
  return wrong_value(of, text);
}

/// Of whatever type a setting of this or another release has.
std::string value_text(const json::value& value) {
  if (value.is_null()) return {};
  if (value.is_string()) return std::string(value.get_string());
  if (!value.is_array()) return json::serialize(value);
  std::vector<std::string> parts;
  for (const auto& element : value.get_array())
    parts.push_back(value_text(element));
  return joined(parts, ",");
}

std::string render_list(const json::object& answer) {
  table rows({{"NAME"}, {"VALUE"}});
  for (const auto& [name, value] : object_of(answer, "settings"))
    rows.add({std::string(name), value_text(value)});
  return rows.str();
}

result<void> list_settings(context& with) {
  with.doing = "list settings";
  const auto answer = with.api.call("GET", settings_path);
  if (!answer) return answer.failure();
  return print_answer(with, *answer, render_list);
}

/// What the list holds now. Errors: those of the API.
result<std::vector<std::string>> current_list(context& with, const std::string& name) {
  const auto answer = with.api.call("GET", settings_path);
  if (!answer) return answer.failure();
  const auto parsed = parse_answer(*answer);
  if (!parsed) return parsed.failure();
  return texts_of(object_of(*parsed, "settings"), name);
}

/// `+A,B` stands for the list as it is with A and B behind it.
json::value with_current(const json::value& added, const std::vector<std::string>& current) {
  json::array all;
  for (const auto& one : current)
    all.emplace_back(one);
  for (const auto& one : added.get_array()) {
    if (std::ranges::find(all, one) == all.end()) all.push_back(one);
  }
  return all;
}

/// A list that replaces another may lack what the other opened.
void name_cut_off(context& with, const std::vector<std::string>& before,
                  const std::vector<std::string>& now) {
  const auto is_kept = [&](const std::string& range) {
    return std::ranges::find(now, range) != now.end();
  };
  if (std::ranges::all_of(before, is_kept)) return;
  const auto names = cut_off_monitors(with, before, now);
  if (names.empty()) return;
  std::vector<std::string> closed;
  std::ranges::remove_copy_if(before, std::back_inserter(closed), is_kept);
  advise(with.io, "no check reaches " + joined(names) +
                      " any more; this opens the ranges again: statushivectl settings set "
                      "allow_targets +" +
                      joined(closed, ","));
}

result<void> set_setting(context& with, const std::string& name, const std::string& text) {
  with.doing = "set " + name;
  const auto& changed = setting_of(name);
  const bool is_added = changed.type == setting_type::list && text.starts_with('+');
  auto value = parse_value(changed, text.substr(is_added ? 1 : 0));
  if (!value) return value.failure();
  const bool opens_targets = name == "allow_targets";
  std::vector<std::string> before;
  if (is_added || opens_targets) {
    auto current = current_list(with, name);
    if (!current) return current.failure();
    before = *std::move(current);
  }
  if (is_added) value = with_current(*value, before);
  const json::object body{{name, *std::move(value)}};
  const auto answer = with.api.call("PUT", settings_path, json::serialize(body));
  if (!answer) return answer.failure();
  const auto parsed = parse_answer(*answer);
  if (!parsed) return parsed.failure();
  const auto& settings = object_of(*parsed, "settings");
  auto printed = print_answer(with, *answer, [&](const json::object&) {
    const auto* now = settings.if_contains(name);
    const auto shown = now == nullptr ? std::string() : value_text(*now);
    return name + " is " + (shown.empty() ? "empty" : printable(shown)) + '\n';
  });
  if (printed && yes_or_no(body, "require_apikey") == "yes") {
    advise(with.io, "from now on statushivectl needs --anon-key or STATUSHIVE_ANON_KEY, too: " +
                        text_of(settings, "anon_key"));
  }
  if (printed && opens_targets) name_cut_off(with, before, texts_of(settings, name));
  return printed;
}

/// Name, form and meaning of each, for the help.
std::string settings_text() {
  std::string text = "Settings:";
  for (const auto& one : settings_table) {
    text += "\n  " + std::string(one.name) + std::string(20 - one.name.size(), ' ') +
            std::string(one.meaning) + " (" + form_of(one.type) + ")";
  }
  return text + "\n\nA + in front of a list adds it to the one that is there.";
}

void add_set(CLI::App& to, const choose_verb& choose) {
  auto* set = add_verb(to, "set", "Change a setting of the cluster",
                       settings_text() + "\n\n" +
                           examples_text({"statushivectl settings set default_plan pro",
                                          "statushivectl settings set allow_targets "
                                          "10.0.0.0/8,192.168.1.10",
                                          "statushivectl settings set allow_targets "
                                          "+192.168.0.0/16",
                                          "statushivectl settings set cors_origins ''"}));
  const auto name = std::make_shared<std::string>();
  const auto value = std::make_shared<std::string>();
  auto* names = set->add_option("NAME", *name, "Which setting");
  names->required();
  expect_one_of(*names, setting_names());
  set->add_option("VALUE", *value, "Elements of lists are separated by commas")->required();
  set->callback([choose, name, value] {
    choose([name, value](context& with) { return set_setting(with, *name, *value); });
  });
}

}  // namespace
}  // namespace settings_cpp

void add_settings(CLI::App& to, const choose_verb& choose) {
  using namespace settings_cpp;
  auto* settings =
      add_noun(to, "settings", "What is equal on all nodes (for administrators)",
               {"statushivectl settings list", "statushivectl settings set require_apikey true"});
  add_verb(*settings, "list", "List the settings")->callback([choose] { choose(list_settings); });
  add_set(*settings, choose);
}

}  // namespace statushive::ctl
