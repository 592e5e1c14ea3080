#include "actors/checks/web/headers.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <cstring>

#include <openssl/evp.h>

#include "proto/vocabulary/text.hpp"

namespace statushive::checks {
namespace {

bool begins_in_any_case(std::string_view text, std::string_view with) {
  return text.size() >= with.size() && strncasecmp(text.data(), with.data(), with.size()) == 0;
}

bool has_header(std::string_view headers, std::string_view name) {
  for (; !headers.empty(); headers.remove_prefix(headers.find('\n') + 1)) {
    if (begins_in_any_case(headers, name) && headers[name.size()] == ':') return true;
  }
  return false;
}

/// RFC 9110, 5.6.2.
bool is_token(std::string_view name) {
  return !name.empty() &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789!#$%&'*+-.^_`|~") ==
             std::string_view::npos;
}

}  // namespace

std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    const auto end = std::min(text.find_first_of("\r\n"), text.size() - 1) + 1;
    if (const auto line = trimmed(text.substr(0, end)); !line.empty()) lines.push_back(line);
    text.remove_prefix(end);
  }
  return lines;
}

std::pair<std::string, std::string_view> split_header(std::string_view line) {
  const auto colon = line.find(':');
  if (colon == std::string_view::npos) return {};
  return {ascii_lower(line.substr(0, colon)), trimmed(line.substr(colon + 1))};
}

uint16_t status_in(std::string_view line) {
  uint16_t status = 0;
  if (line.size() >= 12 && line.starts_with("HTTP/1."))
    std::from_chars(line.data() + 9, line.data() + 12, status);
  return status < 100 ? 0 : status;
}

std::string base64(std::string_view bytes) {
  std::string text((bytes.size() + 2) / 3 * 4, '\0');
  EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()),
                  reinterpret_cast<const unsigned char*>(bytes.data()),
                  static_cast<int>(bytes.size()));
  return text;
}

bool is_stream(std::string_view content_type) {
  constexpr std::array kinds{"text/event-stream", "multipart/x-mixed-replace", "audio/", "video/"};
  return std::ranges::any_of(
      kinds, [&](const char* kind) { return begins_in_any_case(content_type, kind); });
}

std::string_view path_of(std::string_view url) {
  url = url.substr(0, url.find('#'));
  return url.substr(std::min(url.find_first_of("/?", url.find("//") + 2), url.size()));
}

result<void> validate_headers(const std::string& field, std::string_view text) {
  for (const auto line : lines_of(text)) {
    const auto [name, value] = split_header(line);
    const bool is_ours =
        name == "content-length" || name == "transfer-encoding" || name == "connection";
    if (is_token(name) && !has_control_characters(value) && !is_ours) continue;
    const auto number = std::to_string(std::count(text.data(), line.data(), '\n') + 1);
    return invalid_field(field, "has in line " + number +
                                    (is_ours ? " the header " + name + ", which a check sets itself"
                                             : " something else than `Name: value`"));
  }
  return {};
}

std::string headers_for(const monitor_spec& spec, origin_of_hop origin) {
  std::string headers;
  headers.reserve(160);
  for (const auto line : lines_of(spec.headers)) {
    const auto name = split_header(line).first;
    if (origin == origin_of_hop::same ||
        (name != "authorization" && name != "cookie" && name != "host"))
      headers.append(line).append("\r\n");
  }
  if (origin == origin_of_hop::same) {
    for (const auto line : lines_of(spec.secret_headers))
      headers.append(line).append("\r\n");
    if (!spec.bearer_token.empty())
      add_default(headers, "Authorization", "Bearer " + std::string(trimmed(spec.bearer_token)));
    if (!spec.username.empty() || !spec.password.empty())
      add_default(headers, "Authorization", "Basic " + base64(spec.username + ':' + spec.password));
  }
  add_default(headers, "User-Agent", "StatusHive/" STATUSHIVE_VERSION);
  return headers;
}

void add_default(std::string& headers, std::string_view name, std::string_view value) {
  if (!has_header(headers, name)) headers.append(name).append(": ").append(value).append("\r\n");
}

std::string request_head(http_method method, std::string_view url, const url_target& to,
                         const std::string& headers) {
  const auto path = path_of(url);
  std::string head;
  head.reserve(url.size() + headers.size() + 32);
  head.append(name_of(method))
      .append(path.starts_with('/') ? " " : " /")
      .append(path)
      .append(" HTTP/1.1\r\n");
  if (!has_header(headers, "Host")) {
    head.append("Host: ").append(to.host.find(':') == std::string::npos ? to.host
                                                                        : '[' + to.host + ']');
    if (to.port != (to.is_tls ? 443 : 80)) head.append(":").append(std::to_string(to.port));
    head.append("\r\n");
  }
  head.append(headers).append("\r\n");
  return head;
}

}  // namespace statushive::checks
