#include "actors/checks/name_search.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <climits>
#include <cstdlib>
#include <fstream>
#include <optional>
#include <span>
#include <sstream>

#include <unistd.h>

namespace statushive::checks {
namespace {

/// resolv.conf(5): "silently capped to 15".
constexpr unsigned ndots_max = 15;

/// The words of a line, up to a comment.
std::vector<std::string> resolv_conf_words(const std::string& line) {
  std::istringstream text(line.substr(0, line.find_first_of("#;")));
  std::vector<std::string> words;
  for (std::string word; text >> word;)
    words.push_back(word);
  return words;
}

void apply_resolver_options(std::span<const std::string> options, name_search& search) {
  constexpr std::string_view prefix = "ndots:";
  for (const auto& option : options) {
    if (!option.starts_with(prefix)) continue;
    unsigned dots = 0;
    const auto read =
        std::from_chars(option.data() + prefix.size(), option.data() + option.size(), dots);
    if (read.ec == std::errc()) search.dots_min = static_cast<int>(std::min(dots, ndots_max));
  }
}

}  // namespace

name_search parse_name_search(const name_search_sources& sources) {
  name_search search;
  std::optional<std::vector<std::string>> domains;
  std::istringstream lines{std::string(sources.resolv_conf)};
  for (std::string line; std::getline(lines, line);) {
    const auto words = resolv_conf_words(line);
    if (words.size() < 2) continue;
    const auto values = std::span(words).subspan(1);
    if (words[0] == "search") domains.emplace(values.begin(), values.end());
    if (words[0] == "domain") domains.emplace(1, values[0]);
    if (words[0] == "options") apply_resolver_options(values, search);
  }
  if (sources.local_domain != nullptr) domains = resolv_conf_words(sources.local_domain);
  if (sources.res_options != nullptr)
    apply_resolver_options(resolv_conf_words(sources.res_options), search);
  if (const auto dot = sources.host_name.find('.'); !domains && dot != std::string_view::npos)
    domains.emplace(1, std::string(sources.host_name.substr(dot + 1)));

  for (auto& domain : domains.value_or(std::vector<std::string>())) {
    while (domain.ends_with('.'))
      domain.pop_back();
    // The root stands for the name as it is, which is tried last anyway.
    if (!domain.empty()) search.domains.push_back(std::move(domain));
  }
  return search;
}

name_search read_name_search(const std::string& resolv_conf_path) {
  std::ostringstream text;
  text << std::ifstream(resolv_conf_path).rdbuf();
  std::array<char, HOST_NAME_MAX + 1> host_name{};
  if (gethostname(host_name.data(), host_name.size() - 1) != 0) host_name[0] = '\0';
  return parse_name_search({.resolv_conf = text.view(),
                            .local_domain = secure_getenv("LOCALDOMAIN"),
                            .res_options = secure_getenv("RES_OPTIONS"),
                            .host_name = host_name.data()});
}

}  // namespace statushive::checks
