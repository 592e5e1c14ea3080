#include "rest/handlers/conventions/content_type.hpp"

#include <algorithm>

#include "proto/fields/json_value.hpp"
#include "proto/vocabulary/text.hpp"
#include "rest/handlers/conventions/error_response.hpp"
#include "rest/http/syntax.hpp"

namespace statushive::rest {
namespace {

using http::equals_ignoring_case;
using http::trimmed;

/// The next of the parts that semicolons outside of quotes separate; takes it off `rest`.
std::string_view next_part(std::string_view& rest) {
  bool is_quoted = false;
  size_t end = 0;
  while (end < rest.size() && (is_quoted || rest[end] != ';')) {
    if (rest[end] == '"') is_quoted = !is_quoted;
    const bool is_escape = is_quoted && rest[end] == '\\';
    end += is_escape ? 2 : 1;
  }
  const auto part = trimmed(rest.substr(0, end));
  rest.remove_prefix(std::min(end + 1, rest.size()));
  return part;
}

bool is_json_type(std::string_view type) {
  if (!equals_ignoring_case(next_part(type), "application/json")) return false;
  while (!type.empty()) {
    const auto parameter = next_part(type);
    const auto equals = std::min(parameter.find('='), parameter.size());
    if (!equals_ignoring_case(trimmed(parameter.substr(0, equals)), "charset")) continue;
    const auto charset = ascii_lower(parameter.substr(std::min(equals + 1, parameter.size())));
    if (charset != "utf-8" && charset != "\"utf-8\"" && charset != "utf8") return false;
  }
  return true;
}

/// What clients claim of any text when nobody chose a type: curl -d and axios the first, fetch()
/// the second.
bool is_unchosen_type(std::string_view type) {
  type = trimmed(type.substr(0, type.find(';')));
  return equals_ignoring_case(type, "application/x-www-form-urlencoded") ||
         equals_ignoring_case(type, "text/plain");
}

}  // namespace

result<void> check_content_type(const http::request& request) {
  const auto types = request.all_headers("content-type");
  if (types.empty()) return {};
  const auto type = types.front();
  // A real form is 415, but at the token route 400, as every bad request there (RFC 6749, 5.2).
  const bool may_be_json =
      statushive::trimmed(request.body).starts_with('{') || request.path.starts_with("/auth/");
  if (types.size() == 1 && (is_json_type(type) || (may_be_json && is_unchosen_type(type))))
    return {};
  const auto given = types.size() > 1 ? "there twice" : json_value(std::string(type)).summary();
  return error(errc::invalid_argument, std::string(unsupported_media_type),
               "Content-Type is " + given + ", allowed is application/json");
}

}  // namespace statushive::rest
