#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include <caf/all.hpp>
#include <caf/scheduler/test_coordinator.hpp>

#include "actors/events/event_hub.hpp"
#include "actors/system/actor_node.hpp"
#include "proto/model/transition.hpp"
#include "tests/support/seeded_random.hpp"

namespace statushive::tests {

/// Runs checks by asking the test what each one finds and when. Time is the virtual node's.
class fake_engine final : public actors::check_runner {
 public:
  struct answer {
    checks::check_outcome outcome;
    std::chrono::milliseconds after{20};
  };
  /// What a check finds; nothing: it never ends.
  std::function<std::optional<answer>(const checks::check_request&)> target;
  bool has_room = true;
  std::vector<checks::check_request> started;

  bool submit(checks::check_request request) override;
  [[nodiscard]] std::optional<steady_time> next_end() const;
  /// The outcomes that have come by `now`.
  [[nodiscard]] std::vector<checks::check_outcome> take_ended(steady_time now);
  void set_time(const std::function<steady_time()>& now) { now_ = now; }

 private:
  std::function<steady_time()> now_;
  std::multimap<steady_time, checks::check_outcome> running_;
};

/// Keeps entries in memory, at once or when told to.
class fake_journal final : public actors::heartbeat_journal {
 public:
  enum class mood : uint8_t { writes, holds, refuses, sheds };
  using urgency = storage::journal_writer::urgency;
  struct written_entry {
    storage::journal_entry entry;
    urgency how = urgency::routine;
    steady_time at;  ///< Of its submission.
  };

  mood now = mood::writes;
  std::vector<written_entry> written;
  std::vector<monitor_number> forgotten;

  bool submit(storage::journal_entry entry, urgency how,
              storage::journal_writer::written done) override;
  [[nodiscard]] std::optional<timestamp> last_slot(monitor_number monitor) const override;
  [[nodiscard]] std::optional<heartbeat> latest(monitor_number monitor) const override;
  void forget(monitor_number monitor) override { forgotten.push_back(monitor); }
  /// Writes what it held, or sheds it.
  void release(bool is_written = true);
  [[nodiscard]] size_t held() const { return held_.size(); }
  /// All heartbeats of the monitor in the order in which they were written.
  [[nodiscard]] std::vector<heartbeat> of(monitor_number monitor) const;
  void set_time(const std::function<steady_time()>& now_of) { now_ = now_of; }

 private:
  struct held_entry {
    written_entry entry;
    storage::journal_writer::written done;
  };
  void write(held_entry held);

  std::function<steady_time()> now_;
  std::deque<held_entry> held_;
  std::map<std::pair<shard_number, epoch>, uint64_t> seqs_;
};

/// The replicated state and its log, in as much detail as monitoring sees.
class fake_state final : public actors::transition_log, public actors::assignment_source {
 public:
  enum class mood : uint8_t { commits, holds, is_unavailable, has_no_room };

  fake_state(node_id owner, uint16_t shard_count);

  /// A transition that an automatic incident followed.
  struct followed_transition {
    monitor_id monitor;
    uint64_t version = 0;
    monitor_state to = monitor_state::unknown;
  };

  mood now = mood::commits;
  /// What becomes of follow_transition, where the log would commit.
  mood follows = mood::commits;
  std::vector<record_transition> committed;
  std::vector<command> proposed;              ///< All attempts at transitions.
  std::vector<command> follows_proposed;      ///< All attempts to follow them.
  std::vector<followed_transition> followed;  ///< Those that counted, in order.
  std::vector<shard_number> last_load;        ///< What the latest load was restricted to.
  bool holds_loads = false;
  std::optional<error> load_failure;
  int loads = 0;

  /// Of each node that has this state.
  void add_listener(cluster::control_listener& listener) { listeners_.push_back(&listener); }
  void remove_listener(cluster::control_listener& listener) { std::erase(listeners_, &listener); }
  void remove_listeners() { listeners_.clear(); }

  void propose(const command& change, std::function<void(command_result)> answer) override;
  void load(actors::assignment_request wanted, loaded done) override;

  /// Answers the proposals that it held, as the state has it now or as unavailable.
  void release(bool is_available = true);
  void release_load();

  void create(monitor value);
  void update(const monitor_id& id, const std::function<void(monitor&)>& change);
  void remove(const monitor_id& id);
  void assign(shard row);
  /// One command for all of them.
  void assign(std::vector<shard> rows);
  void change_settings(const settings& changed);
  void reset();
  void reset(cluster::control_listener& only) const { only.on_reset(index_); }
  [[nodiscard]] const monitor& at(const monitor_id& id) const { return monitors_.at(id); }
  /// Puts a monitor into the state without an event, as before a start.
  void place(monitor value) { monitors_[value.id] = std::move(value); }
  /// Removes without an event, as a snapshot would.
  void displace(const monitor_id& id) { monitors_.erase(id); }
  /// Changes its state without an event, as a snapshot would.
  void displace(const monitor_id& id, monitor_state to);
  void displace(const shard& row) { shards_.at(row.number.value()) = row; }
  [[nodiscard]] const shard& row(uint16_t number) const { return shards_.at(number); }
  [[nodiscard]] uint64_t index() const { return index_; }
  [[nodiscard]] uint16_t shard_count() const { return settings_.shard_count; }

 private:
  struct outage {
    std::vector<transition_record> history;  ///< Newest first.
    uint64_t followed_version = 0;
    bool is_open = false;
  };

