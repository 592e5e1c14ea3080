#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "cluster/link/link.hpp"
#include "proto/vocabulary/ids.hpp"

namespace statushive::cluster {

/// Tells the link where the other members are: takes their HOST:PORT as the cluster knows it, and
/// resolves names on a thread of its own, so that no slow name server holds up the links. What a
/// name meant last stays until it means something else. Thread-safe.
class peer_directory {
 public:
  struct member_address {
    node_id id;
    std::string address;  ///< HOST:PORT, or empty.
    friend bool operator==(const member_address&, const member_address&) = default;
  };
  /// The numeric addresses that a name stands for, none when it cannot be resolved. May block.
  using resolver = std::function<std::vector<std::string>(const std::string& host)>;

  struct intervals {
    std::chrono::milliseconds regular{30'000};
    /// While a name is unknown, or a peer with a name is not connected.
    std::chrono::milliseconds urgent{3'000};
  };

  /// `over` outlives the object or its stop().
  explicit peer_directory(link& over);
  peer_directory(link& over, resolver names, intervals often);
  ~peer_directory();
  peer_directory(const peer_directory&) = delete;
  peer_directory& operator=(const peer_directory&) = delete;

  /// All other members (this node may be among them), once for each address to try. Addresses
  /// without names reach the link before this returns.
  void set_members(std::vector<member_address> members);
  /// The link is not called any more when this returns. Does not wait for a name server.
  /// Idempotent.
  void stop();

 private:
  class state;
  std::shared_ptr<state> state_;
};

/// What the system's resolver says, IPv4 first.
[[nodiscard]] std::vector<std::string> resolve_host(const std::string& host);

}  // namespace statushive::cluster
