#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "cluster/consensus/consensus.hpp"
#include "cluster/control/node_trouble.hpp"
#include "proto/vocabulary/figures.hpp"
#include "storage/heartbeat/journal/journal_writer.hpp"

namespace statushive::rest {

/// Notices the parts of this node that have work and do not get on with it. A part that is slow
/// but finishes steps is not stalled, and a pause of the whole process does not count. Without
/// thread and clock; thread-safe.
class stall_watch {
 public:
  static constexpr std::chrono::milliseconds look_every{500};
  /// At most so much counts between two looks; the rest was a pause of the process.
  static constexpr std::chrono::seconds step_max{1};
  /// After so long without progress a part is stalled, and after so long with it, it has recovered.
  static constexpr std::chrono::seconds patience{5};
  /// A step that takes so long begins the recovery again.
  static constexpr std::chrono::seconds slow_step{2};

  enum class part : uint8_t { log, apply, catch_up, journal, checks, scheduler };
  static constexpr size_t parts = 6;

  struct readings {
    cluster::consensus_status consensus;
    storage::journal_writer::statistics journal;
    steady_time checks_turned_at;  ///< check_engine::statistics::turned_at
    uint64_t scheduler_steps = 0;  ///< Grows while actors run.
  };

  explicit stall_watch(std::string node_name) : name_(std::move(node_name)) {}

  /// Called every look_every, by a thread that waits for no disk. Returns the stalled parts, in
  /// words for the operator.
  [[nodiscard]] cluster::node_troubles look(const readings& seen, steady_time now);
  [[nodiscard]] bool is_stalled(part which) const;
  void show(figure_list& out) const;

 private:
  struct history {
    std::optional<uint64_t> step;  ///< That it was at; nothing while it had no work.
    steady_time::duration still{};
    steady_time::duration well{};
    bool is_stalled = false;
    uint64_t stalls = 0;
  };
  void note(part which, bool has_work, uint64_t step, steady_time::duration passed);
  [[nodiscard]] history& of(part which) { return parts_.at(static_cast<size_t>(which)); }

  const std::string name_;
  mutable std::mutex mutex_;  ///< Of what follows.
  std::optional<steady_time> looked_at_;
  std::array<history, parts> parts_;
};

}  // namespace statushive::rest
