#pragma once

#include <chrono>
#include <cstdint>
#include <optional>

#include "actors/gateway/reply.hpp"

namespace statushive {

/// How far this node's copy of the replicated state is, for clients that talk to several nodes and
/// are to find on each what they saw on another. Thread-safe.
class replica_position {
 public:
  static constexpr std::chrono::seconds patience{5};

  virtual ~replica_position() = default;

  /// The last log entry that reads here show. Cheap.
  [[nodiscard]] virtual uint64_t applied_index() const = 0;
  /// How old what is read here may be: 0 on the leader; nothing when no leader was heard of yet.
  [[nodiscard]] virtual std::optional<std::chrono::milliseconds> staleness() const = 0;
  /// Answers on a thread that may go on with a request as the edge's own do. Errors: unavailable
  /// `not_applied_yet` after the patience, `queue_full`, `stopping`.
  virtual void when_applied(uint64_t index, reply<void> answer) = 0;
  /// Answers when reads here miss nothing that the cluster had committed at the call: at once on
  /// the only member, otherwise on such a thread. Errors: unavailable `not_applied_yet`, at once
  /// when no leader was heard for longer than the patience.
  virtual void catch_up(reply<void> answer) = 0;
};

}  // namespace statushive
