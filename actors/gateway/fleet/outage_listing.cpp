#include "actors/gateway/fleet/outage_listing.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "storage/store/incidents/incident_store.hpp"
#include "storage/store/index_page.hpp"

namespace statushive {
namespace {

/// Of each monitor, so many incidents are searched for those of its outages.
constexpr uint32_t searched_incidents_max = 200;

struct found_outage {
  const monitor* of;
  const state_span* span;

  /// Newest first, and the same order on each page.
  friend bool operator<(const found_outage& one, const found_outage& other) {
    return std::tie(other.span->from, one.of->id) < std::tie(one.span->from, other.of->id);
  }
};

listed_outage listed_as(const found_outage& found, const std::vector<incident>& incidents) {
  const auto& span = *found.span;
  listed_outage shown{
      found.of->id, found.of->spec.name, span.state, span.reason, span.from, {}, {}};
  if (span.to != timestamp::max()) shown.ended_at = span.to;
  const auto same_time = std::ranges::find_if(incidents, [&](const incident& one) {
    return span.overlap(one.started_at, one.resolved_at.value_or(timestamp::max())).count() > 0;
  });
  if (same_time != incidents.end()) shown.incident = same_time->id;
  return shown;
}

}  // namespace

result<outage_list> list_outages(const storage::table_reader& state,
                                 const cached_monitors& monitors, const outage_query& query) {
  outage_list listed;
  std::vector<found_outage> newest;  // A heap with the oldest on top.
  for (const auto& one : monitors) {
    const auto past = one->past(state);
    if (!past) return past.failure();
    for (const auto& span : **past) {
      if (span.to <= *query.range.from) break;
      const bool is_outage =
          span.state == monitor_state::down || span.state == monitor_state::degraded;
      if (!is_outage || span.from >= *query.range.to) continue;
      newest.push_back({&one->value(), &span});
      std::push_heap(newest.begin(), newest.end());
      if (++listed.total <= query.offset + query.limit) continue;
      std::pop_heap(newest.begin(), newest.end());
      newest.pop_back();
    }
  }
  std::sort_heap(newest.begin(), newest.end());
  storage::cut(newest, {query.limit, query.offset});

  std::map<monitor_id, std::vector<incident>> incidents;
  for (const auto& found : newest) {
    const auto [own, is_first] = incidents.try_emplace(found.of->id);
    if (is_first) {
      auto read = list_of_monitor(state, found.of->id, {}, {searched_incidents_max, 0});
      if (!read) return read.failure();
      own->second = std::move(read->incidents);
    }
    listed.outages.push_back(listed_as(found, own->second));
  }
  return listed;
}

}  // namespace statushive
