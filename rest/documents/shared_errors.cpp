#include "rest/documents/shared_errors.hpp"

#include <algorithm>

namespace statushive::rest {
namespace {

std::set<std::string_view> codes_of(const operation& one) {
  std::set<std::string_view> codes;
  for (const auto& error : one.errors)
    codes.insert(error.code);
  return codes;
}

/// Whether all routes of one kind are of the other, too.
bool is_within(const outline& routes, const route_kind& kind, const route_kind& other) {
  for (const auto& group : routes.groups()) {
    for (const auto& one : group.operations) {
      if (kind.has(one.about) && !other.has(one.about)) return false;
    }
  }
  return true;
}

/// What all routes of the kind have in common.
std::set<std::string_view> common_codes(const outline& routes, const route_kind& kind) {
  std::set<std::string_view> common;
  bool is_first = true;
  for (const auto& group : routes.groups()) {
    for (const auto& one : group.operations) {
      if (!kind.has(one.about)) continue;
      auto codes = codes_of(one);
      if (!is_first) std::erase_if(common, [&](const auto& code) { return !codes.contains(code); });
      if (is_first) common = std::move(codes);
      is_first = false;
    }
  }
  return common;
}

}  // namespace

std::vector<route_kind> route_kinds(const outline& routes) {
  using about = const route_description&;
  std::vector<route_kind> kinds = {
      {"any route", [](about) { return true; }},
      {"with a token", [](about one) { return one.needs != access::open; }},
      {"with an id in the path",
       [](about one) { return one.pattern.find("/:id") != std::string::npos; }},
      {"but for `GET`", [](about one) { return one.method != http::method::get; }},
      {"with a token, but for `GET`",
       [](about one) { return one.needs != access::open && one.method != http::method::get; }},
      {"with a query", [](about one) { return !one.query.empty(); }},
      {"with a body", [](about one) { return !one.bodies.empty(); }},
      {"that editors may use", [](about one) { return one.needs == access::write; }},
      {"with `If-Match`", [](about one) { return one.conditions == conditions::if_match; }},
      {"with `Idempotency-Key`",
       [](about one) { return one.conditions == conditions::idempotency_key; }},
  };
  for (size_t i = 0; i < kinds.size(); ++i) {
    kinds[i].codes = common_codes(routes, kinds[i]);
    for (size_t wider = 0; wider < i; ++wider) {
      if (!is_within(routes, kinds[i], kinds[wider])) continue;
      for (const auto& code : kinds[wider].codes)
        kinds[i].codes.erase(code);
    }
  }
  return kinds;
}

std::vector<error_code> own_errors(const operation& of, const std::vector<route_kind>& kinds) {
  std::vector<error_code> own;
  for (const auto& error : of.errors) {
    const bool is_shared = std::any_of(kinds.begin(), kinds.end(), [&](const route_kind& kind) {
      return kind.has(of.about) && kind.codes.contains(error.code);
    });
    if (!is_shared) own.push_back(error);
  }
  return own;
}

}  // namespace statushive::rest
