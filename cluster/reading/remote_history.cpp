#include "cluster/reading/remote_history.hpp"

#include <algorithm>
#include <future>
#include <memory>
#include <utility>

namespace statushive::cluster {
namespace {

using kind = history_question::kind;

/// So many heartbeats of a long walk come at a time.
constexpr uint32_t heartbeats_per_step = 1000;

history_question about(kind what, const storage::heartbeat_history::question& asked) {
  history_question call;
  call.what = what;
  call.monitor = asked.monitor;
  call.now = asked.now;
  call.slots = asked.slots;
  call.include_no_data = asked.include_no_data;
  return call;
}

history_question about(kind what, monitor_number monitor, timestamp now) {
  return about(what, {monitor, now, {}, false});
}

/// Whether another node might do better: this one is away, busy, or cannot read its disk.
bool is_worth_another(const error& failure) {
  return failure.code() == errc::unavailable || failure.code() == errc::deadline_exceeded ||
         failure.code() == errc::corruption;
}

}  // namespace

result<std::string> remote_history::ask(cluster::question about, const std::string& body) const {
  for (const auto holder : holders_) {
    // Shared: an answer may come while the waiting ends.
    const auto answered = std::make_shared<std::promise<result<std::string>>>();
    peers_.ask(holder, about, body, patience,
               [answered](result<std::string> answer) { answered->set_value(std::move(answer)); });
    auto answer = answered->get_future().get();
    if (answer || !is_worth_another(answer.failure())) return answer;
  }
  return error(errc::unavailable, "heartbeats_away",
               "no node that has the monitor's heartbeats answers at the moment");
}

result<history_answer> remote_history::ask(const history_question& asked) const {
  const auto bytes = ask(cluster::question::heartbeats, encode(asked));
  if (!bytes) return bytes.failure();
  return decode_history_answer(*bytes);
}

result<history_answer> remote_history::ask(const history_question& asked, size_t expected) const {
  auto found = ask(asked);
  if (found && found->rollups.size() != expected) return corrupt("answer about heartbeats");
  return found;
}

std::optional<std::vector<heartbeat>> remote_history::recent(monitor_number /*monitor*/,
                                                             timestamp /*oldest*/, size_t /*limit*/,
                                                             bool /*include_no_data*/) const {
  return {};
}

std::optional<timestamp> remote_history::last_slot(monitor_number monitor) const {
  // At a moment at which nothing has expired.
  const auto beats = newest({monitor, timestamp(), {}, true}, 1);
  if (!beats || beats->empty()) return {};
  return beats->front().slot;
}

std::optional<heartbeat> remote_history::latest(monitor_number monitor) const {
  const auto bytes = ask(cluster::question::standings, encode_latest_question({{monitor}}));
  if (!bytes) return {};
  auto beats = decode_heartbeats(*bytes);
  if (!beats || beats->empty()) return {};
  return std::move(beats->front());
}

result<std::vector<heartbeat>> remote_history::newest(const question& asked, size_t limit) const {
  auto call = about(kind::newest, asked);
  call.limit = static_cast<uint32_t>(std::min<size_t>(limit, heartbeats_per_answer_max));
  auto found = ask(call);
  if (!found) return found.failure();
  return std::move(found->heartbeats);
}

result<void> remote_history::visit(const question& asked, const visitor& see) const {
  auto call = about(kind::oldest, asked);
  call.limit = heartbeats_per_step;
  while (call.slots.from < call.slots.to) {
    const auto found = ask(call);
    if (!found) return found.failure();
    for (const auto& beat : found->heartbeats) {
      if (!see(beat)) return {};
    }
    if (found->heartbeats.size() < heartbeats_per_step) return {};
    call.slots.from = found->heartbeats.back().slot + std::chrono::milliseconds(1);
  }
  return {};
}

result<storage::rollup> remote_history::counts(monitor_number monitor, timestamp now,
                                               storage::hour_range hours) const {
  auto call = about(kind::counts, monitor, now);
  call.hours = hours;
  const auto found = ask(call, 1);
  if (!found) return found.failure();
  return found->rollups[0];
}

result<storage::heartbeat_summary> remote_history::summary(monitor_number monitor, timestamp now,
                                                           timestamp since) const {
  auto call = about(kind::summary, monitor, now);
  call.since = since;
  const auto found = ask(call, 1);
  if (!found) return found.failure();
  storage::heartbeat_summary summary;
  summary.window = found->rollups[0];
  if (!found->heartbeats.empty()) summary.latest = found->heartbeats[0];
  return summary;
}

result<storage::response_sketch> remote_history::responses(monitor_number monitor, timestamp now,
                                                           storage::hour_range hours) const {
  auto call = about(kind::responses, monitor, now);
  call.hours = hours;
  auto found = ask(call);
  if (!found) return found.failure();
  return std::move(found->responses);
}

result<std::vector<storage::rollup>> remote_history::days(monitor_number monitor, timestamp now,
                                                          uint32_t first, uint32_t last) const {
  auto call = about(kind::days, monitor, now);
  call.hours = {first, last};
  auto found = ask(call, size_t{last} - first + 1);
  if (!found) return found.failure();
  return std::move(found->rollups);
}

result<std::vector<storage::series_point>> remote_history::series(const question& asked,
                                                                  std::chrono::seconds step) const {
  auto call = about(kind::series, asked);
  call.step = step;
  const auto found = ask(call);
  if (!found) return found.failure();
  std::vector<storage::series_point> points;
  for (size_t i = 0; i < found->starts.size(); ++i) {
    points.push_back({found->starts[i], found->rollups[i]});
    if (found->timings.contains(i)) points.back().timings = found->timings.at(i);
    if (found->percentiles.empty() || !found->rollups[i].average_response_ms()) continue;
    std::copy_n(&found->percentiles[3 * i], 3, points.back().percentiles.emplace().begin());
  }
  return points;
}

}  // namespace statushive::cluster
