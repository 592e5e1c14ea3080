#pragma once

#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/identity/rate_limiter.hpp"
#include "actors/gateway/push_gateway.hpp"

namespace statushive {

/// A token is the monitor's id and a hash under the cluster's key, so none is stored.
class control_push_gateway final : public push_gateway {
 public:
  control_push_gateway(const gateway_services& shared, node_id self);

  [[nodiscard]] result<push_access> access_to(const caller& who,
                                              const monitor_id& id) const override;
  void push(std::string_view token, std::optional<push_signal> signal, reply<void> answer) override;
  [[nodiscard]] rate_limiter::statistics rates() const { return rates_.counters(); }

 private:
  [[nodiscard]] std::string token_of(const monitor& subject) const;

  const gateway_services services_;
  const node_id self_;
  rate_limiter rates_;
};

}  // namespace statushive
