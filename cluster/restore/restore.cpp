#include "cluster/restore/restore.hpp"

#include <optional>
#include <vector>

#include "cluster/identity/cluster_key.hpp"
#include "cluster/restore/heartbeat_restorer.hpp"
#include "cluster/restore/state_restorer.hpp"
#include "proto/model/command.hpp"
#include "storage/backup/archive_chain.hpp"
#include "storage/backup/archive_scan.hpp"

namespace statushive::cluster {
namespace {

using storage::archive_unit_key;

error about(const std::string& path, const error& why) {
  return error(why.code(), why.reason(), path + ": " + why.message()).hinting(why.hint());
}

/// That this build reads what the archive holds.
result<void> check_formats(const storage::archive_head& head) {
  const bool is_known = head.feature_level <= feature_level &&
                        head.heartbeat_format <= storage::heartbeat_tables::format_version;
  if (is_known) return {};
  return error(errc::failed_precondition, "archive_newer",
               "the archive was made by version " + head.build +
                   ", whose data this build cannot read")
      .hinting("use the statushivectl of that version, or a newer one");
}

/// The bytes of a file that should be a key; a few more of one that is something else.
result<std::string> read_key_file(const std::string& path) {
  auto file = storage::file_source::open(path);
  if (!file) return file.failure();
  std::string bytes(64, '\0');
  const auto got = (*file)->read(bytes);
  if (!got) return got.failure();
  bytes.resize(*got);
  return bytes;
}

/// The key's bytes, if it is that of the archive's cluster.
result<std::string> matching_key(const std::string& path, const storage::archive_head& head) {
  auto bytes = read_key_file(path);
  if (!bytes) return bytes.failure();
  const auto key = cluster_key::from_bytes(*bytes);
  if (!key) return about(path, key.failure());
  for (const auto& sealed : head.sealed_keys) {
    if (key->open(sealed)) return bytes;
  }
  return error(errc::failed_precondition, "wrong_cluster_key",
               path + " is not the key of the cluster " + head.cluster.str() +
                   ", which was backed up: it opens none of its secrets")
      .hinting("the file cluster.key in the data directory of any node of that cluster");
}

/// Puts what one archive of a chain contributes where it belongs.
class restoring_visitor final : public storage::archive_visitor {
 public:
  restoring_visitor(const storage::archive_link& link, heartbeat_restorer& heartbeats,
                    restored_node& made)
      : link_(link), heartbeats_(heartbeats), made_(made) {}
  /// All that is no unit comes from this archive, too.
  void take_state(state_restorer& into) { state_ = &into; }

  result<void> on_head(const storage::archive_head&) override { return {}; }

  result<void> on_meta(std::string_view key, std::string_view value) override {
    return state_ != nullptr ? heartbeats_.put_meta(key, value) : result<void>();
  }

  result<void> on_journal(std::string_view key, std::string_view value) override {
    if (state_ == nullptr) return {};
    ++made_.journal_entries;
    return heartbeats_.put_entry(key, value);
  }

  result<void> on_chunk(storage::history_class kept, const storage::chunk_place& place,
                        std::string_view bytes) override {
    if (!link_.taken.contains(archive_unit_key::chunks(kept, place.day))) return {};
    ++made_.chunks;
    return heartbeats_.put_chunk(kept, place, bytes);
  }

  result<void> on_day(monitor_number monitor, uint32_t day, std::string_view bytes) override {
    if (!link_.taken.contains({archive_unit_key::table::roll_ups, day})) return {};
    ++made_.days;
    return heartbeats_.put_day(monitor, day, bytes);
  }

  result<void> on_state(std::string_view key, std::string_view value) override {
    if (state_ == nullptr) return {};
    ++made_.state_rows;
    return state_->put(key, value);
  }

  result<void> on_tail(const storage::archive_tail& tail) override {
    if (tail == link_.outline.tail) return {};
    return error(errc::aborted, "archive_changed", "the file was written while it was read");
  }

 private:
  const storage::archive_link& link_;
  heartbeat_restorer& heartbeats_;
  restored_node& made_;
  state_restorer* state_ = nullptr;
};

result<void> read_archive(const storage::archive_link& link, restoring_visitor& into) {
  auto file = storage::file_source::open(link.path);
  if (!file) return file.failure();
  if (auto scanned = storage::scan_archive(**file, into); !scanned) {
    return about(link.path, scanned.failure());
  }
  return {};
}

}  // namespace

result<restored_node> restore(const restore_options& options, const storage::environment& env,
                              timestamp now, random_source& random) {
  const auto chain = storage::resolve_archive_chain(options.archive, options.bases);
  if (!chain) return chain.failure();
  const auto& head = chain->front().outline.head;
  if (auto known = check_formats(head); !known) return known.failure();
  const auto key = matching_key(options.key_file, head);
  if (!key) return key.failure();

  const auto directory = data_directory::begin_restore(options.data_dir, now, random);
  if (!directory) return directory.failure();
  const auto old_key = cluster_key::from_bytes(*key);
  const auto new_key =
      cluster_key::from_bytes(options.wants_new_key ? random_bytes(key->size(), random) : *key);
  const resealing keys{*old_key, *new_key, random};
  auto kept = (*directory)->write_secret_file(data_directory::cluster_key_file, new_key->bytes());
  if (!kept) return kept.failure();
  restored_node made;
  made.identity = (*directory)->identity();
  made.state_index = head.state_index;
  made.made_at = head.made_at;
  {
    const auto heartbeats = heartbeat_restorer::open((*directory)->heartbeats_path(), env);
    if (!heartbeats) return heartbeats.failure();
    const auto state = state_restorer::open(**directory, env);
    if (!state) return state.failure();
    if (options.wants_new_key) (*state)->reseal_by(keys);
    for (const auto& link : *chain) {
      // Which the newest archive alone has: the ones before may be of long ago.
      const bool is_newest = &link == &chain->front();
      if (!is_newest && link.taken.empty()) continue;
      restoring_visitor into(link, **heartbeats, made);
      if (is_newest) into.take_state(**state);
      if (auto read = read_archive(link, into); !read) return read.failure();
    }
    if (auto finished = (*heartbeats)->finish(); !finished) return finished.failure();
    const auto next_number = (*heartbeats)->next_monitor_number();
    if (auto finished = (*state)->finish(head, next_number); !finished) return finished.failure();
  }
  if (auto finished = (*directory)->finish_restore(); !finished) return finished.failure();
  return made;
}

}  // namespace statushive::cluster
