#include "cluster/peers/peer_report.hpp"

#include <algorithm>

namespace statushive::cluster {
namespace {

using peer_list = std::vector<std::string>;

bool is_part_of(const peer_list& part, const peer_list& whole) {
  return std::ranges::all_of(
      part, [&](const std::string& one) { return std::ranges::find(whole, one) != whole.end(); });
}

/// Only the first entry has a meaning of its own.
bool is_same_list(const peer_list& one, const peer_list& other) {
  return is_part_of(one, other) && is_part_of(other, one) &&
         (one.empty() || one.front() == other.front());
}

std::string list_text(const peer_list& peers) {
  std::string text;
  for (const auto& one : peers)
    text += (text.empty() ? "" : ",") + one;
  return text.empty() ? "none" : text;
}

peer_conflict other_cluster_conflict(const std::string& who, const std::string& detail) {
  return {peer_conflict::kind::other_cluster, who + " is a member of another cluster" + detail,
          "take it out of --peers and --join, or start it with an empty data directory"};
}

peer_conflict other_secret_conflict(const peer_message& self, const received_peer_message& other,
                                    const std::string& who) {
  auto message =
      who + (other.message.has_secret ? " has a different cluster secret"
                                      : " has no cluster secret, or one that is too short");
  if (!self.is_member && other.message.is_member) message += ", or is a member of another cluster";
  return {peer_conflict::kind::other_secret, std::move(message),
          "give every node the same STATUSHIVE_CLUSTER_SECRET"};
}

std::string lists_text(const peer_message& self, const peer_message& other) {
  return "its peer list differs: it has " + list_text(other.peers) + ", and this node has " +
         list_text(self.peers);
}

}  // namespace

std::string_view summary_of(peer_conflict::kind what) {
  switch (what) {
    case peer_conflict::kind::short_secret:
      return "the cluster secret is too short, and is not used";
    case peer_conflict::kind::other_secret: return "the cluster secret differs between nodes";
    case peer_conflict::kind::other_cluster: return "a peer is a member of another cluster";
    case peer_conflict::kind::other_list: return "the peer list differs between nodes";
  }
  return "a peer has other options";
}

peer_conflict short_secret_conflict() {
  return {peer_conflict::kind::short_secret,
          "the cluster secret is too short: STATUSHIVE_CLUSTER_SECRET needs at least " +
              std::to_string(cluster_secret_characters_min) + " characters",
          "`statushived --write-cluster-secret FILE` makes one for STATUSHIVE_CLUSTER_SECRET_FILE"};
}

std::optional<peer_conflict> find_conflict(const peer_message& self,
                                           const received_peer_message& other,
                                           const std::string& who) {
  const auto& its = other.message;
  if (self.is_member && its.is_member && !other.is_fellow) return other_cluster_conflict(who, {});
  // Members that were joined with tokens need no secret among themselves.
  if (other.is_fellow && !(self.has_secret && its.has_secret)) return std::nullopt;
  if (!other.knows_secret) {
    if (self.has_secret) return other_secret_conflict(self, other, who);
    return peer_conflict{peer_conflict::kind::other_secret,
                         who + " asks to join with a cluster secret, and this node has none",
                         "give every node the same STATUSHIVE_CLUSTER_SECRET"};
  }
  if (is_same_list(self.peers, its.peers)) return std::nullopt;
  const bool is_one_a_member = self.is_member || its.is_member;
  if (is_one_a_member && (self.peers.empty() || its.peers.empty())) return std::nullopt;
  if (!self.is_member && its.is_member && !are_related(self.peers, its.peers))
    return other_cluster_conflict(who, ", or " + lists_text(self, its));
  return peer_conflict{peer_conflict::kind::other_list,
                       who + " has the cluster secret, but " + lists_text(self, its),
                       "give every node the same --peers, with the same first entry"};
}

bool are_related(const peer_list& one, const peer_list& other) {
  return is_part_of(one, other) || is_part_of(other, one) || one.front() == other.front();
}

}  // namespace statushive::cluster
