#include "rest/daemon/node.hpp"

#include <algorithm>
#include <filesystem>
#include <future>
#include <mutex>
#include <utility>

#include <spdlog/spdlog.h>

#include "actors/checks/check_engine.hpp"
#include "actors/gateway/gateways.hpp"
#include "actors/gateway/identity/sign_in_code.hpp"
#include "actors/system/cpu_limit.hpp"
#include "actors/system/monitoring.hpp"
#include "cluster/admission/joining.hpp"
#include "cluster/control/control_plane.hpp"
#include "cluster/identity/base64url.hpp"
#include "cluster/identity/cluster_key.hpp"
#include "cluster/identity/data_directory.hpp"
#include "cluster/identity/local_access.hpp"
#include "cluster/peers/forming.hpp"
#include "proto/vocabulary/open_files.hpp"
#include "proto/vocabulary/worker.hpp"
#include "rest/daemon/announcement.hpp"
#include "rest/daemon/cluster_connection.hpp"
#include "rest/daemon/event_log.hpp"
#include "rest/daemon/founding.hpp"
#include "rest/daemon/kept_password.hpp"
#include "rest/daemon/load_meter.hpp"
#include "rest/daemon/loss_log.hpp"
#include "rest/daemon/notifying.hpp"
#include "rest/daemon/own_troubles.hpp"
#include "rest/daemon/peer_options.hpp"
#include "rest/daemon/stall_watch.hpp"
#include "rest/daemon/version.hpp"
#include "rest/daemon/waiting_server.hpp"
#include "rest/handlers/api.hpp"
#include "rest/handlers/conventions/request_limits.hpp"
#include "rest/http/server.hpp"
#include "rest/https/https_keeper.hpp"
#include "rest/json/event_fields.hpp"
#include "rest/metrics/node_metrics.hpp"
#include "rest/public/page_rendering.hpp"
#include "storage/heartbeat/heartbeat_database.hpp"
#include "storage/heartbeat/journal/journal_writer.hpp"
#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/records/bounded_table.hpp"
#include "storage/upkeep/heartbeat_keeper.hpp"
#include "storage/upkeep/retention_source.hpp"

namespace statushive::rest {
namespace {

constexpr std::chrono::seconds drain_patience{5};
/// For a cluster that is just coming together; a node alone takes milliseconds.
constexpr std::chrono::seconds announcement_patience{5};

error no_disk_space(const storage::disk_space& space, const std::string& path) {
  return error(errc::failed_precondition, "no_space", path + ": " + space.shortage())
      .hinting("free some space and start the node again: nothing acknowledged is lost");
}

/// The first failure that ends the node, from whichever thread.
class failure_box {
 public:
  explicit failure_box(node::failed tell) : tell_(std::move(tell)) {}

  void put(const error& failure) {
    {
      const std::lock_guard lock(mutex_);
      if (failure_) return;
      failure_ = failure;
    }
    spdlog::error("the node must stop: {}", failure.message());
    tell_();
  }

  [[nodiscard]] std::optional<error> get() const {
    const std::lock_guard lock(mutex_);
    return failure_;
  }

 private:
  node::failed tell_;
  mutable std::mutex mutex_;
  std::optional<error> failure_;
};

/// The members stand in the order in which they start; they end in the opposite one. What ties them
/// together stands at actors::monitoring.
class running_node final : public node {
 public:
  running_node(const node_config& config, failed on_failure, reload_wanted wants_reload)
      : config_(config), failure_(std::move(on_failure)), wants_reload_(std::move(wants_reload)) {}
  ~running_node() override { stop(); }

