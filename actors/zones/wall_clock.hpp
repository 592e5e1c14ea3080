#pragma once

#include <chrono>
#include <string>

#include "proto/model/notifications/notification_rule.hpp"
#include "proto/vocabulary/time.hpp"

namespace date {
class time_zone;
}

namespace statushive {

/// A moment as clocks on a wall show it.
struct wall_time {
  std::chrono::local_days day;
  std::chrono::minutes of_day{0};
  std::string zone;  ///< What people there call it at that time, `CEST`, or `UTC+03` without name.
};

/// A time zone of the system's database (the package tzdata). Immutable; costs a pointer.
class wall_clock {
 public:
  /// A zone that the database does not have is UTC.
  explicit wall_clock(const std::string& iana_name);

  [[nodiscard]] wall_time at(timestamp moment) const;
  /// The later one where clocks show it twice; where they skip it, when they do.
  [[nodiscard]] timestamp moment_of(std::chrono::local_days day, std::chrono::minutes of_day) const;
  /// From the beginning of the moment's year, for ten years.
  [[nodiscard]] std::vector<zone_offset> offsets(timestamp moment) const;

 private:
  const date::time_zone* zone_;  ///< Lives as long as the process; null: UTC.
};

}  // namespace statushive
