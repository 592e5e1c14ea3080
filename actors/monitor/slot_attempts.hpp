#pragma once

#include <cstdint>

#include "proto/model/heartbeat.hpp"

namespace statushive::actors {

/// Which of a slot's checks becomes its heartbeat. A monitor is down only after 1 + retries checks
/// in a row have failed, so a failure that would take it down is repeated within the slot, until a
/// success or the last failure decides. A monitor that is down already has one check per slot: its
/// failures are no news, and its first success is.
///
/// Nothing is written before the slot is decided. Whatever comes between (a pause, another target,
/// another owner, the node's end) therefore costs this slot's heartbeat, which is no data, and
/// leaves nothing half done. No CAF, no clock: pure.
class slot_attempts {
 public:
  /// Checks that our own trouble spoiled between two failures say nothing and are made up for, this
  /// many per slot; the next one decides, as no data.
  static constexpr uint8_t spoiled_max = 3;

  /// The number of the check that is next or in flight, from 1.
  [[nodiscard]] uint8_t current() const { return static_cast<uint8_t>(failed_ + spoiled_ + 1); }
  /// What the current check found. True when it decides; else it is to be repeated. `is_news`: its
  /// result would change the monitor's state. REQUIRES: no earlier one has decided;
  /// retries <= retries_max
  [[nodiscard]] bool decides(check_result found, bool is_news, uint8_t retries);
  /// Nobody else could confirm the failure that has decided: true when another check must show it,
  /// too, because none has yet.
  [[nodiscard]] bool doubt();
  /// What has decided says nothing, because of our own trouble: true when the slot may have
  /// another check for it.
  [[nodiscard]] bool spoil();

 private:
  uint8_t failed_ = 0;
  uint8_t spoiled_ = 0;
};

}  // namespace statushive::actors
