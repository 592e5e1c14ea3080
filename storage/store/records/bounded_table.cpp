#include "storage/store/records/bounded_table.hpp"

#include <algorithm>
#include <optional>

#include "storage/store/replicated_state.hpp"

namespace statushive::storage {
namespace {

/// Of a table with thousands of rows some more go at once when there are too many, so that the next
/// commands need not look at it again.
uint64_t spare_rows(uint64_t rows_max) {
  return std::min<uint64_t>(rows_max / 1000, 16);
}

struct table_mark {
  uint64_t rows = 0;
  std::string first;  ///< No row's key is less.
};

result<table_mark> load(const table_reader& reader, meta_row row) {
  const auto found = reader.find(table::meta, meta_key(row));
  if (!found) return found.failure();
  if (!*found) return table_mark{};
  const std::string_view bytes = **found;
  const auto rows = decode_u64(bytes.substr(0, 8));
  if (!rows) return corrupt("table mark");
  return table_mark{*rows, std::string(bytes.substr(8))};
}

void save(table_writer& writer, meta_row row, const table_mark& mark) {
  writer.put(table::meta, meta_key(row), encode_u64(mark.rows) + mark.first);
}

}  // namespace

result<void> bounded_table::put(std::string_view key, std::string_view value) {
  auto mark = load(writer_, mark_);
  if (!mark) return mark.failure();
  if (mark->rows == 0 || key < mark->first) mark->first = key;
  ++mark->rows;
  save(writer_, mark_, *mark);
  writer_.put(rows_, key, value);
  return {};
}

result<void> bounded_table::erase(std::string_view key) {
  auto mark = load(writer_, mark_);
  if (!mark) return mark.failure();
  if (mark->rows == 0) return corrupt("table mark");
  if (--mark->rows == 0) mark->first.clear();
  save(writer_, mark_, *mark);
  writer_.erase(rows_, key);
  return {};
}

result<std::vector<bounded_table::row>> bounded_table::sweep(const bounds& limits) {
  auto mark = load(writer_, mark_);
  if (!mark) return mark.failure();
  std::vector<row> removed;
  if (mark->rows == 0) return removed;
  if (mark->rows <= limits.rows_max && limits.may_have_expired) {
    const auto is_due = limits.may_have_expired(mark->first);
    if (!is_due) return is_due.failure();
    if (!*is_due) return removed;
  }

  const auto spare = mark->rows > limits.rows_max ? spare_rows(limits.rows_max) : 0;
  std::optional<error> failure;
  std::optional<std::string> remaining;
  auto scanned =
      writer_.scan_from(rows_, mark->first, [&](std::string_view key, std::string_view value) {
        bool goes = removed.size() < limits.removed_max + spare;
        if (goes && mark->rows - removed.size() <= limits.rows_max - spare) {
          const auto expired = limits.has_expired(key, value);
          if (!expired) failure = expired.failure();
          goes = expired && *expired;
        }
        if (goes) {
          removed.push_back({std::string(key), std::string(value)});
          return removed.size() < mark->rows;
        }
        remaining = key;
        return false;
      });
  if (!scanned) return scanned.failure();
  if (failure) return *failure;
  if (!remaining && removed.size() != mark->rows) return corrupt("table mark");

  for (const auto& gone : removed)
    writer_.erase(rows_, gone.key);
  table_mark now{mark->rows - removed.size(), remaining.value_or(std::string())};
  if (now.rows != mark->rows || now.first != mark->first) save(writer_, mark_, now);
  return removed;
}

bounded_table::bounds bounds_by_expiry(timestamp now, uint64_t rows_max) {
  bounded_table::bounds limits;
  limits.rows_max = rows_max;
  limits.may_have_expired = [now](std::string_view key) -> result<bool> {
    const auto expires_at = expiry_of_key(key);
    if (!expires_at) return expires_at.failure();
    return *expires_at <= now;
  };
  limits.has_expired = [by_key = limits.may_have_expired](std::string_view key, std::string_view) {
    return by_key(key);
  };
  return limits;
}

bounded_table::bounds bounds_by_age(uint64_t index, uint64_t added, uint64_t rows_max) {
  const bool is_due = index % commands_between_looks == 0;
  bounded_table::bounds limits;
  limits.rows_max = rows_max;
  limits.removed_max = added + swept_rows_max * (is_due ? commands_between_looks : 1);
  limits.may_have_expired = [is_due](std::string_view) -> result<bool> { return is_due; };
  return limits;
}

result<bool> may_have_expired(const table_reader& reader, meta_row mark, timestamp now) {
  const auto loaded = load(reader, mark);
  if (!loaded) return loaded.failure();
  if (loaded->rows == 0) return false;
  return bounds_by_expiry(now, 0).may_have_expired(loaded->first);
}

result<uint64_t> rows_of_bounded_table(const table_reader& reader, meta_row mark) {
  const auto loaded = load(reader, mark);
  if (!loaded) return loaded.failure();
  return loaded->rows;
}

result<row_counts> bounded_rows(const table_reader& reader) {
  row_counts counts;
  const std::pair<meta_row, uint64_t row_counts::*> tables[] = {
      {meta_row::session_mark, &row_counts::sessions},
      {meta_row::event_mark, &row_counts::events},
      {meta_row::audit_mark, &row_counts::audit_records},
      {meta_row::request_mark, &row_counts::requests},
      {meta_row::idempotency_mark, &row_counts::idempotency_keys},
      {meta_row::review_mark, &row_counts::reviews},
      {meta_row::notification_mark, &row_counts::finished_notifications},
  };
  for (const auto& [mark, count] : tables) {
    const auto rows = rows_of_bounded_table(reader, mark);
    if (!rows) return rows.failure();
    counts.*count = *rows;
  }
  return counts;
}

constexpr replicated_state::limits bounds;

const figure_rows<row_counts> row_counts::figures = {
    {&row_counts::sessions, "statushive_state_rows",
     "Rows of the replicated state's tables that lose their oldest ones.", "table", "sessions"},
    {&row_counts::events, "statushive_state_rows", "", "table", "events"},
    {&row_counts::audit_records, "statushive_state_rows", "", "table", "audit"},
    {&row_counts::requests, "statushive_state_rows", "", "table", "requests"},
    {&row_counts::reviews, "statushive_state_rows", "", "table", "reviews"},
    {&row_counts::finished_notifications, "statushive_state_rows", "", "table", "notifications"},
    {bounds.event_rows_max, "statushive_state_rows_max", "Rows that such a table may have.",
     "table", "events"},
    {bounds.audit_rows_max, "statushive_state_rows_max", "", "table", "audit"},
    {bounds.request_rows_max, "statushive_state_rows_max", "", "table", "requests"},
};

}  // namespace statushive::storage
