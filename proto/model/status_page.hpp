#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/model/owned_resource.hpp"

namespace statushive {

/// Colours of a page. Stored; never renumber.
enum class page_theme : uint8_t { automatic = 1, light = 2, dark = 3 };
template <>
inline constexpr auto names_of_enum<page_theme> = names_table<page_theme>(
    {{page_theme::automatic, "auto"}, {page_theme::light, "light"}, {page_theme::dark, "dark"}});
/// Language of a page's own words. Stored; never renumber.
enum class page_language : uint8_t { english = 1, french = 2 };
template <>
inline constexpr auto names_of_enum<page_language> =
    names_table<page_language>({{page_language::english, "en"}, {page_language::french, "fr"}});

[[nodiscard]] constexpr std::string_view in_language(const translation& text,
                                                     page_language language) {
  return language == page_language::french ? text.french : text.english;
}

inline constexpr size_t page_name_characters_max = 200;
inline constexpr size_t page_description_characters_max = 2000;
inline constexpr size_t slug_bytes_min = 3;
inline constexpr size_t slug_bytes_max = 63;
inline constexpr size_t page_monitors_max = 500;
inline constexpr size_t page_groups_max = 50;
inline constexpr size_t page_group_depth_max = 4;
inline constexpr size_t page_domains_max = 10;
inline constexpr size_t page_logo_bytes_max = 64 * 1024;

/// Monitors of a page under one heading.
struct page_group {
  std::string id;  ///< Chosen by people; [a-z0-9-]{1,64}, unique in the page.
  std::string name;
  std::string description;
  std::string parent;  ///< Id of a group that stands before this one; empty: none.

  static const record& rows();
  friend bool operator==(const page_group&, const page_group&) = default;
};

/// A monitor on a page.
struct page_monitor {
  monitor_id id;
  std::string name;  ///< Shown in place of the monitor's; empty: the monitor's.
  std::string description;
  std::string group;  ///< Id of a group of the page; empty: above all groups.

  static const record& rows();
  friend bool operator==(const page_monitor&, const page_monitor&) = default;
};

/// A small picture in a page's head.
struct page_logo {
  std::string
      media_type;     ///< `image/png`, `image/jpeg`, `image/svg+xml`, `image/webp`, `image/gif`.
  std::string bytes;  ///< 1 to page_logo_bytes_max.

  static const record& rows();
  friend bool operator==(const page_logo&, const page_logo&) = default;
};

/// What a page's owner may choose.
struct status_page_spec {
  std::string name;
  std::string slug;  ///< ^[a-z0-9](?:[a-z0-9-]{1,61}[a-z0-9])$, unique in the cluster.
  page_theme theme = page_theme::automatic;
  bool is_public = true;
  std::vector<page_monitor> monitors;  ///< In the order in which they are shown, each once.
  std::vector<page_group> groups;      ///< Likewise; parents before their children.
  std::string description;
  std::optional<page_logo> logo;
  std::string accent_color;       ///< `#rrggbb`; empty: the product's.
  std::string time_zone = "UTC";  ///< IANA name.
  page_language language = page_language::english;
  std::vector<std::string> domains;  ///< Host names in lower case, unique in the cluster.
  std::string password_hash;         ///< Argon2id; empty: no password is asked for.
  bool shows_response_times = true;
  bool is_indexed = true;    ///< Whether search engines may list it.
  bool is_frameable = true;  ///< Whether other sites may show it in a frame.
  bool has_mail = false;     ///< It has an e-mail channel that has worked. Set by `apply`.

  static const record& rows();
  friend bool operator==(const status_page_spec&, const status_page_spec&) = default;
};

/// Everything that can be judged without the state: lengths, forms, groups that name each other.
/// Errors: invalid_argument at the field as the API names it.
[[nodiscard]] result<void> validate(const status_page_spec& spec);

/// Whether visitors can get its updates by e-mail.
[[nodiscard]] inline bool takes_subscribers(const status_page_spec& spec) {
  return spec.has_mail && spec.is_public && spec.password_hash.empty();
}

using status_page_patch = changes<status_page_spec>;
[[nodiscard]] bool is_slug(std::string_view text);
/// A slug for a page of that name: its letters and digits without accents, in lower case, joined by
/// hyphens; `status` where too few are left.
[[nodiscard]] std::string slug_from(std::string_view name);

/// A status page as the replicated state holds it.
using status_page = owned_resource<status_page_spec>;

}  // namespace statushive
