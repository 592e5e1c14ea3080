#include "storage/store/monitors/late_outage_rows.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "storage/store/monitors/transition_store.hpp"

namespace statushive::storage {
namespace {

/// The oldest first.
result<std::vector<std::string>> keys_of(const table_reader& rows, monitor_number monitor) {
  std::vector<std::string> keys;
  auto scanned = rows.scan(table::late_outages, transition_prefix(monitor),
                           [&](std::string_view key, std::string_view) {
                             keys.emplace_back(key);
                             return true;
                           });
  if (!scanned) return scanned.failure();
  return keys;
}

/// The outage replaces whatever the history says about its time. Where it touches another outage,
/// the two become one.
void splice(std::vector<transition_record>& newest_first, const late_outage& outage) {
  using enum monitor_state;
  const auto end = newest_first.end();
  const auto during = std::find_if(newest_first.begin(), end, [&](const transition_record& one) {
    return one.at <= outage.ended_at;
  });
  const auto before = std::find_if(
      during, end, [&](const transition_record& one) { return one.at < outage.began_at(); });
  const auto state_before = before == end ? pending : before->to;
  const auto state_after = during == end || during->to == pending ? up : during->to;
  const uint64_t version = before == end ? 1 : before->version;

  std::vector<transition_record> made;
  if (state_after != down) {
    made.push_back({version, down, state_after, outage.ended_at, {}, failure_reason::none, {}, {}});
  }
  if (state_before != down) {
    const auto& first = outage.first;
    made.push_back(
        {version, state_before, down, outage.began_at(), first.slot, first.reason, {first}, {}});
  }
  const auto place = newest_first.erase(during, before);
  newest_first.insert(place, made.begin(), made.end());
}

}  // namespace

result<std::vector<late_outage>> late_outages_of(const table_reader& rows, monitor_number monitor) {
  std::vector<late_outage> found;
  std::optional<error> failure;
  auto scanned = rows.scan(table::late_outages, transition_prefix(monitor),
                           [&](std::string_view, std::string_view value) {
                             auto kept = decode<late_outage>(value);
                             if (kept) {
                               found.push_back(*std::move(kept));
                             } else {
                               failure = kept.failure();
                             }
                             return !failure;
                           });
  if (!scanned) return scanned.failure();
  if (failure) return *failure;
  std::reverse(found.begin(), found.end());
  return found;
}

result<void> write_late_outage(table_writer& rows, const late_outage& made) {
  rows.put(table::late_outages, late_outage_key(made.first.monitor, made.first.slot), encode(made));
  const auto keys = keys_of(rows, made.first.monitor);
  if (!keys) return keys.failure();
  if (keys->size() > late_outages_per_monitor_max) rows.erase(table::late_outages, keys->front());
  return {};
}

result<uint64_t> erase_late_outages(table_writer& rows, monitor_number monitor) {
  const auto keys = keys_of(rows, monitor);
  if (!keys) return keys.failure();
  for (const auto& key : *keys)
    rows.erase(table::late_outages, key);
  return uint64_t{keys->size()};
}

result<std::vector<transition_record>> state_history_of(const table_reader& rows,
                                                        monitor_number monitor, size_t limit) {
  auto history = transitions_of(rows, monitor, limit);
  if (!history || limit == 0) return history;
  const auto late = late_outages_of(rows, monitor);
  if (!late) return late.failure();
  const auto known_from = history->size() == limit ? history->back().at : timestamp::min();
  for (const auto& outage : *late) {
    if (outage.began_at() > known_from) splice(*history, outage);
  }
  return history;
}

}  // namespace statushive::storage
