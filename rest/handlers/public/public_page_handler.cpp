#include "rest/handlers/public/public_page_handler.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "proto/vocabulary/text.hpp"
#include "rest/handlers/conventions/error_response.hpp"
#include "rest/public/page_documents.hpp"
#include "rest/public/page_rendering.hpp"

namespace statushive::rest {
namespace public_page_handler_cpp {
namespace {

using handler = std::function<void(const api_request&, const answer&)>;
using page_form = rendered_page::form rendered_page::*;

struct v2_document {
  std::string_view name;
  page_form form;
  std::string_view summary;
};

/// What Statuspage's API has, by its paths. There are no maintenances here.
constexpr v2_document v2_forms[] = {
    {"summary.json", &rendered_page::summary, "Shows a summary as Statuspage does."},
    {"status.json", &rendered_page::status, "Shows the status as Statuspage does."},
    {"components.json", &rendered_page::components, "Shows the components as Statuspage does."},
    {"incidents.json", &rendered_page::incidents, "Shows the incidents as Statuspage does."},
    {"incidents/unresolved.json", &rendered_page::unresolved_incidents,
     "Shows open incidents as Statuspage does."},
    {"scheduled-maintenances.json", &rendered_page::scheduled_maintenances,
     "Shows maintenances as Statuspage does."},
    {"scheduled-maintenances/upcoming.json", &rendered_page::scheduled_maintenances,
     "Shows coming maintenances as Statuspage does."},
    {"scheduled-maintenances/active.json", &rendered_page::scheduled_maintenances,
     "Shows running maintenances as Statuspage does."},
};

constexpr std::string_view html = "text/html; charset=utf-8";
constexpr std::string_view json = "application/json";
constexpr std::string_view events = "text/event-stream";
/// What a page may answer instead of itself.
const std::vector<std::string_view> page_errors = {"not_found", "page_password_required",
                                                   "queue_full", "stopping", "storage_failed"};

/// Which page a request is about.
struct wanted_page {
  page_name::kind what;
  std::string text;

