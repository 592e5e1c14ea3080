#pragma once

// Private to cluster/control.

#include <atomic>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/control/control_plane.hpp"
#include "storage/store/replicated_state.hpp"

namespace statushive::cluster {

/// Counts the changes of the state, each twice: odd while one is made. What is applied becomes
/// visible only after `begin_change`, and is visible before `end_change`. Written by one thread.
class change_counter {
 public:
  void begin_change() {
    if (const auto now = count_.load(std::memory_order_relaxed); now % 2 == 0) count_ = now + 1;
  }
  void end_change() {
    if (const auto now = count_.load(std::memory_order_relaxed); now % 2 == 1) count_ = now + 1;
  }
  [[nodiscard]] std::optional<uint64_t> current() const {
    const auto now = count_.load();
    if (now % 2 == 1) return {};
    return now;
  }

 private:
  std::atomic<uint64_t> count_{0};
};

/// Feeds committed commands to the replicated state, and what became of them to the listener once
/// it is written. Runs on the consensus thread.
class control_machine final : public state_machine {
 public:
  explicit control_machine(control_listener& listener) : listener_(listener) {}

  result<std::string> apply(uint64_t index, std::string_view encoded,
                            storage::state_transaction& batch) override;
  void applied(uint64_t index) override;
  void replacing() override { version_.begin_change(); }
  void reset(uint64_t index) override;

  /// Any thread.
  [[nodiscard]] std::optional<uint64_t> version() const { return version_.current(); }

 private:
  storage::replicated_state state_;
  control_listener& listener_;
  change_counter version_;
  std::vector<std::pair<uint64_t, std::vector<event>>> unpublished_;
  std::vector<channel_id> stirred_;
};

}  // namespace statushive::cluster
