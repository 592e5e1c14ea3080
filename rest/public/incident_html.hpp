#pragma once

#include <string>

#include "actors/gateway/pages/public_page.hpp"
#include "rest/public/page_text.hpp"

namespace statushive::rest {

/// Of an incident, the latest so many updates are shown.
inline constexpr size_t updates_shown_max = 50;
/// How many days back the resolved ones go, today included. Their own page has the others.
inline constexpr int past_days = 15;

/// The section of what is going on; empty where nothing is.
[[nodiscard]] std::string open_incidents_html(const public_page& page, const page_text& text);

/// The section of resolved incidents: by the day (in the page's zone) on which they began, newest
/// first, with the days between on which there was none, and a link to older ones.
[[nodiscard]] std::string past_incidents_html(const public_page& page, const page_text& text);
/// The same section of all that the page knows, for a page of their own.
[[nodiscard]] std::string all_past_incidents_html(const public_page& page, const page_text& text);

}  // namespace statushive::rest
