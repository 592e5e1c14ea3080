#pragma once

#include <string>

#include "actors/gateway/vantage_gateway.hpp"
#include "proto/model/checks/push.hpp"

namespace statushive {

/// For a monitor, on one node.
inline constexpr rate pushes_max{120, std::chrono::minutes(1)};

struct push_access {
  std::string token;  ///< Changes with the monitor's URL. Empty for other types.
  push_state heard;
};

/// Jobs that report by themselves. Errors: not_found `not_found`. Thread-safe.
class push_gateway {
 public:
  virtual ~push_gateway() = default;
  /// For editors. Further errors: permission_denied.
  [[nodiscard]] virtual result<push_access> access_to(const caller& who,
                                                      const monitor_id& id) const = 0;
  /// Answers when the cluster has it; without a signal, only whether the token is good. Further
  /// errors: resource_exhausted `rate_limited`; those of a proposal.
  virtual void push(std::string_view token, std::optional<push_signal> signal,
                    reply<void> answer) = 0;
};

}  // namespace statushive
