#include "rest/handlers/dashboard/session_cookie.hpp"

#include "rest/handlers/conventions/outside_address.hpp"
#include "rest/handlers/conventions/preferences.hpp"

namespace statushive::rest {

std::string_view session_cookie::in(const http::request& request) const {
  for (const auto& [called, value] : cookies(request)) {
    if (called == name) return value;
  }
  return {};
}

/// A cookie without Path gets the request's up to its last slash (RFC 6265, 5.1.4). So who asks
/// with a slash behind session_path gets the right one below any prefix that a proxy takes away.
std::string session_cookie::attributes(const http::request& request) const {
  auto all = "; HttpOnly; SameSite=" + std::string(same_site);
  if (request.path == session_path) all.append("; Path=").append(session_path);
  const auto* origin = request.header("origin");
  if (is_secure(request) || (origin != nullptr && origin->starts_with("https:"))) all += "; Secure";
  return all;
}

http::response session_cookie::set(http::response made, const std::string& value_and_more) const {
  made.headers.emplace_back("Set-Cookie", std::string(name) + '=' + value_and_more);
  return made;
}

}  // namespace statushive::rest
