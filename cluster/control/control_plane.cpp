#include "cluster/control/control_plane.hpp"

#include <algorithm>
#include <future>
#include <utility>

#include "cluster/consensus/staleness.hpp"
#include "cluster/control/command_check.hpp"
#include "cluster/control/control_machine.hpp"
#include "cluster/control/leader_access.hpp"
#include "proto/model/settings.hpp"
#include "storage/store/cluster/member_store.hpp"
#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/replicated_state.hpp"

namespace statushive::cluster {
namespace {

using std::chrono::milliseconds;

/// Where a node without others sends.
class nobody final : public message_port {
 public:
  send_outcome send(node_id, topic, std::string) override { return send_outcome::not_connected; }
};

class local_control_plane final : public control_plane {
 public:
  local_control_plane(std::unique_ptr<storage::consensus_log> log, storage::disk_space& space,
                      control_listener& listener)
      : log_(std::move(log)), space_(space), machine_(listener) {}

  ~local_control_plane() override { stop(); }

  result<void> start_consensus(const options& settings, consensus::failed on_failure) {
    const auto how_fast = timed(settings);
    if (!how_fast) return how_fast.failure();
    const auto how = settings.found_with   ? beginning::found
                     : settings.is_joining ? beginning::join
                                           : beginning::known;
    if (settings.peers) peers_.emplace(*settings.peers);
    auto started = consensus::start(*how_fast, *log_, machine_, peers_ ? peers_->port : nobody_,
                                    how, std::move(on_failure));
    if (!started) return started.failure();
    consensus_ = std::move(*started);
    if (peers_) hear_others();
    access_ = std::make_unique<leader_access>(leader_access::parts{
        *consensus_, peers_ ? &peers_->questions : nullptr, settings.consensus.self,
        settings.patience, [this] { return view(); }, [this] { return check_room(); }});
    return {};
  }

  void propose(const command& change, done answer) override {
    if (const auto room = check_room(); !room && is_alone()) return answer(room.failure());
    auto encoded = encode(change);
    const auto checked = check_command(encoded, [this] { return view(); });
    if (!checked) return answer(checked.failure());
    access_->propose(std::move(encoded), std::move(answer));
  }

  void read_barrier(barrier_done answer) override { access_->read_barrier(std::move(answer)); }

  void when_applied(uint64_t index, barrier_done answer) override {
    consensus_->when_applied(index, applied_patience, std::move(answer));
  }

  std::optional<milliseconds> staleness() const override {
    return staleness_of(consensus_->status(), clock_.steady_now(), time_suspended());
  }

  void change_member(node_id whom, member_change how, change_done answer) override {
    consensus_->change_member(whom, how, std::move(answer));
  }

  void transfer_leadership(node_id whom, change_done answer) override {
    access_->transfer_leadership(whom, std::move(answer));
  }

  storage::table_reader view() const override { return storage::table_reader(log_->state()); }

  result<std::unique_ptr<storage::state_snapshot>> snapshot() const override {
    return log_->snapshot();
  }

  std::optional<uint64_t> state_version() const override { return machine_.version(); }

  consensus_status status() const override { return consensus_->status(); }

  consensus_counters counters() const override { return consensus_->counters(); }

  storage::database_figures database() const override { return log_->figures(); }

  routing_counters routing() const override { return access_->counters(); }

  void stop() override {
    if (!consensus_) return;
    access_->close();
    if (peers_) {
      for (const auto about : {topic::consensus, topic::snapshot})
        peers_->listen(about, nullptr);
    }
    consensus_->stop();
    access_->finish();
  }

 private:
  [[nodiscard]] result<consensus_options> timed(const options& settings) const {
    auto how = settings.consensus;
    const auto is_known = view().is_bootstrapped();
    if (!is_known) return is_known.failure();
    if (!settings.has_cluster_timing || !*is_known) return how;
    const auto rules = current_settings(view());
    if (!rules) return rules.failure();
    const auto timing = timing_of(rules->timing);
    how.election_timeout = timing.election;
    how.heartbeat_interval = timing.heartbeat;
    return how;
  }

  void hear_others() {
    for (const auto about : {topic::consensus, topic::snapshot}) {
      peers_->listen(about, [this, about](received_message message) {
        consensus_->receive(message.from.node, about, std::move(message.bytes));
      });
    }
  }

  /// Where another node can lead, a full disk here is no reason to refuse.
  [[nodiscard]] bool is_alone() const { return consensus_->status().members.size() <= 1; }

  [[nodiscard]] result<void> check_room() const {
    if (space_.current() == storage::disk_space::level::ample) return {};
    return error(errc::unavailable, "no_space", "the node's disk has " + space_.shortage());
  }

