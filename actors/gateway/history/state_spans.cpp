#include "actors/gateway/history/state_spans.hpp"

#include <algorithm>

namespace statushive {
namespace {

char digit_of(monitor_state state) {
  switch (state) {
    case monitor_state::up: return '0';
    case monitor_state::degraded: return '1';
    case monitor_state::down: return '2';
    case monitor_state::maintenance: return '3';
    default: return '4';
  }
}

/// Of two in one half hour the higher one shows.
int weight_of_digit(char digit) {
  constexpr int weights[] = {1, 3, 4, 2, 0};
  return weights[digit - '0'];
}

}  // namespace

std::chrono::milliseconds state_span::overlap(timestamp begin, timestamp end) const {
  return std::max(std::min(to, end) - std::max(from, begin), std::chrono::milliseconds(0));
}

state_spans spans_of(const std::vector<transition_record>& newest_first) {
  state_spans spans;
  spans.reserve(newest_first.size());
  auto end = timestamp::max();
  for (const auto& one : newest_first) {
    spans.push_back({std::min(one.at, end), end, one.to, one.reason});
    end = spans.back().from;
  }
  return spans;
}

std::optional<uint32_t> uptime_of(const state_spans& past, timestamp from, timestamp to) {
  std::chrono::milliseconds good{};
  std::chrono::milliseconds bad{};
  for (const auto& span : past) {
    if (span.to <= from) break;
    if (span.state == monitor_state::down) bad += span.overlap(from, to);
    if (span.state == monitor_state::up || span.state == monitor_state::degraded)
      good += span.overlap(from, to);
  }
  if ((good + bad).count() == 0) return {};
  return static_cast<uint32_t>(good * 10'000 / (good + bad));
}

std::string day_of(const state_spans& past, timestamp now) {
  constexpr std::chrono::minutes step{30};
  const auto begin = now - std::chrono::days(1);
  std::string digits(day_digits, '4');
  for (const auto& span : past) {
    if (span.to <= begin) break;
    if (span.overlap(begin, now).count() == 0) continue;
    const auto digit = digit_of(span.state);
    const auto end = std::min(span.to, now);
    for (auto i = (std::max(span.from, begin) - begin) / step; begin + i * step < end; ++i) {
      auto& shown = digits[static_cast<size_t>(i)];
      if (weight_of_digit(digit) > weight_of_digit(shown)) shown = digit;
    }
  }
  return digits.find_first_not_of('0') == std::string::npos ? std::string() : digits;
}

}  // namespace statushive
