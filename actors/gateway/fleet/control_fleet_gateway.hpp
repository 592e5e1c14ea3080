#pragma once

#include "actors/gateway/control/control_monitor_gateway.hpp"
#include "actors/gateway/fleet_gateway.hpp"
#include "actors/gateway/streams/broadcast.hpp"

namespace statushive {

/// Works on the thread for long reads. REQUIRES: as control_monitor_gateway.
class control_fleet_gateway final : public fleet_gateway {
 public:
  /// All outlive the object.
  struct parts {
    control_monitor_gateway& monitors;
    const cluster::heartbeat_readers& heartbeats;
    const broadcast& events;
    node_id self;
  };
  control_fleet_gateway(const gateway_services& shared, const parts& from)
      : services_(shared), parts_(from) {}

  void overview(const caller& who, reply<fleet_overview> answer) override;
  void pulses(const caller& who, std::vector<monitor_id> ids,
              reply<std::vector<monitor_pulse>> answer) override;
  void outages(const caller& who, const outage_query& query, reply<outage_list> answer) override;
  void coverage(const caller& who, const std::optional<monitor_id>& only,
                reply<alert_coverage> answer) override;
  void change(const caller& who, bulk_change wanted, reply<bulk_outcome> answer) override;
  void exchange(const caller& who, bulk_exchange wanted, reply<bulk_results> answer) override;

 private:
  [[nodiscard]] result<cached_monitors> all_of(const account_id& account) const;
  /// All of the caller's, or that one if it is theirs.
  [[nodiscard]] result<cached_monitors> chosen_by(const caller& who,
                                                  const std::optional<monitor_id>& only) const;
  /// Without what checks measure.
  [[nodiscard]] result<fleet_overview> stored_overview(const caller& who) const;
  [[nodiscard]] result<outage_list> stored_outages(const caller& who, outage_query query) const;

  const gateway_services services_;
  const parts parts_;
};

}  // namespace statushive
