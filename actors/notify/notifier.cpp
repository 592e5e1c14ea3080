#include "actors/notify/notifier.hpp"

#include <array>
#include <condition_variable>

#include "actors/notify/dispatcher.hpp"
#include "actors/notify/lookout.hpp"
#include "actors/notify/sender_pool.hpp"
#include "storage/store/cluster/settings_store.hpp"

namespace statushive::notify {
namespace {

using namespace std::chrono_literals;

constexpr size_t awaited_max = 64;
constexpr size_t unsaved_tests_max = 8;
constexpr auto test_patience = 20s;
/// Between two turns; the next check of each brings it again.
constexpr size_t certificates_max = 1024;
constexpr auto latency_bounds = std::to_array<histogram::duration>(
    {10ms, 25ms, 100ms, 250ms, 1s, 2500ms, 10s, 30s, 1min, 5min, 1h});

/// Whether it is time for something that is done so often.
bool is_time(steady_time& next, steady_time now, std::chrono::seconds every) {
  if (now < next) return false;
  next = now + every;
  return true;
}

class running_notifier final : public notifier, cluster_port {
 public:
  running_notifier(options settings, const cluster::cluster_key& key, const clock& time,
                   random_source& random)
      : options_(std::move(settings)),
        time_(time),
        random_(random),
        courier_({options_.types, key, time, random, options_.self, options_.public_url}) {}
  ~running_notifier() override { stop(); }

  void run(cluster::control_plane& control) override {
    thread_.post([this, &control] { control_ = &control; });
  }

  void stop() override {
    std::unique_lock lock(mutex_);
    if (std::exchange(is_stopping_, true)) return;
    thread_.wake();
    turned_.wait_for(lock, 3s, [this] { return has_wound_down_; });
    lock.unlock();
    thread_.stop();
    senders_.stop();
    answer_awaited();
  }

  void note(node_report seen) override {
    const std::lock_guard lock(mutex_);
    inbox_.nodes = std::move(seen);
  }

  void note(const monitor_id& of, const server_certificate& seen) override {
    if (!lookout_.is_of_interest(of, seen)) return;
    const std::lock_guard lock(mutex_);
    if (inbox_.certificates.size() < certificates_max) inbox_.certificates.emplace_back(of, seen);
  }

  void await(notification message, std::function<void(notification)> answer) override {
    std::unique_lock lock(mutex_);
    if (is_stopping_ || awaited_.size() >= awaited_max)
      return lock.unlock(), answer(std::move(message));
    awaited_.push_back({std::move(message), std::move(answer), time_.steady_now() + test_patience});
    thread_.wake();
  }

  result<void> test_unsaved(notification message, channel_spec to,
                            std::function<void(notification)> answer) override {
    const std::lock_guard lock(mutex_);
    if (is_stopping_ || unsaved_tests_ >= unsaved_tests_max)
      return error(errc::unavailable, "queue_full", "too many channel tests are under way");
    ++unsaved_tests_;
    const auto latest = std::make_shared<notification>(message);
    awaited_.push_back(
        {std::move(message), std::move(answer), time_.steady_now() + test_patience, latest});
    thread_.post([this, latest, to = std::move(to)] { send_unsaved(latest, to); });
    return {};
  }

  const channels::channel_types& types() const override { return options_.types; }
  const std::string& public_url() const override { return options_.public_url; }

  result<void> readiness() const override {
    const std::lock_guard lock(mutex_);
    if (time_.steady_now() - turned_at_ < 30s) return {};
    return error(errc::unavailable, "sender_stalled",
                 "the node has sent no notifications for 30 s, and not looked for any");
  }

  void show(figure_list& out) const override {
    const std::lock_guard lock(mutex_);
    out.add("statushive_notifications_delivery_seconds",
            "From the decision to tell, which follows the failed check at once unless a rule "
            "waits, to the provider's yes.",
            latencies_.read());
    out.add("statushive_notifications_waiting", "In the whole cluster.", backlog_.waiting);
    out.add("statushive_notifications_oldest_waiting_seconds",
            "In the whole cluster, but for broken channels; 0 when none waits.",
            backlog_.oldest ? std::max(time_.now() - *backlog_.oldest, 0ms) : 0ms);
    out.add("statushive_notifications_channels_broken", "In the whole cluster.",
            backlog_.broken_channels);
    for (const auto& [which, count] : attempts_) {
      out.add("statushive_notifications_total",
              "Attempts of this node, by the channel's type and the outcome.", count,
              {{"type", which.first}, {"outcome", std::string(name_of(which.second))}});
    }
    for (const auto& [node, count] : failovers_) {
      out.add("statushive_notifications_failovers_total",
              "Messages that this node delivered after another node had failed to, by that node.",
              count, {{"failed_node", node.str()}});
    }
    out.add("statushive_notifications_probes_total", "Attempts of this node at broken channels.",
            probes_);
    out.add("statushive_notifications_unconfirmed_total",
            "Failed attempts of this node whose message may have arrived all the same.",
            unconfirmed_);
    const auto add_queue = [&](const char* name, size_t items, size_t most) {
      out.add("statushive_queue_items", {}, items, {{"queue", name}});
      out.add("statushive_queue_items_max", {}, most, {{"queue", name}});
    };
    add_queue("deliveries", backlog_.sending, dispatcher::sending_max);
    add_queue("channel_tests", awaited_.size(), awaited_max);
    add_queue("unsaved_channel_tests", unsaved_tests_, unsaved_tests_max);
    add_queue("certificates", inbox_.certificates.size(), certificates_max);
  }

