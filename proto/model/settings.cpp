#include "proto/model/settings.hpp"

#include <algorithm>

#include "proto/model/owned_resource.hpp"
#include "proto/vocabulary/proxy.hpp"

namespace statushive {
namespace {

constexpr row settings_rows[] = {
    {1, at<&settings::allow_targets>},
    {2, at<&settings::default_plan>},
    {3, at<&settings::require_apikey>},
    {4, at<&settings::shard_count>},
    {5, at<&settings::replication_factor>},
    {6, at<&settings::timing>},
    {7, at<&settings::cors_origins>},
    {8, at<&settings::anon_key>},
    {9, at<&settings::revision>},
    {10, at<&settings::notification_proxy>, {}, {.since_level = reliable_alerts_level}},
};

constexpr row patch_rows[] = {
    {1, at<&settings_patch::allow_targets>},
    {2, at<&settings_patch::default_plan>},
    {3, at<&settings_patch::require_apikey>},
    {4, at<&settings_patch::cors_origins>},
    {5, at<&settings_patch::anon_key>},
    {6, at<&settings_patch::replication_factor>, {}, {.since_level = 2}},
    {7, at<&settings_patch::timing>, {}, {.since_level = 2}},
    {8, at<&settings_patch::notification_proxy>, {}, {.since_level = reliable_alerts_level}},
};

/// A longer one that is wrong is not repeated in the error.
constexpr size_t shown_origin_bytes = 100;

bool is_key_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
         c == '_';
}

/// Scheme, host and perhaps port, as a browser writes them into the header Origin (RFC 6454, 6.2).
bool is_origin(std::string_view text) {
  if (text == "*") return true;
  const auto target = parse_url(text);
  const auto scheme_end = text.find("://");
  return target && text.find_first_of("/?#@ ", scheme_end + 3) == std::string_view::npos;
}

/// Settings are shown and stored as they are, so they cannot hold a password.
result<void> check_notification_proxy(const std::string& text) {
  if (text.empty()) return {};
  const auto proxy = parse_proxy(text, "notification_proxy");
  if (!proxy) return proxy.failure();
  if (!proxy->has_login()) return {};
  return invalid_field("notification_proxy", "has a login, but cluster settings are not secret")
      .hinting("put the address with its login into the setting proxy of each channel instead");
}

}  // namespace

const record& settings::rows() {
  return record::of<settings, settings_rows, "settings">();
}
const record& settings_patch::rows() {
  return record::of<settings_patch, patch_rows, "settings patch">();
}

bool settings::is_sound() const {
  return shard_count > 0 && shard_count <= shard_count_max && replication_factor > 0;
}

cluster_timing timing_of(timing_profile profile) {
  using std::chrono::milliseconds;
  if (profile == timing_profile::lan) {
    return {milliseconds(300), milliseconds(50), milliseconds(1000), milliseconds(2000)};
  }
  return {milliseconds(1000), milliseconds(100), milliseconds(3000), milliseconds(5000)};
}

settings settings_patch::applied_to(settings current) const {
  if (allow_targets) current.allow_targets = *allow_targets;
  if (default_plan) current.default_plan = *default_plan;
  if (require_apikey) current.require_apikey = *require_apikey;
  if (cors_origins) current.cors_origins = *cors_origins;
  if (anon_key) current.anon_key = *anon_key;
  if (replication_factor) current.replication_factor = *replication_factor;
  if (timing) current.timing = *timing;
  if (notification_proxy) current.notification_proxy = *notification_proxy;
  return current;
}

result<void> validate(const settings& value) {
  if (value.allow_targets.size() > allow_targets_max) {
    return invalid_field("allow_targets", "has " + std::to_string(value.allow_targets.size()) +
                                              " ranges, 0 to " + std::to_string(allow_targets_max) +
                                              " are allowed");
  }
  if (value.cors_origins.size() > cors_origins_max) {
    return invalid_field("cors_origins", "has " + std::to_string(value.cors_origins.size()) +
                                             " origins, 0 to " + std::to_string(cors_origins_max) +
                                             " are allowed");
  }
  for (const auto& origin : value.cors_origins) {
    if (is_origin(origin)) continue;
    const auto given = origin.size() <= shown_origin_bytes
                           ? "'" + origin + "'"
                           : "a text of " + std::to_string(origin.size()) + " bytes";
    return invalid_field("cors_origins",
                         "has " + given + ", an origin is such as https://app.example.com, or *");
  }
  if (value.replication_factor < 1 || value.replication_factor > replicas_max) {
    return invalid_field("replication_factor", "is " + std::to_string(value.replication_factor) +
                                                   ", 1 to " + std::to_string(replicas_max) +
                                                   " are allowed");
  }
  if (auto sound = check_notification_proxy(value.notification_proxy); !sound) return sound;
  if (value.anon_key.empty() && !value.require_apikey) return {};
  const auto length = value.anon_key.size();
  if (length < anon_key_characters_min || length > anon_key_characters_max ||
      !std::all_of(value.anon_key.begin(), value.anon_key.end(), is_key_character)) {
    return invalid_field("anon_key", "must be " + std::to_string(anon_key_characters_min) + " to " +
                                         std::to_string(anon_key_characters_max) +
                                         " letters, digits, '-' or '_'");
  }
  return {};
}

}  // namespace statushive
