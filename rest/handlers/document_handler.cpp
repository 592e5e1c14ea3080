#include "rest/handlers/document_handler.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include <boost/algorithm/string/replace.hpp>

#include "rest/documents/documents.hpp"
#include "rest/handlers/conventions/preferences.hpp"

namespace statushive::rest {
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

using document_handler = std::function<http::response(const http::request&)>;

document_handler page(std::string_view html, const std::string& style_digest,
                      const outside_address& outside) {
  const auto policy = "default-src 'none'; style-src '" + style_digest +
                      "'; img-src data:; base-uri 'none'; form-action 'none'; "
                      "frame-ancestors 'none'";
  return [text = std::string(html), policy, outside](const http::request& request) {
    auto answer = document("text/html; charset=utf-8", addressed(text, outside.of(request)));
    answer.headers.emplace_back("Content-Security-Policy", policy);
    answer.headers.emplace_back("Referrer-Policy", "no-referrer");
    return answer;
  };
}

document_handler handler_of(std::string_view pattern, const documents& all,
                            const outside_address& outside) {
  if (pattern == "/docs") return redirect;
  if (pattern == "/en/docs") return page(all.docs_en, all.style_digest, outside);
  if (pattern == "/fr/docs") return page(all.docs_fr, all.style_digest, outside);
  if (pattern == "/llms.txt") {
    return [text = all.llms_txt, outside](const http::request& request) {
      return document("text/plain; charset=utf-8", addressed(text, outside.of(request)));
    };
  }
  return [text = all.openapi_json, outside](const http::request& request) {
    return document("application/json", addressed(text, outside.of(request)));
  };
}

}  // namespace

std::vector<api_route> document_routes(std::span<const api_route> others,
                                       const outside_address& outside) {
  std::vector<route_description> described;
  for (const auto& one : others)
    described.push_back(one.about);
  auto own = document_descriptions();
  described.insert(described.end(), own.begin(), own.end());
  const auto all = make_documents(described, STATUSHIVE_VERSION);

  std::vector<api_route> routes;
  for (auto& about : own) {
    auto handler =
        std::make_shared<const document_handler>(handler_of(about.pattern, all, outside));
    routes.push_back({.about = std::move(about),
                      .handler = [handler](const api_request& request, const answer& to) {
                        to.send((*handler)(request.http));
                      }});
  }
  return routes;
}

}  // namespace statushive::rest
