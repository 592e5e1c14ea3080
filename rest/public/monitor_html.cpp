#include "rest/public/monitor_html.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <vector>

#include "rest/documents/html_text.hpp"
#include "rest/public/html_frame.hpp"
#include "rest/public/response_chart.hpp"
#include "rest/public/tone.hpp"

namespace statushive::rest {
namespace {

using std::chrono::days;

using shown_days = std::array<public_day, bar_days>;

/// The days up to today, oldest first; those that the monitor does not have are without checks.
shown_days days_until(std::chrono::sys_days today, std::span<const public_day> known) {
  shown_days all;
  const auto first = today - days(bar_days - 1);
  for (size_t i = 0; i < all.size(); ++i)
    all[i].day = first + days(i);
  for (const auto& one : known) {
    if (one.day >= first && one.day <= today) {
      all[static_cast<size_t>((one.day - first).count())] = one;
    }
  }
  return all;
}

bool has_trouble(const public_day& day) {
  return day.failed > 0 || day.downtime.count() > 0;
}

/// `98.72% uptime, down for 18 min`
std::string figures_of(const public_day& day, const page_text& text) {
  const auto& words = text.words();
  std::string figures = day.uptime_basis_points
                            ? filled(words.uptime, {text.percent(*day.uptime_basis_points)})
                            : std::string(words.no_data);
  if (day.downtime.count() > 0) {
    figures.append(", ").append(filled(words.down_for, {text.length(day.downtime)}));
  }
  return figures;
}

/// Days without trouble are an empty element each, whose look is in the style sheet and whose words
/// are in its script: there are thousands of them on a page.
std::string bars_of(const shown_days& all, std::string_view summary, const page_text& text) {
  std::string html = "<div class=\"bars\" role=\"img\" aria-label=\"" + escaped(summary) + "\">";
  for (const auto& one : all) {
    const auto tone = tone_of(one);
    if (tone == "good") {
      html += "<i></i>";
    } else if (tone == "none") {
      html += "<i class=\"none\"></i>";
    } else {
      html.append("<i class=\"").append(tone).append("\" title=\"");
      html += escaped(
          filled(text.words().day_figures, {text.short_date(one.day), figures_of(one, text)}));
      html += "\"></i>";
    }
  }
  return html + "</div>";
}

/// Whether both can be in one row of the table.
bool are_alike(const public_day& one, const public_day& other) {
  return !has_trouble(one) && !has_trouble(other) && (one.checks == 0) == (other.checks == 0);
}

std::string row_of(std::span<const public_day> alike, const page_text& text) {
  uint64_t checks = 0;
  uint64_t failed = 0;
  for (const auto& one : alike) {
    checks += one.checks;
    failed += one.failed;
  }
  const auto& last = alike.back();
  std::string when = text.short_date(alike.front().day);
  if (alike.size() > 1) when.append(" – ").append(text.short_date(last.day));
  const auto& uptime = last.uptime_basis_points;
  return "<tr><th>" + when + "<td>" + (uptime ? text.percent(*uptime) : "–") + "<td>" +
         (last.downtime.count() > 0 ? text.length(last.downtime) : "–") + "<td>" +
         (checks == 0
              ? "–"
              : filled(text.words().share_of_checks, {text.number(failed), text.number(checks)})) +
         "\n";
}

/// All days, newest first; neighbours without trouble share a row.
std::string table_of(const shown_days& all, const std::string& name, const page_text& text) {
  const auto& words = text.words();
  std::string html = "<div class=\"scroll\" tabindex=\"0\" role=\"group\" aria-label=\"" +
                     escaped(filled(words.day_figures, {words.history, name})) +
                     "\"><table><thead><tr><th>" + escaped(words.day) + "<th>" +
                     escaped(words.uptime_heading) + "<th>" + escaped(words.downtime) + "<th>" +
                     escaped(words.failed_checks) + "<tbody>\n";
  for (size_t end = all.size(); end > 0;) {
    size_t begin = end - 1;
    while (begin > 0 && are_alike(all[begin - 1], all[end - 1]))
      --begin;
    html += row_of(std::span(all).subspan(begin, end - begin), text);
    end = begin;
  }
  return html + "</table></div>";
}

std::string windows_of(const public_monitor& monitor, const page_text& text) {
  const auto& words = text.words();
  std::string html = "<dl class=\"windows\">";
  const auto add = [&](public_window window) {
    const auto length = public_window_days[static_cast<size_t>(window)].count();
    const auto& uptime = monitor.past[window].uptime_basis_points;
    html += "<div><dt>" +
            escaped(length == 1 ? std::string(words.last_24_hours)
                                : text.counted(words.last_days, static_cast<uint64_t>(length))) +
            "</dt><dd>" + (uptime ? text.percent(*uptime) : "–") + "</dd></div>";
  };
  using enum public_window;
  for (const auto window : {hours_24, days_7, days_30, days_90})
    add(window);
  return html + "</dl>";
}

std::string uptime_of(const public_monitor& monitor, public_window window, const page_text& text) {
  const auto& uptime = monitor.past[window].uptime_basis_points;
  return uptime ? filled(text.words().uptime, {text.percent(*uptime)})
                : std::string(text.words().no_data);
}

/// What stands below the bars, of which narrow windows show the later half.
std::string ends_of(const std::string& share, const std::string& recent, const page_text& text) {
  const auto& words = text.words();
  const auto part = [](std::string_view tag, std::string_view width, const std::string& content) {
    return "<" + std::string(tag) + " class=\"" + std::string(width) + "\">" + escaped(content) +
           "</" + std::string(tag) + ">";
  };
  return "<div class=\"ends\" aria-hidden=\"true\">" +
         part("span", "wide", text.counted(words.days_ago, bar_days)) +
         part("span", "narrow", text.counted(words.days_ago, bar_days / 2)) +
         part("b", "wide", share) + part("b", "narrow", recent) + "<span>" + escaped(words.today) +
         "</span></div>\n";
}

/// The name, with what is true now on the other side.
std::string head_of(const public_monitor& monitor, const page_text& text, int heading) {
  const auto tone = tone_of(monitor.state);
  const auto tag = "h" + std::to_string(heading);
  std::string state(text.words().states[static_cast<size_t>(monitor.state) - 1]);
  if (monitor.state == monitor_state::down || monitor.state == monitor_state::degraded) {
    state += " " + filled(text.words().since, {text.short_moment(monitor.since)});
  }
  std::string html = "<div class=\"head\"><" + tag + ">" + escaped(monitor.name) + "</" + tag +
                     "><p class=\"state " + std::string(tone) + "\">";
  if (monitor.response_ms && monitor.state != monitor_state::down) {
    html += "<span class=\"ms\">" + escaped(text.milliseconds(*monitor.response_ms)) + "</span> ";
  }
  html += icon(tone) + escaped(state) + "</p></div>";
  if (!monitor.description.empty()) {
    html += "<p class=\"about\">" + escaped(monitor.description) + "</p>";
  }
  return html;
}

}  // namespace

std::string monitor_html(const public_monitor& monitor, timestamp now, const page_text& text,
                         int heading) {
  const auto& words = text.words();
  const auto all = days_until(std::chrono::floor<days>(now), monitor.days);
  const auto share = uptime_of(monitor, public_window::days_90, text);
  const auto troubled = static_cast<uint64_t>(std::ranges::count_if(all, has_trouble));
  const auto summary = filled(
      words.bars, {text.number(bar_days), share, text.counted(words.days_with_trouble, troubled)});
  const auto chart = response_chart(monitor.responses, now, text);
  return "<li class=\"monitor\" id=\"m-" + monitor.id.str() + "\">" +
         head_of(monitor, text, heading) + bars_of(all, summary, text) +
         ends_of(share, uptime_of(monitor, public_window::days_45, text), text) +
         "<details><summary>" + escaped(chart.empty() ? words.history : words.history_and_times) +
         "<span class=\"unseen\"> " + escaped(monitor.name) + "</span></summary>" +
         windows_of(monitor, text) + chart + table_of(all, monitor.name, text) +
         "</details></li>\n";
}

}  // namespace statushive::rest
