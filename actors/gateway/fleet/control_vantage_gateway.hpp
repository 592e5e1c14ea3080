#pragma once

#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/vantage_gateway.hpp"
#include "cluster/exchange/questions.hpp"

namespace statushive {

/// REQUIRES: the services have hooks, and stop() comes before the object's end.
class control_vantage_gateway final : public vantage_gateway {
 public:
  /// Answers the other nodes from now on. `peers` outlives the object; null: there are none.
  control_vantage_gateway(const gateway_services& shared, cluster::questions* peers, node_id self);

  void try_check(const caller& who, monitor_spec spec,
                 reply<std::vector<tried_check>> answer) override;
  void check_now(const caller& who, const monitor_id& id, reply<shown_heartbeat> answer) override;
  void loads(const caller& who, reply<std::vector<node_load>> answer) override;

  void stop();
  [[nodiscard]] rate_limiter::statistics trials() const { return trials_.counters(); }

 private:
  [[nodiscard]] result<void> count_trial(const caller& who);
  [[nodiscard]] result<std::vector<member>> members_for(const caller& who, role needed) const;

  const gateway_services services_;
  cluster::questions* const peers_;
  const node_id self_;
  rate_limiter trials_;
};

}  // namespace statushive
