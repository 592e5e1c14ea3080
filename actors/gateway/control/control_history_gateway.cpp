#include "actors/gateway/control/control_history_gateway.hpp"

#include <algorithm>
#include <utility>

#include "actors/gateway/history/downtime.hpp"
#include "actors/gateway/history/heartbeat_cursor.hpp"
#include "actors/gateway/history/history_range.hpp"
#include "actors/gateway/history/monitor_access.hpp"
#include "actors/gateway/history/node_names.hpp"
#include "actors/gateway/list_bounds.hpp"
#include "actors/gateway/refusals.hpp"
#include "actors/gateway/streams/heartbeat_export.hpp"
#include "cluster/control/control_plane.hpp"
#include "cluster/reading/heartbeat_readers.hpp"
#include "storage/heartbeat/heartbeat_history.hpp"
#include "storage/store/monitors/late_outage_rows.hpp"
#include "storage/store/monitors/transition_store.hpp"

namespace statushive {
namespace {

using storage::heartbeat_history;
using storage::rollup;
using storage::slot_range;

/// Transitions that the caller's thread reads at most; a monitor that went up and down more often
/// in its window is a long read.
constexpr size_t few_transitions = 32;

measured_span measured(const rollup& counts) {
  measured_span span;
  span.checks = {counts.up, counts.degraded, counts.down, counts.no_data};
  span.uptime_basis_points = counts.uptime_basis_points();
  span.response_ms_average = counts.average_response_ms();
  if (span.response_ms_average) {
    span.response_ms_min = counts.response_ms_min;
    span.response_ms_max = counts.response_ms_max;
  }
  return span;
}

/// Nothing beyond what was measured: the sketch tells the middle of a range of times.
void add_percentiles(measured_span& to,
                     const std::optional<storage::response_sketch::usual_percentiles>& found) {
  if (!found || !to.response_ms_average) return;
  const auto inside = [&](uint32_t ms) {
    return std::clamp(ms, *to.response_ms_min, *to.response_ms_max);
  };
  to.response_ms_p50 = inside((*found)[0]);
  to.response_ms_p95 = inside((*found)[1]);
  to.response_ms_p99 = inside((*found)[2]);
}

/// REQUIRES: at most one more than `limit`, which tells that there are more.
result<heartbeat_page> page_of(const storage::table_reader& state, std::vector<heartbeat> beats,
                               size_t limit) {
  const auto names = node_names::at(state);
  if (!names) return names.failure();
  heartbeat_page page;
  if (beats.size() > limit) {
    beats.resize(limit);
    page.next_cursor = cursor_after(beats.back().slot);
  }
  page.heartbeats = names->shown(std::move(beats));
  return page;
}

result<slot_range> wanted_slots(const heartbeat_query& query, timestamp oldest) {
  if (auto sound = check_page(query.limit, heartbeat_limit_max, 0); !sound) {
    return sound.failure();
  }
  if (auto sound = check_range(query.slots); !sound) return sound.failure();
  auto slots = shown_slots(query.slots, oldest);
  if (query.cursor.empty()) return slots;
  const auto last = parse_cursor(query.cursor);
  if (!last) {
    return error(errc::invalid_argument, "invalid_parameter",
                 "cursor is none that an earlier answer gave as next_cursor")
        .at("cursor");
  }
  slots.to = std::min(slots.to, *last);
  return slots;
}

recent_checks summed_up(const std::vector<heartbeat>& newest_first) {
  recent_checks found;
  mean_timings mean;
  int count = 0;
  for (const auto& beat : newest_first) {
    if (!found.certificate) found.certificate = beat.certificate;
    if (!beat.timings || beat.result == check_result::down) continue;
    mean.add(beat.timings);
    found.response_time += beat.response_time;
    ++count;
  }
  found.timings = mean.value();
  found.response_time /= std::max(count, 1);
  return found;
}

result<window_statistics> measured_window(const heartbeat_history& history, monitor_number number,
                                          std::chrono::hours window, const window_hours& span,
                                          const std::vector<transition_record>& newest_first) {
  window_statistics found;
  found.window = window;
  found.from = span.from;
  found.to = span.to;
  const auto down = downtime_of(newest_first, span.from, span.to);
  found.downtime = std::chrono::floor<std::chrono::seconds>(down.total);
  found.incidents = down.incidents;
  found.failures = failures_of(newest_first, span.from, span.to);
  if (!span.hours) return found;
  const auto counts = history.counts(number, span.to, *span.hours);
  if (!counts) return counts.failure();
  found.measured = measured(*counts);
  const auto latest =
      history.newest({number, span.to, {.from = span.from}}, recent_checks::count_max);
  if (!latest) return latest.failure();
  found.recent = summed_up(*latest);
  if (!found.measured.response_ms_average) return found;
  const auto responses = history.responses(number, span.to, *span.hours);
  if (!responses) return responses.failure();
  add_percentiles(found.measured, responses->percentiles());
  return found;
}

result<monitor_series> points(const storage::table_reader& state, const heartbeat_history& history,
                              const heartbeat_history::question& asked, std::chrono::seconds step) {
  monitor_series found{asked.slots.from, asked.slots.to, step, {}};
  if (asked.slots.from >= asked.slots.to) return found;
  const auto read = history.series(asked, step);
  if (!read) return read.failure();
  found.points.reserve(read->size());
  const auto changes = state_history_of(state, asked.monitor, storage::transitions_per_monitor_max);
  if (!changes) return changes.failure();
  for (const auto& one : *read) {
    const auto down = downtime_of(*changes, one.from, std::min(one.from + step, asked.now));
    found.points.push_back({one.from, measured(one.counts),
                            std::chrono::floor<std::chrono::seconds>(down.total), one.timings});
    add_percentiles(found.points.back().measured, one.percentiles);
  }
  return found;
}

}  // namespace

/// A question that was found to be allowed: about which monitor, and from when on.
struct control_history_gateway::subject {
  monitor_number number;
  timestamp now;
  timestamp oldest;
  cluster::heartbeat_readers::reader from;
};

control_history_gateway::control_history_gateway(const gateway_services& shared,
                                                 const cluster::heartbeat_readers& heartbeats)
    : services_(shared), heartbeats_(heartbeats) {}

void control_history_gateway::heartbeats(const caller& who, const monitor_id& id,
                                         const heartbeat_query& query,
                                         reply<heartbeat_page> answer) {
  const auto about = admit(who, id);
  if (!about) return answer(about.failure());
  const auto slots = wanted_slots(query, about->oldest);
  if (!slots) return answer(slots.failure());
  if (slots->from >= slots->to) return answer(heartbeat_page());
  // One more than is shown tells whether there are more.
  const size_t wanted = size_t{query.limit} + 1;
  const auto& history = about->from.history;
  if (slots->to == timestamp::max()) {
    auto beats = history->recent(about->number, slots->from, wanted, query.include_no_data);
    if (beats) return answer(page_of(services_.control.view(), *std::move(beats), query.limit));
  }
  const heartbeat_history::question asked{about->number, about->now, *slots, query.include_no_data};
  read_later(reading_thread(services_, about->from.is_here), who.account, std::move(answer),
             [this, history, asked, wanted]() -> result<heartbeat_page> {
               auto beats = history->newest(asked, wanted);
               if (!beats) return beats.failure();
               return page_of(services_.control.view(), *std::move(beats), wanted - 1);
             });
}

void control_history_gateway::statistics(const caller& who, const monitor_id& id,
                                         std::chrono::hours window,
                                         reply<window_statistics> answer) {
  const auto about = admit(who, id);
  if (!about) return answer(about.failure());
  const auto span = hours_of_window(window, about->oldest, about->now);
  const auto number = about->number;
  const auto changes = state_history_of(services_.control.view(), number, few_transitions);
  if (!changes) return answer(changes.failure());
  const bool is_whole = changes->size() < few_transitions || changes->back().at <= span.from;
  const auto& [is_here, history] = about->from;
  if (is_whole && is_here) {
    return answer(measured_window(*history, number, window, span, *changes));
  }
  read_later(reading_thread(services_, is_here), who.account, std::move(answer),
             [this, from = about->from, number, window, span]() -> result<window_statistics> {
               const auto all = state_history_of(services_.control.view(), number,
                                               storage::transitions_per_monitor_max);
               if (!all) return all.failure();
               return measured_window(*from.history, number, window, span, *all);
             });
}

void control_history_gateway::series(const caller& who, const monitor_id& id,
                                     const series_query& query, reply<monitor_series> answer) {
  const auto about = admit(who, id);
  if (!about) return answer(about.failure());
  const auto range = range_of_series(query, about->oldest, about->now);
  if (!range) return answer(range.failure());
  const heartbeat_history::question asked{about->number, about->now, range->slots, true};
  const auto read = [this, history = about->from.history, asked, step = range->step] {
    return points(services_.control.view(), *history, asked, step);
  };
  // Whole days come from roll-ups.
  const bool is_short = range->step >= std::chrono::days(1) || asked.slots.from >= asked.slots.to;
  if (is_short && about->from.is_here) return answer(read());
  read_later(reading_thread(services_, about->from.is_here), who.account, std::move(answer), read);
}

void control_history_gateway::export_heartbeats(const caller& who, const monitor_id& id,
                                                const time_range& wanted, export_format format,
                                                reply<std::shared_ptr<part_source>> answer) {
  const auto about = admit(who, id);
  if (!about) return answer(about.failure());
  if (auto sound = check_range(wanted); !sound) return answer(sound.failure());
  auto slots = shown_slots(wanted, about->oldest);
  // An end that does not move, so that slow readers get there.
  slots.to = std::min(slots.to, about->now + std::chrono::milliseconds(1));
  auto place = exports_.take(who.account);
  if (!place) {
    return answer(error(errc::unavailable, "queue_full", "too many exports are under way"));
  }
  std::shared_ptr<part_source> made = std::make_shared<heartbeat_export>(
      services_, heartbeats_, std::move(place),
      heartbeat_export::order{who, id, slots, std::move(format)});
  answer(std::move(made));
}

control_history_gateway::export_counters control_history_gateway::exports() const {
  const auto now = exports_.counters();
  return {now.taken, now.refused};
}

const figure_rows<control_history_gateway::export_counters>
    control_history_gateway::export_counters::figures = {
        {&export_counters::under_way, "statushive_queue_items", "", "queue", "exports"},
        {exports_max, "statushive_queue_items_max", "", "queue", "exports"},
        {&export_counters::refused, "statushive_queue_refusals_total", "", "queue", "exports"},
};

result<control_history_gateway::subject> control_history_gateway::admit(
    const caller& who, const monitor_id& id) const {
  if (services_.is_stopping) return refused_stopping();
  const auto rows = services_.control.view();
  const auto found = owned_monitor(rows, who, id);
  if (!found) return found.failure();
  const auto now = services_.time.now();
  const auto oldest = oldest_shown_to(rows, who, now);
  if (!oldest) return oldest.failure();
  auto from = heartbeats_.of(id);
  if (!from) return from.failure();
  return subject{found->number, now, *oldest, *std::move(from)};
}

}  // namespace statushive
