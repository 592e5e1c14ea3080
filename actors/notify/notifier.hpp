#pragma once

#include <functional>
#include <memory>
#include <string>

#include "actors/channels/channel_type.hpp"
#include "actors/notify/node_report.hpp"
#include "cluster/control/control_plane.hpp"
#include "cluster/identity/cluster_key.hpp"
#include "proto/model/checks/server_certificate.hpp"

namespace statushive::notify {

/// A node's part in telling people: dispatcher and lookout on a thread of their own, and the
/// threads that send. Made before the control plane, to which it listens, and destroyed after that
/// has stopped. Thread-safe.
class notifier : public cluster::control_listener {
 public:
  struct options {
    channels::channel_types types;
    node_id self;
    std::string public_url;
    std::string watchdog_url;  ///< Fetched now and then while messages can leave; may be empty.
    // On its threads: must only hand over.
    std::function<void(const std::string& line)> log;
    std::function<void(const error&)> on_failure;  ///< The node must end.
  };
  /// Key, clock and random source outlive the object.
  [[nodiscard]] static std::unique_ptr<notifier> make(options settings,
                                                      const cluster::cluster_key& key,
                                                      const clock& time, random_source& random);

  /// Begins. The control plane runs until stop() has returned.
  virtual void run(cluster::control_plane& control) = 0;
  /// Gives attempts under way a moment to end and be recorded. Idempotent.
  virtual void stop() = 0;

  /// Each second or so.
  virtual void note(node_report seen) = 0;
  /// After a check that found warnings_due. Does not block.
  virtual void note(const monitor_id& of, const server_certificate& seen) = 0;
  /// Answers with the message when it waits no more, or after 20 s; at once when 64 ask.
  virtual void await(notification message, std::function<void(notification)> answer) = 0;
  /// Sends a test to a channel that is not saved, from this node, and stores nothing. Answers as
  /// await() does. Errors: unavailable `queue_full` while 8 such tests are under way.
  [[nodiscard]] virtual result<void> test_unsaved(notification message, channel_spec to,
                                                  std::function<void(notification)> answer) = 0;

  [[nodiscard]] virtual const channels::channel_types& types() const = 0;
  /// The node's --public-url; may be empty.
  [[nodiscard]] virtual const std::string& public_url() const = 0;
  /// Errors: unavailable `sender_stalled` when its thread has not moved for 30 s.
  [[nodiscard]] virtual result<void> readiness() const = 0;
  virtual void show(figure_list& out) const = 0;
};

}  // namespace statushive::notify
