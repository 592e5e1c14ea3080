#include <algorithm>
#include <bit>
#include <limits>
#include <optional>
#include <tuple>
#include <utility>

#include "storage/encoding/bit_stream.hpp"
#include "storage/encoding/byte_stream.hpp"
#include "storage/encoding/day_rollup.hpp"
#include "storage/encoding/rice.hpp"

// Layout of a day roll-up, version 2. R(k) is a number in Rice's code of parameter k (rice.hpp),
// SR(k) a signed one: 0, -1, 1, -2, ... as 0, 1, 2, 3, ...
//
// clang-format off
//   row     := version(1) digest(8, little-endian) bits, filled with zero bits to a byte
//   bits    := steady(1 bit) step counts [times] [sums range sketch]; times unless steady, the others
//              only when the day has an answer
//   step    := seconds for which a check speaks, in the gamma code
//   times   := for each hour of two heartbeats or more: usual(1 bit) [unless usual: ms for which its
//              checks speak + 1, ms for which the good ones do + 1, both in the gamma code]
//   counts  := alike(1 bit) up:R(6) other:R(0)*3 [change*23 unless alike]
//   change  := same(1 bit) [difference:SR(0)*4 unless same], against the hour before
//   other   := degraded, down, no_data; difference: of up, degraded, down, no_data
//   sums    := parameter(5 bits) sum:R(12) difference:SR(parameter)*(hours with an answer - 1)
//   range   := smallest response time:R(6), largest - smallest:R(8)
//   sketch  := count* of the ranges from the one of the smallest time to the one of the largest
//   count   := R(parameter of what came before) [when it is 0: further zeros + 1 in the gamma code,
//              and the count behind them less 1, again R(parameter of what came before)]
// clang-format on
//
// Version 1 begins with the counts and has no times. It is still written for a day of which no
// check has a neighbour.
//
// The difference of a sum is to what the hour would have if its mean were that of the hour before.
// Nearly all hours of nearly all days are alike, which takes 2 bytes, and what is left is noise:
// the sums take about 11 bits each, the sketch about 5 for each range near the median, and a few
// for each gap that spikes leave. The sums stand before the sketch, so that who adds up days stops
// there.

namespace statushive::storage {
namespace {

constexpr uint64_t whole_second_ms = 1000;
/// Checks at both ends of an hour speak for some time outside of it.
constexpr uint64_t hour_timed_ms_max = 4 * 3'600'000;
constexpr size_t digest_bytes = 8;
constexpr unsigned up_parameter = 6;
constexpr unsigned sum_parameter = 12;
constexpr unsigned smallest_parameter = 6;
constexpr unsigned span_parameter = 8;

/// A slot counts once, and slots are whole milliseconds.
constexpr uint64_t hour_heartbeats_max = 3'600'000;
constexpr uint64_t response_ms_most = std::numeric_limits<uint32_t>::max();
// So put_rice can code a sum, and the difference of two with its sign.
static_assert(2 * hour_heartbeats_max * response_ms_most < uint64_t{1} << 55);

uint64_t folded(int64_t value) {
  return static_cast<uint64_t>(value) << 1 ^ static_cast<uint64_t>(value >> 63);
}

/// As an unsigned number, so that adding one that is wrong wraps around.
uint64_t unfolded(uint64_t value) {
  return value >> 1 ^ (0 - (value & 1));
}

uint64_t answers_of(const rollup& counts) {
  return uint64_t{counts.up} + counts.degraded;
}

/// The same mean over other many answers. REQUIRES: before has an answer
uint64_t expected_sum(const rollup& before, uint64_t answers) {
  const auto then = answers_of(before);
  if (then == answers) return before.response_ms_sum;
  const auto whole = before.response_ms_sum / then;
  const auto rest = before.response_ms_sum % then;
  return whole * answers + rest * answers / then;
}

/// The parameter for the next count of a sketch, by a mean of those before in which each weighs
/// half of the one behind it. Part of the format.
class count_parameter {
 public:
  [[nodiscard]] unsigned next() const {
    return std::min(static_cast<unsigned>(std::bit_width(weighted_ / 3)), rice_parameter_max);
  }
  void saw(uint64_t count) { weighted_ = weighted_ / 2 + count; }
  void saw_zeros(uint64_t count) { weighted_ = count < 64 ? weighted_ >> count : 0; }

