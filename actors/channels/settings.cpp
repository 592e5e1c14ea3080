#include "actors/channels/settings.hpp"

#include <algorithm>
#include <array>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <re2/re2.h>

#include "actors/channels/holes.hpp"
#include "actors/channels/mail.hpp"
#include "actors/channels/requests.hpp"
#include "cluster/identity/base64url.hpp"
#include "proto/fields/meant.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::channels {
namespace {

constexpr size_t setting_bytes_max = 8192;

std::string meant_as(text_form form, std::string_view typed) {
  return meant_text({.name = {}, .form = form}, typed);
}

std::string allowed_for(const channel_setting& about) {
  using enum setting_kind;
  std::string choices;
  for (const auto& one : about.choices)
    choices += (choices.empty() ? "one of " : ", ") + one;
  const auto what = [&]() -> std::string {
    switch (about.kind) {
      case text: return "one line of text";
      case url: return "an http or https URL without a password";
      case host: return "a host name without a port";
      case email: return "an e-mail address";
      case emails: return "1 to 20 e-mail addresses";
      case phone: return "a phone number with its country code";
      case phones: return "1 to 20 phone numbers with their country code";
      case number: return "a whole number";
      case choice: return choices;
      case headers: return "an object of headers, none of them about the connection";
      case body: return "a JSON object or array";
    }
    return {};
  }();
  return about.example.empty() || about.kind == choice ? what : what + ", such as " + about.example;
}

/// The elements of an array, or what separators divide a text into.
std::vector<std::string> parts_of(const json::value& given, std::string_view separators) {
  std::vector<std::string> parts;
  if (given.is_array()) {
    for (const auto& one : given.get_array())
      parts.push_back(text_of(&one));
    return parts;
  }
  parts.emplace_back();
  bool is_quoted = false;
  for (const char c : text_of(&given)) {
    is_quoted ^= c == '"';
    !is_quoted&& separators.find(c) != separators.npos ? void(parts.emplace_back())
                                                       : parts.back().push_back(c);
  }
  std::erase_if(parts, [](const auto& one) { return trimmed(one).empty(); });
  return parts;
}

// Each of these: null for what is none.

json::value meant_email(const std::string& typed) {
  const auto address = meant_as(text_form::email, typed);
  return is_mail_address(address) ? json::value(address) : json::value();
}

json::value meant_phone(const std::string& typed) {
  auto digits = typed;
  RE2::GlobalReplace(&digits, R"(\(0\)|[\s\p{Z}\p{Cf}\p{Pd}./()])", "");
  RE2::Replace(&digits, "^00", "+");
  return RE2::FullMatch(digits, R"(\+[1-9]\d{5,14})") ? json::value(digits) : json::value();
}

json::value meant_list(const json::value& given, json::value (*meant)(const std::string&)) {
  json::array all;
  for (const auto& part : parts_of(given, ",;\n")) {
    auto one = meant(part);
    if (one.is_null()) return {};
    if (std::ranges::count(all, one) == 0) all.push_back(std::move(one));
  }
  if (all.empty() || all.size() > recipients_max) return {};
  return all;
}

json::value meant_headers(const std::string& typed) {
  auto all = parsed_object(typed);
  for (const auto& line :
       typed.starts_with('{') ? std::vector<std::string>() : parts_of(json::string(typed), "\n")) {
    const auto colon = line.find(':');
    if (colon == line.npos) return {};
    all[trimmed(line.substr(0, colon))] = line.substr(colon + 1);
  }
  for (auto& header : all) {
    const std::string value(trimmed(text_of(&header.value())));
    const bool is_ours =
        RE2::FullMatch(ascii_lower(header.key()),
                       "host|content-length|transfer-encoding|connection|expect|upgrade");
    if (is_ours || !is_header(header.key(), value)) return {};
    header.value() = value;
  }
  if (all.empty() && typed != "{}") return {};
  return all;
}

json::value meant_setting(const channel_setting& about, const json::value& given) {
  using enum setting_kind;
  std::string typed(trimmed(text_of(&given)));
  json::error_code failed;
  int64_t whole = 0;
  bool is_sound = !given.is_structured();
  switch (about.kind) {
    case email: return meant_email(typed);
    case emails: return meant_list(given, meant_email);
    case phone: return meant_phone(typed);
    case phones: return meant_list(given, meant_phone);
    case headers: return meant_headers(typed);
    case number:
      return RE2::FullMatch(typed, R"((-?\d+))", &whole) ? json::value(whole) : json::value();
    case body: {
      auto tree = json::parse(typed, failed);
      return tree.is_structured() ? tree : json::value();
    }
    case choice: {
      const auto found = std::ranges::find(about.choices, folded_name(typed), folded_name);
      return found == about.choices.end() ? json::value() : json::value(*found);
    }
    case url:
      typed = meant_as(text_form::url, typed);
      is_sound = parse_url(typed).has_value();
      break;
    case host:
      if (ip_address::parse(typed)) break;
      is_sound = typed.find(':') == typed.npos && parse_url(browser_url("http://" + typed));
      typed = meant_as(text_form::host, typed);
      break;
    case text: break;
  }
  return is_sound && !has_control_characters(typed) ? json::value(typed) : json::value();
}

/// The server that the setting names, if it names one.
std::string server_in(const channel_setting& about, const std::string& value) {
  if (about.kind == setting_kind::host) return value;
  return about.kind == setting_kind::url ? meant_as(text_form::origin, value) : std::string();
}

result<json::value> checked_setting(const channel_setting& about, const json::value& given,
                                    const address_policy& policy) {
  const auto path = "settings." + about.name;
  const auto typed = text_of(&given);
  if (typed.size() > setting_bytes_max) {
    return invalid_field(path, "has " + std::to_string(typed.size()) + " bytes, allowed are " +
                                   std::to_string(setting_bytes_max));
  }
  auto value = meant_setting(about, given);
  const auto text = text_of(&value);
  if (value.is_null() || (!about.pattern.empty() && !RE2::FullMatch(text, about.pattern)) ||
      (about.is_generated && !signing_key_in(text))) {
    const auto is = about.is_secret ? "is not acceptable" : "is " + json_value(typed).summary();
    return invalid_field(path, is + ", allowed is " + allowed_for(about));
  }
  // Against a type without settings: a template may name none of them.
  const auto mistake = about.kind == setting_kind::body ? mistake_in(value, {}) : std::nullopt;
  if (mistake) return invalid_field(path, *mistake);
  const auto address = about.kind == setting_kind::url ? parse_url(text)->literal
                                                       : ip_address::parse(server_in(about, text));
  if (const auto refusal = address ? policy.refusal(*address) : std::nullopt) {
    return invalid_field(path, "is at " + address->str() + ", which is not public (" +
                                   std::string(*refusal) + ')')
        .hinting("an administrator can open it: statushivectl settings set allow_targets +" +
                 address->str());
  }
  return value;
}

error unknown_setting(const channel_type& type, const std::string& name) {
  std::string known;
  for (const auto& one : type.settings)
    known += (known.empty() ? "" : ", ") + one.name;
  return error(errc::invalid_argument, "unknown_field",
               "the type " + type.name + " has no setting " + json_value(name).summary())
      .at("settings." + name)
      .hinting("known here: " + known);
}

}  // namespace

