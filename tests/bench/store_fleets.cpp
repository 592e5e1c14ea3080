// Fleets of a size at work: what their heartbeats cost.

#include <optional>
#include <random>
#include <string>

#include "bench_report.hpp"
#include "heartbeat_store_bench.hpp"
#include "simulated_node.hpp"
#include "tests/support/storage/counting_environment.hpp"
#include "tests/support/temporary_directory.hpp"

namespace statushive::bench {

using namespace std::chrono_literals;
using storage::heartbeat_database;
using storage::heartbeat_history;
using tests::counting_environment;
using tests::fleet_model;

namespace {

constexpr double bytes_on_disk_target = 1.7;
constexpr double micro = 1e6;

/// A database, and a node that writes it.
struct site {
  explicit site(const fleet_model::settings& fleet)
      : path(directory / "heartbeats"),
        database(
            must(storage::open_heartbeat_database(path, env.get(), retention_of(fleet.monitors)))),
        node(*database, fleet, {}) {}

  tests::temporary_directory directory;
  std::string path;
  counting_environment env;
  std::unique_ptr<heartbeat_database> database;
  simulated_node node;
};

std::string title_of(const fleet_model::settings& fleet, int hours) {
  return std::to_string(fleet.monitors) + " monitors each " + std::to_string(fleet.period / 1s) +
         " s for " + std::to_string(hours) + " h";
}

void run_and_report(site& at, int hours, double written_target,
                    std::optional<double> append_target) {
  const auto before = at.env.so_far();
  at.node.run_until(at.node.now() + std::chrono::hours(hours));
  at.node.seal_all();
  const auto written = at.env.so_far() - before;
  const auto& spent = at.node.spent();
  const auto beats = static_cast<double>(spent.heartbeats);
  const auto counters = at.database->counters();
  if (counters.sealed_heartbeats != spent.heartbeats) give_up("not all heartbeats were sealed");
  const auto bytes_each = [&](uint64_t bytes) { return static_cast<double>(bytes) / beats; };

  print_figure("heartbeats", beats, "");
  print_figure("heartbeats in a journal entry", beats / static_cast<double>(spent.entries), "");
  print_figure("journal entries with their keys", bytes_each(counters.bytes), "B/heartbeat");
  print_figure("chunks and day roll-ups before compression", bytes_each(counters.sealed_bytes),
               "B/heartbeat");
  print_figure("written, in all", bytes_each(written.all()), "B/heartbeat", written_target);
  print_figure("  write-ahead log", bytes_each(written.logs), "B/heartbeat");
  print_figure("  flushes and compactions", bytes_each(written.tables), "B/heartbeat");
  print_figure("  other files", bytes_each(written.others), "B/heartbeat");
  print_figure("CPU of append, seal and RocksDB's threads", spent.cpu_seconds * micro / beats,
               "us/heartbeat", append_target);
  print_figure("  calls to seal and expire", spent.seal_seconds * micro / beats, "us/heartbeat");
  print_figure("longest seal with expiry", spent.longest_seal_seconds * 1e3, "ms wall");
}

/// Seen `at` this moment, when every journal segment but the last may go.
void report_size(site& at, const char* name) {
  const auto files = static_cast<double>(at.database->figures().files_bytes);
  print_figure(name, files / static_cast<double>(at.node.spent().heartbeats), "B/heartbeat",
               bytes_on_disk_target);
}

/// Which monitors are read, the same ones each time so that they are warm.
std::vector<monitor_number> some_monitors(uint32_t monitors, size_t count) {
  std::mt19937_64 random(1);
  std::vector<monitor_number> chosen;
  for (size_t i = 0; i < count; ++i)
    chosen.emplace_back(1 + static_cast<uint32_t>(random() % monitors));
  return chosen;
}

/// Reads all once, and again with the clock running.
template <class Read>
void time_reads(const std::string& name, const std::vector<monitor_number>& monitors,
                std::optional<double> target, const Read& read) {
  for (const auto monitor : monitors)
    read(monitor);
  const stopwatch warm;
  for (const auto monitor : monitors)
    read(monitor);
  const auto reads = static_cast<double>(monitors.size());
  print_figure(name, warm.thread_seconds() * micro / reads, "us CPU", target);
}

void report_reads(const site& at, uint32_t monitors) {
  const auto& history = at.database->history();
  const auto now = at.node.now();
  const auto day = now - 24h;
  const auto read = some_monitors(monitors, 300);
  size_t seen = 0;
  time_reads("24 h of heartbeats, warm", read, 150, [&](monitor_number monitor) {
    const heartbeat_history::question asked{monitor, now, {day, now}, true};
    must(history.visit(asked, [&](const heartbeat& beat) {
      seen += beat.result == check_result::up ? 1 : 0;
      return true;
    }));
  });
  time_reads("latest 50, from memory", read, {}, [&](monitor_number monitor) {
    const auto found = history.recent(monitor, day, 50, true);
    if (!found || found->size() != 50) give_up("memory does not have the latest 50");
    seen += found->size();
  });
  time_reads("latest 50, from memory and disk", read, {}, [&](monitor_number monitor) {
    const heartbeat_history::question asked{monitor, now, {day, now}, true};
    seen += must(history.newest(asked, 50)).size();
  });
  if (seen < read.size() * 1000) give_up("heartbeats are missing");
}

}  // namespace

void measure_small_fleet(const store_settings& with) {
  const fleet_model::settings fleet{
      .monitors = with.small_monitors, .period = 60s, .has_details = with.has_details};
  print_heading(title_of(fleet, with.small_hours));
  site at(fleet);
  run_and_report(at, with.small_hours, 20, {});
  must(at.database->upkeep().expire(at.node.now() + 3h, retention_of(fleet.monitors)));
  report_size(at, "on disk, days settled (aim 1.55, entropy 1.135)");
  report_reads(at, fleet.monitors);
  must(at.database->upkeep().compact(at.node.now() + 3h, retention_of(fleet.monitors)));
  report_size(at, "on disk, all compacted");
}

void measure_large_fleet(const store_settings& with) {
  const fleet_model::settings fleet{.monitors = with.large_monitors, .period = 30s};
  print_heading(title_of(fleet, with.large_hours));
  site at(fleet);
  run_and_report(at, with.large_hours, 12, 0.6);
  const auto sealed_beats = at.node.spent().heartbeats;

  const auto before = at.database->counters();
  const auto allocated = allocated_bytes();
  const auto memtables = at.database->figures().memtables_bytes;
  at.node.run_until(at.node.now() + 1h);
  const auto after = at.database->counters();
  const auto megabytes = [](uint64_t now, uint64_t then) {
    return (static_cast<double>(now) - static_cast<double>(then)) / 1e6;
  };
  print_figure("an open hour in memory", megabytes(after.memory_bytes, before.memory_bytes), "MB",
               60);
  print_figure("  by malloc, without memtables",
               megabytes(allocated_bytes(), allocated) -
                   megabytes(at.database->figures().memtables_bytes, memtables),
               "MB", 60);
  print_figure("  with what memory has of earlier hours", megabytes(after.memory_bytes, 0), "MB");

  at.database.reset();
  const stopwatch opening;
  at.database =
      must(storage::open_heartbeat_database(at.path, at.env.get(), retention_of(fleet.monitors)));
  print_figure("start with that hour in the journal", opening.wall_seconds(), "s wall", 3);
  print_figure("  CPU", opening.cpu_seconds(), "s");
  const auto replayed = at.database->counters().replayed;
  print_figure("  heartbeats replayed", static_cast<double>(replayed), "");
  if (replayed != at.node.spent().heartbeats - sealed_beats) give_up("replayed others");

  must(at.database->upkeep().seal(storage::hour_of(at.node.now()) - 1, at.node.now() + 2min,
                                  retention_of(fleet.monitors)));
  must(at.database->upkeep().rotate_journal(at.node.now()));
  must(at.database->upkeep().compact(at.node.now() + 3h, retention_of(fleet.monitors)));
  must(at.database->upkeep().expire(at.node.now() + 3h, retention_of(fleet.monitors)));
  report_size(at, "on disk, all compacted");
}

}  // namespace statushive::bench
