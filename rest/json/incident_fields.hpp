#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/gateway/incident_gateway.hpp"
#include "proto/fields/resource.hpp"

namespace statushive::rest {

/// The fields that a body sets. Two of them say which monitors an incident affects.
struct incident_input {
  incident_patch patch;  ///< But for the monitors.
  std::optional<std::vector<monitor_id>> affected;
  std::optional<monitor_id> first;  ///< `monitor_id`; nil for null.
  std::optional<std::string> message;
  incident_template_id from;

  /// For a change. Errors: invalid_argument at `monitor_id` when it is not the first one affected.
  [[nodiscard]] result<incident_patch> changes() const;
  /// For a creation. Errors: the same, and `missing_field` at `title` when neither the body nor a
  /// template gives one.
  [[nodiscard]] result<incident_draft> draft() const;
};

/// An incident that somebody just opened.
struct opened_incident {
  incident made;
  bool is_hidden = false;  ///< No status page shows it, although there are some.
};

/// An incident; the report's updates are left out.
[[nodiscard]] const resource<incident_report, incident_input>& incident_resource();
[[nodiscard]] const resource<incident_update, incident_note>& incident_update_resource();
[[nodiscard]] const resource<nothing, incident_query>& incident_query_resource();

// Answers.

/// `{"incident": {...}}`
[[nodiscard]] const resource<incident>& one_incident_resource();
/// `{"incident": {...}, "hint"}`
[[nodiscard]] const resource<opened_incident>& opened_incident_resource();
/// `{"incident": {..., "incident_updates": [...]}}`
[[nodiscard]] const resource<incident_report>& incident_report_resource();
/// `{"update": {...}, "incident": {...}}`. REQUIRES: a report with one update.
[[nodiscard]] const resource<incident_report>& new_update_resource();
/// `{"incidents": [...], "total"}`
[[nodiscard]] const resource<incident_list>& incident_list_resource();

[[nodiscard]] const resource<nothing, std::vector<incident_id>>& merge_request_resource();

}  // namespace statushive::rest
