#include "actors/channels/requests.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include <boost/json/serialize.hpp>
#include <re2/re2.h>
#include <sodium.h>

#include "actors/channels/holes.hpp"
#include "actors/channels/safe_text.hpp"
#include "actors/channels/sms_text.hpp"
#include "cluster/identity/base64url.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::channels {
namespace {

/// What null in a patch means.
enum class null_member : uint8_t { is_a_value, removes };

void merge(json::value& into, const json::value& more, null_member null) {
  if (!into.is_object() || !more.is_object()) {
    into = more;
    return;
  }
  for (const auto& member : more.get_object()) {
    if (member.value().is_null() && null == null_member::removes) {
      into.get_object().erase(member.key());
    } else {
      merge(into.get_object()[member.key()], member.value(), null);
    }
  }
}

json::value& body_of(json::object& shape) {
  return shape[shape.contains("json") ? "json" : "form"];
}

/// Whether all conditions of the request's `if` hold. An empty pattern asks for a missing value.
bool applies(const json::object& request, const json::object& values) {
  return std::ranges::all_of(object_in(request, "if"), [&](const auto& condition) {
    const auto value = text_in(values, condition.key());
    const auto pattern = text_of(&condition.value());
    return value.empty() ? pattern.empty() : RE2::FullMatch(value, pattern);
  });
}

/// Adds the settings that count for this message, as `channel.NAME`.
void add_settings(json::object& values, const channel_type& type, const json::object& settings) {
  const auto occasion = text_in(values, "occasion");
  for (const auto& about : type.settings) {
    const auto* value = settings.if_contains(about.name);
    if (value == nullptr || (!about.occasion.empty() && about.occasion != occasion)) continue;
    values["channel." + about.name] = *value;
    if (!about.replaces.empty()) values[about.replaces] = *value;
  }
}

void add_sms(json::object& values) {
  auto text = fitted(one_line(text_in(values, "title")), markup::none, {120}) + '\n' +
              fitted(cleaned(text_in(values, "text")), markup::none, {380});
  if (values.contains("ack")) text += '\n' + text_in(values, "ack");
  const auto simple = in_gsm_alphabet(text);
  values["sms"] = simple.value_or(text);
  values["sms.alphabet"] = simple ? "gsm" : "unicode";
}

/// `send` with what differs for the channel, or for the kind of message.
json::object shape_for(const channel_type& type, const json::object& values) {
  auto shape = type.send;
  for (const auto& one : type.cases) {
    const auto& changes = one.value().get_object();
    if (!applies(changes, values)) continue;
    for (const auto& member : changes) {
      if (member.key() != "add") shape[member.key()] = member.value();
    }
    if (changes.contains("add")) merge(body_of(shape), changes.at("add"), null_member::removes);
  }
  for (const auto& about : type.settings) {
    const auto* value = values.if_contains("channel." + about.name);
    if (about.kind == setting_kind::body && value != nullptr) shape[about.fills] = *value;
  }
  for (const auto& member : object_in(type.on, text_in(values, "kind")))
    shape[member.key()] = member.value();
  if (shape.contains("add")) {
    auto& body = body_of(shape);
    merge(body, shape.at("add"), null_member::is_a_value);
  }
  return shape;
}

void add_query(http_request& to, const json::value& members) {
  const auto query = form_encoded(members);
  if (query.empty()) return;
  const auto end = std::min(to.url.find('#'), to.url.size());
  to.url.insert(end, (to.url.find('?') < end ? '&' : '?') + query);
}

void add_headers(http_request& to, const json::value& headers) {
  if (!headers.is_object()) return;
  for (const auto& one : headers.get_object())
    to.headers[ascii_lower(one.key())] = text_of(&one.value());
}

http_request request_of(const json::object& shape, const channel_type& type,
                        const json::object& values, timestamp now) {
  const auto part = [&](std::string_view name, hole_place place = hole_place::other) {
    return shape.contains(name) ? filled(shape.at(name), type, values, place) : json::value();
  };
  http_request made;
  if (shape.contains("method")) made.method = text_in(shape, "method");
  const auto url = part("url", hole_place::url);
  made.url = text_of(&url);
  add_query(made, part("query"));
  const auto encoding = text_in(shape, "encode");
  const auto body = shape.contains("json") ? part("json", hole_place::body) : part("form");
  if (encoding == "query") {
    add_query(made, body);
  } else if (made.method != "GET") {
    const bool is_json = shape.contains("json") && encoding.empty();
    made.headers["content-type"] =
        is_json ? "application/json" : "application/x-www-form-urlencoded";
    made.body = is_json ? json::serialize(body) : form_encoded(body);
  }
  add_headers(made, part("headers"));
  if (const auto login = part("basic"); !login.is_null())
    made.headers["authorization"] = "Basic " + to_base64(text_of(&login));
  for (const auto& about : type.settings) {
    const auto* value = values.if_contains("channel." + about.name);
    if (value != nullptr && about.kind == setting_kind::headers) add_headers(made, *value);
    const auto key =
        type.is_signed && about.is_generated ? signing_key_in(text_of(value)) : std::nullopt;
    if (key) sign(made, *key, text_in(values, "key"), now);
  }
  return made;
}

}  // namespace

