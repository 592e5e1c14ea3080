#include "rest/handlers/public/link_handler.hpp"

#include "proto/vocabulary/text.hpp"
#include "rest/handlers/conventions/error_response.hpp"
#include "rest/handlers/conventions/page_visit.hpp"
#include "rest/handlers/conventions/route_parts.hpp"
#include "rest/public/link_pages.hpp"

namespace statushive::rest {
namespace link_handler_cpp {
namespace {

constexpr const char* html = "text/html; charset=utf-8";

link_use use_of(const api_request& request) {
  return request.http.method == http::method::post ? link_use::act : link_use::look;
}

/// Its address is a secret.
void send_page(const answer& to, html_answer page, int status = 200) {
  auto response = json_response(status, std::move(page.html));
  response.content_type = html;
  response.headers.emplace_back("Content-Security-Policy", std::move(page.policy));
  response.headers.emplace_back("Referrer-Policy", "no-referrer");
  to.send(std::move(response));
}

void follow_alert(notification_gateway& gateway, const api_request& request, const answer& to) {
  gateway.follow_alert_link(
      request.http.parameter("token"), use_of(request),
      [seen = page_visit(request.http, {}, to)](const result<linked_alert>& found) {
        found ? send_page(seen.to(), alert_page(*found)) : seen.fail(found.failure());
      });
}

template <subscription_step Step>
void follow_subscription(notification_gateway& gateway, const api_request& request,
                         const answer& to) {
  const auto use = use_of(request);
  gateway.follow_subscription_link(
      Step, request.http.parameter("token"), use,
      [seen = page_visit(request.http, {}, to), use](const result<status_page_spec>& page) {
        page ? send_page(seen.to(), subscription_page(*page, Step, use))
             : seen.fail(page.failure());
      });
}

void subscribe(notification_gateway& gateway, const api_request& request, const answer& to) {
  constexpr auto ask = subscription_step::ask;
  const auto page = gateway.page_to_subscribe(ascii_lower(request.http.parameter("slug")));
  if (!page) return page_visit(request.http, {}, to).fail(page.failure());
  if (use_of(request) == link_use::look)
    return send_page(to, subscription_page(page->spec, ask, link_use::look));
  auto typed = form_field(request.http.body, "email").value_or("");
  if (typed.size() > 2 * email_characters_max || !is_utf8(typed)) typed.clear();
  gateway.subscribe(page->id, typed, [to, spec = page->spec, typed](const result<void>& asked) {
    if (asked) return send_page(to, subscription_page(spec, ask, link_use::act));
    send_page(to, subscription_page(spec, ask, link_use::look, typed, asked.failure()),
              status_of(asked.failure()));
  });
}

}  // namespace
}  // namespace link_handler_cpp

std::vector<api_route> link_routes(notification_gateway& gateway) {
  using namespace link_handler_cpp;
  std::vector<api_route> routes;
  const auto add = [&](const char* pattern, std::string_view question, std::string_view deed,
                       auto* handle) {
    for (const auto method : {http::method::get, http::method::post}) {
      routes.push_back({.about = {.method = method,
                                  .pattern = pattern,
                                  .needs = access::open,
                                  .group = "Public pages",
                                  .summary = method == http::method::get ? question : deed,
                                  .answer = {.content_type = html},
                                  .is_for_visitors = true,
                                  .counts_address = method == http::method::post,
                                  .errors = {"not_found", "rate_limited"}},
                        .handler = bound(gateway, handle)});
    }
  };
  add("/alert/:token", "Shows a message.", "Acknowledges an alert.", follow_alert);
  add("/status/:slug/subscribe", "Asks for an e-mail address.", "Sends a mail to confirm it.",
      subscribe);
  add("/confirm/:token", "Offers a subscription.", "Confirms a subscription.",
      follow_subscription<subscription_step::confirm>);
  add("/unsubscribe/:token", "Offers to end a subscription.", "Ends a subscription.",
      follow_subscription<subscription_step::leave>);
  return routes;
}

}  // namespace statushive::rest
