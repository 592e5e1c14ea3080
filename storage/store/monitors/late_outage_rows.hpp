#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "proto/model/transition.hpp"
#include "storage/store/tables.hpp"

namespace statushive::storage {

// Outages that were recorded afterwards: table `late_outages`. They stand beside a monitor's
// transitions, whose versions leave no room to insert anything. Errors: those of reading the state.

inline constexpr size_t late_outages_per_monitor_max = 200;

/// The newest first.
[[nodiscard]] result<std::vector<late_outage>> late_outages_of(const table_reader& rows,
                                                               monitor_number monitor);

/// Adds or replaces the row, and drops the oldest one if there are too many.
[[nodiscard]] result<void> write_late_outage(table_writer& rows, const late_outage& made);

/// Returns how many rows were removed.
[[nodiscard]] result<uint64_t> erase_late_outages(table_writer& rows, monitor_number monitor);

/// What readers show as a monitor's history, newest first: its latest `limit` transitions, with two
/// more for each late outage of that time. These carry the version that was current then.
[[nodiscard]] result<std::vector<transition_record>> state_history_of(const table_reader& rows,
                                                                      monitor_number monitor,
                                                                      size_t limit);

}  // namespace statushive::storage