 private:
  uint64_t weighted_ = 0;  ///< Twice the mean.
};

using day_hours = std::array<rollup, hours_of_day>;

std::array<uint32_t*, 4> counts_in(rollup& hour) {
  return {&hour.up, &hour.degraded, &hour.down, &hour.no_data};
}

std::array<uint32_t, 4> counts_of(const rollup& hour) {
  return {hour.up, hour.degraded, hour.down, hour.no_data};
}

void put_counts(bit_writer& out, const day_hours& hours) {
  const auto first = counts_of(hours[0]);
  const bool are_alike =
      std::ranges::all_of(hours, [&](const rollup& hour) { return counts_of(hour) == first; });
  out.put(are_alike ? 1 : 0, 1);
  put_rice(out, first[0], up_parameter);
  for (size_t i = 1; i < first.size(); ++i)
    put_rice(out, first[i], 0);
  if (are_alike) return;
  for (size_t hour = 1; hour < hours.size(); ++hour) {
    const auto before = counts_of(hours[hour - 1]);
    const auto now = counts_of(hours[hour]);
    out.put(before == now ? 1 : 0, 1);
    if (before == now) continue;
    for (size_t i = 0; i < now.size(); ++i)
      put_rice(out, folded(int64_t{now[i]} - int64_t{before[i]}), 0);
  }
}

void put_sums(bit_writer& out, const day_hours& hours) {
  const rollup* before = nullptr;
  uint64_t first = 0;
  std::vector<uint64_t> differences;
  for (const auto& hour : hours) {
    if (answers_of(hour) == 0) continue;
    if (before == nullptr) {
      first = hour.response_ms_sum;
    } else {
      const auto expected = expected_sum(*before, answers_of(hour));
      differences.push_back(folded(static_cast<int64_t>(hour.response_ms_sum - expected)));
    }
    before = &hour;
  }
  const auto parameter = differences.empty() ? 0 : best_rice_parameter(differences);
  out.put(parameter, rice_parameter_width);
  put_rice(out, first, sum_parameter);
  for (const auto difference : differences)
    put_rice(out, difference, parameter);
}

void put_sketch(bit_writer& out, const std::vector<uint64_t>& counts) {
  count_parameter parameter;
  const auto put = [&](uint64_t count, uint64_t least) {
    put_rice(out, count - least, parameter.next());
    parameter.saw(count);
  };
  for (size_t i = 0; i < counts.size(); ++i) {
    put(counts[i], 0);
    if (counts[i] != 0) continue;
    // The last count is not 0, so the zeros end before it.
    size_t zeros = 0;
    while (counts[++i] == 0)
      ++zeros;
    out.put_gamma(zeros + 1);
    parameter.saw_zeros(zeros);
    put(counts[i], 1);
  }
}

uint64_t results_of(const rollup& counts) {
  return answers_of(counts) + counts.down;
}

/// As after a stretch_counter that saw the hour.
void set_times(rollup& hour, uint64_t timed_ms, uint64_t good_ms) {
  hour.timed = static_cast<uint32_t>(results_of(hour));
  hour.timed_good = static_cast<uint32_t>(answers_of(hour));
  hour.timed_ms = timed_ms;
  hour.good_ms = good_ms;
}

bool has_times(const rollup& hour) {
  return hour.heartbeats() >= 2;
}

void set_usual_times(rollup& hour, uint64_t step_ms) {
  const bool is_known = step_ms > 0 && has_times(hour);
  if (is_known) set_times(hour, results_of(hour) * step_ms, answers_of(hour) * step_ms);
}

bool is_usual(const rollup& hour, uint64_t step_ms) {
  return !has_times(hour) || (hour.timed_ms == results_of(hour) * step_ms &&
                              hour.good_ms == answers_of(hour) * step_ms);
}

/// For how long the checks of the first hour speak that are all alike; a second where none are.
uint64_t usual_step(const day_hours& hours) {
  for (const auto& hour : hours) {
    if (hour.timed == 0) continue;
    const auto step = hour.timed_ms / hour.timed / whole_second_ms * whole_second_ms;
    if (step > 0 && is_usual(hour, step)) return step;
  }
  return whole_second_ms;
}

void put_times(bit_writer& out, const day_hours& hours, uint64_t step_ms) {
  for (const auto& hour : hours) {
    if (!has_times(hour)) continue;
    out.put(is_usual(hour, step_ms) ? 1 : 0, 1);
    if (is_usual(hour, step_ms)) continue;
    out.put_gamma(hour.timed_ms + 1);
    out.put_gamma(hour.good_ms + 1);
  }
}

void read_times(bit_reader& in, day_hours& hours, uint64_t step_ms) {
  for (auto& hour : hours) {
    if (!has_times(hour)) continue;
    set_usual_times(hour, step_ms);
    if (in.take(1) != 0) continue;
    const auto timed_ms = in.take_gamma() - 1;
    const auto good_ms = in.take_gamma() - 1;
    if (timed_ms > hour_timed_ms_max || good_ms > timed_ms) in.fail();
    if (!in.is_good()) return;
    set_times(hour, timed_ms, good_ms);
  }
}

/// What a row of version 2 begins with.
struct day_pace {
  bool is_steady = true;
  uint64_t step_ms = 0;  ///< 0: nothing is known of times.
};

day_pace read_pace(bit_reader& in, day_row version) {
  if (version == day_row::counts) return {};
  const bool is_steady = in.take(1) != 0;
  const auto step = in.take_gamma();
  if (step > hour_timed_ms_max / whole_second_ms) in.fail();
  return {is_steady, in.is_good() ? step * whole_second_ms : 0};
}

/// All that stands before the sketch.
struct day_head {
  day_hours hours;
  uint64_t answers = 0;
  uint32_t response_ms_min = 0;
  uint32_t response_ms_max = 0;
};

void set_count(bit_reader& in, uint32_t& count, uint64_t value) {
  if (value > hour_heartbeats_max) in.fail();
  count = static_cast<uint32_t>(value);
}

void read_first_counts(bit_reader& in, rollup& first) {
  set_count(in, first.up, take_rice(in, up_parameter));
  for (auto* count : {&first.degraded, &first.down, &first.no_data})
    set_count(in, *count, take_rice(in, 0));
  if (first.heartbeats() > hour_heartbeats_max) in.fail();
}

void read_counts(bit_reader& in, day_hours& hours) {
  const bool are_alike = in.take(1) != 0;
  read_first_counts(in, hours[0]);
  for (size_t hour = 1; hour < hours.size() && in.is_good(); ++hour) {
    hours[hour] = hours[hour - 1];
    if (are_alike || in.take(1) != 0) continue;
    for (auto* count : counts_in(hours[hour]))
      set_count(in, *count, *count + unfolded(take_rice(in, 0)));
    if (hours[hour].heartbeats() > hour_heartbeats_max) in.fail();
  }
}

void read_sums(bit_reader& in, day_hours& hours) {
  const auto parameter = static_cast<unsigned>(in.take(rice_parameter_width));
  const rollup* before = nullptr;
  for (auto& hour : hours) {
    const auto answers = answers_of(hour);
    if (answers == 0) continue;
    hour.response_ms_sum =
        before == nullptr ? take_rice(in, sum_parameter)
                          : expected_sum(*before, answers) + unfolded(take_rice(in, parameter));
    if (hour.response_ms_sum > answers * response_ms_most) in.fail();
    if (!in.is_good()) return;
    before = &hour;
  }
}

/// The smallest and the largest response time.
std::pair<uint32_t, uint32_t> read_range(bit_reader& in) {
  const auto smallest = take_rice(in, smallest_parameter);
  const auto span = take_rice(in, span_parameter);
  if (smallest > response_ms_most || span > response_ms_most - smallest) in.fail();
  return {static_cast<uint32_t>(smallest), static_cast<uint32_t>(smallest + span)};
}

void read_head(bit_reader& in, const day_pace& pace, day_head& head) {
  read_counts(in, head.hours);
  if (!in.is_good()) return;
  if (pace.is_steady) {
    for (auto& hour : head.hours)
      set_usual_times(hour, pace.step_ms);
  } else {
    read_times(in, head.hours, pace.step_ms);
  }
  for (const auto& hour : head.hours)
    head.answers += answers_of(hour);
  if (head.answers == 0) return;
  read_sums(in, head.hours);
  std::tie(head.response_ms_min, head.response_ms_max) = read_range(in);
}

/// The total of a day whose hours have equal counts, as nearly all have, without making the hours.
/// REQUIRES: the bits say that they have, and the day is steady
rollup read_total_of_alike(bit_reader& in, const day_pace& pace) {
  in.skip(1);
  rollup total;
  read_first_counts(in, total);
  const auto answers = answers_of(total);
  set_usual_times(total, pace.step_ms);
  total.timed *= hours_of_day;
  total.timed_good *= hours_of_day;
  total.timed_ms *= hours_of_day;
  total.good_ms *= hours_of_day;
  for (auto* count : counts_in(total))
    *count *= hours_of_day;
  if (answers == 0 || !in.is_good()) return total;
  const auto parameter = static_cast<unsigned>(in.take(rice_parameter_width));
  const auto most = answers * response_ms_most;
  rice_reader sums(in);
  auto sum = sums.take(sum_parameter);
  bool is_sound = sum <= most;
  total.response_ms_sum = sum;
  for (uint32_t hour = 1; hour < hours_of_day; ++hour) {
    sum += unfolded(sums.take(parameter));
    is_sound = is_sound && sum <= most;
    total.response_ms_sum += sum;
  }
  if (!is_sound) in.fail();
  std::tie(total.response_ms_min, total.response_ms_max) = read_range(in);
  return total;
}

/// REQUIRES: the head has answers
response_sketch read_sketch(bit_reader& in, const day_head& head) {
  const auto first = response_sketch::range_of(head.response_ms_min);
  const auto last = response_sketch::range_of(head.response_ms_max);
  std::vector<uint64_t> counts(last + 1 - first);
  count_parameter parameter;
  uint64_t missing = head.answers;
  size_t i = 0;
  const auto read = [&](uint64_t least) {
    const auto more = take_rice(in, parameter.next());
    if (more >= missing + 1 - least) in.fail();
    if (!in.is_good()) return uint64_t{0};
    counts[i] = more + least;
    missing -= counts[i];
    parameter.saw(counts[i]);
    return counts[i++];
  };
  while (i < counts.size() && in.is_good()) {
    if (read(0) != 0 || !in.is_good()) continue;
    const auto zeros = in.take_gamma() - 1;
    // One that is not 0 stands behind them.
    if (zeros >= counts.size() - i) in.fail();
    if (!in.is_good()) break;
    i += zeros;
    parameter.saw_zeros(zeros);
    read(1);
  }
  if (missing != 0 || counts.front() == 0) in.fail();
  if (!in.is_good()) return {};
  return {first, std::move(counts)};
}

error damaged() {
  return corrupt("day roll-up");
}

/// The version; or what is wrong with the bytes before the bits.
result<day_row> version_of(std::string_view bytes) {
  if (bytes.size() <= 1 + digest_bytes || bytes.front() == 0) return damaged();
  const auto version = static_cast<uint8_t>(bytes.front());
  if (version <= static_cast<uint8_t>(day_row::times)) return day_row(version);
  return error(
      errc::failed_precondition, "heartbeat_database_newer",
      "a day roll-up was written by a newer build: it has version " + std::to_string(version));
}

result<day_head> decode_head(std::string_view bytes) {
  const auto version = version_of(bytes);
  if (!version) return version.failure();
  bit_reader in(bytes.substr(1 + digest_bytes));
  day_head head;
  read_head(in, read_pace(in, *version), head);
  if (!in.is_good()) return damaged();
  return head;
}

rollup sum_of(const day_hours& hours, uint32_t response_ms_min, uint32_t response_ms_max) {
  rollup sum;
  for (const auto& hour : hours)
    sum.merge(hour);
  sum.response_ms_min = response_ms_min;
  sum.response_ms_max = response_ms_max;
  return sum;
}

}  // namespace

rollup day_rollup::total() const {
  return sum_of(hours, response_ms_min, response_ms_max);
}

std::string encode_day_rollup(const day_rollup& value, day_row newest) {
  // One that was read from an older row has none either.
  const bool is_timed = std::ranges::any_of(value.hours, [](auto& hour) { return hour.timed > 0; });
  const auto version = is_timed ? newest : day_row::counts;
  std::string out;
  out.push_back(static_cast<char>(version));
  put_little_endian(out, value.digest, digest_bytes);
  bit_writer bits;
  const auto step_ms = usual_step(value.hours);
  const bool is_steady =
      std::ranges::all_of(value.hours, [&](const rollup& hour) { return is_usual(hour, step_ms); });
  if (version == day_row::times) {
    bits.put(is_steady ? 1 : 0, 1);
    bits.put_gamma(step_ms / whole_second_ms);
  }
  put_counts(bits, value.hours);
  if (version == day_row::times && !is_steady) put_times(bits, value.hours, step_ms);
  if (!value.responses.counts().empty()) {
    put_sums(bits, value.hours);
    put_rice(bits, value.response_ms_min, smallest_parameter);
    put_rice(bits, value.response_ms_max - value.response_ms_min, span_parameter);
    put_sketch(bits, value.responses.counts());
  }
  bits.append_to(out);
  return out;
}

result<day_rollup> decode_day_rollup(std::string_view bytes) {
  const auto version = version_of(bytes);
  if (!version) return version.failure();
  day_rollup value;
  value.digest = byte_reader(bytes.substr(1)).little_endian(digest_bytes);
  bit_reader in(bytes.substr(1 + digest_bytes));
  day_head head;
  read_head(in, read_pace(in, *version), head);
  if (head.answers != 0 && in.is_good()) value.responses = read_sketch(in, head);
  if (!in.is_at_end()) return damaged();
  value.hours = head.hours;
  value.response_ms_min = head.response_ms_min;
  value.response_ms_max = head.response_ms_max;
  return value;
}

result<day_hours> decode_day_hours(std::string_view bytes) {
  auto head = decode_head(bytes);
  if (!head) return head.failure();
  return head->hours;
}

result<rollup> decode_day_total(std::string_view bytes) {
  const auto version = version_of(bytes);
  if (!version) return version.failure();
  bit_reader in(bytes.substr(1 + digest_bytes));
  const auto pace = read_pace(in, *version);
  const bool are_alike = in.window() >> 63 != 0;
  rollup total;
  if (are_alike && pace.is_steady) {
    total = read_total_of_alike(in, pace);
  } else {
    day_head head;
    read_head(in, pace, head);
    total = sum_of(head.hours, head.response_ms_min, head.response_ms_max);
  }
  if (!in.is_good()) return damaged();
  return total;
}

}  // namespace statushive::storage
