#pragma once

#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/fleet/monitor_cache.hpp"
#include "actors/gateway/monitor_gateway.hpp"

namespace statushive::cluster {
class heartbeat_readers;
}

namespace statushive {

/// Monitors as the replicated state and the heartbeat database hold them. Reads that touch few rows
/// are answered on the caller's thread; long walks over a list are made on the thread for long
/// reads. Changes are commands. REQUIRES: it is destroyed after the threads of its services were
/// stopped and the control plane made its last callback.
class control_monitor_gateway final : public monitor_gateway {
 public:
  /// `heartbeats` must outlive the object.
  control_monitor_gateway(const gateway_services& shared,
                          const cluster::heartbeat_readers& heartbeats);

  void list(const caller& who, const monitor_query& query, reply<monitor_list> answer) override;
  void show(const caller& who, const monitor_id& id, reply<monitor_details> answer) override;
  void create(const caller& who, monitor_draft draft, reply<monitor_overview> answer) override;
  void update(const caller& who, const monitor_id& id, monitor_patch patch,
              reply<monitor_overview> answer) override;
  void remove(const caller& who, const monitor_id& id, reply<void> answer) override;

  [[nodiscard]] const monitor_cache& cache() const { return cache_; }

 private:
  void page(const account_id& account, const monitor_query& query,
            reply<monitor_list> answer) const;
  [[nodiscard]] result<monitor_spec> complete(const caller& who, monitor_draft draft) const;
  [[nodiscard]] result<void> admit(const caller& who, const monitor_id& id,
                                   monitor_patch& patch) const;
  [[nodiscard]] result<void> check_removal(const caller& who, const monitor_id& id) const;
  [[nodiscard]] command_proposer::done overview_to(reply<monitor_overview> answer) const;

  const gateway_services services_;
  const cluster::heartbeat_readers& heartbeats_;
  const monitor_cache cache_;
};

}  // namespace statushive
