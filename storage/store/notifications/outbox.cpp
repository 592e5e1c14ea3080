#include "storage/store/notifications/outbox.hpp"

#include "storage/store/owned/owned_store.hpp"
#include "storage/store/records/bounded_table.hpp"

namespace statushive::storage {
namespace {

bounded_table reviews_in(table_writer& rows) {
  return {rows, table::reviews, meta_row::review_mark};
}

bounded_table finished_in(table_writer& rows) {
  return {rows, table::notifications_by_expiry, meta_row::notification_mark};
}

std::string review_key(const review& work) {
  return expiry_key(work.due, static_cast<char>(work.kind) + work.of);
}

std::string finished_key(const notification& message) {
  return expiry_key(message.expires_at, pair_key(message.account, message.id));
}

/// Somebody waits for a test, so it stands before all else.
std::string outbox_key(const notification& message) {
  return std::string(message.channel.raw())
      .append(1, message.kind == notification_kind::test ? '\0' : '\1')
      .append(message.id.raw());
}

outbox_entry entry_of(const notification& message) {
  // One subscriber's slow server holds back no other's mail.
  const auto subject =
      message.subscriber.is_nil() ? message.facts.subject : subject_id(message.subscriber.bytes());
  const auto tried_at = message.attempts.empty() ? timestamp() : message.attempts.back().at;
  return {subject,  message.kind,       message.expires_at, message.due_at,
          tried_at, message.claimed_by, message.claimed_at};
}

}  // namespace

void outbox::note(const result<void>& outcome) {
  if (!outcome && !failure_) failure_ = outcome.failure();
}

command_result outbox::done(command_result outcome) {
  if (failure_) return *failure_;
  for (const auto& [id, state] : states_) {
    context.rows.put(table::channel_states, id.raw(), encode(state));
    context.stirred.push_back(id);
  }
  return outcome;
}

const audience& outbox::audience_of(const account_id& account) {
  const auto [found, is_new] = audiences_.try_emplace(account);
  if (is_new && read(has_channels(context.rows, account))) {
    const page all{.limit = UINT32_MAX};
    found->second = {
        read(owned_store<channel_spec>::list(context.rows, account, all)).resources,
        read(owned_store<notification_rule_spec>::list(context.rows, account, all)).resources};
  }
  return found->second;
}

channel_state& outbox::state_of(const channel_id& id, const account_id& account) {
  const auto [found, is_new] = states_.try_emplace(id);
  if (is_new) found->second = read(find_channel_state(context.rows, id)).value_or(channel_state());
  found->second.account = account;
  return found->second;
}

void outbox::forget_state(const channel_id& id) {
  states_.erase(id);
  context.rows.erase(table::channel_states, id.raw());
}

/// A UUID of version 8 (RFC 9562, 5.8): log index, number within the command, and what tells it
/// from those of other clusters and of a restored backup's lost future.
notification_id outbox::next_id(const channel_id& of) {
  const auto number = context.notifications_made++;
  auto bytes = of.bytes();
  for (size_t i = 0; i < 6; ++i) {
    bytes[5 - i] = static_cast<uint8_t>(context.revision() >> (8 * i));
    bytes[15 - i] ^= static_cast<uint8_t>(to_ms(context.now()) >> (8 * i));
  }
  bytes[6] = static_cast<uint8_t>(0x80 | (number >> 22));
  bytes[7] = static_cast<uint8_t>(number >> 14);
  bytes[8] = static_cast<uint8_t>(0x80 | (number >> 8 & 0x3f));
  bytes[9] = static_cast<uint8_t>(number);
  return notification_id(bytes);
}

notification outbox::make(const channel& to, notification_kind kind, alert_facts facts) {
  notification made;
  made.id = made.thread = next_id(to.id);
  made.account = to.account;
  made.channel = to.id;
  made.kind = kind;
  made.facts = std::move(facts);
  made.created_at = context.now();
  made.expires_at = context.now() + notification_life;
  return made;
}

void outbox::put(notification message) {
  auto& rows = context.rows;
  if (message.state == notification_state::waiting) {
    auto& state = state_of(message.channel, message.account);
    if (state.waiting >= waiting_notifications_max)
      return finish(std::move(message), notification_state::failed);
    ++state.waiting;
    if (!std::exchange(state.has_expiry_review, true)) {
      plan({message.expires_at, review_kind::expiry, std::string(message.channel.raw())});
    }
    rows.put(table::outbox, outbox_key(message), encode(entry_of(message)));
  } else {
    note(finished_in(rows).put(finished_key(message), {}));
  }
  rows.put(table::notifications, message.id.raw(), encode(message));
  rows.put(table::notifications_by_account, pair_key(message.account, message.id),
           pair_key(message.channel, message.facts.subject) + static_cast<char>(message.state));
}

void outbox::finish(notification message, notification_state as) {
  // Hundreds a day for each outage would push all else out.
  if (message.kind == notification_kind::refresh) return;
  message.state = as;
  message.expires_at = context.now() + notifications_kept_for;
  message.trial.reset();
  message.claimed_by = {};
  put(std::move(message));
  forget_finished(swept_rows_max);
}

void outbox::take(const notification& message) {
  auto& rows = context.rows;
  if (message.state == notification_state::waiting) {
    --state_of(message.channel, message.account).waiting;
    rows.erase(table::outbox, outbox_key(message));
  } else {
    note(finished_in(rows).erase(finished_key(message)));
  }
  rows.erase(table::notifications, message.id.raw());
  rows.erase(table::notifications_by_account, pair_key(message.account, message.id));
}

void outbox::forget_finished(uint64_t most) {
  auto limits = bounds_by_expiry(context.now(), notifications_kept_max);
  limits.removed_max = most;
  for (const auto& gone : read(finished_in(context.rows).sweep(limits))) {
    const auto id = read(id_at_end<notification_id>(gone.key));
    context.rows.erase(table::notifications_by_account, after_expiry(gone.key));
    context.rows.erase(table::notifications, id.raw());
  }
}

void outbox::plan(const review& work) {
  const auto key = review_key(work);
  if (!read(context.rows.find(table::reviews, key))) note(reviews_in(context.rows).put(key, {}));
}

void outbox::cancel(const review& work) {
  const auto key = review_key(work);
  if (read(context.rows.find(table::reviews, key))) note(reviews_in(context.rows).erase(key));
}

std::optional<review> outbox::take_due() {
  auto limits = bounds_by_expiry(context.now(), UINT64_MAX);
  limits.removed_max = 1;
  const auto taken = read(reviews_in(context.rows).sweep(limits));
  if (taken.empty()) return {};
  const auto rest = after_expiry(taken.front().key);
  if (rest.size() <= sizeof(uuid_bytes)) note(corrupt("review"));
  if (failure_) return {};
  return review{read(expiry_of_key(taken.front().key)), static_cast<review_kind>(rest.front()),
                std::string(rest.substr(1))};
}

std::vector<std::pair<std::string, std::string>> outbox::rows_from(table rows,
                                                                   const std::string& key,
                                                                   size_t most) {
  std::vector<std::pair<std::string, std::string>> found;
  const auto owner = key.substr(0, sizeof(uuid_bytes));
  note(context.rows.scan_from(rows, key, [&](std::string_view next, std::string_view value) {
    if (found.size() == most || !next.starts_with(owner)) return false;
    found.emplace_back(next, value);
    return true;
  }));
  return found;
}

}  // namespace statushive::storage
