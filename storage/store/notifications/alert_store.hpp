#pragma once

#include "storage/store/notifications/outbox.hpp"

namespace statushive::storage {

// How subjects are: table `alerts`. Each change ends in compare().

/// At the end of every command: brings alerts and subscribers in line with its events. Writes
/// nothing for an account without channels, and so nothing below feature level 5.
[[nodiscard]] result<void> heed_events(apply_context& context);

/// Fills in what messages say about the monitor itself, as opposed to its outage.
void describe(alert_facts& facts, const monitor& subject, const apply_context& context);

void observe(outbox& box, const monitor& subject);
void observe(outbox& box, const report_trouble& trouble);

/// Refusals: permission_denied `node_only`.
[[nodiscard]] command_result apply(const report_trouble& body, apply_context& context);
/// Also acknowledges the incident. Refusals: permission_denied `node_only`; not_found when the
/// message is older than notification_life or its outage is over.
[[nodiscard]] command_result apply(const acknowledge_alert& body, apply_context& context);

}  // namespace statushive::storage
