#pragma once

#include "storage/store/apply_context.hpp"

namespace statushive::storage {

// The way of one message: it waits, is claimed, and its attempts are recorded.

/// Messages in a row that a provider refuses, plain too, until its channel is broken.
inline constexpr uint8_t refusals_max = 3;
/// When a message has waited so long for a provider, the other channels hear of that.
inline constexpr std::chrono::minutes failing_after{10};

/// Passes over what waits no more. Refusals: permission_denied `node_only`; aborted `fenced` unless
/// the node is the channel's sender_of(), or only renews or releases its claims.
[[nodiscard]] command_result apply(const claim_notifications& body, apply_context& context);
/// A delivery counts whoever reports it, a failure only from who has the claim: so a report may
/// come twice. Refusals: permission_denied `node_only`.
[[nodiscard]] command_result apply(const record_deliveries& body, apply_context& context);

/// What the test message of a channel is about.
[[nodiscard]] alert_facts facts_of_test(const subject_id& subject, const std::string& channel_name,
                                        timestamp now);

// For editors. Refusals: not_found; permission_denied.

[[nodiscard]] command_result apply(const test_channel& body, apply_context& context);
/// Further refusals: failed_precondition `notification_outdated` where the message would tell what
/// is no longer so, or its channel is gone.
[[nodiscard]] command_result apply(const retry_notification& body, apply_context& context);

}  // namespace statushive::storage
