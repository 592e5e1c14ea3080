#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "proto/vocabulary/enum_names.hpp"

namespace statushive {

enum class setting_kind : uint8_t {
  text,
  url,
  host,
  email,
  emails,
  phone,
  phones,
  number,
  choice,
  headers,
  body
};
template <>
inline constexpr auto names_of_enum<setting_kind> =
    names_table<setting_kind>({{setting_kind::text, "text"},
                               {setting_kind::url, "url"},
                               {setting_kind::host, "host"},
                               {setting_kind::email, "email"},
                               {setting_kind::emails, "emails"},
                               {setting_kind::phone, "phone"},
                               {setting_kind::phones, "phones"},
                               {setting_kind::number, "number"},
                               {setting_kind::choice, "choice"},
                               {setting_kind::headers, "headers"},
                               {setting_kind::body, "template"}});

/// One thing that people tell a channel of some type.
struct channel_setting {
  std::string name;
  setting_kind kind = setting_kind::text;
  bool is_required = false;
  bool is_secret = false;
  bool is_generated = false;  ///< A key to sign with, which never leaves.
  std::string fallback;
  std::vector<std::string> choices;
  std::string pattern;  ///< Of the whole value, in RE2's syntax; may be empty.
  std::string example;
};

/// What forms and help know of a channel type.
struct channel_form {
  std::string name;
  std::string label;
  std::string repeat;  ///< What people see of a repeat: `merged`, `replaced` or `visible`.
  std::vector<channel_setting> settings;
};

}  // namespace statushive
