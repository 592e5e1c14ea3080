#pragma once

#include <atomic>
#include <utility>
#include <vector>

#include "cluster/control/control_plane.hpp"

namespace statushive {
class gateways;
}

namespace statushive::rest {

/// Writes a log line for each committed change that an operator wants to read about, and passes
/// everything on to the others who listen.
class event_log final : public cluster::control_listener {
 public:
  /// All must outlive the object.
  explicit event_log(std::vector<cluster::control_listener*> others) : others_(std::move(others)) {}

  /// From now on tells the gateways, too, which must outlive the control plane's last callback.
  void tell(gateways& edge);

  void on_reset(uint64_t index) override;
  void on_applied(uint64_t index, const std::vector<event>& events) override;
  void on_outbox_changed(const std::vector<channel_id>& channels) override;

 private:
  const std::vector<cluster::control_listener*> others_;
  std::atomic<gateways*> edge_{nullptr};
};

}  // namespace statushive::rest
