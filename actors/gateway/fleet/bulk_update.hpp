#pragma once

#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/fleet_gateway.hpp"

namespace statushive {

/// Changes the monitors with the ids, some at a time. What has not had its turn when the cluster
/// stops answering, or after 15 seconds, is refused. Services and gateway outlive the answer.
void update_each(const gateway_services& with, monitor_gateway& monitors, const caller& who,
                 const bulk_change& wanted, reply<bulk_outcome> answer);

/// The same for deletions and creations.
void exchange_each(const gateway_services& with, monitor_gateway& monitors, const caller& who,
                   const bulk_exchange& wanted, reply<bulk_results> answer);

}  // namespace statushive