  result<void> start() {
    auto telling = notifier_options_of(config_);
    if (!telling) return telling.failure();
    if (auto opened = open_directory(); !opened) return opened;
    if (auto prepared = prepare_edge(); !prepared) return prepared;
    telling->self = directory_->identity().node;
    telling->on_failure = [this](const error& failure) { failure_.put(failure); };
    notifier_ = notify::notifier::make(*std::move(telling), *key_, clock_, random_);
    if (auto connected = connect(); !connected) return connected;
    const bool is_founding = !directory_->is_founded();
    if (auto started = start_control(); !started) return started;
    if (auto started = start_monitoring(); !started) return started;
    stall_thread_.emplace("stall watch", stall_watch::look_every, [this] { look_for_stalls(); });
    notifier_->run(*control_);
    if (auto started = start_edge(); !started) return started;
    if (is_founding && !dashboard_files().empty()) print_sign_in_link();
    return {};
  }

  std::string http_address() const override { return endpoint{config_.http.host, port_}.str(); }
  std::string cluster_address() const override {
    return self_.address.empty() ? "-" : self_.address;
  }
  std::string name() const override { return self_.name; }

  void tick() override {
    look_at_the_disk();
    look_at_the_load();
    kept_password_.look(control_->view());
    announcement_->go_on();
    if (const auto refused = announcement_->refusal()) failure_.put(*refused);
    if (const auto kept = directory_->raise_incarnation(announcement_->incarnation()); !kept)
      spdlog::warn("{}", kept.failure().message());
    cluster_->tick(troubles_->look(*space_, monitoring_->counters(), engine_->counters()));
    gateways_->tick();
    auto nodes = report_on_nodes(self_.id, *cluster_, *space_);
    nodes.backup = gateways_->backup_failure();
    notifier_->note(std::move(nodes));
    keeper_->tick();
    losses_.look(monitoring_->lost());
    if (https_) https_->tick();
    if (wants_reload_()) reload_certificates();
  }

  bool is_alive() override {
    return !stalls_->is_stalled(stall_watch::part::scheduler) && server_->has_turned();
  }

  void stop() override {
    if (std::exchange(is_stopped_, true)) return;
    if (std::error_code gone; directory_)
      std::filesystem::remove(directory_->path() + '/' + cluster::local_access::file, gone);
    if (server_) server_->stop(drain_patience);
    if (cluster_ && !failure_.get()) cluster_->hand_over();
    stall_thread_.reset();
    if (gateways_) gateways_->stop();
    if (monitoring_) monitoring_->stop();
    if (engine_) engine_->stop();
    if (notifier_) notifier_->stop();
    if (cluster_) cluster_->leave();
    if (control_) control_->stop();
    if (cluster_) cluster_->disconnect();
    keeper_.reset();
    writer_.reset();
    spdlog::info("stopped");
  }

  std::optional<error> failure() const override { return failure_.get(); }

 private:
  result<void> open_directory() {
    using first_start = cluster::data_directory::first_start;
    const bool may_join = config_.join || !config_.peers.empty();
    auto directory =
        cluster::data_directory::open(config_.data_dir, clock_.now(), random_,
                                      may_join ? first_start::joins : first_start::founds);
    if (!directory) return directory.failure();
    directory_ = std::move(*directory);
    if (directory_->is_joining() || !directory_->first_peers().empty()) {
      if (auto waiting = begin_waiting(); !waiting) return waiting;
    }
    if (directory_->is_joining()) {
      if (auto joined = forms_by_secret(config_) ? form() : join(); !joined) return joined;
    }
    if (!directory_->first_peers().empty())
      waiting_->explain("it is admitted, and waits for the cluster's state", {});
    auto key = cluster::cluster_key::load_or_make(*directory_, random_);
    if (!key) return key.failure();
    key_.emplace(std::move(*key));
    space_.emplace(storage::disk_space::default_reserve_bytes, directory_->path());
    if (space_->current() == storage::disk_space::level::exhausted) {
      return no_disk_space(*space_, directory_->path());
    }
    return {};
  }

  /// Probes get answers from now on, although the node has no state.
  result<void> begin_waiting() {
    const auto port = waiting_.emplace(config_, clock_).start();
    if (!port) return port.failure();
    port_ = *port;
    return write_local_access();
  }

