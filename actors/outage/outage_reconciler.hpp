#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <unordered_map>
#include <vector>

#include "actors/outage/outage_finder.hpp"
#include "cluster/control/control_plane.hpp"
#include "cluster/placement/owner_lease.hpp"
#include "proto/vocabulary/figures.hpp"
#include "proto/vocabulary/random.hpp"
#include "storage/encoding/journal_codec.hpp"
#include "storage/heartbeat/heartbeat_history.hpp"
#include "storage/heartbeat/shard_copies.hpp"

namespace statushive::actors {

/// Compares the heartbeats of this node's monitors with their committed history, and proposes the
/// outages that it lacks. It looks at a monitor whose checks begin or stop failing, and at a whole
/// shard when the node gets it or a former owner's heartbeats arrive. It stores nothing, so a
/// restart or a new owner finds the same. turn() reads the disk and belongs to one thread; note()
/// and show() are thread-safe.
class outage_reconciler {
 public:
  /// How far back the heartbeats of a whole shard are searched.
  static constexpr std::chrono::hours horizon{24};
  /// Leaves an ordinary transition time to commit, and a former owner's heartbeats time to arrive.
  static constexpr std::chrono::seconds settling_time{3};
  static constexpr size_t proposals_max = 64;  ///< Unanswered at a time.

  /// All outlive the object.
  struct parts {
    node_id self;
    cluster::control_plane& control;
    const storage::heartbeat_history& heartbeats;
    /// As shard_copies::tails.
    std::function<storage::epoch_tails(shard_number)> tails;
    /// Hands an entry to the journal. One that is lost on the way is made again later.
    std::function<void(storage::journal_entry)> write;
    const cluster::owner_lease* lease = nullptr;  ///< Null on a node without others.
    const clock& time;
    random_source& random;
  };
  explicit outage_reconciler(parts with) : parts_(std::move(with)) {}

  /// The monitor's heartbeat of this slot, which may not be written yet, gives other evidence than
  /// the one before. At most one note per monitor is kept.
  void note(const monitor_id& id, timestamp slot);

  /// Does a bounded piece of work, and returns how long to wait for the next. It does nothing
  /// without the lease or below reliable_alerts_level. What fails is counted and tried again.
  [[nodiscard]] std::chrono::milliseconds turn();

  void show(figure_list& out) const;

 private:
  /// A monitor whose heartbeats may hold something that is not settled.
  struct watch {
    timestamp from;
    std::optional<timestamp> awaited_slot;  ///< The latest that was noted.
    steady_time due;
    std::chrono::seconds pause = settling_time;  ///< Before the next look; it doubles.
  };
  struct owned_shard {
    statushive::epoch epoch;
    storage::epoch_tails earlier_tails;
    std::optional<steady_time> search_at;
    steady_time search_by;  ///< Even if heartbeats are still arriving then.
  };
  /// Shared with the answers to proposals, which may come after the object is gone.
  struct tally {
    std::atomic<uint64_t> watched{0};
    std::atomic<uint64_t> unanswered{0};
    std::atomic<uint64_t> committed{0};
    std::atomic<uint64_t> failed{0};
    std::atomic<uint64_t> counted_failures{0};
    std::atomic<uint64_t> read_failures{0};
    static const figure_rows<tally> figures;
  };
  using watches = std::unordered_map<monitor_id, watch>;

  static void add_watch(watches& to, const monitor_id& id, const watch& more);
  [[nodiscard]] result<void> plan(steady_time now);
  [[nodiscard]] result<void> follow_shards(const storage::table_reader& state, steady_time now);
  [[nodiscard]] result<void> watch_whole_shards(const storage::table_reader& state,
                                                steady_time now);
  void look_at(const monitor_id& id, steady_time now);
  /// Returns the slot from which the monitor needs another look, if it does.
  [[nodiscard]] result<std::optional<timestamp>> examine(const monitor_id& id, const watch& wanted);
  /// Returns whether nothing more is to be done for the outage.
  [[nodiscard]] bool settle(const monitor_id& id, const storage::journal_position& place,
                            const storage::recorded_past& past, const found_outage& outage);
  void propose(record_late_outage body);
  void count_kept(const storage::journal_position& place, const std::vector<heartbeat>& kept);

  const parts parts_;
  const std::shared_ptr<tally> tally_ = std::make_shared<tally>();
  std::mutex mutex_;
  watches noted_;  ///< Guarded by mutex_.
  watches watches_;
  std::vector<monitor_id> due_;  ///< The next one last.
  std::map<shard_number, owned_shard> shards_;
  uint16_t shard_count_ = default_shard_count;
  steady_time resumes_at_;
  size_t rewritten_ = 0;  ///< Heartbeats, in this turn.
};

}  // namespace statushive::actors
