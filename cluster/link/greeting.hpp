#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "cluster/link/link.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/result.hpp"

namespace statushive::cluster {

inline constexpr uint32_t link_protocol_version = 1;

/// How members begin: the body of hello and welcome.
struct greeting {
  uint32_t protocol_version = link_protocol_version;
  uint32_t feature_level = 0;
  cluster_id cluster;
  node_id node;
  uint64_t incarnation = 0;
  std::array<size_t, link_streams> windows = link_windows;
  /// Random for each start, because two copies of a data directory count the same incarnations.
  /// Nodes below feature level 9 send neither this nor the address.
  uint64_t process = 0;
  std::string address = {};  ///< HOST:PORT where it listens, for messages to operators.
  /// A member has refused this process as a copy, and none is connected to it.
  bool is_duplicate = false;

  friend bool operator==(const greeting&, const greeting&) = default;
};

[[nodiscard]] std::string encode(const greeting& value);
/// Errors: corruption. A peer of a newer build may have more streams: they are left out.
[[nodiscard]] result<greeting> decode_greeting(std::string_view bytes);

/// On the wire; never renumber.
enum class farewell_reason : uint8_t {
  other = 0,
  stopping = 1,
  removed = 2,  ///< Whom it is said to is no member any more.
  refused = 3,
  call_you = 4,  ///< Whom it is said to does not dial in this pair; it will be dialled.
  duplicate = 5  ///< Another process with the receiver's identity is connected.
};

/// The body of bye.
struct farewell {
  farewell_reason reason = farewell_reason::other;
  std::string text;  ///< UTF-8, for the log.
  friend bool operator==(const farewell&, const farewell&) = default;
};

[[nodiscard]] std::string encode(const farewell& value);
/// Errors: corruption. The text is cut to a line of the log.
[[nodiscard]] result<farewell> decode_farewell(std::string_view bytes);

}  // namespace statushive::cluster
