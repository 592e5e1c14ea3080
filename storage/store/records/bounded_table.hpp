#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/vocabulary/figures.hpp"
#include "storage/store/tables.hpp"

namespace statushive::storage {

/// Rows that one command may remove from a bounded table beside as many as it added, so that no
/// command has much to do and what has expired still goes faster than it came.
inline constexpr uint64_t swept_rows_max = 4;
/// Where only the row itself says how old it is, one command of so many looks.
inline constexpr uint64_t commands_between_looks = 16;

/// A table whose rows go in key order once they expire or are too many. A row of `meta` keeps how
/// many there are, so that nothing counts them, and a key that none of them precedes, so that a
/// sweep does not start among the tombstones of the rows that went before. Holds no state of its
/// own; lives for one command.
class bounded_table {
 public:
  struct row {
    std::string key;
    std::string value;
  };
  struct bounds {
    uint64_t rows_max = 0;
    uint64_t removed_max = swept_rows_max;  ///< By one sweep.
    /// Whether a row may have expired, by a key that none precedes; spares most sweeps a look at
    /// the rows. Null: perhaps.
    std::function<result<bool>(std::string_view key)> may_have_expired;
    std::function<result<bool>(std::string_view key, std::string_view value)> has_expired;
  };

  bounded_table(table_writer& writer, table rows, meta_row mark)
      : writer_(writer), rows_(rows), mark_(mark) {}

  /// REQUIRES: the table has no such key.
  [[nodiscard]] result<void> put(std::string_view key, std::string_view value);
  /// REQUIRES: the table has the key.
  [[nodiscard]] result<void> erase(std::string_view key);
  /// Removes the first rows as long as there are too many or the first has expired, and returns
  /// them. Of thousands a few more may go than must.
  [[nodiscard]] result<std::vector<row>> sweep(const bounds& limits);

 private:
  table_writer& writer_;
  table rows_;
  meta_row mark_;
};

/// Of a table whose keys begin with the time at which the row expires.
[[nodiscard]] bounded_table::bounds bounds_by_expiry(timestamp now, uint64_t rows_max);
/// Of a table whose rows say when they were made, for the command with that index, which added
/// some.
[[nodiscard]] bounded_table::bounds bounds_by_age(uint64_t index, uint64_t added,
                                                  uint64_t rows_max);

/// Of a table by expiry: false if none of its rows has.
[[nodiscard]] result<bool> may_have_expired(const table_reader& reader, meta_row mark,
                                            timestamp now);
/// How many rows a bounded table has.
[[nodiscard]] result<uint64_t> rows_of_bounded_table(const table_reader& reader, meta_row mark);

/// How many rows the tables hold that lose their oldest ones (see replicated_state).
struct row_counts {
  uint64_t sessions = 0;
  uint64_t events = 0;
  uint64_t audit_records = 0;
  uint64_t requests = 0;
  uint64_t idempotency_keys = 0;
  uint64_t reviews = 0;
  uint64_t finished_notifications = 0;
  static const figure_rows<row_counts> figures;
};
[[nodiscard]] result<row_counts> bounded_rows(const table_reader& reader);

}  // namespace statushive::storage
