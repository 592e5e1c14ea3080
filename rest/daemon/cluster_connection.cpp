#include "rest/daemon/cluster_connection.hpp"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <set>
#include <thread>
#include <utility>

#include <spdlog/spdlog.h>

#include "cluster/admission/admission.hpp"
#include "cluster/admission/certificate_upkeep.hpp"
#include "cluster/certificates/certificate_keeper.hpp"
#include "cluster/exchange/exchange.hpp"
#include "cluster/link/peer_directory.hpp"
#include "cluster/link/start_link.hpp"
#include "cluster/placement/cached_rows.hpp"
#include "cluster/placement/shard_map.hpp"
#include "cluster/placement/steward.hpp"
#include "cluster/replication/replicator.hpp"
#include "proto/vocabulary/text.hpp"
#include "proto/vocabulary/worker.hpp"
#include "rest/daemon/duplicate_troubles.hpp"
#include "rest/daemon/member_peers.hpp"
#include "storage/store/cluster/member_store.hpp"
#include "storage/store/cluster/shard_store.hpp"

namespace statushive::rest {
namespace {

/// How often questions are looked at that nobody answers.
constexpr std::chrono::milliseconds pulse{50};
/// What a planned stop waits for.
constexpr std::chrono::seconds hand_over_patience{5};
/// What a start waits for: that replicas say what they have, and that they give back what is lost.
constexpr std::chrono::seconds answer_patience{1};
constexpr std::chrono::seconds refill_patience{20};
constexpr std::chrono::milliseconds refill_poll{10};

void log_line(const std::string& line) {
  spdlog::info("{}", line);
}

}  // namespace

class cluster_connection::state {
 public:
  explicit state(parts around)
      : around_(std::move(around)),
        self_(around_.directory.identity().node),
        exchange_({[this](uint64_t guest, std::string request) {
                     const std::lock_guard lock(gate_);
                     if (admission_) admission_->ask(guest, std::move(request));
                   },
                   [this](node_id by) { be_disowned(by); }, log_line,
                   [this](uint64_t guest, const std::string& request, const std::string& binding) {
                     const std::lock_guard lock(gate_);
                     if (!peers_) return;
                     peers_->answer(guest, request, binding, admission_ ? &*admission_ : nullptr);
                   }}),
        questions_(self_, around_.directory.identity().incarnation, exchange_, around_.time) {
    questions_.join(exchange_);
  }
  ~state() {
    leave();
    disconnect();
  }

  result<void> listen() {
    if (!around_.config.cluster) return {};
    auto keeper = cluster::certificate_keeper::open(around_.directory, around_.key, around_.time,
                                                    around_.random);
    if (!keeper) return keeper.failure();
    keeper_ = std::move(*keeper);
    const auto& identity = around_.directory.identity();
    cluster::link_options options;
    options.cluster = identity.cluster;
    options.node = identity.node;
    options.incarnation = identity.incarnation;
    options.credentials_path = cluster::certificate_keeper::credentials_path(around_.directory);
    options.listen = around_.config.cluster_listen.value_or(*around_.config.cluster);
    if (around_.config.cluster_listen) options.advertised = around_.config.cluster;
    auto started = cluster::start_link(options, exchange_, around_.time);
    if (!started) return started.failure();
    link_ = std::move(*started);
    exchange_.connect(*link_);
    directory_.emplace(*link_);
    std::vector<cluster::peer_directory::member_address> known;
    for (const auto& one : around_.directory.first_peers())
      known.push_back({one.id, one.address});
    if (!known.empty()) directory_->set_members(std::move(known));
    pulse_.emplace("link pulse", pulse, [this] { beat(); });
    const std::lock_guard lock(gate_);
    peers_.emplace(member_peers::parts{around_.config, identity, around_.key, *link_, around_.time,
                                       [this] { wake(false); }});
    return {};
  }

