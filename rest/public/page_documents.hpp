#pragma once

#include <string_view>

#include "actors/gateway/pages/public_page.hpp"
#include "rest/public/html_frame.hpp"

namespace statushive::rest {

// The documents around a status page, in its looks and language. None has a script.

/// Asks for the page's password at the path `at`: a form that posts the field `password` to
/// `/status/<slug>/login`. `was_wrong` says that the last one was. Shows nothing of the page but
/// its name.
[[nodiscard]] html_answer password_page(const status_page_spec& page, std::string_view at,
                                        bool was_wrong);

/// For addresses under which there is no page, or none that the visitor may know of.
[[nodiscard]] html_answer missing_page(page_language language);

/// For `/` and all addresses under which there is nothing: what this is, and where to go.
[[nodiscard]] html_answer start_page(page_language language, std::string_view at);

/// All incidents of the page that are over, at `/status/<slug>/history`.
[[nodiscard]] html_answer history_page(const public_page& page);

/// How all is in one line, with a link to the page: made to be framed by any site, from 200 x 56
/// CSS pixels on. At `/status/<slug>/widget`.
[[nodiscard]] html_answer widget(const public_page& page);

}  // namespace statushive::rest
