#pragma once

// For storage/ alone, but for the options and names that heartbeat_database.hpp takes from it.

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/vocabulary/result.hpp"
#include "storage/database/database_figures.hpp"
#include "storage/database/environment.hpp"
#include "storage/encoding/journal_codec.hpp"
#include "storage/heartbeat/tables/retention_table.hpp"

namespace statushive::storage {

/// The place of a chunk: big-endian day(4) | monitor(4) | hour(1) | generation(1).
struct chunk_place {
  uint32_t day = 0;  ///< Since the Unix epoch.
  monitor_number monitor;
  uint8_t hour = 0;        ///< Of the day.
  uint8_t generation = 0;  ///< 0, and more for heartbeats that came after the hour was sealed.
  friend auto operator<=>(const chunk_place&, const chunk_place&) = default;
};
[[nodiscard]] std::string encode_chunk_key(const chunk_place& place);
/// Errors: corruption.
[[nodiscard]] result<chunk_place> decode_chunk_key(std::string_view key);

/// A stretch of the journal, in a column family of its own, so that it goes as a whole without
/// being rewritten. They are numbered from 1 as they begin; the last one is written to.
using journal_segment = uint32_t;

struct heartbeat_database_options {
  /// Of a journal segment. Takes memory only as heartbeats come; large, so that a segment goes
  /// before it is written to a file.
  size_t journal_memtable_bytes = 256 << 20;
  /// Of the chunks of one class.
  size_t chunk_memtable_bytes = 16 << 20;
  /// Bounds the write-ahead log, and with it the time of a start after a crash.
  uint64_t write_ahead_log_bytes_max = 512 << 20;
  size_t block_cache_bytes = 32 << 20;
  /// Off in tests of the compaction filter alone: then whole days are not deleted as files.
  bool deletes_whole_files = true;
  /// What a seal writes at once. Few in tests, so that crashes come between.
  size_t monitors_per_seal_batch = 1000;
  /// By which heartbeats that lie ahead are those of a clock that was wrong, and are not taken for
  /// the latest; outlives the database. Null: none are.
  const clock* wall = nullptr;
};

/// The RocksDB instance `heartbeats/`: its column families, their keys and how long rows live.
/// Knows nothing of what the values mean. Errors of every call that has none of its own: corruption
/// where a block or a key is damaged, unavailable `storage_failed`. Thread-safe, but for
/// begin_segment and drop_segment, which one thread calls and never at the same time as `append`.
class heartbeat_tables {
 public:
  /// What this build writes, and the only one that it reads.
  static constexpr int format_version = 2;

  /// Errors: as open_heartbeat_database.
  [[nodiscard]] static result<std::unique_ptr<heartbeat_tables>> open(
      const std::string& directory, const environment& env,
      const heartbeat_database_options& options);
  virtual ~heartbeat_tables() = default;

  enum class durability : uint8_t { written, synced };
  struct row {
    std::string key;
    std::string value;
  };
  /// Sees one row; false ends the scan. The views live until it returns.
  using row_visitor = std::function<result<bool>(std::string_view key, std::string_view value)>;

  // The journal. Keys: encode_journal_key.

  /// Writes all rows to the last segment, or none.
  [[nodiscard]] virtual result<void> append(const std::vector<row>& rows, durability wanted) = 0;
  [[nodiscard]] virtual result<void> sync() = 0;
  /// Looks in all segments.
  [[nodiscard]] virtual result<std::optional<std::string>> find_entry(
      const journal_position& position) const = 0;
  /// Sees an entry; false ends the visit. The view lives until it returns.
  using entry_visitor = std::function<bool(uint64_t seq, std::string_view value)>;
  /// Shows entries of one epoch, from this one on, whatever segments hold them, until one is
  /// missing. False when this one is. Others may append meanwhile.
  [[nodiscard]] virtual result<bool> visit_entries(const journal_position& from,
                                                   const entry_visitor& see) const = 0;
  /// The first entry of the epoch behind which none is missing; nothing when it has none.
  [[nodiscard]] virtual result<std::optional<uint64_t>> first_entry(shard_number shard,
                                                                    epoch of) const = 0;
  /// Errors: not_found for a segment that was dropped.
  [[nodiscard]] virtual result<void> scan_segment(journal_segment segment,
                                                  const row_visitor& visit) const = 0;
  /// In the order in which they began; never empty.
  [[nodiscard]] virtual std::vector<journal_segment> segments() const = 0;
  /// From now on entries go to a new segment.
  [[nodiscard]] virtual result<void> begin_segment() = 0;
  /// REQUIRES: it is not the last one.
  [[nodiscard]] virtual result<void> drop_segment(journal_segment segment) = 0;

  // What is sealed. `meta` rows are the owner's: any key but those that begin with `tables|` and
  // `format_version`, which are the tables' own: visit_meta and snapshots leave them out.

