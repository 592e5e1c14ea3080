#pragma once

#include <functional>

#include "proto/model/command.hpp"
#include "storage/store/tables.hpp"

namespace statushive::notify {

/// What the notifier's parts need of the cluster. Tests have one in virtual time.
class cluster_port {
 public:
  virtual ~cluster_port() = default;
  [[nodiscard]] virtual node_id self() const = 0;
  [[nodiscard]] virtual bool is_leader() const = 0;
  [[nodiscard]] virtual storage::table_reader view() const = 0;
  /// As the node's own. `done` comes later, on the caller's thread, when view() shows the change.
  virtual void propose(command_body body, std::function<void(const command_result&)> done) = 0;
};

}  // namespace statushive::notify
