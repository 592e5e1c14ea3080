#pragma once

// What peers say to each other, and how they prove it (decisions/0003-forming.md).

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/identity/data_directory.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/result.hpp"

namespace statushive::cluster {

inline constexpr size_t cluster_secret_characters_min = 32;

/// Whether a cluster secret is given, but is too short to be used.
[[nodiscard]] bool is_short_secret(std::string_view secret);

/// What a node says about itself, in a question or in an answer.
struct peer_message {
  bool is_member = false;  ///< Else its data directory is empty, and it waits.
  bool has_secret = false;
  node_id node;
  cluster_id cluster;              ///< Nil unless it is a member.
  std::string address;             ///< HOST:PORT where others reach it.
  std::vector<std::string> peers;  ///< Its --peers, as HOST:PORT.
  std::vector<known_member> met;   ///< Members that have told it their address lately.
  std::string join;                ///< An encoded join_request, or the answer to one.
  friend bool operator==(const peer_message&, const peer_message&) = default;
};

/// The keys with which a node proves itself. An empty one proves nothing and accepts no proof.
struct peer_keys {
  std::string secret;  ///< The cluster secret.
  std::string member;  ///< Known to the members of one cluster.
};

/// Who speaks. It is part of a proof, so that a question cannot be sent back as its answer.
enum class peer_role : uint8_t { asks, answers };

/// The message with a proof under each key, which is valid only in the TLS connection that has this
/// channel binding.
[[nodiscard]] std::string encode_proven(const peer_message& message, const peer_keys& keys,
                                        peer_role speaker, std::string_view binding);

struct received_peer_message {
  /// Without a valid proof, only `is_member` and `has_secret` are set, and anybody may have said
  /// them.
  peer_message message;
  bool knows_secret = false;
  bool is_fellow = false;  ///< It is a member of the receiver's cluster.

  [[nodiscard]] bool is_proven() const { return knows_secret || is_fellow; }
};

/// Checks the proofs against the receiver's keys. Errors: corruption.
[[nodiscard]] result<received_peer_message> decode_proven(std::string_view bytes,
                                                          const peer_keys& keys, peer_role speaker,
                                                          std::string_view binding);

}  // namespace statushive::cluster
