#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <span>
#include <unordered_map>
#include <vector>

#include "actors/gateway/history/state_spans.hpp"
#include "actors/gateway/monitor_gateway.hpp"
#include "cluster/control/control_plane.hpp"
#include "proto/vocabulary/event_position.hpp"
#include "proto/vocabulary/figures.hpp"

namespace statushive {

/// A monitor as it was at one moment.
class cached_monitor {
 public:
  explicit cached_monitor(monitor value) : value_(std::move(value)) {}

  [[nodiscard]] const monitor& value() const { return value_; }
  /// Read at the first call. REQUIRES: on the thread for long reads. Errors: those of the read.
  [[nodiscard]] result<const state_spans*> past(const storage::table_reader& state) const;

 private:
  const monitor value_;
  mutable std::optional<state_spans> past_;
};

using cached_monitors = std::vector<std::shared_ptr<const cached_monitor>>;

[[nodiscard]] std::vector<const monitor*> values_of(const cached_monitors& monitors);

struct cached_page {
  cached_monitors monitors;
  uint32_t total = 0;
};

/// The monitors that lists have asked for, decoded. Never behind the state: each question first
/// reads the events since the last one and forgets the monitors that they name. Thread-safe.
class monitor_cache {
 public:
  /// About 1.3 KB each, and 24 for each change of state. Beyond, monitors are read each time.
  static constexpr size_t monitors_max = 100'000;
  /// With more events since the last question, forgetting all is quicker than reading them.
  static constexpr size_t events_max = 2'000;
  static constexpr size_t pages_max = 256;

  /// `control` outlives the object.
  explicit monitor_cache(const cluster::control_plane& control) : control_(control) {}

  /// In their order, without those that are gone. Errors: those of the reads.
  [[nodiscard]] result<cached_monitors> find(std::span<const monitor_id> ids) const;
  /// Kept until anything in the state changes. Errors: those of the reads.
  [[nodiscard]] result<std::shared_ptr<const cached_page>> list(const account_id& account,
                                                                const monitor_query& query) const;

  struct statistics {
    uint64_t monitors = 0;
    uint64_t misses = 0;

    static const figure_rows<statistics> figures;
  };
  [[nodiscard]] statistics counters() const;

 private:
  [[nodiscard]] result<void> add_found(std::span<const monitor_id> ids, cached_monitors& to) const;
  [[nodiscard]] result<void> catch_up() const;

  const cluster::control_plane& control_;
  mutable std::mutex mutex_;
  mutable std::unordered_map<monitor_id, cached_monitors::value_type> known_;
  mutable std::map<std::pair<account_id, monitor_query>, std::shared_ptr<const cached_page>> pages_;
  mutable std::optional<uint64_t> state_version_;
  mutable event_position followed_;  ///< What is known is at least as new as this event.
  mutable uint64_t misses_ = 0;
};

}  // namespace statushive