result<json::object> changed_settings(const channel_type& type, const json::object& before,
                                      const json::object& given, const address_policy& policy) {
  for (const auto& one : given) {
    const std::string name(one.key());
    if (std::ranges::count(type.settings, name, &channel_setting::name) == 0)
      return unknown_setting(type, name);
  }
  json::object all;
  bool has_moved = false;
  const channel_setting* left_behind = nullptr;
  for (const auto& about : type.settings) {
    const auto& name = about.name;
    if (!given.contains(name) && before.contains(name)) {
      all[name] = before.at(name);
      if (about.is_secret && !about.is_generated) left_behind = &about;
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
    auto value = checked_setting(about, wanted, policy);
    if (!value) return value.failure();
    all[name] = *std::move(value);
    has_moved |= server_in(about, text_in(all, name)) != server_in(about, text_in(before, name));
  }
  if (has_moved && left_behind != nullptr) {
    return invalid_field("settings." + left_behind->name,
                         "must be given again, or null, when the server changes");
  }
  if (!type.manner.sends_mail) return all;
  if (const auto server = mail_server_in(all); !server) return server.failure();
  return all;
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

std::string without_secrets(std::string text, const channel_type& type,
                            const json::object& settings) {
  const auto hide = [&](const std::string& secret) {
    // Shorter ones are in any sentence.
    for (size_t at = 0; secret.size() > 5 && (at = text.find(secret, at)) != text.npos;)
      text.replace(at, secret.size(), "***");
  };
  for (const auto& about : type.settings) {
    if (!about.is_secret) continue;
    const auto value = text_in(settings, about.name);
    hide(value);
    const auto path =
        about.kind == setting_kind::url ? value.find('/', value.find("//") + 2) : value.npos;
    if (path != value.npos) hide(value.substr(path, value.find('?') - path));
    for (const auto& header : object_in(settings, about.name))
      hide(text_of(&header.value()));
  }
  return text;
}

}  // namespace statushive::channels
