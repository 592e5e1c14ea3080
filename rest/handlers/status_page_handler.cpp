#include "rest/handlers/status_page_handler.hpp"

#include "rest/handlers/conventions/error_response.hpp"
#include "rest/handlers/conventions/page_visit.hpp"
#include "rest/handlers/conventions/route_parts.hpp"
#include "rest/json/outcome_fields.hpp"
#include "rest/json/status_page_fields.hpp"
#include "rest/public/page_html.hpp"

namespace statushive::rest {
namespace status_page_handler_cpp {
namespace {

constexpr char all[] = "/api/status-pages";
constexpr char one[] = "/api/status-pages/:id";

shown_resource revision_of(const status_page& shown) {
  return {.revision = shown.revision};
}

void list(status_page_gateway& pages, const api_request& request, const answer& to) {
  pages.list(request.who, status_page_query_resource().take(request.query),
             to.with<status_page_list>(200, rendering(status_page_list_resource())));
}

void create(status_page_gateway& pages, const api_request& request, const answer& to) {
  const auto describe = [](const status_page& made) {
    return created_in(all, made.id, made.revision);
  };
  pages.create(request.who, status_page_resource().take(request.body),
               to.with<status_page>(201, rendering(one_status_page_resource()), describe));
}

void show(status_page_gateway& pages, const api_request& request, const answer& to) {
  const auto describe = [](const status_page_details& shown) { return revision_of(shown.page); };
  pages.show(
      request.who, request.id<status_page_id>(),
      to.with<status_page_details>(200, rendering(status_page_details_resource()), describe));
}

void update(status_page_gateway& pages, const api_request& request, const answer& to) {
  pages.update(request.who, request.id<status_page_id>(), status_page_resource().take(request.body),
               to.with<status_page>(200, rendering(one_status_page_resource()), revision_of));
}

void remove(status_page_gateway& pages, const api_request& request, const answer& to) {
  pages.remove(request.who, request.id<status_page_id>(),
               to.with<void>(200, rendering(deletion_resource())));
}

void draft(status_page_gateway& pages, const api_request& request, const answer& to) {
  to.with<page_draft>(200, rendering(draft_resource()))(pages.draft(
      request.who, request.id<status_page_id>(), status_page_resource().take(request.body)));
}

void preview(status_page_gateway& pages, const api_request& request, const answer& to) {
  pages.preview(form_field(request.http.body, "draft").value_or(""),
                [to](const result<public_page>& page) {
                  if (!page) return to.fail(page.failure());
                  auto response = json_response(200, {});
                  put_page(page_html(*page, page_purpose::preview), response);
                  to.send(std::move(response));
                });
}

}  // namespace
}  // namespace status_page_handler_cpp

std::vector<api_route> status_page_routes(status_page_gateway& pages) {
  using namespace status_page_handler_cpp;
  using enum http::method;
  constexpr std::string_view group = "Status pages";
  const auto fields = status_page_resource().fields();
  return {
      {.about = {.method = get,
                 .pattern = all,
                 .needs = access::read,
                 .group = group,
                 .summary = "Lists the account's status pages, by name.",
                 .query = status_page_query_resource().fields(),
                 .answer = answering(200, status_page_list_resource())},
       .handler = bound(pages, list)},
      {.about = {.method = post,
                 .pattern = all,
                 .needs = access::write,
                 .group = group,
                 .summary = "Creates a status page, which is there for its readers at once.",
                 .bodies = {{.purpose = body_purpose::creation,
                             .fields = fields,
                             .example = R"({"name":"My Status","description":"How we are"})"}},
                 .answer = answering(201, one_status_page_resource()),
                 .conditions = conditions::idempotency_key,
                 .has_etag = true,
                 .errors = {"not_owner", "plan_limit", "slug_taken", "domain_taken", "no_memory"}},
       .handler = bound(pages, create)},
      {.about = {.method = get,
                 .pattern = one,
                 .needs = access::read,
                 .group = group,
                 .summary = "Shows a status page with its monitors.",
                 .answer = answering(200, status_page_details_resource()),
                 .has_etag = true,
                 .errors = {"not_owner"}},
       .handler = bound(pages, show)},
      {.about = {.method = put,
                 .pattern = one,
                 .needs = access::write,
                 .group = group,
                 .summary = "Changes a status page; fields that are absent stay as they are.",
                 .bodies = {{.purpose = body_purpose::change,
                             .fields = fields,
                             .example = R"({"name":"Updated Name","is_public":true})"}},
                 .answer = answering(200, one_status_page_resource()),
                 .conditions = conditions::if_match,
                 .has_etag = true,
                 .errors = {"not_owner", "slug_taken", "domain_taken", "no_memory"}},
       .handler = bound(pages, update)},
      {.about = {.method = post,
                 .pattern = "/api/status-pages/:id/preview",
                 .needs = access::write,
                 .group = group,
                 .summary = "Makes a draft of a page with changes, to look at for 10 minutes; "
                            "nothing is stored.",
                 .bodies = {{.purpose = body_purpose::change,
                             .fields = fields,
                             .example = R"({"theme":"dark"})"}},
                 .answer = answering(200, draft_resource()),
                 .errors = {"not_owner"}},
       .handler = bound(pages, draft)},
      {.about = {.method = post,
                 .pattern = "/status/preview",
                 .needs = access::open,
                 .group = group,
                 .summary = "Shows a draft.",
                 .answer = {.content_type = "text/html; charset=utf-8"},
                 .is_for_visitors = true,
                 .errors = {"not_found"}},
       .handler = bound(pages, preview)},
      {.about = {.method = del,
                 .pattern = one,
                 .needs = access::write,
                 .group = group,
                 .summary = "Deletes a status page; its monitors and incidents stay.",
                 .answer = answering(200, deletion_resource()),
                 .conditions = conditions::if_match,
                 .errors = {"not_owner"}},
       .handler = bound(pages, remove)},
  };
}

}  // namespace statushive::rest
