#pragma once

#include <chrono>
#include <functional>
#include <list>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "cluster/peers/peer_contact.hpp"
#include "cluster/peers/peer_report.hpp"
#include "proto/model/node_config.hpp"
#include "proto/vocabulary/time.hpp"
#include "proto/vocabulary/worker.hpp"

namespace statushive::cluster {

/// Asks the addresses of --peers and --join again and again, each on a thread of its own, and keeps
/// what they and the nodes that ask have said: reports, conflicts, and where members are now.
/// Thread-safe.
class peer_watch {
 public:
  /// An older answer counts as silence, and so does a first question that takes longer.
  static constexpr std::chrono::seconds report_life{6};
  /// How long a conflict with a node that asked, and a member's address, are remembered.
  static constexpr std::chrono::seconds memory{15};

  /// All outlive the object. The functions are called on any thread.
  struct parts {
    peer_contact& contact;
    const clock& time;
    /// Between two turns of an address.
    std::chrono::milliseconds pause;
    /// Whether to ask in a turn, given how many turns have passed without a question.
    std::function<bool(unsigned idle_turns)> should_ask;
    /// A member has another address than was known. Must only hand over. May be null.
    std::function<void()> on_moved;
    /// Gets each conflict when it begins.
    std::function<void(const std::string& line)> warn;
  };

  /// Begins to ask.
  peer_watch(const node_config& config, parts around);
  /// stop()
  ~peer_watch();
  peer_watch(const peer_watch&) = delete;
  peer_watch& operator=(const peer_watch&) = delete;

  /// Takes note of a node that has asked this one.
  void note_question(const received_peer_message& question);
  /// Cancels the contact and waits for the threads. Idempotent.
  void stop();

  /// One for each address, in the order of the options.
  [[nodiscard]] std::vector<peer_report> reports() const;
  /// Those that last.
  [[nodiscard]] std::vector<peer_conflict> conflicts() const;
  /// Members that have told this node their address lately.
  [[nodiscard]] std::vector<known_member> met() const;
  /// Those, and the members that they have met.
  [[nodiscard]] std::vector<known_member> known_addresses() const;

 private:
  template <class Value>
  struct dated {
    Value value;
    steady_time at;
  };
  using addresses = std::map<node_id, dated<std::string>>;

  void ask(size_t index, const endpoint& address);
  // With the mutex held.
  void note_conflict(const std::string& source, std::optional<peer_conflict> conflict);
  [[nodiscard]] bool note_members(const received_peer_message& from);
  [[nodiscard]] bool note_address(addresses& into, const known_member& one) const;
  void append_recent(const addresses& from, std::vector<known_member>& to) const;

  const parts around_;
  mutable std::mutex mutex_;
  std::vector<dated<peer_report>> reports_;
  /// By the address that was asked. Nodes that ask have one place for each kind, since anybody can.
  std::map<std::string, dated<peer_conflict>> conflicts_;
  addresses met_;
  addresses heard_of_;
  std::list<worker> askers_;
};

}  // namespace statushive::cluster
