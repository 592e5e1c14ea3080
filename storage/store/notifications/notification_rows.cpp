#include "storage/store/notifications/notification_rows.hpp"

#include <algorithm>

#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/cluster/shard_store.hpp"
#include "storage/store/index_page.hpp"
#include "storage/store/index_rows.hpp"
#include "storage/store/records/bounded_table.hpp"

namespace statushive::storage {

result<std::optional<notification>> find_notification(const table_reader& rows,
                                                      const notification_id& id) {
  return decoded(rows.find(table::notifications, id.raw()), decode<notification>);
}

result<notification_page> list_notifications(const table_reader& rows, const account_id& account,
                                             const notification_filter& filter,
                                             const page& wanted) {
  notification_page listed;
  std::vector<notification_id> ids;
  bool is_sound = true;
  auto scanned = rows.scan_backward(
      table::notifications_by_account, account.raw(),
      [&](std::string_view key, std::string_view of) {
        const auto id = id_at_end<notification_id>(key);
        is_sound = id && of.size() == 33;
        const bool is_wanted =
            is_sound && (!filter.channel || of.starts_with(filter.channel->raw())) &&
            (filter.subjects.empty() ||
             filter.subjects.contains(*subject_id::from_raw(of.substr(16, 16)))) &&
            (!filter.state || of.back() == static_cast<char>(*filter.state));
        if (is_wanted && listed.total++ >= wanted.offset && ids.size() < wanted.limit)
          ids.push_back(*id);
        return is_sound;
      });
  if (!scanned) return scanned.failure();
  if (!is_sound) return corrupt("index of notifications");
  auto found = values_of(rows, ids, find_notification);
  if (!found) return found.failure();
  listed.notifications = *std::move(found);
  return listed;
}

result<void> visit_outbox(
    const table_reader& rows, const channel_id& channel,
    const std::function<bool(const notification_id&, const outbox_entry&)>& visit) {
  bool is_sound = true;
  auto scanned =
      rows.scan(table::outbox, channel.raw(), [&](std::string_view key, std::string_view value) {
        const auto id = id_at_end<notification_id>(key);
        const auto entry = decode<outbox_entry>(value);
        is_sound = id && entry;
        return is_sound && visit(*id, *entry);
      });
  if (!is_sound) return corrupt("outbox");
  return scanned;
}

result<std::optional<channel_state>> find_channel_state(const table_reader& rows,
                                                        const channel_id& id) {
  return decoded(rows.find(table::channel_states, id.raw()), decode<channel_state>);
}

result<node_id> sender_of(const table_reader& rows, const channel_id& id) {
  const auto rules = current_settings(rows);
  if (!rules) return rules.failure();
  const auto state = find_channel_state(rows, id);
  if (!state) return state.failure();
  auto number = shard_of(id, rules->shard_count);
  if (*state && (*state)->sending_shard) number = shard_number(*(*state)->sending_shard);
  const auto assigned = find_shard(rows, number);
  if (!assigned) return assigned.failure();
  return *assigned ? (*assigned)->owner : node_id();
}

result<std::vector<channel_id>> used_channels(const table_reader& rows) {
  return ids_under<channel_id>(rows, table::channel_states, {});
}

result<bool> has_channels(const table_reader& rows, const account_id& account) {
  const auto count = count_of(rows, table::channel_counts, account);
  if (!count) return count.failure();
  return *count > 0;
}

result<std::optional<alert>> find_alert(const table_reader& rows, const account_id& account,
                                        const subject_id& subject) {
  return decoded(rows.find(table::alerts, pair_key(account, subject)), decode<alert>);
}

result<std::optional<alert>> alert_behind(const table_reader& rows, const notification& message) {
  auto found = find_alert(rows, message.account, message.facts.subject);
  if (found && *found &&
      std::ranges::count((*found)->told, message.thread, &told_channel::thread) == 0) {
    found->reset();
  }
  return found;
}

result<bool> is_review_due(const table_reader& rows, timestamp now) {
  auto is_due = may_have_expired(rows, meta_row::review_mark, now);
  if (!is_due || *is_due) return is_due;
  // Nobody waits for these, so many go at once.
  return may_have_expired(rows, meta_row::notification_mark, now - std::chrono::hours(1));
}

result<std::optional<subscriber>> find_subscriber(const table_reader& rows,
                                                  const status_page_id& page,
                                                  const subscriber_id& id) {
  return decoded(rows.find(table::subscribers, pair_key(page, id)), decode<subscriber>);
}

result<std::vector<subscriber>> subscribers_of(const table_reader& rows,
                                               const status_page_id& page) {
  std::vector<subscriber> all;
  const auto keep = [&](subscriber&& one) {
    all.push_back(std::move(one));
    return true;
  };
  auto visited = visit_decoded(rows, table::subscribers, decode<subscriber>, keep, page.raw());
  if (!visited) return visited.failure();
  return all;
}

}  // namespace statushive::storage
