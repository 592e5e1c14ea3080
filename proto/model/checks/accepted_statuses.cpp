#include "proto/model/checks/accepted_statuses.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <string>

namespace statushive {
namespace {

struct status_range {
  uint16_t low = 0;
  uint16_t high = 0;
};

/// Takes a number, and spaces around it, off the front.
std::optional<uint16_t> take_status(std::string_view& text) {
  const auto skip_spaces = [&text] {
    text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
  };
  skip_spaces();
  uint16_t status = 0;
  const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), status);
  if (failure != std::errc() || status < status_min || status > status_max) return {};
  text.remove_prefix(static_cast<size_t>(end - text.data()));
  skip_spaces();
  return status;
}

/// Takes what stands before the next comma, and the comma, off the front.
std::optional<status_range> take_range(std::string_view& text) {
  const auto comma = text.find(',');
  auto part = text.substr(0, comma);
  text.remove_prefix(comma == std::string_view::npos ? text.size() : comma + 1);
  const auto low = take_status(part);
  if (!low || part.empty()) return low ? std::optional(status_range{*low, *low}) : std::nullopt;
  if (part.front() != '-') return {};
  part.remove_prefix(1);
  const auto high = take_status(part);
  if (!high || !part.empty() || *high < *low) return {};
  return status_range{*low, *high};
}

}  // namespace

result<void> validate_accepted_statuses(std::string_view statuses) {
  auto rest = statuses;
  do {
    if (take_range(rest)) continue;
    return invalid_field("accepted_statuses",
                         "is \"" + std::string(statuses) +
                             "\"; numbers and ranges from 100 to 599 are allowed, such as "
                             "200-299,301");
  } while (!rest.empty());
  return {};
}

bool accepts(std::string_view statuses, uint16_t status) {
  while (!statuses.empty()) {
    const auto range = take_range(statuses);
    if (range && status >= range->low && status <= range->high) return true;
  }
  return false;
}

uint16_t first_accepted(std::string_view statuses) {
  const auto range = take_range(statuses);
  return range ? range->low : uint16_t{0};
}

}  // namespace statushive
