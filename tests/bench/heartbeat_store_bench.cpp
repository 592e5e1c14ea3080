// What the heartbeat store costs: bytes on disk and bytes written, CPU, memory, reads, starts and
// expiry, each with its target, and SQLite beside it. Drives the real interfaces with a modelled
// fleet (fleet_model.hpp) in simulated time. Usage: heartbeat_store_bench [PART...] [--OPTION
// N...]; all parts take some ten minutes.

#include "heartbeat_store_bench.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

#include "bench_report.hpp"

using namespace statushive::bench;

namespace {

using part = std::pair<std::string, std::function<void(const store_settings&)>>;

const std::vector<part>& all_parts() {
  static const std::vector<part> parts{{"small", measure_small_fleet},
                                       {"large", measure_large_fleet},
                                       {"year", measure_year},
                                       {"memory", measure_memory},
                                       {"sqlite", measure_sqlite}};
  return parts;
}

std::vector<std::string> part_names() {
  std::vector<std::string> names;
  for (const auto& [name, measure] : all_parts())
    names.push_back(name);
  return names;
}

void add_options(CLI::App& app, store_settings& with) {
  app.add_option("--small-monitors", with.small_monitors, "monitors at 60 s")
      ->capture_default_str();
  app.add_option("--small-hours", with.small_hours, "whole days, in hours")->capture_default_str();
  app.add_flag("--details", with.has_details, "the small fleet has timings and certificates");
  app.add_option("--large-monitors", with.large_monitors, "monitors at 30 s")
      ->capture_default_str();
  app.add_option("--large-hours", with.large_hours)->capture_default_str();
  app.add_option("--year-monitors", with.year_monitors, "monitors at 60 s")->capture_default_str();
  app.add_option("--year-days", with.year_days)->capture_default_str();
  app.add_option("--aged-monitors", with.aged_monitors, "monitors with history")
      ->capture_default_str();
  app.add_option("--aged-days", with.aged_days)->capture_default_str();
  app.add_option("--aged-period", with.aged_period_seconds, "seconds between checks")
      ->capture_default_str();
  app.add_option("--sqlite-monitors", with.sqlite_monitors, "monitors at 60 s for a day")
      ->capture_default_str();
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("What the heartbeat store costs");
  store_settings with;
  std::vector<std::string> wanted;
  add_options(app, with);
  app.add_option("parts", wanted, "which parts; all when none is named")
      ->check(CLI::IsMember(part_names()));
  auto* aged = app.add_subcommand("aged-process")->group("");
  aged_process child;
  int64_t start_ms = 0;
  aged->add_option("directory", child.directory)->required();
  aged->add_option("monitors", child.monitors)->required();
  aged->add_option("start", start_ms)->required();
  CLI11_PARSE(app, argc, argv);

  if (aged->parsed()) {
    child.start = statushive::from_ms(start_ms);
    return run_aged_process(child);
  }
  for (const auto& [name, measure] : all_parts()) {
    if (wanted.empty() || std::ranges::find(wanted, name) != wanted.end()) measure(with);
  }
}
