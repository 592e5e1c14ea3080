#include "rest/handlers/fleet/coverage_handler.hpp"

#include <algorithm>

#include "proto/model/notifications/notification_rule.hpp"
#include "rest/handlers/conventions/route_parts.hpp"
#include "rest/json/fleet/coverage_fields.hpp"

namespace statushive::rest {
namespace coverage_handler_cpp {
namespace {

using enum http::method;

/// Whose alerts a route can end.
enum class effect : uint8_t { none, routing, one_monitor, many_monitors };

effect effect_of(const route_description& route) {
  const auto changes_one_of = [&](std::string_view collection) {
    return route.pattern == collection
               ? route.method == post
               : route.pattern == std::string(collection) + "/:id" && route.method != get;
  };
  if (changes_one_of(channel_spec::kind.collection) ||
      changes_one_of(notification_rule_spec::kind.collection))
    return effect::routing;
  if (changes_one_of("/api/monitors") && route.method != del) return effect::one_monitor;
  const bool is_bulk = (route.pattern == "/api/monitors" && route.method == patch) ||
                       route.pattern == "/api/monitors/bulk";
  return is_bulk ? effect::many_monitors : effect::none;
}

std::optional<monitor_id> created_monitor(const http::response& response) {
  const auto location = std::ranges::find_if(
      response.headers, [](const auto& header) { return header.first == "Location"; });
  if (location == response.headers.end()) return {};
  const auto id = monitor_id::parse(location->second.substr(location->second.rfind('/') + 1));
  if (!id) return {};
  return *id;
}

/// REQUIRES: the body is a JSON object with at least one member.
void add_count(http::response& to, const result<alert_coverage>& found, effect what) {
  // The first monitors come before the first channel, which is no mistake.
  if (found && (found->unalerted_count == 0 || (what != effect::routing && !found->has_channels)))
    return;
  to.body.insert(to.body.rfind('}'), ",\"" + std::string(unalerted_monitors_field.name) + "\":" +
                                         (found ? std::to_string(found->unalerted_count) : "null"));
}

void count_after(api_route& route, fleet_gateway& fleet, effect what) {
  route.about.answer.fields.push_back(unalerted_monitors_field);
  route.handler = [&fleet, what, change = std::move(route.handler)](const api_request& request,
                                                                    const answer& to) {
    std::optional<monitor_id> named;
    if (what == effect::one_monitor && !request.http.parameters.empty())
      named = request.id<monitor_id>();
    change(request, to.intercepted([&fleet, what, named, who = request.who](http::response response,
                                                                            const answer& onward) {
      if (response.status >= 300) return onward.send(std::move(response));
      const auto only = what == effect::one_monitor && !named ? created_monitor(response) : named;
      fleet.coverage(
          who, only,
          [what, onward, done = std::move(response)](const result<alert_coverage>& found) {
            auto counted = done;
            add_count(counted, found, what);
            onward.send(std::move(counted));
          });
    }));
  };
}

void show(fleet_gateway& fleet, const api_request& request, const answer& to) {
  fleet.coverage(request.who, coverage_query_resource().take(request.query),
                 to.with<alert_coverage>(200, rendering(one_coverage_resource())));
}

}  // namespace
}  // namespace coverage_handler_cpp

void add_alert_coverage(std::vector<api_route>& routes, fleet_gateway& fleet) {
  using namespace coverage_handler_cpp;
  for (auto& route : routes) {
    if (const auto what = effect_of(route.about); what != effect::none)
      count_after(route, fleet, what);
  }
  routes.push_back(
      {.about = {.method = get,
                 .pattern = "/api/alert-coverage",
                 .needs = access::read,
                 .group = notification_rule_spec::kind.group.english,
                 .summary = "Shows which monitors would alert nobody, and which channels fail.",
                 .query = coverage_query_resource().fields(),
                 .answer = answering(200, one_coverage_resource()),
                 .errors = {"not_found", "not_owner"}},
       .handler = bound(fleet, show)});
}

}  // namespace statushive::rest
