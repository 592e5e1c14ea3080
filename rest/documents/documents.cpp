#include "rest/documents/documents.hpp"

#include <set>

#include "rest/documents/catalogue.hpp"
#include "rest/documents/content_digest.hpp"
#include "rest/documents/html_page.hpp"
#include "rest/documents/llms.hpp"
#include "rest/documents/openapi.hpp"

namespace statushive::rest {

documents make_documents(std::span<const route_description> routes, std::string_view version) {
  const outline outlined(routes);
  translator english(language::english);
  translator french(language::french);
  return {.openapi_json = openapi_of(outlined, version),
          .llms_txt = llms_text_of(outlined, version, llms_extent::brief),
          .llms_full_txt = llms_text_of(outlined, version, llms_extent::with_examples),
          .docs_en = html_page_of(outlined, version, english),
          .docs_fr = html_page_of(outlined, version, french),
          .style_digest = content_digest(style_sheet())};
}

std::vector<route_description> document_descriptions() {
  constexpr std::string_view html = "text/html; charset=utf-8";
  const auto page = [](std::string pattern, std::string_view summary, answer_declaration answer) {
    return route_description{.method = http::method::get,
                             .pattern = std::move(pattern),
                             .needs = access::open,
                             .group = "Documents",
                             .summary = summary,
                             .answer = std::move(answer)};
  };
  return {
      page("/openapi.json", "The API as OpenAPI 3.1, for generators of clients and other tools.",
           {}),
      page("/llms.txt", "The whole API in one plain text, for agents.",
           {.content_type = "text/plain; charset=utf-8"}),
      page("/llms-full.txt", "The same with an example of each route.",
           {.content_type = "text/plain; charset=utf-8"}),
      page("/docs", "Leads to this page in the language that `Accept-Language` prefers.",
           {.status = 302, .content_type = html}),
      page("/en/docs", "This page in English.", {.content_type = html}),
      page("/fr/docs", "This page in French.", {.content_type = html}),
  };
}

translation_gaps find_translation_gaps(std::span<const route_description> routes) {
  const outline outlined(routes);
  translator words(language::french);
  static_cast<void>(html_page_of(outlined, "0", words));
  translation_gaps gaps{{words.missing().begin(), words.missing().end()}, {}};
  for (const auto& one : french_texts()) {
    if (!words.used().contains(one.english)) gaps.unused.emplace_back(one.english);
  }
  return gaps;
}

}  // namespace statushive::rest
