#include "cluster/reading/history_messages.hpp"

#include <algorithm>

#include "reading.pb.h"
#include "storage/encoding/journal_codec.hpp"

namespace statushive::cluster {
namespace {

namespace pb = statushive::v1;
using storage::heartbeat_history;
using storage::rollup;
using kind = history_question::kind;

/// As many days as roll-ups are kept, and more.
constexpr uint32_t days_per_question_max = 1000;
constexpr uint32_t steps_per_question_max = 10'000;

template <class Message>
result<Message> parse(std::string_view bytes, std::string_view what) {
  Message message;
  if (!message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return corrupt(what);
  return message;
}

void to_pb(const rollup& value, pb::Rollup& message) {
  message.set_up(value.up);
  message.set_degraded(value.degraded);
  message.set_down(value.down);
  message.set_no_data(value.no_data);
  message.set_response_ms_sum(value.response_ms_sum);
  message.set_response_ms_min(value.response_ms_min);
  message.set_response_ms_max(value.response_ms_max);
  message.set_timed(value.timed);
  message.set_timed_good(value.timed_good);
  message.set_timed_ms(value.timed_ms);
  message.set_good_ms(value.good_ms);
}

rollup from_pb(const pb::Rollup& message) {
  return {message.up(),
          message.degraded(),
          message.down(),
          message.no_data(),
          message.response_ms_sum(),
          message.response_ms_min(),
          message.response_ms_max(),
          message.timed(),
          message.timed_good(),
          message.timed_ms(),
          message.good_ms()};
}

/// What the calls require of their arguments.
bool is_possible(const history_question& asked) {
  const bool has_range = asked.hours.first <= asked.hours.last;
  if (asked.now < timestamp() || asked.now > from_ms(storage::recordable_slot_ms_max)) return false;
  switch (asked.what) {
    case kind::newest:
    case kind::oldest: return asked.limit > 0 && asked.limit <= heartbeats_per_answer_max;
    case kind::counts:
    case kind::responses: return has_range;
    case kind::summary: return true;
    case kind::days:
      return has_range && asked.hours.last - asked.hours.first < days_per_question_max &&
             asked.hours.last < storage::day_of_hour(UINT32_MAX);
    case kind::series: {
      const auto& [from, to] = asked.slots;
      return asked.step.count() > 0 && from >= from_ms(0) && from <= to &&
             to <= from_ms(storage::recordable_slot_ms_max) &&
             from.time_since_epoch() % asked.step == std::chrono::milliseconds(0) &&
             (to - from) / asked.step < steps_per_question_max;
    }
  }
  return false;
}

result<history_answer> oldest(const heartbeat_history& from, const history_question& asked) {
  history_answer found;
  const auto read = from.visit({asked.monitor, asked.now, asked.slots, asked.include_no_data},
                               [&](const heartbeat& beat) {
                                 found.heartbeats.push_back(beat);
                                 return found.heartbeats.size() < asked.limit;
                               });
  if (!read) return read.failure();
  return found;
}

result<history_answer> series(const heartbeat_history& from, const history_question& asked) {
  const auto read =
      from.series({asked.monitor, asked.now, asked.slots, asked.include_no_data}, asked.step);
  if (!read) return read.failure();
  history_answer found;
  for (const auto& point : *read) {
    if (point.timings) found.timings[found.starts.size()] = *point.timings;
    found.starts.push_back(point.from);
    found.rollups.push_back(point.counts);
    for (const auto ms : point.percentiles.value_or(storage::response_sketch::usual_percentiles{}))
      found.percentiles.push_back(ms);
  }
  return found;
}

}  // namespace

std::string encode_heartbeats(const std::vector<heartbeat>& beats) {
  return beats.empty() ? std::string() : storage::encode_journal_entry(beats);
}

result<std::vector<heartbeat>> decode_heartbeats(std::string_view bytes) {
  if (bytes.empty()) return std::vector<heartbeat>();
  return storage::decode_journal_entry(bytes);
}

std::string encode(const history_question& asked) {
  pb::HistoryQuestion message;
  message.set_kind(static_cast<pb::HistoryQuestion::Kind>(asked.what));
  message.set_monitor_number(asked.monitor.value());
  message.set_now_ms(to_ms(asked.now));
  message.set_from_ms(to_ms(asked.slots.from));
  message.set_to_ms(to_ms(asked.slots.to));
  message.set_include_no_data(asked.include_no_data);
  message.set_first(asked.hours.first);
  message.set_last(asked.hours.last);
  message.set_since_ms(to_ms(asked.since));
  message.set_limit(asked.limit);
  message.set_step_seconds(static_cast<uint32_t>(asked.step.count()));
  return message.SerializeAsString();
}

result<history_question> decode_history_question(std::string_view bytes) {
  const auto message = parse<pb::HistoryQuestion>(bytes, "question about heartbeats");
  if (!message) return message.failure();
  history_question asked;
  asked.what = static_cast<kind>(message->kind());
  asked.monitor = monitor_number(message->monitor_number());
  asked.now = from_ms(message->now_ms());
  asked.slots = {from_ms(message->from_ms()), from_ms(message->to_ms())};
  asked.include_no_data = message->include_no_data();
  asked.hours = {message->first(), message->last()};
  asked.since = from_ms(message->since_ms());
  asked.limit = message->limit();
  asked.step = std::chrono::seconds(message->step_seconds());
  if (!is_possible(asked)) return corrupt("question about heartbeats");
  return asked;
}

std::string encode(const history_answer& found) {
  pb::HistoryAnswer message;
  message.set_heartbeats(encode_heartbeats(found.heartbeats));
  for (const auto& one : found.rollups)
    to_pb(one, *message.add_rollups());
  for (const auto start : found.starts)
    message.add_from_ms(to_ms(start));
  message.set_first_range(static_cast<uint32_t>(found.responses.first_range()));
  for (const auto count : found.responses.counts())
    message.add_range_counts(count);
  message.mutable_percentiles()->Add(found.percentiles.begin(), found.percentiles.end());
  for (const auto& [at, timings] : found.timings)
    (*message.mutable_timings())[static_cast<uint32_t>(at)] = statushive::encode(timings);
  return message.SerializeAsString();
}

result<history_answer> decode_history_answer(std::string_view bytes) {
  const auto message = parse<pb::HistoryAnswer>(bytes, "answer about heartbeats");
  if (!message) return message.failure();
  const auto ranges = static_cast<size_t>(message->range_counts_size());
  if (message->first_range() + ranges > storage::response_sketch::ranges_max ||
      (message->from_ms_size() != 0 && message->from_ms_size() != message->rollups_size())) {
    return corrupt("answer about heartbeats");
  }
  auto beats = decode_heartbeats(message->heartbeats());
  if (!beats) return beats.failure();
  history_answer found{*std::move(beats), {}, {}, {}};
  for (const auto& one : message->rollups())
    found.rollups.push_back(from_pb(one));
  for (const auto start : message->from_ms())
    found.starts.push_back(from_ms(start));
  if (message->percentiles_size() == 3 * message->from_ms_size())
    found.percentiles.assign(message->percentiles().begin(), message->percentiles().end());
  for (const auto& [at, encoded] : message->timings()) {
    const auto timings = decode<check_timings>(encoded);
    if (!timings) return timings.failure();
    found.timings[at] = *timings;
  }
  found.responses = storage::response_sketch(
      message->first_range(),
      std::vector<uint64_t>(message->range_counts().begin(), message->range_counts().end()));
  return found;
}

std::vector<heartbeat> heartbeats_before(const heartbeat_history& from, const heartbeat& latest,
                                         uint32_t count) {
  if (count == 0) return {};
  auto found = from.newest({latest.monitor, latest.slot, {.to = latest.slot}, false}, count);
  return found ? *std::move(found) : std::vector<heartbeat>();
}

std::string encode_latest_question(const latest_question& asked) {
  pb::LatestQuestion message;
  message.set_earlier(asked.earlier);
  for (const auto monitor : asked.monitors)
    message.add_monitor_numbers(monitor.value());
  return message.SerializeAsString();
}

result<latest_question> decode_latest_question(std::string_view bytes) {
  const auto message = parse<pb::LatestQuestion>(bytes, "question about monitors");
  if (!message) return message.failure();
  const auto& numbers = message->monitor_numbers();
  const auto count = static_cast<size_t>(numbers.size());
  if (count > monitors_per_question_max || count * message->earlier() > heartbeats_per_answer_max) {
    return corrupt("question about monitors");
  }
  std::vector<monitor_number> monitors;
  for (const auto number : numbers)
    monitors.emplace_back(number);
  return latest_question{std::move(monitors), message->earlier()};
}

result<history_answer> answer(const heartbeat_history& from, const history_question& asked) {
  history_answer found;
  const auto counted = [&](const result<rollup>& counts) -> result<history_answer> {
    if (!counts) return counts.failure();
    found.rollups = {*counts};
    return std::move(found);
  };
  switch (asked.what) {
    case kind::newest: {
      auto beats =
          from.newest({asked.monitor, asked.now, asked.slots, asked.include_no_data}, asked.limit);
      if (!beats) return beats.failure();
      found.heartbeats = *std::move(beats);
      return found;
    }
    case kind::oldest: return oldest(from, asked);
    case kind::counts: return counted(from.counts(asked.monitor, asked.now, asked.hours));
    case kind::summary: {
      auto summary = from.summary(asked.monitor, asked.now, asked.since);
      if (!summary) return summary.failure();
      if (summary->latest) found.heartbeats = {*std::move(summary->latest)};
      return counted(summary->window);
    }
    case kind::responses: {
      auto responses = from.responses(asked.monitor, asked.now, asked.hours);
      if (!responses) return responses.failure();
      found.responses = *std::move(responses);
      return found;
    }
    case kind::days: {
      auto days = from.days(asked.monitor, asked.now, asked.hours.first, asked.hours.last);
      if (!days) return days.failure();
      found.rollups = *std::move(days);
      return found;
    }
    case kind::series: return series(from, asked);
  }
  return corrupt("question about heartbeats");
}

result<std::string> answer_history_question(const heartbeat_history& from, std::string_view asked) {
  const auto question = decode_history_question(asked);
  if (!question) return question.failure();
  const auto found = answer(from, *question);
  if (!found) return found.failure();
  return encode(*found);
}

result<std::string> answer_latest_question(const heartbeat_history& from, std::string_view asked) {
  const auto question = decode_latest_question(asked);
  if (!question) return question.failure();
  std::vector<heartbeat> beats;
  for (const auto monitor : question->monitors) {
    const auto latest = from.latest(monitor);
    if (!latest) continue;
    beats.push_back(*latest);
    std::ranges::move(heartbeats_before(from, *latest, question->earlier),
                      std::back_inserter(beats));
  }
  return encode_heartbeats(beats);
}

}  // namespace statushive::cluster
