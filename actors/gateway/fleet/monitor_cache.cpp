#include "actors/gateway/fleet/monitor_cache.hpp"

#include <algorithm>

#include "actors/gateway/fleet/monitor_search.hpp"
#include "proto/vocabulary/overloaded.hpp"
#include "storage/store/monitors/late_outage_rows.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/monitors/transition_store.hpp"
#include "storage/store/records/event_store.hpp"

namespace statushive {
namespace {

/// Of a long question, so that short ones get their turn.
constexpr size_t monitors_per_lock = 256;

/// Nil for events about anything else.
monitor_id monitor_changed_by(const event& fact) {
  return std::visit(overloaded{[](const monitor_updated& change) { return change.monitor.id; },
                               [](const monitor_transitioned& change) { return change.id; },
                               [](const monitor_deleted& gone) { return gone.id; },
                               [](const auto&) { return monitor_id(); }},
                    fact.body);
}

}  // namespace

result<const state_spans*> cached_monitor::past(const storage::table_reader& state) const {
  if (past_) return &*past_;
  const auto& now = value_.standing;
  // Before its first verdict nothing was known: most monitors need no read of their transitions.
  if (now.version <= 2) {
    const auto late = late_outages_of(state, value_.number);
    if (!late) return late.failure();
    if (late->empty())
      return &past_.emplace(1, state_span{now.since, timestamp::max(), now.state, now.reason});
  }
  auto changes = state_history_of(state, value_.number, storage::transitions_per_monitor_max);
  if (!changes) return changes.failure();
  std::erase_if(*changes, [&](const transition_record& one) { return one.version > now.version; });
  return &past_.emplace(spans_of(*changes));
}

std::vector<const monitor*> values_of(const cached_monitors& monitors) {
  std::vector<const monitor*> values;
  values.reserve(monitors.size());
  for (const auto& one : monitors)
    values.push_back(&one->value());
  return values;
}

result<cached_monitors> monitor_cache::find(std::span<const monitor_id> ids) const {
  cached_monitors found;
  found.reserve(ids.size());
  while (!ids.empty()) {
    const auto some = ids.first(std::min(ids.size(), monitors_per_lock));
    if (auto read = add_found(some, found); !read) return read.failure();
    ids = ids.subspan(some.size());
  }
  return found;
}

result<std::shared_ptr<const cached_page>> monitor_cache::list(const account_id& account,
                                                               const monitor_query& query) const {
  const auto version = control_.state_version();
  if (const std::lock_guard lock(mutex_); version && version == state_version_) {
    if (const auto kept = pages_.find({account, query}); kept != pages_.end()) return kept->second;
  }
  const auto listed = list_monitors(
      control_.view(), account, {query.active, query.tag, query.name},
      query.is_search() ? storage::page{UINT32_MAX, 0} : storage::page{query.limit, query.offset});
  auto found = listed ? find(listed->ids) : listed.failure();
  if (!found) return found.failure();
  auto page = std::make_shared<const cached_page>(
      query.is_search() ? search(*found, query) : cached_page{*std::move(found), listed->total});
  const std::lock_guard lock(mutex_);
  if (version == state_version_ && pages_.size() < pages_max) pages_[{account, query}] = page;
  return page;
}

result<void> monitor_cache::add_found(std::span<const monitor_id> ids, cached_monitors& to) const {
  const std::lock_guard lock(mutex_);
  if (auto current = catch_up(); !current) return current;
  std::optional<storage::table_reader> state;
  for (const auto& id : ids) {
    if (const auto known = known_.find(id); known != known_.end()) {
      to.push_back(known->second);
      continue;
    }
    ++misses_;
    if (!state) state = control_.view();
    auto stored = find_monitor(*state, id);
    if (!stored) return stored.failure();
    if (!*stored) continue;
    to.push_back(std::make_shared<const cached_monitor>(**std::move(stored)));
    if (known_.size() < monitors_max) known_.emplace(id, to.back());
  }
  return {};
}

result<void> monitor_cache::catch_up() const {
  const auto version = control_.state_version();
  if (version && version == state_version_) return {};
  pages_.clear();
  const auto state = control_.view();
  // Events go oldest first: as long as the last one that was seen is there, so are all behind it.
  bool is_whole = false;
  size_t seen = 0;
  auto read = visit_events(state, followed_.index, followed_.n,
                           [&](uint64_t index, uint32_t n, const event& fact) {
                             if (seen++ == 0)
                               return is_whole = followed_ == event_position{index, n};
                             known_.erase(monitor_changed_by(fact));
                             followed_ = {index, n};
                             return is_whole = seen <= events_max;
                           });
  if (!read) return read;
  if (!is_whole) {
    known_.clear();
    const auto latest = latest_event(state);
    if (!latest) return latest.failure();
    followed_ = *latest;
  }
  state_version_ = version;
  return {};
}

monitor_cache::statistics monitor_cache::counters() const {
  const std::lock_guard lock(mutex_);
  return {known_.size(), misses_};
}

const figure_rows<monitor_cache::statistics> monitor_cache::statistics::figures = {
    {&statistics::monitors, "statushive_monitor_cache_items",
     "Monitors that are kept decoded for lists and overviews."},
    {&statistics::misses, "statushive_monitor_cache_misses_total",
     "Monitors that lists and overviews had to read from the state."},
};

}  // namespace statushive
