#include "rest/handlers/notification_handler.hpp"

#include "rest/handlers/conventions/route_parts.hpp"
#include "rest/json/notifications/channel_fields.hpp"
#include "rest/json/notifications/notification_fields.hpp"
#include "rest/json/outcome_fields.hpp"

namespace statushive::rest {
namespace notification_handler_cpp {
namespace {

void list_types(notification_gateway& gateway, const api_request& /*request*/, const answer& to) {
  to.send(200, render(channel_type_list_resource(), gateway.types()));
}

void test(notification_gateway& gateway, const api_request& request, const answer& to) {
  gateway.test(request.who, request.id<channel_id>(), trial_resource().take(request.body),
               to.with<shown_notification>(200, rendering(one_notification_resource())));
}

void test_unsaved(notification_gateway& gateway, const api_request& request, const answer& to) {
  gateway.test_unsaved(request.who, unsaved_channel_resource().take(request.body),
                       to.with<shown_notification>(200, rendering(one_notification_resource())));
}

void list(notification_gateway& gateway, const api_request& request, const answer& to) {
  gateway.list(request.who, notification_query_resource().take(request.query),
               to.with<notification_list>(200, rendering(notification_list_resource())));
}

void retry(notification_gateway& gateway, const api_request& request, const answer& to) {
  gateway.retry(request.who, request.id<notification_id>(),
                to.with<shown_notification>(200, rendering(one_notification_resource())));
}

void list_subscribers(notification_gateway& gateway, const api_request& request, const answer& to) {
  gateway.subscribers(request.who, request.id<status_page_id>(),
                      subscriber_query_resource().take(request.query),
                      to.with<subscriber_list>(200, rendering(subscriber_list_resource())));
}

void unsubscribe(notification_gateway& gateway, const api_request& request, const answer& to) {
  gateway.unsubscribe(request.who, request.id<status_page_id>(),
                      unsubscription_resource().take(request.body),
                      to.with<void>(200, rendering(deletion_resource())));
}

}  // namespace
}  // namespace notification_handler_cpp

std::vector<api_route> notification_routes(notification_gateway& gateway) {
  using namespace notification_handler_cpp;
  using enum http::method;
  const auto channels = channel_spec::kind.group.english;
  return {
      {.about = {.method = get,
                 .pattern = "/api/channel-types",
                 .needs = access::read,
                 .group = channels,
                 .summary = "Lists the types of channels with their settings.",
                 .answer = answering(200, channel_type_list_resource())},
       .handler = bound(gateway, list_types)},
      {.about =
           {.method = post,
            .pattern = "/api/channels/:id/test",
            .needs = access::write,
            .group = channels,
            .summary = "Sends a test the way that alerts go, and shows within 20 seconds what the "
                       "provider said.",
            .bodies = {{.fields = trial_resource().fields(), .example = "{}", .is_optional = true}},
            .answer = answering(200, one_notification_resource()),
            .errors = {"not_owner"}},
       .handler = bound(gateway, test)},
      {.about =
           {.method = post,
            .pattern = "/api/channels/test",
            .needs = access::write,
            .group = channels,
            .summary = "Tests a channel that is not saved yet, and stores nothing.",
            .bodies = {{.fields = unsaved_channel_resource().fields(),
                        .example =
                            R"({"type":"webhook","settings":{"url":"https://ops.example/"}})"}},
            .answer = answering(200, one_notification_resource())},
       .handler = bound(gateway, test_unsaved)},
      {.about = {.method = get,
                 .pattern = "/api/notifications",
                 .needs = access::read,
                 .group = channels,
                 .summary = "Lists what waits and what was sent in the last 30 days, newest first.",
                 .query = notification_query_resource().fields(),
                 .answer = answering(200, notification_list_resource())},
       .handler = bound(gateway, list)},
      {.about = {.method = post,
                 .pattern = "/api/notifications/:id/retry",
                 .needs = access::write,
                 .group = channels,
                 .summary = "Sends a notification now, or again.",
                 .answer = answering(200, one_notification_resource()),
                 .errors = {"not_owner", "notification_outdated"}},
       .handler = bound(gateway, retry)},
      {.about = {.method = get,
                 .pattern = "/api/status-pages/:id/subscribers",
                 .needs = access::read,
                 .group = "Status pages",
                 .summary = "Lists who gets a page's updates by e-mail.",
                 .query = subscriber_query_resource().fields(),
                 .answer = answering(200, subscriber_list_resource()),
                 .errors = {"not_owner"}},
       .handler = bound(gateway, list_subscribers)},
      {.about = {.method = post,
                 .pattern = "/api/status-pages/:id/unsubscribe",
                 .needs = access::write,
                 .group = "Status pages",
                 .summary = "Forgets a subscriber, if there is one with the address.",
                 .bodies = {{.fields = unsubscription_resource().fields(),
                             .example = R"({"email":"you@example.com"})"}},
                 .answer = answering(200, deletion_resource()),
                 .errors = {"not_owner"}},
       .handler = bound(gateway, unsubscribe)},
  };
}

}  // namespace statushive::rest
