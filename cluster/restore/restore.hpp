#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cluster/identity/data_directory.hpp"
#include "proto/model/shard.hpp"
#include "storage/database/environment.hpp"

namespace statushive::cluster {

struct restore_options {
  std::string archive;
  std::vector<std::string> bases;  ///< Of an incremental archive, in any order.
  std::string data_dir;            ///< Missing or empty.
  std::string key_file;            ///< The cluster.key of the cluster that was backed up.
  bool wants_new_key = false;      ///< For the new cluster, in place of that one.
};

/// What is in the new directory.
struct restored_node {
  node_identity identity;
  uint64_t state_index = 0;
  timestamp made_at;  ///< The archive.
  uint64_t state_rows = 0;
  uint64_t journal_entries = 0;
  uint64_t chunks = 0;
  uint64_t days = 0;
};

/// Makes the data directory of a new cluster of one node from an archive and those that it builds
/// on: all of its state but members and shards, which are this node's, each under a new epoch, and
/// all of its heartbeats. The node's log goes on where the archive's state was. Reads the archives
/// once, and checks all that scan_archive checks before the directory counts as whole: until then
/// no node starts there.
///
/// Errors: those of resolve_archive_chain and scan_archive; invalid_argument `invalid_cluster_key`,
/// failed_precondition `wrong_cluster_key` when the key opens nothing of the archive, and
/// `archive_newer`; aborted `archive_changed`; not_found `no_such_file`; those of data_directory;
/// corruption for a state that no node could work with; unavailable `storage_failed`. What was
/// written before an error is to be removed by hand.
[[nodiscard]] result<restored_node> restore(const restore_options& options,
                                            const storage::environment& env, timestamp now,
                                            random_source& random);

}  // namespace statushive::cluster
