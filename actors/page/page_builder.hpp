#pragma once

#include <functional>

#include "actors/gateway/control/job_thread.hpp"
#include "actors/roles/page_ports.hpp"
#include "cluster/reading/heartbeat_readers.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {
class control_plane;
}

namespace statushive::actors {

/// Makes pages from the replicated state and the heartbeats, on two threads: one that is quick, for
/// what changes, and one that may wait for the disk, for the past. What customers read for
/// themselves has another one (job_thread of the gateways), so none delays the others.
class page_builder final : public page_source {
 public:
  using renderer = std::function<rendered_page(const public_page&)>;

  struct parts {
    const cluster::control_plane& control;
    const cluster::heartbeat_readers& heartbeats;
    const clock& time;
    renderer render;  ///< On any thread.
  };

  /// Control plane, heartbeats and clock must outlive the object. Each page has one question of
  /// each kind at a time, so `pages_max` bounds the queues.
  page_builder(parts from, size_t pages_max);

  void build(const status_page_id& id, figures with, built done) override;
  void measure(const built_page& page, figures earlier, measured done) override;
  /// What a page that is not stored would show; on the caller's thread.
  [[nodiscard]] result<public_page> view_draft(const status_page& draft) const;
  /// Waits for what is under way; the others are answered with `stopping`. Idempotent.
  void stop();

 private:
  [[nodiscard]] result<built_page> built_now(const status_page_id& id, const figures& with) const;
  [[nodiscard]] result<figures> measured_now(const built_page& page, const figures& earlier) const;

  const parts parts_;
  job_thread quick_;
  job_thread slow_;
};

}  // namespace statushive::actors