  [[nodiscard]] page_name name() const { return {what, text}; }
};

/// By its slug in the path, in which people type capitals, else by the domain that they came to.
wanted_page page_of(const page_gateways& with, const http::request& request) {
  for (const auto& [name, value] : request.parameters) {
    if (name == "slug") return {page_name::kind::slug, ascii_lower(value)};
  }
  return {page_name::kind::domain, with.outside.host_of(request)};
}

/// Gives the page to `use`, or says why not.
template <class Use>
void visit(const page_gateways& with, const http::request& request, const answer& to, Use use) {
  const page_visit seen(request, with.outside, to);
  const auto which = page_of(with, request);
  const auto cover = [&pages = with.pages, which] { return pages.cover(which.name()); };
  with.pages.show(which.name(), visitor_of(with.sessions, request, which.name()),
                  [seen, cover, use = std::move(use)](const result<shared_page>& page) {
                    if (page) return use(seen, **page);
                    const auto& why = page.failure();
                    if (why.reason() != "page_password_required") return seen.fail(why);
                    seen.ask_password(why, cover());
                  });
}

handler showing(const page_gateways& with, page_form which) {
  return [with, which](const api_request& request, const answer& to) {
    visit(with, request.http, to,
          [which](const page_visit& seen, const published_page& page) { seen.send(page, which); });
  };
}

handler showing_logo(const page_gateways& with) {
  return [with](const api_request& request, const answer& to) {
    visit(with, request.http, to, [](const page_visit& seen, const published_page& page) {
      const auto& logo = page.content.page.spec.logo;
      if (!logo) {
        return seen.to().fail(error(errc::not_found, "not_found", "the page has no logo"));
      }
      http::response picture;
      picture.content_type = logo->media_type;
      picture.body = logo->bytes;
      picture.headers = {{"Content-Security-Policy", std::string(logo_policy)}};
      seen.send(page, std::move(picture));
    });
  };
}

/// A document that is made for each request.
handler showing(const page_gateways& with, html_answer (*make)(const public_page&)) {
  return [with, make](const api_request& request, const answer& to) {
    visit(with, request.http, to, [make](const page_visit& seen, const published_page& page) {
      auto made = make(page.content);
      http::response document;
      document.content_type = html;
      document.body = std::move(made.html);
      document.headers = {{"Content-Security-Policy", std::move(made.policy)}};
      seen.send(page, std::move(document));
    });
  };
}

/// Statuspage's clients ask the page's own domain.
handler showing_v2(const page_gateways& with) {
  return [with](const api_request& request, const answer& to) {
    for (const auto& [name, form, summary] : v2_forms) {
      if (request.http.path == "/api/v2/" + std::string(name)) {
        return showing(with, form)(request, to);
      }
    }
    to.fail(error(errc::not_found, "not_found", "there is no such document"));
  };
}

handler following(const page_gateways& with) {
  return [with](const api_request& request, const answer& to) {
    const auto* last = request.http.header("last-event-id");
    const auto after = last == nullptr ? std::nullopt : event_position::parse(*last);
    const auto which = page_of(with, request.http);
    with.pages.follow(which.text, visitor_of(with.sessions, request.http, which.name()), after,
                      [to](result<page_stream> stream) {
                        if (!stream) return to.fail(stream.failure());
                        http::response head;
                        head.content_type = events;
                        head.body = std::move(stream->opening);
                        head.headers = {{"Cache-Control", "no-store"},
                                        {"X-Accel-Buffering", "no"},
                                        {"X-Content-Type-Options", "nosniff"}};
                        to.follow(std::move(head), std::move(stream->texts));
                      });
  };
}

/// Leads back to the page from below it; the cookie opens it.
http::response entered(const page_pass& pass, bool is_by_https) {
  const auto seconds = std::chrono::seconds(page_pass_life).count();
  auto response = json_response(303, {});
  response.content_type.clear();
  response.headers.emplace_back("Location", "../" + pass.slug);
  response.headers.emplace_back("Set-Cookie", pass_cookie_of(pass.slug) + '=' + pass.text +
                                                  "; Path=/; Max-Age=" + std::to_string(seconds) +
                                                  "; HttpOnly; SameSite=Lax" +
                                                  (is_by_https ? "; Secure" : ""));
  return response;
}

handler entering(const page_gateways& with) {
  return [with](const api_request& request, const answer& to) {
    const page_visit seen(request.http, with.outside, to);
    const auto slug = page_of(with, request.http).text;
    const auto password = form_field(request.http.body, "password");
    with.pages.enter(slug, password.value_or(""), request.who.source_address,
                     [seen, slug, is_by_https = is_secure(request.http),
                      &pages = with.pages](const result<page_pass>& pass) {
                       if (pass) return seen.to().send(entered(*pass, is_by_https));
                       const auto& why = pass.failure();
                       if (why.reason() != "wrong_page_password") return seen.fail(why);
                       seen.ask_password(why, pages.cover({page_name::kind::slug, slug}));
                     });
  };
}

}  // namespace
}  // namespace public_page_handler_cpp

std::vector<api_route> public_page_routes(const page_gateways& with) {
  using namespace public_page_handler_cpp;
  using enum http::method;
  std::vector<api_route> routes;
  const auto add = [&](http::method method, std::string pattern, std::string_view summary,
                       std::string_view content_type, handler serve) -> route_description& {
    route_description about{.method = method,
                            .pattern = std::move(pattern),
                            .needs = access::open,
                            .group = "Public pages",
                            .summary = summary,
                            .answer = {.content_type = content_type},
                            .is_for_visitors = true,
                            .errors = page_errors};
    return routes.emplace_back(api_route{std::move(about), std::move(serve)}).about;
  };
  const std::string page = "/status/:slug";
  add(get, "/", "Shows the status page that has the domain.", html,
      showing(with, &rendered_page::html));
  add(get, "/api/v2/:document", "Shows the page that has the domain as Statuspage does.", json,
      showing_v2(with));
  add(get, "/api/v2/:group/:document",
      "Shows a part of the page that has the domain as Statuspage does.", json, showing_v2(with));
  add(get, page, "Shows a status page.", html, showing(with, &rendered_page::html));
  add(get, page + ".json", "Shows a status page as JSON.", json,
      showing(with, &rendered_page::json));
  add(get, page + "/feed.atom", "Shows a status page's incidents as a feed.",
      "application/atom+xml; charset=utf-8", showing(with, &rendered_page::atom));
  for (const auto& [name, form, summary] : v2_forms) {
    add(get, page + "/api/v2/" + std::string(name), summary, json, showing(with, form));
  }
  add(get, page + "/history", "Shows a status page's past incidents.", html,
      showing(with, history_page));
  add(get, page + "/logo", "Shows a status page's logo.", "image/*", showing_logo(with));
  add(get, page + "/widget", "Shows how all is, for a frame in another page.", html,
      showing(with, widget));
  add(get, page + "/events", "Tells what changes on a status page.", events, following(with))
      .errors.push_back("too_many_streams");
  auto& login = add(post, page + "/login", "Takes a status page's password.", "", entering(with));
  login.answer.status = 303;
  login.errors = {"not_found", "wrong_page_password", "too_many_attempts", "no_memory"};
  return routes;
}

}  // namespace statushive::rest
