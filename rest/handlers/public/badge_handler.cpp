#include "rest/handlers/public/badge_handler.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "proto/vocabulary/text.hpp"
#include "rest/public/badge.hpp"

namespace statushive::rest {
namespace {

constexpr std::string_view svg = "image/svg+xml";

/// What a badge says of a monitor; nothing for a window that there is none of.
using maker = std::function<std::optional<badge>(const public_monitor&)>;

badge status_badge(const public_monitor& of) {
  switch (of.state) {
    case monitor_state::up: return {"status", "up", badge_good};
    case monitor_state::degraded: return {"status", "degraded", badge_warn};
    case monitor_state::down: return {"status", "down", badge_bad};
    case monitor_state::maintenance: return {"status", "maintenance", badge_info};
    case monitor_state::pending: return {"status", "pending", badge_none};
    case monitor_state::paused: return {"status", "paused", badge_none};
    case monitor_state::unknown: break;
  }
  return {"status", "unknown", badge_none};
}

struct named_window {
  std::array<std::string_view, 3> names;  ///< Uptime Kuma counts hours.
  public_window what;
};
constexpr auto windows =
    std::to_array<named_window>({{{"24h", "24", "1d"}, public_window::hours_24},
                                 {{"7d", "168", "168h"}, public_window::days_7},
                                 {{"30d", "720", "720h"}, public_window::days_30},
                                 {{"90d", "2160", "2160h"}, public_window::days_90}});

badge uptime_badge(const std::string& label, const public_sums& past) {
  const auto& points = past.uptime_basis_points;
  if (!points) return badge{label, "no data", badge_none};
  std::array<char, 16> text{};
  std::snprintf(text.data(), text.size(), "%u.%02u%%", *points / 100, *points % 100);
  const auto colour = *points >= 9900 ? badge_good : *points >= 9500 ? badge_warn : badge_bad;
  return badge{label, text.data(), colour};
}

badge response_badge(const std::string& label, const public_sums& past) {
  const auto& ms = past.response_ms;
  if (!ms) return {label, "no data", badge_none};
  return {label, (*ms == 0 ? "<1" : std::to_string(*ms)) + " ms", badge_info};
}

/// A badge of one of the windows, which it names behind `label`.
maker badge_of(badge (*make)(const std::string& label, const public_sums& past), std::string label,
               std::string_view window) {
  const auto found = std::ranges::find_if(windows, [&](const named_window& one) {
    return std::ranges::find(one.names, window) != one.names.end();
  });
  if (found == windows.end()) return [](const public_monitor&) { return std::nullopt; };
  label.append(" ").append(found->names[0]);
  return [make, label = std::move(label), what = found->what](const public_monitor& of) {
    return make(label, of.past[what]);
  };
}

void answer_badge(const published_page& page, const monitor_id& id, const std::string* label,
                  const maker& make, const answer& to) {
  const auto& all = page.content.monitors;
  const auto found =
      std::find_if(all.begin(), all.end(), [&](const public_monitor& one) { return one.id == id; });
  auto made = found == all.end() ? std::nullopt : make(*found);
  if (!made) return to.fail(error(errc::not_found, "not_found", "there is no such badge"));
  if (label != nullptr) made->label = *label;
  to.send(http::response{.status = 200,
                         .content_type = std::string(svg),
                         .body = badge_svg(*made),
                         .headers = {{"Cache-Control", "public, max-age=30"},
                                     {"Content-Security-Policy", "default-src 'none'"},
                                     {"X-Content-Type-Options", "nosniff"}}});
}

/// The parameter `label`, if it is text.
std::optional<std::string> label_of(const http::request& request) {
  for (const auto& [name, value] : request.query) {
    if (name == "label" && is_utf8(value)) return value;
  }
  return {};
}

void serve(public_page_gateway& pages, const api_request& request, const answer& to, maker make) {
  const auto id = request.id<monitor_id>();
  pages.show_monitor(id, [id, to, make = std::move(make),
                          label = label_of(request.http)](const result<shared_page>& page) {
    if (!page) return to.fail(page.failure());
    answer_badge(**page, id, label ? &*label : nullptr, make, to);
  });
}

}  // namespace

std::vector<api_route> badge_routes(public_page_gateway& pages) {
  std::vector<api_route> routes;
  const auto add = [&](std::string_view name, std::string_view summary, auto choose) {
    routes.push_back({.about = {.method = http::method::get,
                                .pattern = "/api/badge/:id/" + std::string(name),
                                .needs = access::open,
                                .group = "Public pages",
                                .summary = summary,
                                .answer = {.content_type = svg},
                                .is_for_visitors = true,
                                .errors = {"queue_full", "stopping", "storage_failed"}},
                      .handler = [&pages, choose](const api_request& request, const answer& to) {
                        serve(pages, request, to, choose(request.http));
                      }});
  };
  const auto add_window = [&](std::string_view name, auto make, const char* label,
                              std::string_view usual, std::string_view summary) {
    add(name, summary, [=](const http::request&) { return badge_of(make, label, usual); });
  };
  const auto add_windows = [&](const std::string& name, auto make, const char* label,
                               std::string_view of_day, std::string_view summary) {
    add_window(name, make, label, "24h", of_day);
    add(name + "/:window", summary, [=](const http::request& request) {
      return badge_of(make, label, request.parameter("window"));
    });
  };
  const auto status = [](const http::request&) -> maker { return status_badge; };
  add("status.svg", "Draws a monitor's state.", status);
  add("status", "Draws a monitor's state, as Uptime Kuma does.", status);
  add_window("uptime.svg", uptime_badge, "uptime", "30d", "Draws a monitor's uptime of 30 days.");
  add_window("response.svg", response_badge, "response", "24h",
             "Draws a monitor's mean response time.");
  // Under the names of Uptime Kuma (server/routers/api-router.js), which are without a window for a
  // day.
  add_windows("uptime", uptime_badge, "uptime", "Draws a monitor's uptime of a day.",
              "Draws a monitor's uptime of a time.");
  add_windows("ping", response_badge, "ping", "Draws a monitor's ping of a day.",
              "Draws a monitor's ping of a time.");
  add_windows("avg-response", response_badge, "response",
              "Draws a monitor's mean response time of a day.",
              "Draws a monitor's mean response time of a time.");
  return routes;
}

}  // namespace statushive::rest
