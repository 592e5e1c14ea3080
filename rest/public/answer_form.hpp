#pragma once

#include <string>

#include "actors/gateway/pages/public_page.hpp"

namespace statushive::rest {

/// The text with its gzip form, unless it has server_mark, and an entity tag of its content. The
/// tag is weak, because it stands for both (RFC 9110, 8.8.3.3).
[[nodiscard]] rendered_page::form form_of(std::string media_type, std::string text);

}  // namespace statushive::rest
