#include "rest/https/plain_http.hpp"

#include <algorithm>
#include <cctype>

#include "proto/model/node_config.hpp"

namespace statushive::rest {
namespace {

/// Of base64url (RFC 8555, 8.3), so that no answer repeats anybody's markup; else empty.
std::string_view challenge_token(std::string_view path) {
  constexpr std::string_view folder = "/.well-known/acme-challenge/";
  if (!path.starts_with(folder)) return {};
  path.remove_prefix(folder.size());
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_';
  };
  return std::ranges::all_of(path, is_plain) ? path : std::string_view();
}

}  // namespace

http::response answer_plainly(const http::request& request, uint16_t https_port,
                              const acme_key* account) {
  if (const auto token = challenge_token(request.path); account != nullptr && !token.empty())
    return {200, "application/octet-stream", account->authorization_for(token), {}};
  const auto* host = request.header("host");
  const auto asked = parse_url("http://" + (host != nullptr ? *host : ""));
  const bool is_reading =
      request.method == http::method::get || request.method == http::method::head;
  if (!asked || !is_reading || request.header("authorization") != nullptr) {
    return {400,
            "application/json",
            R"({"error":"this server takes HTTPS only","code":"bad_request",)"
            R"("hint":"begin the address with https://"})",
            {}};
  }
  auto place = endpoint{asked->host, https_port}.str();
  if (https_port == 443) place.erase(place.rfind(':'));
  const auto query = std::min(request.target.find('?'), request.target.size());
  return {301,
          {},
          {},
          {{"Location", "https://" + place + request.path + request.target.substr(query)}}};
}

}  // namespace statushive::rest
