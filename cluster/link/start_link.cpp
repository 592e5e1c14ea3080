#include "cluster/link/start_link.hpp"

#include <chrono>
#include <limits>
#include <mutex>
#include <numeric>
#include <optional>
#include <random>
#include <shared_mutex>
#include <utility>

#include "cluster/certificates/node_credentials.hpp"
#include "cluster/link/link_broker.hpp"

namespace statushive::cluster {
namespace {

result<tls_context> load_context(const link_options& options, timestamp now) {
  const auto credentials = options.credentials ? result<node_credentials>(*options.credentials)
                                               : load_credentials(options.credentials_path);
  if (!credentials) return credentials.failure();
  const auto usable = check(*credentials, options.cluster, options.node, now);
  if (!usable) return usable.failure();
  return make_tls_context(*credentials);
}

/// Its own actor system: the links stand, however busy the monitoring actors are.
struct link_config : caf::actor_system_config {
  link_config() {
    load<caf::io::middleman>();
    // The default, work stealing, polls.
    set("scheduler.policy", caf::atom("sharing"));
    set("scheduler.max-threads", size_t{1});
    set("middleman.attach-utility-actors", true);
    set("middleman.workers", size_t{0});
    set("logger.verbosity", caf::atom("quiet"));
  }
};

class broker_link final : public link {
 public:
  broker_link(const link_options& options, tls_context context, const listening_socket& listening,
              link_listener& listener, const clock& wall)
      : options_(options),
        wall_(wall),
        address_(listening.address),
        system_(std::in_place, config_),
        ended_(std::make_shared<std::promise<void>>()) {
    greeting self;
    self.feature_level = options.feature_level;
    self.cluster = options.cluster;
    self.node = options.node;
    self.incarnation = options.incarnation;
    std::random_device entropy;
    self.process = std::uniform_int_distribution<uint64_t>(1)(entropy);
    self.address = options.advertised.value_or(address_).str();
    link_broker::start start;
    start.make_switchboard = [=, this, first = std::move(context), &listener](wires& sockets,
                                                                              steady_time now) {
      return std::make_unique<switchboard>(self, options_.timing, first,
                                           switchboard::parts{sockets, listener, peers_, counters_},
                                           std::random_device()(), now);
    };
    start.orders = orders_;
    start.listening = listening.descriptor;
    start.unsent_max = 2 * options.timing.silence;
    start.ended = ended_;
    caf::actor_config broker{&system_->middleman().backend()};
    broker_ = caf::actor_cast<caf::actor>(
        system_->spawn_impl<link_broker, caf::hidden>(broker, std::move(start)));
  }
  ~broker_link() override { stop(); }

  send_outcome send(node_id to, link_stream on, std::string bytes) override {
    const auto channel = peers_.find(to);
    if (channel == nullptr) return send_outcome::not_connected;
    const auto sending = channel->send(on, std::move(bytes));
    if (sending.should_wake) wake(to);
    return sending.outcome;
  }
  void consumed(const message_origin& from, link_stream on, size_t bytes) override {
    const auto channel = peers_.find(from.node);
    if (channel != nullptr && channel->consumed(from, on, bytes)) wake(from.node);
  }
  void set_peers(std::vector<peer_address> peers) override {
    order([peers = std::move(peers)](switchboard& board, steady_time now) {
      board.set_peers(peers, now);
    });
  }
  void set_removed(std::vector<node_id> nodes) override {
    order([nodes = std::move(nodes)](switchboard& board, steady_time now) {
      board.set_removed(nodes, now);
    });
  }
  void answer_guest(uint64_t guest, std::string answer) override {
    order([guest, answer = std::move(answer)](switchboard& board, steady_time now) {
      board.answer_guest(guest, answer, now);
    });
  }
  result<void> reload_certificates() override {
    auto context = load_context(options_, wall_.now());
    if (!context) return context.failure();
    order([context = *context](switchboard& board, steady_time) { board.set_context(context); });
    return {};
  }

