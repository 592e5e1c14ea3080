#pragma once

#include <span>
#include <string>

#include "proto/model/status_page.hpp"
#include "rest/json/routes/route_description.hpp"

namespace statushive::rest {

/// What the dashboard makes its forms of: the fields of each route's body, with their ranges,
/// defaults and help, by `POST /api/monitors`. rest/dashboard/forms/description.ts has the shape.
[[nodiscard]] std::string forms_json(std::span<const route_description> routes, page_language in);

}  // namespace statushive::rest
