#pragma once

#include <array>
#include <bitset>
#include <optional>
#include <string_view>

#include "actors/zones/wall_clock.hpp"
#include "proto/vocabulary/result.hpp"

namespace statushive::checks {

/// The five fields of crontab(5) with lists, ranges, steps and names, or `@daily` and the like. A
/// value.
class cron_schedule {
 public:
  /// Errors: invalid_argument at `cron`, with the field and its range.
  [[nodiscard]] static result<cron_schedule> parse(std::string_view text);

  /// Nothing for a day that never comes. A time that the clocks skip is due when they do; one that
  /// they show twice, the second time.
  [[nodiscard]] std::optional<timestamp> next_after(timestamp moment, const wall_clock& zone) const;

 private:
  [[nodiscard]] bool has_day(std::chrono::local_days day) const;

  std::array<std::bitset<60>, 5> fields_;
  bool is_either_day_ = false;  ///< Of the month or of the week: where neither begins with `*`.
};

}  // namespace statushive::checks
