#include "proto/model/incident.hpp"

#include <algorithm>

#include "proto/vocabulary/enum_names.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive {
const record& incident_spec::rows() {
  return record::numbered<"incident", &incident_spec::title, &incident_spec::severity,
                          &incident_spec::page, &incident_spec::monitors,
                          &incident_spec::postmortem>();
}
const record& incident_patch::rows() {
  return record::numbered<"incident patch", &incident_patch::title, &incident_patch::severity,
                          &incident_patch::status, &incident_patch::page, &incident_patch::monitors,
                          &incident_patch::postmortem, &incident_patch::acknowledged>();
}
const record& acknowledgement::rows() {
  return record::numbered<"acknowledgement", &acknowledgement::by, &acknowledgement::at>();
}
const record& incident::rows() {
  return record::numbered<"incident", &incident::id, &incident::account, &incident::spec,
                          &incident::status, &incident::source, &incident::acknowledged,
                          &incident::created_at, &incident::started_at, &incident::updated_at,
                          &incident::resolved_at, &incident::updates, &incident::revision,
                          &incident::is_merged>();
}
const record& incident_update::rows() {
  return record::numbered<"incident update", &incident_update::id, &incident_update::incident,
                          &incident_update::status, &incident_update::message,
                          &incident_update::created_at, &incident_update::author>();
}
const record& incident_report::rows() {
  return record::numbered<"incident report", &incident_report::incident,
                          &incident_report::updates>();
}

result<void> validate(const incident_spec& spec) {
  if (auto titled = validate_label("title", spec.title, incident_title_characters_max); !titled)
    return titled;
  if (spec.monitors.size() > incident_monitors_max) {
    return invalid_field("affected_monitor_ids",
                         "has " + std::to_string(spec.monitors.size()) + " ids, at most " +
                             std::to_string(incident_monitors_max) + " are allowed");
  }
  auto sorted = spec.monitors;
  std::ranges::sort(sorted);
  if (const auto twice = std::ranges::adjacent_find(sorted); twice != sorted.end())
    return invalid_field("affected_monitor_ids", "names " + twice->str() + " more than once");
  if (spec.postmortem.empty()) return {};
  return validate_text("postmortem", spec.postmortem, postmortem_characters_max);
}

result<void> validate_incident_message(std::string_view message) {
  return validate_text("message", message, incident_message_characters_max);
}

incident_spec incident_patch::applied_to(incident_spec spec) const {
  if (title) spec.title = *title;
  if (severity) spec.severity = *severity;
  if (page) spec.page = *page;
  if (monitors) spec.monitors = *monitors;
  if (postmortem) spec.postmortem = *postmortem;
  return spec;
}

incident moved_to(incident from, incident_status to, timestamp now) {
  const bool was_resolved = from.status == incident_status::resolved;
  if (to != incident_status::resolved) {
    from.resolved_at.reset();
    if (was_resolved) from.acknowledged.reset();
  } else if (!was_resolved) {
    from.resolved_at = now;
  }
  from.status = to;
  return from;
}

}  // namespace statushive
