#include "actors/checks/push/cron.hpp"

#include <algorithm>
#include <charconv>
#include <sstream>
#include <vector>

#include "proto/vocabulary/text.hpp"

namespace statushive::checks {
namespace {

struct cron_field {
  std::string_view name;
  unsigned low;
  unsigned high;
  std::string_view words = {};  ///< Of three letters each, from `low` on.
};

constexpr cron_field cron_fields[] = {
    {"minute", 0, 59},
    {"hour", 0, 23},
    {"day of the month", 1, 31},
    {"month", 1, 12, "jan feb mar apr may jun jul aug sep oct nov dec"},
    {"day of the week", 0, 7, "sun mon tue wed thu fri sat"}};

constexpr std::pair<std::string_view, std::string_view> nicknames[] = {
    {"@hourly", "0 * * * *"},  {"@daily", "0 0 * * *"},   {"@midnight", "0 0 * * *"},
    {"@weekly", "0 0 * * 0"},  {"@monthly", "0 0 1 * *"}, {"@yearly", "0 0 1 1 *"},
    {"@annually", "0 0 1 1 *"}};

std::optional<unsigned> cron_value(std::string_view text, const cron_field& of) {
  if (const auto at = of.words.find(text); text.size() == 3 && at != std::string_view::npos)
    return of.low + at / 4;
  unsigned value = 0;
  const auto [end, status] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (status != std::errc() || end != text.data() + text.size() || value < of.low ||
      value > of.high)
    return {};
  return value;
}

/// `*`, `5`, `1-5`, each perhaps with `/2`.
bool add_range(std::bitset<60>& to, std::string_view text, const cron_field& of) {
  constexpr auto none = std::string_view::npos;
  const auto slash = text.find('/');
  const auto range = text.substr(0, slash);
  const auto dash = range.find('-');
  const auto step = slash == none ? 1 : cron_value(text.substr(slash + 1), {"", 1, of.high + 1});
  const auto first = range == "*" ? of.low : cron_value(range.substr(0, dash), of);
  auto last = range == "*" || slash != none ? of.high : first;
  if (dash != none) last = cron_value(range.substr(dash + 1), of);
  if (last && first > last && range.ends_with("-sun")) last = 7;
  if (!step || !first || !last || *first > *last) return false;
  for (auto value = *first; value <= *last; value += *step)
    to.set(value);
  return true;
}

}  // namespace

result<cron_schedule> cron_schedule::parse(std::string_view text) {
  auto small = ascii_lower(text);
  for (const auto& [nickname, meant] : nicknames) {
    if (small == nickname) small = meant;
  }
  std::istringstream line(small);
  std::vector<std::string> words;
  for (std::string word; line >> word;)
    words.push_back(word);
  if (words.size() != std::size(cron_fields))
    return invalid_field(
        "cron",
        "has " + std::to_string(words.size()) +
            " fields, 5 are needed: minute, hour, day of the month, month, day of the week");
  cron_schedule made;
  for (size_t i = 0; i < words.size(); ++i) {
    const auto& about = cron_fields[i];
    std::istringstream list(words[i] + ',');
    for (std::string one; std::getline(list, one, ',');) {
      if (!add_range(made.fields_[i], one, about))
        return invalid_field("cron", "has \"" + one + "\" as the " + std::string(about.name) +
                                         ", " + std::to_string(about.low) + " to " +
                                         std::to_string(about.high) + " are allowed");
    }
  }
  made.is_either_day_ = words[2][0] != '*' && words[4][0] != '*';
  return made;
}

bool cron_schedule::has_day(std::chrono::local_days day) const {
  const std::chrono::year_month_day date(day);
  const std::chrono::weekday weekday(day);
  const bool is_of_month = fields_[2][static_cast<unsigned>(date.day())];
  const bool is_of_week = fields_[4][weekday.c_encoding()] || fields_[4][weekday.iso_encoding()];
  return fields_[3][static_cast<unsigned>(date.month())] &&
         (is_either_day_ ? is_of_month || is_of_week : is_of_month && is_of_week);
}

std::optional<timestamp> cron_schedule::next_after(timestamp moment, const wall_clock& zone) const {
  using std::chrono::days;
  constexpr days between_leap_days_max{8 * 366};
  const auto from = zone.at(moment);
  for (auto day = from.day; day < from.day + between_leap_days_max; day += days(1)) {
    if (!has_day(day)) continue;
    for (auto minute = day == from.day ? static_cast<unsigned>(from.of_day.count()) + 1 : 0;
         minute < 24 * 60; ++minute) {
      if (fields_[0][minute % 60] && fields_[1][minute / 60])
        return zone.moment_of(day, std::chrono::minutes(minute));
    }
  }
  return {};
}

}  // namespace statushive::checks