  result<void> form() {
    const auto on_waiting = [this](const std::string& reason, const std::string& remedy) {
      waiting_->explain(reason, remedy);
      if (!wants_reload_()) return;
      spdlog::info("SIGHUP: reading the certificates again");
      waiting_->reload();
    };
    const auto self = own_member(config_, directory_->identity(), config_.cluster->str());
    return cluster::form_cluster(*directory_,
                                 {config_, self, clock_, random_, on_waiting,
                                  [](const std::string& line) { spdlog::info("{}", line); },
                                  [](const std::string& line) { spdlog::warn("{}", line); }});
  }

  void reload_certificates() {
    spdlog::info("SIGHUP: reading the certificates again");
    if (https_) https_->reload();
    if (const auto loaded = cluster_->reload_certificate(); !loaded)
      spdlog::warn("the node keeps its certificate: {}", loaded.failure().message());
  }

  result<void> join() {
    if (config_.join_token.empty()) {
      return error(errc::invalid_argument, "join_token_missing",
                   "--join-token is required at the first start with --join")
          .hinting("statushivectl member add-token prints one");
    }
    cluster::join_options options;
    options.member = *config_.join;
    options.token = config_.join_token;
    options.self = own_member(config_, directory_->identity(), config_.cluster->str());
    options.log = [](const std::string& line) { spdlog::warn("{}", line); };
    waiting_->explain("it is joining the cluster of " + config_.join->str(), {});
    return cluster::join_cluster(*directory_, options, clock_);
  }

  result<void> connect() {
    cluster_.emplace(
        cluster_connection::parts{config_, *directory_, *key_, clock_, random_,
                                  [this](const error& failure) { failure_.put(failure); }});
    if (auto listening = cluster_->listen(); !listening) return listening;
    self_ = own_member(config_, directory_->identity(), cluster_->address());
    troubles_.emplace(self_.name);
    stalls_.emplace(self_.name);
    return {};
  }

  result<void> start_control() {
    const auto on_failure = [this](const error& failure) { failure_.put(failure); };
    actors::monitoring::options options;
    options.self = directory_->identity().node;
    options.on_failure = on_failure;
    options.reference_targets = config_.reference_target;
    options.on_ending_certificate = [this](const auto& of, const auto& seen) {
      notifier_->note(of, seen);
    };
    spdlog::info("CPUs that this process may use: {}", actors::usable_cpus());
    monitoring_ = std::make_unique<actors::monitoring>(std::move(options), clock_, random_);
    event_log_.emplace(std::vector<cluster::control_listener*>{&*cluster_, &monitoring_->listener(),
                                                               notifier_.get()});

    cluster::control_plane::options control;
    control.directory = directory_->control_path();
    control.consensus.self = directory_->identity().node;
    control.consensus.seed = directory_->identity().incarnation;
    control.has_cluster_timing = true;
    if (const auto peers = cluster_->peers()) control.peers.emplace(*peers);
    control.log = [](const std::string& line) { spdlog::info("{}", line); };
    control.is_joining = !directory_->first_peers().empty();
    if (!directory_->is_founded() && !control.is_joining) {
      control.found_with = [this] {
        return make_founding_command(config_, self_, *directory_, *key_, clock_, random_);
      };
    }
    auto started = cluster::control_plane::start(control, disk_, *space_, *event_log_, on_failure);
    if (!started) return started.failure();
    control_ = std::move(*started);
    if (auto marked = directory_->mark_founded(); !marked) return marked;
    cluster_->follow(*control_);
    return announce();
  }

  /// A node that the cluster cannot answer now starts all the same: it goes on checking.
  result<void> announce() {
    announcement_.emplace(*control_, config_, clock_, random_, self_);
    return announcement_->wait(announcement_patience);
  }

