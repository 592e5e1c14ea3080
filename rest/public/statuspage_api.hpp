#pragma once

#include <string>

#include "actors/gateway/pages/public_page.hpp"

namespace statushive::rest {

/// A page in the shape of Atlassian Statuspage's API, version 2, so that what was written for that
/// service reads this one. It knows one level of groups: a nested one is named `Outer / Inner`.
/// Descriptions are in English, as there.
struct statuspage_answers {
  std::string summary;
  std::string status;
  std::string components;
  std::string incidents;
  std::string unresolved_incidents;
  std::string scheduled_maintenances;  ///< Always an empty list: there are none here.
};

[[nodiscard]] statuspage_answers statuspage_answers_of(const public_page& page,
                                                       const std::string& public_url);

}  // namespace statushive::rest
