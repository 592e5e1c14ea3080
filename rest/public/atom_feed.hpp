#pragma once

#include <string>

#include "actors/gateway/pages/public_page.hpp"

namespace statushive::rest {

/// The page's incidents as an Atom feed (RFC 4287), latest changed first, each with all that was
/// said about it. Changes only when an incident or the page's configuration does.
[[nodiscard]] std::string atom_feed(const public_page& page, const std::string& public_url);

}  // namespace statushive::rest
