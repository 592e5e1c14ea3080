#include "storage/store/notifications/review_store.hpp"

#include <algorithm>

#include "storage/store/monitors/monitor_store.hpp"
#include "storage/store/notifications/alert_store.hpp"
#include "storage/store/notifications/comparison.hpp"
#include "storage/store/notifications/storms.hpp"
#include "storage/store/notifications/subscriber_store.hpp"
#include "storage/store/owned/owned_store.hpp"

namespace statushive::storage {
namespace {

/// Each look reads all that waits for the channel.
constexpr std::chrono::minutes between_expiries{1};

/// Visits the values of up to `most` rows from where the review stands, and plans the rest behind
/// what else is due.
size_t walk_on(outbox& box, const review& work, table rows, size_t most,
               const std::function<void(const std::string&)>& visit) {
  const auto part = box.rows_from(rows, work.of, most);
  for (const auto& [key, value] : part)
    visit(value);
  if (part.size() == most) box.plan({box.context.now(), work.kind, part.back().first + '\0'});
  return part.size();
}

size_t expire_messages(outbox& box, const channel_id& id, size_t most) {
  const auto& rows = box.context.rows;
  const auto now = box.context.now();
  const auto stored = box.read(find_channel_state(rows, id));
  if (!stored) return 0;
  const bool is_gone = !box.read(owned_store<channel_spec>::find(rows, id));
  std::vector<notification_id> expired;
  auto next = timestamp::max();
  box.note(visit_outbox(rows, id, [&](const notification_id& one, const outbox_entry& entry) {
    if (is_gone || entry.expires_at <= now) {
      expired.push_back(one);
    } else {
      next = std::min(next, std::max(entry.expires_at, now + between_expiries));
    }
    return expired.size() < most;
  }));
  for (const auto& one : expired) {
    auto message = box.read(find_notification(rows, one));
    if (!message) return box.note(corrupt("outbox")), most;
    box.take(*message);
    box.finish(*std::move(message),
               is_gone ? notification_state::superseded : notification_state::failed);
  }
  auto& state = box.state_of(id, stored->account);
  state.has_expiry_review = state.waiting > 0;
  if (state.has_expiry_review) {
    box.plan({expired.size() == most ? now : next, review_kind::expiry, std::string(id.raw())});
  } else if (is_gone) {
    box.forget_state(id);
  }
  return expired.size();
}

/// Answers how much it did, which is at most `most`.
size_t do_review(outbox& box, const review& work, size_t most) {
  const auto& rows = box.context.rows;
  const auto compare_stored = [&](const std::string& bytes) {
    compare(box, box.read(decode<alert>(bytes)));
  };
  switch (work.kind) {
    case review_kind::alert:
      if (const auto bytes = box.read(rows.find(table::alerts, work.of))) compare_stored(*bytes);
      return 1;
    case review_kind::all_alerts: return walk_on(box, work, table::alerts, most, compare_stored);
    case review_kind::monitors:
      return walk_on(box, work, table::monitors_by_number, most, [&](const std::string& id) {
        const auto one = box.read(find_monitor(rows, box.read(monitor_id::from_raw(id))));
        if (one) observe(box, *one);
      });
    case review_kind::summary: {
      const auto to =
          box.read(owned_store<channel_spec>::find(rows, box.read(channel_id::from_raw(work.of))));
      if (to) summarise(box, *to);
      return 1;
    }
    case review_kind::expiry:
      return expire_messages(box, box.read(channel_id::from_raw(work.of)), most);
    case review_kind::mailing: return go_on_mailing(box, work, most);
    case review_kind::unconfirmed: erase_unconfirmed(box, work); return 1;
    case review_kind::subscribers:
      return erase_subscribers(box, box.read(status_page_id::from_raw(work.of)), most);
  }
  box.note(corrupt("review"));
  return most;
}

}  // namespace

command_result apply(const review_alerts& body, apply_context& context) {
  if (auto allowed = context.require_node(); !allowed) return allowed.failure();
  outbox box(context);
  for (size_t room = body.work_max; room > 0;) {
    const auto work = box.take_due();
    if (!work) break;
    room -= std::max<size_t>(do_review(box, *work, room), 1);
  }
  box.forget_finished(body.work_max);
  return box.done();
}

}  // namespace statushive::storage
