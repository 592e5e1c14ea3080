#include "actors/gateway/control/cluster_picture.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>
#include <utility>

#include "storage/store/cluster/member_store.hpp"
#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/cluster/shard_store.hpp"

namespace statushive {
namespace {

using cluster::member_sight;
using cluster::voting;

bool is_voter(const member_sight& one) {
  return one.role == voting::voter;
}

/// `4m10s`; whole seconds.
std::string span_text(std::chrono::milliseconds span) {
  struct unit {
    std::string_view name;
    int64_t length;
  };
  constexpr std::array units{unit{"d", 86'400}, unit{"h", 3'600}, unit{"m", 60}, unit{"s", 1}};
  auto left = std::chrono::duration_cast<std::chrono::seconds>(span).count();
  std::string text;
  for (const auto& [name, length] : units) {
    if (left >= length) text += std::to_string(left / length) + std::string(name);
    left %= length;
  }
  return text.empty() ? "0s" : text;
}

std::string count_text(size_t count, std::string_view what) {
  return std::to_string(count) + ' ' + std::string(what) + (count == 1 ? "" : "s");
}

}  // namespace

result<cluster_picture> cluster_picture::of(const storage::table_reader& state,
                                            cluster::cluster_view seen) {
  auto members = list_members(state);
  if (!members) return members.failure();
  auto shards = list_shards(state);
  if (!shards) return shards.failure();
  auto settings = current_settings(state);
  if (!settings) return settings.failure();
  return cluster_picture{*std::move(members), *std::move(shards), *std::move(settings),
                         std::move(seen)};
}

const member_sight* cluster_picture::sight_of(node_id id) const {
  const auto found = std::ranges::find(view.members, id, &member_sight::id);
  return found == view.members.end() ? nullptr : &*found;
}

bool cluster_picture::is_up(node_id id) const {
  const auto* seen = sight_of(id);
  return seen != nullptr && seen->is_up && cluster::find_stall(seen->troubles) == nullptr;
}

std::string cluster_picture::name_of(node_id id) const {
  const auto found = std::ranges::find(members, id, &member::id);
  return found == members.end() ? std::string() : found->name;
}

member_report cluster_picture::report_of(const member& one) const {
  member_report report;
  report.member = one;
  report.role = "learner";
  if (const auto* seen = sight_of(one.id)) {
    if (seen->is_up) {
      report.state = member_state::up;
    } else if (seen->last_heard) {
      report.state = member_state::down;
    }
    report.last_seen = seen->last_heard;
    if (seen->match_index) {
      report.lag = view.commit_index - std::min(view.commit_index, *seen->match_index);
    }
    if (is_voter(*seen)) report.role = "follower";
  }
  if (one.id == view.leader) {
    report.role = "leader";
    report.lag = 0;  // The log ends where the leader is.
  }
  report.shards = static_cast<uint32_t>(std::ranges::count(shards, one.id, &shard::owner));
  return report;
}

std::vector<member_report> cluster_picture::reports() const {
  std::vector<member_report> all;
  all.reserve(members.size());
  for (const auto& one : members)
    all.push_back(report_of(one));
  std::ranges::sort(
      all, {}, [](const member_report& one) { return std::tie(one.member.name, one.member.id); });
  return all;
}

std::vector<shard_report> cluster_picture::shard_reports() const {
  std::vector<shard_report> all;
  all.reserve(shards.size());
  for (const auto& one : shards)
    all.push_back({one, name_of(one.owner)});
  return all;
}

cluster_health cluster_picture::health() const {
  cluster_health health;
  health.voters = static_cast<uint32_t>(std::ranges::count_if(view.members, is_voter));
  health.voters_up = static_cast<uint32_t>(std::ranges::count_if(
      view.members, [this](const member_sight& one) { return is_voter(one) && is_up(one.id); }));
  if (view.leader.is_none()) {
    health.reasons.emplace_back("the cluster has no leader, so nothing can be changed");
    health.next_step =
        "start the nodes that are down, or see to it that more than half of the voters reach each "
        "other";
  }
  judge_members(health);
  judge_troubles(health);
  judge_shards(health);
  health.is_healthy = health.reasons.empty();
  return health;
}

void cluster_picture::judge_members(cluster_health& into) const {
  for (const auto& one : reports()) {
    if (one.state == member_state::up) continue;
    const auto& name = one.member.name;
    into.reasons.push_back(
        "member " + name +
        (one.last_seen ? " unreachable for " + span_text(*one.last_seen) : " not heard of yet"));
    if (const auto* seen = sight_of(one.member.id)) {
      for (const auto& trouble : seen->troubles) {
        if (!trouble.is_about_absence) continue;
        into.reasons.push_back(name + ' ' + trouble.what);
        if (into.next_step.empty()) into.next_step = trouble.remedy;
      }
    }
    if (!into.next_step.empty()) continue;
    into.next_step =
        "look at " + name + "'s log, or `statushivectl member remove " + one.member.id.str() + "`";
  }
}

void cluster_picture::judge_troubles(cluster_health& into) const {
  for (const auto& one : reports()) {
    if (one.state != member_state::up) continue;
    for (const auto& trouble : sight_of(one.member.id)->troubles) {
      into.reasons.push_back(one.member.name + ' ' + trouble.what);
      if (into.next_step.empty()) into.next_step = trouble.remedy;
    }
  }
}

void cluster_picture::judge_shards(cluster_health& into) const {
  const auto may_hold = std::ranges::count_if(members, [](const member& one) {
    return one.role != member_role::leaving && !one.is_draining;
  });
  const auto wanted =
      std::min<int64_t>(settings.replication_factor, std::max<int64_t>(1, may_hold));
  size_t without_owner = 0;
  size_t with_few_copies = 0;
  for (const auto& one : shards) {
    if (!is_up(one.owner)) ++without_owner;
    const auto copies = std::ranges::count_if(one.in_sync, [&](node_id id) { return is_up(id); });
    if (copies < wanted) ++with_few_copies;
  }
  if (without_owner > 0) {
    into.reasons.push_back(count_text(without_owner, "shard") +
                           " without an owner that is up: their monitors are not checked");
  }
  if (with_few_copies > 0) {
    into.reasons.push_back(count_text(with_few_copies, "shard") + " with fewer than " +
                           std::to_string(wanted) + " complete copies on nodes that are up");
  }
  if (into.next_step.empty() && without_owner + with_few_copies > 0) {
    into.next_step =
        "wait until other nodes have the shards; `statushivectl shard list` shows them";
  }
}

result<member> cluster_picture::find(std::string_view shown_id) const {
  const auto found =
      std::ranges::find_if(members, [&](const member& one) { return one.id.str() == shown_id; });
  if (found != members.end()) return *found;
  return error(errc::not_found, "not_found",
               "the cluster has no member with the id " + std::string(shown_id));
}

result<void> cluster_picture::check_quorum_without(const member& one) const {
  const auto* seen = sight_of(one.id);
  if (seen == nullptr || !is_voter(*seen)) return {};
  const auto now = health();
  cluster_health then;
  then.voters = now.voters - 1;
  then.voters_up = now.voters_up - (is_up(one.id) ? 1 : 0);
  if (then.voters == 0 || then.voters_up >= then.quorum()) return {};
  return error(errc::failed_precondition, "quorum_at_risk",
               "without " + one.name + " only " + std::to_string(then.voters_up) + " of " +
                   count_text(then.voters, "voter") +
                   " would be up, and the cluster could decide nothing any more")
      .hinting("remove or mend the nodes that are down first");
}

}  // namespace statushive
