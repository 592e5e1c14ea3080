#include "rest/daemon/options.hpp"

#include <cstdlib>
#include <fstream>
#include <map>
#include <sstream>

#include <CLI/CLI.hpp>
#include <toml++/toml.h>

#include "cluster/certificates/join_token_text.hpp"
#include "proto/fields/meant.hpp"
#include "proto/vocabulary/text.hpp"
#include "rest/daemon/founding.hpp"
#include "rest/daemon/peer_options.hpp"

namespace statushive::rest {
namespace {

using texts = std::vector<std::string>;
/// Values by option name, from one source.
using source = std::map<std::string, texts, std::less<>>;

error mistake(std::string where, std::string what) {
  return error(errc::invalid_argument, "invalid_option", std::move(what)).at(std::move(where));
}

const config_option* find_option(std::string_view name) {
  for (const auto& option : config_options()) {
    if (option.name == name) return &option;
  }
  return nullptr;
}

/// Of a list also in the plural, as the cluster's setting `allow_targets` has it.
const config_option* find_by_file_key(std::string_view typed) {
  const auto key = folded_name(typed);
  for (const auto& option : config_options()) {
    if (file_key(option) == key) return &option;
    if (option.is_repeatable && file_key(option) + 's' == key) return &option;
  }
  return nullptr;
}

struct flags {
  source values;
  std::optional<std::string> config_file;
  std::string secret_file;
  bool wants_help = false;
  bool wants_version = false;
  bool wants_config = false;
  bool wants_manual = false;
  bool wants_example = false;
};

flags read_flags(int argc, const char* const* argv, std::vector<error>& mistakes) {
  flags read;
  source given;
  CLI::App app;
  app.set_help_flag();
  app.allow_extras();
  std::string config_file;
  app.add_option("--config", config_file);
  app.add_option("--write-cluster-secret", read.secret_file);
  app.add_flag("--help,-h", read.wants_help);
  app.add_flag("--version", read.wants_version);
  app.add_flag("--print-config", read.wants_config);
  app.add_flag("--print-manual", read.wants_manual);
  app.add_flag("--print-example", read.wants_example);
  for (const auto& option : config_options()) {
    auto& values = given[std::string(option.name)];
    auto names = "--" + std::string(option.name);
    if (file_key(option) != option.name) names += ",--" + file_key(option);
    app.add_option(names, values)
        ->type_size(1)
        ->expected(1)
        ->take_all()
        ->allow_extra_args(false);  // Else `[a]` is the list of `a` (Option::_add_result).
  }
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& failure) {
    mistakes.push_back(mistake("command line", failure.what()));
  }
  for (const auto& extra : app.remaining())
    mistakes.push_back(mistake(extra, "is not an option; see --help"));
  for (auto& [name, values] : given) {
    if (values.empty()) continue;
    if (values.size() > 1 && !find_option(name)->is_repeatable) {
      mistakes.push_back(
          mistake("--" + name, "is given " + std::to_string(values.size()) + " times"));
    }
    read.values[name] = std::move(values);
  }
  if (!config_file.empty()) read.config_file = config_file;
  return read;
}

/// The values as they were meant: without spaces around them, and lists also in one text with
/// commas.
texts meant(const config_option& option, const texts& typed) {
  texts values;
  for (const auto& text : typed) {
    std::istringstream in(text);
    for (std::string part; std::getline(in, part, option.is_repeatable ? ',' : '\0');) {
      const auto value = trimmed(part);
      if (!value.empty() || !option.is_repeatable) values.emplace_back(value);
    }
  }
  if (values.empty() && !option.is_repeatable) values.emplace_back();
  return values;
}

/// As services and containers are given secrets: the variable's value, else the first line of the
/// file that NAME_FILE names.
std::optional<std::string> variable_or_file(const std::string& name,
                                            const environment_lookup& variables,
                                            std::vector<error>& mistakes) {
  const auto path = variables(name + "_FILE");
  if (auto value = variables(name); value || !path) return value;
  std::ifstream file(*path);
  std::string line;
  if (!std::getline(file, line)) {
    mistakes.push_back(mistake(name + "_FILE", *path + " cannot be read, or is empty"));
    return {};
  }
  if (line.starts_with("\xef\xbb\xbf")) line.erase(0, 3);
  if (line.ends_with('\r')) line.pop_back();
  return line;
}

source read_environment(const environment_lookup& environment) {
  source values;
  for (const auto& option : config_options()) {
    const auto text = environment(environment_name(option));
    if (!text) continue;
    values[std::string(option.name)] = texts{*text};
  }
  return values;
}

std::optional<std::string> text_of(const toml::node& node) {
  if (const auto text = node.value_exact<std::string>()) return text;
  if (const auto number = node.value_exact<int64_t>()) return std::to_string(*number);
  return {};
}

std::optional<toml::table> parse_file(const std::string& path, std::vector<error>& mistakes) {
  try {
    return toml::parse_file(path);
  } catch (const toml::parse_error& failure) {
    const auto line = failure.source().begin.line;
    mistakes.push_back(mistake(path, std::string(failure.description()) +
                                         (line > 0 ? " (line " + std::to_string(line) + ")" : "")));
    return {};
  }
}

/// Nothing if it could not be read.
std::optional<source> read_file(const std::string& path, std::vector<error>& mistakes) {
  source values;
  const auto table = parse_file(path, mistakes);
  if (!table) return {};
  for (const auto& [key, node] : *table) {
    const auto where = path + ": " + std::string(key.str());
    const auto* option = find_by_file_key(key.str());
    if (option == nullptr) {
      mistakes.push_back(mistake(where, "is not a key of this file"));
      continue;
    }
    auto& target = values[std::string(option->name)];
    if (const auto* list = node.as_array(); list != nullptr && option->is_repeatable) {
      for (const auto& element : *list) {
        if (auto text = text_of(element)) {
          target.push_back(std::move(*text));
        } else {
          mistakes.push_back(mistake(where, "must be a list of texts"));
        }
      }
    } else if (const auto text = text_of(node)) {
      target.push_back(*text);
    } else {
      mistakes.push_back(mistake(
          where,
          "must be a text" + std::string(option->is_repeatable ? " or a list of texts" : "")));
      values.erase(std::string(option->name));
    }
  }
  return values;
}

void assign(const source& from, const std::function<std::string(const config_option&)>& where,
            node_config& config, std::vector<error>& mistakes) {
  for (const auto& option : config_options()) {
    const auto found = from.find(option.name);
    if (found == from.end()) continue;
    auto assigned = option.assign(config, meant(option, found->second));
    if (assigned) continue;
    mistakes.push_back(mistake(
        where(option), assigned.failure().message() + "; example: " + std::string(option.example)));
  }
}

}  // namespace

