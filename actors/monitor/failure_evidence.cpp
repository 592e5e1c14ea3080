#include "actors/monitor/failure_evidence.hpp"

#include <algorithm>
#include <cassert>

#include "storage/encoding/journal_codec.hpp"

namespace statushive::actors {

std::vector<heartbeat> seen_by(const std::vector<witness_report>& reports,
                               const heartbeat& failed) {
  std::vector<heartbeat> seen;
  seen.reserve(reports.size());
  for (const auto& [witness, found] : reports) {
    auto& beat = seen.emplace_back(failed);
    beat.node = witness;
    beat.result = found.result;
    beat.reason = found.reason;
    beat.response_time = found.response_time;
    beat.status_code = found.status_code;
    beat.message = found.message;
    storage::cut_to_recordable(beat);
  }
  return seen;
}

heartbeat seen_elsewhere(heartbeat failed, const std::vector<heartbeat>& witnesses,
                         const std::vector<std::string>& reached_from) {
  const auto is_reached = [](const auto& beat) { return beat.result != check_result::down; };
  const auto found = std::ranges::find_if(witnesses, is_reached);
  assert(found != witnesses.end());
  if (std::ranges::all_of(witnesses, is_reached)) return *found;
  failed.result = check_result::degraded;
  failed.response_time = found->response_time;
  failed.status_code = found->status_code;
  std::string names;
  for (const auto& name : reached_from)
    names += (names.empty() ? "" : ", ") + name;
  failed.message = "reached from " + names + ", but not from here: " + failed.message;
  return failed;
}

}  // namespace statushive::actors
