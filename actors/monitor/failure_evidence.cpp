#include "actors/monitor/failure_evidence.hpp"

#include <algorithm>
#include <cassert>

#include "storage/encoding/journal_codec.hpp"

namespace statushive::actors {

void take_outcome(heartbeat& into, const checks::check_outcome& found) {
  into.result = found.result;
  into.reason = found.reason;
  into.response_time = found.response_time;
  into.status_code = found.status_code;
  into.message = found.message;
  into.timings = found.timings;
  into.certificate.reset();
  // Both or neither: outcomes have no timings while older nodes could not read them.
  if (found.timings && found.certificate)
    into.certificate = {found.certificate->not_after, found.certificate->issuer};
}

std::vector<heartbeat> seen_by(const std::vector<witness_report>& reports,
                               const heartbeat& failed) {
  std::vector<heartbeat> seen;
  seen.reserve(reports.size());
  for (const auto& [witness, found] : reports) {
    auto& beat = seen.emplace_back(failed);
    beat.node = witness;
    take_outcome(beat, found);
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
  failed.timings = found->timings;
  std::string names;
  for (const auto& name : reached_from)
    names += (names.empty() ? "" : ", ") + name;
  failed.message = "reached from " + names + ", but not from here: " + failed.message;
  return failed;
}

}  // namespace statushive::actors
