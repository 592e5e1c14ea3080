#include "rest/public/incident_html.hpp"

#include <algorithm>
#include <span>
#include <vector>

#include "rest/documents/html_text.hpp"
#include "rest/public/html_frame.hpp"
#include "rest/public/monitor_html.hpp"
#include "rest/public/page_address.hpp"
#include "rest/public/tone.hpp"

namespace statushive::rest {
namespace {

using std::chrono::days;
using std::chrono::local_days;
using std::chrono::year_month_day;

std::string time_html(timestamp at, const std::string& shown) {
  return "<time datetime=\"" + rfc3339(at) + "\">" + escaped(shown) + "</time>";
}

/// The names that the page gives to the monitors, of those that it shows.
std::string affected(const incident& of, const public_page& page, const page_text& text) {
  std::string names;
  for (const auto& one : page.monitors) {
    if (std::ranges::find(of.spec.monitors, one.id) == of.spec.monitors.end()) continue;
    names.append(names.empty() ? "" : ", ").append(one.name);
  }
  if (names.empty()) return {};
  return "<p class=\"affected\">" + escaped(filled(text.words().affected, {names})) + "</p>";
}

/// Newest first.
std::string timeline(const incident_report& report, const page_text& text) {
  const auto& words = text.words();
  const auto& all = report.updates;
  const size_t hidden = all.size() - std::min(all.size(), updates_shown_max);
  std::string html = "<ol class=\"updates\">";
  for (size_t i = all.size(); i > hidden; --i) {
    const auto& one = all[i - 1];
    html += "<li><p class=\"stage\"><b>" +
            escaped(words.incident_statuses[static_cast<size_t>(one.status) - 1]) + "</b> " +
            time_html(one.created_at, text.short_moment(one.created_at)) +
            "</p><p class=\"said\">" + escaped(one.message) + "</p></li>";
  }
  html += "</ol>";
  if (hidden > 0) {
    html +=
        "<p class=\"affected\">" + escaped(text.counted(words.earlier_updates, hidden)) + "</p>";
  }
  return html;
}

std::string postmortem(const incident& of, const page_text& text) {
  if (of.spec.postmortem.empty()) return {};
  return "<details class=\"postmortem\"><summary>" + escaped(text.words().postmortem) +
         "<span class=\"unseen\"> " + escaped(of.spec.title) +
         "</span></summary><p class=\"said\">" + escaped(of.spec.postmortem) + "</p></details>";
}

/// `heading` is the level of its title's heading.
std::string incident_html(const incident_report& report, const public_page& page,
                          const page_text& text, int heading) {
  const auto& one = report.incident;
  const auto& words = text.words();
  const auto tone = std::string(tone_of(one.spec.severity));
  const auto tag = "h" + std::to_string(heading);
  std::string html = "<article class=\"incident " + tone + "\" id=\"incident-" + one.id.str() +
                     "\"><div class=\"head\"><" + tag + ">" + escaped(one.spec.title) + "</" + tag +
                     "><p class=\"badge " + tone + "\">" +
                     escaped(words.severities[static_cast<size_t>(one.spec.severity) - 1]) +
                     "</p></div>";
  if (one.resolved_at) {
    const auto length = std::chrono::floor<std::chrono::seconds>(*one.resolved_at - one.started_at);
    html += "<p class=\"affected\">" +
            time_html(one.started_at, text.short_moment(one.started_at)) + " · " +
            escaped(filled(words.lasted, {text.length(length)})) + "</p>";
  }
  return html + affected(one, page, text) + timeline(report, text) + postmortem(one, text) +
         "</article>\n";
}

/// On which days of the page's zone an incident went on.
struct day_span {
  local_days first;
  local_days last;
};

day_span span_of(const incident& one, const public_page& page, const page_text& text) {
  return {text.zone().at(one.started_at).day,
          text.zone().at(one.resolved_at.value_or(page.at)).day};
}

std::string quiet_days(local_days first, local_days last, const page_text& text) {
  std::string when = text.short_date(year_month_day(first));
  if (first != last) when.append(" – ").append(text.short_date(year_month_day(last)));
  return "<p class=\"quiet\"><b>" + escaped(when) + "</b> " + escaped(text.words().no_incidents) +
         "</p>\n";
}

/// Writes the days from today back.
class day_list {
 public:
  day_list(const public_page& page, const page_text& text, int shown_days)
      : page_(page),
        text_(text),
        today_(text.zone().at(page.at).day),
        oldest_(today_ - days(shown_days - 1)) {
    for (const auto* list : {&page.open_incidents, &page.past_incidents}) {
      for (const auto& one : *list)
        busy_.push_back(span_of(one.incident, page, text));
    }
  }

  [[nodiscard]] bool has_older() const {
    return std::ranges::any_of(busy_, [&](const day_span& one) { return one.last < oldest_; });
  }

  std::string write() {
    for (auto day = today_; day >= oldest_; day -= days(1)) {
      std::string its;
      for (const auto& one : page_.past_incidents) {
        const auto span = span_of(one.incident, page_, text_);
        if (span.last >= oldest_ && std::max(span.first, oldest_) == day) {
          its += incident_html(one, page_, text_, 4);
        }
      }
      const bool is_quiet = std::ranges::none_of(
          busy_, [&](const day_span& one) { return one.first <= day && day <= one.last; });
      if (!is_quiet) end_quiet(day + days(1));
      if (is_quiet && !quiet_until_) quiet_until_ = day;
      if (its.empty()) continue;
      html_ += "<h3>" + escaped(text_.date(year_month_day(day))) + "</h3>\n" + its;
    }
    end_quiet(oldest_);
    return std::move(html_);
  }

 private:
  void end_quiet(local_days first) {
    if (quiet_until_) html_ += quiet_days(first, *quiet_until_, text_);
    quiet_until_.reset();
  }

  const public_page& page_;
  const page_text& text_;
  local_days today_;
  local_days oldest_;
  std::vector<day_span> busy_;
  std::optional<local_days> quiet_until_;
  std::string html_;
};

std::string past_section(const std::string& content, const page_text& text) {
  return "<section id=\"past\" aria-labelledby=\"past-title\"><h2 id=\"past-title\">" +
         escaped(text.words().past_incidents) + "</h2>\n" + content + "</section>\n";
}

}  // namespace

std::string open_incidents_html(const public_page& page, const page_text& text) {
  if (page.open_incidents.empty()) return {};
  std::string html =
      "<section id=\"current\" aria-labelledby=\"current-title\"><h2 "
      "id=\"current-title\">" +
      escaped(text.words().current_incidents) + "</h2>\n";
  for (const auto& one : page.open_incidents)
    html += incident_html(one, page, text, 3);
  return html + "</section>\n";
}

std::string past_incidents_html(const public_page& page, const page_text& text) {
  day_list recent(page, text, past_days);
  auto content = recent.write();
  if (recent.has_older()) {
    content += "<p><a href=\"" + page_link(page.page.spec) + "/history\">" +
               escaped(text.words().older_incidents) + "</a></p>\n";
  }
  return past_section(content, text);
}

std::string all_past_incidents_html(const public_page& page, const page_text& text) {
  return past_section(day_list(page, text, bar_days).write(), text);
}

}  // namespace statushive::rest
