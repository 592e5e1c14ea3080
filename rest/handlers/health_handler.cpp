#include "rest/handlers/health_handler.hpp"

#include "rest/handlers/conventions/route_parts.hpp"
#include "rest/json/outcome_fields.hpp"

namespace statushive::rest {

std::vector<api_route> health_routes(const cluster_gateway& cluster,
                                     const notification_gateway& notifications) {
  return {
      {.about = {.method = http::method::get,
                 .pattern = "/healthz",
                 .needs = access::open,
                 .group = "Probes",
                 .summary = "Says whether the process runs.",
                 .answer = answering(200, liveness_resource())},
       .handler = [](const api_request&,
                     const answer& to) { to.send(200, render(liveness_resource(), nothing{})); }},
      {.about = {.method = http::method::get,
                 .pattern = "/readyz",
                 .needs = access::open,
                 .group = "Probes",
                 .summary =
                     "Says whether the node can serve: it knows a leader, and its disk takes "
                     "writes.",
                 .answer = answering(200, readiness_resource()),
                 .errors = {"no_leader", "no_space", "sender_stalled", "stalled", "stopping"}},
       .handler =
           [&cluster, &notifications](const api_request&, const answer& to) {
             const auto ready = cluster.readiness();
             to.with<void>(
                 200, rendering(readiness_resource()))(ready ? notifications.readiness() : ready);
           }},
  };
}

}  // namespace statushive::rest