  const system_clock clock_;
  std::unique_ptr<storage::consensus_log> log_;
  storage::disk_space& space_;
  control_machine machine_;
  nobody nobody_;
  std::optional<connections> peers_;
  std::unique_ptr<consensus> consensus_;
  std::unique_ptr<leader_access> access_;
};

/// A node that has others must be told how to reach them: alone it would wait for a majority for
/// ever.
result<void> check_reach(const storage::table_reader& state, node_id self, bool is_joining) {
  const auto members = list_members(state);
  if (!members) return members.failure();
  if (members->size() <= 1 && !is_joining) return {};
  const auto own = std::ranges::find(*members, self, &member::id);
  const auto before = own == members->end() ? std::string() : own->address;
  return error(errc::failed_precondition, "cluster_address_missing",
               "this node is a member of a cluster, and without --cluster it reaches none of the "
               "others")
      .hinting("start it with --cluster " + (before.empty() ? "HOST:PORT" : before));
}

/// Waits for the first command of a new cluster.
result<void> found(control_plane& plane, const command& founding) {
  std::promise<command_result> outcome;
  plane.propose(founding, [&](command_result answer) { outcome.set_value(std::move(answer)); });
  auto answer = outcome.get_future().get();
  if (!answer) return answer.failure();
  return {};
}

/// Waits for the state of the cluster that this node joins, and for all that was decided until now.
result<void> receive_state(control_plane& plane, const control_plane::options& settings) {
  const system_clock time;
  const auto begun = time.steady_now();
  while (true) {
    std::promise<result<void>> reached;
    plane.read_barrier([&](result<void> outcome) { reached.set_value(std::move(outcome)); });
    const auto outcome = reached.get_future().get();
    if (outcome) return {};
    const bool has_failed = plane.status().role == consensus_role::unavailable;
    if (has_failed || outcome.failure().reason() == "stopping") return outcome;
    const auto waited = std::chrono::duration_cast<std::chrono::seconds>(time.steady_now() - begun);
    if (waited >= settings.joining_patience) {
      return error(errc::deadline_exceeded, "not_joined",
                   "the cluster's state did not arrive within " + std::to_string(waited.count()) +
                       " seconds")
          .hinting("see that the cluster has a leader, and that its nodes reach this one");
    }
    if (settings.log) {
      const auto now = plane.status();
      settings.log(
          "waiting for the cluster's state for " + std::to_string(waited.count()) +
          " s: " + (now.leader.is_none() ? "no leader yet" : "led by " + now.leader.str()) +
          ", entry " + std::to_string(now.applied_index) + " of " +
          std::to_string(std::max(now.commit_index, now.last_index)));
    }
  }
}

}  // namespace

result<std::unique_ptr<control_plane>> control_plane::start(const options& settings,
                                                            const storage::environment& env,
                                                            storage::disk_space& space,
                                                            control_listener& listener,
                                                            consensus::failed on_failure) {
  auto log = storage::open_control_database(settings.directory, env);
  if (!log) return log.failure();
  if (auto known = storage::check_layout((*log)->state()); !known) return known.failure();
  if (!settings.peers) {
    const auto can_reach = check_reach(storage::table_reader((*log)->state()),
                                       settings.consensus.self, settings.is_joining);
    if (!can_reach) return can_reach.failure();
  }
  auto plane = std::make_unique<local_control_plane>(std::move(*log), space, listener);
  auto started = plane->start_consensus(settings, std::move(on_failure));
  if (!started) return started.failure();
  auto is_founded = plane->view().is_bootstrapped();
  if (!is_founded) return is_founded.failure();
  if (!*is_founded && settings.found_with) {
    auto founding = settings.found_with();
    if (!founding) return founding.failure();
    if (auto founded = found(*plane, *founding); !founded) return founded.failure();
  }
  // However far an interrupted start has brought it.
  if (settings.is_joining) {
    if (auto received = receive_state(*plane, settings); !received) return received.failure();
  }
  return std::unique_ptr<control_plane>(std::move(plane));
}

const figure_rows<control_plane::routing_counters> control_plane::routing_counters::figures = {
    {&routing_counters::commands_repeated, "statushive_leader_commands_repeated_total",
     "Changes sent to the leader once more, because it was not known what became of them."},
    {&routing_counters::barrier_rounds, "statushive_leader_barriers_total",
     "Times at which the leader was asked how far this node's state must be for a read."},
    {&routing_counters::waiting_commands, "statushive_queue_items", "", "queue", "leader_commands"},
    {&routing_counters::waiting_commands_max, "statushive_queue_items_max", "", "queue",
     "leader_commands"},
    {&routing_counters::refused, "statushive_queue_refusals_total", "", "queue", "leader_commands"},
    {&routing_counters::expired, "statushive_queue_expirations_total", "", "queue",
     "leader_commands"},
    {&routing_counters::waiting_barriers, "statushive_queue_items", "", "queue", "leader_barriers"},
    {&routing_counters::waiting_barriers_max, "statushive_queue_items_max", "", "queue",
     "leader_barriers"},
};

}  // namespace statushive::cluster
