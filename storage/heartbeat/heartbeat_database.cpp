#include "storage/heartbeat/heartbeat_database.hpp"

#include <atomic>
#include <limits>
#include <utility>

#include "storage/heartbeat/days/chunk_readings.hpp"
#include "storage/heartbeat/heartbeat_counters.hpp"
#include "storage/heartbeat/heartbeat_memory.hpp"
#include "storage/heartbeat/heartbeat_verification.hpp"
#include "storage/heartbeat/hour_sealer.hpp"
#include "storage/heartbeat/journal/journal_log.hpp"
#include "storage/heartbeat/journal/shard_ledger.hpp"
#include "storage/heartbeat/stored_copies.hpp"

namespace statushive::storage {
namespace {

class sealed_heartbeats final : public heartbeat_database, private heartbeat_upkeep {
 public:
  sealed_heartbeats(std::unique_ptr<heartbeat_tables> tables,
                    std::shared_ptr<const retention_table> table,
                    const heartbeat_database_options& options)
      : tables_(std::move(tables)), options_(options) {
    memory_.set_retention(table);
    upkeep_.table = std::move(table);
  }

  result<void> load() {
    if (auto read = load_marks(); !read) return read;
    if (auto read = load_members(); !read) return read;
    return log_.replay();
  }

  heartbeat_log& log() override { return log_; }
  const heartbeat_history& history() const override { return readings_; }
  heartbeat_upkeep& upkeep() override { return *this; }
  shard_copies& copies() override { return copies_; }
  result<std::unique_ptr<heartbeat_tables::snapshot>> make_snapshot() const override {
    return tables_->make_snapshot();
  }
  statistics counters() const override;
  database_figures figures() const override { return tables_->figures(); }

 private:
  result<void> rotate_journal(timestamp now) override {
    const std::lock_guard lock(upkeep_.mutex);
    return log_.rotate(now);
  }
  result<seal_outcome> seal(uint32_t through_hour, timestamp now,
                            std::shared_ptr<const retention_table> table) override {
    const std::lock_guard lock(upkeep_.mutex);
    keep(now, std::move(table));
    auto sealed = sealer_.seal(through_hour, now, upkeep_.table);
    // What was sealed may go now.
    if (sealed) keep(now, upkeep_.table);
    return sealed;
  }
  result<uint64_t> expire(timestamp now, std::shared_ptr<const retention_table> table) override;
  result<uint64_t> purge(timestamp now, std::shared_ptr<const retention_table> table) override;
  result<uint64_t> compact(timestamp now, std::shared_ptr<const retention_table> table) override;
  result<verification> verify(timestamp now) const override {
    return verify_heartbeats(*tables_, {.now = now,
                                        .table = latest_table(),
                                        .first_open_day = first_open_day(),
                                        .is_interrupted = is_interrupted_});
  }
  void interrupt() override {
    is_interrupted_ = true;
    tables_->interrupt();
  }
  result<std::optional<uint64_t>> digest(shard_number shard, uint32_t day) const override {
    return copies_.digest(shard, day);
  }

  result<void> load_marks();
  result<void> load_members();
  /// REQUIRES: the upkeep's mutex is held
  void keep(timestamp now, std::shared_ptr<const retention_table> table);
  [[nodiscard]] std::shared_ptr<const retention_table> latest_table() const {
    const std::lock_guard lock(upkeep_.mutex);
    return upkeep_.table;
  }
  result<void> drop_journal(timestamp now, std::shared_ptr<const retention_table> table);
  [[nodiscard]] uint32_t first_open_day() const { return shards_.first_open_day().value_or(0); }

  const std::unique_ptr<heartbeat_tables> tables_;
  const heartbeat_database_options options_;
  mutable upkeep_state upkeep_;
  std::atomic<bool> is_interrupted_{false};

