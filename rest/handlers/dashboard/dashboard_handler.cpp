#include "rest/handlers/dashboard/dashboard_handler.hpp"

#include <algorithm>

#include <boost/algorithm/string/replace.hpp>

#include "rest/documents/forms.hpp"
#include "rest/documents/html_text.hpp"
#include "rest/handlers/conventions/error_response.hpp"
#include "rest/handlers/conventions/page_visit.hpp"
#include "rest/handlers/conventions/preferences.hpp"
#include "rest/http/gzip.hpp"
#include "rest/public/page_address.hpp"

namespace statushive::rest {
namespace {

/// As rest/dashboard/frame/routes.ts has them.
constexpr const char* screens[] = {"/login",        "/welcome",          "/wall",
                                   "/monitors",     "/monitors/:which",  "/monitors/:which/edit",
                                   "/incidents",    "/incidents/:which", "/pages",
                                   "/pages/:which", "/alerts",           "/cluster",
                                   "/settings",     "/settings/:which"};

constexpr char policy[] =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
    "manifest-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors "
    "'none'; require-trusted-types-for 'script'";

constexpr std::string_view document_name = "index.html";

const dashboard_file* find_file(const dashboard_parts& with, std::string_view name) {
  const auto found = std::ranges::find(with.files, name, &dashboard_file::name);
  return found == with.files.end() ? nullptr : &*found;
}

/// Never kept: during an upgrade another node may have the file.
http::response nothing_here(const http::request& request) {
  auto response = error_response({errc::not_found, "not_found", "there is nothing at this path"});
  greet_browser(request, response);
  return response;
}

/// Kept, but asked for each time.
http::response revalidated(const http::request& request, std::string_view media_type,
                           std::string body) {
  const auto tag = entity_tag(std::hash<std::string>()(body));
  http::response made{.content_type = std::string(media_type),
                      .body = std::move(body),
                      .headers = {{"Cache-Control", "no-cache"},
                                  {"ETag", "W/" + tag},
                                  {"X-Content-Type-Options", "nosniff"}}};
  const auto* known = request.header("if-none-match");
  if (known == nullptr || known->find(tag) == std::string::npos) return made;
  return {.status = 304, .content_type = {}, .body = {}, .headers = std::move(made.headers)};
}

http::response document(const dashboard_parts& with, const http::request& request) {
  const auto& file = *find_file(with, document_name);
  auto html = http::gunzip(file.gzip, file.plain_bytes);
  const auto settings = with.settings.current();
  boost::replace_all(html, "{{app}}", link_from(request.path, "app"));
  boost::replace_all(html, "{{provider}}", escaped(with.provider));
  boost::replace_all(html, "{{apikey}}",
                     settings && settings->require_apikey ? escaped(settings->anon_key) : "");
  auto made = revalidated(request, file.media_type, std::move(html));
  made.headers.insert(made.headers.end(), {{"Content-Security-Policy", policy},
                                           {"Referrer-Policy", "no-referrer"},
                                           {"Cross-Origin-Opener-Policy", "same-origin"},
                                           {"X-Robots-Tag", "noindex"},
                                           {"Vary", "Accept"}});
  return made;
}

http::response asked_file(const dashboard_parts& with, const http::request& request) {
  const auto* file = find_file(with, request.parameter("file"));
  if (file == nullptr || file->name == document_name) return nothing_here(request);
  if (file->name == "start.js")
    return revalidated(request, file->media_type, http::gunzip(file->gzip, file->plain_bytes));
  http::response made{.content_type = std::string(file->media_type),
                      .body = {},
                      .headers = {{"Cache-Control", "public, max-age=31536000, immutable"},
                                  {"Vary", "Accept-Encoding"},
                                  {"X-Content-Type-Options", "nosniff"}}};
  for (const auto& [coding, bytes] :
       {std::pair<const char*, std::string_view>{"br", file->brotli}, {"gzip", file->gzip}}) {
    if (!takes_coding(request, coding)) continue;
    made.headers.emplace_back("Content-Encoding", coding);
    made.body = bytes;
    return made;
  }
  made.body = http::gunzip(file->gzip, file->plain_bytes);
  return made;
}

bool has_screens(const dashboard_parts& with, const http::request& request) {
  return !with.pages.has_domain(with.outside.host_of(request));
}

api_route showing(std::string pattern,
                  const std::function<http::response(const http::request&)>& make) {
  return {{.method = http::method::get,
           .pattern = std::move(pattern),
           .needs = access::open,
           .group = "Dashboard",
           .summary = "Shows a part of the dashboard.",
           .is_for_visitors = true},
          [make](const api_request& request, const answer& to) { to.send(make(request.http)); }};
}

}  // namespace

void add_dashboard(std::vector<api_route>& to, const dashboard_parts& with) {
  if (with.files.empty()) return;
  std::vector<route_description> described;
  for (auto& route : to) {
    described.push_back(route.about);
    if (route.about.pattern != "/") continue;
    route.handler = [with, page = route.handler](const api_request& request,
                                                 const answer& answered) {
      if (!takes_html(request.http) || !has_screens(with, request.http))
        return page(request, answered);
      answered.send(document(with, request.http));
    };
  }
  for (const auto* pattern : screens) {
    to.push_back(showing(pattern, [with](const http::request& request) {
      return has_screens(with, request) ? document(with, request) : nothing_here(request);
    }));
  }
  to.push_back(showing("/app/:file",
                       [with](const http::request& request) { return asked_file(with, request); }));
  for (const auto in : {page_language::english, page_language::french}) {
    to.push_back(showing("/app/forms/" + std::string(name_of(in)),
                         [forms = forms_json(described, in)](const http::request& request) {
                           return revalidated(request, "application/json", forms);
                         }));
  }
}

}  // namespace statushive::rest
