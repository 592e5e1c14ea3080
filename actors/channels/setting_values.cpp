#include "actors/channels/setting_values.hpp"

#include <algorithm>
#include <vector>

#include <boost/json/parser.hpp>
#include <re2/re2.h>

#include "actors/channels/ca_certificate.hpp"
#include "actors/channels/holes.hpp"
#include "actors/channels/mail.hpp"
#include "actors/channels/message_template.hpp"
#include "actors/channels/requests.hpp"
#include "actors/channels/safe_text.hpp"
#include "proto/fields/meant.hpp"
#include "proto/vocabulary/proxy.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::channels {
namespace {

constexpr size_t setting_bytes_max = 8192;
constexpr size_t certificates_bytes_max = 32768;

std::string meant_as(text_form form, std::string_view typed) {
  return meant_text({.name = {}, .form = form}, typed);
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

/// Whether the setting takes the value as it is, although it is not of the setting's kind.
bool is_other_form(const channel_setting& about, std::string_view typed) {
  return !about.other_forms.empty() && !has_control_characters(typed) &&
         RE2::FullMatch(std::string(typed), about.other_forms);
}

json::value meant_list(const channel_setting& about, const json::value& given,
                       json::value (*meant)(const std::string&)) {
  json::array all;
  for (const auto& part : parts_of(given, ",;\n")) {
    const std::string bare(trimmed(part));
    auto one = is_other_form(about, bare) ? json::value(bare) : meant(part);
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
  int64_t whole = 0;
  bool is_sound = !given.is_structured();
  switch (about.kind) {
    case email: return meant_email(typed);
    case emails: return meant_list(about, given, meant_email);
    case phone: return is_other_form(about, typed) ? json::value(typed) : meant_phone(typed);
    case phones: return meant_list(about, given, meant_phone);
    case headers: return meant_headers(typed);
    case number:
      return RE2::FullMatch(typed, R"((-?\d+))", &whole) ? json::value(whole) : json::value();
    case boolean: {
      const bool is_on = RE2::FullMatch(typed, "(?i)true|yes|on|1");
      return is_on || RE2::FullMatch(typed, "(?i)false|no|off|0") ? json::value(is_on)
                                                                  : json::value();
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
    default: break;
  }
  return is_sound && !has_control_characters(typed) ? json::value(typed) : json::value();
}

std::string path_of(const channel_setting& about) {
  return "settings." + about.name;
}

error wrong_template(const channel_setting& about, const std::string& mistake) {
  return invalid_field(path_of(about),
                       mistake + (about.example.empty() ? "" : "; an example is " + about.example));
}

std::string position_in(std::string_view text, size_t offset) {
  return "character " + std::to_string(utf8_characters(text.substr(0, offset)) + 1);
}

result<json::value> checked_json_template(const channel_setting& about, const std::string& typed) {
  json::error_code failed;
  json::parser reader;
  const auto consumed = reader.write(typed, failed);
  if (failed) return wrong_template(about, "is not valid JSON at " + position_in(typed, consumed));
  auto tree = reader.release();
  if (!tree.is_object() && (!tree.is_array() || about.fills == "query"))
    return wrong_template(about, "must be a JSON object, beginning with { at character 1");
  // Against a type without settings: a template may name none of them.
  auto mistake = mistake_in(tree, {});
  if (!mistake) return tree;
  // The mistake begins with the placeholder or filter that it is about.
  if (std::string part; RE2::PartialMatch(*mistake, R"(^has ([{|][\w.]+))", &part)) {
    if (const auto at = typed.find(part); at != typed.npos)
      *mistake += ", at " + position_in(typed, at);
  }
  return wrong_template(about, *mistake);
}

result<json::value> checked_message_template(const channel_setting& about,
                                             const std::string& typed) {
  const auto text = cleaned(typed);
  if (const auto mistake = mistake_in_template(text)) return wrong_template(about, *mistake);
  return json::value(text);
}

result<void> check_address(const channel_setting& about, const std::optional<ip_address>& address,
                           const address_policy& policy) {
  const auto refusal = address ? policy.refusal(*address) : std::nullopt;
  if (!refusal) return {};
  return invalid_field(path_of(about), "is at " + address->str() + ", which is not public (" +
                                           std::string(*refusal) + ')')
      .hinting("an administrator can open it: statushivectl settings set allow_targets +" +
               address->str());
}

result<json::value> checked_proxy(const channel_setting& about, const std::string& typed,
                                  const address_policy& policy) {
  if (ascii_lower(typed) == "none") return json::value("none");
  const auto proxy = parse_proxy(typed, path_of(about));
  if (!proxy) return proxy.failure();
  if (auto open = check_address(about, proxy->server.literal, policy); !open) return open.failure();
  return json::value(typed);
}

/// Where a login belongs that somebody has put into a URL.
std::string advice_on_login(const channel_type& type) {
  const auto has = [&](std::string_view name) {
    return std::ranges::count(type.settings, name, &channel_setting::name) > 0;
  };
  std::string advice = "has a login in it; remove that";
  if (has("user") && has("password")) advice += ", and set user and password";
  if (has("headers")) advice += ", or put an Authorization header into headers";
  return advice;
}

result<json::value> checked_plain_value(const channel_type& type, const channel_setting& about,
                                        const json::value& given, const address_policy& policy) {
  const auto typed = text_of(&given);
  auto value = meant_setting(about, given);
  const auto text = text_of(&value);
  if (value.is_null() && about.kind == setting_kind::url &&
      RE2::PartialMatch(typed, "(?i)https?://[^/?#]*@")) {
    return invalid_field(path_of(about), advice_on_login(type));
  }
  if (value.is_null() || (!about.pattern.empty() && !RE2::FullMatch(text, about.pattern)) ||
      (about.is_generated && !signing_key_in(text))) {
    const auto is = about.is_secret ? "is not acceptable" : "is " + json_value(typed).summary();
    return invalid_field(path_of(about), is + ", allowed is " + allowed_for(about));
  }
  const auto address = about.kind == setting_kind::url ? parse_url(text)->literal
                                                       : ip_address::parse(server_in(about, text));
  if (auto open = check_address(about, address, policy); !open) return open.failure();
  return value;
}

}  // namespace

result<json::value> checked_setting(const channel_type& type, const channel_setting& about,
                                    const json::value& given, const address_policy& policy) {
  const auto typed = text_of(&given);
  const auto most =
      about.kind == setting_kind::certificate ? certificates_bytes_max : setting_bytes_max;
  if (typed.size() > most) {
    return invalid_field(path_of(about), "has " + std::to_string(typed.size()) +
                                             " bytes, allowed are " + std::to_string(most));
  }
  const std::string bare(trimmed(typed));
  switch (about.kind) {
    case setting_kind::body: return checked_json_template(about, bare);
    case setting_kind::message: return checked_message_template(about, bare);
    case setting_kind::proxy: return checked_proxy(about, bare, policy);
    case setting_kind::certificate: {
      const auto pem = normalized_certificates(typed, path_of(about));
      if (!pem) return pem.failure();
      return json::value(*pem);
    }
    default: return checked_plain_value(type, about, given, policy);
  }
}

std::string allowed_for(const channel_setting& about) {
  using enum setting_kind;
  std::string choices;
  for (const auto& one : about.choices)
    choices += (choices.empty() ? "one of " : ", ") + one;
  const auto what = [&]() -> std::string {
    if (!about.wanted.empty()) return about.wanted;
    if (!about.pattern.empty()) return "a value that matches the pattern " + about.pattern;
    switch (about.kind) {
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
      case boolean: return "true or false";
      default: return "one line of text";
    }
  }();
  const bool is_clear = about.example.empty() || about.kind == choice || about.kind == boolean;
  return is_clear ? what : what + ", such as " + about.example;
}

std::string server_in(const channel_setting& about, const std::string& value) {
  if (about.kind == setting_kind::host) return value;
  return about.kind == setting_kind::url ? meant_as(text_form::origin, value) : std::string();
}

}  // namespace statushive::channels
