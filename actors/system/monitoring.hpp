#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/checks/check_engine.hpp"
#include "actors/gateway/pages/pages_in_use.hpp"
#include "actors/gateway/vantage_gateway.hpp"
#include "cluster/control/control_plane.hpp"
#include "cluster/exchange/questions.hpp"
#include "cluster/identity/cluster_key.hpp"
#include "cluster/placement/owner_lease.hpp"
#include "cluster/placement/placement.hpp"
#include "cluster/reading/heartbeat_readers.hpp"
#include "proto/model/settings.hpp"
#include "proto/vocabulary/figures.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/random.hpp"
#include "proto/vocabulary/time.hpp"
#include "storage/heartbeat/heartbeat_database.hpp"
#include "storage/heartbeat/journal/journal_writer.hpp"

namespace statushive::actors {

struct node_counters;

/// The monitoring of one node: its actor system and all its actors, without a word of CAF for who
/// uses it. Owned by the daemon, which starts and ends the parts around it in this order:
///
///   monitoring -> control_plane(listener()) -> heartbeat database, journal_writer
///     -> check_engine(check_sink()) -> run() ... stop() -> check_engine.stop()
///     -> control_plane.stop() -> ~journal_writer -> ~heartbeat_database -> ~monitoring
///
/// stop() comes before the others end, so that shards can still hand over their heartbeats;
/// monitoring itself is destroyed last, because the others' callbacks may reach it until they have
/// ended. Used by one thread, but for what says "any thread", listener() and check_sink().
class monitoring {
 public:
  struct options {
    node_id self;
    unsigned workers = 0;  ///< Of the scheduler; 0: usable_cpus() but the check engine's.
    unsigned wheels = 2;
    /// With the engine, running and queued; beyond, slots have no data.
    size_t checks_in_flight_max = 40'000;
    /// Waiting for the log or in it, one per monitor and about 400 bytes each; beyond, a monitor
    /// asks again after half a minute.
    size_t transitions_open_max = 100'000;
    /// Settings as read at the start, and each change; on an actor's thread: must only hand over.
    /// The engine's address policy follows them without it.
    std::function<void(const settings&)> on_settings;
    /// The replicated state cannot be read: the node must end. On an actor's thread: must only hand
    /// over.
    std::function<void(const error&)> on_failure;
    /// A check saw a certificate, whether or not it ends soon; likewise.
    std::function<void(const monitor_id&, const server_certificate&)> on_ending_certificate = {};
    std::vector<std::string> reference_targets = {};  ///< Valid URLs, as sight.hpp takes them.
  };

  /// What a node of a cluster has of the others. The lease and the questions outlive stop(); the
  /// questions' own stop comes before the end of this object, because answers reach its actors.
  struct neighbours {
    /// Without it no transition is proposed, nor does an incident follow one.
    const cluster::owner_lease& lease;
    /// By these nodes ask each other whether they reach a target.
    cluster::questions& questions;
    /// The cluster's members as this node sees them now, itself among them. Called on any thread:
    /// must not wait for a disk or another node.
    std::function<std::vector<cluster::placement_node>()> members;
    /// What people call a node, likewise; its id where it is no member any more.
    std::function<std::string(node_id)> name_of;
  };

  /// The parts that run() connects the actors to. All outlive stop().
  struct parts {
    cluster::control_plane& control;
    storage::heartbeat_database& database;
    storage::journal_writer& journal;
    checks::check_engine& engine;
    /// Status pages are made for it, in the forms that `render` gives them, on any thread. Null:
    /// none are.
    pages_in_use* pages = nullptr;
    std::function<rendered_page(const public_page&)> render = {};
    const cluster::heartbeat_readers* heartbeats =
        nullptr;  ///< What pages show. Not null with them.
    /// Nothing on a node that others cannot join.
    std::optional<neighbours> others = {};
    const cluster::cluster_key* key = nullptr;  ///< Null where no monitor has secrets.
  };

  /// Clock and random source outlive the object.
  monitoring(options settings, const clock& wall, random_source& random);
  /// stop(), then the end of the actor system. REQUIRES: the parts have ended.
  ~monitoring();
  monitoring(const monitoring&) = delete;
  monitoring& operator=(const monitoring&) = delete;

  /// For control_plane::start; lives as long as the object.
  [[nodiscard]] cluster::control_listener& listener();
  /// For check_engine::start.
  [[nodiscard]] checks::check_engine::sink check_sink();

  /// Starts monitoring what the replicated state says this node has to. REQUIRES: the control plane
  /// was started with listener(). Once.
  void run(const parts& connected);
  /// Ends all actors, and returns when none is left: no new checks, outcomes that come later are
  /// dropped, open batches are with the journal_writer, proposals under way are not waited for.
  /// Milliseconds. Idempotent.
  void stop();

  // For node_hooks. Any thread, between run() and stop(); the second needs parts::pages.
  void try_check(node_id by, const monitor_spec& spec, reply<tried_check> answer);
  [[nodiscard]] result<public_page> view_draft(const status_page& draft) const;
  void check_now(const monitor& subject, reply<heartbeat> answer);

  /// Whether the scheduler has run an actor since the call before. Between run() and stop().
  [[nodiscard]] bool has_turned();
  /// Adds all figures of the actors. Any thread.
  void show(figure_list& out) const;
  /// For who links the roles. Any thread.
  [[nodiscard]] const node_counters& counters() const;

  /// What this node could not do in time, since the start. node_counters says what each means.
  struct losses {
    uint64_t checks_refused = 0;
    uint64_t slots_skipped = 0;
    uint64_t slots_missed = 0;
    uint64_t heartbeats_shed = 0;
    friend bool operator==(const losses&, const losses&) = default;
  };
  /// Any thread.
  [[nodiscard]] losses lost() const;

 private:
  class implementation;
  std::unique_ptr<implementation> implementation_;
};

}  // namespace statushive::actors
