#include "proto/model/checks/check_types.hpp"

#include <algorithm>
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

const std::vector<check_type>& check_types() {
  static const std::vector<check_type> all = {
      {monitor_type::http,
       {std::begin(web_schemes), std::end(web_schemes)},
       {"method", "expected_status", "accepted_statuses"}},
      {monitor_type::tcp, {{"tcp"}}, {"send", "expect"}},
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
  return parse_url(url, row_of(type).schemes);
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
