#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "cluster/exchange/exchange.hpp"
#include "cluster/replication/day_copier.hpp"
#include "cluster/replication/journal_replication.hpp"
#include "storage/heartbeat/heartbeat_database.hpp"
#include "storage/heartbeat/journal/journal_writer.hpp"

namespace statushive::cluster {

/// Keeps the heartbeats of this node's shards the same on all nodes that keep them: the shell of
/// journal_replication and day_copier, each with a thread of its own. Thread-safe.
///
/// Built before the journal writer, which writes through log(), and started behind it:
///
///   replicator r(self, *database, hub, time, with);
///   journal_writer writer(r.log(), space, settings, on_failure);
///   r.start(writer);
///   r.assign(all rows of the shard table), and again each row that changes
///   ...
///   r.stop();  // then the writer goes, then the replicator, then the database
class replicator {
 public:
  struct hooks {
    /// Proposes assign_shards with these rows, and calls `answered` on any thread once there is an
    /// answer, whatever it is. Must only hand over.
    std::function<void(std::vector<shard_assignment> changes, std::function<void()> answered)>
        propose;
    /// A thread failed: the node must end.
    std::function<void(const error&)> on_failure;
  };

  /// All outlive the object. Nothing else writes to the database yet.
  replicator(node_id self, storage::heartbeat_database& database, exchange& hub, const clock& time,
             hooks with);
  ~replicator();
  replicator(const replicator&) = delete;
  replicator& operator=(const replicator&) = delete;

  /// What the journal writer is to write through. Lives as long as the replicator.
  [[nodiscard]] storage::heartbeat_log& log();

  /// From now on it listens and sends. `writer` lives until stop().
  void start(storage::journal_writer& writer);
  /// Rows of the shard table as they are now; those that did not change may be among them.
  void assign(std::vector<shard> rows);
  /// journal_replication::recovery, after the rows assigned so far. Waits for the replicator's
  /// thread; nothing if that does not answer within a second.
  [[nodiscard]] std::optional<journal_replication::own_recovery> recovery();
  /// Ends both threads; nothing is sent or written any more. Idempotent.
  void stop();

  struct statistics {
    journal_replication::statistics journal;
    day_copier::statistics days;
  };
  /// As of the last quarter of a second.
  [[nodiscard]] statistics counters() const;
  /// journal_replication::durable, likewise.
  [[nodiscard]] std::optional<storage::journal_position> durable(shard_number shard) const;

 private:
  class shell;
  std::unique_ptr<shell> shell_;
};

}  // namespace statushive::cluster