  void on_reset(uint64_t /*index*/) override {
    thread_.post([this] { dispatcher_.reset(); });
  }
  void on_applied(uint64_t /*index*/, const std::vector<event>& /*events*/) override {}
  void on_outbox_changed(const std::vector<channel_id>& channels) override {
    const std::lock_guard lock(mutex_);
    inbox_.stirred.insert(channels.begin(), channels.end());
    thread_.wake();
  }

 private:
  struct inbox {
    std::set<channel_id> stirred;
    std::optional<node_report> nodes;
    std::vector<std::pair<monitor_id, server_certificate>> certificates;
  };
  struct awaited {
    notification message;
    std::function<void(notification)> answer;
    steady_time until;
    /// Stands in for the stored message of a channel that is not saved. Of the thread.
    std::shared_ptr<notification> unsaved = {};
  };

  node_id self() const override { return options_.self; }
  bool is_leader() const override { return control_->status().leader == options_.self; }
  storage::table_reader view() const override { return control_->view(); }
  void propose(command_body body, std::function<void(const command_result&)> done) override {
    command change;
    change.proposed_at = time_.now();
    change.request = request_id::make(change.proposed_at, random_);
    change.actor.node = options_.self;
    change.body = std::move(body);
    control_->propose(change, [this, done = std::move(done)](const command_result& outcome) {
      thread_.post([done, outcome] { done(outcome); });
    });
  }

  void send(envelope what, std::function<void(const delivery&)> done) {
    senders_.run([this, what = std::move(what), done = std::move(done)](transport& by) {
      const auto made = courier_.deliver(what, by);
      count(what, made.report);
      return [this, done, made] { thread_.post([done, made] { done(made); }); };
    });
  }

  void send_unsaved(const std::shared_ptr<notification>& message, const channel_spec& to) {
    const auto rules = storage::current_settings(view());
    if (!rules) return options_.on_failure(rules.failure());
    envelope what{*message, to, {}, {}, address_policy(rules->allow_targets)};
    what.cluster_proxy = rules->notification_proxy;
    send(std::move(what), [this, message](const delivery& made) {
      const bool is_delivered = made.report.attempt.outcome == delivery_outcome::delivered;
      message->state = is_delivered ? notification_state::accepted : notification_state::failed;
      message->attempts = {made.report.attempt};
      message->attempt_count = 1;
      const std::lock_guard lock(mutex_);
      --unsaved_tests_;
    });
  }

  void count(const envelope& what, const delivery_report& report) {
    const auto& message = what.message;
    const auto& attempt = report.attempt;
    std::set<node_id> failed_nodes;
    if (attempt.outcome == delivery_outcome::delivered) {
      latencies_.observe(attempt.at - message.created_at);
      for (const auto& earlier : message.attempts) {
        if (earlier.node != attempt.node && earlier.outcome != delivery_outcome::delivered)
          failed_nodes.insert(earlier.node);
      }
    } else if (message.attempt_count == 0) {
      options_.log("channel " + message.channel.str() + " (" + what.to.type +
                   ") did not take a notification: " + attempt.words);
    }
    const std::lock_guard lock(mutex_);
    ++attempts_[{what.to.type, attempt.outcome}];
    for (const auto node : failed_nodes)
      ++failovers_[node];
    if (report.is_probe) ++probes_;
    if (report.may_have_arrived) ++unconfirmed_;
  }

