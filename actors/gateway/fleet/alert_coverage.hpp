#pragma once

#include "actors/gateway/fleet/monitor_cache.hpp"
#include "actors/gateway/fleet_gateway.hpp"

namespace statushive {

/// Which of the monitors would alert nobody, and which of the account's channels fail. With
/// `lists_recipients`, also whom the monitors alert. Takes time in proportion to the monitors, so
/// it belongs on the thread for long reads. Errors: those of the reads.
[[nodiscard]] result<alert_coverage> coverage_of(const storage::table_reader& state,
                                                 const account_id& account,
                                                 const cached_monitors& monitors,
                                                 bool lists_recipients);

}  // namespace statushive