  void publish(std::vector<event_body> bodies);
  void move(monitor& subject, const monitor_standing& to);
  [[nodiscard]] command_result apply(const command& change);
  [[nodiscard]] command_result apply(const record_transition& wanted);
  [[nodiscard]] command_result apply(const follow_transition& wanted);

  std::vector<cluster::control_listener*> listeners_;
  settings settings_;
  std::map<monitor_id, monitor> monitors_;
  std::map<monitor_id, outage> outages_;
  std::vector<shard> shards_;
  uint64_t index_ = 10;
  struct held_proposal {
    command change;
    std::function<void(command_result)> answer;
  };
  std::deque<held_proposal> held_;
  std::function<void()> held_load_;
};

/// The other nodes of the cluster as one sees them, and the leader's word for that one.
class fake_neighbours final : public actors::vantage_points {
 public:
  /// `self` is among them.
  explicit fake_neighbours(std::vector<cluster::placement_node> all) : nodes(std::move(all)) {}

  std::vector<cluster::placement_node> nodes;
  /// What one of them finds; nothing: it stays silent.
  std::function<std::optional<fake_engine::answer>(node_id, const checks::check_request&)> sees;
  std::vector<node_id> asked;
  cluster::owner_lease lease;
  bool renews = true;  ///< The lease, all the time.

  [[nodiscard]] std::vector<cluster::placement_node> members() const override { return nodes; }
  [[nodiscard]] std::string name_of(node_id member) const override {
    return "node-" + std::to_string(member.value());
  }
  void ask(node_id witness, const checks::check_request& request,
           std::chrono::milliseconds patience, reported done) override;
  [[nodiscard]] std::optional<steady_time> next_end() const;
  /// Hands over what they have found by `now`.
  void deliver(steady_time now);
  void set_time(const std::function<steady_time()>& now) { now_ = now; }

 private:
  std::function<steady_time()> now_;
  std::multimap<steady_time, std::function<void()>> waiting_;
};

/// All actors of one node on virtual time, over fakes. Wall and actor clock move together; only
/// step_wall moves them apart. Ends every actor at destruction and checks that none is left.
class virtual_node {
 public:
  /// `journal` and `state` of an earlier node make a restart of it.
  explicit virtual_node(uint16_t shard_count = 4,
                        const actors::proposal_queue::limits& proposals = {});
  virtual_node(std::shared_ptr<fake_journal> earlier_journal,
               std::shared_ptr<fake_state> earlier_state, timestamp start,
               const actors::proposal_queue::limits& proposals = {});
  /// One of several nodes.
  virtual_node(node_id id, std::shared_ptr<fake_journal> its_journal,
               std::shared_ptr<fake_state> common_state, timestamp start,
               std::shared_ptr<fake_neighbours> others,
               const actors::proposal_queue::limits& proposals = {});
  ~virtual_node();
  virtual_node(const virtual_node&) = delete;
  virtual_node& operator=(const virtual_node&) = delete;

  /// The only node, or the first one.
  static constexpr node_id self{0x6f2a91c011223344};

  /// Starts monitoring; monitors placed in the state run.
  void start();
  /// A monitor with an id of its own; not yet in the state.
  [[nodiscard]] monitor make_monitor(std::chrono::seconds interval = std::chrono::seconds(60));

  /// Events do not reach the node, but what it proposes gets into the log.
  void be_deaf() { state->remove_listener(*listener_); }
  /// As by a snapshot.
  void catch_up();
  /// Runs what is in mailboxes. No time passes.
  void run();
  void advance(std::chrono::nanoseconds by);
  /// Time passes, and nobody runs meanwhile (SIGSTOP).
  void freeze(std::chrono::nanoseconds by);
  void step_wall(std::chrono::milliseconds by) { wall_offset_ += by; }
  [[nodiscard]] timestamp wall() const;
  [[nodiscard]] steady_time steady() const;

  std::shared_ptr<fake_journal> journal;
  std::shared_ptr<fake_state> state;
  std::shared_ptr<fake_neighbours> neighbours;  ///< Null: there are none.
  fake_engine engine;
  actors::node_counters counters;
  std::vector<settings> settings_seen;
  std::vector<error> failures;
  [[nodiscard]] caf::actor_system& system() { return *system_; }
  [[nodiscard]] actors::actor_node& node() { return *node_; }

 private:
  class wall_clock final : public clock {
   public:
    explicit wall_clock(const virtual_node& node) : node_(node) {}
    [[nodiscard]] timestamp now() const override { return node_.wall(); }
    [[nodiscard]] steady_time steady_now() const override { return node_.steady(); }

   private:
    const virtual_node& node_;
  };

  void deliver_outcomes();
  [[nodiscard]] caf::detail::test_actor_clock& actor_clock() const;

  timestamp wall_start_;
  std::chrono::milliseconds wall_offset_{0};
  wall_clock clock_{*this};
  seeded_random random_{4711};
  uint32_t last_number_ = 0;
  caf::actor_system_config config_;
  std::unique_ptr<caf::actor_system> system_;
  std::optional<actors::actor_node> node_;
  std::optional<actors::hub_listener> listener_;
};

/// Time passes for all of them alike.
void advance_together(const std::vector<virtual_node*>& nodes, std::chrono::milliseconds by);

/// An outcome, for fake_engine::target.
[[nodiscard]] fake_engine::answer up();
[[nodiscard]] fake_engine::answer down(failure_reason reason = failure_reason::connect_refused);
[[nodiscard]] fake_engine::answer no_data(failure_reason reason);

}  // namespace statushive::tests
