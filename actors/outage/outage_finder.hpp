#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "actors/outage/kept_failure.hpp"
#include "proto/model/monitor.hpp"
#include "storage/store/monitors/recorded_past.hpp"

namespace statushive::actors {

/// A run of failed checks in a monitor's heartbeats.
struct found_outage {
  heartbeat first;  ///< The first failed check, as `down`.
  timestamp last_slot;
  std::optional<timestamp> ended_at;  ///< Absent while it goes on.
  uint32_t failed_checks = 0;
  /// It began before the search did, so its recorded part may be out of sight.
  bool is_partial = false;
  /// Only one node saw it, and another node's successes suggest that the fault was that node's.
  bool is_contradicted = false;
  /// The oldest kept failures that belong to it, at most outage_finder::kept_max, as `down`.
  std::vector<heartbeat> kept;
};

/// Finds the outages in one monitor's heartbeats. A row of kept failures counts once a check with a
/// result follows it, unless another node saw the target up just before or just after the row. An
/// outage that a pause interrupts is left out. No thread, no clock: pure.
class outage_finder {
 public:
  static constexpr size_t kept_max = 1024;

  /// Heartbeats before the slot `from` only give context. Those of the pauses are ignored: a node
  /// that is cut off goes on checking.
  outage_finder(const monitor_spec& spec, timestamp from,
                std::vector<storage::recorded_past::span> pauses = {});

  /// The longest time between two results of a node that retries a check and waits for witnesses.
  [[nodiscard]] static std::chrono::milliseconds reach_of(const monitor_spec& spec);

  /// REQUIRES: the slots rise.
  void add(const heartbeat& beat);

  struct findings {
    std::vector<found_outage> outages;  ///< The oldest first.
    /// The first slot of the kept failures at the end, which nothing decides yet.
    std::optional<timestamp> undecided_from;
  };
  /// Comes last.
  [[nodiscard]] findings finish();

 private:
  struct sighting {
    outage_evidence evidence = outage_evidence::none;
    node_id node;
    timestamp slot;
    timestamp at;
  };
  /// Failures in a row, and what came before them.
  struct run {
    found_outage outage;
    sighting before;
    sighting last;
    bool is_of_one_node = true;
    bool has_targets_answer = false;
  };

  void extend(std::optional<run>& failures, const heartbeat& failed, const sighting& seen) const;
  void decide_kept(const sighting& next);
  void add_success(const sighting& seen);
  [[nodiscard]] bool is_contradicted_before(const run& failures) const;
  [[nodiscard]] bool is_contradicted_after(const run& failures, const sighting& next) const;
  [[nodiscard]] bool is_contradicted(const run& failures, const sighting& next) const;

  std::chrono::milliseconds interval_;
  std::chrono::milliseconds reach_;
  uint8_t recover_after_;
  bool is_push_;
  bool asks_witnesses_;
  timestamp from_;
  std::vector<storage::recorded_past::span> pauses_;

  sighting previous_;
  std::optional<run> kept_;  ///< Not decided yet.
  std::optional<run> open_;
  uint8_t successes_ = 0;  ///< In a row, since the last failure of open_.
  std::vector<found_outage> found_;
};

}  // namespace statushive::actors
