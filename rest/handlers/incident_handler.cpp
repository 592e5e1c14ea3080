#include "rest/handlers/incident_handler.hpp"

#include "rest/handlers/conventions/route_parts.hpp"
#include "rest/json/history/timeline_fields.hpp"
#include "rest/json/incident_fields.hpp"
#include "rest/json/outcome_fields.hpp"

namespace statushive::rest {
namespace incident_handler_cpp {
namespace {

constexpr char all[] = "/api/incidents";
constexpr char one[] = "/api/incidents/:id";
constexpr char updates[] = "/api/incidents/:id/updates";

shown_resource revision_of(const incident& shown) {
  return {.revision = shown.revision};
}

void list(incident_gateway& incidents, const api_request& request, const answer& to) {
  incidents.list(request.who, incident_query_resource().take(request.query),
                 to.with<incident_list>(200, rendering(incident_list_resource())));
}

void create(incident_gateway& incidents, const api_request& request, const answer& to) {
  auto draft = incident_resource().take(request.body).draft();
  if (!draft) return to.fail(draft.failure());
  const auto describe = [](const incident& made) {
    return created_in(all, made.id, made.revision);
  };
  const auto render_opened = [&incidents](const incident& made) {
    return render(opened_incident_resource(), {made, incidents.is_hidden(made)});
  };
  incidents.create(request.who, *std::move(draft), to.with<incident>(201, render_opened, describe));
}

void show(incident_gateway& incidents, const api_request& request, const answer& to) {
  const auto describe = [](const incident_report& shown) { return revision_of(shown.incident); };
  incidents.show(request.who, request.id<incident_id>(),
                 to.with<incident_report>(200, rendering(incident_report_resource()), describe));
}

void update(incident_gateway& incidents, const api_request& request, const answer& to) {
  auto changes = incident_resource().take(request.body).changes();
  if (!changes) return to.fail(changes.failure());
  incidents.update(request.who, request.id<incident_id>(), *std::move(changes),
                   to.with<incident>(200, rendering(one_incident_resource()), revision_of));
}

void remove(incident_gateway& incidents, const api_request& request, const answer& to) {
  incidents.remove(request.who, request.id<incident_id>(),
                   to.with<void>(200, rendering(deletion_resource())));
}

/// An update has no path of its own: it is shown with its incident.
void add_update(incident_gateway& incidents, const api_request& request, const answer& to) {
  const auto describe = [](const incident_report& made) {
    return created_in(all, made.incident.id, made.incident.revision);
  };
  incidents.add_update(request.who, request.id<incident_id>(),
                       incident_update_resource().take(request.body),
                       to.with<incident_report>(201, rendering(new_update_resource()), describe));
}

void timeline(incident_gateway& incidents, const api_request& request, const answer& to) {
  incidents.timeline(request.who, request.id<incident_id>(),
                     to.with<std::vector<timeline_entry>>(200, rendering(timeline_resource())));
}

void merge(incident_gateway& incidents, const api_request& request, const answer& to) {
  incidents.merge(request.who, request.id<incident_id>(),
                  merge_request_resource().take(request.body),
                  to.with<incident>(200, rendering(one_incident_resource()), revision_of));
}

}  // namespace
}  // namespace incident_handler_cpp

std::vector<api_route> incident_routes(incident_gateway& incidents) {
  using namespace incident_handler_cpp;
  using enum http::method;
  constexpr std::string_view group = "Incidents";
  const auto fields = incident_resource().fields();
  return {
      {.about = {.method = get,
                 .pattern = all,
                 .needs = access::read,
                 .group = group,
                 .summary = "Lists the account's incidents, newest first.",
                 .query = incident_query_resource().fields(),
                 .answer = answering(200, incident_list_resource())},
       .handler = bound(incidents, list)},
      {.about = {.method = post,
                 .pattern = all,
                 .needs = access::write,
                 .group = group,
                 .summary = "Opens an incident, with its first update if the body has a `message`.",
                 .bodies = {{.purpose = body_purpose::creation,
                             .fields = fields,
                             .example =
                                 R"({"title":"API Outage","severity":"major",)"
                                 R"("status":"investigating","message":"Looking into it"})"}},
                 .answer = answering(201, opened_incident_resource()),
                 .conditions = conditions::idempotency_key,
                 .has_etag = true,
                 .errors = {"missing_field", "not_owner", "too_many_incidents"}},
       .handler = bound(incidents, create)},
      {.about = {.method = get,
                 .pattern = one,
                 .needs = access::read,
                 .group = group,
                 .summary = "Shows an incident with all its updates.",
                 .answer = answering(200, incident_report_resource()),
                 .has_etag = true,
                 .errors = {"not_owner"}},
       .handler = bound(incidents, show)},
      {.about = {.method = put,
                 .pattern = one,
                 .needs = access::write,
                 .group = group,
                 .summary = "Changes an incident; fields that are absent stay as they are.",
                 .bodies = {{.purpose = body_purpose::change,
                             .fields = fields,
                             .example = R"({"status":"identified","acknowledged":true})"}},
                 .answer = answering(200, one_incident_resource()),
                 .conditions = conditions::if_match,
                 .has_etag = true,
                 .errors = {"not_owner"}},
       .handler = bound(incidents, update)},
      {.about = {.method = post,
                 .pattern = updates,
                 .needs = access::write,
                 .group = group,
                 .summary = "Adds an update to an incident, which gets its status.",
                 .bodies = {{.purpose = body_purpose::creation,
                             .fields = incident_update_resource().fields(),
                             .example = R"({"status":"monitoring",)"
                                        R"("message":"Fix deployed, monitoring."})"}},
                 .answer = answering(201, new_update_resource()),
                 .conditions = conditions::idempotency_key,
                 .has_etag = true,
                 .errors = {"not_owner", "too_many_incident_updates"}},
       .handler = bound(incidents, add_update)},
      {.about = {.method = get,
                 .pattern = "/api/incidents/:id/timeline",
                 .needs = access::read,
                 .group = group,
                 .summary = "Lists what monitors, people and channels did about an incident.",
                 .answer = answering(200, timeline_resource()),
                 .errors = {"not_owner"}},
       .handler = bound(incidents, timeline)},
      {.about = {.method = post,
                 .pattern = "/api/incidents/:id/merge",
                 .needs = access::write,
                 .group = group,
                 .summary = "Puts other incidents into an open one, which then ends when the last "
                            "of its monitors is up.",
                 .bodies = {{.fields = merge_request_resource().fields(),
                             .example = R"({"incident_ids":[]})"}},
                 .answer = answering(200, one_incident_resource()),
                 .has_etag = true,
                 .errors = {"not_owner", "too_many_incident_updates"}},
       .handler = bound(incidents, merge)},
      {.about = {.method = del,
                 .pattern = one,
                 .needs = access::write,
                 .group = group,
                 .summary = "Deletes an incident with all its updates.",
                 .answer = answering(200, deletion_resource()),
                 .conditions = conditions::if_match,
                 .errors = {"not_owner"}},
       .handler = bound(incidents, remove)},
  };
}

}  // namespace statushive::rest
