#pragma once

#include <vector>

#include "proto/model/api_key.hpp"
#include "proto/model/command.hpp"
#include "proto/model/event.hpp"
#include "proto/model/notifications/alert.hpp"
#include "proto/model/transition.hpp"

namespace statushive::tests {

// One value of each stored type, in which no field has its default: what a codec forgets is missed.

template <class Id>
[[nodiscard]] Id sample_id(uint8_t first) {
  uuid_bytes bytes{};
  for (size_t i = 0; i < bytes.size(); ++i)
    bytes[i] = static_cast<uint8_t>(first + i);
  return Id(bytes);
}

[[nodiscard]] account sample_account();
[[nodiscard]] user sample_user();
[[nodiscard]] profile sample_profile();
[[nodiscard]] user_patch sample_user_patch();
[[nodiscard]] api_key sample_api_key();
[[nodiscard]] session sample_session();
[[nodiscard]] shard sample_shard();
[[nodiscard]] member sample_member();
[[nodiscard]] join_token sample_join_token();
[[nodiscard]] cluster_authority sample_authority();
[[nodiscard]] settings sample_settings();
[[nodiscard]] settings_patch sample_settings_patch();
[[nodiscard]] heartbeat sample_heartbeat();
[[nodiscard]] monitor sample_monitor();
[[nodiscard]] monitor_patch sample_patch();
[[nodiscard]] transition_record sample_transition_record();
[[nodiscard]] incident sample_incident();
[[nodiscard]] incident_patch sample_incident_patch();
[[nodiscard]] incident_update sample_incident_update();
[[nodiscard]] incident_template sample_incident_template();
[[nodiscard]] status_page sample_status_page();
[[nodiscard]] status_page_patch sample_status_page_patch();
[[nodiscard]] incident_template_patch sample_template_patch();
[[nodiscard]] audit_record sample_audit_record();
[[nodiscard]] idempotency_record sample_idempotency_record();
/// One for each body.
[[nodiscard]] std::vector<command> sample_commands();
[[nodiscard]] std::vector<event> sample_events();
[[nodiscard]] command_result sample_refusal();

// What has fields that came with clusters of several nodes. The samples above are without, as their
// bytes are on disks.

[[nodiscard]] member sample_new_member();
[[nodiscard]] shard sample_assigned_shard();
[[nodiscard]] monitor sample_confirmed_monitor();
[[nodiscard]] transition_record sample_confirmed_transition();
[[nodiscard]] std::vector<command> sample_commands_of_several_nodes();
[[nodiscard]] std::vector<command> sample_commands_of_notifications();
[[nodiscard]] notification sample_notification();
[[nodiscard]] alert sample_alert();
[[nodiscard]] command sample_merge();
[[nodiscard]] command sample_push();
[[nodiscard]] command sample_second_factor();
[[nodiscard]] command sample_late_outage();
}  // namespace statushive::tests
