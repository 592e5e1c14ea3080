#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "actors/gateway/cluster_gateway.hpp"
#include "actors/gateway/control/cluster_picture.hpp"
#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/control/job_thread.hpp"
#include "cluster/control/cluster_view.hpp"

namespace statushive::storage {
class disk_space;
}

namespace statushive {

/// How the gateway hears of the nodes. The first two are empty on one without others.
struct cluster_surroundings {
  cluster::questions* questions = nullptr;  ///< Outlives the gateway.
  /// link::peers. Any thread.
  std::function<std::vector<cluster::link::peer_statistics>()> peers;
  /// steward::troubles. Any thread.
  std::function<std::map<node_id, cluster::node_troubles>()> troubles;
};

/// The cluster as the replicated state and the leader, or this node's own links, show it.
class control_cluster_gateway final : public cluster_gateway {
 public:
  /// Requests that wait until this node has applied what their client saw elsewhere.
  static constexpr size_t late_requests_max = 4096;

  /// `space` must outlive the object. `version` is the release of this binary.
  control_cluster_gateway(const gateway_services& shared, const storage::disk_space& space,
                          node_id self, std::string version, cluster_surroundings around = {});

  void status(const caller& who, reply<cluster_report> answer) override;
  void health(const caller& who, reply<cluster_health> answer) override;
  void members(const caller& who, reply<std::vector<member_report>> answer) override;
  void shards(const caller& who, reply<std::vector<shard_report>> answer) override;
  [[nodiscard]] result<void> readiness() const override;

  void create_join_token(const caller& who, std::chrono::seconds life,
                         reply<shown_join_token> answer) override;
  void change_member(const caller& who, const std::string& member, member_operation what,
                     quorum_guard guard, reply<member_report> answer) override;
  void transfer_leadership(const caller& who, const std::optional<std::string>& member,
                           reply<member_report> answer) override;
  void move_shard(const caller& who, shard_number which, const std::string& member,
                  reply<shard_report> answer) override;

  [[nodiscard]] uint64_t applied_index() const override;
  [[nodiscard]] std::optional<std::chrono::milliseconds> staleness() const override;
  void when_applied(uint64_t index, reply<void> answer) override;
  void catch_up(reply<void> answer) override;

  /// Of the requests that wait.
  [[nodiscard]] job_thread::statistics late_requests() const { return late_requests_.counters(); }
  /// Refuses them, and those that come later. Idempotent.
  void stop() { late_requests_.stop(); }

 private:
  [[nodiscard]] result<void> admit(const caller& who) const;
  /// Gives `use` a picture of the cluster: at once if no other node has to be asked, else on the
  /// thread for long reads. `answer` gets what prevents it.
  template <class T, class Use>
  void with_picture(const caller& who, reply<T> answer, Use use);
  [[nodiscard]] cluster_report report(const cluster_picture& now) const;
  /// Answers the shard as it is once `changed` is committed.
  void propose_move(const caller& who, const shard& changed, reply<shard_report> answer);

  const gateway_services services_;
  const storage::disk_space& space_;
  const node_id self_;
  const std::string version_;
  const std::function<std::map<node_id, cluster::node_troubles>()> troubles_;  ///< May be null.
  job_thread late_requests_;
  cluster::cluster_observer observer_;  ///< Ends first: it calls back.
};

}  // namespace statushive
