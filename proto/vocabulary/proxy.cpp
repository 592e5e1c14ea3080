#include "proto/vocabulary/proxy.hpp"

#include <algorithm>
#include <charconv>

#include "proto/vocabulary/text.hpp"

namespace statushive {
namespace {

constexpr scheme_rule proxy_schemes[] = {
    {"http", 80}, {"https", 443, true}, {"socks5", 1080}, {"socks5h", 1080}};
/// The most that SOCKS5 can carry of a user name or a password (RFC 1929, section 2).
constexpr size_t socks_login_bytes_max = 255;

/// Reads the parts of one text from left to right. All offsets count bytes of that text.
class proxy_reader {
 public:
  proxy_reader(std::string_view text, std::string_view field) : text_(text), field_(field) {}

  [[nodiscard]] result<proxy_address> read() const {
    if (text_.size() > url_characters_max)
      return mistake(url_characters_max, "exceeds the allowed length");
    const auto is_blank = [](unsigned char c) { return c <= ' ' || c == 0x7f; };
    if (const auto blank = std::ranges::find_if(text_, is_blank); blank != text_.end())
      return mistake(static_cast<size_t>(blank - text_.begin()), "has a space or a line break");
    const auto scheme_end = text_.find("://");
    const auto scheme = ascii_lower(text_.substr(0, scheme_end));
    if (scheme_end == std::string_view::npos ||
        std::ranges::count(proxy_schemes, scheme, &scheme_rule::name) == 0) {
      return mistake(0, "needs http://, https:// or socks5://");
    }
    proxy_address proxy;
    proxy.scheme = scheme == "socks5h" ? "socks5" : scheme;
    auto host_at = scheme_end + 3;
    // The last @ ends the login, so that a pasted password may contain one.
    if (const auto login_end = text_.rfind('@'); login_end != std::string_view::npos) {
      if (auto login = read_login(host_at, login_end, proxy); !login) return login.failure();
      host_at = login_end + 1;
    }
    auto server = read_server(scheme, host_at);
    if (!server) return server.failure();
    proxy.server = *std::move(server);
    return proxy;
  }

 private:
  [[nodiscard]] error mistake(size_t offset, const std::string& what) const {
    const auto position = utf8_characters(text_.substr(0, offset)) + 1;
    return invalid_field(std::string(field_),
                         what + " at character " + std::to_string(position) +
                             "; write it like http://proxy.example.com:3128 or "
                             "socks5://proxy.example.com:1080");
  }

  [[nodiscard]] result<std::string> decoded(size_t from, size_t to, size_t bytes_max) const {
    std::string bytes;
    for (auto at = from; at < to; ++at) {
      auto byte = static_cast<uint8_t>(text_[at]);
      if (byte == '%') {
        const auto* digits = text_.data() + at + 1;
        if (to - at < 3 || std::from_chars(digits, digits + 2, byte, 16).ptr != digits + 2 ||
            byte < ' ') {
          return mistake(at, "has a percent sign that must be written as %25");
        }
        at += 2;
      }
      bytes += static_cast<char>(byte);
    }
    if (bytes.size() <= bytes_max) return bytes;
    return mistake(from,
                   "has a user or password of more than " + std::to_string(bytes_max) + " bytes");
  }

  [[nodiscard]] result<void> read_login(size_t from, size_t to, proxy_address& into) const {
    const auto most = into.scheme == "socks5" ? socks_login_bytes_max : url_characters_max;
    const auto colon = std::min(text_.find(':', from), to);
    auto user = decoded(from, colon, most);
    if (!user) return user.failure();
    auto password = decoded(colon + 1, to, most);
    if (!password) return password.failure();
    into.user = *std::move(user);
    into.password = *std::move(password);
    return {};
  }

  [[nodiscard]] result<url_target> read_server(const std::string& scheme, size_t from) const {
    const auto end = std::min(text_.find_first_of("/?#", from), text_.size());
    const auto authority = text_.substr(from, end - from);
    const auto behind_address = authority.starts_with('[') ? authority.find(']') : 0;
    const auto colon = std::min(authority.find(':', behind_address), authority.size());
    const auto parsed = [&](std::string_view part) {
      return parse_url(browser_url(scheme + "://" + std::string(part)), proxy_schemes);
    };
    if (!parsed(authority.substr(0, colon))) return mistake(from, "needs a host name or address");
    auto server = parsed(authority);
    if (!server) return mistake(from + colon + 1, "needs a port from 1 to 65535");
    if (end < text_.size() && text_.substr(end) != "/")
      return mistake(end, "must end after the port, but goes on");
    return server;
  }

  std::string_view text_;
  std::string_view field_;
};

}  // namespace

std::string proxy_address::str() const {
  const auto host = server.literal ? server.literal->str() : server.host;
  const bool is_v6 = host.find(':') != std::string::npos;
  return scheme + "://" + (is_v6 ? '[' + host + ']' : host) + ':' + std::to_string(server.port);
}

result<proxy_address> parse_proxy(std::string_view text, std::string_view field) {
  return proxy_reader(text, field).read();
}

}  // namespace statushive
