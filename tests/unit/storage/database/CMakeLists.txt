statushive_tests(
  unit/storage/database
  SUITES control_database database_figures disk_space faulty_environment key_value log_records reopening
  LINK storage_heartbeat storage_log tests_support_key_values tests_support_storage RocksDB::rocksdb-shared)
