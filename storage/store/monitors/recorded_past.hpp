#pragma once

#include <cstdint>
#include <vector>

#include "proto/model/command.hpp"
#include "storage/store/tables.hpp"

namespace statushive::storage {

/// What the replicated state already knows about a monitor's outages. Both `apply` and the node
/// that searches the heartbeats use it, so they agree on what is missing. It is a plain value.
class recorded_past {
 public:
  /// The slots from `from` up to, but not including, `to`.
  struct span {
    timestamp from;
    timestamp to;  ///< timestamp::max() while it goes on.
  };

  enum class coverage : uint8_t {
    unwatched,     ///< The monitor was paused, or the history does not reach back that far.
    missing,       ///< No recorded outage overlaps the failed checks.
    starts_later,  ///< One does, but the first failed checks came before it.
    recorded
  };
  struct finding {
    coverage is = coverage::unwatched;
    // These describe the earliest recorded outage that overlaps the failed checks.
    span slots;
    timestamp began_at;
  };

  /// Reads enough to judge failed checks from the slot `since` on. Errors: those of reading the
  /// state.
  [[nodiscard]] static result<recorded_past> read(const table_reader& rows, const monitor& subject,
                                                  timestamp since);

  [[nodiscard]] finding find(const record_late_outage& run) const;
  /// The times in which the monitor was paused or in maintenance.
  [[nodiscard]] const std::vector<span>& pauses() const { return pauses_; }

 private:
  struct outage {
    span slots;
    timestamp began_at;
  };

  timestamp known_from_;
  std::vector<outage> outages_;
  std::vector<span> pauses_;
};

}  // namespace statushive::storage