  worker::duration turn() {
    std::unique_lock lock(mutex_);
    const auto news = std::exchange(inbox_, {});
    const bool is_last = is_stopping_;
    lock.unlock();
    if (is_last) dispatcher_.wind_down();
    const auto rest = control_ == nullptr ? result<std::chrono::milliseconds>(1s) : work(news);
    if (!rest) options_.on_failure(rest.failure());
    answer_awaited();
    lock.lock();
    backlog_ = dispatcher_.look();
    turned_at_ = time_.steady_now();
    has_wound_down_ = is_last && dispatcher_.is_idle();
    turned_.notify_all();
    return rest ? *rest : worker::until_woken;
  }

  result<std::chrono::milliseconds> work(const inbox& news) {
    const auto now = time_.steady_now();
    for (const auto& id : news.stirred)
      dispatcher_.stir(id);
    result<void> looked;
    for (const auto& [of, seen] : news.certificates) {
      if (looked) looked = lookout_.look_at_certificate(of, seen);
    }
    if (news.nodes) is_stalled_ = news.nodes->is_stalled;
    if (looked && news.nodes && is_time(nodes_at_, now, 3s))
      looked = lookout_.look_at_nodes(*news.nodes);
    if (looked && is_time(zones_at_, now, 1h)) looked = lookout_.look_at_zones();
    if (!looked) return looked.failure();
    const auto can_tell = [&] {
      return !is_stalled_ && !dispatcher_.look().is_stuck &&
             control_->staleness().value_or(1h) < 10s;
    };
    if (!options_.watchdog_url.empty() && now >= watchdog_at_ && can_tell()) {
      if (auto fed = feed_watchdog(); !fed) return fed.failure();
    }
    return dispatcher_.turn();
  }

  /// The operator chose the address, so private ones are open to it. It uses the cluster's proxy,
  /// so that the watchdog also notices when that fails.
  result<void> feed_watchdog() {
    watchdog_at_ = time_.steady_now() + 30s;
    const auto rules = storage::current_settings(view());
    if (!rules) return rules.failure();
    route way{address_policy({*cidr::parse("0.0.0.0/0"), *cidr::parse("::/0")})};
    if (auto chosen = choose_proxy(way, {}, rules->notification_proxy); !chosen) return chosen;
    senders_.run([this, way](transport& by) {
      const auto answer = by.request({"GET", options_.watchdog_url, {}, {}}, way);
      if (answer.status / 100 != 2) {
        options_.log("--watchdog-url: " +
                     (answer.status == 0 ? answer.body : "HTTP " + std::to_string(answer.status)));
      }
      return [] {};
    });
    return {};
  }

  void answer_awaited() {
    std::unique_lock lock(mutex_);
    auto all = std::exchange(awaited_, {});
    const bool is_last = is_stopping_;
    lock.unlock();
    all.remove_if([&](const awaited& one) {
      const auto found = find_notification(view(), one.message.id);
      const notification& stored = found && *found ? **found : one.message;
      const notification& now = one.unsaved ? *one.unsaved : stored;
      const bool is_over =
          is_last || now.state != notification_state::waiting || time_.steady_now() >= one.until;
      if (is_over) one.answer(now);
      return is_over;
    });
    lock.lock();
    awaited_.splice(awaited_.end(), all);
  }

  const options options_;
  const clock& time_;
  random_source& random_;
  courier courier_;
  histogram latencies_{latency_bounds};

  mutable std::mutex mutex_;  ///< For these:
  std::condition_variable turned_;
  inbox inbox_;
  std::list<awaited> awaited_;
  size_t unsaved_tests_ = 0;  ///< Under way.
  std::map<std::pair<std::string, delivery_outcome>, uint64_t> attempts_;
  std::map<node_id, uint64_t> failovers_;  ///< By the node that failed.
  uint64_t probes_ = 0;
  uint64_t unconfirmed_ = 0;
  dispatcher::backlog backlog_;
  steady_time turned_at_ = time_.steady_now();
  bool is_stopping_ = false;
  bool has_wound_down_ = false;

  // Of the thread.
  cluster::control_plane* control_ = nullptr;
  dispatcher dispatcher_{*this, options_.types, time_,
                         std::bind_front(&running_notifier::send, this)};
  lookout lookout_{*this, time_};
  steady_time nodes_at_;
  steady_time zones_at_;
  steady_time watchdog_at_;
  bool is_stalled_ = false;  ///< As the latest node_report says.
  sender_pool senders_{options_.on_failure};
  worker thread_{"notifier", [this] { return turn(); }, options_.on_failure};
};

}  // namespace

std::unique_ptr<notifier> notifier::make(options settings, const cluster::cluster_key& key,
                                         const clock& time, random_source& random) {
  return std::make_unique<running_notifier>(std::move(settings), key, time, random);
}

}  // namespace statushive::notify
