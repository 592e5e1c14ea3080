#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/gateway/history_gateway.hpp"
#include "actors/gateway/identity/rate_limiter.hpp"
#include "actors/gateway/reply.hpp"
#include "proto/model/monitor.hpp"

namespace statushive {

/// What one node found in a check that is not stored.
struct tried_check {
  std::string node;
  std::string zone;
  check_result result = check_result::no_data;  ///< Also of a node that does not answer.
  failure_reason reason = failure_reason::none;
  std::string message;
  std::optional<uint16_t> status_code;
  std::chrono::milliseconds response_time{};
  std::string address;  ///< Empty: it did not come to one.
  std::optional<certificate_facts> certificate;
  std::optional<check_timings> timings;
};

/// For an account, on one node.
inline constexpr rate trials_max{30, std::chrono::minutes(1)};
/// A longer time-out is cut to it: the edge must answer.
inline constexpr std::chrono::seconds trial_timeout_max{20};

/// How busy a node is. On the wire; members are only appended.
struct node_load {
  node_id node;
  uint64_t checks_per_minute = 0;
  std::chrono::milliseconds start_delay_p99{};  ///< An upper bound, over the last minute.
  uint64_t disk_free_bytes = 0;
  uint64_t disk_total_bytes = 0;
  uint64_t heartbeat_files_bytes = 0;

  static const record& rows();
  friend bool operator==(const node_load&, const node_load&) = default;
};

/// Asks all nodes at once. Errors: permission_denied `role_too_low`, `scope_missing`; unavailable
/// `stopping`, `storage_failed`. Thread-safe.
class vantage_gateway {
 public:
  virtual ~vantage_gateway() = default;
  /// For editors; by the nodes' names. Further errors: invalid_argument at the field;
  /// resource_exhausted `rate_limited`.
  virtual void try_check(const caller& who, monitor_spec spec,
                         reply<std::vector<tried_check>> answer) = 0;
  /// Has its owner check the monitor, which counts like any check, and as a trial. Answers the
  /// first attempt. Further errors: not_found, permission_denied `not_owner`; invalid_argument at
  /// `active`; unavailable `unanswered`.
  virtual void check_now(const caller& who, const monitor_id& id,
                         reply<shown_heartbeat> answer) = 0;
  /// For administrators: of the nodes that answer within a second.
  virtual void loads(const caller& who, reply<std::vector<node_load>> answer) = 0;
};

}  // namespace statushive