  /// On a thread of its own, because the main thread waits for the disk now and then.
  void look_for_stalls() {
    if (monitoring_->has_turned()) ++scheduler_turns_;
    const auto found =
        stalls_->look({control_->status(), writer_->counters(), engine_->counters().turned_at,
                       scheduler_turns_ + monitoring_->counters().checks_finished},
                      clock_.steady_now());
    if (found == reported_stalls_) return;
    reported_stalls_ = found;
    // Before the log, which may be on the same disk.
    cluster_->report_stalls(found);
    for (const auto& one : found)
      spdlog::error("this node {}", one.what);
    if (found.empty()) spdlog::info("this node makes progress again");
  }

  void look_at_the_load() {
    load_.look({.node = self_.id, .heartbeat_files_bytes = database_->figures().files_bytes},
               monitoring_->counters(), directory_->path(), clock_.steady_now());
  }

  [[nodiscard]] std::string public_address() const {
    if (!config_.public_url.empty()) return config_.public_url;
    if (!config_.acme_domain.empty())
      return "https://" + endpoint{config_.acme_domain.front(), port_}.str();
    return (https_ ? "https://" : "http://") + own_address().str();
  }

  /// Where this machine reaches the server.
  [[nodiscard]] endpoint own_address() const {
    const auto& host = config_.http.host;
    if (host == "0.0.0.0" || host == "*") return {"127.0.0.1", port_};
    return {host == "::" ? "::1" : host, port_};
  }

  /// Only once in a cluster's life: logs are read by more people than the data directory.
  void print_sign_in_link() {
    kept_password_.look(control_->view());
    const auto first = kept_password_.owner();
    if (!first) return;
    spdlog::warn("open this link within an hour to choose your login: {}/welcome#{}",
                 public_address(), make_sign_in_code(*first, *key_, clock_.now()));
  }

  void look_at_the_disk() {
    using level = storage::disk_space::level;
    const auto now = space_->refresh();
    const auto before = std::exchange(reported_level_, now);
    if (now == level::exhausted) failure_.put(no_disk_space(*space_, directory_->path()));
    if (now == level::reserved && before == level::ample) {
      spdlog::warn("{} MiB left on the disk: heartbeats and changes are refused",
                   space_->free_bytes() >> 20);
    }
    if (now == level::ample && before != level::ample) spdlog::info("the disk has room again");
  }

  result<void> start_monitoring() {
    if (auto opened = open_heartbeats(); !opened) return opened;
    auto settings = current_settings(control_->view());
    if (!settings) return settings.failure();
    checks::check_engine::options engine;
    engine.in_flight_max =
        std::min(engine.in_flight_max, open_files_max() / own_troubles::files_for_check);
    engine.on_failure = [this](const error& failure) { failure_.put(failure); };
    engine_ = checks::check_engine::start(engine, address_policy(settings->allow_targets),
                                          monitoring_->check_sink());
    if (!engine_) {
      return error(errc::unavailable, "no_check_engine",
                   "the system gives no thread or file descriptor for checks");
    }
    monitoring_->run({*control_, *database_, *writer_, *engine_, &pages_,
                      [this](const public_page& page) { return render(page, config_.public_url); },
                      &cluster_->heartbeats(), cluster_->neighbours(), &*key_});
    return {};
  }

  result<void> open_heartbeats() {
    const auto on_failure = [this](const error& failure) { failure_.put(failure); };
    const auto retention = [this] { return storage::read_retention(control_->view()); };
    const auto table = retention();
    if (!table) return table.failure();
    auto database = storage::open_heartbeat_database(directory_->heartbeats_path(), disk_, *table,
                                                     {.wall = &clock_});
    if (!database) return database.failure();
    database_ = std::move(*database);
    writer_ = std::make_unique<storage::journal_writer>(
        cluster_->replicate(*database_), *space_, storage::journal_writer::options{}, on_failure);
    cluster_->write_with(*writer_);
    keeper_ = std::make_unique<storage::heartbeat_keeper>(
        database_->upkeep(), *space_, clock_, retention,
        storage::heartbeat_keeper::hooks{on_failure, log_verification, log_damage});
    spdlog::info("node {} of cluster {}: {} monitors, {} heartbeats replayed",
                 directory_->identity().node.str(), directory_->identity().cluster.str(),
                 (*table)->monitors(), database_->counters().replayed);
    if (const auto damaged = database_->counters().damaged; damaged > 0) {
      spdlog::error("{} entries of the heartbeat journal are damaged and passed over", damaged);
    }
    return {};
  }

