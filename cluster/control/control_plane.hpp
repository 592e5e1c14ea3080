#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/consensus/consensus.hpp"
#include "cluster/exchange/questions.hpp"
#include "proto/model/command.hpp"
#include "proto/model/event.hpp"
#include "proto/vocabulary/figures.hpp"
#include "storage/database/database_figures.hpp"
#include "storage/database/disk_space.hpp"
#include "storage/log/consensus_log.hpp"
#include "storage/store/tables.hpp"

namespace statushive::cluster {

/// Gets what changed in the replicated state. Called on the consensus thread: must only hand over.
class control_listener {
 public:
  virtual ~control_listener() = default;
  /// The state was replaced as a whole (start-up, snapshot): read it anew.
  virtual void on_reset(uint64_t index) = 0;
  virtual void on_applied(uint64_t index, const std::vector<event>& events) = 0;
  /// Something else waits for these channels than before.
  virtual void on_outbox_changed(const std::vector<channel_id>& /*channels*/) {}
};

/// The replicated state as the layers above see it: commands in, answers and events out, typed
/// reads. Owns the control database and the consensus of this node. Thread-safe.
class control_plane {
 public:
  /// How this node reaches the others; all outlive the control plane. The link may run already: a
  /// joining node gets the state by it while it starts.
  struct connections {
    message_port& port;
    cluster::questions& questions;
    /// As exchange::listen; called with null at the stop.
    std::function<void(topic, exchange::receiver)> listen;
  };
  static constexpr std::chrono::milliseconds applied_patience{5'000};
  /// Until a command is answered, whatever happens. Shorter than what the edge waits for a handler.
  static constexpr std::chrono::milliseconds command_patience{8'000};
  static constexpr size_t commands_max = 8192;  ///< That wait for their answer.
  struct options {
    std::string directory;  ///< Of the control database.
    consensus_options consensus;
    /// Elections are timed as the cluster's settings say at this start, not as `consensus` does.
    bool has_cluster_timing = false;
    /// Makes the first command of a new cluster; called only when there is none yet, also after a
    /// crash between the founding of the consensus and that command. Null: the database must be
    /// founded already, or `is_joining`.
    std::function<result<command>()> found_with;
    /// An empty database waits for the state of the cluster that has admitted this node.
    bool is_joining = false;
    /// Null: a node without others.
    std::optional<connections> peers;
    /// How long a command or a barrier waits for a leader; shorter than its caller does.
    std::chrono::milliseconds patience = command_patience;
    /// How long a joining node's start waits for the state.
    std::chrono::milliseconds joining_patience{600'000};
    /// Gets a line now and then while the start waits. May be null.
    std::function<void(const std::string& line)> log;
  };
  /// Called once, with the outcome of the command or why it has none (see proposal_done).
  using done = std::function<void(command_result)>;

  /// How far the way to the leader is used, and how much may wait there.
  struct routing_counters {
    uint64_t commands_repeated = 0;  ///< Attempts behind the first one of each command.
    uint64_t refused = 0;            ///< Commands and barriers, for want of room.
    uint64_t expired = 0;            ///< That waited longer than the patience.
    uint64_t barrier_rounds = 0;
    size_t waiting_commands = 0;
    size_t waiting_commands_max = 0;
    size_t waiting_barriers = 0;
    size_t waiting_barriers_max = 0;
    static const figure_rows<routing_counters> figures;
  };

  /// The listener gets a reset before start returns. `listener` and `space` must outlive the
  /// object. Errors beside those of the consensus and the database: deadline_exceeded `not_joined`
  /// when the state did not arrive in time; failed_precondition `cluster_address_missing` without
  /// connections on a state that has other members.
  [[nodiscard]] static result<std::unique_ptr<control_plane>> start(const options& settings,
                                                                    const storage::environment& env,
                                                                    storage::disk_space& space,
                                                                    control_listener& listener,
                                                                    consensus::failed on_failure);
  virtual ~control_plane() = default;

  /// Any node takes any command: the leader gets it, and `answer` is called when this node has
  /// applied it, so that whoever was answered sees the change here. While there is no leader the
  /// command waits, up to the patience; where its outcome is unknown it is asked for again, which
  /// its request id makes harmless. Errors: unavailable `no_leader`, `queue_full`, `stopping`,
  /// `no_space`; deadline_exceeded `outcome_unknown`; invalid_argument `command_too_large`, and
  /// `invalid_command` for one that would not decode, such as with text that is not UTF-8;
  /// failed_precondition `feature_level_too_low` while a member is too old for it.
  virtual void propose(const command& change, done answer) = 0;
  /// What is read here afterwards misses nothing that was answered anywhere before the call.
  virtual void read_barrier(barrier_done answer) = 0;
  /// The same for everything up to a log index, as a client brings it from another node; for at
  /// most applied_patience. Errors: deadline_exceeded `not_applied_yet`, unavailable `stopping`,
  /// `queue_full`.
  virtual void when_applied(uint64_t index, barrier_done answer) = 0;
  /// How old what this node shows may be: 0 on a leader, else the time since it last heard of one.
  /// Nothing while it never has.
  [[nodiscard]] virtual std::optional<std::chrono::milliseconds> staleness() const = 0;

  // Membership in the consensus. See consensus; the first is for the leader alone, the second is
  // handed on to it.
  virtual void change_member(node_id whom, member_change how, change_done answer) = 0;
  virtual void transfer_leadership(node_id whom, change_done answer) = 0;
  /// What this node has applied so far.
  [[nodiscard]] virtual storage::table_reader view() const = 0;
  /// All of what this node has applied, as it is now; for as long as a backup takes. Errors:
  /// corruption, unavailable `storage_failed`.
  [[nodiscard]] virtual result<std::unique_ptr<storage::state_snapshot>> snapshot() const {
    return error(errc::unavailable, "storage_failed", "there is no database to read");
  }
  /// Names what view() shows: whoever gets the same number twice knows that nothing changed in
  /// between, so what was read after the first time still holds at the second. None while a change
  /// is being made. Cheap.
  [[nodiscard]] virtual std::optional<uint64_t> state_version() const = 0;
  [[nodiscard]] virtual consensus_status status() const = 0;
  /// For operators; zeros where there is no consensus or no database.
  [[nodiscard]] virtual consensus_counters counters() const { return {}; }
  [[nodiscard]] virtual storage::database_figures database() const { return {}; }
  [[nodiscard]] virtual routing_counters routing() const { return {}; }
  /// Idempotent. No callback comes after it returned.
  virtual void stop() = 0;
};

}  // namespace statushive::cluster
