#include "rest/public/page_html.hpp"

#include <algorithm>
#include <string>

#include "rest/documents/html_text.hpp"
#include "rest/public/group_tree.hpp"
#include "rest/public/incident_html.hpp"
#include "rest/public/monitor_html.hpp"
#include "rest/public/page_address.hpp"
#include "rest/public/page_text.hpp"
#include "rest/public/tone.hpp"

namespace statushive::rest {
namespace {

/// On longer pages, groups in which all is well start closed.
constexpr size_t monitors_unfolded_max = 20;

std::string_view overall_words(overall_status status, const page_text& text) {
  return text.words().overall[static_cast<size_t>(status) - 1];
}

/// A group's own state, in the words of a monitor's where they fit.
std::string_view group_words(overall_status status, const page_text& text) {
  switch (status) {
    case overall_status::operational: return text.words().states[1];
    case overall_status::unknown: return text.words().states[6];
    case overall_status::paused: return text.words().states[5];
    default: return overall_words(status, text);
  }
}

/// RFC 2397, with each byte escaped.
std::string data_uri(const page_logo& logo) {
  constexpr std::string_view hex = "0123456789ABCDEF";
  auto uri = "data:" + logo.media_type + ',';
  for (const auto c : logo.bytes) {
    const auto byte = static_cast<unsigned char>(c);
    uri += {'%', hex[byte >> 4], hex[byte & 15]};
  }
  return uri;
}

class page_writer {
 public:
  page_writer(const public_page& page, page_purpose purpose)
      : page_(page), is_preview_(purpose == page_purpose::preview), text_(page.page.spec) {}

  html_answer write() {
    const auto& words = text_.words();
    const auto& spec = page_.page.spec;
    const auto path = page_link(spec);
    const auto tone = tone_of(page_.overall);
    std::string body = "<a class=\"skip\" href=\"#main\">" + escaped(words.skip) + "</a>\n" +
                       "<div id=\"page\">\n" + top() + "<main id=\"main\" tabindex=\"-1\">\n" +
                       banner(tone) + open_incidents_html(page_, text_) + services() +
                       past_incidents_html(page_, text_) + "</main>\n" + foot(path) + "</div>\n" +
                       "<p id=\"note\" role=\"status\"></p>\n";
    const auto frames = spec.is_frameable ? framing::anybody : framing::nobody;
    return framed({.page = spec,
                   .title = spec.name + " · " + std::string(overall_words(page_.overall, text_)),
                   .head = head(path),
                   .body = std::move(body),
                   .tone = tone,
                   .has_script = !is_preview_,
                   .attributes = script_words(path),
                   .frames = is_preview_ ? framing::dashboard : frames});
  }

 private:
  std::string head(const std::string& path) const {
    const auto& spec = page_.page.spec;
    std::string html;
    if (!spec.description.empty()) {
      html += "<meta name=\"description\" content=\"" + escaped(spec.description) + "\">\n";
    }
    if (!spec.is_indexed || !spec.is_public) html += "<meta name=\"robots\" content=\"noindex\">\n";
    return html + "<link rel=\"alternate\" type=\"application/atom+xml\" href=\"" + path +
           "/feed.atom\" title=\"" + escaped(filled(text_.words().feed_title, {spec.name})) +
           "\">\n";
  }

  /// What the script needs: where it hears of changes, and all that it says.
  std::string script_words(const std::string& path) const {
    const auto& words = text_.words();
    const auto today = std::chrono::floor<std::chrono::days>(page_.at);
    const auto attribute = [](std::string_view name, std::string_view value) {
      return " data-" + std::string(name) + "=\"" + escaped(value) + "\"";
    };
    return attribute("events", path + "/events") +
           attribute("today", rfc3339(today).substr(0, 10)) +
           attribute("good", filled(words.uptime, {text_.percent(10000)})) +
           attribute("none", words.no_data) +
           attribute("lost", filled(words.connection_lost, {text_.moment(page_.at)})) +
           attribute("updated", filled(words.page_updated, {overall_words(page_.overall, text_)}));
  }

