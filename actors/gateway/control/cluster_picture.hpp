#pragma once

#include <string_view>
#include <vector>

#include "actors/gateway/cluster_gateway.hpp"
#include "cluster/control/cluster_view.hpp"
#include "proto/model/settings.hpp"
#include "storage/store/tables.hpp"

namespace statushive {

/// The cluster at one moment: what its state says, and how its nodes are. Pure; everything that
/// operators are told about the cluster is worked out here.
struct cluster_picture {
  std::vector<member> members;
  std::vector<shard> shards;
  statushive::settings settings;
  cluster::cluster_view view;

  [[nodiscard]] static result<cluster_picture> of(const storage::table_reader& state,
                                                  cluster::cluster_view seen);

  /// By name, then id.
  [[nodiscard]] std::vector<member_report> reports() const;
  [[nodiscard]] member_report report_of(const member& one) const;
  [[nodiscard]] std::vector<shard_report> shard_reports() const;
  [[nodiscard]] cluster_health health() const;
  /// Empty for a node that is no member.
  [[nodiscard]] std::string name_of(node_id id) const;

  /// By its id as it is shown. Errors: not_found.
  [[nodiscard]] result<member> find(std::string_view shown_id) const;
  /// That enough voters would be up without this one. Errors: failed_precondition `quorum_at_risk`.
  [[nodiscard]] result<void> check_quorum_without(const member& one) const;

 private:
  /// Null when nobody counts or hears the node.
  [[nodiscard]] const cluster::member_sight* sight_of(node_id id) const;
  /// Whether it is connected and makes progress.
  [[nodiscard]] bool is_up(node_id id) const;
  /// What is wrong with the shards, as reasons of bad health.
  void judge_shards(cluster_health& into) const;
  void judge_members(cluster_health& into) const;
  void judge_troubles(cluster_health& into) const;
};

}  // namespace statushive
