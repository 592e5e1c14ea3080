#pragma once

#include <memory>

#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/notification_gateway.hpp"

namespace statushive {

/// notification_gateway over the node's control plane and notifier.
[[nodiscard]] std::unique_ptr<notification_gateway> make_notification_gateway(
    const gateway_services& shared, node_id self);

}  // namespace statushive
