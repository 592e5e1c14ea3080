#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace statushive::tests {

/// The encoded commands of a cluster at the feature level, from its founding on: outages, storms,
/// flapping, rules, acknowledgements, certificates and deliveries with every outcome. Some are
/// refused. Extend it with each level that changes the alert policy.
[[nodiscard]] std::vector<std::string> alert_scenario(uint32_t level);

}  // namespace statushive::tests
