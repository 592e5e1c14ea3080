#pragma once

#include <span>
#include <vector>

#include "actors/gateway/public_page_gateway.hpp"
#include "actors/gateway/settings_gateway.hpp"
#include "rest/handlers/conventions/api_route.hpp"
#include "rest/handlers/conventions/outside_address.hpp"
#include "rest/handlers/dashboard/dashboard_file.hpp"

namespace statushive::rest {

/// The gateways outlive the routes.
struct dashboard_parts {
  std::span<const dashboard_file> files;
  const public_page_gateway& pages;
  const settings_gateway& settings;
  outside_address outside;
  std::string provider;  ///< The identity provider's name; empty without one.
};

/// Adds its screens, files and the forms of the other routes, and takes `/` for browsers. On the
/// own domain of a status page there are no screens. Does nothing without files.
void add_dashboard(std::vector<api_route>& to, const dashboard_parts& with);

}  // namespace statushive::rest
