#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "proto/model/node_config.hpp"
#include "proto/vocabulary/result.hpp"

namespace statushive::rest {

/// All layers of one running node, started and stopped in the order that their threads need
/// (node.cpp). Used by the main thread.
class node {
 public:
  /// Called on any thread when a part failed for good (a write, the disk): stop the node.
  using failed = std::function<void()>;
  /// Asked on the main thread, in each tick and while the node waits for its peers: whether
  /// somebody has wanted the certificates to be read again since the last call.
  using reload_wanted = std::function<bool()>;

  /// Serves when it returns, which with --peers waits for the others without an end.
  /// Errors: `data_dir_*`, `address_in_use` and others, with a sentence for the operator.
  [[nodiscard]] static result<std::unique_ptr<node>> start(const node_config& config,
                                                           failed on_failure,
                                                           reload_wanted wants_reload);
  virtual ~node() = default;

  /// HOST:PORT where it listens.
  [[nodiscard]] virtual std::string http_address() const = 0;
  /// HOST:PORT for other nodes, `-` when nobody can join.
  [[nodiscard]] virtual std::string cluster_address() const = 0;
  [[nodiscard]] virtual std::string name() const = 0;
  /// Once a second: looks at the disk.
  virtual void tick() = 0;
  /// Whether the threads that serve and schedule have run since this was last true. It asks
  /// neither disk nor leader: their trouble is no reason to kill a node.
  [[nodiscard]] virtual bool is_alive() = 0;
  /// Stops accepting, lets requests end, flushes and ends every thread. Idempotent.
  virtual void stop() = 0;
  /// What went wrong for good, if something did.
  [[nodiscard]] virtual std::optional<error> failure() const = 0;
};

}  // namespace statushive::rest