  [[nodiscard]] std::string address() const {
    // The port that the system gave, under the name that others reach this node by.
    if (!link_) return {};
    if (around_.config.cluster_listen) return around_.config.cluster->str();
    return endpoint{around_.config.cluster->host, link_->address().port}.str();
  }

  void follow(cluster::control_plane& control) {
    control_ = &control;
    steward_.emplace(cluster::steward::surroundings{self_, control, questions_, lease_,
                                                    around_.time, around_.random, log_line});
    if (link_) {
      upkeep_.emplace(cluster::certificate_upkeep::parts{
          *keeper_, control, self_, around_.time, around_.random,
          [this] { return link_->reload_certificates(); }, log_line});
      look_after_certificate();
      const std::lock_guard lock(gate_);
      admission_.emplace(cluster::admission::parts{
          control, around_.key, self_, around_.time, around_.random,
          [this](uint64_t guest, std::string answer) {
            link_->answer_guest(guest, std::move(answer));
          },
          log_line, std::bind_front(&member_peers::check_gone, &*peers_)});
    }
    look_at_members();
  }

  storage::heartbeat_log& replicate(storage::heartbeat_database& database) {
    readers_.emplace(cluster::heartbeat_readers::parts{database.history(), self_, &shards_,
                                                       link_ ? &questions_ : nullptr});
    if (!link_) return database.log();
    replicator_.emplace(
        self_, database, exchange_, around_.time,
        cluster::replicator::hooks{
            [this](std::vector<shard_assignment> changes, std::function<void()> answered) {
              propose(std::move(changes), std::move(answered));
            },
            around_.on_failure});
    return replicator_->log();
  }

  void write_with(storage::journal_writer& writer) {
    if (replicator_) {
      replicator_->start(writer);
      {
        const std::lock_guard lock(gate_);
        is_replicating_ = true;
      }
      assign_all();
      await_refill();
    }
    // From now on the node gets shards.
    steward_->start();
  }

  [[nodiscard]] const cluster::heartbeat_readers& heartbeats() const { return *readers_; }
  [[nodiscard]] cluster::questions* questions() { return link_ ? &questions_ : nullptr; }
  [[nodiscard]] std::optional<actors::monitoring::neighbours> neighbours() {
    if (!link_) return {};
    return actors::monitoring::neighbours{lease_, questions_, [this] { return members(); },
                                          [this](node_id one) { return name_of(one); }};
  }
  [[nodiscard]] std::vector<cluster::link::peer_statistics> links() const {
    return link_ ? link_->peers() : std::vector<cluster::link::peer_statistics>();
  }

  void tick(cluster::node_troubles own) {
    const auto peers = links();
    const auto refusing =
        std::ranges::find_if(peers, &cluster::link::peer_statistics::refuses_as_duplicate);
    const bool was_refused = std::exchange(is_refused_, refusing != peers.end());
    if (is_refused_) {
      own.push_back(is_refused_as_duplicate(name_of(refusing->id), address()));
      if (!was_refused) spdlog::error("this node {}; {}", own.back().what, own.back().remedy);
    }
    const auto leader = control_.load()->status().leader;
    for (const auto& peer : peers) {
      if (peer.id == leader && !peer.duplicate_at.empty())
        own.push_back(sees_duplicate_of_leader(peer.duplicate_at));
    }
    if (peers_) peers_->tick();
    if (peers_ && peers.empty() && peers_->is_called_by_another_cluster())
      own.push_back(is_wanted_by_another_cluster());
    steward_->report(std::move(own));
    log_duplicates(peers);
    if (link_) look_after_certificate();
  }

  [[nodiscard]] std::map<node_id, cluster::node_troubles> troubles() const {
    auto all = steward_->troubles();
    if (control_.load()->status().leader == self_) attribute_duplicate(all, self_);
    for (const auto& peer : links()) {
      if (!peer.duplicate_at.empty()) all[peer.id].push_back(has_duplicate(peer.duplicate_at));
      if (peer.is_displaced) all[peer.id].push_back(is_displaced());
    }
    return all;
  }

