#include "rest/daemon/load_meter.hpp"

#include <filesystem>

namespace statushive::rest {
namespace {

/// The bound below which 99 % of what came between the two are.
std::chrono::milliseconds p99_between(const histogram::snapshot& before,
                                      const histogram::snapshot& after) {
  const auto all = after.count() - before.count();
  uint64_t below = 0;
  size_t i = 0;
  for (; i + 1 < after.upper_bounds.size(); ++i) {
    below += after.counts[i] - before.counts[i];
    if (100 * below >= 99 * all) break;
  }
  return std::chrono::ceil<std::chrono::milliseconds>(after.upper_bounds[i]);
}

}  // namespace

void load_meter::look(node_load known, const actors::node_counters& counters,
                      const std::string& directory, steady_time now) {
  constexpr std::chrono::milliseconds minute = std::chrono::minutes(1);
  samples_.push_back({now, counters.checks_started, counters.start_delays.read()});
  while (now - samples_.front().at > minute)
    samples_.pop_front();
  const auto& first = samples_.front();
  const auto& last = samples_.back();
  if (last.at > first.at) {
    known.checks_per_minute = static_cast<uint64_t>(
        static_cast<int64_t>(last.checks - first.checks) * minute / (last.at - first.at));
  }
  known.start_delay_p99 = p99_between(first.start_delays, last.start_delays);
  std::error_code failure;
  if (const auto disk = std::filesystem::space(directory, failure); !failure) {
    known.disk_free_bytes = disk.available;
    known.disk_total_bytes = disk.capacity;
  }
  const std::lock_guard lock(mutex_);
  current_ = known;
}

node_load load_meter::current() const {
  const std::lock_guard lock(mutex_);
  return current_;
}

}  // namespace statushive::rest
