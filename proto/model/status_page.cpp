#include "proto/model/status_page.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "proto/vocabulary/text.hpp"

namespace statushive {
namespace {

constexpr row spec_rows[] = {
    {1, at<&status_page_spec::name>},
    {2, at<&status_page_spec::slug>},
    {3, at<&status_page_spec::theme>},
    {4, at<&status_page_spec::is_public>},
    {5, at<&status_page_spec::monitors>},
    {6, at<&status_page_spec::groups>},
    {7, at<&status_page_spec::description>},
    {8, at<&status_page_spec::logo>},
    {9, at<&status_page_spec::accent_color>},
    {10, at<&status_page_spec::time_zone>},
    {11, at<&status_page_spec::language>},
    {12, at<&status_page_spec::domains>},
    {13, at<&status_page_spec::password_hash>},
    {14, at<&status_page_spec::shows_response_times>},
    {15, at<&status_page_spec::is_indexed>},
    {16,
     at<&status_page_spec::is_frameable>,
     {},
     {.how = storing::unless_default, .since_level = 4}},
    {17, at<&status_page_spec::has_mail>, {}, {.since_level = 5}},
};

constexpr size_t group_id_bytes_max = 64;
constexpr size_t time_zone_bytes_max = 64;
constexpr size_t domain_bytes_max = 253;  // RFC 1035, 2.3.4, without the root's dot.

bool is_lower_alphanumeric(char c) {
  return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
}
bool is_slug_character(char c) {
  return is_lower_alphanumeric(c) || c == '-';
}

result<void> check_count(std::string field, size_t count, size_t most) {
  if (count <= most) return {};
  return invalid_field(std::move(field), "has " + std::to_string(count) + " entries, at most " +
                                             std::to_string(most) + " are allowed");
}

result<void> check_optional_text(std::string field, std::string_view text, size_t most) {
  if (text.empty()) return {};
  return validate_text(std::move(field), text, most);
}

/// Ids, names, parents; counts each group's depth.
result<void> check_groups(const std::vector<page_group>& groups) {
  if (auto few = check_count("groups", groups.size(), page_groups_max); !few) return few;
  std::vector<std::pair<std::string_view, size_t>> depths;
  for (size_t i = 0; i < groups.size(); ++i) {
    const auto& group = groups[i];
    const auto path = "groups[" + std::to_string(i) + "].";
    const auto find = [&](std::string_view id) {
      return std::ranges::find(depths, id, &std::pair<std::string_view, size_t>::first);
    };
    if (group.id.empty() || group.id.size() > group_id_bytes_max ||
        !std::ranges::all_of(group.id, is_slug_character)) {
      return invalid_field(path + "id",
                           "is \"" + group.id + "\", 1 to 64 of a to z, 0 to 9 and - are allowed");
    }
    if (find(group.id) != depths.end()) {
      return invalid_field(path + "id", "is \"" + group.id + "\", as that of another group");
    }
    if (auto named = validate_label(path + "name", group.name, page_name_characters_max); !named)
      return named;
    auto described = check_optional_text(path + "description", group.description,
                                         page_description_characters_max);
    if (!described) return described;
    size_t depth = 1;
    if (!group.parent.empty()) {
      const auto parent = find(group.parent);
      if (parent == depths.end()) {
        return invalid_field(path + "parent_id",
                             "is \"" + group.parent + "\", which is no group before this one");
      }
      depth = parent->second + 1;
    }
    if (depth > page_group_depth_max) {
      return invalid_field(path + "parent_id",
                           "puts it " + std::to_string(depth) + " levels deep, " +
                               std::to_string(page_group_depth_max) + " are allowed");
    }
    depths.emplace_back(group.id, depth);
  }
  return {};
}

result<void> check_monitors(const status_page_spec& spec) {
  if (auto few = check_count("monitor_ids", spec.monitors.size(), page_monitors_max); !few)
    return few;
  std::set<monitor_id> seen;
  for (const auto& shown : spec.monitors) {
    const auto subject = "of the monitor " + shown.id.str() + ' ';
    if (!seen.insert(shown.id).second)
      return invalid_field("monitor_ids", "names " + shown.id.str() + " more than once");
    if (!shown.name.empty()) {
      auto named = validate_label("monitor_settings", shown.name, page_name_characters_max);
      if (!named) return named;
    }
    auto described =
        check_optional_text("monitor_settings", shown.description, page_description_characters_max);
    if (!described) return described;
    if (!shown.group.empty() &&
        std::ranges::find(spec.groups, shown.group, &page_group::id) == spec.groups.end()) {
      return invalid_field("monitor_settings", subject + "names the group \"" + shown.group +
                                                   "\", which the page does not have");
    }
  }
  return {};
}

/// Labels of letters, digits and hyphens, at least two (RFC 1123, 2.1).
bool is_host_name(std::string_view text) {
  if (text.size() > domain_bytes_max || text.find('.') == std::string_view::npos) return false;
  while (true) {
    const auto dot = text.find('.');
    const auto label = text.substr(0, dot);
    if (label.empty() || label.size() > 63 || !std::ranges::all_of(label, is_slug_character) ||
        label.front() == '-' || label.back() == '-') {
      return false;
    }
    if (dot == std::string_view::npos) break;
    text.remove_prefix(dot + 1);
  }
  return !std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

result<void> check_domains(const std::vector<std::string>& domains) {
  if (auto few = check_count("domains", domains.size(), page_domains_max); !few) return few;
  for (size_t i = 0; i < domains.size(); ++i) {
    const auto field = "domains[" + std::to_string(i) + ']';
    if (!is_host_name(domains[i])) {
      return invalid_field(field, "is \"" + domains[i] +
                                      "\", a host name in lower case is expected, such as "
                                      "status.example.com");
    }
    if (std::find(domains.begin(), domains.begin() + static_cast<ptrdiff_t>(i), domains[i]) !=
        domains.begin() + static_cast<ptrdiff_t>(i)) {
      return invalid_field(field, "is \"" + domains[i] + "\", which is there already");
    }
  }
  return {};
}

result<void> check_logo(const std::optional<page_logo>& logo) {
  if (!logo) return {};
  constexpr std::array<std::string_view, 5> types{"image/png", "image/jpeg", "image/svg+xml",
                                                  "image/webp", "image/gif"};
  if (std::ranges::find(types, logo->media_type) == types.end()) {
    return invalid_field("logo", "is of type \"" + logo->media_type +
                                     "\", PNG, JPEG, SVG, WebP and GIF are allowed");
  }
  if (logo->bytes.empty() || logo->bytes.size() > page_logo_bytes_max) {
    return invalid_field("logo", "has " + std::to_string(logo->bytes.size()) + " bytes, 1 to " +
                                     std::to_string(page_logo_bytes_max) + " are allowed");
  }
  return {};
}

result<void> check_look(const status_page_spec& spec) {
  const auto is_hex = [](char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); };
  const std::string_view color = spec.accent_color;
  if (!color.empty() &&
      (color.size() != 7 || color[0] != '#' || !std::ranges::all_of(color.substr(1), is_hex))) {
    return invalid_field("accent_color",
                         "is \"" + spec.accent_color + "\", #rrggbb in lower case is expected");
  }
  const auto is_zone_character = [](char c) {
    return is_slug_character(c) || (c >= 'A' && c <= 'Z') || c == '/' || c == '_' || c == '+';
  };
  if (spec.time_zone.empty() || spec.time_zone.size() > time_zone_bytes_max ||
      !std::ranges::all_of(spec.time_zone, is_zone_character)) {
    return invalid_field("time_zone", "is \"" + spec.time_zone +
                                          "\", the name of a zone is expected, such as "
                                          "Europe/Paris");
  }
  return {};
}

/// The letter without its accent, for the Latin letters of U+00C0 to U+017F; 0 for others.
char base_letter(unsigned code_point) {
  using namespace std::string_view_literals;
  constexpr auto latin1 = "aaaaaaaceeeeiiiidnooooo\0ouuuuytsaaaaaaaceeeeiiiidnooooo\0ouuuuyty"sv;
  constexpr auto extended =
      "aaaaaaccccccccddddeeeeeeeeeegggggggghhhhiiiiiiiiiiiijjkkkllllllllll"
      "nnnnnnnnnoooooooorrrrrrssssssssttttttuuuuuuuuuuuuwwyyyzzzzzzs"sv;
  static_assert(latin1.size() == 64 && extended.size() == 128);
  if (code_point >= 0xc0 && code_point < 0x100) return latin1[code_point - 0xc0];
  if (code_point >= 0x100 && code_point < 0x180) return extended[code_point - 0x100];
  return 0;
}

}  // namespace

const record& page_group::rows() {
  return record::numbered<"page group", &page_group::id, &page_group::name,
                          &page_group::description, &page_group::parent>();
}
const record& page_monitor::rows() {
  return record::numbered<"page monitor", &page_monitor::id, &page_monitor::name,
                          &page_monitor::description, &page_monitor::group>();
}
const record& page_logo::rows() {
  return record::numbered<"page logo", &page_logo::media_type, &page_logo::bytes>();
}
const record& status_page_spec::rows() {
  return record::of<status_page_spec, spec_rows, "status page">();
}
bool is_slug(std::string_view text) {
  return text.size() >= slug_bytes_min && text.size() <= slug_bytes_max &&
         std::ranges::all_of(text, is_slug_character) && text.front() != '-' && text.back() != '-';
}

std::string slug_from(std::string_view name) {
  std::string slug;
  const auto append = [&](char c) {
    if (is_lower_alphanumeric(c)) {
      slug += c;
    } else if (!slug.empty() && slug.back() != '-') {
      slug += '-';
    }
  };
  const auto lower = ascii_lower(name);
  for (size_t at = 0; at < lower.size() && slug.size() < slug_bytes_max;) {
    const auto length =
        std::max<size_t>(utf8_character_bytes(std::string_view(lower).substr(at)), 1);
    if (length == 2) {
      const auto code_point = (static_cast<unsigned char>(lower[at]) & 0x1fu) << 6 |
                              (static_cast<unsigned char>(lower[at + 1]) & 0x3fu);
      append(base_letter(code_point));
    } else {
      append(length == 1 ? lower[at] : '-');
    }
    at += length;
  }
  while (slug.ends_with('-'))
    slug.pop_back();
  return slug.size() < slug_bytes_min ? "status" : slug;
}

result<void> validate(const status_page_spec& spec) {
  if (auto named = validate_label("name", spec.name, page_name_characters_max); !named)
    return named;
  if (!is_slug(spec.slug)) {
    return invalid_field("slug", "is \"" + spec.slug +
                                     "\", 3 to 63 of a to z, 0 to 9 and - are allowed, with no "
                                     "hyphen at either end");
  }
  if (auto sound = check_groups(spec.groups); !sound) return sound;
  if (auto sound = check_monitors(spec); !sound) return sound;
  auto described =
      check_optional_text("description", spec.description, page_description_characters_max);
  if (!described) return described;
  if (auto sound = check_logo(spec.logo); !sound) return sound;
  if (auto sound = check_look(spec); !sound) return sound;
  return check_domains(spec.domains);
}

}  // namespace statushive
