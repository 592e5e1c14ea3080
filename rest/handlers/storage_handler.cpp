#include "rest/handlers/storage_handler.hpp"

#include "rest/handlers/conventions/route_parts.hpp"
#include "rest/json/storage_fields.hpp"

namespace statushive::rest {
namespace storage_handler_cpp {
namespace {

void show(storage_gateway& storage, const api_request& request, const answer& to) {
  storage.show(request.who, to.with<storage_report>(200, rendering(one_storage_resource())));
}

void compact(storage_gateway& storage, const api_request& request, const answer& to) {
  storage.compact(request.who, to.with<storage_report>(202, rendering(one_storage_resource())));
}

}  // namespace
}  // namespace storage_handler_cpp

std::vector<api_route> storage_routes(storage_gateway& storage) {
  using namespace storage_handler_cpp;
  constexpr std::string_view group = "Cluster";
  return {
      {.about = {.method = http::method::get,
                 .pattern = "/api/cluster/storage",
                 .needs = access::administration,
                 .group = group,
                 .summary = "Shows what the answering node stores, and how its upkeep is.",
                 .answer = answering(200, one_storage_resource())},
       .handler = bound(storage, show)},
      {.about = {.method = http::method::post,
                 .pattern = "/api/cluster/compact",
                 .needs = access::administration,
                 .group = group,
                 .summary = "Begins to rewrite the answering node's files, so that nothing is left "
                            "of what was deleted or has expired.",
                 .answer = answering(202, one_storage_resource())},
       .handler = bound(storage, compact)},
  };
}

}  // namespace statushive::rest
