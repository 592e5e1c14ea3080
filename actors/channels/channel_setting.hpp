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
  body,     ///< JSON with placeholders.
  message,  ///< Plain text with placeholders.
  boolean,
  proxy,
  certificate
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
                               {setting_kind::body, "template"},
                               {setting_kind::message, "message"},
                               {setting_kind::boolean, "boolean"},
                               {setting_kind::proxy, "proxy"},
                               {setting_kind::certificate, "certificate"}});

/// One setting of a channel type. Its patterns are in RE2's syntax and may be empty.
struct channel_setting {
  std::string name;
  setting_kind kind = setting_kind::text;
  bool is_required = false;
  bool is_secret = false;
  bool is_generated = false;  ///< A key to sign with, which never leaves.
  std::string fallback;
  std::vector<std::string> choices;
  std::string example;
  std::string description;   ///< What it is and where to get it; a user's own type may have none.
  bool is_advanced = false;  ///< Rarely needed, so forms fold it away.
  bool is_common = false;    ///< See common_settings.hpp.

  std::string pattern;        ///< A value that does not match as a whole is refused.
  std::string other_forms;    ///< Accepted in place of a phone number or an element of a list.
  std::string wanted;         ///< What errors say that it takes; empty: its kind or pattern.
  std::string usual_pattern;  ///< A value that does not match as a whole causes a warning.
  std::string warning;        ///< That warning; empty: a general one.

  uint32_t since_level = 1;   ///< Nodes below this feature level do not know it.
  std::string level_pattern;  ///< Not empty: `since_level` holds only for values that contain it.

  std::string occasion;  ///< Not empty: it counts only for an `alert`, or for a `recovery`.
  std::string replaces;  ///< The value of a message that it overrides, such as `loudness`.
  std::string fills;     ///< Of a JSON template: the part of the request, `json` or `query`.
};

/// What forms and help know of a channel type.
struct channel_form {
  std::string name;
  std::string label;
  std::string repeat;  ///< What people see of a repeat: `merged`, `replaced` or `visible`.
  std::vector<channel_setting> settings;
};

}  // namespace statushive
