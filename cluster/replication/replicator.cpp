#include "cluster/replication/replicator.hpp"

#include <algorithm>
#include <future>
#include <map>
#include <mutex>
#include <set>
#include <utility>

#include "cluster/replication/followed_log.hpp"
#include "proto/vocabulary/worker.hpp"

namespace statushive::cluster {
namespace {

/// When something is due again. For the waits of a real thread, so it reads the machine's steady
/// clock and no injected one.
class rhythm {
 public:
  explicit rhythm(std::chrono::milliseconds interval) : interval_(interval) {}

  [[nodiscard]] bool is_due() {
    if (steady::now() < next_) return false;
    next_ = steady::now() + interval_;
    return true;
  }
  [[nodiscard]] worker::duration left() const {
    return std::max(next_ - steady::now(), worker::duration(0));
  }

 private:
  using steady = std::chrono::steady_clock;
  const std::chrono::milliseconds interval_;
  steady::time_point next_ = steady::now() + interval_;
};

}  // namespace

class replicator::shell final : public peer_watcher, replication_host, copying_host {
 public:
  shell(node_id self, storage::heartbeat_database& database, exchange& hub, const clock& time,
        hooks with)
      : hub_(hub),
        time_(time),
        hooks_(std::move(with)),
        log_(database.log(), [this](auto tails) { note_synced(std::move(tails)); }),
        journal_(self, database.copies(), hub, *this, {}),
        days_(self, database.copies(), hub, *this),
        journal_thread_(
            "replication", [this] { return work_on_journal(); }, hooks_.on_failure),
        days_thread_(
            "day copies", [this] { return work_on_days(); }, hooks_.on_failure) {}
  ~shell() override { stop(); }

  storage::heartbeat_log& log() { return log_; }

  void start(storage::journal_writer& writer) {
    writer_ = &writer;
    hub_.listen(topic::journal, [this](received_message message) {
      // The credit goes with the last one who holds it.
      auto held = std::make_shared<received_message>(std::move(message));
      in_journal([held](journal_replication& journal, steady_time now) {
        journal.received(held->from.node, std::move(held->bytes), held, now);
      });
    });
    hub_.listen(topic::chunks, [this](received_message message) {
      auto held = std::make_shared<received_message>(std::move(message));
      in_days([held](day_copier& days, day_copier::moment now) {
        days.received(held->from.node, held->bytes, now);
      });
    });
    hub_.watch(*this);
  }

  void stop() {
    hub_.unwatch(*this);
    hub_.listen(topic::journal, {});
    hub_.listen(topic::chunks, {});
    days_thread_.stop();
    journal_thread_.stop();
  }

  void assign(std::vector<shard> rows) {
    in_days([rows](day_copier& days, day_copier::moment /*now*/) {
      for (const auto& row : rows)
        days.assign(row);
    });
    in_journal([this, rows = std::move(rows)](journal_replication& journal, steady_time now) {
      for (const auto& row : rows) {
        shards_.insert(row.number);
        journal.assign(row, now);
      }
    });
  }

  std::optional<journal_replication::own_recovery> recovery() {
    const auto asked = std::make_shared<std::promise<journal_replication::own_recovery>>();
    auto answer = asked->get_future();
    in_journal([asked](const journal_replication& journal, steady_time /*now*/) {
      asked->set_value(journal.recovery());
    });
    if (answer.wait_for(std::chrono::seconds(1)) != std::future_status::ready) return {};
    return answer.get();
  }

  statistics counters() const {
    const std::lock_guard lock(mutex_);
    return counters_;
  }
  std::optional<storage::journal_position> durable(shard_number shard) const {
    const std::lock_guard lock(mutex_);
    const auto found = durable_.find(shard);
    if (found == durable_.end()) return {};
    return found->second;
  }

 private:
  // On the link's thread.

  void peer_up(node_id peer, uint64_t /*incarnation*/) override {
    in_journal(
        [peer](journal_replication& journal, steady_time now) { journal.peer_up(peer, now); });
    in_days([peer](day_copier& days, day_copier::moment /*now*/) { days.peer_up(peer); });
  }
  void peer_down(node_id peer, uint64_t /*incarnation*/) override {
    in_journal(
        [peer](journal_replication& journal, steady_time now) { journal.peer_down(peer, now); });
    in_days([peer](day_copier& days, day_copier::moment /*now*/) { days.peer_down(peer); });
  }
  void writable(node_id peer, link_stream on) override {
    if (on == stream_of(topic::journal)) {
      in_journal(
          [peer](journal_replication& journal, steady_time /*now*/) { journal.writable(peer); });
    } else if (on == stream_of(topic::chunks)) {
      in_days([peer](day_copier& days, day_copier::moment now) { days.writable(peer, now); });
    }
  }

