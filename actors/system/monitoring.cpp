#include "actors/system/monitoring.hpp"

#include <algorithm>
#include <atomic>
#include <memory>
#include <optional>
#include <string_view>
#include <thread>
#include <tuple>
#include <utility>

#include "actors/confirmation/peer_witnesses.hpp"
#include "actors/events/event_hub.hpp"
#include "actors/outage/outage_reconciler.hpp"
#include "actors/page/page_builder.hpp"
#include "actors/system/actor_node.hpp"
#include "actors/system/cpu_limit.hpp"
#include "actors/system/node_runner.hpp"
#include "actors/system/state_loader.hpp"
#include "actors/system/trial.hpp"

namespace statushive::actors {
namespace {

class database_journal final : public heartbeat_journal {
 public:
  void connect(storage::heartbeat_database& database, storage::journal_writer& writer) {
    database_ = &database;
    writer_ = &writer;
  }
  bool submit(storage::journal_entry entry, storage::journal_writer::urgency how,
              storage::journal_writer::written done) override {
    return writer_->submit(std::move(entry), how, std::move(done));
  }
  std::optional<timestamp> last_slot(monitor_number monitor) const override {
    return database_->history().last_slot(monitor);
  }
  std::optional<heartbeat> latest(monitor_number monitor) const override {
    return database_->history().latest(monitor);
  }
  void forget(monitor_number monitor) override { database_->log().forget(monitor); }

 private:
  storage::heartbeat_database* database_ = nullptr;
  storage::journal_writer* writer_ = nullptr;
};

class control_log final : public transition_log {
 public:
  void connect(cluster::control_plane& control) { control_ = &control; }
  void propose(const command& change, std::function<void(command_result)> answer) override {
    control_->propose(change, std::move(answer));
  }

 private:
  cluster::control_plane* control_ = nullptr;
};

struct system_config : caf::actor_system_config {
  explicit system_config(unsigned workers) {
    // The default, work stealing, polls: 20 to 40 times the CPU at a load of sparse timers.
    set("scheduler.policy", caf::atom("sharing"));
    set("scheduler.max-threads", static_cast<size_t>(workers));
    set("logger.verbosity", caf::atom("quiet"));
  }
};

unsigned workers_of(const monitoring::options& settings) {
  return settings.workers != 0 ? settings.workers : std::max(2U, usable_cpus()) - 1;
}

}  // namespace

class monitoring::implementation {
 public:
  implementation(options settings, const clock& wall, random_source& random)
      : settings_(std::move(settings)),
        wall_(wall),
        random_(random),
        config_(workers_of(settings_)),
        system_(config_),
        node_(std::in_place, system_, node_options_of(settings_), ports(wall, random)),
        listener_(std::in_place, node_->hub()),
        checks_inlet_(std::make_shared<const checker_actor>(node_->checker())) {}
  ~implementation() {
    stop();
    checks_inlet_.reset();
    listener_.reset();
    node_.reset();
  }

  cluster::control_listener& listener() { return *listener_; }
  checks::check_engine::sink check_sink() {
    return
        [this, inlet = std::weak_ptr(checks_inlet_)](std::vector<checks::check_outcome> outcomes) {
          const auto checker = inlet.lock();
          if (!checker) return;
          for (auto& one : outcomes) {
            if (!runner_.may_keep_details()) one.timings.reset();
          }
          caf::anon_send(*checker, checks_finished{std::move(outcomes)});
        };
  }
  void run(const parts& connected) {
    const auto* own_lease = connected.others ? &connected.others->lease : nullptr;
    runner_.connect(
        {connected.engine, connected.control, connected.key, wall_, check_sink(), own_lease});
    reconcile_outages(connected, own_lease);
    journal_.connect(connected.database, connected.journal);
    log_.connect(connected.control);
    loader_.connect(connected.control, wall_);
    page_environment pages;
    if (connected.pages != nullptr) {
      const auto pages_max = connected.pages->counters().pages_max;
      pages.pages = connected.pages;
      pages.source = &builder_.emplace(
          page_builder::parts{connected.control, *connected.heartbeats, wall_, connected.render},
          pages_max);
    }
    node_neighbours others;
    if (connected.others) {
      const auto& [lease, questions, members, name_of] = *connected.others;
      peers_ = &questions;
      others = {&witnesses_.emplace(questions, peer_witnesses::member_source{members, name_of}),
                &lease};
    }
    node_->start(pages, others);
    if (witnesses_) witnesses_->serve_with(node_->witness());
  }
  void stop() {
    if (std::exchange(is_stopped_, true)) return;
    if (witnesses_) witnesses_->serve_with(witness_actor());
    node_->stop();
    runner_.stop();
    if (reconciling_) reconciling_->stop();
    loader_.stop();
    if (builder_) builder_->stop();
    system_.await_all_actors_done();
  }
  void try_check(node_id by, const monitor_spec& spec, reply<tried_check> answer) {
    check_on_trial(by == settings_.self ? nullptr : peers_, by, node_->witness(), spec,
                   std::move(answer));
  }
  void check_now(const monitor& subject, reply<heartbeat> answer) {
    caf::anon_send(node_->supervisor(),
                   check_wanted{subject.id, subject.number, subject.revision, std::move(answer)});
  }
  result<public_page> view_draft(const status_page& draft) const {
    return builder_->view_draft(draft);
  }
  bool has_turned() {
    if (!has_turned_.exchange(false)) return false;
    system_.spawn([this](caf::event_based_actor*) { has_turned_ = true; });
    return true;
  }
  const node_counters& counters() const { return counters_; }
  void show_outages(figure_list& out) const {
    if (has_reconciler_) reconciler_->show(out);
  }
  const options& bounds() const { return settings_; }

