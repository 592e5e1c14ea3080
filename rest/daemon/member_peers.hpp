#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "cluster/admission/admission.hpp"
#include "cluster/control/node_trouble.hpp"
#include "cluster/link/link.hpp"
#include "cluster/peers/peer_contact.hpp"
#include "cluster/peers/peer_watch.hpp"
#include "proto/model/member.hpp"

namespace statushive::rest {

/// What a member has to do with --peers, --join and the cluster secret: it answers peers, lets in
/// those that know the secret, finds members that have moved, and names conflicts. A conflict never
/// stops the member, since anybody who reaches its port can cause one. Thread-safe.
class member_peers {
 public:
  /// All outlive the object.
  struct parts {
    const node_config& config;
    const cluster::node_identity& identity;
    const cluster::cluster_key& key;
    cluster::link& link;
    const clock& time;
    /// known_addresses() has news. Any thread: must only hand over.
    std::function<void()> on_moved;
  };
  explicit member_peers(const parts& around);

  /// link_listener::peer_asked. `admission` is null while the node has no state.
  void answer(uint64_t guest, const std::string& request, const std::string& binding,
              cluster::admission* admission);
  /// admission::parts::check_gone: the member is not connected, and its successor answers at its
  /// address.
  [[nodiscard]] result<void> check_gone(const member& old, node_id successor) const;
  /// Each second.
  void tick();
  /// No thread of it runs afterwards, and check_gone fails at once. Idempotent.
  void stop() { watch_.stop(); }

  /// Where members have lately said that they are.
  [[nodiscard]] std::vector<cluster::known_member> known_addresses() const {
    return watch_.known_addresses();
  }
  /// Whether members of another cluster keep calling this node as one of theirs.
  [[nodiscard]] bool is_called_by_another_cluster() const;
  /// One for each kind of conflict, without addresses: they are shown without a login.
  [[nodiscard]] std::vector<std::string> warnings() const;

 private:
  [[nodiscard]] bool should_ask(unsigned idle_turns) const;

  cluster::link& link_;
  const clock& time_;
  const bool has_short_secret_;
  mutable std::mutex mutex_;  ///< Of the next three.
  uint64_t foreign_calls_ = 0;
  std::optional<steady_time> foreign_call_at_;
  std::optional<steady_time> incomplete_since_;  ///< Some member is not connected.
  cluster::peer_contact contact_;
  cluster::peer_watch watch_;
};

/// Of a node that is alone, and is called by members of another cluster.
[[nodiscard]] cluster::node_trouble is_wanted_by_another_cluster();
/// Of a member at whose address another node answers.
[[nodiscard]] cluster::node_trouble is_displaced();

}  // namespace statushive::rest
