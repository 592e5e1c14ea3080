#include "rest/handlers/api.hpp"

#include <iterator>
#include <memory>
#include <utility>

#include "rest/documents/documents.hpp"
#include "rest/handlers/api_key_handler.hpp"
#include "rest/handlers/audit_handler.hpp"
#include "rest/handlers/backup_handler.hpp"
#include "rest/handlers/cluster_handler.hpp"
#include "rest/handlers/conventions/cors.hpp"
#include "rest/handlers/conventions/page_visit.hpp"
#include "rest/handlers/conventions/serving.hpp"
#include "rest/handlers/conventions/source_address.hpp"
#include "rest/handlers/dashboard/browser_session_handler.hpp"
#include "rest/handlers/dashboard/dashboard_handler.hpp"
#include "rest/handlers/dashboard/provider_handler.hpp"
#include "rest/handlers/document_handler.hpp"
#include "rest/handlers/event_handler.hpp"
#include "rest/handlers/fleet/coverage_handler.hpp"
#include "rest/handlers/fleet/fleet_handler.hpp"
#include "rest/handlers/fleet/push_handler.hpp"
#include "rest/handlers/health_handler.hpp"
#include "rest/handlers/history_handler.hpp"
#include "rest/handlers/incident_handler.hpp"
#include "rest/handlers/metrics_handler.hpp"
#include "rest/handlers/monitor_handler.hpp"
#include "rest/handlers/notification_handler.hpp"
#include "rest/handlers/owned_handler.hpp"
#include "rest/handlers/public/badge_handler.hpp"
#include "rest/handlers/public/link_handler.hpp"
#include "rest/handlers/public/public_page_handler.hpp"
#include "rest/handlers/session_handler.hpp"
#include "rest/handlers/settings_handler.hpp"
#include "rest/handlers/status_page_handler.hpp"
#include "rest/handlers/storage_handler.hpp"
#include "rest/handlers/user_handler.hpp"

namespace statushive::rest {
namespace {

outside_address outside_of(const api_options& options) {
  return {options.public_url, options.trusted_proxies};
}

/// The one list of all resources. The documents, which are written from it, are not in it.
std::vector<api_route> resource_routes(const api_gateways& gateways, const api_options& options) {
  std::vector<api_route> declared;
  const auto add = [&](std::vector<api_route> more) {
    std::move(more.begin(), more.end(), std::back_inserter(declared));
  };
  add(session_routes(gateways.sessions));
  add(browser_session_routes(gateways.sessions, gateways.users, outside_of(options)));
  if (gateways.provider != nullptr)
    add(provider_routes(*gateways.provider, outside_of(options), options.log));
  add(monitor_routes(gateways.monitors));
  add(history_routes(gateways.history));
  add(incident_routes(gateways.incidents));
  std::apply([&](auto&... each) { (add(owned_routes(each)), ...); }, gateways.owned);
  add(status_page_routes(gateways.status_pages));
  add(notification_routes(gateways.notifications));
  add(event_routes(gateways.events));
  add(api_key_routes(gateways.api_keys));
  add(user_routes(gateways.users));
  add(audit_routes(gateways.audit));
  add(settings_routes(gateways.settings));
  add(cluster_routes(gateways.cluster));
  add(fleet_routes(gateways.fleet, gateways.vantage));
  add_alert_coverage(declared, gateways.fleet);
  add(push_routes(gateways.pushes, outside_of(options)));
  add(storage_routes(gateways.storage));
  add(backup_routes(gateways.backups));
  add(public_page_routes({gateways.public_pages, gateways.sessions, outside_of(options)}));
  add(link_routes(gateways.notifications));
  add(badge_routes(gateways.public_pages));
  add(health_routes(gateways.cluster, gateways.notifications, options.warnings));
  add(metrics_routes(options.metrics));
  return declared;
}

}  // namespace

std::vector<http::route> api_routes(const api_gateways& gateways, const api_options& options) {
  const auto shared = std::make_shared<const edge>(edge{.sessions = gateways.sessions,
                                                        .settings = gateways.settings,
                                                        .position = gateways.cluster,
                                                        .limits = options.limits,
                                                        .trusted_proxies = options.trusted_proxies,
                                                        .log = options.log});
  auto declared = resource_routes(gateways, options);
  auto documents = document_routes(declared, outside_of(options));
  std::move(documents.begin(), documents.end(), std::back_inserter(declared));
  add_dashboard(declared,
                {options.dashboard, gateways.public_pages, gateways.settings, outside_of(options),
                 gateways.provider != nullptr ? gateways.provider->name() : ""});
  std::vector<http::route> routes;
  for (auto& one : declared)
    routes.push_back(served(std::move(one), shared));
  return routes;
}

std::vector<route_description> api_descriptions(const api_gateways& gateways,
                                                const api_options& options) {
  std::vector<route_description> descriptions;
  for (auto& one : resource_routes(gateways, options))
    descriptions.push_back(std::move(one.about));
  auto documents = document_descriptions();
  std::move(documents.begin(), documents.end(), std::back_inserter(descriptions));
  return descriptions;
}

std::string client_of(const http::request& request, std::span<const cidr> trusted_proxies) {
  const auto source = source_address(request, trusted_proxies);
  const bool is_many = request.is_local || is_from(request, trusted_proxies);
  return is_many && source == request.peer_address ? std::string() : subscriber_of(source);
}

http::server::answer_filter api_filter(const settings_gateway& settings, request_observer observe) {
  return [&settings, observe = std::move(observe)](
             const http::request& asked, std::string_view route, std::chrono::nanoseconds took,
             http::response& answer) {
    if (observe) observe(asked.method, route, answer.status, took);
    if (route.empty()) greet_browser(asked, answer);
    if (const auto current = settings.current()) add_cors_headers(*current, asked, answer);
  };
}

}  // namespace statushive::rest
