#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/system/monitoring.hpp"
#include "cluster/control/control_plane.hpp"
#include "cluster/control/node_trouble.hpp"
#include "cluster/exchange/questions.hpp"
#include "cluster/identity/cluster_key.hpp"
#include "cluster/identity/data_directory.hpp"
#include "cluster/link/link.hpp"
#include "cluster/reading/heartbeat_readers.hpp"
#include "proto/model/node_config.hpp"
#include "proto/vocabulary/figures.hpp"
#include "storage/heartbeat/heartbeat_database.hpp"
#include "storage/heartbeat/journal/journal_writer.hpp"

namespace statushive::rest {

/// All that ties this node to the others of its cluster, in the order in which a node starts:
///
///   listen() -> control_plane(peers()) -> follow() -> heartbeat database -> replicate()
///     -> journal_writer(the log of that) -> write_with() ... hand_over() -> leave()
///     -> control_plane.stop() -> disconnect() -> ~journal_writer -> ~cluster_connection
///
/// A node that was not told to listen has it, too: a cluster of one, which costs next to nothing.
/// A listener of the control plane, which it learns from what others own. Used by the main thread,
/// except for what says otherwise.
class cluster_connection final : public cluster::control_listener {
 public:
  /// All outlive the object.
  struct parts {
    const node_config& config;
    const cluster::data_directory& directory;
    const cluster::cluster_key& key;
    const clock& time;
    random_source& random;
    /// Any thread: must only hand over.
    std::function<void(const error&)> on_failure;
  };
  explicit cluster_connection(parts around);
  ~cluster_connection() override;

  /// Opens the port for other nodes where the configuration has one, and connects to those that a
  /// node knows that has just joined. Errors: `cannot_listen`, `certificate_unusable`,
  /// `data_dir_*`.
  [[nodiscard]] result<void> listen();
  /// HOST:PORT for other nodes; empty when nobody can join.
  [[nodiscard]] std::string address() const;
  /// Nothing on a node that does not listen.
  [[nodiscard]] std::optional<cluster::control_plane::connections> peers();
  /// From now on the node does its part in the cluster.
  void follow(cluster::control_plane& control);

  /// The heartbeats go to the nodes that keep copies. What the journal writer writes through.
  [[nodiscard]] storage::heartbeat_log& replicate(storage::heartbeat_database& database);
  /// Waits, for seconds at most, until other nodes have given back what this one has lost.
  void write_with(storage::journal_writer& writer);

  /// Of all monitors of the cluster. REQUIRES: replicate() was called.
  [[nodiscard]] const cluster::heartbeat_readers& heartbeats() const;
  /// Null on a node that does not listen.
  [[nodiscard]] cluster::questions* questions();
  /// For the actors, likewise.
  [[nodiscard]] std::optional<actors::monitoring::neighbours> neighbours();
  /// Any thread.
  [[nodiscard]] std::vector<cluster::link::peer_statistics> links() const;

  /// Each second, with what is wrong with this node.
  void tick(cluster::node_troubles own);
  /// steward::report_stalls. Any thread.
  void report_stalls(cluster::node_troubles own);
  /// steward::troubles, and the members of which a copy calls this node. Any thread.
  [[nodiscard]] std::map<node_id, cluster::node_troubles> troubles() const;
  /// What is wrong with peers, and does not keep this node from serving. Any thread.
  [[nodiscard]] std::vector<std::string> warnings() const;
  /// link::reload_certificates, on a node that listens.
  [[nodiscard]] result<void> reload_certificate();
  /// Gives this node's shards to others, for a planned stop; waits for a few seconds at most.
  void hand_over();
  /// Takes no part any more.
  void leave();
  /// No message comes or goes any more. After the control plane's stop.
  void disconnect();

  /// Any thread.
  void show(figure_list& out) const;

  // control_listener, on the consensus thread.
  void on_reset(uint64_t index) override;
  void on_applied(uint64_t index, const std::vector<event>& events) override;

 private:
  class state;
  std::unique_ptr<state> state_;
};

}  // namespace statushive::rest
