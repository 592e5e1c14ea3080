#include "actors/page/page_figures.hpp"

#include <algorithm>
#include <utility>

#include "actors/gateway/history/downtime.hpp"
#include "actors/gateway/history/history_range.hpp"
#include "storage/store/monitors/transition_store.hpp"

namespace statushive::actors {
namespace {

using std::chrono::days;
using std::chrono::floor;
using std::chrono::sys_days;
using storage::heartbeat_history;

/// Enough for most monitors; who goes up and down more often is read as a whole.
constexpr size_t few_transitions = 32;

uint32_t number_of(sys_days day) {
  return static_cast<uint32_t>(day.time_since_epoch().count());
}

/// Reads one monitor.
class measurement {
 public:
  measurement(const heartbeat_history& history, const transition_reader& transitions,
              timestamp oldest, timestamp now)
      : history_(history),
        transitions_(transitions),
        oldest_(oldest),
        now_(now),
        today_(floor<days>(now)) {}

  /// `known` has the days up to some time of yesterday or today, or is null.
  [[nodiscard]] result<monitor_figures> of(monitor_number number,
                                           const monitor_figures* known) const {
    monitor_figures figures;
    if (auto read = read_days(number, known, figures.days); !read) return read.failure();
    if (auto read = read_past(number, figures); !read) return read.failure();
    if (auto read = read_responses(number, figures); !read) return read.failure();
    return figures;
  }

 private:
  /// The days that `known` has, but for the latest two, then the others.
  result<void> read_days(monitor_number number, const monitor_figures* known,
                         std::vector<public_day>& to) const {
    auto next = today_ - days(public_days_shown - 1);
    if (known != nullptr) {
      for (const auto& one : known->days) {
        if (one.day != next || one.day >= today_ - days(1)) continue;
        to.push_back(one);
        next += days(1);
      }
    }
    const auto counts = history_.days(number, now_, number_of(next), number_of(today_));
    if (!counts) return counts.failure();
    const auto changes = transitions_since(number, next);
    if (!changes) return changes.failure();
    for (const auto& one : *counts) {
      to.push_back(day_of(next, one, *changes));
      next += days(1);
    }
    return {};
  }

  /// A day of which the account may not see all shows nothing.
  [[nodiscard]] public_day day_of(sys_days day, const storage::rollup& counts,
                                  const std::vector<transition_record>& newest_first) const {
    public_day shown;
    shown.day = day;
    if (timestamp(day) < oldest_) return shown;
    shown.checks = counts.up + counts.degraded + counts.down;
    shown.failed = counts.down;
    shown.uptime_basis_points = counts.uptime_basis_points();
    const auto end = std::min<timestamp>(now_, day + days(1));
    shown.downtime = floor<std::chrono::seconds>(downtime_of(newest_first, day, end).total);
    return shown;
  }

  [[nodiscard]] result<std::vector<transition_record>> transitions_since(monitor_number number,
                                                                         timestamp from) const {
    auto latest = transitions_(number, few_transitions);
    if (!latest || latest->size() < few_transitions || latest->back().at <= from) return latest;
    return transitions_(number, storage::transitions_per_monitor_max);
  }

  result<void> read_past(monitor_number number, monitor_figures& to) const {
    for (size_t i = 0; i < public_window_days.size(); ++i) {
      const auto span = hours_of_window(public_window_days[i], oldest_, now_);
      if (!span.hours) continue;
      const auto counts = history_.counts(number, now_, *span.hours);
      if (!counts) return counts.failure();
      to.past[public_window(i)] = {counts->uptime_basis_points(), counts->average_response_ms()};
    }
    return {};
  }

  result<void> read_responses(monitor_number number, monitor_figures& to) const {
    const series_query asked{.range = {}, .step = public_response_step};
    const auto range = range_of_series(asked, oldest_, now_);
    if (!range) return range.failure();
    if (range->slots.from < range->slots.to) {
      const auto points = history_.series({number, now_, range->slots, false}, range->step);
      if (!points) return points.failure();
      for (const auto& one : *points) {
        const auto average = one.counts.average_response_ms();
        if (average) to.responses.push_back({one.from, *average});
      }
    }
    const auto latest = history_.latest(number);
    if (latest && latest->slot >= oldest_ && latest->result != check_result::down) {
      to.response_ms = static_cast<uint32_t>(latest->response_time.count());
    } else if (!to.responses.empty()) {
      to.response_ms = to.responses.back().average_ms;
    }
    return {};
  }

  const heartbeat_history& history_;
  const transition_reader& transitions_;
  const timestamp oldest_;
  const timestamp now_;
  const sys_days today_;
};

bool is_away(const result<monitor_figures>& figures) {
  return !figures && figures.failure().reason() == "heartbeats_away";
}

monitor_figures unknown_figures(timestamp now) {
  monitor_figures none;
  none.days = empty_days(now);
  return none;
}

const monitor_figures* known_of(const page_figures* earlier, const monitor_id& id) {
  if (earlier == nullptr) return nullptr;
  const auto found = earlier->of.find(id);
  return found == earlier->of.end() ? nullptr : &found->second;
}

}  // namespace

std::vector<public_day> empty_days(timestamp now) {
  const auto today = floor<days>(now);
  std::vector<public_day> all;
  for (int ago = public_days_shown - 1; ago >= 0; --ago)
    all.emplace_back().day = today - days(ago);
  return all;
}

result<page_figures> measure(const reader_finder& history_of, const transition_reader& transitions,
                             const std::vector<figure_subject>& monitors, timestamp oldest,
                             timestamp now, const page_figures* earlier) {
  const bool is_fresh =
      earlier != nullptr && now >= earlier->days_at && now - earlier->days_at < days_life;
  const auto* known = is_fresh ? earlier : nullptr;
  page_figures all{.at = now, .days_at = is_fresh ? earlier->days_at : now, .of = {}};
  for (const auto& one : monitors) {
    const auto from = history_of(one.id);
    if (!from) return from.failure();
    const measurement reading(*from->history, transitions, oldest, now);
    auto figures = reading.of(one.number, known_of(known, one.id));
    if (is_away(figures)) {
      const auto* last = known_of(earlier, one.id);
      figures = last != nullptr ? *last : unknown_figures(now);
      all.days_at = {};  // They may lack days: the next reading is of all.
    }
    if (!figures) return figures.failure();
    all.of.emplace(one.id, *std::move(figures));
  }
  return all;
}

}  // namespace statushive::actors
