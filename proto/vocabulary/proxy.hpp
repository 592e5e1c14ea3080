#pragma once

#include <string>
#include <string_view>

#include "proto/vocabulary/network.hpp"
#include "proto/vocabulary/result.hpp"

namespace statushive {

/// A proxy that outgoing notifications pass through. A value; safe to copy between threads.
struct proxy_address {
  std::string scheme;  ///< `http`, `https` or `socks5`. The proxy always resolves names itself.
  url_target server;
  std::string user;      ///< Percent-decoded; empty if there is no login.
  std::string password;  ///< Percent-decoded.

  [[nodiscard]] bool has_login() const { return !user.empty() || !password.empty(); }
  /// `scheme://host:port`, without the login.
  [[nodiscard]] std::string str() const;
};

/// Parses `SCHEME://[USER[:PASSWORD]@]HOST[:PORT]`. The scheme is `http`, `https`, `socks5` or
/// `socks5h`, and the port defaults to 80, 443 or 1080. Errors: invalid_argument at `field`, with
/// the position of the mistake and an example. They never repeat the text, which may be a secret.
[[nodiscard]] result<proxy_address> parse_proxy(std::string_view text,
                                                std::string_view field = "proxy");

}  // namespace statushive
