#pragma once

#include <chrono>
#include <cstdint>
#include <string>

#include "proto/vocabulary/time.hpp"

namespace statushive::bench {

/// How much is simulated; the targets hold for the defaults.
struct store_settings {
  uint32_t small_monitors = 10'000;  ///< At 60 s.
  int small_hours = 48;
  bool has_details = false;
  uint32_t large_monitors = 100'000;  ///< At 30 s.
  int large_hours = 3;
  uint32_t year_monitors = 50;  ///< At 60 s.
  int year_days = 365;
  uint32_t aged_monitors = 20'000;
  int aged_days = 30;
  int aged_period_seconds = 300;
  uint32_t sqlite_monitors = 300;  ///< At 60 s for a day.
};

// Each prints a part of the report. All directories are temporary.

/// Size, bytes written and CPU of a small fleet, and reads of its latest day.
void measure_small_fleet(const store_settings& with);
/// The same of a large fleet, then its open hour in memory and a start with that in the journal.
void measure_large_fleet(const store_settings& with);
/// Reads of months, and what expiry gives back.
void measure_year(const store_settings& with);
/// Memory per monitor with a month of history, in processes of their own.
void measure_memory(const store_settings& with);
/// Uptime Kuma's table and indexes, for comparison.
void measure_sqlite(const store_settings& with);

/// What measure_memory runs in another process: opens the directory, takes an hour more of
/// heartbeats at 60 s from `start` on, and prints a line of figures.
struct aged_process {
  std::string directory;
  uint32_t monitors = 0;
  timestamp start;
};
int run_aged_process(const aged_process& of);

}  // namespace statushive::bench