  static void log_damage(const error& found) {
    spdlog::error("old heartbeats are not removed: {}; stop the node and run statushivectl doctor",
                  found.message());
  }

  static void log_verification(const storage::heartbeat_upkeep::verification& found) {
    spdlog::info("the heartbeats were verified: {} chunks and {} days, {} damaged", found.chunks,
                 found.days, found.damaged);
    for (const auto& one : found.findings)
      spdlog::error("damaged heartbeats: {}", one.what);
  }

  /// Before a cluster is founded or disturbed: a wrong certificate ends the start.
  result<void> prepare_edge() {
    hooks_.render = render_failure;
    hooks_.log = [](std::string_view where, std::string_view what) {
      spdlog::error("{}: {}", where, what);
    };
    hooks_.filter = [this](auto&&... all) { filter_(all...); };
    hooks_.client_of = [this](const auto& asked) {
      return client_of(asked, config_.trusted_proxy);
    };
    if (!config_.has_https()) return {};
    https_.emplace(https_keeper::parts{config_, *directory_, *key_, clock_,
                                       [](const auto& line) { spdlog::info("{}", line); },
                                       [](const auto& line) { spdlog::warn("{}", line); }});
    return https_->equip(hooks_);
  }

  result<void> start_edge() {
    look_at_the_load();
    const node_hooks hooks{std::bind_front(&actors::monitoring::try_check, monitoring_.get()),
                           std::bind_front(&actors::monitoring::view_draft, monitoring_.get()),
                           [this] { return load_.current(); },
                           std::bind_front(&actors::monitoring::check_now, monitoring_.get())};
    gateways_.emplace(gateways::parts{*control_, *database_, cluster_->heartbeats(),
                                      cluster_->questions(), [this] { return cluster_->links(); },
                                      [this] { return cluster_->troubles(); }, *keeper_, pages_,
                                      *space_, *key_, self_.id, version, clock_, random_,
                                      event_text, *notifier_, hooks, local_token_, config_.oidc});
    event_log_->tell(*gateways_);
    metrics_.emplace([this](figure_list& out) { show(out); }, clock_);
    const api_gateways api{
        gateways_->monitors(),      gateways_->history(),      gateways_->incidents(),
        gateways_->owned(),         gateways_->status_pages(), gateways_->sessions(),
        gateways_->users(),         gateways_->api_keys(),     gateways_->settings(),
        gateways_->audit(),         gateways_->cluster(),      gateways_->storage(),
        gateways_->backups(),       gateways_->public_pages(), gateways_->events(),
        gateways_->notifications(), gateways_->fleet(),        gateways_->vantage(),
        gateways_->pushes(),        gateways_->provider()};
    const api_options options{.limits = limits_,
                              .trusted_proxies = config_.trusted_proxy,
                              .public_url = config_.public_url,
                              .metrics = [this] { return metrics_->text(); },
                              .log = hooks_.log,
                              .dashboard = dashboard_files(),
                              .warnings = [this] { return cluster_->warnings(); }};
    const auto observe = [this](http::method asked, std::string_view route, int status,
                                std::chrono::nanoseconds took) {
      metrics_->observe(asked, route, status, took);
    };
    filter_ = api_filter(api.settings, observe);
    server_.emplace(api_routes(api, options),
                    http::limits{.connections_of_client_max = config_.connections_per_address,
                                 .proxies = config_.trusted_proxy},
                    hooks_);
    const auto where = waiting_ ? endpoint{config_.http.host, port_} : config_.http;
    waiting_.reset();
    auto port = server_->start(where);
    if (!port) return port.failure();
    port_ = *port;
    if (auto started = https_ ? https_->start(port_) : result<void>(); !started) return started;
    spdlog::info("serving {}on {}", https_ ? "HTTPS " : "", http_address());
    return write_local_access();
  }

