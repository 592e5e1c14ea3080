#pragma once

#include <algorithm>
#include <string>
#include <string_view>

#include "proto/model/status_page.hpp"

namespace statushive::rest {

/// A link to another path of the same server, from a page at `from`: relative, so that it holds
/// whatever host and path proxies put before both. REQUIRES: `to` has no slash at its front
[[nodiscard]] inline std::string link_from(std::string_view from, std::string_view to) {
  std::string link;
  for (auto depth = std::ranges::count(from, '/'); depth > 1; --depth)
    link += "../";
  return link.append(to);
}

/// `status/<slug>`, under which all of a page's routes are on each host that the server answers.
[[nodiscard]] inline std::string page_path(const status_page_spec& page) {
  return "status/" + page.slug;
}

/// The same as a link from the page itself, which is at `/` of its own domains, too: there is
/// nothing above that, so the dots do no harm (RFC 3986, 5.4.2).
[[nodiscard]] inline std::string page_link(const status_page_spec& page) {
  return link_from("/status/", page_path(page));
}

/// Stands for the server's address in what is made before anybody asks. No text of people has this
/// character (plain_text).
inline constexpr std::string_view server_mark = "\uffff";

/// For what is read elsewhere, where a path leads nowhere: on the page's first own domain, else at
/// the public URL of the server, else with server_mark.
[[nodiscard]] inline std::string page_address(const status_page_spec& page,
                                              const std::string& public_url) {
  auto server = page.domains.empty() ? public_url : "https://" + page.domains.front();
  if (server.empty()) server = server_mark;
  return server + '/' + page_path(page);
}

}  // namespace statushive::rest
