#include "storage/heartbeat/tables/table_options.hpp"

#include <algorithm>

#include <rocksdb/cache.h>
#include <rocksdb/env.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/rate_limiter.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/sst_partitioner.h>
#include <rocksdb/table.h>

#include "proto/vocabulary/open_files.hpp"

namespace statushive::storage {
namespace {

constexpr int64_t background_bytes_per_second = 64 << 20;
constexpr int64_t recovery_bytes_per_second = int64_t{4} << 30;
/// Of all writers, when files of level 0 are many: the journal of the largest fleet is far below,
/// and whoever copies days from another node is held up. RocksDB would take it from the limiter.
constexpr uint64_t slow_write_bytes_per_second = 16 << 20;
/// Of settled days there is about one file a day and class.
constexpr size_t tables_open_max = 1024;
constexpr double filter_bits_per_key = 10;

/// Flushes of one day, which settle_day merges once. More of them than this are merged before, so
/// that readers do not have to look into ever more files.
constexpr int day_flushes_max = 32;
constexpr int flushes_slowdown = 48;
constexpr int flushes_stop = 64;

constexpr uint64_t chunk_file_bytes = 64 << 20;
/// Level 0 of chunks is bounded by its number of files.
constexpr uint64_t level_zero_bytes_max = 64ull << 30;

rocksdb::BlockBasedTableOptions table_options(const std::shared_ptr<rocksdb::Cache>& cache,
                                              size_t block_bytes) {
  rocksdb::BlockBasedTableOptions table;
  table.block_cache = cache;
  table.block_size = block_bytes;
  table.format_version = 5;
  table.checksum = rocksdb::kXXH3;
  table.cache_index_and_filter_blocks = true;
  table.cache_index_and_filter_blocks_with_high_priority = true;
  table.pin_l0_filter_and_index_blocks_in_cache = true;
  return table;
}

void filter_prefixes(rocksdb::BlockBasedTableOptions& table) {
  table.filter_policy.reset(rocksdb::NewRibbonFilterPolicy(filter_bits_per_key));
  table.whole_key_filtering = false;
  table.optimize_filters_for_memory = true;
}

rocksdb::ColumnFamilyOptions with_table(const rocksdb::BlockBasedTableOptions& table) {
  rocksdb::ColumnFamilyOptions family;
  family.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  // Their defaults rewrite every file each 30 days.
  family.ttl = 0;
  family.periodic_compaction_seconds = 0;
  family.memtable_protection_bytes_per_key = protection_bytes;
  return family;
}

/// What is flushed is merged soon, and is compressed well then.
void compress(rocksdb::ColumnFamilyOptions& family) {
  family.compression = rocksdb::kZSTD;
  family.compression_opts.level = 1;
  family.bottommost_compression = rocksdb::kZSTD;
  family.bottommost_compression_opts.enabled = true;
  family.bottommost_compression_opts.level = 3;
}

}  // namespace

rocksdb::DBOptions database_options(const environment& env,
                                    const heartbeat_database_options& options) {
  rocksdb::DBOptions db;
  db.env = env.get();
  db.create_if_missing = true;
  db.max_background_jobs = 2;
  db.max_subcompactions = 1;
  db.max_file_opening_threads = 2;
  db.max_open_files = static_cast<int>(std::min(tables_open_max, open_files_max() / 8));
  db.max_total_wal_size = options.write_ahead_log_bytes_max;
  db.bytes_per_sync = 1 << 20;
  db.wal_bytes_per_sync = 512 << 10;
  // A torn tail costs the tail, and a hole shows in the sequence numbers.
  db.wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;
  // RocksDB 7.8 must not track its logs in the manifest: a synced write that meets a flush while a
  // new manifest begins records a log that is deleted by then, and the database does not open any
  // more (facebook/rocksdb#10892, mended in 7.10). Opened without it, such a one is whole again.
  db.track_and_verify_wals_in_manifest = false;
  db.paranoid_checks = true;
  // Nothing reads the options file. Since RocksDB 8.8 (its HISTORY.md), failing to write it would
  // fail the creation of a column family that exists all the same.
  db.fail_if_options_file_error = false;
  // Else a killed process loses what sits in RocksDB's own buffer.
  db.manual_wal_flush = false;
  // Flushes must not starve the fsyncs of commits, which are on the same disk; but nobody commits
  // while the journal is recovered. RocksDB's environment in memory aborts with a limiter.
  if (env.get() == rocksdb::Env::Default()) {
    db.rate_limiter.reset(rocksdb::NewGenericRateLimiter(recovery_bytes_per_second));
  }
  db.delayed_write_rate = slow_write_bytes_per_second;
  db.info_log_level = rocksdb::InfoLogLevel::WARN_LEVEL;
  db.max_log_file_size = 4 << 20;
  db.keep_log_file_num = 4;
  db.stats_dump_period_sec = 0;
  db.stats_persist_period_sec = 0;
  return db;
}

family_options::family_options(const heartbeat_database_options& options,
                               std::shared_ptr<retention_state> state)
    : options_(options),
      state_(std::move(state)),
      cache_(rocksdb::NewLRUCache(options.block_cache_bytes)) {}

rocksdb::ColumnFamilyOptions family_options::meta() const {
  auto family = with_table(table_options(cache_, 4 << 10));
  family.write_buffer_size = 1 << 20;
  family.compression = rocksdb::kNoCompression;
  return family;
}

rocksdb::ColumnFamilyOptions family_options::journal() const {
  auto family = with_table(table_options(cache_, 16 << 10));
  family.write_buffer_size = options_.journal_memtable_bytes;
  family.compression = rocksdb::kNoCompression;
  // A shard's entries come in the order of their keys: each is put behind the last one, without a
  // search through those of all shards.
  family.memtable_insert_with_hint_prefix_extractor.reset(
      rocksdb::NewFixedPrefixTransform(journal_shard_bytes));
  return family;
}

rocksdb::ColumnFamilyOptions family_options::chunks(history_class kept) const {
  auto table = table_options(cache_, 16 << 10);
  filter_prefixes(table);
  auto family = with_table(table);
  family.write_buffer_size = options_.chunk_memtable_bytes;
  compress(family);
  family.prefix_extractor.reset(rocksdb::NewFixedPrefixTransform(chunk_prefix_bytes));
  family.sst_partitioner_factory = rocksdb::NewSstPartitionerFixedPrefixFactory(day_bytes);
  family.compaction_filter_factory = make_chunk_filter_factory(kept, state_);
  // Level 0 is the open day, level 1 the settled ones: more levels would write each day again
  // without joining it with anything.
  family.num_levels = 2;
  family.level_compaction_dynamic_level_bytes = false;
  family.max_bytes_for_level_base = level_zero_bytes_max;
  family.target_file_size_base = chunk_file_bytes;
  family.level0_file_num_compaction_trigger = day_flushes_max;
  family.level0_slowdown_writes_trigger = flushes_slowdown;
  family.level0_stop_writes_trigger = flushes_stop;
  return family;
}

rocksdb::ColumnFamilyOptions family_options::days() const {
  auto table = table_options(cache_, 4 << 10);
  filter_prefixes(table);
  auto family = with_table(table);
  family.write_buffer_size = options_.chunk_memtable_bytes;
  compress(family);
  family.prefix_extractor.reset(rocksdb::NewFixedPrefixTransform(monitor_bytes));
  family.compaction_filter_factory = make_day_filter_factory(state_);
  family.level_compaction_dynamic_level_bytes = true;
  return family;
}

void limit_background_writes(rocksdb::DB& db) {
  const auto limiter = db.GetDBOptions().rate_limiter;
  if (limiter) limiter->SetBytesPerSecond(background_bytes_per_second);
}

}  // namespace statushive::storage
