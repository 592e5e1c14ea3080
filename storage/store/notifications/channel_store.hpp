#pragma once

#include "storage/store/notifications/outbox.hpp"

namespace statushive::storage {

// Channels and rules: owned_store, and what their changes mean for outages that go on. Refusals
// beside owned_store's: invalid_argument and permission_denied `not_owner` at what they name.

[[nodiscard]] command_result apply(const create_channel& body, apply_context& context);
/// Also mends a broken channel.
[[nodiscard]] command_result apply(const update_channel& body, apply_context& context);
/// Further refusals: failed_precondition `channel_in_use` while a rule names it.
[[nodiscard]] command_result apply(const delete_channel& body, apply_context& context);
[[nodiscard]] command_result apply(const create_notification_rule& body, apply_context& context);
[[nodiscard]] command_result apply(const update_notification_rule& body, apply_context& context);
[[nodiscard]] command_result apply(const delete_notification_rule& body, apply_context& context);

/// Tells the account's other channels, once, that this one does not get its messages out.
void report_failing(outbox& box, const channel& which, const std::string& why);
/// The same, and its messages are held.
void break_channel(outbox& box, channel which, const std::string& why);
/// Ends both.
void mend_channel(outbox& box, channel which);

/// Of a deleted account: its channels, and about `room` rows of its alerts and messages. Answers
/// how many rows that were; `room` or more if some may be left.
[[nodiscard]] result<uint64_t> erase_notifications_of(const account_id& account, uint64_t room,
                                                      apply_context& context);

}  // namespace statushive::storage
