#include "rest/public/html_frame.hpp"

#include "rest/documents/content_digest.hpp"
#include "rest/documents/html_text.hpp"
#include "rest/public/palette.hpp"

namespace statushive::rest {
namespace {

/// What an icon shows on its disc, so that its colour is not all that it says.
struct icon_shape {
  std::string_view tone;
  std::string_view path;
};

constexpr icon_shape icons[] = {
    {"good", "M7.5 12.4l3 3 6-6.3"},  {"warn", "M12 7v6m0 3.4v.1"},   {"poor", "M12 7v6m0 3.4v.1"},
    {"bad", "M8.5 8.5l7 7m0-7l-7 7"}, {"info", "M12 11v6m0-9.4v-.1"}, {"none", "M7.5 12h9"},
};

/// The icons once, for `<use>`.
std::string sprite() {
  std::string svg = "<svg class=\"sprite\" aria-hidden=\"true\">";
  for (const auto& one : icons) {
    svg.append("<symbol id=\"i-").append(one.tone).append("\" viewBox=\"0 0 24 24\"><circle ");
    svg.append("cx=\"12\" cy=\"12\" r=\"11\"/><path d=\"").append(one.path).append("\"/></symbol>");
  }
  return svg + "</svg>\n";
}

/// The picture in the browser's tab tells how all is.
std::string tab_icon(std::string_view tone) {
  std::string fill;
  for (const auto& one : palette()) {
    if (one.name == std::string(tone) + "-fill") fill = hex_of(one.light).substr(1);
  }
  std::string_view path;
  for (const auto& one : icons) {
    if (one.tone == tone) path = one.path;
  }
  return "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 24 24'%3E"
         "%3Ccircle cx='12' cy='12' r='12' fill='%23" +
         fill + "'/%3E%3Cpath d='" + std::string(path) +
         "' fill='none' stroke='%23fff' stroke-width='2.6' stroke-linecap='round' "
         "stroke-linejoin='round'/%3E%3C/svg%3E";
}

std::string policy_of(const html_frame& content, const std::string& style) {
  auto policy =
      "default-src 'none'; style-src '" + content_digest(style) + "'; img-src 'self' data:";
  if (content.has_script) {
    static const auto script = content_digest(status_script());
    policy += "; script-src '" + script + "'; connect-src 'self'";
  }
  policy += "; base-uri 'none'; form-action 'self'; frame-ancestors ";
  if (content.frames == framing::dashboard) return policy + "'self'";
  return policy + (content.frames == framing::anybody ? "*" : "'none'");
}

}  // namespace

std::string icon(std::string_view tone) {
  const std::string name(tone);
  return "<svg class=\"icon " + name + "\" aria-hidden=\"true\"><use href=\"#i-" + name +
         "\"/></svg>";
}

html_answer framed(const html_frame& content) {
  const auto& page = content.page;
  const auto style = palette_css(page.theme, page.accent_color).append("\n").append(status_style());
  std::string html = "<!doctype html>\n<html lang=\"" + std::string(name_of(page.language)) + "\"" +
                     content.attributes + ">\n<head>\n<meta charset=\"utf-8\">\n" +
                     "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n" +
                     "<title>" + escaped(content.title) + "</title>\n" + content.head +
                     "<link rel=\"icon\" type=\"image/svg+xml\" href=\"" + tab_icon(content.tone) +
                     "\">\n<style>" + style + "</style>\n</head>\n<body>\n" + sprite() +
                     content.body;
  if (content.has_script) html.append("<script>").append(status_script()).append("</script>\n");
  return {.html = std::move(html) + "</body>\n</html>\n", .policy = policy_of(content, style)};
}

}  // namespace statushive::rest