  std::string top() const {
    const auto& spec = page_.page.spec;
    std::string html = "<header class=\"top\">";
    if (spec.logo) {
      const auto source = is_preview_ ? data_uri(*spec.logo) : page_link(spec) + "/logo";
      html += "<img class=\"logo\" src=\"" + source + "\" alt=\"\">";
    }
    html += "<div><h1>" + escaped(spec.name) + "</h1>";
    if (!spec.description.empty()) html += "<p>" + escaped(spec.description) + "</p>";
    return html + "</div></header>\n";
  }

  std::string banner(std::string_view tone) const {
    return "<section class=\"banner " + std::string(tone) + "\" aria-labelledby=\"overall\">" +
           icon(tone) + "<div><h2 id=\"overall\">" + escaped(overall_words(page_.overall, text_)) +
           "</h2><p><time datetime=\"" + rfc3339(page_.at) + "\">" +
           escaped(filled(text_.words().as_of, {text_.moment(page_.at)})) +
           "</time></p></div></section>\n";
  }

  std::string services() const {
    const auto tree = tree_of(page_);
    auto html =
        "<section id=\"services\" aria-labelledby=\"services-title\"><h2 "
        "id=\"services-title\">" +
        escaped(text_.words().services) + "</h2>\n" + contents(tree, 3);
    if (page_.monitors.empty()) {
      html += "<p class=\"quiet\">" + escaped(text_.words().no_services) + "</p>\n";
    }
    return html + "</section>\n";
  }

  std::string contents(const group_branch& branch, int heading) const {
    std::string html;
    if (!branch.monitors.empty()) html += "<ul class=\"monitors\">\n";
    for (const auto* one : branch.monitors)
      html += monitor_html(*one, page_.at, text_, std::min(heading, 6));
    if (!branch.monitors.empty()) html += "</ul>\n";
    for (const auto& one : branch.groups)
      html += group(one, heading);
    return html;
  }

  std::string group(const group_branch& branch, int heading) const {
    const bool is_open = page_.monitors.size() <= monitors_unfolded_max ||
                         branch.status != overall_status::operational;
    const auto tag = "h" + std::to_string(std::min(heading, 6));
    const auto tone = tone_of(branch.status);
    const auto& about = *branch.group;
    auto html = "<details class=\"group\" id=\"g-" + escaped(about.id) + "\"" +
                (is_open ? " open" : "") + "><summary><" + tag + ">" + escaped(about.name) + "</" +
                tag + "><span class=\"state " + std::string(tone) + "\">" + icon(tone) +
                escaped(group_words(branch.status, text_)) + "</span></summary>\n";
    if (!about.description.empty()) {
      html += "<p class=\"about\">" + escaped(about.description) + "</p>\n";
    }
    return html + contents(branch, heading + 1) + "</details>\n";
  }

  std::string foot(const std::string& path) const {
    const auto& words = text_.words();
    const auto& zone = page_.page.spec.time_zone;
    std::string html = "<footer><p>" + escaped(filled(words.times_in, {zone}));
    if (zone != "UTC") html += " " + escaped(words.days_in_utc);
    html += "</p><p>";
    if (takes_subscribers(page_.page.spec)) {
      html += "<a href=\"" + path + "/subscribe\">" + escaped(words.subscribe) + "</a> ";
    }
    return html + "<a href=\"" + path + "/feed.atom\">" + escaped(words.feed) + "</a> <a href=\"" +
           path + ".json\">JSON</a> <span>StatusHive</span></p></footer>\n";
  }

  const public_page& page_;
  const bool is_preview_;
  page_text text_;
};

}  // namespace

html_answer page_html(const public_page& page, page_purpose purpose) {
  return page_writer(page, purpose).write();
}

}  // namespace statushive::rest
