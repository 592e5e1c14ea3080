#pragma once

#include <string>
#include <vector>

#include "proto/vocabulary/network.hpp"
#include "rest/http/message.hpp"

namespace statushive::rest {

/// How people and programs reach the node, which may be behind proxies and below a path.
struct outside_address {
  std::string public_url;  ///< The operator's word, which rules; empty: each request says it.
  /// Whose X-Forwarded-Host and -Prefix count. From others they could put links to another site
  /// into what caches keep.
  std::vector<cidr> trusted_proxies;

  /// `https://example.com/uptime`, without a slash at its end. Goes into HTML, XML, JSON and shells
  /// as it is: of an odd host nothing is kept.
  [[nodiscard]] std::string of(const http::request& request) const;
  /// The host that the visitor asked for: in lower case, without port.
  [[nodiscard]] std::string host_of(const http::request& request) const;
};

/// Whether the visitor came by HTTPS, as a proxy says it.
[[nodiscard]] bool is_secure(const http::request& request);

}  // namespace statushive::rest
