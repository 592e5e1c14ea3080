#include "proto/model/heartbeat.hpp"

namespace statushive {
const record& heartbeat::rows() {
  return record::numbered<"heartbeat", &heartbeat::monitor, &heartbeat::slot,
                          &heartbeat::start_delay, &heartbeat::attempt, &heartbeat::result,
                          &heartbeat::reason, &heartbeat::response_time, &heartbeat::status_code,
                          &heartbeat::node, &heartbeat::message, &heartbeat::timings,
                          &heartbeat::certificate>();
}

bool is_own_trouble(failure_reason reason) {
  using enum failure_reason;
  // A network that cannot be reached is most often ours: an uplink that is cut, no IPv6. A target
  // that is gone shows as a host that cannot be reached, or as silence. An address that our own
  // rules forbid says nothing about what is there.
  return reason == network_unreachable || reason == blocked_address || reason == cancelled ||
         reason == overloaded || reason == internal || reason == push_awaited;
}

}  // namespace statushive
