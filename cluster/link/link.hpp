#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/model/node_config.hpp"
#include "proto/vocabulary/figures.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {

/// Independent in order, credit and priority; the first is the most urgent. On the wire; never
/// renumber.
enum class link_stream : uint8_t {
  liveness = 0,
  consensus = 1,
  request = 2,
  replication = 3,
  transfer = 4
};
inline constexpr size_t link_streams = 5;

inline constexpr size_t link_message_bytes_max = 1 << 20;

/// Bytes that may be on their way to a peer in each stream: queued here, in the sockets, or not yet
/// consumed there.
inline constexpr std::array<size_t, link_streams> link_windows{64U << 10, 4U << 20, 1U << 20,
                                                               2U << 20, 1U << 20};

enum class send_outcome : uint8_t { accepted, no_credit, not_connected, too_large };

enum class down_reason : uint8_t {
  closed,
  silent,
  replaced,  ///< By a newer connection of the same node.
  protocol_error,
  removed,  ///< Here or there the other is no member any more.
  stopping
};
/// For the log.
[[nodiscard]] std::string_view name_of(down_reason why);

/// Which connection a message came by. `connection` is new for each one, so that credit for an old
/// one cannot reach its successor.
struct message_origin {
  node_id node;
  uint64_t incarnation = 0;
  uint64_t connection = 0;
};

struct peer_address {
  node_id id;
  /// Numeric, tried in turn; none while they are not known. peer_directory resolves names.
  std::vector<endpoint> addresses;
  friend bool operator==(const peer_address&, const peer_address&) = default;
};

/// Called on the link's thread: must only hand over, and never call stop(). An exception that
/// leaves one of these ends the process.
class link_listener {
 public:
  virtual ~link_listener() = default;
  virtual void peer_up(node_id peer, uint64_t incarnation, uint32_t feature_level) = 0;
  virtual void peer_down(node_id peer, uint64_t incarnation, down_reason why) = 0;
  /// Whoever takes the message owes link::consumed for it, once it no longer holds the bytes.
  virtual void received(const message_origin& from, link_stream on, std::string bytes) = 0;
  /// A message was refused for want of credit, and there is some again.
  virtual void writable(node_id peer, link_stream on) = 0;
  /// A node that is no member yet asks to be admitted; the answer goes to link::answer_guest.
  virtual void guest_asked(uint64_t guest, std::string request) = 0;
  /// The same for a peer_request (frame.hpp), with the channel binding of its connection. Whoever
  /// does not answer lets the guest time out.
  virtual void peer_asked(uint64_t /*guest*/, const std::string& /*request*/,
                          const std::string& /*binding*/) {}
  /// A member says that this node is none any more, which is final. May come again.
  virtual void disowned(node_id by) = 0;
  /// Connections that failed, with the reason; few a minute for each peer or address.
  virtual void log(const std::string& line) = 0;
};

/// The connections of this node to all other members: mutual TLS, ordered messages at most once.
/// Nothing survives a peer_down: protocols resume by their own numbers. Thread-safe.
class link {
 public:
  virtual ~link() = default;

  /// Never blocks.
  [[nodiscard]] virtual send_outcome send(node_id to, link_stream on, std::string bytes) = 0;
  virtual void consumed(const message_origin& from, link_stream on, size_t bytes) = 0;
  /// All other members, with or without a known address. Those who were among them and are not any
  /// more are told that they are removed, now or when they come back.
  virtual void set_peers(std::vector<peer_address> peers) = 0;
  /// Nodes that were members before this one started, and are to be told the same.
  virtual void set_removed(std::vector<node_id> nodes) = 0;
  /// Ends the conversation with a guest; at most guest_answer_max bytes (frame.hpp). A guest that
  /// is gone is no error.
  virtual void answer_guest(uint64_t guest, std::string answer) = 0;
  /// New connections use the node's certificate files as they are now. Errors: failed_precondition
  /// `certificate_unusable`; then everything stays as it is.
  [[nodiscard]] virtual result<void> reload_certificates() = 0;

  struct peer_statistics {
    node_id id;
    bool is_up = false;
    uint64_t incarnation = 0;
    uint32_t feature_level = 0;
    /// When something last came from it; nothing if never.
    std::optional<steady_time> last_heard;
    std::chrono::microseconds round_trip{0};
    uint64_t sent_bytes = 0;
    uint64_t received_bytes = 0;
    uint64_t refused = 0;  ///< Messages, for want of credit.
    std::array<size_t, link_streams> outstanding_bytes{};
    /// Where a second process with the peer's identity runs, which is refused; else empty.
    std::string duplicate_at = {};
    /// The peer refuses this process, because it is connected to another one with this identity.
    bool refuses_as_duplicate = false;
    /// At the latest try, a node with another authority answered at the peer's address.
    bool is_displaced = false;
    static const figure_rows<peer_statistics> figures;
  };
  [[nodiscard]] virtual std::vector<peer_statistics> peers() const = 0;

  struct statistics {
    uint64_t accepted = 0;  ///< Connections.
    uint64_t refused = 0;   ///< Accepted ones that did not get to be a peer's or a guest's.
    uint64_t dialled = 0;
    uint64_t guests = 0;         ///< That asked.
    uint64_t strangers = 0;      ///< Accepted, and not known yet.
    uint64_t strangers_max = 0;  ///< At most so many are kept.
    uint64_t foreign = 0;        ///< Of the refused ones: members of another cluster.
    static const figure_rows<statistics> figures;
  };
  [[nodiscard]] virtual statistics counters() const = 0;
  /// HOST:PORT where it listens.
  [[nodiscard]] virtual endpoint address() const = 0;

  /// Says goodbye; no callback comes after it returned. Idempotent.
  virtual void stop() = 0;
};

}  // namespace statushive::cluster
