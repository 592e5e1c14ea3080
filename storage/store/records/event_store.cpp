#include "storage/store/records/event_store.hpp"

#include "storage/store/records/bounded_table.hpp"

namespace statushive::storage {
namespace {

result<event_position> position_of_key(std::string_view key) {
  const auto index = decode_u64(key.substr(0, 8));
  const auto n = decode_u32(key.substr(std::min<size_t>(8, key.size())));
  if (!index || !n) return corrupt("event");
  return event_position{*index, *n};
}

}  // namespace

result<void> write_events(table_writer& rows, uint64_t index, const std::vector<event>& events,
                          timestamp now, uint64_t rows_max) {
  bounded_table kept(rows, table::events, meta_row::event_mark);
  uint32_t n = 0;
  for (const auto& made : events) {
    if (auto put = kept.put(event_key(index, n++), encode(made)); !put) return put;
  }
  auto limits = bounds_by_age(index, events.size(), rows_max);
  limits.has_expired = [now](std::string_view, std::string_view value) -> result<bool> {
    const auto kept_event = decode<event>(value);
    if (!kept_event) return kept_event.failure();
    return kept_event->at < now - event_life;
  };
  auto swept = kept.sweep(limits);
  if (!swept) return swept.failure();
  return {};
}

result<void> visit_events(const table_reader& rows, uint64_t index, uint32_t n,
                          const event_visitor& visit) {
  std::optional<error> failure;
  auto scanned = rows.scan_from(table::events, event_key(index, n),
                                [&](std::string_view key, std::string_view value) {
                                  const auto at = position_of_key(key);
                                  const auto seen = decode<event>(value);
                                  if (!at || !seen) {
                                    failure = corrupt("event");
                                    return false;
                                  }
                                  return visit(at->index, at->n, *seen);
                                });
  if (scanned && failure) return *failure;
  return scanned;
}

result<event_position> latest_event(const table_reader& rows) {
  result<event_position> found = event_position();
  auto scanned = rows.scan_backward(table::events, {}, [&](std::string_view key, std::string_view) {
    found = position_of_key(key);
    return false;
  });
  if (!scanned) return scanned.failure();
  return found;
}

}  // namespace statushive::storage