 private:
  /// The state_loader, which needs the control plane, behind a port that exists before it.
  class late_loader final : public assignment_source {
   public:
    void connect(const cluster::control_plane& control, const clock& wall) {
      loader_.emplace(control, wall);
    }
    void load(assignment_request wanted, loaded done) override {
      loader_->load(std::move(wanted), std::move(done));
    }
    void stop() {
      if (loader_) loader_->stop();
    }

   private:
    std::optional<state_loader> loader_;
  };

  void reconcile_outages(const parts& connected, const cluster::owner_lease* lease) {
    const auto tails = [database = &connected.database](shard_number shard) {
      return database->copies().tails(shard);
    };
    const auto write = [journal = &connected.journal](storage::journal_entry entry) {
      std::ignore = journal->submit(std::move(entry), storage::journal_writer::urgency::routine,
                                    [](const storage::journal_position&, bool) {});
    };
    reconciler_.emplace(outage_reconciler::parts{settings_.self, connected.control,
                                                 connected.database.history(), tails, write, lease,
                                                 wall_, random_});
    has_reconciler_ = true;
    reconciling_.emplace("outages", [this] { return worker::duration(reconciler_->turn()); });
  }
  static node_options node_options_of(const options& settings) {
    node_options node;
    node.self = settings.self;
    node.reference_targets = settings.reference_targets;
    node.wheels = settings.wheels;
    node.checks_in_flight_max = settings.checks_in_flight_max;
    node.proposals.open_max = settings.transitions_open_max;
    return node;
  }
  node_ports ports(const clock& wall, random_source& random) {
    node_ports all{&runner_, &journal_, &log_, &loader_, &wall, &random, &counters_, {}, {}};
    all.on_ending_certificate = settings_.on_ending_certificate;
    all.on_other_evidence = [this](const monitor_id& id, timestamp slot) {
      reconciler_->note(id, slot);
    };
    all.on_settings = [this](const settings& changed) {
      runner_.set_policy(changed);
      if (settings_.on_settings) settings_.on_settings(changed);
    };
    all.on_failure = [this](const error& failure) {
      if (settings_.on_failure) settings_.on_failure(failure);
    };
    return all;
  }

  options settings_;
  const clock& wall_;
  random_source& random_;
  node_counters counters_;
  node_runner runner_;
  database_journal journal_;
  control_log log_;
  late_loader loader_;
  std::optional<outage_reconciler> reconciler_;
  std::atomic<bool> has_reconciler_{false};  ///< For threads that may come before run().
  std::optional<worker> reconciling_;
  std::optional<page_builder> builder_;
  std::optional<peer_witnesses> witnesses_;
  cluster::questions* peers_ = nullptr;
  std::atomic<bool> has_turned_{true};
  system_config config_;
  caf::actor_system system_;
  // Handles go before the system.
  std::optional<actor_node> node_;
  std::optional<hub_listener> listener_;
  std::shared_ptr<const checker_actor> checks_inlet_;  ///< The engine's sink holds it weakly.
  bool is_stopped_ = false;
};

monitoring::monitoring(options settings, const clock& wall, random_source& random)
    : implementation_(std::make_unique<implementation>(std::move(settings), wall, random)) {}
monitoring::~monitoring() = default;

cluster::control_listener& monitoring::listener() {
  return implementation_->listener();
}
checks::check_engine::sink monitoring::check_sink() {
  return implementation_->check_sink();
}
void monitoring::run(const parts& connected) {
  implementation_->run(connected);
}
void monitoring::stop() {
  implementation_->stop();
}

void monitoring::try_check(node_id by, const monitor_spec& spec, reply<tried_check> answer) {
  implementation_->try_check(by, spec, std::move(answer));
}
void monitoring::check_now(const monitor& subject, reply<heartbeat> answer) {
  implementation_->check_now(subject, std::move(answer));
}

result<public_page> monitoring::view_draft(const status_page& draft) const {
  return implementation_->view_draft(draft);
}

bool monitoring::has_turned() {
  return implementation_->has_turned();
}

void monitoring::show(figure_list& out) const {
  counters().show(out);
  implementation_->show_outages(out);
  const auto& bounds = implementation_->bounds();
  out.add("statushive_queue_items_max", {}, bounds.checks_in_flight_max, {{"queue", "checks"}});
  out.add("statushive_queue_items_max", {}, bounds.transitions_open_max,
          {{"queue", "transitions"}});
}

const node_counters& monitoring::counters() const {
  return implementation_->counters();
}

monitoring::losses monitoring::lost() const {
  const auto& now = counters();
  return {now.checks_refused, now.slots_skipped, now.slots_missed, now.heartbeats_shed};
}

}  // namespace statushive::actors