  void look_after_certificate() {
    upkeep_->tick();
    const std::lock_guard lock(gate_);
    certificate_ = upkeep_->counters();
  }

  void hand_over() {
    if (!link_ || !steward_) return;
    const auto others = link_->peers();
    const bool has_heirs = std::ranges::any_of(others, [](const auto& one) { return one.is_up; });
    if (!has_heirs) return;
    if (auto done = steward_->hand_over(hand_over_patience); !done) {
      spdlog::warn("the node stops with shards of its own: {}", done.failure().message());
    }
  }

  void leave() {
    if (std::exchange(has_left_, true)) return;
    if (steward_) steward_->stop();
    if (peers_) peers_->stop();
    {
      const std::lock_guard lock(gate_);
      is_replicating_ = false;
      if (admission_) admission_->stop();
    }
    if (replicator_) replicator_->stop();
  }

  void disconnect() {
    if (std::exchange(is_disconnected_, true)) return;
    questions_.stop();
    if (pulse_) pulse_->stop();
    if (directory_) directory_->stop();
    exchange_.disconnect();
    if (link_) link_->stop();
  }

  void show(figure_list& out) const {
    out.add(steward_ ? steward_->counters() : cluster::steward::statistics());
    if (!link_) return;
    out.add(questions_.counters());
    out.add(link_->counters());
    out.add("statushive_peer_conflicts",
            "Kinds of conflict with other nodes that /readyz warns of: secret, list or cluster.",
            peers_->warnings().size());
    for (const auto& peer : link_->peers())
      out.add(peer, {{"peer", peer.id.str()}});
    const auto replication =
        replicator_ ? replicator_->counters() : cluster::replicator::statistics();
    out.add(replication.journal);
    out.add(replication.days);
    const std::lock_guard lock(gate_);
    out.add(admission_ ? admission_->counters() : cluster::admission::statistics());
    out.add(certificate_);
  }

  void on_reset() {
    shards_.notice_change();
    members_.notice_change();
    wake(true);
  }

  void on_applied(const std::vector<event>& events) {
    std::vector<shard> rows;
    bool is_about_members = false;
    for (const auto& one : events) {
      if (const auto* assigned = std::get_if<shard_assigned>(&one.body)) {
        rows.push_back(assigned->shard);
      }
      is_about_members |= std::holds_alternative<member_changed>(one.body) ||
                          std::holds_alternative<member_removed>(one.body);
    }
    if (is_about_members) {
      members_.notice_change();
      wake(false);
    }
    if (rows.empty()) return;
    shards_.notice_change();
    const std::lock_guard lock(gate_);
    if (is_replicating_) replicator_->assign(std::move(rows));
  }

 private:
  /// The links' own thread: gives up questions without an answer, and brings what changed about the
  /// members to who needs it.
  void beat() {
    questions_.tick();
    if (has_news_.exchange(false)) look_at_members();
    if (is_reset_.exchange(false)) assign_all();
  }

  /// A node that was restored from a snapshot must not write under numbers that it has used before.
  /// Meanwhile it asks for no lease, so others take its shards if this takes long.
  void await_refill() {
    const auto begun = around_.time.steady_now();
    const auto committed = control_.load()->status().leader_commit_index;
    bool has_warned = false;
    while (true) {
      const auto own = replicator_->recovery();
      if (!own) return;
      if (own->lacking > 0 && !std::exchange(has_warned, true)) {
        spdlog::warn(
            "this node has lost heartbeats that it wrote, as after a restore from an old snapshot: "
            "the other nodes give them back");
      }
      const auto consensus = control_.load()->status();
      const bool lacks_some =
          own->lacking > 0 || (!consensus.leader.is_none() && consensus.applied_index < committed);
      if (!lacks_some && own->unanswered == 0) return;
      const auto waited = around_.time.steady_now() - begun;
      if (waited >= (lacks_some ? refill_patience : answer_patience)) return;
      std::this_thread::sleep_for(refill_poll);
    }
  }

