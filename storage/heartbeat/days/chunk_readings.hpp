#pragma once

// Private to storage/heartbeat.

#include <optional>
#include <vector>

#include "storage/heartbeat/days/day_chunks.hpp"
#include "storage/heartbeat/heartbeat_counters.hpp"
#include "storage/heartbeat/heartbeat_history.hpp"
#include "storage/heartbeat/heartbeat_memory.hpp"
#include "storage/heartbeat/journal/shard_ledger.hpp"
#include "storage/heartbeat/tables/heartbeat_tables.hpp"

namespace statushive::storage {

/// The reader's side of a heartbeat database. Any thread, while others append and one seals.
///
/// Each reading takes one look at what memory has of the monitor (some hundred bytes, copied under
/// the lock), then asks how far the monitor's shard is sealed, and then reads the disk. A seal goes
/// the other way round: it writes chunks and roll-ups to the disk, then lets go of them in memory,
/// and when all of the shard are there, says so. So
/// - nothing is missed: what memory does not have any more was on the disk before the look;
/// - nothing is shown or counted twice: heartbeats are merged by slot (day_chunks), and hours are
///   counted from one place each (hour_sums);
/// - a roll-up is believed only for days that the shard has closed, so one that a crash left behind
///   of a seal that never ended is not.
class chunk_readings final : public heartbeat_history {
 public:
  /// All must outlive it.
  chunk_readings(const heartbeat_tables& tables, heartbeat_memory& memory,
                 const shard_ledger& shards, heartbeat_counters& counters, const clock* wall)
      : tables_(tables),
        memory_(memory),
        shards_(shards),
        damaged_(counters.damaged),
        wall_(wall) {}

  std::optional<std::vector<heartbeat>> recent(monitor_number monitor, timestamp oldest,
                                               size_t limit, bool include_no_data) const override;
  std::optional<timestamp> last_slot(monitor_number monitor) const override;
  std::optional<heartbeat> latest(monitor_number monitor) const override;
  result<std::vector<heartbeat>> newest(const question& asked, size_t limit) const override;
  result<void> visit(const question& asked, const visitor& see) const override;
  result<rollup> counts(monitor_number monitor, timestamp now, hour_range hours) const override;
  result<heartbeat_summary> summary(monitor_number monitor, timestamp now,
                                    timestamp since) const override;
  result<response_sketch> responses(monitor_number monitor, timestamp now,
                                    hour_range hours) const override;
  result<std::vector<rollup>> days(monitor_number monitor, timestamp now, uint32_t first,
                                   uint32_t last) const override;
  result<std::vector<series_point>> series(const question& asked,
                                           std::chrono::seconds step) const override;

 private:
  /// What of a day is shown, of chunks from the moment on that their class keeps at `now`.
  struct window {
    slot_range slots;
    std::optional<timestamp> now;  ///< Nothing: whatever is there is shown.
    bool include_no_data = true;

    [[nodiscard]] timestamp from_of(const day_chunks::piece& of) const;
  };
  /// Tells whether to go on.
  using beat_visitor = std::function<bool(const heartbeat&)>;
  bool see_hour(const day_chunks& of, const day_chunks::hour_pieces& hour, const window& shown,
                const beat_visitor& see) const;
  [[nodiscard]] std::vector<heartbeat> hour_backwards(const day_chunks& of,
                                                      const day_chunks::hour_pieces& hour,
                                                      const window& shown) const;
  [[nodiscard]] result<std::vector<heartbeat>> newest(monitor_number monitor, const window& shown,
                                                      size_t limit) const;

  /// Reads what memory lacks for `recent`, once, and leaves it there. False when nothing changed.
  [[nodiscard]] result<bool> look_up(monitor_number monitor) const;
  /// Behind the latest slot that a clock can have had that was right.
  [[nodiscard]] timestamp end_of_slots() const;
  [[nodiscard]] std::optional<heartbeat> latest_of_all(monitor_number monitor) const;
  [[nodiscard]] std::optional<heartbeat> latest_in_memory(monitor_number monitor) const;

  [[nodiscard]] result<rollup> counts_of(monitor_number monitor, hour_range hours) const;
  /// Over what is on the disk and not in the view, remembered. REQUIRES: the range holds all hours
  /// from its first one on, and none of which something is late
  [[nodiscard]] result<rollup> sealed_sum(monitor_number monitor,
                                          const heartbeat_memory::view& seen,
                                          hour_range hours) const;
  [[nodiscard]] result<std::vector<series_point>> series_of_days(const question& asked,
                                                                 std::chrono::seconds step) const;

  const heartbeat_tables& tables_;
  heartbeat_memory& memory_;
  const shard_ledger& shards_;
  std::atomic<uint64_t>& damaged_;
  const clock* const wall_;
};

}  // namespace statushive::storage
