#pragma once

#include <array>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <mutex>
#include <string>

#include "cluster/link/greeting.hpp"
#include "cluster/link/link.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {

/// The half of a peer that senders on any thread touch: what waits for the connection, and the
/// credit of both directions. It lives as long as the peer is a member, and begins anew with each
/// connection. Thread-safe.
class peer_channel {
 public:
  explicit peer_channel(node_id peer) : peer_(peer) {}

  struct sending {
    send_outcome outcome = send_outcome::not_connected;
    bool should_wake = false;  ///< The connection does not know yet that there is something.
  };
  [[nodiscard]] sending send(link_stream on, std::string bytes);
  /// True: the connection is to be woken, to return credit.
  [[nodiscard]] bool consumed(const message_origin& from, link_stream on, size_t bytes);
  [[nodiscard]] link::peer_statistics statistics() const;

  // For the connection.

  void open(const greeting& peer, uint64_t connection);
  /// False when another connection is in charge.
  bool close(uint64_t connection);
  /// Appends frames to `out`, credit first and then the most urgent, until it has `size_max` bytes.
  void take_frames(std::string& out, size_t size_max);
  /// Lets the next frames return all credit, and not only what is worth a frame: else the sender of
  /// a message as large as the window might wait for ever.
  void settle_credit();

  enum class credit_outcome : uint8_t { taken, writable_again, too_much };
  [[nodiscard]] credit_outcome credit(link_stream on, size_t bytes);
  /// False when the peer sends more than it has credit for.
  [[nodiscard]] bool take_in(link_stream on, size_t bytes);
  void note(steady_time heard) { last_heard_ = heard.time_since_epoch().count(); }
  void note(std::chrono::microseconds round_trip) { round_trip_us_ = round_trip.count(); }
  /// For the fields of the same names in statistics().
  void set_duplicate_at(std::string address);
  void set_refuses_as_duplicate(bool does);
  void set_displaced(bool is) { is_displaced_ = is; }

 private:
  struct lane {
    // Outgoing.
    std::deque<std::string> queue;
    size_t written = 0;  ///< Of the first in the queue.
    size_t window = 0;   ///< What the peer takes.
    size_t outstanding = 0;
    bool was_refused = false;
    // Incoming.
    size_t held = 0;      ///< Received, and no credit returned yet.
    size_t consumed = 0;  ///< Of those.
  };
  [[nodiscard]] bool owes_credit(size_t stream) const;

  const node_id peer_;
  std::atomic<steady_time::rep> last_heard_{0};
  std::atomic<int64_t> round_trip_us_{0};
  std::atomic<bool> is_displaced_{false};

  mutable std::mutex mutex_;
  bool is_up_ = false;
  bool is_woken_ = false;
  bool should_settle_ = false;
  uint64_t connection_ = 0;
  uint64_t incarnation_ = 0;
  uint32_t feature_level_ = 0;
  uint64_t sent_bytes_ = 0;
  uint64_t received_bytes_ = 0;
  uint64_t refused_ = 0;
  std::string duplicate_at_;
  bool refuses_as_duplicate_ = false;
  std::array<lane, link_streams> lanes_;
};

}  // namespace statushive::cluster
