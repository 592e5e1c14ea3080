#include "cluster/peers/peer_contact.hpp"

#include <utility>

#include "cluster/admission/join_client.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::cluster {

peer_contact::peer_contact(const node_config& config, const node_identity& identity,
                           const cluster_key* key, const clock& time)
    : time_(time) {
  if (!is_short_secret(config.cluster_secret)) keys_.secret = config.cluster_secret;
  // With the id, because a cluster that was restored from a backup has the key of its original.
  if (key != nullptr) keys_.member = key->keyed_hash("peer proof", identity.cluster.raw());
  self_.is_member = key != nullptr;
  self_.has_secret = !keys_.secret.empty();
  self_.node = identity.node;
  self_.cluster = identity.cluster;
  if (config.cluster) self_.address = ascii_lower(config.cluster->str());
  for (const auto& peer : config.peers)
    self_.peers.push_back(peer.str());
}

result<received_peer_message> peer_contact::ask(const endpoint& address, const std::string& join,
                                                std::chrono::milliseconds wait_max) const {
  auto question = self_;
  question.join = join;
  std::string used_binding;
  const auto request = [&](const std::string& binding) {
    used_binding = binding;
    return encode_proven(question, keys_, peer_role::asks, binding);
  };
  const auto answer = ask_as_peer(address, request, wait_max, is_cancelled_, time_);
  if (!answer) return answer.failure();
  return decode_proven(*answer, keys_, peer_role::answers, used_binding);
}

result<received_peer_message> peer_contact::read(const std::string& request,
                                                 const std::string& binding) const {
  return decode_proven(request, keys_, peer_role::asks, binding);
}

std::string peer_contact::answer(const received_peer_message& question, const std::string& binding,
                                 std::vector<known_member> met, std::string join) const {
  auto message = question.is_proven() ? self_ : peer_message();
  message.is_member = self_.is_member;
  message.has_secret = self_.has_secret;
  peer_keys proven;
  if (question.knows_secret) {
    proven.secret = keys_.secret;
    message.join = std::move(join);
  }
  if (question.is_fellow) {
    proven.member = keys_.member;
    message.met = std::move(met);
  }
  return encode_proven(message, proven, peer_role::answers, binding);
}

}  // namespace statushive::cluster
