#include "cluster/peers/forming_decision.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

namespace statushive::cluster {
namespace {

forming_step waiting_step(std::string reason, std::string remedy) {
  return {forming_step::action::wait, {}, std::move(reason), std::move(remedy)};
}

/// Null unless the peer has proved the secret.
const peer_message* proven_of(const peer_report& report) {
  return report.answer && report.answer->knows_secret ? &report.answer->message : nullptr;
}

/// Nothing while no peer is a member of a cluster that this node may join.
std::optional<forming_step> joining_step(const peer_message& self,
                                         std::span<const peer_report> reports) {
  std::map<cluster_id, std::vector<std::string>> clusters;
  for (const auto& report : reports) {
    const auto* its = proven_of(report);
    if (its != nullptr && its->is_member && are_related(self.peers, its->peers))
      clusters[its->cluster].push_back(report.address);
  }
  if (clusters.empty()) return std::nullopt;
  const auto& members = clusters.begin()->second;
  if (clusters.size() == 1) return forming_step{forming_step::action::join, members, {}, {}};
  return waiting_step(
      members.front() + " is a member of another cluster than " + clusters.rbegin()->second.front(),
      "take the wrong one out of --peers, or start it with an empty data directory");
}

/// Conflicts come before silence, which often ends by itself.
std::optional<forming_step> obstacles_step(const peer_message& self,
                                           std::span<const peer_report> reports) {
  auto step = waiting_step({}, {});
  const auto add = [&](const std::string& reason, const std::string& remedy) {
    step.reason += (step.reason.empty() ? "" : "; ") + reason;
    if (step.remedy.empty()) step.remedy = remedy;
  };
  std::map<node_id, std::string> addresses;
  if (std::ranges::find(self.peers, self.address) != self.peers.end())
    addresses[self.node] = self.address;
  for (const auto& report : reports) {
    if (!report.answer) continue;
    if (const auto conflict = find_conflict(self, *report.answer, report.address)) {
      add(conflict->message, conflict->remedy);
    } else if (const auto [first, is_new] =
                   addresses.emplace(report.answer->message.node, report.address);
               !is_new) {
      add(first->second + " and " + report.address + " lead to the same node",
          "list each node once in --peers, and check what the names resolve to");
    }
  }
  for (const auto& report : reports) {
    if (report.answer) continue;
    add(report.address + " does not answer (" + report.silence + ')',
        "start the other nodes, and let them reach each other; a new cluster needs all of --peers");
  }
  return step.reason.empty() ? std::nullopt : std::optional(step);
}

/// The list may have the node under another name than --cluster has.
bool is_first_peer(const peer_message& self, std::span<const peer_report> reports) {
  const auto& first = self.peers.front();
  return first == self.address || std::ranges::any_of(reports, [&](const peer_report& report) {
           const auto* its = proven_of(report);
           return report.address == first && its != nullptr && its->node == self.node;
         });
}

}  // namespace

forming_step decide_forming(const peer_message& self, std::span<const peer_report> reports) {
  if (!self.has_secret) {
    auto conflict = short_secret_conflict();
    return waiting_step(std::move(conflict.message), std::move(conflict.remedy));
  }
  // The peer that is still being asked may be of a second cluster.
  if (std::ranges::any_of(reports, &peer_report::is_pending))
    return waiting_step("it is asking its peers", {});
  if (auto step = joining_step(self, reports)) return *std::move(step);
  if (auto step = obstacles_step(self, reports)) return *std::move(step);

  const auto is_listed = [&](const peer_report& report) {
    return std::ranges::find(self.peers, report.address) != self.peers.end();
  };
  if (self.peers.empty() || !std::ranges::all_of(reports, is_listed)) {
    return waiting_step("the node that --join names is no member of a cluster",
                        "name a member, or give all nodes --peers without --join");
  }
  if (is_first_peer(self, reports)) return {forming_step::action::found, {}, {}, {}};
  return waiting_step(self.peers.front() + " has not founded the cluster yet",
                      "look at that node's log: the first of --peers founds");
}

}  // namespace statushive::cluster
