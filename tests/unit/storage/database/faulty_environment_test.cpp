#include "tests/support/storage/faulty_environment.hpp"

#include <map>
#include <memory>
#include <random>
#include <string>
#include <vector>

#include <boost/test/unit_test.hpp>
#include <rocksdb/convenience.h>
#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/table.h>

BOOST_AUTO_TEST_SUITE(faulty_environment_test)

using namespace statushive::tests;

namespace {

uint64_t nothing(uint64_t) {
  return 0;
}
uint64_t everything(uint64_t n) {
  return n;
}

/// Files in one directory, as a database uses them.
struct machine {
  machine() { BOOST_REQUIRE(files()->CreateDirIfMissing("/d").ok()); }

  rocksdb::Env* files() { return environment.get().get(); }
  std::unique_ptr<rocksdb::WritableFile> create(const std::string& path) {
    std::unique_ptr<rocksdb::WritableFile> file;
    const auto created = files()->NewWritableFile(path, &file, {});
    BOOST_REQUIRE_MESSAGE(created.ok(), created.ToString());
    return file;
  }
  void write_synced(const std::string& path, const std::string& content) {
    const auto file = create(path);
    BOOST_REQUIRE(file->Append(content).ok());
    BOOST_REQUIRE(file->Sync().ok());
  }
  void sync_directory() {
    std::unique_ptr<rocksdb::Directory> directory;
    BOOST_REQUIRE(files()->NewDirectory("/d", &directory).ok());
    BOOST_REQUIRE(directory->Fsync().ok());
  }
  std::string content(const std::string& path) {
    std::string bytes;
    if (!rocksdb::ReadFileToString(files(), path, &bytes).ok()) return "absent";
    return bytes;
  }

  faulty_environment environment;
};

}  // namespace

BOOST_FIXTURE_TEST_SUITE(files, machine)

BOOST_AUTO_TEST_CASE(a_power_loss_takes_unsynced_bytes_and_a_crash_of_the_process_does_not) {
  const auto file = create("/d/a");
  sync_directory();
  BOOST_REQUIRE(file->Append("synced").ok());
  BOOST_REQUIRE(file->Sync().ok());
  BOOST_REQUIRE(file->Append("!??").ok());
  environment.restart_process();
  BOOST_TEST(content("/d/a") == "synced!??");
  environment.lose_power([](uint64_t) { return 1; });
  BOOST_TEST(content("/d/a") == "synced!");
}

BOOST_AUTO_TEST_CASE(a_name_stays_only_with_a_sync_of_its_directory) {
  write_synced("/d/a", "a");
  environment.lose_power(nothing);
  BOOST_TEST(content("/d/a") == "absent");
  write_synced("/d/a", "a");
  sync_directory();
  environment.lose_power(nothing);
  BOOST_TEST(content("/d/a") == "a");
}

BOOST_AUTO_TEST_CASE(a_removed_or_overwritten_file_comes_back_until_its_directory_is_synced) {
  write_synced("/d/a", "a");
  sync_directory();
  BOOST_REQUIRE(files()->DeleteFile("/d/a").ok());
  environment.lose_power(nothing);
  BOOST_TEST(content("/d/a") == "a");
  write_synced("/d/a", "other");
  environment.lose_power(nothing);
  BOOST_TEST(content("/d/a") == "a");
  BOOST_REQUIRE(files()->DeleteFile("/d/a").ok());
  sync_directory();
  environment.lose_power(nothing);
  BOOST_TEST(content("/d/a") == "absent");
}

BOOST_AUTO_TEST_CASE(a_rename_is_undone_as_a_whole) {
  write_synced("/d/current", "old");
  write_synced("/d/next", "new");
  sync_directory();
  BOOST_REQUIRE(files()->RenameFile("/d/next", "/d/current").ok());
  BOOST_TEST(content("/d/current") == "new");
  environment.lose_power(nothing);
  BOOST_TEST(content("/d/current") == "old");
  BOOST_TEST(content("/d/next") == "new");
  BOOST_REQUIRE(files()->RenameFile("/d/next", "/d/current").ok());
  environment.lose_power(everything);
  BOOST_TEST(content("/d/current") == "new");
  BOOST_TEST(content("/d/next") == "absent");
}

BOOST_AUTO_TEST_CASE(the_first_changes_of_a_directory_survive_and_the_later_ones_do_not) {
  write_synced("/d/a", "a");
  BOOST_REQUIRE(files()->RenameFile("/d/a", "/d/b").ok());
  write_synced("/d/c", "c");
  environment.lose_power([](uint64_t n) { return n == 3 ? 2 : n; });
  BOOST_TEST(content("/d/a") == "absent");
  BOOST_TEST(content("/d/b") == "a");
  BOOST_TEST(content("/d/c") == "absent");
}

