#include "rest/handlers/document_handler.hpp"

#include <algorithm>
#include <future>
#include <utility>

#include <boost/algorithm/string/replace.hpp>

#include "rest/documents/documents.hpp"
#include "rest/handlers/conventions/preferences.hpp"

namespace statushive::rest {
namespace document_handler_cpp {
namespace {

/// A document with the server's address where it belongs.
std::string addressed(std::string_view text, const std::string& address) {
  return boost::replace_all_copy(std::string(text), origin_mark, address);
}

http::response document(std::string_view content_type, std::string body) {
  return {.status = 200,
          .content_type = std::string(content_type),
          .body = std::move(body),
          .headers = {{"Cache-Control", "public, max-age=300"},
                      {"Vary", "X-Forwarded-Proto"},
                      {"X-Content-Type-Options", "nosniff"}}};
}

http::response redirect(const http::request& request) {
  const auto* target = prefers_french(request) ? "fr/docs" : "en/docs";
  return {.status = 302,
          .content_type = "text/html; charset=utf-8",
          .body = std::string("<!doctype html><title>StatusHive</title><p><a href=\"") + target +
                  "\">" + target + "</a></p>\n",
          .headers = {{"Location", target},
                      {"Vary", "Accept-Language"},
                      {"Cache-Control", "public, max-age=300"},
                      {"Content-Security-Policy", "default-src 'none'"},
                      {"X-Content-Type-Options", "nosniff"}}};
}

http::response page(std::string html, const std::string& style_digest) {
  auto answer = document("text/html; charset=utf-8", std::move(html));
  answer.headers.emplace_back("Content-Security-Policy",
                              "default-src 'none'; style-src '" + style_digest +
                                  "'; img-src data:; base-uri 'none'; form-action 'none'; "
                                  "frame-ancestors 'none'");
  answer.headers.emplace_back("Referrer-Policy", "no-referrer");
  return answer;
}

http::response document_at(std::string_view pattern, const documents& all,
                           const std::string& address) {
  if (pattern == "/en/docs") return page(addressed(all.docs_en, address), all.style_digest);
  if (pattern == "/fr/docs") return page(addressed(all.docs_fr, address), all.style_digest);
  if (pattern.starts_with("/llms")) {
    const auto& text = pattern == "/llms.txt" ? all.llms_txt : all.llms_full_txt;
    return document("text/plain; charset=utf-8", addressed(text, address));
  }
  return document("application/json", addressed(all.openapi_json, address));
}

}  // namespace
}  // namespace document_handler_cpp

std::vector<api_route> document_routes(std::span<const api_route> others,
                                       const outside_address& outside) {
  using namespace document_handler_cpp;
  std::vector<route_description> described;
  for (const auto& one : others)
    described.push_back(one.about);
  auto own = document_descriptions();
  described.insert(described.end(), own.begin(), own.end());
  // Written when somebody first asks, which at most nodes nobody does.
  const std::shared_future<documents> all = std::async(
      std::launch::deferred,
      [routes = std::move(described)] { return make_documents(routes, STATUSHIVE_VERSION); });

  std::vector<api_route> routes;
  for (auto& about : own) {
    auto serve = [pattern = about.pattern, all, outside](const api_request& request,
                                                         const answer& to) {
      if (pattern == "/docs") return to.send(redirect(request.http));
      to.send(document_at(pattern, all.get(), outside.of(request.http)));
    };
    routes.push_back({.about = std::move(about), .handler = std::move(serve)});
  }
  return routes;
}

}  // namespace statushive::rest
