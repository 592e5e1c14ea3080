#include "actors/channels/settings.hpp"

#include <algorithm>
#include <array>

#include <boost/json/serialize.hpp>
#include <re2/re2.h>

#include "actors/channels/common_settings.hpp"
#include "actors/channels/mail.hpp"
#include "actors/channels/requests.hpp"
#include "actors/channels/setting_values.hpp"
#include "cluster/identity/base64url.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::channels {
namespace {

error unknown_setting(const channel_type& type, const std::string& name) {
  std::string known;
  for (const auto& one : type.settings)
    known += (known.empty() ? "" : ", ") + one.name;
  return error(errc::invalid_argument, "unknown_field",
               "the type " + type.name + " has no setting " + json_value(name).summary())
      .at("settings." + name)
      .hinting("known here: " + known);
}

/// Moves the name of `"from": "Name <address>"` to `from_name`, unless that is given, too.
json::object with_sender_name(const channel_type& type, json::object given) {
  std::string name;
  if (!type.manner.sends_mail || !trimmed(text_in(given, "from_name")).empty() ||
      !RE2::FullMatch(text_in(given, "from"), R"re(\s*"?([^<>]*?)"?\s*<[^<>]*>\s*)re", &name)) {
    return given;
  }
  if (!name.empty()) given["from_name"] = name;
  return given;
}

/// The channel's own proxy with all that lets it read the requests; empty if it cannot read them.
std::string reading_proxy(const channel_type& type, const json::object& settings) {
  const auto proxy = common_setting(type, settings, "proxy");
  if (proxy.empty() || proxy == "none") return {};
  auto openings = common_setting(type, settings, "ca_certificate") +
                  common_setting(type, settings, "skip_verification");
  if (type.manner.sends_mail && text_in(settings, "security") == "none") openings += "smtp";
  if (text_in(type.send, "url").starts_with("http://")) openings += "http";
  for (const auto& about : type.settings) {
    const bool is_url = about.kind == setting_kind::url;
    if (is_url && server_in(about, text_in(settings, about.name)).starts_with("http://"))
      openings += about.name;
  }
  return openings.empty() ? openings : proxy + ' ' + openings;
}

/// How the change brings the channel's secrets to somebody new; empty if it does not.
std::string_view new_reader(const channel_type& type, const json::object& before,
                            const json::object& after) {
  for (const auto& about : type.settings) {
    if (after.contains(about.name) && server_in(about, text_in(after, about.name)) !=
                                          server_in(about, text_in(before, about.name))) {
      return "the server changes";
    }
  }
  if (type.manner.sends_mail && mail_port_in(after) != mail_port_in(before))
    return "the port changes";
  const auto proxy = reading_proxy(type, after);
  return proxy.empty() || proxy == reading_proxy(type, before) ? "" : "a proxy could read it";
}

result<void> check_together(const channel_type& type, const json::object& all) {
  if (type.manner.sends_mail) {
    if (const auto server = mail_server_in(all); !server) return server.failure();
    return {};
  }
  for (const auto& about : type.settings) {
    if (about.kind == setting_kind::body && all.contains(about.name) &&
        all.at(about.name).is_array() && sends_fields(type, all)) {
      return invalid_field(
          "settings." + about.name,
          "must be a JSON object to be sent as a form or query, such as " + about.example);
    }
  }
  return {};
}

}  // namespace

result<json::object> changed_settings(const channel_type& type, const json::object& before,
                                      const json::object& typed, const address_policy& policy) {
  for (const auto& one : typed) {
    const std::string name(one.key());
    if (std::ranges::count(type.settings, name, &channel_setting::name) == 0)
      return unknown_setting(type, name);
  }
  const auto given = with_sender_name(type, typed);
  json::object all;
  const channel_setting* left_behind = nullptr;
  for (const auto& about : type.settings) {
    const auto& name = about.name;
    if (!given.contains(name) && before.contains(name)) {
      all[name] = before.at(name);
      // A generated key never leaves, and a proxy's login goes to that proxy alone.
      if (about.is_secret && !about.is_generated && about.kind != setting_kind::proxy)
        left_behind = &about;
      continue;
    }
    const auto wanted =
        trimmed(text_in(given, name)).empty() ? json::value(about.fallback) : given.at(name);
    if (wanted == "" && about.is_required) {
      return error(errc::invalid_argument, "missing_field",
                   "settings." + name + " is missing, needed is " + allowed_for(about))
          .at("settings." + name);
    }
    if (wanted == "") continue;
    auto value = checked_setting(type, about, wanted, policy);
    if (!value) return value.failure();
    const bool is_off = value->is_bool() && !value->get_bool() && about.fallback.empty();
    if (!is_off) all[name] = *std::move(value);
  }
  if (auto sound = check_together(type, all); !sound) return sound.failure();
  if (const auto why = new_reader(type, before, all); !why.empty() && left_behind != nullptr) {
    return invalid_field("settings." + left_behind->name,
                         "must be given again, or null, when " + std::string(why));
  }
  return all;
}

result<void> check_level(const channel_type& type, const json::object& settings,
                         uint32_t cluster_level) {
  for (const auto& about : type.settings) {
    if (about.since_level <= cluster_level || !settings.contains(about.name)) continue;
    if (!about.level_pattern.empty() &&
        !RE2::PartialMatch(text_in(settings, about.name), about.level_pattern)) {
      continue;
    }
    const auto path = "settings." + about.name;
    return error(errc::failed_precondition, "feature_level_too_low",
                 (about.level_pattern.empty() ? path : "this value of " + path) +
                     " needs feature level " + std::to_string(about.since_level) +
                     ", and the cluster is at " + std::to_string(cluster_level))
        .at(path)
        .hinting("a member runs an older version: update all of them");
  }
  return {};
}

json::object generate_keys(const channel_type& type, json::object& settings,
                           random_source& random) {
  json::object made;
  for (const auto& about : type.settings) {
    if (!about.is_generated || settings.contains(about.name)) continue;
    std::array<uint8_t, 33> bytes{};
    random.fill(bytes);
    made[about.name] = settings[about.name] =
        "whsec_" + to_base64(std::string(bytes.begin(), bytes.end()));
  }
  return made;
}

void seal_settings(const channel_type& type, const json::object& settings, channel_spec& into,
                   const cluster::cluster_key& key, random_source& random) {
  json::object open;
  json::object secret;
  into.secrets.clear();
  for (const auto& about : type.settings) {
    if (!settings.contains(about.name)) continue;
    (about.is_secret ? secret : open)[about.name] = settings.at(about.name);
    if (about.is_secret) into.secrets.push_back(about.name);
  }
  into.settings.text = json::serialize(open);
  into.sealed = key.seal(json::serialize(secret), random);
}

result<json::object> open_settings(const channel_spec& of, const cluster::cluster_key& key) {
  const auto secret = key.open(of.sealed);
  if (!secret) return secret.failure();
  auto all = parsed_object(of.settings.text);
  for (const auto& one : parsed_object(*secret))
    all[one.key()] = one.value();
  return all;
}

}  // namespace statushive::channels
