#include "proto/fields/meant.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/network.hpp"
#include "proto/vocabulary/text.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive {
namespace {

/// Of `Ada <ada@example.com>` or `mailto:ada@example.com`, as mail programs copy them.
std::string_view bare_email(std::string_view text) {
  if (const auto open = text.rfind('<'); open != text.npos && text.ends_with('>')) {
    text = trimmed(text.substr(open + 1, text.size() - open - 2));
  }
  constexpr std::string_view scheme = "mailto:";
  return ascii_lower(text.substr(0, scheme.size())) == scheme ? text.substr(scheme.size()) : text;
}

/// The host of a name that may come with scheme, port and path.
std::string host_in(std::string_view text) {
  const auto scheme = text.find("://") == text.npos ? "http://" : "";
  const auto target = parse_url(browser_url(scheme + std::string(text)));
  return target ? target->host : ascii_lower(text);
}

/// As a browser writes it into the header Origin (RFC 6454, 6.2).
std::string origin_in(std::string_view text) {
  const auto target = parse_url(browser_url(text));
  if (!target) return std::string(text);
  const bool is_v6 = target->host.find(':') != std::string::npos;
  const auto host = is_v6 ? '[' + target->host + ']' : target->host;
  const auto port = target->port == (target->is_tls ? 443 : 80)
                        ? std::string()
                        : ':' + std::to_string(target->port);
  return (target->is_tls ? "https://" : "http://") + host + port;
}

std::optional<json_value> meant_integer(const json_value& given) {
  if (const auto number = given.integer()) return json_value(*number);
  if (given.text() == nullptr) return {};
  const auto digits = trimmed(*given.text());
  int64_t number = 0;
  const auto [end, status] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (status != std::errc() || end != digits.data() + digits.size()) return {};
  return json_value(number);
}

std::optional<json_value> meant_boolean(const json_value& given) {
  constexpr auto yes = std::to_array<std::string_view>({"true", "1", "yes", "on"});
  constexpr auto no = std::to_array<std::string_view>({"false", "0", "no", "off"});
  const auto word = given.text() != nullptr ? ascii_lower(trimmed(*given.text())) : given.summary();
  if (std::ranges::find(yes, word) != yes.end()) return json_value(true);
  if (std::ranges::find(no, word) != no.end()) return json_value(false);
  return {};
}

std::optional<json_value> meant_choice(std::span<const std::string_view> choices,
                                       std::string_view typed) {
  const auto found = std::ranges::find(choices, folded_name(typed), folded_name);
  if (found == choices.end()) return {};
  return json_value(std::string(*found));
}

}  // namespace

std::string meant_text(const field& about, std::string_view typed) {
  if (about.is_secret) return std::string(typed);
  const auto plain = plain_text(typed);
  const auto text = trimmed(plain);
  switch (about.form) {
    case text_form::label:
    case text_form::lines: return std::string(text);
    case text_form::exact: return std::string(typed);
    case text_form::lower_case: return ascii_lower(text);
    case text_form::email: return std::string(bare_email(text));
    case text_form::url: {
      // As mails and documents mark one (RFC 3986, appendix C).
      const bool is_marked = text.starts_with('<') && text.ends_with('>');
      return browser_url(is_marked ? text.substr(1, text.size() - 2) : text);
    }
    case text_form::host: return host_in(text);
    case text_form::origin: return origin_in(text);
  }
  return std::string(text);
}

std::optional<json_value> meant_value(const field& about, const json_value& given) {
  if (about.type == field_type::integer) return meant_integer(given);
  if (about.type == field_type::boolean) return meant_boolean(given);
  if (about.type == field_type::object) {
    return given.members() != nullptr && about.members == nullptr ? std::optional(given)
                                                                  : std::nullopt;
  }
  if (given.text() == nullptr) return {};
  const auto& text = *given.text();
  if (about.type == field_type::choice) return meant_choice(about.choices, text);
  if (about.type == field_type::id) {
    const auto id = parse_uuid(trimmed(text));
    return id ? std::optional(json_value(format_uuid(*id))) : std::nullopt;
  }
  if (about.type == field_type::time) {
    const auto moment = parse_time(text);
    return moment ? std::optional(json_value(rfc3339(*moment))) : std::nullopt;
  }
  return json_value(meant_text(about, text));
}

}  // namespace statushive
