#include "rest/daemon/usage.hpp"

#include <algorithm>
#include <vector>

#include "proto/model/node_config.hpp"
#include "proto/vocabulary/manual_page.hpp"
#include "rest/daemon/version.hpp"

namespace statushive::rest {
namespace {

constexpr char daemon_purpose[] =
    "one node of StatusHive, an uptime monitor with incidents and status pages";
constexpr char daemon_synopsis[] = "statushived [--config FILE] --data-dir DIR [options]";
constexpr char other_sources[] =
    "Every option is also an environment variable (--data-dir is STATUSHIVE_DATA_DIR) and a key of "
    "the file\n"
    "(data_dir). Flags win over the environment, which wins over the file.\n"
    "STATUSHIVE_ADMIN_EMAIL and STATUSHIVE_ADMIN_PASSWORD name the first administrator at the "
    "first start.\n"
    "STATUSHIVE_CLUSTER_SECRET, at least 32 random characters and the same on each node, admits "
    "the nodes of --peers.\n"
    "With _FILE behind its name, a variable names a file whose first line is the value.\n";

std::vector<std::pair<std::string, std::string_view>> described_flags() {
  std::vector<std::pair<std::string, std::string_view>> all{
      {"--config FILE", "TOML file with any of the options below"}};
  for (const auto& option : config_options())
    all.emplace_back("--" + std::string(option.name) + ' ' + std::string(option.value_name),
                     option.meaning);
  all.insert(all.end(), {{"--print-config", "print the whole effective configuration and exit"},
                         {"--print-example", "print a file for --config to begin with and exit"},
                         {"--print-manual", "print the page for man(1) and exit"},
                         {"--write-cluster-secret FILE",
                          "write a random cluster secret to FILE, unless it exists, and exit"},
                         {"--version", "print the version and exit"},
                         {"--help", "print this text and exit"}});
  return all;
}

}  // namespace

std::string help_text() {
  constexpr size_t column = 26;
  auto text =
      std::string("statushived: ") + daemon_purpose + "\n\nusage: " + daemon_synopsis + "\n\n";
  for (auto [flag, meaning] : described_flags()) {
    flag.resize(std::max(column, flag.size() + 1), ' ');
    text.append("  ").append(flag).append(meaning) += '\n';
  }
  return text + '\n' + other_sources;
}

std::string manual_text() {
  manual_page page("statushived", 8, daemon_purpose, version);
  page.heading("SYNOPSIS");
  page.prose(daemon_synopsis);
  page.heading("OPTIONS");
  for (const auto& [flag, meaning] : described_flags())
    page.term(flag, meaning);
  page.heading("ENVIRONMENT");
  page.prose(other_sources);
  page.heading("SIGNALS");
  page.prose("SIGTERM and SIGINT stop the node. SIGHUP makes it read its certificates again.");
  page.heading("EXIT STATUS");
  page.prose("0 stopped, 1 failed, 2 wrong options, 3 unusable data directory, 4 could not join.");
  page.heading("FILES");
  page.term("/etc/statushive/statushived.toml", "the configuration of the service");
  page.term("/var/lib/statushive", "its data directory");
  page.heading("SEE ALSO");
  page.prose("statushivectl(1), /usr/share/doc/statushive");
  return page.str();
}

std::string example_text() {
  std::string text =
      "# The configuration of statushived(8). The values below are examples.\n"
      "# Check a change with `statushived --config FILE --data-dir . --print-config`; it counts\n"
      "# from the next start.\n";
  for (const auto& option : config_options()) {
    const auto value = '"' + std::string(option.example) + '"';
    text += "\n# " + std::string(option.meaning) + "\n#" + file_key(option) + " = " +
            (option.is_repeatable ? '[' + value + ']' : value) + '\n';
  }
  return text;
}

}  // namespace statushive::rest
