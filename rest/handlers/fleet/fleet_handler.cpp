#include "rest/handlers/fleet/fleet_handler.hpp"

#include <algorithm>

#include "rest/handlers/conventions/route_parts.hpp"
#include "rest/json/fleet/bulk_fields.hpp"
#include "rest/json/fleet/outage_fields.hpp"
#include "rest/json/fleet/overview_fields.hpp"
#include "rest/json/fleet/vantage_fields.hpp"
#include "rest/json/history/heartbeat_fields.hpp"
#include "rest/json/monitor_fields.hpp"

namespace statushive::rest {
namespace {

void overview(fleet_gateway& fleet, const api_request& request, const answer& to) {
  fleet.overview(request.who, to.with<fleet_overview>(200, rendering(overview_resource())));
}

void pulses(fleet_gateway& fleet, const api_request& request, const answer& to) {
  auto ids = pulse_query_resource().take(request.query).monitors();
  if (!ids) return to.fail(ids.failure());
  fleet.pulses(request.who, *std::move(ids),
               to.with<std::vector<monitor_pulse>>(200, rendering(pulse_list_resource())));
}

void outages(fleet_gateway& fleet, const api_request& request, const answer& to) {
  fleet.outages(request.who, outage_query_resource().take(request.query),
                to.with<outage_list>(200, rendering(outage_list_resource())));
}

void change(fleet_gateway& fleet, const api_request& request, const answer& to) {
  auto wanted = bulk_request_resource().take(request.body).checked();
  if (!wanted) return to.fail(wanted.failure());
  fleet.change(request.who, *std::move(wanted),
               to.with<bulk_outcome>(200, rendering(bulk_outcome_resource())));
}

void exchange_monitors(fleet_gateway& fleet, const api_request& request, const answer& to) {
  fleet.exchange(request.who, bulk_exchange_resource().take(request.body),
                 to.with<bulk_results>(200, rendering(bulk_results_resource())));
}

void check_now(vantage_gateway& vantage, const api_request& request, const answer& to) {
  vantage.check_now(request.who, request.id<monitor_id>(),
                    to.with<shown_heartbeat>(200, rendering(one_heartbeat_resource())));
}

void try_check(vantage_gateway& vantage, const api_request& request, const answer& to) {
  vantage.try_check(request.who, draft_of(monitor_resource().take(request.body)).spec,
                    to.with<std::vector<tried_check>>(200, rendering(tried_checks_resource())));
}

void loads(vantage_gateway& vantage, const api_request& request, const answer& to) {
  vantage.loads(request.who, to.with<std::vector<node_load>>(200, rendering(load_list_resource())));
}

std::vector<field> trial_fields() {
  auto fields = monitor_resource().fields();
  std::ranges::find(fields, "name", &field::name)->use = field_use::optional;
  return fields;
}

}  // namespace

std::vector<api_route> fleet_routes(fleet_gateway& fleet, vantage_gateway& vantage) {
  using enum http::method;
  return {
      {.about = {.method = get,
                 .pattern = "/api/overview",
                 .needs = access::read,
                 .group = "Monitors",
                 .summary = "Shows all monitors at once, with one list for each field.",
                 .answer = answering(200, overview_resource())},
       .handler = bound(fleet, overview)},
      {.about = {.method = get,
                 .pattern = "/api/pulses",
                 .needs = access::read,
                 .group = "Monitors",
                 .summary = "Shows the latest 40 checks of each of several monitors.",
                 .query = pulse_query_resource().fields(),
                 .answer = answering(200, pulse_list_resource())},
       .handler = bound(fleet, pulses)},
      {.about =
           {.method = get,
            .pattern = "/api/outages",
            .needs = access::read,
            .group = "Monitors",
            .summary =
                "Lists when monitors were down or degraded, from the latest 1000 changes of each.",
            .query = outage_query_resource().fields(),
            .answer = answering(200, outage_list_resource()),
            .errors = {"not_found", "not_owner"}},
       .handler = bound(fleet, outages)},
      {.about = {.method = patch,
                 .pattern = "/api/monitors",
                 .needs = access::write,
                 .group = "Monitors",
                 .summary = "Changes up to 5000 monitors, each by itself.",
                 .bodies = {{.fields = bulk_request_resource().fields(),
                             .example =
                                 R"({"filter":{"tag":"example-only"},"set":{"active":false}})"}},
                 .answer = answering(200, bulk_outcome_resource()),
                 .errors = {"read_only_field"}},
       .handler = bound(fleet, change)},
      {.about = {.method = post,
                 .pattern = "/api/monitors/bulk",
                 .needs = access::write,
                 .group = "Monitors",
                 .summary = "Deletes and creates many monitors, each by itself.",
                 .bodies = {{.fields = bulk_exchange_resource().fields(),
                             .example = R"({"delete":[],"create":[]})"}},
                 .answer = answering(200, bulk_results_resource()),
                 .errors = {"read_only_field"}},
       .handler = bound(fleet, exchange_monitors)},
      {.about = {.method = post,
                 .pattern = "/api/monitors/:id/check",
                 .needs = access::write,
                 .group = "Monitors",
                 .summary = "Checks a monitor now, 30 times a minute.",
                 .answer = answering(200, one_heartbeat_resource()),
                 .errors = {"not_owner", "invalid_field"}},
       .handler = bound(vantage, check_now)},
      {.about = {.method = post,
                 .pattern = "/api/checks",
                 .needs = access::write,
                 .group = "Monitors",
                 .summary = "Checks once from each node and stores nothing: within 20 seconds, 30 "
                            "times a minute.",
                 .bodies = {{.fields = trial_fields(),
                             .example = R"({"url":"https://example.com","timeout_ms":2000})"}},
                 .answer = answering(200, tried_checks_resource())},
       .handler = bound(vantage, try_check)},
      {.about = {.method = get,
                 .pattern = "/api/cluster/loads",
                 .needs = access::administration,
                 .group = "Cluster",
                 .summary = "Shows how busy each node and how full its disk is.",
                 .answer = answering(200, load_list_resource())},
       .handler = bound(vantage, loads)},
  };
}

}  // namespace statushive::rest
