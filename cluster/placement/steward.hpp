#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "cluster/control/control_plane.hpp"
#include "cluster/control/node_trouble.hpp"
#include "cluster/exchange/questions.hpp"
#include "cluster/placement/owner_lease.hpp"
#include "proto/vocabulary/figures.hpp"
#include "proto/vocabulary/random.hpp"
#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {

/// What a node does so that every shard has an owner. Each node keeps its owner_lease alive; who
/// asks for one is there, and may get shards. The leader gives the leases, watches who is there,
/// and brings shards, the members of the consensus and the feature level in line with the rows of
/// the members and with who is there.
///
/// It decides in tick() alone, with the clock that it was given; what arrives meanwhile waits for
/// it. start() begins a thread that calls it; simulations call it themselves. The other functions
/// are thread-safe.
class steward {
 public:
  /// All outlive the steward.
  struct surroundings {
    node_id self;
    control_plane& control;
    cluster::questions& questions;
    owner_lease& lease;
    const clock& time;
    random_source& random;  ///< For the ids of commands.
    /// One line for each thing that an operator wants to know of. Called on the steward's thread.
    std::function<void(const std::string& line)> log;
  };
  /// Serves question::lease and question::hand_over from now on.
  explicit steward(surroundings with);
  ~steward();
  steward(const steward&) = delete;
  steward& operator=(const steward&) = delete;

  /// REQUIRES: the node is ready to work on shards.
  void start();
  /// Every 50 to 100 ms, and when something arrived; costs little when nothing changes.
  void tick();
  /// Has the shards of this node, which is about to stop, moved to others that have all of their
  /// heartbeats, and then gives the leadership away if it has it. Waits until that is done, or
  /// cannot be, at most for `patience`. The node goes on as an owner until then, and gets no shards
  /// any more. Errors: deadline_exceeded `still_owner`.
  /// REQUIRES: start() was called, and the caller is not its thread.
  [[nodiscard]] result<void> hand_over(std::chrono::milliseconds patience);
  /// The same without waiting, for who calls tick() itself: true once it is done.
  [[nodiscard]] bool try_hand_over();
  /// What is wrong with this node from now on. While one of these troubles is blinding, others have
  /// its shards, where they can. Any thread.
  void report(node_troubles own);
  /// The same for the parts of this node that make no progress. They are reported separately,
  /// because the thread that calls report() may be among them. Any thread.
  void report_stalls(node_troubles own);
  /// Of this node, and of all others while it leads. Any thread.
  [[nodiscard]] std::map<node_id, node_troubles> troubles() const;
  /// Ends the thread; nothing is called any more when it returns. Idempotent.
  void stop();

  struct statistics {
    // Of every node.
    uint64_t leases_renewed = 0;
    uint64_t leases_missed = 0;  ///< Questions for one that failed or were refused.
    bool has_lease = false;
    // Of the leader.
    uint64_t leases_given = 0;
    uint64_t leases_refused = 0;  ///< Without a majority, or not the leader.
    uint64_t nodes_judged_dead = 0;
    uint64_t shards_reassigned = 0;   ///< Rows changed, for whatever reason.
    uint64_t take_overs = 0;          ///< From owners that were gone.
    uint64_t take_overs_unclean = 0;  ///< Of them, by a node that lacks heartbeats.
    uint64_t fenced = 0;              ///< Assignments that came too late: the row had changed.
    uint64_t commands_failed = 0;
    size_t moves_under_way = 0;   ///< Shards with a live replica that is not in sync, now.
    size_t shards_ownerless = 0;  ///< Now, whose owner is gone.
    size_t nodes_stalled = 0;     ///< Now, that ask for their lease but make no progress.
    static const figure_rows<statistics> figures;
  };
  [[nodiscard]] statistics counters() const;

 private:
  class state;
  std::unique_ptr<state> state_;
};

}  // namespace statushive::cluster
