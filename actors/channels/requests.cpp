#include "actors/channels/requests.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include <boost/json/serialize.hpp>
#include <sodium.h>

#include "actors/channels/holes.hpp"
#include "actors/channels/safe_text.hpp"
#include "cluster/identity/base64url.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::channels {
namespace {

void merge(json::value& into, const json::value& more) {
  if (!into.is_object() || !more.is_object()) {
    into = more;
    return;
  }
  for (const auto& member : more.get_object())
    merge(into.get_object()[member.key()], member.value());
}

/// `send` with what differs for the kind of message, or for the channel.
json::object shape_for(const channel_type& type, const json::object& settings,
                       std::string_view kind) {
  auto shape = type.send;
  for (const auto& about : type.settings) {
    if (about.kind == setting_kind::body && settings.contains(about.name))
      shape["json"] = settings.at(about.name);
  }
  for (const auto& member : object_in(type.on, kind))
    shape[member.key()] = member.value();
  if (shape.contains("add"))
    merge(shape.at(shape.contains("json") ? "json" : "form"), shape.at("add"));
  return shape;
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
  if (const auto query = form_encoded(part("query")); !query.empty()) {
    made.url += (made.url.find('?') == std::string::npos ? '?' : '&') + query;
  }
  const bool is_json = shape.contains("json");
  made.headers["content-type"] = is_json ? "application/json" : "application/x-www-form-urlencoded";
  made.body =
      is_json ? json::serialize(part("json", hole_place::body)) : form_encoded(part("form"));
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
  for (const auto& one : settings)
    values["channel." + std::string(one.key())] = one.value();
  const auto kind = text_in(values, "kind");
  const auto shape = shape_for(type, settings, kind);
  std::vector<http_request> all;
  for (const auto& to : recipients_in(type, settings)) {
    values["to"] = to;
    all.push_back(request_of(shape, type, values, now));
  }
  auto more = object_in(type.also, kind);
  if (const auto like = text_in(more, "like"); !like.empty()) {
    values["kind"] = like;
    more = shape_for(type, settings, like);
  }
  if (!more.empty()) all.push_back(request_of(more, type, values, now));
  return all;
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
