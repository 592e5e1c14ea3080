#pragma once

// Private to cluster/restore.

#include <memory>
#include <string>
#include <string_view>

#include "cluster/identity/data_directory.hpp"
#include "cluster/restore/resealing.hpp"
#include "storage/backup/archive_records.hpp"
#include "storage/database/environment.hpp"
#include "storage/log/consensus_log.hpp"

namespace statushive::cluster {

/// Writes an archive's state into a new control database, as that of a cluster of one node. Used by
/// one thread.
class state_restorer {
 public:
  /// Errors: as open_control_database.
  [[nodiscard]] static result<std::unique_ptr<state_restorer>> open(
      const data_directory& directory, const storage::environment& env);

  /// For the rows that follow. It outlives the object.
  void reseal_by(const resealing& keys) { resealing_ = &keys; }
  /// A row without its generation. Errors: corruption for one that no node could work with,
  /// unavailable `storage_failed`.
  [[nodiscard]] result<void> put(std::string_view key, std::string_view value);
  /// Ends the state, and begins the log behind it; synced on return. No new monitor gets a number
  /// below `next_number`: the heartbeats may be of a later moment than the state, and those of
  /// monitors that it does not know would be the new one's.
  [[nodiscard]] result<void> finish(const storage::archive_head& head, monitor_number next_number);

 private:
  state_restorer(const node_identity& self, std::unique_ptr<storage::consensus_log> log)
      : self_(self), log_(std::move(log)) {}
  /// What the row is in the new cluster.
  [[nodiscard]] result<std::string> adopted(std::string_view key, std::string_view value) const;
  void put_row(std::string_view key, std::string_view value);
  [[nodiscard]] result<void> write();

  const node_identity self_;
  std::unique_ptr<storage::consensus_log> log_;
  const resealing* resealing_ = nullptr;
  storage::write_batch batch_;
  size_t batch_bytes_ = 0;
  monitor_number next_number_{0};  ///< Of the archive's state.
};

}  // namespace statushive::cluster
