#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "cluster/control/control_plane.hpp"
#include "cluster/identity/cluster_key.hpp"
#include "proto/vocabulary/figures.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/random.hpp"
#include "proto/vocabulary/time.hpp"
#include "proto/vocabulary/worker.hpp"

namespace statushive::cluster {

/// Takes new nodes into the cluster, on any member: checks the join token, has the member's row
/// written, and hands over certificate and cluster key. A node that knows the cluster secret needs
/// no token, and replaces the member that had its address. One guest at a time, on a thread of its
/// own; the link bounds how many come (guests_max, guests_burst). Thread-safe.
class admission {
 public:
  /// All outlive the object.
  struct parts {
    control_plane& control;
    const cluster_key& key;
    node_id self;
    const clock& time;
    random_source& random;
    /// link::answer_guest
    std::function<void(uint64_t guest, std::string answer)> answer;
    /// Who has joined, and who was refused and why; without secrets. Any thread.
    std::function<void(const std::string& line)> log;
    /// Whether `old` is gone, and `successor` has its address now; else why not. May block for
    /// seconds. Null: no member is replaced, and no peer admitted at a member's address.
    std::function<result<void>(const member& old, node_id successor)> check_gone = {};
  };
  static constexpr size_t waiting_max = 16;
  /// Less than the link keeps a guest waiting. Whoever missed the answer asks again.
  static constexpr std::chrono::seconds patience{9};

  explicit admission(parts around);
  ~admission();
  admission(const admission&) = delete;
  admission& operator=(const admission&) = delete;

  /// exchange::hooks::on_guest. Only hands over; beyond waiting_max the guest is told to come
  /// again.
  void ask(uint64_t guest, std::string request);
  /// The same for a node that has proved to know the cluster secret. `answer` is called on any
  /// thread, at most once.
  void ask_as_peer(std::string request, std::function<void(std::string)> answer);
  /// Ends what is under way without an answer. Does not wait for the control plane, which may be
  /// stopped before or after. Idempotent.
  void stop();

  struct statistics {
    uint64_t admitted = 0;
    uint64_t refused = 0;  ///< For good.
    uint64_t put_off = 0;  ///< For want of a leader or of room.
    size_t waiting = 0;
    static const figure_rows<statistics> figures;
  };
  [[nodiscard]] statistics counters() const;

 private:
  class desk;

  std::shared_ptr<desk> desk_;  ///< Outlives the object while the control plane owes an answer.
  worker worker_{"admission", worker::until_woken, [] {}};
};

}  // namespace statushive::cluster
