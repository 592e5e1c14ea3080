#include "storage/store/monitors/push_store.hpp"

#include <algorithm>

#include "storage/store/refusals.hpp"

namespace statushive::storage {

result<push_state> pushes_of(const table_reader& rows, const monitor_id& id) {
  const auto row = rows.find(table::pushes, id.raw());
  if (!row) return row.failure();
  return *row ? decode<push_state>(**row) : push_state();
}

command_result apply(const record_push& body, apply_context& context) {
  if (auto allowed = context.require_node(); !allowed) return allowed.failure();
  const auto subject = existing(find_monitor(context.rows, body.monitor), "monitor", body.monitor);
  if (!subject) return subject.failure();
  if (subject->spec.type != monitor_type::push) return invalid_field("type", "is not push");
  auto heard = pushes_of(context.rows, body.monitor);
  if (!heard) return heard.failure();
  const auto now = context.now();
  // A job that starts again and again and never ends must not put off its deadline.
  const auto started_at = std::min(heard->started_at.value_or(now), now);
  if (body.signal.kind == push_kind::start) {
    heard->started_at = started_at;
  } else {
    const bool is_turn =
        heard->end.kind != body.signal.kind;  // The state may not have followed yet.
    *heard = {{}, now, body.signal};
    if (heard->end.took.count() == 0) heard->end.took = now - started_at;
    const auto said =
        body.signal.kind == push_kind::success ? monitor_state::up : monitor_state::down;
    if (subject->spec.active && (is_turn || subject->standing.state != said))
      context.emit(subject->account, monitor_updated{*subject});
  }
  context.rows.put(table::pushes, body.monitor.raw(), encode(*heard));
  return std::string();
}

}  // namespace statushive::storage