  void log_duplicates(const std::vector<cluster::link::peer_statistics>& peers) {
    const auto before = std::exchange(duplicated_, {});
    for (const auto& peer : peers) {
      if (peer.duplicate_at.empty()) continue;
      duplicated_.insert(peer.id);
      if (before.contains(peer.id)) continue;
      const auto trouble = has_duplicate(peer.duplicate_at);
      spdlog::warn("{} {}; {}", name_of(peer.id), trouble.what, trouble.remedy);
    }
  }

  void wake(bool is_reset) {
    has_news_ = true;
    if (is_reset) is_reset_ = true;
    if (pulse_) pulse_->wake();
  }

  void look_at_members() {
    if (!directory_ || control_ == nullptr) return;
    const auto rows = members_.current();
    // A node that has just joined knows its peers from those who admitted it.
    if (!rows || (*rows)->empty()) return;
    std::vector<cluster::peer_directory::member_address> known;
    for (const auto& one : **rows)
      known.push_back({one.id, one.address});
    // A new address gets into the state only with a majority, which may need it first.
    for (const auto& [id, address] : peers_->known_addresses()) {
      const auto row = std::ranges::find(**rows, id, &member::id);
      if (row != (*rows)->end() && ascii_lower(row->address) != address)
        known.push_back({id, address});
    }
    directory_->set_members(std::move(known));
    if (auto removed = removed_members(control_.load()->view())) {
      link_->set_removed(*std::move(removed));
    }
  }

  void assign_all() {
    const std::lock_guard lock(gate_);
    if (!is_replicating_) return;
    const auto rows = shards_.current();
    if (rows) replicator_->assign(**rows);
  }

  [[nodiscard]] std::vector<cluster::placement_node> members() const {
    const auto rows = members_.current();
    if (!rows) return {};
    const auto links = link_->peers();
    std::vector<cluster::placement_node> nodes;
    for (const auto& one : **rows) {
      cluster::placement_node node;
      node.id = one.id;
      node.zone = one.zone;
      node.is_live = one.id == self_;
      for (const auto& peer : links)
        node.is_live |= peer.id == one.id && peer.is_up;
      nodes.push_back(std::move(node));
    }
    return nodes;
  }

  [[nodiscard]] std::string name_of(node_id one) const {
    if (const auto rows = members_.current()) {
      const auto found = std::find_if((*rows)->begin(), (*rows)->end(),
                                      [&](const member& row) { return row.id == one; });
      if (found != (*rows)->end()) return found->name;
    }
    return one.str();
  }

  void propose(std::vector<shard_assignment> changes, std::function<void()> answered) {
    const auto now = around_.time.now();
    command change;
    change.request = request_id::make(now, around_.random);
    change.actor.node = self_;
    change.proposed_at = now;
    change.body = assign_shards{std::move(changes)};
    control_.load()->propose(
        change, [answered = std::move(answered)](const command_result&) { answered(); });
  }

  void be_disowned(node_id by) {
    around_.on_failure(
        error(errc::failed_precondition, "member_removed",
              "this node was removed from the cluster, says " + by.str())
            .hinting("its data directory is of no use any more: join again with a new one"));
  }

  /// Errors: of the state, and unavailable `not_ready` before follow().
  template <class Row>
  result<std::vector<Row>> rows_of(result<std::vector<Row>> (*read)(const storage::table_reader&)) {
    auto* control = control_.load();
    if (control == nullptr) {
      return error(errc::unavailable, "not_ready", "the node has no state yet");
    }
    return read(control->view());
  }

