#include "cluster/placement/steward.hpp"

#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "cluster/placement/cluster_rows.hpp"
#include "cluster/placement/command_source.hpp"
#include "cluster/placement/departure.hpp"
#include "cluster/placement/leader_duties.hpp"
#include "cluster/placement/lease_keeper.hpp"
#include "cluster/placement/work_inbox.hpp"

namespace statushive::cluster {
namespace {

constexpr std::chrono::milliseconds tick_interval{100};

}  // namespace

class steward::state {
 public:
  explicit state(surroundings with)
      : with_(std::move(with)),
        inbox_(std::make_shared<work_inbox>()),
        commands_(with_.self, with_.control, with_.time, with_.random, inbox_),
        keeper_(with_.questions, with_.lease, inbox_),
        duties_(with_, rows_, commands_, inbox_),
        departure_(with_, inbox_) {
    serve(question::lease, &leader_duties::ask_lease);
    serve(question::hand_over, &leader_duties::ask_hand_over);
  }
  ~state() { stop(); }

  void start() {
    thread_ = std::thread([this] {
      while (inbox_->wait(tick_interval))
        tick();
    });
  }

  void tick() {
    inbox_->work_off();
    const auto now = with_.time.steady_now();
    const auto consensus = with_.control.status();
    const auto read = rows_.refresh(with_.control);
    if (!read && is_readable_) {
      with_.log("the rows of the cluster cannot be read: " + read.failure().message());
    }
    is_readable_ = read.has_value();
    const auto own = own_troubles();
    keeper_.tick(now, consensus.leader, rows_.timing.lease, own);
    if (find_stall(own) != nullptr) keeper_.tell_all(now, members_but(consensus.leader), own);
    log_rollback(consensus);
    duties_.tick(now, consensus);

    const std::lock_guard lock(mutex_);
    if (is_departing_ && !has_departed_) {
      departure_.tick(now, consensus, rows_);
      has_departed_ = departure_.is_done();
      if (has_departed_) departed_.notify_all();
    }
    troubles_ = duties_.troubles();
    counters_ = {};
    counters_.leases_renewed = keeper_.renewed();
    counters_.leases_missed = keeper_.missed();
    duties_.count(counters_);
  }

  result<void> hand_over(std::chrono::milliseconds patience) {
    std::unique_lock lock(mutex_);
    is_departing_ = true;
    if (departed_.wait_for(lock, patience, [this] { return has_departed_; })) return {};
    return error(errc::deadline_exceeded, "still_owner",
                 "no other node took over within " + std::to_string(patience.count()) + " ms");
  }

  bool try_hand_over() {
    const std::lock_guard lock(mutex_);
    is_departing_ = true;
    return has_departed_;
  }

  void report(node_troubles own) {
    const std::lock_guard lock(mutex_);
    own_troubles_ = std::move(own);
  }

  void report_stalls(node_troubles own) {
    const std::lock_guard lock(mutex_);
    own_stalls_ = std::move(own);
  }

  [[nodiscard]] std::map<node_id, node_troubles> troubles() const {
    auto own = own_troubles();
    const std::lock_guard lock(mutex_);
    auto all = troubles_;
    all[with_.self] = std::move(own);
    return all;
  }

  void stop() {
    with_.questions.serve(question::lease, {});
    with_.questions.serve(question::hand_over, {});
    inbox_->close();
    if (thread_.joinable()) thread_.join();
  }

  [[nodiscard]] statistics counters() const {
    const std::lock_guard lock(mutex_);
    auto now = counters_;
    now.has_lease = with_.lease.is_held(with_.time.steady_now());
    return now;
  }

 private:
  template <class Asked>
  void serve(question about, Asked asked) {
    with_.questions.serve(
        about, [this, asked](node_id from, std::string body, const questions::respond& answer) {
          inbox_->post([this, asked, from, body = std::move(body), answer] {
            (duties_.*asked)(from, body, answer);
          });
        });
  }

  [[nodiscard]] node_troubles own_troubles() const {
    const std::lock_guard lock(mutex_);
    auto all = own_stalls_;
    all.insert(all.end(), own_troubles_.begin(), own_troubles_.end());
    return all;
  }

  /// Without this node.
  [[nodiscard]] std::vector<node_id> members_but(node_id leader) const {
    std::vector<node_id> others;
    for (const auto& row : rows_.members) {
      if (row.id != leader && row.id != with_.self) others.push_back(row.id);
    }
    return others;
  }

