#pragma once

#include <functional>
#include <optional>
#include <set>
#include <vector>

#include "proto/model/notifications/alert.hpp"
#include "storage/store/listing.hpp"
#include "storage/store/tables.hpp"

namespace statushive::storage {

// Reads of what is told, and of what waits to be. Only `outbox` writes these rows.

[[nodiscard]] result<std::optional<notification>> find_notification(const table_reader& rows,
                                                                    const notification_id& id);

struct notification_filter {
  std::optional<channel_id> channel;
  std::set<subject_id> subjects;  ///< Empty: all.
  std::optional<notification_state> state;
};
struct notification_page {
  std::vector<notification> notifications;
  uint32_t total = 0;  ///< Of the whole filtered set.
};
/// Newest first. Reads the index rows of all of the account's.
[[nodiscard]] result<notification_page> list_notifications(const table_reader& rows,
                                                           const account_id& account,
                                                           const notification_filter& filter,
                                                           const page& wanted);

/// What waits for the channel, tests and then the oldest first; the visitor returns false to end.
[[nodiscard]] result<void> visit_outbox(
    const table_reader& rows, const channel_id& channel,
    const std::function<bool(const notification_id&, const outbox_entry&)>& visit);
[[nodiscard]] result<std::optional<channel_state>> find_channel_state(const table_reader& rows,
                                                                      const channel_id& id);
/// The node that sends for the channel: the owner of its shard, or after a failover the owner of
/// channel_state::sending_shard. It is none while that shard has no owner.
[[nodiscard]] result<node_id> sender_of(const table_reader& rows, const channel_id& id);
/// All that were ever told something, and so all for which something waits.
[[nodiscard]] result<std::vector<channel_id>> used_channels(const table_reader& rows);
[[nodiscard]] result<bool> has_channels(const table_reader& rows, const account_id& account);

[[nodiscard]] result<std::optional<alert>> find_alert(const table_reader& rows,
                                                      const account_id& account,
                                                      const subject_id& subject);
/// The alert that the message is about, as long as its channel has not been told the end.
[[nodiscard]] result<std::optional<alert>> alert_behind(const table_reader& rows,
                                                        const notification& message);
/// Whether review_alerts has something to do. Two point reads.
[[nodiscard]] result<bool> is_review_due(const table_reader& rows, timestamp now);

[[nodiscard]] result<std::optional<subscriber>> find_subscriber(const table_reader& rows,
                                                                const status_page_id& page,
                                                                const subscriber_id& id);
/// At most subscribers_per_page_max.
[[nodiscard]] result<std::vector<subscriber>> subscribers_of(const table_reader& rows,
                                                             const status_page_id& page);
inline constexpr size_t subscribers_per_page_max = 10'000;

}  // namespace statushive::storage
