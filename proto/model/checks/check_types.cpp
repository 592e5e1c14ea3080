#include "proto/model/checks/check_types.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "proto/vocabulary/text.hpp"

namespace statushive {
namespace {

struct check_type {
  monitor_type type;
  std::vector<scheme_rule> schemes;
  std::vector<std::string_view> fields;  ///< Of monitor_spec, that its checks read.

  [[nodiscard]] bool reads(std::string_view name) const {
    return std::ranges::find(fields, name) != fields.end();
  }
};

constexpr uint16_t no_port = UINT16_MAX;

std::vector<std::string_view> with_tls(std::vector<std::string_view> fields) {
  fields.insert(fields.end(), {"ip_family", "ignore_tls_errors", "min_certificate_days"});
  return fields;
}

const std::vector<check_type>& check_types() {
  using enum monitor_type;
  static const std::vector<check_type> all = {
      {http,
       {std::begin(web_schemes), std::end(web_schemes)},
       with_tls({"method", "expected_status", "accepted_statuses", "headers", "secret_headers",
                 "body", "username", "password", "bearer_token", "client_certificate", "keyword",
                 "forbidden_keyword", "keywords_are_regex", "json_condition", "max_body_bytes",
                 "max_redirects", "proxy", "proxy_login", "http2"})},
      {tcp, {{"tcp"}}, {"send", "expect", "ip_family"}},
      {ping, {{"ping", no_port}}, {"packets", "max_loss_percent", "ip_family"}},
      {dns, {{"dns", no_port}}, {"record_type", "resolver", "expect"}},
      {tls, {{"tls", 443, true}}, with_tls({"send", "expect"})},
      {push, {{"push", no_port}}, {"period_seconds", "cron", "time_zone", "grace_seconds"}},
      {grpc,
       {{"grpc", 0, false, true}, {"grpcs", 443, true, true}},
       with_tls({"headers", "secret_headers", "bearer_token", "client_certificate"})},
      {websocket,
       {{"ws", 80, false, true}, {"wss", 443, true, true}},
       with_tls({"headers", "secret_headers", "username", "password", "bearer_token"})},
      {smtp, {{"smtp", 25}, {"smtps", 465, true}}, with_tls({"starttls"})},
      {imap, {{"imap", 143}, {"imaps", 993, true}}, with_tls({"starttls"})},
      {ssh, {{"ssh", 22}}, {"ip_family"}},
      {redis, {{"redis", 6379}, {"rediss", 6379, true}}, with_tls({"username", "password"})},
      {postgres, {{"postgres", 5432}, {"postgresql", 5432}}, with_tls({"username", "starttls"})},
      {mysql, {{"mysql", 3306}}, {"ip_family"}},
      {mqtt, {{"mqtt", 1883}, {"mqtts", 8883, true}}, with_tls({"username", "password"})},
  };
  return all;
}

const check_type& row_of(monitor_type type) {
  const auto found = std::ranges::find(check_types(), type, &check_type::type);
  assert(found != check_types().end());
  return *found;
}

bool differ_in(const row& member, const void* one, const void* other) {
  return !member.where.type->is_equal(member.in(one), member.in(other));
}

}  // namespace

monitor_type type_of_url(std::string_view url) {
  const auto scheme = ascii_lower(url.substr(0, url.find("://")));
  for (const auto& one : check_types()) {
    if (std::ranges::count(one.schemes, scheme, &scheme_rule::name) != 0) return one.type;
  }
  return monitor_type::http;
}

result<url_target> target_of(monitor_type type, std::string_view url) {
  const auto& schemes = row_of(type).schemes;
  auto target = parse_url(url, schemes);
  if (!target || schemes[0].port != no_port) return target;
  if (std::exchange(target->port, 0) != no_port)
    return invalid_field("url",
                         "has a port, which " + std::string(name_of(type)) + " has no use for");
  return target;
}

bool is_contacted(monitor_type type) {
  return type != monitor_type::dns && type != monitor_type::push;
}

bool has_field(monitor_type type, std::string_view name) {
  return row_of(type).reads(name) ||
         std::ranges::none_of(check_types(), [&](const auto& one) { return one.reads(name); });
}

result<void> validate_for_type(const monitor_spec& spec) {
  if (auto target = target_of(spec.type, spec.url); !target) return target.failure();
  const auto& members = monitor_spec::rows();
  for (const auto& one : members.rows()) {
    if (!differ_in(one, &spec, members.usual()) || has_field(spec.type, one.about.name)) continue;
    return invalid_field(std::string(one.about.name),
                         "is not for monitors of type " + std::string(name_of(spec.type)));
  }
  return {};
}

bool is_same_check(const monitor_spec& one, const monitor_spec& other) {
  const auto& type = row_of(one.type);
  return one.type == other.type && one.url == other.url && one.timeout == other.timeout &&
         accepted_statuses_of(one) == accepted_statuses_of(other) &&
         std::ranges::none_of(monitor_spec::rows().rows(), [&](const row& member) {
           return type.reads(member.about.name) && differ_in(member, &one, &other);
         });
}

}  // namespace statushive
