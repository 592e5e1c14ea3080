#include "rest/handlers/backup_handler.hpp"

#include "rest/handlers/conventions/error_response.hpp"
#include "rest/handlers/conventions/route_parts.hpp"
#include "rest/json/backup_fields.hpp"

namespace statushive::rest {
namespace backup_handler_cpp {
namespace {

constexpr std::string_view archive_content_type = "application/octet-stream";

constexpr std::string_view example_since =
    R"({"archive_id": "01935f1e-8d3a-7c21-9b54-2f60a1c7e8d3",)"
    R"( "units": ["days_90 2026-11-24 1380 8c3a5f0e9b7d2146"]})";

http::response archive_head() {
  auto head = json_response(200, {});
  head.content_type = archive_content_type;
  head.headers.emplace_back("Content-Disposition", "attachment; filename=\"statushive.backup\"");
  return head;
}

void create(backup_gateway& backups, const api_request& request, const answer& to) {
  const auto since = backup_resource().take(request.body).base();
  if (!since) return to.fail(since.failure());
  backups.create(request.who, *since, to.with_stream(archive_head()));
}

}  // namespace
}  // namespace backup_handler_cpp

std::vector<api_route> backup_routes(backup_gateway& backups) {
  using namespace backup_handler_cpp;
  return {
      {.about = {.method = http::method::post,
                 .pattern = "/api/backup",
                 .needs = access::administration,
                 .group = "Cluster",
                 .summary = "Backs up the cluster's state and the answering node's heartbeats into "
                            "a file, for `statushivectl backup restore`.",
                 .bodies = {{.fields = backup_resource().fields(),
                             .example = example_since,
                             .is_optional = true}},
                 .answer = {.content_type = archive_content_type, .is_attachment = true},
                 .errors = {"backup_running"}},
       .handler = bound(backups, create)},
  };
}

}  // namespace statushive::rest
