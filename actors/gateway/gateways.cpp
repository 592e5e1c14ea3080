#include "actors/gateway/gateways.hpp"

#include <atomic>
#include <utility>

#include "actors/gateway/checks/control_push_gateway.hpp"
#include "actors/gateway/control/account_sweeper.hpp"
#include "actors/gateway/control/control_api_key_gateway.hpp"
#include "actors/gateway/control/control_audit_gateway.hpp"
#include "actors/gateway/control/control_backup_gateway.hpp"
#include "actors/gateway/control/control_cluster_gateway.hpp"
#include "actors/gateway/control/control_event_gateway.hpp"
#include "actors/gateway/control/control_history_gateway.hpp"
#include "actors/gateway/control/control_incident_gateway.hpp"
#include "actors/gateway/control/control_monitor_gateway.hpp"
#include "actors/gateway/control/control_owned_gateway.hpp"
#include "actors/gateway/control/control_public_page_gateway.hpp"
#include "actors/gateway/control/control_session_gateway.hpp"
#include "actors/gateway/control/control_settings_gateway.hpp"
#include "actors/gateway/control/control_status_page_gateway.hpp"
#include "actors/gateway/control/control_storage_gateway.hpp"
#include "actors/gateway/control/control_user_gateway.hpp"
#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/fleet/control_fleet_gateway.hpp"
#include "actors/gateway/fleet/control_vantage_gateway.hpp"
#include "actors/gateway/notifications/completions.hpp"
#include "actors/gateway/notifications/control_notification_gateway.hpp"
#include "actors/gateway/provider/control_provider_gateway.hpp"
#include "cluster/exchange/questions.hpp"
#include "cluster/reading/history_messages.hpp"
#include "storage/heartbeat/heartbeat_database.hpp"

namespace statushive {
namespace {

// By their own names: one of the gateways is called `cluster`.
using cluster::answer_history_question;
using cluster::answer_latest_question;
using cluster::question;
using cluster::questions;

/// What waits for a thread. Without `expired`, jobs that waited too long count as refused.
void add_queue(figure_list& out, const std::string& name, const job_thread::statistics& now,
               size_t queued_max, std::optional<uint64_t> expired = {}) {
  const figure_list::labels queue{{"queue", name}};
  out.add("statushive_queue_items", {}, now.queued, queue);
  out.add("statushive_queue_items_max", {}, queued_max, queue);
  out.add("statushive_queue_refusals_total", {}, now.refused + (expired ? 0 : now.expired), queue);
  if (expired) out.add("statushive_queue_expirations_total", {}, *expired, queue);
}

}  // namespace

/// The threads stand before what gives them work, which therefore ends first; until then `stop` has
/// ended them.
class gateways::state {
 public:
  explicit state(const parts& from)
      : hooks_(from.hooks),
        proposer_(from.control, from.key, from.time, from.random),
        passwords_("passwords",
                   {.queued_max = queued_passwords_max,
                    .queued_of_one_max = queued_passwords_of_account_max},
                   from.time),
        long_reads_(
            "long reads",
            {.queued_max = queued_reads_max, .queued_of_one_max = queued_reads_of_account_max},
            from.time),
        peer_reads_("peer reads",
                    {.queued_max = queued_peer_reads_max,
                     .queued_of_one_max = queued_peer_reads_of_account_max},
                    from.time),
        served_reads_("served reads", {.queued_max = queued_peer_reads_max}, from.time),
        backup_thread_("backups", {.queued_max = queued_backups_max}, from.time),
        services_{from.control, from.key,       from.time,   from.random,
                  proposer_,    passwords_,     long_reads_, peer_reads_,
                  is_stopping_, &from.notifier, &hooks_,     from.local_token},
        monitors(services_, from.readers),
        history(services_, from.readers),
        incidents(services_),
        owned(all_owned(owned_specs())),
        status_pages(services_, from.readers),
        sessions(services_),
        users(services_),
        api_keys(services_),
        settings(services_),
        audit(services_),
        cluster(services_, from.space, from.self, from.version,
                {from.peers, from.links, from.troubles}),
        storage(services_, from.space, from.heartbeats, from.keeper),
        backups(services_, backup_thread_, from.heartbeats, from.version),
        pages(from.pages),
        public_pages(services_, from.pages),
        events(services_, from.event_text),
        notifications(make_notification_gateway(services_, from.self)),
        fleet(services_, {monitors, from.readers, events.feed().live(), from.self}),
        vantage(services_, from.peers, from.self),
        pushes(services_, from.self),
        sweeper(services_, from.self),
        peers_(from.peers) {
    if (peers_ != nullptr) serve_reads(from.heartbeats.history());
    if (!from.provider.issuer.empty())
      provider.emplace(services_, from.provider, sessions, from.self);
  }

  /// Nobody gets in any more; then the threads end, and last the proposer, which they still use.
  void stop() {
    is_stopping_ = true;
    if (peers_ != nullptr) {
      peers_->serve(cluster::question::heartbeats, nullptr);
      peers_->serve(cluster::question::standings, nullptr);
    }
    vantage.stop();
    if (provider) provider->stop();
    passwords_.stop();
    long_reads_.stop();
    peer_reads_.stop();
    served_reads_.stop();
    cluster.stop();
    backup_thread_.stop();
    events.feed().stop();
    proposer_.stop();
  }

  [[nodiscard]] bool is_stopping() const { return is_stopping_; }