std::optional<std::string> process_environment(const std::string& name) {
  const auto* value = std::getenv(name.c_str());
  if (value == nullptr) return {};
  return value;
}

invocation read_invocation(int argc, const char* const* argv, const environment_lookup& variables) {
  invocation asked;
  auto& mistakes = asked.mistakes;
  const auto environment = [&](const std::string& name) {
    return variable_or_file(name, variables, mistakes);
  };
  auto flags = read_flags(argc, argv, mistakes);
  if (!flags.secret_file.empty() && !flags.wants_help) {
    // Before the environment, which may name the file that is yet to be written.
    asked.wanted = invocation::purpose::write_cluster_secret;
    asked.secret_file = flags.secret_file;
    return asked;
  }
  if (flags.wants_help) asked.wanted = invocation::purpose::print_help;
  if (flags.wants_version) asked.wanted = invocation::purpose::print_version;
  if (flags.wants_config) asked.wanted = invocation::purpose::print_config;
  if (flags.wants_manual) asked.wanted = invocation::purpose::print_manual;
  if (flags.wants_example) asked.wanted = invocation::purpose::print_example;

  const auto file = flags.config_file ? flags.config_file : variables("STATUSHIVE_CONFIG");
  const auto from_file = file ? read_file(*file, mistakes) : source();
  if (from_file) {
    assign(
        *from_file, [&](const auto& option) { return *file + ": " + file_key(option); },
        asked.config, mistakes);
  }
  assign(
      read_environment(environment), [](const auto& option) { return environment_name(option); },
      asked.config, mistakes);
  assign(
      flags.values, [](const auto& option) { return "--" + std::string(option.name); },
      asked.config, mistakes);
  if (const auto email = environment("STATUSHIVE_ADMIN_EMAIL")) {
    asked.config.admin_email = meant_text({.name = {}, .form = text_form::email}, *email);
  }
  if (const auto password = environment("STATUSHIVE_ADMIN_PASSWORD")) {
    // `echo` leaves a line break, which no form can type. Spaces may be meant.
    asked.config.admin_password = password->substr(0, password->find_last_not_of("\r\n") + 1);
  }
  if (const auto secret = environment("STATUSHIVE_CLUSTER_SECRET"))
    asked.config.cluster_secret = trimmed(*secret);
  if (!asked.config.peers.empty() && !asked.config.cluster && mistakes.empty()) {
    const auto own = find_own_peer(asked.config.peers, node_name_of(asked.config));
    if (own) asked.config.cluster = *own;
    if (!own) mistakes.push_back(error(own.failure()).at("--peers"));
  }

  // Nobody knows what is missing while the file cannot be read.
  const auto found_wrong = from_file ? validate(asked.config) : std::vector<error>();
  for (const auto& found : found_wrong) {
    const bool is_about_option = find_option(found.field()) != nullptr;
    mistakes.push_back(is_about_option ? error(found).at("--" + found.field()) : found);
  }
  if (!asked.config.join_token.empty()) {
    const auto token = cluster::join_secret::parse(asked.config.join_token);
    if (!token) mistakes.push_back(error(token.failure()).at("--join-token"));
  }
  return asked;
}

std::string config_text(const node_config& config) {
  toml::table table;
  for (const auto& option : config_options()) {
    const auto values = option.values(config);
    if (!values) continue;
    if (option.is_repeatable) {
      toml::array list;
      for (const auto& value : *values)
        list.push_back(value);
      table.insert(file_key(option), std::move(list));
    } else {
      table.insert(file_key(option), values->front());
    }
  }
  std::ostringstream out;
  out << table << '\n';
  return out.str();
}

std::string mistakes_text(const std::vector<error>& mistakes) {
  std::string text;
  for (const auto& found : mistakes)
    text += "error: " + found.field() + ": " + found.message() + '\n';
  if (!mistakes.empty()) text += "hint: statushived --help lists the options\n";
  return text;
}

}  // namespace statushive::rest
