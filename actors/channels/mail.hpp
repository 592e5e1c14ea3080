#pragma once

#include <string>
#include <string_view>

#include "actors/channels/channel_type.hpp"

namespace statushive::channels {

/// Whether it can stand in a header and in a command of SMTP: libcurl 7.88 passes CR LF in a
/// recipient on as a second command (mended by its commit bedeeaa4a7).
[[nodiscard]] bool is_mail_address(std::string_view text);

struct mail_server {
  std::string url;  ///< Its path is the name in EHLO.
  bool needs_tls = true;
  std::string from;
  std::string user;
  std::string password;
  std::string token;  ///< Of OAuth, in place of the password.
};

/// The setting `port`, or the usual port for `security`.
[[nodiscard]] std::string mail_port_in(const json::object& settings);

/// Without a token. Errors: invalid_argument at `settings.NAME`, for settings that do not go
/// together.
[[nodiscard]] result<mail_server> mail_server_in(const json::object& settings);

/// Text and HTML with the same words (RFC 5322, RFC 2046), the same bytes for the same values:
/// those of holes.hpp, and `sender`, `subject`, `unsubscribe`, `unsubscribe_action`, `list`.
/// REQUIRES: is_mail_address of both
[[nodiscard]] std::string mail_for(const json::object& values, const std::string& from,
                                   const std::string& to);

}  // namespace statushive::channels
