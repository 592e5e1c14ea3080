#pragma once

#include "actors/gateway/pages/public_page.hpp"
#include "rest/public/html_frame.hpp"

namespace statushive::rest {

/// A preview stands in a frame of the dashboard, has its logo in it, and follows nothing.
enum class page_purpose : uint8_t { visitors, preview };

/// The page for people: works without script, which only keeps it up to date.
[[nodiscard]] html_answer page_html(const public_page& page,
                                    page_purpose purpose = page_purpose::visitors);

}  // namespace statushive::rest
