#include "storage/heartbeat/heartbeat_database.hpp"

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <fstream>
#include <thread>

#include <boost/test/unit_test.hpp>
#include <rocksdb/db.h>

#include "heartbeat_fixture.hpp"
#include "storage/encoding/crc32c.hpp"
#include "tests/support/storage/faulty_environment.hpp"
#include "tests/support/temporary_directory.hpp"
#include "tests/support/virtual_clock.hpp"

BOOST_AUTO_TEST_SUITE(heartbeat_database_test)

using namespace statushive;
using namespace statushive::storage;
using namespace statushive::tests;

namespace {

using durability = heartbeat_log::durability;

constexpr shard_number shard_3(3);
constexpr monitor_number monitor_1(1);
constexpr timestamp ever = timestamp::min();

/// The newest first.
std::vector<heartbeat> up_in_slots(uint32_t monitor, int64_t newest, int64_t oldest) {
  std::vector<heartbeat> beats;
  for (auto n = newest; n >= oldest; --n)
    beats.push_back(up_in_slot(monitor, n));
  return beats;
}

std::optional<std::vector<heartbeat>> recent(const heartbeat_database& database, uint32_t monitor,
                                             size_t limit = 50, bool include_no_data = true) {
  return database.history().recent(monitor_number(monitor), ever, limit, include_no_data);
}

heartbeat_summary summary(const heartbeat_database& database, uint32_t monitor, timestamp since,
                          timestamp now = slot_at(10'000)) {
  auto found = database.history().summary(monitor_number(monitor), now, since);
  BOOST_TEST_REQUIRE(found.has_value());
  return *std::move(found);
}

rollup window(const heartbeat_database& database, uint32_t monitor) {
  return summary(database, monitor, ever).window;
}

rollup rollup_of(const std::vector<heartbeat>& beats) {
  rollup counts;
  for (const auto& beat : beats)
    counts.add(beat);
  return counts;
}

void check_refused_opening(const std::string& directory, const environment& env, errc code,
                           std::string_view reason) {
  const auto opened = open_heartbeat_database(directory, env, keep_all());
  BOOST_TEST_REQUIRE(!opened.has_value());
  BOOST_TEST((opened.failure().code() == code), opened.failure().message());
  BOOST_TEST(opened.failure().reason() == reason);
}

/// A sound entry of a version that this build does not know.
std::string newer_entry() {
  auto entry = encode_journal_entry(std::vector{up_in_slot(1, 0)});
  constexpr size_t checksum_end = 5;
  entry[0] = 0x30;
  const auto checksum =
      crc32c(std::string_view(entry).substr(checksum_end), crc32c(entry.substr(0, 1)));
  for (size_t i = 0; i < 4; ++i)
    entry[1 + i] = static_cast<char>(checksum >> (8 * i));
  return entry;
}

/// Changes a segment of the journal behind the database's back. REQUIRES: it is closed.
template <class Change>
void change_journal(const std::string& directory, const environment& env, Change change,
                    const std::string& segment = "journal_1") {
  rocksdb::DBOptions options;
  options.env = env.get();
  std::vector<std::string> names;
  BOOST_REQUIRE(rocksdb::DB::ListColumnFamilies(options, directory, &names).ok());
  std::vector<rocksdb::ColumnFamilyDescriptor> wanted;
  for (const auto& name : names)
    wanted.emplace_back(name, rocksdb::ColumnFamilyOptions());
  std::vector<rocksdb::ColumnFamilyHandle*> families;
  rocksdb::DB* raw = nullptr;
  const auto opened = rocksdb::DB::Open(options, directory, wanted, &families, &raw);
  BOOST_REQUIRE_MESSAGE(opened.ok(), opened.ToString());
  const std::unique_ptr<rocksdb::DB> rows(raw);
  const auto journal = std::ranges::find(names, segment) - names.begin();
  const rocksdb::Status changed = change(*rows, families[static_cast<size_t>(journal)]);
  BOOST_REQUIRE_MESSAGE(changed.ok(), changed.ToString());
  for (auto* family : families)
    rows->DestroyColumnFamilyHandle(family).PermitUncheckedError();
}

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_new_database_knows_nothing, in_memory) {
  const auto database = open(directory, env);
  BOOST_TEST(database->log().last_seq(shard_3, epoch(1)) == 0u);
  BOOST_TEST(!database->history().last_slot(monitor_1).has_value());
  BOOST_TEST(!database->history().latest(monitor_1).has_value());
  BOOST_TEST(recent(*database, 1)->empty());
  BOOST_TEST(all_of(*database, 1).empty());
  const auto found = summary(*database, 1, slot_at(0));
  BOOST_TEST(!found.latest.has_value());
  BOOST_TEST(found.window == rollup());
  const auto counters = database->counters();
  BOOST_TEST(counters.open_heartbeats == 0u);
  BOOST_TEST(counters.memory_bytes == 0u);
  BOOST_TEST(counters.journal_segments == 1u);
  BOOST_TEST(counters.sealed_through_hour == 0u);
}

BOOST_FIXTURE_TEST_CASE(what_was_appended_is_visible_at_once, in_memory) {
  const auto database = open(directory, env);
  append(*database,
         {entry_of(3, 1, 1, {up_in_slot(1, 0), down_in_slot(2, 0)}),
          entry_of(3, 1, 2, {up_in_slot(1, 1)}), entry_of(4, 1, 1, {no_data_in_slot(9, 0)})});
  BOOST_TEST(database->log().last_seq(shard_3, epoch(1)) == 2u);
  BOOST_TEST(database->log().last_seq(shard_3, epoch(2)) == 0u);
  BOOST_TEST(*recent(*database, 1) == up_in_slots(1, 1, 0), boost::test_tools::per_element());
  BOOST_TEST((*database->history().last_slot(monitor_number(9)) == slot_at(0)));
  const auto found = summary(*database, 2, slot_at(0));
  BOOST_TEST(*found.latest == down_in_slot(2, 0));
  BOOST_TEST((found.window == rollup{.down = 1}));
  const auto counters = database->counters();
  BOOST_TEST(counters.entries == 3u);
  BOOST_TEST(counters.heartbeats == 4u);
  BOOST_TEST(counters.bytes > 3 * 14u);
  BOOST_TEST(counters.open_heartbeats == 4u);
  BOOST_TEST(counters.memory_bytes > 3 * 200u);
}

BOOST_FIXTURE_TEST_CASE(a_reopened_database_knows_the_same, in_memory) {
  {
    const auto database = open(directory, env);
    for (int64_t n = 0; n < 300; ++n)
      append_next(*database, {up_in_slot(1, n), down_in_slot(2, n)});
  }
  const auto database = open(directory, env);
  BOOST_TEST(database->counters().replayed == 600u);
  BOOST_TEST(database->counters().open_heartbeats == 600u);
  BOOST_TEST(database->log().last_seq(shard_3, epoch(1)) == 300u);
  BOOST_TEST(*recent(*database, 1, 100) == up_in_slots(1, 299, 200),
             boost::test_tools::per_element());
  BOOST_TEST(all_of(*database, 1) == up_in_slots(1, 299, 0), boost::test_tools::per_element());
  BOOST_TEST((summary(*database, 2, slot_at(0)).window == rollup{.down = 300}));
  append_next(*database, {up_in_slot(1, 300)});
  BOOST_TEST(database->log().last_seq(shard_3, epoch(1)) == 301u);
}

BOOST_FIXTURE_TEST_CASE(recent_heartbeats_are_without_no_data_unless_asked_for, in_memory) {
  const auto database = open(directory, env);
  for (int64_t n = 0; n < 100; ++n)
    append_next(*database, {n % 2 == 0 ? up_in_slot(1, n) : no_data_in_slot(1, n)});
  BOOST_TEST(recent(*database, 1, 10, true)->front() == no_data_in_slot(1, 99));
  const auto with_data = *recent(*database, 1, 10, false);
  BOOST_TEST_REQUIRE(with_data.size() == 10u);
  BOOST_TEST(with_data.back() == up_in_slot(1, 80));
  BOOST_TEST(recent(*database, 1, 1000, false)->size() == 50u);
  BOOST_TEST(recent(*database, 1, 0, true)->empty());
  BOOST_TEST(database->history()
                 .recent(monitor_1, slot_at(90) + std::chrono::milliseconds(1), 1000, true)
                 ->size() == 9u);
}

BOOST_FIXTURE_TEST_CASE(a_summary_covers_whole_hours, in_memory) {
  const auto database = open(directory, env);
  const timestamp hour = std::chrono::floor<std::chrono::hours>(slot_at(0)) + std::chrono::hours(1);
  for (const auto at :
       {hour - std::chrono::milliseconds(1), hour, hour + std::chrono::minutes(90)}) {
    auto beat = up_in_slot(1, 0);
    beat.slot = at;
    append_next(*database, {beat});
  }
  BOOST_TEST(summary(*database, 1, hour - std::chrono::milliseconds(1)).window.up == 3u);
  BOOST_TEST(summary(*database, 1, hour + std::chrono::minutes(59)).window.up == 2u);
  BOOST_TEST(summary(*database, 1, hour + std::chrono::hours(2)).window.up == 0u);
  BOOST_TEST(summary(*database, 1, ever).window.up == 3u);
}

BOOST_FIXTURE_TEST_CASE(the_last_attempt_of_a_slot_counts, in_memory) {
  for (const bool is_reopened : {false, true}) {
    auto database = open(directory + (is_reopened ? "2" : "1"), env);
    auto retried = up_in_slot(1, 0);
    retried.attempt = 2;
    append_next(*database, {down_in_slot(1, 0)});
    append_next(*database, {retried});
    if (is_reopened) {
      database.reset();
      database = open(directory + "2", env);
    }
    BOOST_TEST(window(*database, 1) == rollup_of({retried}));
    BOOST_TEST(all_of(*database, 1) == std::vector{retried}, boost::test_tools::per_element());
    BOOST_TEST(*recent(*database, 1) == std::vector{retried}, boost::test_tools::per_element());
    BOOST_TEST(database->counters().duplicates == 1u);
  }
}

BOOST_FIXTURE_TEST_CASE(the_higher_epoch_wins_whichever_comes_first, in_memory) {
  const auto database = open(directory, env);
  append_next(*database, {up_in_slot(1, 0), up_in_slot(1, 1)}, 1);
  append_next(*database, {down_in_slot(1, 1), down_in_slot(1, 2)}, 2);
  append_next(*database, {up_in_slot(1, 2), up_in_slot(1, 3)}, 1);
  const std::vector<heartbeat> expected{up_in_slot(1, 3), down_in_slot(1, 2), down_in_slot(1, 1),
                                        up_in_slot(1, 0)};
  BOOST_TEST(*recent(*database, 1) == expected, boost::test_tools::per_element());
  BOOST_TEST(all_of(*database, 1) == expected, boost::test_tools::per_element());
  BOOST_TEST(window(*database, 1) == rollup_of(expected));
}

BOOST_FIXTURE_TEST_CASE(what_a_clock_that_was_ahead_wrote_is_not_the_latest, in_memory) {
  virtual_clock wall;
  const auto database = open(directory, env, keep_all(), {.wall = &wall});
  std::vector<heartbeat> ahead;
  for (int64_t n = 0; n < 300; ++n)
    ahead.push_back(up_in_slot(1, 600 + n));
  append_next(*database, ahead);
  wall.step_wall(slot_at(900) - wall.now());
  const auto latest = [&] { return database->history().latest(monitor_1); };
  BOOST_TEST((latest() == ahead.back()));
  // It is put right.
  wall.step_wall(slot_at(3) - wall.now());
  BOOST_TEST(!latest().has_value());
  append_next(*database, {up_in_slot(1, 1), down_in_slot(1, 2)});
  BOOST_TEST((latest() == down_in_slot(1, 2)));
  const std::vector<heartbeat> shown{down_in_slot(1, 2), up_in_slot(1, 1)};
  BOOST_TEST(all_of(*database, 1) == shown, boost::test_tools::per_element());
  const auto from_memory = database->history().recent(monitor_1, timestamp(), 2, true);
  BOOST_TEST((!from_memory || *from_memory == shown));
}

BOOST_FIXTURE_TEST_CASE(the_latest_with_data_is_found_again_when_a_higher_epoch_spoils_it,
                        in_memory) {
  const auto database = open(directory, env);
  const auto latest = [&] { return database->history().latest(monitor_1); };
  append_next(*database, {up_in_slot(1, -100), up_in_slot(1, 0), down_in_slot(1, 1)});
  for (int64_t n = 2; n < 130; ++n)
    append_next(*database, {no_data_in_slot(1, n)});
  BOOST_TEST(*latest() == down_in_slot(1, 1));
  append_next(*database, {no_data_in_slot(1, 1)}, 2);
  BOOST_TEST(*latest() == up_in_slot(1, 0));
  append_next(*database, {down_in_slot(1, 5)}, 2);
  BOOST_TEST(*latest() == down_in_slot(1, 5));
  append_next(*database, {no_data_in_slot(1, 5), no_data_in_slot(1, 0), no_data_in_slot(1, -100)},
              2);
  BOOST_TEST(!latest().has_value());
}

BOOST_FIXTURE_TEST_CASE(an_entry_that_is_there_already_is_passed_over, in_memory) {
  const auto database = open(directory, env);
  const auto first = entry_of(3, 1, 1, {up_in_slot(1, 0)});
  append(*database, {first});
  append(*database, {first, entry_of(3, 1, 2, {up_in_slot(1, 1)})});
  BOOST_TEST(database->counters().entries == 2u);
  BOOST_TEST(recent(*database, 1)->size() == 2u);
}

BOOST_FIXTURE_TEST_CASE(misuse_is_refused_and_nothing_is_written, in_memory) {
  const auto database = open(directory, env);
  append_next(*database, {up_in_slot(1, 0)});
  const auto good = entry_of(4, 1, 1, {up_in_slot(2, 0)});
  auto unrecordable = up_in_slot(1, 1);
  unrecordable.start_delay = std::chrono::milliseconds(-1);
  for (const auto& bad :
       {entry_of(3, 1, 3, {up_in_slot(1, 1)}), entry_of(3, 1, 1, {up_in_slot(1, 1)}),
        entry_of(3, 1, 0, {up_in_slot(1, 1)}), entry_of(3, 2, 2, {up_in_slot(1, 1)}),
        entry_of(3, 1, 2, {}), entry_of(3, 1, 2, {unrecordable})}) {
    const auto done = database->log().append({good, bad}, durability::written);
    BOOST_TEST_REQUIRE(!done.has_value());
    BOOST_TEST((done.failure().code() == errc::internal));
    BOOST_TEST(done.failure().reason() == "journal_misuse");
  }
  BOOST_TEST(recent(*database, 2)->empty());
  BOOST_TEST(database->log().last_seq(shard_number(4), epoch(1)) == 0u);
  append(*database, {good});
}

BOOST_FIXTURE_TEST_CASE(so_many_epochs_of_a_shard_are_told_apart_and_older_ones_are_over,
                        in_memory) {
  constexpr auto last = static_cast<uint32_t>(shard_epochs_max) + 1;
  auto database = open(directory, env);
  for (uint32_t e = 2; e <= last; ++e)
    append_next(*database, {up_in_slot(1, e)}, e);
  const auto is_misuse = [&](uint32_t e, uint64_t seq) {
    const auto done = database->log().append({entry_of(3, e, seq, {up_in_slot(1, last + 9)})},
                                             durability::written);
    return !done && done.failure().reason() == "journal_misuse";
  };
  for (int round = 0; round < 2; ++round) {
    BOOST_TEST(is_misuse(1, 1));
    BOOST_TEST(database->log().last_seq(shard_3, epoch(2)) == 1u);
    database.reset();
    database = open(directory, env);
  }
  append_next(*database, {up_in_slot(1, last + 1)}, last + 1);
  BOOST_TEST(is_misuse(2, 2));
  append_next(*database, {up_in_slot(1, last + 2)}, 3);
  BOOST_TEST(all_of(*database, 1) == up_in_slots(1, last + 2, 2), boost::test_tools::per_element());
}

BOOST_FIXTURE_TEST_CASE(deleted_monitors_are_passed_over_at_replay, in_memory) {
  {
    const auto database = open(directory, env);
    append_next(*database, {up_in_slot(1, 0), up_in_slot(2, 0), up_in_slot(2, 1)});
  }
  const auto database = open(directory, env, retention_of(2, {2}));
  BOOST_TEST(database->counters().replayed == 1u);
  BOOST_TEST(recent(*database, 1)->size() == 1u);
  BOOST_TEST(recent(*database, 2)->empty());
  BOOST_TEST(all_of(*database, 2).empty());
}

BOOST_FIXTURE_TEST_CASE(a_forgotten_monitor_does_not_come_back, in_memory) {
  const auto database = open(directory, env);
  append_next(*database, {up_in_slot(1, 0), up_in_slot(2, 0)});
  const auto bytes = database->counters().memory_bytes;
  database->log().forget(monitor_1);
  append_next(*database, {up_in_slot(1, 1), up_in_slot(2, 1)});
  BOOST_TEST(!database->history().last_slot(monitor_1).has_value());
  BOOST_TEST(all_of(*database, 1).empty());
  BOOST_TEST(window(*database, 1) == rollup());
  BOOST_TEST(recent(*database, 2)->size() == 2u);
  BOOST_TEST(database->counters().open_heartbeats == 2u);
  BOOST_TEST(database->counters().memory_bytes < bytes);
  database->log().forget(monitor_number(2));
  BOOST_TEST(database->counters().memory_bytes == 0u);
}

BOOST_FIXTURE_TEST_CASE(readers_see_whole_prefixes_while_others_write_and_seal, in_memory) {
  const auto database = open(directory, env, keep_all(), {.journal_memtable_bytes = 64 << 10});
  std::atomic<bool> is_done{false};
  std::atomic<int> wrong{0};
  std::atomic<int> readings{0};
  std::atomic<int64_t> written{0};
  const auto now = slot_at(100'000);
  std::vector<std::thread> readers;
  for (int i = 0; i < 2; ++i) {
    readers.emplace_back([&] {
      const auto& history = database->history();
      while (!is_done || readings < 10) {
        const auto before = written.load();
        const auto found = history.newest(
            {.monitor = monitor_1, .now = now, .slots = {}, .include_no_data = true}, 100'000);
        const auto size = found ? static_cast<int64_t>(found->size()) : -1;
        if (size < before || *found != up_in_slots(1, size - 1, 0)) ++wrong;
        const auto at_least = written.load();
        const auto counted = history.summary(monitor_1, now, ever);
        if (!counted || counted->window.up < at_least) ++wrong;
        const auto days = history.days(monitor_1, now, day_of_hour(hour_of(slot_at(-2000))),
                                       day_of_hour(hour_of(slot_at(9000))));
        uint64_t up = 0;
        for (const auto& day : *days)
          up += day.up;
        if (up < static_cast<uint64_t>(at_least) || up > static_cast<uint64_t>(written.load()) + 1)
          ++wrong;
        ++readings;
      }
    });
  }
  for (int64_t n = 0; n < 1500; ++n) {
    append_next(*database, {up_in_slot(1, n), up_in_slot(2, n)});
    written = n + 1;
    if (n % 90 == 89) seal_before(*database, slot_at(n));
  }
  is_done = true;
  for (auto& reader : readers)
    reader.join();
  BOOST_TEST(wrong == 0);
  BOOST_TEST_MESSAGE(readings << " readings");
}

BOOST_FIXTURE_TEST_CASE(a_journal_with_a_gap_is_refused, in_memory) {
  for (const uint64_t missing : {1u, 2u}) {
    const auto path = directory + std::to_string(missing);
    {
      const auto database = open(path, env);
      for (int64_t n = 0; n < 4; ++n)
        append_next(*database, {up_in_slot(1, n)});
    }
    change_journal(path, env, [&](rocksdb::DB& rows, auto* entries) {
      return rows.Delete({}, entries, encode_journal_key({shard_3, epoch(1), missing}));
    });
    check_refused_opening(path, env, errc::corruption, "corrupt");
  }
}

BOOST_FIXTURE_TEST_CASE(a_gap_between_segments_is_refused, in_memory) {
  {
    const auto database = open(directory, env);
    append_next(*database, {up_in_slot(1, 0)});
    BOOST_TEST_REQUIRE(database->upkeep().rotate_journal(slot_at(1)).has_value());
    append_next(*database, {up_in_slot(1, 2)});
    append_next(*database, {up_in_slot(1, 3)});
    // Covers all of them.
    seal_before(*database, slot_at(0));
  }
  open(directory, env).reset();
  change_journal(
      directory, env,
      [&](rocksdb::DB& rows, auto* entries) {
        return rows.Delete({}, entries, encode_journal_key({shard_3, epoch(1), 2}));
      },
      "journal_2");
  check_refused_opening(directory, env, errc::corruption, "corrupt");
}

BOOST_FIXTURE_TEST_CASE(a_damaged_entry_is_passed_over_counted_and_kept, in_memory) {
  {
    const auto database = open(directory, env);
    for (int64_t n = 0; n < 4; ++n)
      append_next(*database, {up_in_slot(1, n)});
  }
  for (const uint64_t seq : {2u, 4u}) {
    change_journal(directory, env, [&](rocksdb::DB& rows, auto* entries) {
      return rows.Put({}, entries, encode_journal_key({shard_3, epoch(1), seq}), "damage");
    });
  }
  const std::vector<heartbeat> left{up_in_slot(1, 2), up_in_slot(1, 0)};
  for (int round = 0; round < 2; ++round) {
    const auto database = open(directory, env);
    BOOST_TEST(database->counters().damaged == 2u);
    BOOST_TEST(database->counters().replayed == 2u);
    BOOST_TEST(*recent(*database, 1) == left, boost::test_tools::per_element());
    BOOST_TEST(all_of(*database, 1) == left, boost::test_tools::per_element());
    BOOST_TEST(database->log().last_seq(shard_3, epoch(1)) == 4u);
  }
  const auto database = open(directory, env);
  append_next(*database, {up_in_slot(1, 4)});
  BOOST_TEST(database->log().last_seq(shard_3, epoch(1)) == 5u);
  BOOST_TEST(all_of(*database, 1).size() == 3u);
}

BOOST_FIXTURE_TEST_CASE(an_entry_of_a_newer_build_is_refused_by_its_position, in_memory) {
  {
    const auto database = open(directory, env);
    append_next(*database, {up_in_slot(1, 0)});
  }
  change_journal(directory, env, [&](rocksdb::DB& rows, auto* entries) {
    return rows.Put({}, entries, encode_journal_key({shard_3, epoch(1), 1}), newer_entry());
  });
  check_refused_opening(directory, env, errc::failed_precondition, "heartbeat_database_newer");
  const auto opened = open_heartbeat_database(directory, env, keep_all());
  BOOST_TEST(opened.failure().message().find("shard 3, epoch 1, seq 1") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_database_on_disk_is_used_by_one_process_and_survives_it) {
  const temporary_directory directory;
  const auto path = directory / "heartbeats";
  {
    const auto database = open(path, environment::disk());
    append_next(*database, {up_in_slot(1, 0)});
    check_refused_opening(path, environment::disk(), errc::failed_precondition,
                          "heartbeat_database_in_use");
  }
  BOOST_TEST(all_of(*open(path, environment::disk()), 1).size() == 1u);
}

BOOST_AUTO_TEST_CASE(nothing_written_is_lost_when_the_process_is_killed) {
  const temporary_directory directory;
  const auto database = open(directory / "heartbeats", environment::disk());
  for (int64_t n = 0; n < 200; ++n) {
    append_next(*database, {up_in_slot(1, n)});
    if (n % 60 != 0) continue;
    // The files as the kernel has them are what a killed process leaves.
    const auto copy = directory / ("killed-" + std::to_string(n));
    std::filesystem::copy(directory / "heartbeats", copy);
    BOOST_TEST(all_of(*open(copy, environment::disk()), 1) == up_in_slots(1, n, 0),
               boost::test_tools::per_element());
  }
}

BOOST_AUTO_TEST_CASE(damaged_files_are_refused_and_not_read_as_less) {
  const temporary_directory directory;
  const auto path = directory / "heartbeats";
  std::mt19937_64 random(7);
  {
    const auto database = open(path, environment::disk());
    for (int64_t n = 0; n < 500; ++n)
      append_next(*database, {random_heartbeat(random, 1, slot_at(n))});
  }
  // A replayed log is flushed to a table.
  open(path, environment::disk()).reset();
  size_t tables = 0;
  for (const auto& file : std::filesystem::directory_iterator(path)) {
    if (file.path().extension() != ".sst" || file.file_size() < 10'000) continue;
    ++tables;
    std::fstream bytes(file.path(), std::ios::in | std::ios::out | std::ios::binary);
    bytes.seekp(5'000);
    bytes.write("damage", 6);
  }
  BOOST_TEST_REQUIRE(tables > 0u);
  check_refused_opening(path, environment::disk(), errc::corruption, "storage_corrupt");
}

BOOST_AUTO_TEST_CASE(what_was_synced_survives_a_power_failure_and_what_follows_is_a_prefix) {
  std::mt19937_64 random(told_seed());
  for (uint64_t nth = 1; nth < 150; nth += 1 + below(random, 14)) {
    faulty_environment env;
    int64_t written = 0;
    int64_t synced = 0;
    {
      const auto database = open("/heartbeats", env.get());
      env.fail_at(nth, static_cast<failing_operation>(below(random, 3)));
      while (true) {
        const auto wanted = below(random, 4) == 0 ? durability::synced : durability::written;
        const auto seq = static_cast<uint64_t>(written) + 1;
        if (!database->log().append({entry_of(3, 1, seq, {up_in_slot(1, written)})}, wanted)) break;
        ++written;
        if (wanted == durability::synced) synced = written;
        if (below(random, 10) == 0) {
          if (!database->log().sync()) break;
          synced = written;
        }
      }
    }
    env.lose_power([&](uint64_t unsynced) { return below(random, unsynced + 1); });
    const auto database = open("/heartbeats", env.get());
    const auto kept = static_cast<int64_t>(database->log().last_seq(shard_3, epoch(1)));
    BOOST_TEST_CONTEXT("failed at operation " << nth) {
      // The write that failed may be there too.
      BOOST_TEST(kept >= synced);
      BOOST_TEST(kept <= written + 1);
      BOOST_TEST(all_of(*database, 1) == up_in_slots(1, kept - 1, 0),
                 boost::test_tools::per_element());
    }
    append_next(*database, {up_in_slot(1, kept)});
  }
}

BOOST_AUTO_TEST_SUITE_END()