BOOST_AUTO_TEST_CASE(links_have_one_content_and_names_of_their_own) {
  const auto file = create("/d/a");
  BOOST_REQUIRE(file->Append("shared").ok());
  BOOST_REQUIRE(file->Sync().ok());
  BOOST_REQUIRE(files()->LinkFile("/d/a", "/d/b").ok());
  sync_directory();
  BOOST_REQUIRE(file->Append(" and more").ok());
  BOOST_TEST(content("/d/b") == "shared and more");
  environment.lose_power([](uint64_t) { return 4; });
  BOOST_TEST(content("/d/a") == "shared and");
  BOOST_TEST(content("/d/b") == "shared and");
  BOOST_REQUIRE(files()->DeleteFile("/d/a").ok());
  sync_directory();
  BOOST_TEST(content("/d/b") == "shared and");
  BOOST_TEST(!files()->LinkFile("/d/none", "/d/c").ok());
}

BOOST_AUTO_TEST_CASE(a_failing_operation_does_as_much_as_was_asked_for) {
  const auto file = create("/d/a");
  const auto before = environment.operations();
  environment.fail_at(2, failing_operation::half_done);
  BOOST_TEST(file->Append("12").ok());
  BOOST_TEST(!file->Append("3456").ok());
  BOOST_TEST(environment.operations() == before + 2);
  BOOST_TEST(environment.has_failed());
  BOOST_TEST(content("/d/a") == "1234");
  BOOST_TEST(!file->Append("5").ok());
  environment.restart_process();
  BOOST_TEST(!environment.has_failed());
  environment.fail_at(1, failing_operation::done, failing_span::once);
  BOOST_TEST(!file->Append("5").ok());
  BOOST_TEST(file->Append("6").ok());
  BOOST_TEST(environment.has_failed());
  environment.fail_at(1, failing_operation::not_done, failing_span::once);
  BOOST_TEST(!file->Append("7").ok());
  BOOST_TEST(content("/d/a") == "123456");
}

BOOST_AUTO_TEST_CASE(the_sync_of_a_closed_log_gives_no_error_and_what_follows_does) {
  const auto closed = create("/d/000001.log");
  const auto newest = create("/d/000002.log");
  sync_directory();
  BOOST_REQUIRE(closed->Append("synced").ok());
  BOOST_REQUIRE(newest->Append("lost").ok());
  environment.fail_at(1, failing_operation::not_done, failing_span::once);
  BOOST_TEST(closed->Sync().ok());
  BOOST_TEST(!environment.has_failed());
  BOOST_TEST(!newest->Sync().ok());
  BOOST_REQUIRE(closed->Append(" and lost").ok());
  environment.fail_at(1, failing_operation::not_done);
  BOOST_TEST(!newest->Sync().ok());
  BOOST_TEST(closed->Sync().ok());
  environment.lose_power(nothing);
  BOOST_TEST(content("/d/000001.log") == "synced");
  BOOST_TEST(content("/d/000002.log").empty());
}

BOOST_AUTO_TEST_SUITE_END()

namespace {

/// A database that does to its column families whatever storage/heartbeat does, and a note of what
/// must be in it.
class family_workload {
 public:
  explicit family_workload(uint64_t seed) : random_(seed) {}

  /// Works until something fails or it is done.
  void live(int steps) {
    if (!open()) return;
    check();
    for (int step = 0; step < steps && act(step); ++step) {
    }
    close();
  }
  void lose_power() {
    files.lose_power([this](uint64_t n) { return random_() % (n + 1); });
  }

  faulty_environment files;
  size_t checks = 0;

 private:
  using families = std::map<std::string, std::unique_ptr<rocksdb::ColumnFamilyHandle>>;

  static rocksdb::Options options_in(rocksdb::Env* env) {
    rocksdb::Options options;
    options.env = env;
    options.create_if_missing = true;
    options.fail_if_options_file_error = false;  // As both databases have it.
    options.write_buffer_size = 16 << 10;
    options.level0_file_num_compaction_trigger = 2;
    options.wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;
    options.track_and_verify_wals_in_manifest = true;
    return options;
  }

  bool open() {
    const auto options = options_in(files.get().get());
    std::vector<std::string> names;
    if (!rocksdb::DB::ListColumnFamilies(options, "/db", &names).ok()) names = {"default"};
    std::vector<rocksdb::ColumnFamilyDescriptor> wanted;
    for (const auto& name : names)
      wanted.emplace_back(name, options);
    std::vector<rocksdb::ColumnFamilyHandle*> handles;
    rocksdb::DB* raw = nullptr;
    const auto opened = rocksdb::DB::Open(options, "/db", wanted, &handles, &raw);
    BOOST_TEST_REQUIRE((opened.ok() || files.has_failed()), opened.ToString());
    if (!opened.ok()) return false;
    database_.reset(raw);
    for (size_t i = 0; i < names.size(); ++i)
      families_[names[i]].reset(handles[i]);
    return true;
  }
  void close() {
    families_.clear();
    database_.reset();
  }

