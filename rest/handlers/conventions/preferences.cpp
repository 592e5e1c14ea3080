#include "rest/handlers/conventions/preferences.hpp"

#include <algorithm>
#include <charconv>
#include <optional>

#include "rest/http/syntax.hpp"

namespace statushive::rest {
namespace {

using http::equals_ignoring_case;
using http::trimmed;

/// The weight of one element of a list (RFC 9110, 12.4.2), in thousandths; nothing for one
/// that is broken.
std::optional<int> weight_of(std::string_view parameters) {
  parameters = trimmed(parameters);
  if (parameters.empty()) return 1000;
  if (!parameters.starts_with("q=") && !parameters.starts_with("Q=")) return {};
  double weight = 0;
  const auto text = parameters.substr(2);
  const auto [end, status] = std::from_chars(text.data(), text.data() + text.size(), weight);
  const bool is_number = status == std::errc() && end == text.data() + text.size();
  if (!is_number || !(weight >= 0 && weight <= 1)) return {};
  return static_cast<int>(weight * 1000);
}

}  // namespace

std::vector<std::pair<std::string_view, int>> preferences(const http::request& request,
                                                          std::string_view header) {
  std::vector<std::pair<std::string_view, int>> all;
  for (const auto& [name, value] : request.headers) {
    if (!equals_ignoring_case(name, header)) continue;
    for (std::string_view rest = value; !rest.empty();) {
      const auto end = std::min(rest.find(','), rest.size());
      const auto element = rest.substr(0, end);
      rest.remove_prefix(std::min(end + 1, rest.size()));
      const auto semicolon = std::min(element.find(';'), element.size());
      const auto weight = weight_of(element.substr(std::min(semicolon + 1, element.size())));
      if (weight) all.emplace_back(trimmed(element.substr(0, semicolon)), *weight);
    }
  }
  return all;
}

bool prefers_french(const http::request& request) {
  constexpr int unnamed = -1;
  int english = unnamed;
  int french = unnamed;
  int others = unnamed;
  bool is_french_first = false;
  for (const auto& [range, weight] : preferences(request, "accept-language")) {
    const auto primary = range.substr(0, range.find('-'));
    if (equals_ignoring_case(primary, "fr")) {
      is_french_first = english == unnamed;
      french = std::max(french, weight);
    } else if (equals_ignoring_case(primary, "en")) {
      english = std::max(english, weight);
    } else if (range == "*") {
      others = weight;
    }
  }
  if (french == unnamed) french = others;
  if (english == unnamed) english = others;
  return french > 0 && (french > english || (french == english && is_french_first));
}

bool takes_coding(const http::request& request, std::string_view coding) {
  bool takes_all = false;
  for (const auto& [named, weight] : preferences(request, "accept-encoding")) {
    if (equals_ignoring_case(named, coding)) return weight > 0;
    if (named == "*") takes_all = weight > 0;
  }
  return takes_all;
}

bool takes_html(const http::request& request) {
  const auto types = preferences(request, "accept");
  return std::any_of(types.begin(), types.end(), [](const auto& one) {
    return equals_ignoring_case(one.first, "text/html") && one.second > 0;
  });
}

std::vector<std::pair<std::string_view, std::string_view>> cookies(const http::request& request) {
  std::vector<std::pair<std::string_view, std::string_view>> all;
  for (auto rest : request.all_headers("cookie")) {
    while (!rest.empty()) {
      const auto end = std::min(rest.find(';'), rest.size());
      const auto pair = trimmed(rest.substr(0, end));
      rest.remove_prefix(std::min(end + 1, rest.size()));
      const auto equals = pair.find('=');
      if (equals != std::string_view::npos)
        all.emplace_back(pair.substr(0, equals), pair.substr(equals + 1));
    }
  }
  return all;
}

}  // namespace statushive::rest