  // On the journal writer's thread.

  void note_synced(std::vector<storage::journal_position> tails) {
    in_journal([tails = std::move(tails)](journal_replication& journal, steady_time /*now*/) {
      journal.synced(tails);
    });
  }

  // For the journal's thread.

  bool write(storage::journal_entry entry) override {
    const auto size = entry.heartbeats.size();
    return writer_->submit(
        std::move(entry), storage::journal_writer::urgency::routine,
        [this, size](const storage::journal_position& at, bool is_written) {
          in_journal([at, size, is_written](journal_replication& journal, steady_time now) {
            journal.settled(at, size, is_written, now);
          });
        });
  }
  void propose(std::vector<shard_assignment> changes) override {
    hooks_.propose(std::move(changes), [this] {
      in_journal([](journal_replication& journal, steady_time now) { journal.proposed(now); });
    });
  }
  void copy_days(shard_number shard, node_id from) override {
    in_days(
        [shard, from](day_copier& days, day_copier::moment now) { days.copy(shard, from, now); });
  }

  worker::duration work_on_journal() {
    if (journal_rhythm_.is_due()) tick_journal();
    return journal_.pump() ? worker::duration(0) : journal_rhythm_.left();
  }
  void tick_journal() {
    journal_.tick(time_.steady_now());
    std::map<shard_number, storage::journal_position> durable;
    for (const auto shard : shards_) {
      if (const auto last = journal_.durable(shard)) durable.emplace(shard, *last);
    }
    const std::lock_guard lock(mutex_);
    counters_.journal = journal_.counters();
    durable_ = std::move(durable);
  }

  // For the other thread.

  void copied(shard_number shard, const std::optional<storage::epoch_tails>& gone) override {
    in_journal([shard, gone](journal_replication& journal, steady_time now) {
      journal.copied(shard, gone, now);
    });
  }
  worker::duration work_on_days() {
    if (days_rhythm_.is_due()) {
      days_.tick({time_.steady_now(), time_.now()});
      const std::lock_guard lock(mutex_);
      counters_.days = days_.counters();
    }
    return days_rhythm_.left();
  }

  template <class Task>
  void in_journal(Task what) {
    journal_thread_.post([this, what = std::move(what)] { what(journal_, time_.steady_now()); });
  }
  template <class Task>
  void in_days(Task what) {
    days_thread_.post([this, what = std::move(what)] {
      what(days_, day_copier::moment{time_.steady_now(), time_.now()});
    });
  }

  exchange& hub_;
  const clock& time_;
  const hooks hooks_;
  storage::journal_writer* writer_ = nullptr;  ///< From the start on.
  followed_log log_;

  mutable std::mutex mutex_;
  statistics counters_;
  std::map<shard_number, storage::journal_position> durable_;

  journal_replication journal_;  ///< Of its thread, as are the shards that it has rows of.
  std::set<shard_number> shards_;
  day_copier days_;  ///< Of its thread.
  rhythm journal_rhythm_{std::chrono::milliseconds(250)};
  rhythm days_rhythm_{std::chrono::seconds(1)};
  worker journal_thread_;
  worker days_thread_;
};

replicator::replicator(node_id self, storage::heartbeat_database& database, exchange& hub,
                       const clock& time, hooks with)
    : shell_(std::make_unique<shell>(self, database, hub, time, std::move(with))) {}

replicator::~replicator() = default;

storage::heartbeat_log& replicator::log() {
  return shell_->log();
}

void replicator::start(storage::journal_writer& writer) {
  shell_->start(writer);
}

void replicator::assign(std::vector<shard> rows) {
  shell_->assign(std::move(rows));
}

std::optional<journal_replication::own_recovery> replicator::recovery() {
  return shell_->recovery();
}

void replicator::stop() {
  shell_->stop();
}

replicator::statistics replicator::counters() const {
  return shell_->counters();
}

std::optional<storage::journal_position> replicator::durable(shard_number shard) const {
  return shell_->durable(shard);
}

}  // namespace statushive::cluster
