#pragma once

#include <cstddef>
#include <string>

#include "proto/model/incident.hpp"
#include "proto/model/owned_resource.hpp"

namespace statushive {

/// The words of an incident, written before it happens.
struct incident_template_spec {
  std::string name;
  std::string title;
  incident_severity severity = incident_severity::minor;
  incident_status status = incident_status::investigating;
  std::string message;  ///< Of the first update; empty: none.

  static const record& rows();
  static const owned_kind& kind();
  friend bool operator==(const incident_template_spec&, const incident_template_spec&) = default;
};

/// Errors: invalid_argument at the field as the API names it.
[[nodiscard]] result<void> validate(const incident_template_spec& spec);

using incident_template_patch = changes<incident_template_spec>;

using incident_template = owned_resource<incident_template_spec>;

}  // namespace statushive
