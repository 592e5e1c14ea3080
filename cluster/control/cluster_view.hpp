#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "cluster/consensus/consensus.hpp"
#include "cluster/control/node_trouble.hpp"
#include "cluster/exchange/questions.hpp"
#include "cluster/link/link.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {

class callback_gate;
class control_plane;

/// What one node knows of another beside the replicated state.
struct member_sight {
  node_id id;
  bool is_up = false;  ///< They are connected, or it is the node that looks.
  /// How long ago; nothing if never.
  std::optional<std::chrono::milliseconds> last_heard;
  /// Nothing for a node that the consensus does not count yet, or not any more.
  std::optional<voting> role;
  /// How far its log is known to agree with the leader's; of who looks without leading, how far it
  /// has applied it.
  std::optional<uint64_t> match_index;
  node_troubles troubles;  ///< Its own.
  friend bool operator==(const member_sight&, const member_sight&) = default;
};

struct cluster_view {
  node_id seen_by;
  node_id leader;  ///< None when unknown.
  uint64_t term = 0;
  uint64_t commit_index = 0;          ///< As far as who looks knows.
  std::vector<member_sight> members;  ///< In order of their ids.
  friend bool operator==(const cluster_view&, const cluster_view&) = default;
};

/// How the cluster is, for administrators: as the leader sees it, who hears of every member, or as
/// this node does while there is none. Answers the same question of others. Thread-safe.
class cluster_observer {
 public:
  struct parts {
    const control_plane& control;
    questions* others = nullptr;  ///< Null on a node without others.
    /// link::peers; null on a node without others. Any thread.
    std::function<std::vector<link::peer_statistics>()> peers;
    /// steward::troubles. Any thread.
    std::function<std::map<node_id, node_troubles>()> troubles;
    node_id self;
    const clock& time;
  };
  static constexpr std::chrono::milliseconds patience{2'000};

  /// What the parts name outlives the object.
  explicit cluster_observer(parts with);
  /// No callback comes after it.
  ~cluster_observer();
  cluster_observer(const cluster_observer&) = delete;
  cluster_observer& operator=(const cluster_observer&) = delete;

  /// Nothing if the leader, another node, is to be asked.
  [[nodiscard]] std::optional<cluster_view> look_here() const;
  /// Asks the leader; where it does not answer in time, this node's view has to do. Answers once,
  /// on any thread: must only hand over.
  void look(std::function<void(const cluster_view&)> done) const;

 private:
  [[nodiscard]] cluster_view own_view() const;

  const parts with_;
  const std::shared_ptr<callback_gate> gate_;
};

}  // namespace statushive::cluster
