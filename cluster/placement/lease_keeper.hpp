#pragma once

// Private to cluster/placement.

#include <chrono>
#include <cstdint>
#include <memory>
#include <span>
#include <string>

#include "cluster/control/node_trouble.hpp"
#include "cluster/exchange/questions.hpp"
#include "cluster/placement/attempts.hpp"
#include "cluster/placement/owner_lease.hpp"
#include "cluster/placement/work_inbox.hpp"

namespace statushive::cluster {

/// Keeps a node's lease alive: asks the leader about three times in its life. Used by one thread.
class lease_keeper {
 public:
  /// Both outlive the object.
  lease_keeper(questions& asked, owner_lease& lease, std::shared_ptr<work_inbox> inbox)
      : questions_(asked), lease_(lease), inbox_(std::move(inbox)) {}

  /// `leader`: none when unknown. `life`: of a lease, as far as this node knows.
  void tick(steady_time now, node_id leader, std::chrono::milliseconds life,
            const node_troubles& own);

  /// Sends the troubles to each of `others`, once a second. A node whose log stands still does not
  /// learn of a new leader, which has to hear why it gets no shards.
  void tell_all(steady_time now, std::span<const node_id> others, const node_troubles& own);

  [[nodiscard]] uint64_t renewed() const { return renewed_; }
  [[nodiscard]] uint64_t missed() const { return missed_; }

 private:
  void take(const result<std::string>& answer, steady_time asked_at);

  questions& questions_;
  owner_lease& lease_;
  const std::shared_ptr<work_inbox> inbox_;
  attempts attempts_{std::chrono::milliseconds(100), std::chrono::milliseconds(300)};
  steady_time now_{};
  steady_time next_telling_{};
  uint64_t renewed_ = 0;
  uint64_t missed_ = 0;
};

/// The leader's answer: how long the lease lives, from the question on.
[[nodiscard]] std::string encode_lease(std::chrono::milliseconds life);
/// Errors: corruption.
[[nodiscard]] result<std::chrono::milliseconds> decode_lease(std::string_view bytes);

}  // namespace statushive::cluster
