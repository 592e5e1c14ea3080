#include "proto/vocabulary/time.hpp"

#include <algorithm>
#ifdef STATUSHIVE_TEST_CLOCK
#include <cstdlib>
#include <fstream>
#endif

#include "proto/vocabulary/text.hpp"

namespace statushive {
namespace {

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

/// Takes a text apart from its front. Once a part is not there, nothing is.
class text_reader {
 public:
  explicit text_reader(std::string_view text) : rest_(text) {}

  /// A number of exactly so many digits.
  int64_t number(size_t digits) {
    if (rest_.size() < digits) return fail();
    int64_t value = 0;
    for (const char c : rest_.substr(0, digits)) {
      if (!is_digit(c)) return fail();
      value = value * 10 + (c - '0');
    }
    rest_.remove_prefix(digits);
    return value;
  }

  /// The character, which is one of `wanted`.
  char one_of(std::string_view wanted) {
    const char found = any_of(wanted);
    if (found == 0) fail();
    return found;
  }
  /// The same, or 0 if something else comes, or nothing.
  char any_of(std::string_view wanted) {
    if (rest_.empty() || wanted.find(rest_.front()) == std::string_view::npos) return 0;
    const char found = rest_.front();
    rest_.remove_prefix(1);
    return found;
  }

  /// Digits behind a point, of which milliseconds are kept; 0 where there is no point.
  std::chrono::milliseconds fraction() {
    if (!rest_.starts_with('.')) return {};
    rest_.remove_prefix(1);
    const auto end = std::find_if_not(rest_.begin(), rest_.end(), is_digit);
    const std::string_view digits(rest_.begin(), end);
    if (digits.empty()) fail();
    int64_t value = 0;
    for (size_t i = 0; i < 3; ++i)
      value = value * 10 + (i < digits.size() ? digits[i] - '0' : 0);
    rest_.remove_prefix(digits.size());
    return std::chrono::milliseconds(value);
  }

  /// Whether all parts were there, and nothing else.
  [[nodiscard]] bool is_done() const { return !has_failed_ && rest_.empty(); }

 private:
  int64_t fail() {
    has_failed_ = true;
    rest_ = {};
    return 0;
  }

  std::string_view rest_;
  bool has_failed_ = false;
};

/// How far behind a plus or minus sign the zone is; nothing when it is none. A plus sign that stood
/// unescaped in a query has become a space.
std::optional<std::chrono::minutes> zone_offset(text_reader& from, char sign) {
  const std::chrono::hours hours(from.number(2));
  from.any_of(":");
  const std::chrono::minutes minutes(from.is_done() ? 0 : from.number(2));
  if (hours.count() > 23 || minutes.count() > 59) return {};
  return sign == '-' ? -(hours + minutes) : hours + minutes;
}

/// What follows the date, since the start of that day in UTC; nothing when it is no time.
std::optional<std::chrono::milliseconds> time_of_day(text_reader& from) {
  from.one_of("Tt ");
  const std::chrono::hours hours(from.number(2));
  from.one_of(":");
  const std::chrono::minutes minutes(from.number(2));
  const bool has_seconds = from.any_of(":") != 0;
  const std::chrono::seconds seconds(has_seconds ? from.number(2) : 0);
  const auto fraction = has_seconds ? from.fraction() : std::chrono::milliseconds();
  std::chrono::minutes offset(0);
  if (!from.is_done()) {
    const char sign = from.one_of("Zz+- ");
    if (sign == '+' || sign == '-' || sign == ' ') {
      const auto zone = zone_offset(from, sign);
      if (!zone) return {};
      offset = *zone;
    }
  }
  const auto start = hours + minutes - offset;
  // Leap seconds come before midnight in UTC (RFC 3339, 5.7).
  const bool is_leap =
      seconds.count() == 60 &&
      (start + std::chrono::minutes(1)) % std::chrono::days(1) == std::chrono::minutes(0);
  if (hours.count() > 23 || minutes.count() > 59 || (seconds.count() > 59 && !is_leap)) return {};
  return start + seconds + (is_leap ? std::chrono::milliseconds() : fraction);
}

}  // namespace

std::string rfc3339(timestamp moment) {
  const auto day = std::chrono::floor<std::chrono::days>(moment);
  const std::chrono::year_month_day date(day);
  const std::chrono::hh_mm_ss time(moment - day);
  // By hand: snprintf took a third of the time of a list of monitors.
  std::string text = "0000-00-00T00:00:00.000Z";
  const auto put = [&](size_t end, int64_t number) {
    for (; number > 0; number /= 10)
      text[--end] = static_cast<char>('0' + number % 10);
  };
  put(4, std::min(static_cast<int>(date.year()), 9999));
  put(7, static_cast<unsigned>(date.month()));
  put(10, static_cast<unsigned>(date.day()));
  put(13, time.hours().count());
  put(16, time.minutes().count());
  put(19, time.seconds().count());
  put(23, time.subseconds().count());
  return text;
}

std::optional<timestamp> parse_time(std::string_view text) {
  text = trimmed(text);
  if ((text.size() == 10 || text.size() == 13) && std::ranges::all_of(text, is_digit)) {
    const int64_t count = text_reader(text).number(text.size());
    return from_ms(text.size() == 10 ? count * 1000 : count);
  }
  text_reader from(text);
  const std::chrono::year year(static_cast<int>(from.number(4)));
  from.one_of("-");
  const std::chrono::month month(static_cast<unsigned>(from.number(2)));
  from.one_of("-");
  const std::chrono::day day(static_cast<unsigned>(from.number(2)));
  const std::chrono::year_month_day date(year, month, day);
  const auto time = from.is_done() ? std::chrono::milliseconds() : time_of_day(from);
  if (!time || !from.is_done() || !date.ok()) return {};
  const timestamp moment = std::chrono::sys_days(date) + *time;
  const auto utc_year =
      std::chrono::year_month_day(std::chrono::floor<std::chrono::days>(moment)).year();
  if (utc_year < std::chrono::year(0) || utc_year > std::chrono::year(9999)) return {};
  return moment;
}

#ifdef STATUSHIVE_TEST_CLOCK
namespace {

/// Tests set this process's wall clock by the file that the variable names: milliseconds ahead of
/// the machine's.
std::chrono::milliseconds test_offset() {
  static const char* const path = std::getenv("STATUSHIVE_TEST_CLOCK_FILE");
  int64_t ahead = 0;
  if (path != nullptr) std::ifstream(path) >> ahead;
  return std::chrono::milliseconds(ahead);
}

}  // namespace
#endif

timestamp system_clock::now() const {
  auto moment = std::chrono::floor<std::chrono::milliseconds>(std::chrono::system_clock::now());
#ifdef STATUSHIVE_TEST_CLOCK
  moment += test_offset();
#endif
  return moment;
}

steady_time system_clock::steady_now() const {
  return std::chrono::steady_clock::now();
}

}  // namespace statushive
