#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "proto/model/account.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/time.hpp"
#include "storage/encoding/day_rollup.hpp"

namespace statushive::storage {

/// How long heartbeats are kept; one column family each. Stored in backups; never renumber.
enum class history_class : uint8_t { days_7 = 1, days_90 = 2, days_365 = 3 };
inline constexpr std::array all_history_classes{history_class::days_7, history_class::days_90,
                                                history_class::days_365};
[[nodiscard]] std::chrono::days days_of(history_class kept);
/// The shortest that keeps at least what the plan promises.
[[nodiscard]] history_class class_of(plan paid_for);

/// Day roll-ups are kept this long on every plan.
inline constexpr std::chrono::days day_rollups_kept{400};

/// What the replicated state says about keeping heartbeats, at one moment: which monitors exist,
/// whose they are, and which plan their account had when. Read from the state as a whole
/// (retention_source.hpp) and then constant; a table that is older than the state keeps too much,
/// never too little. Thread-safe once it is filled.
class retention_table {
 public:
  /// Numbers below `next` have been given out: what is not added of them is deleted.
  explicit retention_table(monitor_number next, day_row newest = day_row::times)
      : newest_row_(newest), next_(next) {}

  void add(const account& owner);
  /// REQUIRES: the account was added.
  void add(monitor_number monitor, const account_id& owner);

  [[nodiscard]] bool is_deleted(monitor_number monitor) const {
    return monitor < next_ && !owners_.contains(monitor);
  }
  /// The class that was in force at the hour's start; nothing for a monitor that is deleted or not
  /// known yet.
  [[nodiscard]] std::optional<history_class> class_at(monitor_number monitor, uint32_t hour) const;
  /// What is older was cut by a move to another plan; timestamp::min() where nothing was.
  [[nodiscard]] timestamp cut_before(monitor_number monitor) const;
  /// Monitors whose accounts were ever cut, with when.
  [[nodiscard]] std::vector<std::pair<monitor_number, timestamp>> cut_monitors() const;

  [[nodiscard]] size_t monitors() const { return owners_.size(); }
  /// The form of day roll-ups that all members of the cluster can read.
  [[nodiscard]] day_row newest_row() const { return newest_row_; }

 private:
  struct account_history {
    plan now = plan::free;
    std::vector<plan_change> changes;
    timestamp cut_before = timestamp::min();
  };

  day_row newest_row_;
  monitor_number next_;
  std::vector<account_history> accounts_;
  std::unordered_map<account_id, uint32_t> account_index_;
  std::unordered_map<monitor_number, uint32_t> owners_;  ///< Into accounts_.
};

}  // namespace statushive::storage