  void show(figure_list& out) const {
    out.add(proposer_.counters());
    out.add(sessions.counters());
    out.add(monitors.cache().counters());
    out.add(vantage.trials(), {{"limit", "trial"}});
    out.add(pushes.rates(), {{"limit", "push"}});
    out.add(sweeper.counters());
    out.add(backups.counters());
    out.add(history.exports());
    out.add(events.counters());
    out.add(public_pages.counters());
    out.add(pages.counters());

    const auto passwords = passwords_.counters();
    out.add("statushive_passwords_checked_total", "Passwords hashed, to compare or to set them.",
            passwords.done);
    add_queue(out, "passwords", passwords, queued_passwords_max, passwords.expired);
    const auto reads = long_reads_.counters();
    out.add("statushive_long_reads_total",
            "Reads that walk far or may wait for the disk, done on the thread for such.",
            reads.done);
    add_queue(out, "long_reads", reads, queued_reads_max, reads.expired);
    const auto asked = peer_reads_.counters();
    out.add("statushive_peer_reads_total", "Reads of heartbeats that other nodes have.",
            asked.done);
    add_queue(out, "peer_reads", asked, queued_peer_reads_max);
    const auto served = served_reads_.counters();
    out.add("statushive_served_reads_total", "Reads of heartbeats for other nodes.", served.done);
    add_queue(out, "served_reads", served, queued_peer_reads_max);
    if (provider)
      add_queue(out, "provider", provider->queue(), control_provider_gateway::queued_max);
    add_queue(out, "late_requests", cluster.late_requests(),
              control_cluster_gateway::late_requests_max);
  }

 private:
  template <class... Specs>
  [[nodiscard]] std::tuple<control_owned_gateway<Specs>...> all_owned(spec_list<Specs...>) const {
    return {control_owned_gateway<Specs>(services_)...};
  }

  void serve_reads(const storage::heartbeat_history& here) {
    const auto answer_by = [&](result<std::string> (*read)(const storage::heartbeat_history&,
                                                           std::string_view)) {
      return [this, &here, read](node_id /*from*/, std::string asked, questions::respond answer) {
        served_reads_.submit({}, [&here, read, asked = std::move(asked),
                                  answer = std::move(answer)](const result<void>& turn) {
          answer(turn ? read(here, asked) : result<std::string>(turn.failure()));
        });
      };
    };
    peers_->serve(question::heartbeats, answer_by(answer_history_question));
    peers_->serve(question::standings, answer_by(answer_latest_question));
  }

  std::atomic<bool> is_stopping_{false};
  const node_hooks hooks_;
  command_proposer proposer_;
  job_thread passwords_;
  job_thread long_reads_;
  job_thread peer_reads_;
  job_thread served_reads_;
  job_thread backup_thread_;
  const gateway_services services_;

 public:
  control_monitor_gateway monitors;
  control_history_gateway history;
  control_incident_gateway incidents;
  owned_specs::tuple_of<control_owned_gateway> owned;
  control_status_page_gateway status_pages;
  control_session_gateway sessions;
  control_user_gateway users;
  control_api_key_gateway api_keys;
  control_settings_gateway settings;
  control_audit_gateway audit;
  control_cluster_gateway cluster;
  control_storage_gateway storage;
  control_backup_gateway backups;
  pages_in_use& pages;
  control_public_page_gateway public_pages;
  control_event_gateway events;
  std::unique_ptr<notification_gateway> notifications;
  control_fleet_gateway fleet;
  control_vantage_gateway vantage;
  control_push_gateway pushes;
  account_sweeper sweeper;
  std::optional<control_provider_gateway> provider;

 private:
  questions* peers_;
};

gateways::gateways(const parts& from) : state_(std::make_unique<state>(from)) {}

gateways::~gateways() {
  stop();
}

monitor_gateway& gateways::monitors() {
  return state_->monitors;
}

history_gateway& gateways::history() {
  return state_->history;
}

incident_gateway& gateways::incidents() {
  return state_->incidents;
}

owned_gateways gateways::owned() {
  return std::apply([](auto&... each) { return owned_gateways(each...); }, state_->owned);
}

status_page_gateway& gateways::status_pages() {
  return state_->status_pages;
}

session_gateway& gateways::sessions() {
  return state_->sessions;
}

user_gateway& gateways::users() {
  return state_->users;
}

api_key_gateway& gateways::api_keys() {
  return state_->api_keys;
}

settings_gateway& gateways::settings() {
  return state_->settings;
}

audit_gateway& gateways::audit() {
  return state_->audit;
}

cluster_gateway& gateways::cluster() {
  return state_->cluster;
}

storage_gateway& gateways::storage() {
  return state_->storage;
}

backup_gateway& gateways::backups() {
  return state_->backups;
}

public_page_gateway& gateways::public_pages() {
  return state_->public_pages;
}

event_gateway& gateways::events() {
  return state_->events;
}

notification_gateway& gateways::notifications() {
  return *state_->notifications;
}

fleet_gateway& gateways::fleet() {
  return state_->fleet;
}

push_gateway& gateways::pushes() {
  return state_->pushes;
}

provider_gateway* gateways::provider() {
  return state_->provider ? &*state_->provider : nullptr;
}

vantage_gateway& gateways::vantage() {
  return state_->vantage;
}

std::string gateways::backup_failure() const {
  return state_->backups.counters().latest_failure;
}

void gateways::notice_events() {
  state_->events.feed().wake();
}

void gateways::notice_reset(uint64_t index) {
  state_->events.feed().reset(index);
}

void gateways::tick() {
  if (state_->is_stopping()) return;
  state_->sweeper.tick();
  state_->pages.tick();
}

void gateways::stop() {
  state_->stop();
}

void gateways::show(figure_list& out) const {
  state_->show(out);
}

}  // namespace statushive