  std::vector<peer_statistics> peers() const override {
    std::vector<peer_statistics> rows;
    for (const auto& channel : peers_.all())
      rows.push_back(channel->statistics());
    return rows;
  }
  statistics counters() const override {
    return {counters_.accepted, counters_.refused,   counters_.dialled,
            counters_.guests,   counters_.strangers, switchboard::strangers_max,
            counters_.foreign};
  }
  endpoint address() const override { return address_; }

  void stop() override {
    const std::lock_guard guard(stopping_);
    if (!system_) return;
    caf::anon_send(broker_, caf::close_atom_v);
    ended_->get_future().wait();
    const std::lock_guard no_orders(broker_use_);
    broker_ = nullptr;
    // Joins the I/O thread.
    system_.reset();
  }

 private:
  void wake(node_id who) {
    order([who](switchboard& board, steady_time now) { board.wake(who, now); });
  }
  void order(link_orders::order what) {
    if (!orders_->push(std::move(what))) return;
    const std::shared_lock guard(broker_use_);
    if (broker_) caf::anon_send(broker_, caf::ok_atom_v);
  }

  const link_options options_;
  const clock& wall_;
  const endpoint address_;
  peer_table peers_;
  switchboard_counters counters_;
  std::shared_ptr<link_orders> orders_ = std::make_shared<link_orders>();
  link_config config_;
  std::optional<caf::actor_system> system_;
  std::shared_ptr<std::promise<void>> ended_;
  caf::actor broker_;
  std::mutex stopping_;
  std::shared_mutex broker_use_;  ///< Held shared while the broker is spoken to.
};

double round_trip_of(const link::peer_statistics& now) {
  if (!now.is_up) return std::numeric_limits<double>::quiet_NaN();
  return std::chrono::duration<double>(now.round_trip).count();
}

double outstanding_of(const link::peer_statistics& now) {
  return static_cast<double>(
      std::accumulate(now.outstanding_bytes.begin(), now.outstanding_bytes.end(), size_t{0}));
}

}  // namespace

result<std::unique_ptr<link>> start_link(const link_options& options, link_listener& listener,
                                         const clock& wall) {
  auto context = load_context(options, wall.now());
  if (!context) return context.failure();
  const auto listening = listen_at(options.listen);
  if (!listening) return listening.failure();
  return std::unique_ptr<link>(
      std::make_unique<broker_link>(options, std::move(*context), *listening, listener, wall));
}

const figure_rows<link::statistics> link::statistics::figures = {
    {&statistics::dialled, "statushive_cluster_connections_total",
     "Connections between nodes that this one began (out) or took (in).", "direction", "out"},
    {&statistics::accepted, "statushive_cluster_connections_total", "", "direction", "in"},
    {&statistics::strangers, "statushive_queue_items", "", "queue", "strangers"},
    {&statistics::strangers_max, "statushive_queue_items_max", "", "queue", "strangers"},
    {&statistics::refused, "statushive_queue_refusals_total", "", "queue", "strangers"},
};

const figure_rows<link::peer_statistics> link::peer_statistics::figures = {
    {&peer_statistics::is_up, "statushive_peer_up",
     "1 while there is a connection to the other node, by its id."},
    {round_trip_of, "statushive_peer_round_trip_seconds",
     "How long an answer of the other node takes at least."},
    {&peer_statistics::sent_bytes, "statushive_peer_bytes_total",
     "Bytes sent to (out) and received from (in) the other node.", "direction", "out"},
    {&peer_statistics::received_bytes, "statushive_peer_bytes_total", "", "direction", "in"},
    {&peer_statistics::refused, "statushive_peer_refused_messages_total",
     "Messages that had to wait or were dropped because the other node did not take more."},
    {[](const peer_statistics& now) { return now.duplicate_at.empty() ? 0.0 : 1.0; },
     "statushive_peer_duplicated",
     "1 while a second process claims to be the other node, and is refused."},
    {outstanding_of, "statushive_peer_outstanding_bytes", "Bytes on their way to the other node."},
};

}  // namespace statushive::cluster
