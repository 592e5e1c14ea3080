#include "rest/public/page_documents.hpp"

#include "rest/documents/html_text.hpp"
#include "rest/public/incident_html.hpp"
#include "rest/public/page_address.hpp"
#include "rest/public/page_text.hpp"
#include "rest/public/phrases.hpp"
#include "rest/public/tone.hpp"

namespace statushive::rest {

namespace {

/// Below a page, as its history and widget are.
constexpr std::string_view below = "/status/-/-";

std::string link_html(const std::string& to, const std::string& text) {
  return "<a href=\"" + to + "\">" + escaped(text) + "</a>";
}

/// Without anything of a page.
html_answer notice(page_language language, std::string_view title, const std::string& paragraphs) {
  status_page_spec looks;
  looks.language = language;
  return framed({.page = looks,
                 .title = std::string(title),
                 .head = "<meta name=\"robots\" content=\"noindex\">\n",
                 .body = "<main class=\"alone\"><h1>" + escaped(title) + "</h1>\n" + paragraphs +
                         "</main>\n"});
}

}  // namespace

html_answer password_page(const status_page_spec& page, std::string_view at, bool was_wrong) {
  // The hidden field has no name, so it is not sent: it tells browsers whose password they keep.
  const auto& words = phrases_of(page.language);
  const std::string wrong =
      "<p class=\"wrong\" id=\"wrong\" role=\"alert\">" + escaped(words.password_wrong) + "</p>\n";
  return framed({.page = page,
                 .title = std::string(words.password_title),
                 .head = "<meta name=\"robots\" content=\"noindex\">\n",
                 .body = "<main class=\"alone\"><h1>" + escaped(words.password_title) +
                         "</h1>\n<p>" + escaped(filled(words.password_prompt, {page.name})) +
                         "</p>\n<form method=\"post\" action=\"" + link_from(at, page_path(page)) +
                         "/login\"><input autocomplete=\"username\" value=\"" + escaped(page.slug) +
                         "\" hidden><label for=\"password\">" + escaped(words.password) +
                         "</label><input id=\"password\" name=\"password\" type=\"password\" "
                         "autocomplete=\"current-password\" required autofocus" +
                         (was_wrong ? " aria-invalid=\"true\" aria-describedby=\"wrong\"" : "") +
                         ">\n" + (was_wrong ? wrong : "") + "<button>" + escaped(words.open_page) +
                         "</button></form></main>\n"});
}

html_answer missing_page(page_language language) {
  const auto& words = phrases_of(language);
  return notice(language, words.not_found_title, "<p>" + escaped(words.not_found) + "</p>\n");
}

html_answer start_page(page_language language, std::string_view at) {
  const auto& words = phrases_of(language);
  return notice(language, words.start_title,
                "<p>" + escaped(words.start) + "</p>\n<p>" + escaped(words.start_for_operators) +
                    "</p>\n<p>" +
                    link_html(link_from(at, "docs"), std::string(words.documentation)) + "</p>\n");
}

html_answer history_page(const public_page& page) {
  const auto& spec = page.page.spec;
  const page_text text(spec);
  return framed({.page = spec,
                 .title = spec.name + " · " + std::string(text.words().past_incidents),
                 .head = "",
                 .body = "<div id=\"page\">\n<main id=\"main\"><h1>" + escaped(spec.name) +
                         "</h1>\n" + all_past_incidents_html(page, text) + "<p>" +
                         link_html(link_from(below, page_path(spec)),
                                   filled(text.words().back_to, {spec.name})) +
                         "</p></main></div>\n",
                 .frames = spec.is_frameable ? framing::anybody : framing::nobody});
}

html_answer widget(const public_page& page) {
  const auto& spec = page.page.spec;
  const auto& words = phrases_of(spec.language);
  const auto tone = tone_of(page.overall);
  return framed({.page = spec,
                 .title = spec.name,
                 .head = "<meta name=\"robots\" content=\"noindex\">\n",
                 .body = "<main><a class=\"widget\" target=\"_blank\" rel=\"noopener\" href=\"" +
                         link_from(below, page_path(spec)) + "\">" + icon(tone) + "<div><h1>" +
                         escaped(words.overall[static_cast<size_t>(page.overall) - 1]) +
                         "</h1><small>" + escaped(spec.name) + "</small></div></a></main>\n",
                 .tone = tone,
                 .frames = framing::anybody});
}

}  // namespace statushive::rest
