#include "actors/channels/mail.hpp"

#include <array>
#include <ctime>

#include <re2/re2.h>

#include "actors/channels/safe_text.hpp"
#include "cluster/identity/base64url.hpp"
#include "proto/model/user.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::channels {
namespace {

/// No line of base64 has it.
constexpr const char* boundary = "=_statushive";

std::string domain_of(const std::string& address) {
  return address.substr(address.find('@') + 1);
}

/// RFC 2047, 2 and 5: lines of at most 76 characters, each word with whole characters.
std::string header_text(std::string_view given) {
  auto line = fitted(one_line(given), markup::none, {250});
  if (utf8_characters(line) == line.size() && line.find("=?") == line.npos) return line;
  std::string words;
  for (std::string_view rest = line; !rest.empty();) {
    size_t size = 0;
    while (size < rest.size() && size < 36)
      size += utf8_character_bytes(rest.substr(size));
    words +=
        (words.empty() ? "=?utf-8?b?" : "\r\n =?utf-8?b?") + to_base64(rest.substr(0, size)) + "?=";
    rest.remove_prefix(size);
  }
  return words;
}

/// RFC 5322, 3.4. An encoded word must not stand in quotes (RFC 2047, 5).
std::string mailbox(const std::string& name, const std::string& address) {
  auto phrase = header_text(name);
  if (phrase.empty()) return address;
  if (phrase.starts_with("=?")) return phrase + "\r\n <" + address + '>';
  RE2::GlobalReplace(&phrase, R"(["\\])", R"(\\\0)");
  return '"' + phrase + "\" <" + address + '>';
}

std::string mail_date(timestamp moment) {
  const time_t seconds = to_ms(moment) / 1000;
  std::tm parts{};
  std::array<char, 40> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%a, %d %b %Y %T +0000",
                                     gmtime_r(&seconds, &parts))};
}

std::string body_part(const std::string& type, std::string content) {
  RE2::GlobalReplace(&content, "\n", "\r\n");
  auto part = std::string("--") + boundary + "\r\nContent-Type: " + type +
              "; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n\r\n";
  const auto encoded = to_base64(content);
  for (size_t at = 0; at < encoded.size(); at += 76)
    part += encoded.substr(at, 76) + "\r\n";
  return part;
}

std::string body_for(const json::object& values) {
  const auto title = one_line(text_in(values, "title"));
  const auto words = cleaned(text_in(values, "text"));
  auto lines = fitted(words, markup::html);
  RE2::GlobalReplace(&lines, "\n", "<br>\n");
  auto text = title + "\n\n" + words + '\n';
  auto html =
      R"(<!doctype html><html><body style="font:16px/1.5 sans-serif"><h1 style="font-size:20px">)" +
      fitted(title, markup::html) + "</h1>\n<p>" + lines + "</p>\n";
  for (const auto& [link, label] :
       {std::pair("link", "action"), std::pair("monitor.link", "monitor.action"),
        std::pair("unsubscribe", "unsubscribe_action")}) {
    const auto url = text_in(values, link);
    if (url.empty()) continue;
    text += '\n' + text_in(values, label) + '\n' + url + '\n';
    html +=
        "<p><a href=\"" + fitted(url, markup::html) + "\">" + text_in(values, label) + "</a></p>\n";
  }
  return body_part("text/plain", text) + body_part("text/html", html + "</body></html>\n") + "--" +
         boundary + "--\r\n";
}

}  // namespace

bool is_mail_address(std::string_view text) {
  return text.size() <= email_characters_max && is_utf8(text) && validate_email(text) &&
         text.find_first_of("<>()[],;:\\\"") == text.npos;
}

std::string mail_port_in(const json::object& settings) {
  if (settings.contains("port")) return text_in(settings, "port");
  const auto security = text_in(settings, "security");
  return security == "tls" ? "465" : security == "none" ? "25" : "587";
}

result<mail_server> mail_server_in(const json::object& settings) {
  const auto host = text_in(settings, "host");
  const auto port = mail_port_in(settings);
  auto security = text_in(settings, "security");
  // RFC 8314, 3.3.
  if (security.empty()) security = port == "465" ? "tls" : "starttls";
  if (uint16_t number = 0; !RE2::FullMatch(port, R"(([1-9]\d*))", &number)) {
    return invalid_field("settings.port", "is " + port + ", allowed is 1 to 65535");
  }
  mail_server server;
  server.needs_tls = security != "none";
  server.from = text_in(settings, "from");
  server.password = text_in(settings, "password");
  const bool has_oauth = settings.contains("oauth_url") || settings.contains("oauth_secret");
  for (const std::string name : {"oauth_url", "oauth_client", "oauth_secret"}) {
    if (has_oauth && !settings.contains(name))
      return invalid_field("settings." + name, "is needed for OAuth");
  }
  if (has_oauth || !server.password.empty())
    server.user = settings.contains("user") ? text_in(settings, "user") : server.from;
  if (!server.user.empty() && !server.needs_tls &&
      !RE2::FullMatch(host, R"(localhost|::1|127(\.\d+){3})")) {
    return invalid_field("settings.security", "is none, but a login needs starttls or tls");
  }
  server.url = (security == "tls" ? "smtps://" : "smtp://") +
               (host.find(':') == host.npos ? host : '[' + host + ']') + ':' + port + '/' +
               url_encoded(settings.contains("ehlo_name") ? text_in(settings, "ehlo_name")
                                                          : domain_of(server.from));
  return server;
}

std::string mail_for(const json::object& values, const std::string& from, const std::string& to) {
  std::string head;
  const auto add = [&](const std::string& name, const std::string& value) {
    head += name + ": " + value + "\r\n";
  };
  const auto id_of = [&](std::string_view which) {
    return '<' + text_in(values, which) + '@' + domain_of(from) + '>';
  };
  add("From", mailbox(text_in(values, "sender"), from));
  add("To", to);
  add("Subject", header_text(text_in(values, "subject")));
  add("Date", mail_date(parse_time(text_in(values, "at")).value_or(timestamp())));
  add("Message-ID", id_of("key"));
  if (id_of("thread") != id_of("key")) {
    add("In-Reply-To", id_of("thread"));
    add("References", id_of("thread"));
  }
  add("Auto-Submitted", "auto-generated");  // RFC 3834, 5.
  add("X-Auto-Response-Suppress", "All");
  if (values.contains("unsubscribe")) {
    add("List-Id", '<' + text_in(values, "list") + '.' + domain_of(from) + '>');
    add("List-Unsubscribe", '<' + text_in(values, "unsubscribe") + '>');
    add("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");  // RFC 8058, 3.1.
  }
  add("X-StatusHive-Event", text_in(values, "type"));
  add("X-StatusHive-Subject", text_in(values, "monitor.id"));
  add("MIME-Version", "1.0");
  add("Content-Type", std::string("multipart/alternative; boundary=\"") + boundary + '"');
  return head + "\r\n" + body_for(values);
}

}  // namespace statushive::channels
