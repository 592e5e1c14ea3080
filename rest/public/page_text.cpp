#include "rest/public/page_text.hpp"

#include <array>
#include <string_view>

namespace statushive::rest {
namespace {

using namespace std::chrono_literals;

constexpr std::string_view unbroken_space = "\u00a0";
constexpr std::string_view narrow_space = "\u202f";

std::string two_digits(int64_t value) {
  return {static_cast<char>('0' + value / 10), static_cast<char>('0' + value % 10)};
}

std::string clock_of(const wall_time& at) {
  return two_digits(at.of_day / 1h) + ":" + two_digits(at.of_day % 1h / 1min);
}

struct unit {
  std::chrono::seconds size;
  std::string_view english;
  std::string_view french;
};

constexpr std::array units = {unit{24h, "d", "j"}, unit{1h, "h", "h"}, unit{1min, "min", "min"},
                              unit{1s, "s", "s"}};

}  // namespace

std::string page_text::number(uint64_t value) const {
  auto digits = std::to_string(value);
  const auto separator = is_french() ? narrow_space : ",";
  for (size_t at = digits.size(); at > 3; at -= 3)
    digits.insert(at - 3, separator);
  return digits;
}

std::string page_text::counted(const counted_phrase& phrase, uint64_t count) const {
  const bool is_one = is_french() ? count < 2 : count == 1;
  return filled(is_one ? phrase.one : phrase.many, {number(count)});
}

std::string page_text::percent(uint32_t basis_points) const {
  auto text = std::to_string(basis_points / 100);
  if (basis_points < 10000) text += (is_french() ? "," : ".") + two_digits(basis_points % 100);
  return text.append(is_french() ? narrow_space : "").append("%");
}

std::string page_text::milliseconds(uint32_t value) const {
  return (value == 0 ? "<1" : number(value)).append(unbroken_space).append("ms");
}

std::string page_text::length(std::chrono::seconds of) const {
  size_t first = 0;
  while (first + 1 < units.size() && of < units[first].size)
    ++first;
  const auto shown = [&](const unit& one, int64_t count) {
    return number(static_cast<uint64_t>(count))
        .append(unbroken_space)
        .append(is_french() ? one.french : one.english);
  };
  auto text = shown(units[first], of / units[first].size);
  // Seconds beside minutes would only look exact: checks are further apart.
  if (first + 2 >= units.size()) return text;
  const auto& second = units[first + 1];
  const auto rest = of % units[first].size / second.size;
  return rest == 0 ? text : text.append(unbroken_space) + shown(second, rest);
}

std::string page_text::day_number(std::chrono::day day) const {
  return day == std::chrono::day(1) ? std::string(words_->first_of_month)
                                    : std::to_string(static_cast<unsigned>(day));
}

std::string page_text::date(std::chrono::year_month_day day) const {
  const auto month = words_->months[static_cast<unsigned>(day.month()) - 1];
  return day_number(day.day())
      .append(unbroken_space)
      .append(month)
      .append(" ")
      .append(std::to_string(static_cast<int>(day.year())));
}

std::string page_text::short_date(std::chrono::year_month_day day) const {
  const auto month = words_->short_months[static_cast<unsigned>(day.month()) - 1];
  return day_number(day.day()).append(unbroken_space).append(month);
}

std::string page_text::moment(timestamp at) const {
  const auto local = zone_.at(at);
  return date(std::chrono::year_month_day(local.day))
             .append(is_french() ? " à " : ", ")
             .append(clock_of(local)) +
         " " + local.zone;
}

std::string page_text::short_moment(timestamp at) const {
  const auto local = zone_.at(at);
  return short_date(std::chrono::year_month_day(local.day))
      .append(is_french() ? " à " : ", ")
      .append(clock_of(local));
}

std::string page_text::clock(timestamp at) const {
  return clock_of(zone_.at(at));
}

}  // namespace statushive::rest