  mutable heartbeat_counters counters_;
  heartbeat_memory memory_;
  shard_ledger shards_;
  journal_log log_{*tables_, memory_, shards_, counters_};
  hour_sealer sealer_{
      *tables_, memory_, shards_, log_.append_mutex(), counters_, options_.monitors_per_seal_batch};
  chunk_readings readings_{*tables_, memory_, shards_, counters_, options_.wall};
  stored_copies copies_{*tables_, memory_, shards_, log_, sealer_, upkeep_, counters_};
};

result<void> sealed_heartbeats::load_marks() {
  return tables_->visit_meta(seal_mark_prefix,
                             [&](std::string_view key, std::string_view value) -> result<bool> {
                               const auto shard = shard_of_key(seal_mark_prefix, key);
                               if (!shard) return shard.failure();
                               const auto mark = decode_seal_mark(value);
                               if (!mark) return mark.failure();
                               shards_.set_mark(*shard, *mark);
                               return true;
                             });
}

result<void> sealed_heartbeats::load_members() {
  return tables_->visit_meta(
      members_prefix, [&](std::string_view key, std::string_view value) -> result<bool> {
        const auto shard = shard_of_key(members_prefix, key);
        if (!shard) return shard.failure();
        auto members = decode_members(value);
        if (!members) return members.failure();
        const auto mark = shards_.mark_of(*shard);
        if (!mark) return corrupt("a shard's list of monitors, which has no seal mark,");
        for (const auto monitor : *members)
          memory_.add_stored(*shard, monitor, mark->open_hour);
        sealer_.set_members(*shard, *std::move(members));
        return true;
      });
}

void sealed_heartbeats::keep(timestamp now, std::shared_ptr<const retention_table> table) {
  upkeep_.now = now;
  upkeep_.table = std::move(table);
  memory_.set_retention(upkeep_.table);
  tables_->set_retention(upkeep_.table, now, first_open_day());
}

result<void> sealed_heartbeats::drop_journal(timestamp now,
                                             std::shared_ptr<const retention_table> table) {
  const std::lock_guard lock(upkeep_.mutex);
  keep(now, std::move(table));
  return log_.drop_obsolete(now);
}

result<uint64_t> sealed_heartbeats::expire(timestamp now,
                                           std::shared_ptr<const retention_table> table) {
  if (auto done = drop_journal(now, std::move(table)); !done) return done.failure();
  return tables_->drop_expired();
}

result<uint64_t> sealed_heartbeats::purge(timestamp now,
                                          std::shared_ptr<const retention_table> table) {
  {
    const std::lock_guard lock(upkeep_.mutex);
    keep(now, table);
  }
  for (const auto shard : shards_.shards()) {
    for (const auto monitor : memory_.monitors_of(shard)) {
      if (table->is_deleted(monitor)) memory_.forget(monitor);
    }
  }
  return tables_->drop_deleted(first_open_day());
}

result<uint64_t> sealed_heartbeats::compact(timestamp now,
                                            std::shared_ptr<const retention_table> table) {
  if (auto done = drop_journal(now, std::move(table)); !done) return done.failure();
  return tables_->compact_all();
}

heartbeat_database::statistics sealed_heartbeats::counters() const {
  const auto rows = tables_->counters();
  return {.entries = counters_.entries,
          .heartbeats = counters_.heartbeats,
          .bytes = counters_.bytes,
          .replayed = counters_.replayed,
          .duplicates = counters_.duplicates,
          .late = counters_.late,
          .damaged = counters_.damaged,
          .sealed_chunks = counters_.sealed_chunks,
          .sealed_heartbeats = counters_.sealed_heartbeats,
          .sealed_bytes = counters_.sealed_bytes,
          .refused = counters_.refused,
          .rows_expired = rows.rows_expired,
          .rows_cut = rows.rows_cut,
          .rows_deleted = rows.rows_deleted,
          .files_dropped = rows.files_dropped,
          .open_heartbeats = memory_.unsealed_heartbeats(),
          .memory_bytes = memory_.memory_bytes(),
          .journal_segments = tables_->segments().size(),
          .sealed_through_hour = sealer_.sealed_through()};
}

/// Until when every heartbeat is sealed, in Unix time; NaN before the first seal.
double seconds_sealed(const heartbeat_database::statistics& now) {
  if (now.sealed_through_hour == 0) return std::numeric_limits<double>::quiet_NaN();
  return 3600.0 * (now.sealed_through_hour + 1);
}

}  // namespace

result<std::unique_ptr<heartbeat_database>> open_heartbeat_database(
    const std::string& directory, const environment& env,
    std::shared_ptr<const retention_table> table, const heartbeat_database_options& options) {
  auto tables = heartbeat_tables::open(directory, env, options);
  if (!tables) return tables.failure();
  auto database =
      std::make_unique<sealed_heartbeats>(*std::move(tables), std::move(table), options);
  if (auto loaded = database->load(); !loaded) return loaded.failure();
  return std::unique_ptr<heartbeat_database>(std::move(database));
}

const figure_rows<heartbeat_database::statistics> heartbeat_database::statistics::figures = {
    {&statistics::entries, "statushive_journal_entries_total", "Journal entries written."},
    {&statistics::heartbeats, "statushive_journal_heartbeats_total", "Heartbeats written."},
    {&statistics::bytes, "statushive_journal_bytes_total", "Bytes of the journal entries written."},
    {&statistics::replayed, "statushive_journal_replayed_heartbeats_total",
     "Heartbeats read from the journal when the node started."},
    {&statistics::duplicates, "statushive_journal_duplicate_heartbeats_total",
     "Heartbeats for a time for which there was one already."},
    {&statistics::late, "statushive_journal_late_heartbeats_total",
     "Heartbeats that came after their hour was sealed."},
    {&statistics::journal_segments, "statushive_journal_segments",
     "Hours of the journal that are kept."},
    {&statistics::damaged, "statushive_heartbeats_damaged_total",
     "Journal entries, chunks and day roll-ups that were damaged when they were read, and were "
     "passed over."},
    {&statistics::open_heartbeats, "statushive_heartbeats_open",
     "Heartbeats in memory that are not sealed yet."},
    {&statistics::memory_bytes, "statushive_heartbeats_memory_bytes",
     "Memory of all monitors' open hours and latest heartbeats."},
    {seconds_sealed, "statushive_heartbeats_sealed_until_timestamp_seconds",
     "The moment until which all heartbeats are sealed, in Unix time; not there before the first "
     "seal, also of a shard that has just come."},
    {&statistics::sealed_chunks, "statushive_sealed_chunks_total", "Hours of monitors sealed."},
    {&statistics::sealed_heartbeats, "statushive_sealed_heartbeats_total", "Heartbeats sealed."},
    {&statistics::sealed_bytes, "statushive_sealed_bytes_total", "Bytes of what was sealed."},
    {&statistics::refused, "statushive_heartbeats_refused_total",
     "Heartbeats that could not be sealed: too many of an hour, or too late for their day."},
    {&statistics::rows_expired, "statushive_heartbeat_rows_dropped_total",
     "Sealed hours and day roll-ups that compactions dropped, by reason.", "reason", "expired"},
    {&statistics::rows_cut, "statushive_heartbeat_rows_dropped_total", "", "reason", "cut"},
    {&statistics::rows_deleted, "statushive_heartbeat_rows_dropped_total", "", "reason", "deleted"},
    {&statistics::files_dropped, "statushive_heartbeat_files_dropped_total",
     "Files of days that were dropped as a whole because they expired."},
};

}  // namespace statushive::storage
