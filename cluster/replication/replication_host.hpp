#pragma once

#include <vector>

#include "proto/model/shard.hpp"
#include "storage/encoding/journal_codec.hpp"

namespace statushive::cluster {

/// What replication does to the node around it; tests have their own. Called by journal_replication
/// on its thread, which must not be called back within a call; never blocks.
class replication_host {
 public:
  virtual ~replication_host() = default;

  /// Another node's entry, for the journal here under its own number, or under the next one if its
  /// seq is 0. What became of it comes by journal_replication::settled, in the order of these calls
  /// for each shard. False when there is no room.
  [[nodiscard]] virtual bool write(storage::journal_entry entry) = 0;
  /// Changes of in-sync sets, for the replicated state; journal_replication::proposed says that
  /// there is an answer.
  virtual void propose(std::vector<shard_assignment> changes) = 0;
  /// Has the days of a shard copied from another node; journal_replication::copied says how it
  /// ended. One call for a shard at a time.
  virtual void copy_days(shard_number shard, node_id from) = 0;
};

}  // namespace statushive::cluster
