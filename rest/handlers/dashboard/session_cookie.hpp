#pragma once

#include <string>
#include <string_view>

#include "rest/http/message.hpp"

namespace statushive::rest {

/// Below it are the only routes that get a cookie of the dashboard.
inline constexpr char session_path[] = "/auth/v1/session";

/// One that no script can read.
struct session_cookie {
  std::string_view name;
  std::string_view same_site;

  /// Empty where the request has none.
  [[nodiscard]] std::string_view in(const http::request& request) const;
  /// For Set-Cookie, behind the value.
  [[nodiscard]] std::string attributes(const http::request& request) const;
  [[nodiscard]] http::response set(http::response made, const std::string& value_and_more) const;
};

/// Holds a refresh token.
inline constexpr session_cookie login_cookie{"statushive_session", "Strict"};

}  // namespace statushive::rest
