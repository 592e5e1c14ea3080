#include "rest/handlers/conventions/outside_address.hpp"

#include <algorithm>
#include <string_view>

#include "proto/vocabulary/text.hpp"
#include "rest/handlers/conventions/source_address.hpp"
#include "rest/http/syntax.hpp"

namespace statushive::rest {
namespace {

constexpr size_t characters_max = 255;
constexpr std::string_view unknown_host = "127.0.0.1:8080";

/// Whether it is of letters, digits and these.
bool is_plain(std::string_view text, std::string_view others) {
  return !text.empty() && text.size() <= characters_max && std::ranges::all_of(text, [&](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           others.find(c) != std::string_view::npos;
  });
}

/// What the nearest proxy wrote: each appends to what the one before it, or the visitor, sent.
std::string_view last_of(const http::request& request, std::string_view header) {
  const auto all = request.all_headers(header);
  if (all.empty()) return {};
  const std::string_view list = all.back();
  return http::trimmed(list.substr(list.rfind(',') + 1));
}

/// The host with its port, as the visitor wrote it; empty where nobody says it.
std::string_view asked_host(const http::request& request, const std::vector<cidr>& proxies) {
  if (is_from(request, proxies)) {
    if (const auto host = last_of(request, "x-forwarded-host"); !host.empty()) return host;
  }
  const auto* host = request.header("host");
  return host == nullptr ? std::string_view() : std::string_view(*host);
}

}  // namespace

std::string outside_address::of(const http::request& request) const {
  if (!public_url.empty()) return public_url;
  const auto host = asked_host(request, trusted_proxies);
  std::string address = is_secure(request) ? "https://" : "http://";
  address += is_plain(host, ".-:[]") ? host : unknown_host;
  if (!is_from(request, trusted_proxies)) return address;
  auto prefix = last_of(request, "x-forwarded-prefix");
  while (prefix.ends_with('/'))
    prefix.remove_suffix(1);
  if (prefix.starts_with('/') && is_plain(prefix, "/-._~")) address += prefix;
  return address;
}

std::string outside_address::host_of(const http::request& request) const {
  auto host = ascii_lower(asked_host(request, trusted_proxies));
  host.resize(std::min(host.find(':'), host.size()));
  if (host.ends_with('.')) host.pop_back();
  return host;
}

bool is_secure(const http::request& request) {
  const auto* scheme = request.header("x-forwarded-proto");
  return request.is_encrypted || (scheme != nullptr && *scheme == "https");
}

}  // namespace statushive::rest
