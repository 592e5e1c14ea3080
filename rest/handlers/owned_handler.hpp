#pragma once

#include <string>
#include <vector>

#include "rest/handlers/conventions/route_parts.hpp"
#include "rest/json/outcome_fields.hpp"
#include "rest/json/owned_fields.hpp"

namespace statushive::rest {

template <owned_spec Spec>
[[nodiscard]] shown_resource revision_of(const owned_resource<Spec>& shown) {
  return {.revision = shown.revision};
}

/// The five routes of a kind of owned resource. The gateway must outlive them.
template <owned_spec Spec>
[[nodiscard]] std::vector<api_route> owned_routes(owned_gateway<Spec>& gateway) {
  using enum http::method;
  using resource = owned_resource<Spec>;
  const auto& kind = Spec::kind;
  const auto& one = one_owned_resource<Spec>();
  const auto fields = owned_fields<Spec>().fields();
  const std::string collection(kind.collection);
  const auto member = collection + "/:id";
  std::vector<std::string_view> refusals = {"not_owner"};
  if (!kind.in_use.empty()) refusals.push_back(kind.in_use);
  return {
      {.about = {.method = get,
                 .pattern = collection,
                 .needs = access::read,
                 .group = kind.group.english,
                 .summary = kind.lists.english,
                 .query = owned_query_resource().fields(),
                 .answer = answering(200, owned_list_resource<Spec>())},
       .handler =
           [&gateway](const api_request& request, const answer& to) {
             gateway.list(request.who, owned_query_resource().take(request.query),
                          to.with<owned_list<Spec>>(200, rendering(owned_list_resource<Spec>())));
           }},
      {.about = {.method = post,
                 .pattern = collection,
                 .needs = access::write,
                 .group = kind.group.english,
                 .summary = kind.creates.english,
                 .bodies = {{.purpose = body_purpose::creation,
                             .fields = fields,
                             .example = kind.example}},
                 .answer = answering(201, one),
                 .conditions = conditions::idempotency_key,
                 .has_etag = true,
                 .errors = {kind.full, "not_owner"}},
       .handler =
           [&gateway](const api_request& request, const answer& to) {
             constexpr auto describe = [](const resource& made) {
               return created_in(std::string(Spec::kind.collection), made.id, made.revision);
             };
             gateway.create(
                 request.who, owned_fields<Spec>().take(request.body).applied_to({}),
                 to.with<resource>(201, rendering(one_owned_resource<Spec>()), describe));
           }},
      {.about = {.method = get,
                 .pattern = member,
                 .needs = access::read,
                 .group = kind.group.english,
                 .summary = kind.shows.english,
                 .answer = answering(200, one),
                 .has_etag = true,
                 .errors = {"not_owner"}},
       .handler =
           [&gateway](const api_request& request, const answer& to) {
             gateway.show(
                 request.who, request.id<strong_id<Spec>>(),
                 to.with<resource>(200, rendering(one_owned_resource<Spec>()), revision_of<Spec>));
           }},
      {.about = {.method = put,
                 .pattern = member,
                 .needs = access::write,
                 .group = kind.group.english,
                 .summary = kind.updates.english,
                 .bodies =
                     {{.purpose = body_purpose::change, .fields = fields, .example = kind.example}},
                 .answer = answering(200, one),
                 .conditions = conditions::if_match,
                 .has_etag = true,
                 .errors = {"not_owner"}},
       .handler =
           [&gateway](const api_request& request, const answer& to) {
             gateway.update(
                 request.who, request.id<strong_id<Spec>>(),
                 owned_fields<Spec>().take(request.body),
                 to.with<resource>(200, rendering(one_owned_resource<Spec>()), revision_of<Spec>));
           }},
      {.about = {.method = del,
                 .pattern = member,
                 .needs = access::write,
                 .group = kind.group.english,
                 .summary = kind.deletes.english,
                 .answer = answering(200, deletion_resource()),
                 .conditions = conditions::if_match,
                 .errors = refusals},
       .handler =
           [&gateway](const api_request& request, const answer& to) {
             gateway.remove(request.who, request.id<strong_id<Spec>>(),
                            to.with<void>(200, rendering(deletion_resource())));
           }},
  };
}

}  // namespace statushive::rest