  struct changes {
    struct chunk {
      history_class kept;
      chunk_place place;
      std::string bytes;
    };
    struct day {
      monitor_number monitor;
      uint32_t day = 0;
      std::string bytes;
    };
    std::vector<chunk> chunks;
    std::vector<std::pair<history_class, chunk_place>> erased_chunks;
    std::vector<day> days;
    std::vector<row> meta;
    std::vector<std::string> erased_meta;
  };
  /// Writes all or nothing.
  [[nodiscard]] virtual result<void> write(const changes& made, durability wanted) = 0;

  using chunk_visitor = std::function<result<bool>(history_class kept, const chunk_place& place,
                                                   std::string_view bytes)>;
  /// A monitor's chunks of one day: each class's in the order of hours and generations. A damaged
  /// block is corruption.
  [[nodiscard]] virtual result<void> visit_chunks(monitor_number monitor, uint32_t day,
                                                  const chunk_visitor& visit) const = 0;
  using day_visitor = std::function<result<bool>(uint32_t day, std::string_view bytes)>;
  /// A monitor's day roll-ups from first to last, in order.
  [[nodiscard]] virtual result<void> visit_days(monitor_number monitor, uint32_t first,
                                                uint32_t last, const day_visitor& visit) const = 0;
  /// The latest day of which the monitor has a roll-up, at most `last`.
  [[nodiscard]] virtual result<std::optional<uint32_t>> last_day(monitor_number monitor,
                                                                 uint32_t last) const = 0;
  [[nodiscard]] virtual result<std::optional<std::string>> find_meta(
      std::string_view key) const = 0;
  [[nodiscard]] virtual result<void> visit_meta(std::string_view prefix,
                                                const row_visitor& visit) const = 0;

  // Keeping and dropping. A row is to go when it is expired at the latest `set_retention`'s moment
  // (a chunk by its class, once its hour is over for that long; a day roll-up after
  // day_rollups_kept), when it was cut (a chunk whose hour ended before cut_before), or when its
  // monitor is deleted. Any compaction drops such rows; these calls see that one happens. Only a
  // deleted monitor's day roll-ups wait until drop_deleted or compact_all has dropped its chunks:
  // they tell where these are. Chunks from `first_open_day` on are neither expired nor cut: the
  // day's roll-up is made of them yet.

  virtual void set_retention(std::shared_ptr<const retention_table> table, timestamp now,
                             uint32_t first_open_day = UINT32_MAX) = 0;
  /// Drops whole days of chunks that are expired: their files at once, what is left by compaction.
  /// Day roll-ups are monitor first, and would all be rewritten each day: a file of them is
  /// rewritten when it holds one that is expired for day_rollups_overdue. Answers how many bytes of
  /// files went.
  [[nodiscard]] virtual result<uint64_t> drop_expired() = 0;
  static constexpr std::chrono::days day_rollups_overdue{30};
  /// Rewrites the files that hold rows of deleted monitors or cut rows, and only these. Chunks are
  /// found by the monitor's day roll-ups; from `first_open_day` on, the first day whose roll-ups
  /// are not all written yet, they are looked for themselves. Answers how many rows went.
  [[nodiscard]] virtual result<uint64_t> drop_deleted(uint32_t first_open_day) = 0;
  /// Rewrites everything, so that nothing is left that is to go. Answers by how many bytes the
  /// files shrank.
  [[nodiscard]] virtual result<uint64_t> compact_all() = 0;
  /// Moves a closed day, and what came late of days before, to the last level, so that whole-file
  /// deletion can take it.
  [[nodiscard]] virtual result<void> settle_day(uint32_t day) = 0;
  /// Reads all files and checks their blocks' checksums.
  [[nodiscard]] virtual result<void> verify_checksums() const = 0;
  /// From now on drop_deleted, compact_all and verify_checksums, the one under way included, end
  /// soon with what they have done so far. Any thread; for the stop.
  virtual void interrupt() = 0;

  struct statistics {
    uint64_t rows_expired = 0;  ///< By the compaction filter, since the start.
    uint64_t rows_cut = 0;
    uint64_t rows_deleted = 0;
    uint64_t files_dropped = 0;  ///< As whole days.
  };
  [[nodiscard]] virtual statistics counters() const = 0;
  [[nodiscard]] virtual database_figures figures() const = 0;

  /// All rows as they are now, for a backup; writes that come later do not show. Holds files that
  /// would be deleted, as long as it lives, and keeps the database open.
  class snapshot {
   public:
    enum class table : uint8_t { meta = 1, journal = 2, chunks = 3, days = 4 };
    virtual ~snapshot() = default;
    struct item {
      table from;
      history_class kept = history_class::days_7;  ///< Of chunks.
      std::string_view key;                        ///< Until the next call.
      std::string_view value;
    };
    /// Tables in the order of their numbers, classes in their order, keys in theirs (those of all
    /// journal segments together); nothing at the end.
    [[nodiscard]] virtual result<std::optional<item>> next() = 0;
    /// Goes on at the first row of this table (and class) whose key is not before `key`.
    [[nodiscard]] virtual result<void> seek(table from, history_class kept,
                                            std::string_view key) = 0;
  };
  [[nodiscard]] virtual result<std::unique_ptr<snapshot>> make_snapshot() const = 0;
};

}  // namespace statushive::storage
