#include "cluster/peers/peer_messages.hpp"

#include <algorithm>
#include <array>

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include "cluster/identity/secret_comparison.hpp"
#include "join.pb.h"
#include "proto/model/node_config.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::cluster {
namespace {

constexpr size_t channel_binding_bytes = 32;

/// Empty where nothing can be proved.
std::string proof_of(std::string_view message, const std::string& key, peer_role speaker,
                     std::string_view binding) {
  if (key.empty() || binding.size() != channel_binding_bytes) return {};
  std::string text =
      speaker == peer_role::asks ? "statushive peer question\n" : "statushive peer answer\n";
  text.append(binding).append(message);
  std::array<unsigned char, EVP_MAX_MD_SIZE> proof{};
  unsigned size = 0;
  const auto* made =
      HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()),
           reinterpret_cast<const unsigned char*>(text.data()), text.size(), proof.data(), &size);
  return made == nullptr ? std::string() : std::string(proof.begin(), proof.begin() + size);
}

/// It goes into the log as it is.
bool is_plain_endpoint(const std::string& text) {
  constexpr size_t bytes_max = 300;
  return text.size() <= bytes_max && is_utf8(text) && !has_control_characters(text) &&
         endpoint::parse(text).has_value();
}

result<peer_message> peer_message_of(const v1::PeerMessage& wire) {
  const auto cluster = cluster_id::from_raw(wire.cluster_id());
  const bool is_valid = cluster && cluster->is_nil() != wire.is_member() && wire.node_id() > 1 &&
                        is_plain_endpoint(wire.address()) &&
                        static_cast<size_t>(wire.peers_size()) <= peers_max &&
                        std::ranges::all_of(wire.peers(), is_plain_endpoint) &&
                        static_cast<size_t>(wire.met_size()) <= data_directory::known_members_max;
  if (!is_valid) return corrupt("peer message");
  peer_message message;
  message.is_member = wire.is_member();
  message.has_secret = wire.has_secret();
  message.node = node_id(wire.node_id());
  message.cluster = *cluster;
  message.address = wire.address();
  message.peers.assign(wire.peers().begin(), wire.peers().end());
  for (const auto& one : wire.met()) {
    if (one.node_id() <= 1 || !is_plain_endpoint(one.address())) return corrupt("peer message");
    message.met.push_back({node_id(one.node_id()), one.address()});
  }
  message.join = wire.join();
  return message;
}

}  // namespace

bool is_short_secret(std::string_view secret) {
  return !secret.empty() && utf8_characters(secret) < cluster_secret_characters_min;
}

std::string encode_proven(const peer_message& message, const peer_keys& keys, peer_role speaker,
                          std::string_view binding) {
  v1::PeerMessage wire;
  wire.set_is_member(message.is_member);
  wire.set_has_secret(message.has_secret);
  wire.set_node_id(message.node.value());
  if (!message.cluster.is_nil()) wire.set_cluster_id(std::string(message.cluster.raw()));
  wire.set_address(message.address);
  for (const auto& peer : message.peers)
    wire.add_peers(peer);
  for (const auto& one : message.met) {
    auto& out = *wire.add_met();
    out.set_node_id(one.id.value());
    out.set_address(one.address);
  }
  wire.set_join(message.join);

  v1::PeerEnvelope envelope;
  envelope.set_message(wire.SerializeAsString());
  envelope.set_secret_proof(proof_of(envelope.message(), keys.secret, speaker, binding));
  envelope.set_member_proof(proof_of(envelope.message(), keys.member, speaker, binding));
  return envelope.SerializeAsString();
}

result<received_peer_message> decode_proven(std::string_view bytes, const peer_keys& keys,
                                            peer_role speaker, std::string_view binding) {
  v1::PeerEnvelope envelope;
  v1::PeerMessage wire;
  if (!envelope.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())) ||
      !wire.ParseFromString(envelope.message())) {
    return corrupt("peer message");
  }
  const auto is_valid = [&](const std::string& shown, const std::string& key) {
    const auto expected = proof_of(envelope.message(), key, speaker, binding);
    return !expected.empty() && is_same_secret(shown, expected);
  };
  received_peer_message received;
  received.knows_secret = is_valid(envelope.secret_proof(), keys.secret);
  received.is_fellow = is_valid(envelope.member_proof(), keys.member);
  if (!received.is_proven()) {
    received.message.is_member = wire.is_member();
    received.message.has_secret = wire.has_secret();
    return received;
  }
  auto message = peer_message_of(wire);
  if (!message) return message.failure();
  received.message = *std::move(message);
  return received;
}

}  // namespace statushive::cluster
