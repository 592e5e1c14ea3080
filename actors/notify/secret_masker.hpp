#pragma once

#include <set>
#include <string>
#include <string_view>

#include "actors/channels/channel_type.hpp"

namespace statushive::notify {

/// Removes secrets from what a provider says, because error pages often repeat the request. It
/// finds a secret as it is, in base64 at any offset, and with the escapes of URLs, JSON and HTML.
/// A value; of one thread.
class secret_masker {
 public:
  /// Shorter secrets would be found in any sentence, so only their longer forms are masked.
  static constexpr size_t secret_bytes_min = 6;

  void add(std::string_view secret);
  /// Adds a password, and the forms in which HTTP and SMTP send it along with the user.
  void add_login(const std::string& user, const std::string& password);
  /// Adds the settings that the type declares secret, and their parts: the path and each query
  /// value of a URL, and each value and token of headers.
  void add_settings(const channels::channel_type& type, const boost::json::object& settings);
  /// Adds the value of a header as it is sent, and the token or login behind its scheme.
  void add_header(std::string_view value);

  /// The text with `***` in place of each secret.
  [[nodiscard]] std::string masked(std::string_view text) const;

 private:
  void add_url(std::string_view url);

  std::set<std::string> secrets_;
  std::set<std::string> base64_parts_;  ///< What a secret becomes inside a longer base64 text.
};

}  // namespace statushive::notify