std::vector<http_request> requests_for(const channel_type& type, const json::object& settings,
                                       json::object values, timestamp now) {
  add_settings(values, type, settings);
  add_sms(values);
  const auto shape = shape_for(type, values);
  std::vector<http_request> all;
  for (const auto& to : recipients_in(type, settings)) {
    values["to"] = to;
    all.push_back(request_of(shape, type, values, now));
  }
  auto more = object_in(type.also, text_in(values, "kind"));
  if (const auto like = text_in(more, "like"); !like.empty()) {
    values["kind"] = like;
    more = shape_for(type, values);
  }
  if (!more.empty()) all.push_back(request_of(more, type, values, now));
  const auto& for_each_end = object_in(type.also, "gathered_end");
  if (for_each_end.empty()) return all;
  const auto ended = object_in(values, "gathered_ends");
  for (const auto& subject : ended) {
    values["monitor.id"] = subject.key();
    all.push_back(request_of(for_each_end, type, values, now));
  }
  return all;
}

std::optional<http_request> lookup_for(const channel_type& type, const json::object& settings) {
  if (type.lookup.empty()) return {};
  json::object values;
  add_settings(values, type, settings);
  if (!applies(type.lookup, values)) return {};
  return request_of(type.lookup, type, values, {});
}

bool sends_fields(const channel_type& type, const json::object& settings) {
  json::object values;
  add_settings(values, type, settings);
  return shape_for(type, values).contains("encode");
}

std::vector<std::string> recipients_in(const channel_type& type, const json::object& settings) {
  const auto* list = settings.if_contains(type.each);
  if (list == nullptr || !list->is_array()) return {""};
  std::vector<std::string> all;
  for (const auto& one : list->get_array())
    all.push_back(text_of(&one));
  return all;
}

std::string form_encoded(const json::value& members) {
  std::string form;
  if (!members.is_object()) return form;
  for (const auto& one : members.get_object())
    form += (form.empty() ? "" : "&") + url_encoded(one.key()) + '=' +
            url_encoded(text_of(&one.value()));
  return form;
}

bool is_header(std::string_view name, std::string_view value) {
  const auto is_of_name = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_';
  };
  return !name.empty() && std::ranges::all_of(name, is_of_name) && !has_control_characters(value);
}

std::optional<std::string> signing_key_in(std::string_view secret) {
  constexpr std::string_view prefix = "whsec_";
  auto key = secret.starts_with(prefix) ? from_base64(secret.substr(prefix.size())) : std::nullopt;
  if (key && (key->size() < 24 || key->size() > 64)) key.reset();
  return key;
}

void sign(http_request& request, const std::string& key, const std::string& id, timestamp now) {
  const auto bytes_of = [](const std::string& text) {
    return reinterpret_cast<const uint8_t*>(text.data());
  };
  const auto seconds = std::to_string(to_ms(now) / 1000);
  const auto content = id + '.' + seconds + '.' + request.body;
  crypto_auth_hmacsha256_state state;
  std::array<uint8_t, crypto_auth_hmacsha256_BYTES> mac{};
  crypto_auth_hmacsha256_init(&state, bytes_of(key), key.size());
  crypto_auth_hmacsha256_update(&state, bytes_of(content), content.size());
  crypto_auth_hmacsha256_final(&state, mac.data());
  request.headers["webhook-id"] = id;
  request.headers["webhook-timestamp"] = seconds;
  request.headers["webhook-signature"] = "v1," + to_base64(std::string(mac.begin(), mac.end()));
}

}  // namespace statushive::channels