  const parts around_;
  const node_id self_;
  std::atomic<cluster::control_plane*> control_{nullptr};
  cluster::owner_lease lease_;
  cluster::shard_map shards_{[this] { return rows_of<shard>(storage::list_shards); }};
  cluster::cached_rows<member> members_{[this] { return rows_of<member>(storage::list_members); }};

  /// Guards what comes and goes while messages and events do.
  mutable std::mutex gate_;
  bool is_replicating_ = false;
  cluster::certificate_upkeep::statistics certificate_;

  cluster::exchange exchange_;
  cluster::questions questions_;
  std::unique_ptr<cluster::certificate_keeper> keeper_;
  std::unique_ptr<cluster::link> link_;
  std::optional<cluster::peer_directory> directory_;
  std::optional<member_peers> peers_;
  std::optional<cluster::steward> steward_;
  std::optional<cluster::certificate_upkeep> upkeep_;
  std::optional<cluster::admission> admission_;
  std::optional<cluster::heartbeat_readers> readers_;
  std::optional<cluster::replicator> replicator_;

  std::atomic<bool> has_news_{false};
  std::atomic<bool> is_reset_{false};
  std::optional<worker> pulse_;
  std::set<node_id> duplicated_;  ///< Members whose copy is in the log.
  bool is_refused_ = false;  ///< As a copy, by a member.
  bool has_left_ = false;
  bool is_disconnected_ = false;
  friend class cluster_connection;
};

cluster_connection::cluster_connection(parts around)
    : state_(std::make_unique<state>(std::move(around))) {}
cluster_connection::~cluster_connection() = default;

result<void> cluster_connection::listen() {
  return state_->listen();
}
std::string cluster_connection::address() const {
  return state_->address();
}
std::optional<cluster::control_plane::connections> cluster_connection::peers() {
  if (!state_->link_) return {};
  return cluster::control_plane::connections{
      state_->exchange_, state_->questions_,
      [hub = &state_->exchange_](cluster::topic about, cluster::exchange::receiver to) {
        hub->listen(about, std::move(to));
      }};
}
void cluster_connection::follow(cluster::control_plane& control) {
  state_->follow(control);
}
storage::heartbeat_log& cluster_connection::replicate(storage::heartbeat_database& database) {
  return state_->replicate(database);
}
void cluster_connection::write_with(storage::journal_writer& writer) {
  state_->write_with(writer);
}
const cluster::heartbeat_readers& cluster_connection::heartbeats() const {
  return state_->heartbeats();
}
cluster::questions* cluster_connection::questions() {
  return state_->questions();
}
std::optional<actors::monitoring::neighbours> cluster_connection::neighbours() {
  return state_->neighbours();
}
std::vector<cluster::link::peer_statistics> cluster_connection::links() const {
  return state_->links();
}
void cluster_connection::tick(cluster::node_troubles own) {
  state_->tick(std::move(own));
}
std::map<node_id, cluster::node_troubles> cluster_connection::troubles() const {
  return state_->troubles();
}
void cluster_connection::report_stalls(cluster::node_troubles own) {
  state_->steward_->report_stalls(std::move(own));
}
std::vector<std::string> cluster_connection::warnings() const {
  return state_->peers_ ? state_->peers_->warnings() : std::vector<std::string>();
}
result<void> cluster_connection::reload_certificate() {
  return state_->link_ ? state_->link_->reload_certificates() : result<void>();
}
void cluster_connection::hand_over() {
  state_->hand_over();
}
void cluster_connection::leave() {
  state_->leave();
}
void cluster_connection::disconnect() {
  state_->disconnect();
}
void cluster_connection::show(figure_list& out) const {
  state_->show(out);
}
void cluster_connection::on_reset(uint64_t /*index*/) {
  state_->on_reset();
}
void cluster_connection::on_applied(uint64_t /*index*/, const std::vector<event>& events) {
  state_->on_applied(events);
}

}  // namespace statushive::rest
