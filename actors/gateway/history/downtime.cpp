#include "actors/gateway/history/downtime.hpp"

#include <algorithm>

#include "actors/gateway/history/state_spans.hpp"

namespace statushive {

downtime downtime_of(const std::vector<transition_record>& newest_first, timestamp from,
                     timestamp to) {
  downtime found;
  auto end = to;  // Of the state that a transition led to.
  for (const auto& one : newest_first) {
    if (one.to == monitor_state::down) {
      const auto begin = std::max(one.at, from);
      if (begin < end) found.total += end - begin;
      if (one.at >= from && one.at < to) ++found.incidents;
    }
    end = std::min(end, one.at);
    if (end <= from) break;
  }
  return found;
}

std::vector<failure_count> failures_of(const std::vector<transition_record>& newest_first,
                                       timestamp from, timestamp to) {
  std::vector<failure_count> found;
  for (const auto& span : spans_of(newest_first)) {
    const auto length = span.overlap(from, to);
    if (span.state != monitor_state::down || length.count() == 0) continue;
    auto same = std::ranges::find(found, span.reason, &failure_count::reason);
    if (same == found.end()) same = found.insert(same, {span.reason, 0, {}, span.from});
    ++same->outages;
    same->downtime += std::chrono::round<std::chrono::seconds>(length);
  }
  std::ranges::stable_sort(found, std::greater(), &failure_count::downtime);
  return found;
}

}  // namespace statushive
