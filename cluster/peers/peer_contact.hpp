#pragma once

#include <atomic>
#include <chrono>
#include <string>

#include "cluster/identity/cluster_key.hpp"
#include "cluster/identity/data_directory.hpp"
#include "cluster/peers/peer_messages.hpp"
#include "proto/model/node_config.hpp"
#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {

/// Speaks for this node to peers: asks one, and makes the answers to those that ask. Thread-safe.
class peer_contact {
 public:
  /// For an answer that needs no consensus.
  static constexpr std::chrono::milliseconds patience{2'000};

  /// `key` is null while the node is no member. A secret that is too short counts as none. `time`
  /// outlives the object. REQUIRES: config.cluster
  peer_contact(const node_config& config, const node_identity& identity, const cluster_key* key,
               const clock& time);

  /// What this node says about itself.
  [[nodiscard]] const peer_message& self() const { return self_; }

  /// Blocks for at most `wait_max`, beside the resolver's own time-outs. `join` is an encoded
  /// join_request, or empty. Errors: unavailable `member_unreachable`; corruption.
  [[nodiscard]] result<received_peer_message> ask(
      const endpoint& address, const std::string& join = {},
      std::chrono::milliseconds wait_max = patience) const;
  /// Ends the questions that are under way, and all later ones.
  void cancel() { is_cancelled_ = true; }

  /// What came by link_listener::peer_asked. Errors: corruption.
  [[nodiscard]] result<received_peer_message> read(const std::string& request,
                                                   const std::string& binding) const;
  /// The answer to `question`. It has only the proofs that the question had, so that a stranger
  /// gets nothing to test guesses of the secret against; `met` goes only to members, and `join`
  /// only to who knows the secret.
  [[nodiscard]] std::string answer(const received_peer_message& question,
                                   const std::string& binding, std::vector<known_member> met = {},
                                   std::string join = {}) const;

 private:
  peer_message self_;
  peer_keys keys_;
  const clock& time_;
  std::atomic<bool> is_cancelled_{false};
};

}  // namespace statushive::cluster
