#include "rest/public/atom_feed.hpp"

#include <algorithm>
#include <vector>

#include "rest/documents/html_text.hpp"
#include "rest/public/page_address.hpp"
#include "rest/public/page_text.hpp"

namespace statushive::rest {
namespace {

std::string element(std::string_view name, const std::string& content) {
  return "<" + std::string(name) + ">" + content + "</" + std::string(name) + ">\n";
}

/// Text of people as HTML, in which their lines stay.
std::string paragraphs(std::string_view said) {
  std::string html = "<p>";
  for (const char c : escaped(said))
    c == '\n' ? html += "<br>" : html += c;
  return html + "</p>";
}

std::string content_of(const incident_report& report, const page_text& text) {
  const auto& words = text.words();
  std::string html;
  for (size_t i = report.updates.size(); i > 0; --i) {
    const auto& one = report.updates[i - 1];
    html += "<p><b>" + escaped(words.incident_statuses[static_cast<size_t>(one.status) - 1]) +
            "</b> " + escaped(text.moment(one.created_at)) + "</p>" + paragraphs(one.message);
  }
  const auto& postmortem = report.incident.spec.postmortem;
  if (!postmortem.empty()) {
    html += "<h2>" + escaped(words.postmortem) + "</h2>" + paragraphs(postmortem);
  }
  return html;
}

std::string entry_of(const incident_report& report, const std::string& address,
                     const page_text& text) {
  const auto& one = report.incident;
  const auto status = text.words().incident_statuses[static_cast<size_t>(one.status) - 1];
  return "<entry>\n" + element("id", "urn:uuid:" + one.id.str()) +
         element("title", escaped(one.spec.title)) + element("published", rfc3339(one.created_at)) +
         element("updated", rfc3339(one.updated_at)) +
         "<link rel=\"alternate\" type=\"text/html\" href=\"" + address + "#incident-" +
         one.id.str() + "\"/>\n<category term=\"" + std::string(name_of(one.status)) +
         "\" label=\"" + escaped(status) + "\"/>\n<content type=\"html\">" +
         escaped(content_of(report, text)) + "</content>\n</entry>\n";
}

}  // namespace

std::string atom_feed(const public_page& page, const std::string& public_url) {
  const auto& spec = page.page.spec;
  const page_text text(spec);
  const auto address = page_address(spec, public_url);
  std::vector<const incident_report*> all;
  auto updated = page.page.updated_at;
  for (const auto* list : {&page.open_incidents, &page.past_incidents}) {
    for (const auto& one : *list) {
      all.push_back(&one);
      updated = std::max(updated, one.incident.updated_at);
    }
  }
  std::ranges::sort(all, std::greater(), [](const auto* one) {
    return std::pair(one->incident.updated_at, one->incident.id);
  });
  std::string feed =
      "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n"
      "<feed xmlns=\"http://www.w3.org/2005/Atom\" xml:lang=\"" +
      std::string(name_of(spec.language)) + "\">\n" +
      element("id", "urn:uuid:" + page.page.id.str()) +
      element("title", escaped(filled(text.words().feed_title, {spec.name}))) +
      element("updated", rfc3339(updated)) +
      element("author", element("name", escaped(spec.name))) +
      "<link rel=\"self\" type=\"application/atom+xml\" href=\"" + address +
      "/feed.atom\"/>\n<link rel=\"alternate\" type=\"text/html\" href=\"" + address + "\"/>\n" +
      element("generator", "StatusHive");
  for (const auto* one : all)
    feed += entry_of(*one, address, text);
  return feed + "</feed>\n";
}

}  // namespace statushive::rest
