#include "proto/model/notifications/alert.hpp"

namespace statushive {

const record& told_channel::rows() {
  return record::numbered<
      "told channel", &told_channel::channel, &told_channel::thread, &told_channel::latest,
      &told_channel::is_unstable, &told_channel::is_acknowledged, &told_channel::edition,
      &told_channel::reminders, &told_channel::reminded_at, &told_channel::latest_at>();
}
const record& alert::rows() {
  return record::numbered<"alert", &alert::account, &alert::facts, &alert::level, &alert::edition,
                          &alert::monitors, &alert::tags, &alert::changes, &alert::unstable_since,
                          &alert::acknowledged_at, &alert::told, &alert::review_at>();
}
const record& gathered_message::rows() {
  return record::numbered<"gathered message", &gathered_message::subject, &gathered_message::id>();
}
const record& storm::rows() {
  return record::numbered<"storm", &storm::window_at, &storm::leaders, &storm::is_raging,
                          &storm::first, &storm::next, &storm::listed, &storm::first_gathered,
                          &storm::summary_at, &storm::summarised_at>();
}
const record& channel_state::rows() {
  return record::numbered<
      "channel state", &channel_state::account, &channel_state::waiting,
      &channel_state::has_expiry_review, &channel_state::refusals, &channel_state::has_delivered,
      &channel_state::is_failing, &channel_state::storm, &channel_state::confirmations_since,
      &channel_state::confirmations, &channel_state::last_failure, &channel_state::sending_shard>();
}
const record& outbox_entry::rows() {
  return record::numbered<"outbox entry", &outbox_entry::subject, &outbox_entry::kind,
                          &outbox_entry::expires_at, &outbox_entry::due_at, &outbox_entry::tried_at,
                          &outbox_entry::claimed_by, &outbox_entry::claimed_at>();
}

}  // namespace statushive