  /// False when it failed; what it was about is then unknown, and no more asked for.
  bool act(int step) {
    const auto name = "segment_" + std::to_string(step / 6);
    bool is_done = true;
    switch (step % 6) {
      case 0: is_done = begin(name); break;
      case 1:
      case 2:
      case 3: is_done = put(step, name); break;
      case 4: is_done = settle(step); break;
      default: is_done = step < 12 || drop("segment_" + std::to_string(step / 6 - 2)); break;
    }
    return is_done;
  }
  bool begin(const std::string& name) {
    if (families_.contains(name)) return true;
    rocksdb::ColumnFamilyHandle* handle = nullptr;
    if (!database_->CreateColumnFamily(options_in(files.get().get()), name, &handle).ok()) {
      return false;
    }
    families_[name].reset(handle);
    return true;
  }
  bool put(int step, const std::string& name) {
    if (!families_.contains(name)) return true;
    rocksdb::WriteBatch batch;
    const auto key = std::to_string(1000 + step);
    std::string value(1 + random_() % 3000, static_cast<char>('a' + step % 26));
    batch.Put(families_[name].get(), key, value).PermitUncheckedError();
    batch.Put(families_["default"].get(), key, value).PermitUncheckedError();
    rocksdb::WriteOptions synced;
    synced.sync = step % 3 != 0;
    if (!database_->Write(synced, &batch).ok()) return false;
    unsynced_.emplace_back(name, key, value);
    if (synced.sync) note_synced();
    return true;
  }
  bool settle(int step) {
    auto* family = families_["default"].get();
    if (!database_->Flush({}, family).ok()) return false;
    note_synced();
    if (!database_->CompactRange({}, family, nullptr, nullptr).ok()) return false;
    const auto expired = std::to_string(1000 + step - 18);
    const rocksdb::Slice from("0");
    const rocksdb::Slice to(expired);
    const rocksdb::RangePtr range(&from, &to);
    if (step >= 18) erased_before_ = expired;
    return step < 18 ||
           rocksdb::DeleteFilesInRanges(database_.get(), family, &range, 1, false).ok();
  }
  bool drop(const std::string& name) {
    if (!families_.contains(name)) return true;
    // A drop that failed may have happened all the same.
    std::erase_if(synced_, [&](const auto& row) { return row.first.first == name; });
    std::erase_if(unsynced_, [&](const auto& row) { return std::get<0>(row) == name; });
    if (!database_->DropColumnFamily(families_[name].get()).ok()) return false;
    families_.erase(name);
    return true;
  }
  void note_synced() {
    for (const auto& [name, key, value] : unsynced_) {
      synced_[{name, key}] = value;
      synced_[{"default", key}] = value;
    }
    unsynced_.clear();
  }

  void check() {
    unsynced_.clear();
    for (const auto& [place, value] : synced_) {
      const auto& [name, key] = place;
      if (name == "default" && key < erased_before_) continue;
      BOOST_TEST_CONTEXT("family " << name << ", key " << key) {
        BOOST_TEST_REQUIRE(families_.contains(name));
        std::string found;
        const auto got = database_->Get({}, families_[name].get(), key, &found);
        BOOST_TEST_REQUIRE(got.ok(), got.ToString());
        BOOST_TEST_REQUIRE(found == value);
      }
      ++checks;
    }
  }

  std::mt19937_64 random_;
  std::unique_ptr<rocksdb::DB> database_;
  families families_;
  std::map<std::pair<std::string, std::string>, std::string> synced_;
  std::vector<std::tuple<std::string, std::string, std::string>> unsynced_;
  std::string erased_before_;
};

}  // namespace

BOOST_AUTO_TEST_CASE(rocksdb_keeps_what_it_synced_in_column_families_that_come_and_go) {
  size_t crashes = 0;
  size_t checks = 0;
  bool has_more = true;
  for (uint64_t operation = 1; has_more; operation += 7) {
    BOOST_TEST_CONTEXT("crash at operation " << operation) {
      family_workload workload(operation);
      workload.files.fail_at(operation, static_cast<failing_operation>(operation % 3));
      workload.live(60);
      has_more = workload.files.has_failed();
      crashes += has_more ? 1 : 0;
      workload.lose_power();
      workload.files.fail_at(1 + operation % 40, failing_operation::half_done);
      workload.live(0);
      workload.lose_power();
      workload.live(0);
      checks += workload.checks;
    }
  }
  BOOST_TEST(crashes > 50u);
  BOOST_TEST(checks > 500u);
}

BOOST_AUTO_TEST_SUITE_END()
