#include "cluster/ctl/duration.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>

#include "proto/vocabulary/text.hpp"

namespace statushive::ctl {
namespace {

using std::chrono::milliseconds;

struct unit {
  std::string_view name;
  milliseconds length;
  std::string_view others;  ///< With a space around each.
};

constexpr std::array units = {unit{"d", std::chrono::days(1), " day days "},
                              unit{"h", std::chrono::hours(1), " hr hrs hour hours "},
                              unit{"m", std::chrono::minutes(1), " min mins minute minutes "},
                              unit{"s", std::chrono::seconds(1), " sec secs second seconds "},
                              unit{"ms", milliseconds(1), " msec msecs millisecond milliseconds "}};
constexpr unit week{"w", std::chrono::weeks(1), " wk week weeks "};
constexpr milliseconds longest = std::chrono::days(1000);

error no_duration(std::string_view text) {
  return {errc::invalid_argument, "invalid_duration",
          "'" + std::string(text) + "' is no duration such as 30s, 4m10s or 500ms, up to 1000d"};
}

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

/// Takes what is at the front and of the kind off `rest`, with the spaces behind it.
std::string_view take(std::string_view& rest, bool (*is_part)(char)) {
  const auto end = std::find_if_not(rest.begin(), rest.end(), is_part);
  const std::string_view taken(rest.begin(), end);
  rest.remove_prefix(taken.size());
  rest.remove_prefix(std::min(rest.find_first_not_of(' '), rest.size()));
  return taken;
}

bool is_called(const unit& one, const std::string& name) {
  return one.name == name || (!name.empty() && one.others.find(' ' + name + ' ') != name.npos);
}

/// `1.5` of a unit; nothing if it is no number, or longer than any duration.
std::optional<milliseconds> times(std::string_view number, milliseconds unit) {
  double count = 0;
  const auto* const last = number.data() + number.size();
  const auto [end, status] = std::from_chars(number.data(), last, count);
  const bool is_sound = status == std::errc() && end == last && is_digit(number.back());
  if (!is_sound || count > static_cast<double>(longest / unit)) return {};
  return std::chrono::round<milliseconds>(count * std::chrono::duration<double, std::milli>(unit));
}

}  // namespace

std::string format_duration(milliseconds length) {
  std::string text;
  for (const auto& [name, size, others] : units) {
    const auto count = length / size;
    length -= count * size;
    if (count > 0) text += std::to_string(count) + std::string(name);
  }
  return text.empty() ? "0s" : text;
}

result<milliseconds> parse_duration(std::string_view typed) {
  const auto text = trimmed(typed);
  milliseconds total{0};
  milliseconds before = milliseconds::max();  // The unit of the part before.
  for (auto rest = text; !rest.empty() || text.empty();) {
    const auto number = take(rest, [](char c) { return is_digit(c) || c == '.'; });
    const auto letters = take(rest, [](char c) { return !is_digit(c) && c != ' '; });
    if (letters == "M") {
      return error(errc::invalid_argument, "invalid_duration",
                   "'" + std::string(text) + "' may be minutes or months: m stands for minutes");
    }
    auto name = ascii_lower(letters);
    if (name.empty() && number.size() == text.size()) name = "s";
    const auto* unit =
        std::ranges::find_if(units, [&](const auto& one) { return is_called(one, name); });
    if (unit == units.end()) unit = is_called(week, name) ? &week : nullptr;
    if (unit == nullptr || unit->length >= before || number.empty()) return no_duration(text);
    const auto part = times(number, unit->length);
    if (!part) return no_duration(text);
    total += *part;
    before = unit->length;
  }
  if (total > longest) return no_duration(text);
  return total;
}

}  // namespace statushive::ctl
