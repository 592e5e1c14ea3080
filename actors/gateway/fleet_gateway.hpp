#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/gateway/history_gateway.hpp"
#include "actors/gateway/monitor_gateway.hpp"
#include "proto/model/notifications/channel.hpp"
#include "proto/vocabulary/event_position.hpp"

namespace statushive {

struct overview_row {
  std::shared_ptr<const statushive::monitor> monitor;
  std::optional<std::chrono::milliseconds> response_time;  ///< Of the latest check, if it was good.
  bool is_stale = false;                                   ///< As in monitor_overview.
  std::optional<uint32_t> uptime_30d_basis_points;         ///< By its states, not by its checks.
  std::string day;                                         ///< See day_of.
  std::optional<timestamp> certificate_expires_at;         ///< Where a warning about it was sent.
};

/// Of an account with more, the overview has the first ones by name.
inline constexpr uint32_t overview_monitors_max = 100'000;

struct fleet_overview {
  event_position as_of;  ///< No event up to this one is missing; later ones may be contained.
  timestamp at;
  std::string node;  ///< The name of the one that answers.
  uint32_t total = 0;
  std::vector<overview_row> monitors;  ///< By name, then id.
};

inline constexpr uint32_t pulse_checks_max = 40;
inline constexpr size_t pulses_max = 100;

/// A monitor's latest checks with a result.
struct monitor_pulse {
  monitor_id id;
  bool is_stale = false;
  std::vector<heartbeat> checks;  ///< Oldest first.
};

inline constexpr uint32_t outage_list_limit_max = 500;

struct outage_query {
  time_range range;  ///< By default the day up to now, or up to `to`.
  std::optional<monitor_id> monitor;
  uint32_t limit = 50;
  uint32_t offset = 0;
};

/// A time in which a monitor was down or degraded.
struct listed_outage {
  monitor_id monitor;
  std::string monitor_name;
  monitor_state state = monitor_state::down;
  failure_reason reason = failure_reason::none;
  timestamp began_at;
  std::optional<timestamp> ended_at;
  std::optional<incident_id> incident;
};

struct outage_list {
  std::vector<listed_outage> outages;  ///< Newest first.
  uint32_t total = 0;
};

inline constexpr uint32_t bulk_monitors_max = 5'000;

struct bulk_change {
  std::vector<monitor_id> ids;
  std::optional<monitor_query> filter;  ///< In place of the ids; its paging does not count.
  monitor_patch patch;
};

struct bulk_outcome {
  struct refusal {
    monitor_id id;
    std::string code;
    std::string message;
  };
  uint32_t changed = 0;  ///< With those that were as wanted before.
  std::vector<refusal> refused;
};

inline constexpr uint32_t bulk_creations_max = 500;

struct bulk_exchange {
  std::vector<monitor_id> to_delete;
  std::vector<monitor_draft> to_create;
};

/// In the order in which they were done.
using bulk_results = std::vector<result<monitor_id>>;

inline constexpr size_t unalerted_listed_max = 100;

/// Whether outages would reach anybody.
struct alert_coverage {
  struct named_monitor {
    monitor_id id;
    std::string name;
  };
  struct failing_channel {
    channel_id id;
    std::string name;
    bool is_broken = false;
    std::string error;
  };
  struct recipient {
    channel_id id;
    std::string name;
    std::chrono::seconds after{0};  ///< From the start of an outage.
  };
  bool has_channels = false;
  uint32_t unalerted_count = 0;  ///< Active monitors that no active channel gets alerts for.
  std::vector<named_monitor> unalerted;  ///< The first unalerted_listed_max, by name.
  std::vector<failing_channel> failing_channels;
  std::vector<recipient> recipients;  ///< Only when one monitor was asked for; the earliest first.
};

/// All monitors of an account at once. Errors: unavailable `queue_full`, `stopping`,
/// `storage_failed`; corruption. Thread-safe.
class fleet_gateway {
 public:
  virtual ~fleet_gateway() = default;
  /// Answers on a thread that may take its time with it.
  virtual void overview(const caller& who, reply<fleet_overview> answer) = 0;
  /// By id; what is gone or another account's is left out. REQUIRES: at most pulses_max ids
  virtual void pulses(const caller& who, std::vector<monitor_id> ids,
                      reply<std::vector<monitor_pulse>> answer) = 0;
  /// Further errors: not_found, permission_denied `not_owner`; invalid_argument at `from`.
  virtual void outages(const caller& who, const outage_query& query, reply<outage_list> answer) = 0;
  /// Of all monitors, or only of one. Further errors: not_found, permission_denied `not_owner`.
  virtual void coverage(const caller& who, const std::optional<monitor_id>& only,
                        reply<alert_coverage> answer) = 0;
  /// Each by itself, as monitor_gateway::update does it. Further errors: permission_denied;
  /// invalid_argument at `filter` when it lets more than bulk_monitors_max through.
  virtual void change(const caller& who, bulk_change wanted, reply<bulk_outcome> answer) = 0;
  /// Each by itself, the deletions first. Further errors: permission_denied.
  virtual void exchange(const caller& who, bulk_exchange wanted, reply<bulk_results> answer) = 0;
};

}  // namespace statushive