  result<void> write_local_access() const {
    return cluster::local_access{"http://" + own_address().str(), local_token_}.write(*directory_);
  }

  /// Asked by requests only, so while everything runs.
  void show(figure_list& out) const {
    out.add("statushive_build_info", "Always 1; the label says which version runs.", 1,
            {{"version", version}});
    out.add(server_->counters());
    if (https_) https_->show(out);
    monitoring_->show(out);
    out.add(engine_->counters());
    out.add(writer_->counters());
    out.add(database_->counters());
    out.add(keeper_->counters());
    out.add(database_->figures(), {{"database", "heartbeats"}});
    out.add(control_->database(), {{"database", "control"}});
    out.add(control_->status());
    out.add(control_->counters());
    out.add(control_->routing());
    cluster_->show(out);
    stalls_->show(out);
    out.add(bounded_rows(control_->view()));
    notifier_->show(out);
    gateways_->show(out);
    out.add(limits_.accounts(), {{"limit", "account"}});
    out.add(limits_.addresses(), {{"limit", "address"}});
    space_->show(out);
  }

  const node_config config_;
  failure_box failure_;
  const reload_wanted wants_reload_;
  system_clock clock_;
  system_random random_;
  storage::environment disk_ = storage::environment::disk();
  const std::string local_token_ =
      std::string(cluster::local_access::token_prefix) + to_base64url(random_bytes(32, random_));
  member self_;
  uint16_t port_ = 0;
  bool is_stopped_ = false;
  storage::disk_space::level reported_level_ = storage::disk_space::level::ample;
  loss_log losses_;
  load_meter load_;
  kept_password kept_password_{config_.data_dir + '/' + admin_password_file, config_.admin_email};
  std::optional<own_troubles> troubles_;
  std::optional<stall_watch> stalls_;
  // Of the thread that looks for stalls.
  uint64_t scheduler_turns_ = 0;
  cluster::node_troubles reported_stalls_;
  request_limits limits_{clock_};
  pages_in_use pages_{pages_in_use::bounds{}, clock_};

  std::unique_ptr<cluster::data_directory> directory_;
  std::optional<waiting_server> waiting_;
  std::optional<cluster::cluster_key> key_;
  std::optional<storage::disk_space> space_;
  std::unique_ptr<notify::notifier> notifier_;
  std::unique_ptr<actors::monitoring> monitoring_;
  std::unique_ptr<storage::heartbeat_database> database_;
  std::optional<cluster_connection> cluster_;
  std::optional<event_log> event_log_;
  std::unique_ptr<cluster::control_plane> control_;
  std::optional<announcement> announcement_;
  std::unique_ptr<storage::journal_writer> writer_;
  std::unique_ptr<storage::heartbeat_keeper> keeper_;
  std::unique_ptr<checks::check_engine> engine_;
  std::optional<worker> stall_thread_;
  std::optional<gateways> gateways_;
  std::optional<node_metrics> metrics_;
  http::server::answer_filter filter_;
  http::server::hooks hooks_;
  std::optional<https_keeper> https_;
  std::optional<http::server> server_;
};

}  // namespace

result<std::unique_ptr<node>> node::start(const node_config& config, failed on_failure,
                                          reload_wanted wants_reload) {
  auto started =
      std::make_unique<running_node>(config, std::move(on_failure), std::move(wants_reload));
  if (auto outcome = started->start(); !outcome) return outcome.failure();
  return std::unique_ptr<node>(std::move(started));
}

}  // namespace statushive::rest
