#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/gateway/api_key_gateway.hpp"
#include "actors/gateway/audit_gateway.hpp"
#include "actors/gateway/backup_gateway.hpp"
#include "actors/gateway/cluster_gateway.hpp"
#include "actors/gateway/event_gateway.hpp"
#include "actors/gateway/fleet_gateway.hpp"
#include "actors/gateway/history_gateway.hpp"
#include "actors/gateway/incident_gateway.hpp"
#include "actors/gateway/monitor_gateway.hpp"
#include "actors/gateway/node_hooks.hpp"
#include "actors/gateway/notification_gateway.hpp"
#include "actors/gateway/owned_gateway.hpp"
#include "actors/gateway/pages/pages_in_use.hpp"
#include "actors/gateway/provider_gateway.hpp"
#include "actors/gateway/public_page_gateway.hpp"
#include "actors/gateway/push_gateway.hpp"
#include "actors/gateway/session_gateway.hpp"
#include "actors/gateway/settings_gateway.hpp"
#include "actors/gateway/status_page_gateway.hpp"
#include "actors/gateway/storage_gateway.hpp"
#include "actors/gateway/user_gateway.hpp"
#include "cluster/control/node_trouble.hpp"
#include "cluster/link/link.hpp"
#include "proto/model/provider_options.hpp"
#include "proto/vocabulary/figures.hpp"
#include "proto/vocabulary/random.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {
class cluster_key;
class control_plane;
class heartbeat_readers;
class questions;
}  // namespace statushive::cluster
namespace statushive::notify {
class notifier;
}
namespace statushive::storage {
class disk_space;
class heartbeat_database;
class heartbeat_keeper;
}  // namespace statushive::storage

namespace statushive {

/// All gateways of a node, over its replicated state and heartbeats, with what they share: the
/// proposer of commands, the thread that checks passwords, the one for long reads. Outlives the
/// control plane's last callback (stop that first, then destroy this). Thread-safe.
class gateways {
 public:
  /// What may wait, of all and of one account; beyond: unavailable `queue_full`, as for what waited
  /// longer than job_thread's patience.
  static constexpr size_t queued_passwords_max = 16;
  static constexpr size_t queued_passwords_of_account_max = 8;
  static constexpr size_t queued_reads_max = 256;
  static constexpr size_t queued_reads_of_account_max = 32;
  /// Of other nodes, or for them.
  static constexpr size_t queued_peer_reads_max = 1024;
  static constexpr size_t queued_peer_reads_of_account_max = 64;
  /// One archive at a time asks for one part after another.
  static constexpr size_t queued_backups_max = 4;

  /// All must outlive the object.
  struct parts {
    cluster::control_plane& control;
    const storage::heartbeat_database& heartbeats;
    const cluster::heartbeat_readers& readers;
    /// How the node asks others, and they it; null: there are none.
    cluster::questions* peers;
    /// link::peers
    std::function<std::vector<cluster::link::peer_statistics>()> links;
    /// steward::troubles
    std::function<std::map<node_id, cluster::node_troubles>()> troubles;
    storage::heartbeat_keeper& keeper;
    pages_in_use& pages;
    const storage::disk_space& space;
    const cluster::cluster_key& key;
    node_id self;
    std::string version;
    const clock& time;
    random_source& random;
    event_writer event_text;
    notify::notifier& notifier;
    node_hooks hooks = {};
    std::string_view local_token = {};
    provider_options provider = {};
  };
  explicit gateways(const parts& from);
  ~gateways();
  gateways(const gateways&) = delete;
  gateways& operator=(const gateways&) = delete;

  [[nodiscard]] monitor_gateway& monitors();
  [[nodiscard]] history_gateway& history();
  [[nodiscard]] incident_gateway& incidents();
  [[nodiscard]] owned_gateways owned();
  [[nodiscard]] status_page_gateway& status_pages();
  [[nodiscard]] session_gateway& sessions();
  [[nodiscard]] user_gateway& users();
  [[nodiscard]] api_key_gateway& api_keys();
  [[nodiscard]] settings_gateway& settings();
  [[nodiscard]] audit_gateway& audit();
  [[nodiscard]] cluster_gateway& cluster();
  [[nodiscard]] storage_gateway& storage();
  [[nodiscard]] backup_gateway& backups();
  [[nodiscard]] public_page_gateway& public_pages();
  [[nodiscard]] event_gateway& events();
  [[nodiscard]] notification_gateway& notifications();
  [[nodiscard]] fleet_gateway& fleet();
  [[nodiscard]] vantage_gateway& vantage();
  [[nodiscard]] push_gateway& pushes();
  /// Null without an identity provider.
  [[nodiscard]] provider_gateway* provider();
  /// Why the latest backup of this node failed; empty if it did not.
  [[nodiscard]] std::string backup_failure() const;

  /// What the control plane's listener hears, which must only hand over: there are new events, or
  /// the state was replaced as of that index. Needed only once the object exists; it has read what
  /// there was before.
  void notice_events();
  void notice_reset(uint64_t index);

  /// Each second or so: proposes the next part of what account deletions and plan changes left to
  /// do (sweep_account), when this node leads the cluster; and pages_in_use::tick.
  void tick();
  /// From now on the answer is unavailable `stopping`, and streams of events end. Waits for what a
  /// thread has under way. Idempotent.
  void stop();

  /// Adds the figures of all gateways, their threads and the pages in use.
  void show(figure_list& out) const;

 private:
  class state;
  std::unique_ptr<state> state_;
};

}  // namespace statushive
