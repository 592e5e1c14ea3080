#include "rest/handlers/health_handler.hpp"

#include "rest/handlers/conventions/route_parts.hpp"
#include "rest/json/outcome_fields.hpp"

namespace statushive::rest {
namespace {

void answer_readiness(const result<void>& ready, const std::vector<std::string>& warnings,
                      const answer& to) {
  std::string warning;
  for (const auto& one : warnings)
    warning += (warning.empty() ? "" : "; ") + one;
  if (ready) return to.send(200, readiness_text(warning));
  if (warning.empty()) return to.fail(ready.failure());
  const auto& why = ready.failure();
  to.fail(error(why.code(), why.reason(), why.message() + "; " + warning).hinting(why.hint()));
}

}  // namespace

std::vector<api_route> health_routes(const cluster_gateway& cluster,
                                     const notification_gateway& notifications,
                                     std::function<std::vector<std::string>()> warnings) {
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
                 .errors = {"no_leader", "no_space", "not_joined", "sender_stalled", "stalled",
                            "stopping"}},
       .handler =
           [&cluster, &notifications, warnings](const api_request&, const answer& to) {
             const auto ready = cluster.readiness();
             answer_readiness(ready ? notifications.readiness() : ready,
                              warnings ? warnings() : std::vector<std::string>(), to);
           }},
  };
}

}  // namespace statushive::rest