  /// Not one of the leader's duties: by now this node may have ended its term because of it.
  void log_rollback(const consensus_status& consensus) {
    if (std::exchange(rollbacks_, consensus.rollbacks_total) == consensus.rollbacks_total) return;
    const auto* row = rows_.find_member(consensus.rolled_back);
    with_.log((row == nullptr ? consensus.rolled_back.str() : row->name) +
              " has lost log entries that it had confirmed, as after a restore from an old "
              "snapshot: a new term begins, in which it gets them again");
  }

  const surroundings with_;
  const std::shared_ptr<work_inbox> inbox_;
  cluster_rows rows_;
  bool is_readable_ = true;
  uint64_t rollbacks_ = 0;  ///< That were logged.
  command_source commands_;
  lease_keeper keeper_;
  leader_duties duties_;
  departure departure_;
  std::thread thread_;

  mutable std::mutex mutex_;  ///< Of what follows.
  std::condition_variable departed_;
  bool is_departing_ = false;
  bool has_departed_ = false;
  node_troubles own_troubles_;
  node_troubles own_stalls_;
  std::map<node_id, node_troubles> troubles_;  ///< As the leader knows them.
  statistics counters_;
};

steward::steward(surroundings with) : state_(std::make_unique<state>(std::move(with))) {}
steward::~steward() = default;
void steward::start() {
  state_->start();
}
void steward::tick() {
  state_->tick();
}
result<void> steward::hand_over(std::chrono::milliseconds patience) {
  return state_->hand_over(patience);
}
bool steward::try_hand_over() {
  return state_->try_hand_over();
}
void steward::report(node_troubles own) {
  state_->report(std::move(own));
}
void steward::report_stalls(node_troubles own) {
  state_->report_stalls(std::move(own));
}
std::map<node_id, node_troubles> steward::troubles() const {
  return state_->troubles();
}
void steward::stop() {
  state_->stop();
}
steward::statistics steward::counters() const {
  return state_->counters();
}

const figure_rows<steward::statistics> steward::statistics::figures = {
    {&statistics::has_lease, "statushive_lease_held",
     "1 while the leader agrees that this node owns its shards. Without that it goes on checking, "
     "and changes no monitor's state."},
    {&statistics::leases_renewed, "statushive_lease_renewals_total",
     "Times at which the node asked for that, by whether it got it.", "outcome", "renewed"},
    {&statistics::leases_missed, "statushive_lease_renewals_total", "", "outcome", "missed"},
    {&statistics::leases_given, "statushive_leases_given_total",
     "What the node answered to such questions, of its own and of others.", "outcome", "given"},
    {&statistics::leases_refused, "statushive_leases_given_total", "", "outcome", "refused"},
    {&statistics::nodes_judged_dead, "statushive_nodes_lost_total",
     "Nodes that this one, as the leader, did not hear of for so long that their shards went to "
     "others."},
    {&statistics::shards_reassigned, "statushive_shard_assignments_total",
     "Changes of owner or copies of a shard by this node as the leader. fenced: something else "
     "came first.",
     "outcome", "committed"},
    {&statistics::fenced, "statushive_shard_assignments_total", "", "outcome", "fenced"},
    {[](const statistics& now) {
       return static_cast<double>(now.take_overs - now.take_overs_unclean);
     },
     "statushive_shard_takeovers_total",
     "Shards whose owner was gone and that got another one. incomplete: no node that was left had "
     "every heartbeat.",
     "outcome", "complete"},
    {&statistics::take_overs_unclean, "statushive_shard_takeovers_total", "", "outcome",
     "incomplete"},
    {&statistics::commands_failed, "statushive_leader_command_failures_total",
     "Changes of members and shards by this node as the leader that failed; they are tried again."},
    {&statistics::moves_under_way, "statushive_shards_being_copied",
     "Shards of which a node that is up does not have every heartbeat yet; of the leader."},
    {&statistics::shards_ownerless, "statushive_shards_without_owner",
     "Shards whose owner is gone, so that nobody checks their monitors; of the leader."},
    {&statistics::nodes_stalled, "statushive_nodes_stalled",
     "Nodes that answer but make no progress, so that others have their shards; of the leader."},
};

}  // namespace statushive::cluster
