#pragma once

// Private to cluster/placement.

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/placement/attempts.hpp"
#include "cluster/placement/backlog_watch.hpp"
#include "cluster/placement/cluster_rows.hpp"
#include "cluster/placement/command_source.hpp"
#include "cluster/placement/liveness.hpp"
#include "cluster/placement/member_steps.hpp"
#include "cluster/placement/placement.hpp"
#include "cluster/placement/steward.hpp"

namespace statushive::cluster {

/// What the leader does for the cluster. It acts only while a majority says that it leads, which it
/// asks for with the leases. A node that does not lead only refuses. Used by the steward's thread.
class leader_duties {
 public:
  /// Copies of a node that is silent for longer are made elsewhere.
  static constexpr std::chrono::milliseconds awaited_max{60'000};
  /// A node that said that it is about to stop, and does not, owns shards again.
  static constexpr std::chrono::milliseconds stopping_max{30'000};
  /// Between two rounds of planned moves.
  static constexpr std::chrono::milliseconds planned_pause{1'000};
  static constexpr size_t leases_waiting_max = 1024;

  /// All outlive the object.
  leader_duties(const steward::surroundings& with, cluster_rows& rows, command_source& commands,
                std::shared_ptr<work_inbox> inbox);

  void tick(steady_time now, const consensus_status& consensus);

  /// question::lease, with the node's troubles.
  void ask_lease(node_id who, const std::string& troubles, questions::respond answer);
  /// question::hand_over: answers how many of the node's shards cannot be moved, once the others
  /// are about to be.
  void ask_hand_over(node_id who, const std::string& body, const questions::respond& answer);
  /// Of the nodes that have any, as they report them or as the leader sees them; none while this
  /// node does not lead.
  [[nodiscard]] std::map<node_id, node_troubles> troubles() const;

  /// Fills in what it counts.
  void count(steward::statistics& into) const;

 private:
  struct stopping_node {
    uint64_t incarnation = 0;
    steady_time until;
  };

  void take_office(uint64_t term);
  void leave_office();
  void confirm(steady_time now);
  void confirmed(uint64_t term, steady_time asked_at, const std::vector<questions::respond>& asked,
                 bool has_majority);
  [[nodiscard]] bool is_confirmed(steady_time now) const;

  void note_troubles(node_id who, const std::string& told);
  [[nodiscard]] bool is_blind(node_id who) const;
  [[nodiscard]] bool is_heard(node_id who) const;
  [[nodiscard]] bool reports_stall(node_id who) const;
  void look_around(steady_time now);
  void note_stalls(steady_time now);
  [[nodiscard]] placement_node judged(const member& row, steady_time now);
  void note_change(node_id who, bool is_back, steady_time now);
  [[nodiscard]] bool is_live(node_id who) const;

  void place_shards(steady_time now);
  void placed(const std::vector<shard_assignment>& plan, const std::vector<shard>& before,
              const command_result& outcome);
  void change_members(steady_time now, const consensus_status& consensus);
  void changed_member(const member_step& step, const result<void>& outcome);
  void raise_level(steady_time now);

  const steward::surroundings& with_;
  cluster_rows& rows_;
  command_source& commands_;
  const std::shared_ptr<work_inbox> inbox_;

  std::optional<uint64_t> term_;  ///< In which this node leads.
  steady_time now_{};
  std::vector<questions::respond> leases_asked_;
  attempts confirming_{std::chrono::milliseconds(100), std::chrono::milliseconds(500)};
  std::optional<steady_time> confirmed_at_;

  liveness watch_;
  backlog_watch backlog_;
  std::map<node_id, bool> was_heard_;  ///< At the last look.
  /// Nodes that answer but make no progress, and since when. They count as gone.
  std::map<node_id, steady_time> stalled_;
  std::map<node_id, stopping_node> stopping_;
  std::map<node_id, node_troubles> troubles_;
  /// Nodes that came or came back a moment ago, and until when they are to own nothing: one that
  /// comes and goes does not take its shards along each time.
  std::map<node_id, steady_time> settling_;
  std::vector<placement_node> nodes_;

  attempts placing_;
  steady_time next_planned_{};
  /// With which placement found nothing to do.
  struct placement_input {
    uint64_t rows = 0;
    std::vector<placement_node> nodes;
    bool was_planned = false;
  };
  std::optional<placement_input> at_rest_;

  attempts changing_{std::chrono::milliseconds(100), std::chrono::milliseconds(1'000)};
  std::map<node_id, attempts> steps_;  ///< Of members whose latest one failed.
  attempts raising_{std::chrono::milliseconds(1'000), std::chrono::milliseconds(60'000)};
  steward::statistics counters_;
};

}  // namespace statushive::cluster
