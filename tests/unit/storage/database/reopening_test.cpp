#include <thread>

#include <boost/test/unit_test.hpp>
#include <rocksdb/convenience.h>
#include <rocksdb/db.h>
#include <rocksdb/utilities/options_util.h>

#include "storage/heartbeat/heartbeat_database.hpp"
#include "storage/log/consensus_log.hpp"
#include "tests/support/temporary_directory.hpp"

BOOST_AUTO_TEST_SUITE(reopening_test)

namespace {

using namespace statushive;

/// Provokes facebook/rocksdb#10892 in a database with the options that the one in `model` was
/// given.
void expect_to_open_again(const std::string& model) {
  rocksdb::Options options;
  std::vector<rocksdb::ColumnFamilyDescriptor> families;
  BOOST_TEST_REQUIRE(rocksdb::LoadLatestOptions({}, model, &options, &families).ToString() == "OK");
  options.create_if_missing = true;
  options.max_manifest_file_size = 1;  // Each flush begins a new manifest.
  for (int round = 0; round < 40; ++round) {
    rocksdb::DB* opened = nullptr;
    BOOST_TEST_REQUIRE(rocksdb::DB::Open(options, model + "-twin", &opened).ToString() == "OK");
    const std::unique_ptr<rocksdb::DB> database(opened);
    const std::jthread writer([&](const std::stop_token& end) {
      rocksdb::WriteOptions synced;
      synced.sync = true;
      while (!end.stop_requested() && database->Put(synced, "often", "1").ok()) {
      }
    });
    BOOST_TEST(database->Put({}, "once", "1").ok());
    BOOST_TEST(database->Flush({}).ok());
  }
}

}  // namespace

BOOST_AUTO_TEST_CASE(both_databases_open_again_after_a_synced_write_has_met_a_flush) {
  const tests::temporary_directory directory;
  const auto disk = storage::environment::disk();
  BOOST_REQUIRE(storage::open_control_database(directory / "control", disk).has_value());
  expect_to_open_again(directory / "control");
  const auto kept = std::make_shared<storage::retention_table>(monitor_number(1));
  BOOST_REQUIRE(storage::open_heartbeat_database(directory / "heartbeats", disk, kept).has_value());
  expect_to_open_again(directory / "heartbeats");
}

BOOST_AUTO_TEST_SUITE_END()
