#include "rest/http/server.hpp"

#include <algorithm>
#include <bit>
#include <cerrno>
#include <exception>
#include <memory>
#include <mutex>
#include <optional>
#include <stdexcept>
#include <system_error>
#include <utility>

#include <pistache/listener.h>

#include "proto/vocabulary/open_files.hpp"
#include "rest/http/answer_queue.hpp"
#include "rest/http/service.hpp"
#include "rest/http/worker.hpp"

namespace statushive::http {
namespace {

constexpr int backlog = 1024;
constexpr unsigned workers_max = 64;

error listen_error(const endpoint& where, std::string_view reason, std::string_view why) {
  return {errc::failed_precondition, std::string(reason),
          "cannot listen on " + where.str() + ": " + std::string(why)};
}

/// The packaged listener reports what bind() said as text only.
error bind_error(const endpoint& where, std::string_view text) {
  const auto is = [&](int code) { return text == std::generic_category().message(code); };
  if (is(EADDRINUSE)) {
    return listen_error(where, "address_in_use", "the address is in use")
        .hinting("stop the other program, or choose another port");
  }
  if (is(EADDRNOTAVAIL)) {
    return listen_error(where, "address_not_available",
                        "no interface of this machine has this address");
  }
  if (is(EACCES)) {
    return listen_error(where, "address_forbidden", "this user may not use the port")
        .hinting("choose a port above 1023");
  }
  return listen_error(where, "cannot_listen", text);
}

}  // namespace

class server::state {
 public:
  state(std::vector<route> routes, limits bounds, hooks with) {
    bounds.connections_max = std::min(bounds.connections_max, open_files_max() / 2);
    bounds.live_streams_max = std::min(bounds.live_streams_max, bounds.connections_max / 4 * 3);
    bounds.workers = std::clamp(bounds.workers, 1u, workers_max);
    auto table = router::compile(std::move(routes));
    if (!table) bad_routes_ = table.failure();
    app_ = std::make_shared<service>(table ? std::move(*table) : router(), bounds, std::move(with));
  }

  result<uint16_t> start(const endpoint& where) {
    const std::lock_guard lock(mutex_);
    if (bad_routes_) return *bad_routes_;
    if (listener_) return listen_error(where, "already_started", "the server is running already");
    try {
      return listen(Pistache::Address(where.str()));
    } catch (const std::invalid_argument& thrown) {
      return error(errc::invalid_argument, "bad_address",
                   "cannot listen on " + where.str() + ": it is no address of this machine (" +
                       thrown.what() + ')')
          .hinting("give an IP address or a host name, and a port");
    } catch (const std::exception& thrown) {
      app_->end_drain();
      return bind_error(where, thrown.what());
    }
  }

  void stop(std::chrono::milliseconds grace) {
    const std::lock_guard lock(mutex_);
    if (!listener_) return;
    app_->drain(grace);
    listener_->shutdown();
    listener_.reset();
    app_->end_drain();
  }

  [[nodiscard]] bool has_turned() {
    auto& ticked = app_->counts().ticked_workers;
    if (std::popcount(ticked.load()) < static_cast<int>(app_->bounds().workers)) return false;
    ticked = 0;
    return true;
  }

  [[nodiscard]] statistics statistics_now() const {
    const auto& counts = app_->counts();
    const auto& bounds = app_->bounds();
    statistics now;
    now.connections = counts.connections;
    now.in_flight = counts.in_flight;
    now.requests = counts.requests;
    now.bad_requests = counts.bad_requests;
    now.timeouts = counts.timeouts;
    now.overloads = counts.overloads;
    now.dropped_answers = counts.dropped_answers;
    now.refused_connections = counts.refused_connections;
    now.replaced_connections = counts.replaced_connections;
    now.streams = counts.streams;
    now.live_streams = counts.live_streams;
    now.refused_streams = counts.refused_streams;
    now.streamed_parts = counts.streamed_parts;
    now.streamed_bytes = counts.streamed_bytes;
    now.aborted_streams = counts.aborted_streams;
    now.connections_max = bounds.connections_max;
    now.live_streams_max = bounds.live_streams_max;
    now.pending_input_bytes = app_->input().used();
    now.pending_input_bytes_max = bounds.pending_input_bytes_max;
    now.pending_output_bytes = app_->output().used();
    now.pending_output_bytes_max = bounds.pending_output_bytes_max;
    return now;
  }

 private:
  /// Throws what the packaged listener throws.
  uint16_t listen(const Pistache::Address& address) {
    auto listener = std::make_unique<Pistache::Tcp::Listener>(address);
    using option = Pistache::Tcp::Options;
    listener->init(
        app_->bounds().workers,
        Pistache::Flags<option>(option::ReuseAddr) | option::NoDelay | option::CloseOnExec, "http",
        backlog);
    listener->setTransportFactory([app = app_] { return std::make_shared<worker>(app); });
    listener->bind();
    listener->runThreaded();
    listener_ = std::move(listener);
    return listener_->getPort();
  }

  std::mutex mutex_;  ///< Starts and stops are one at a time.
  std::optional<error> bad_routes_;
  std::shared_ptr<service> app_;
  std::unique_ptr<Pistache::Tcp::Listener> listener_;
};

server::server(std::vector<route> routes, limits bounds, hooks with)
    : state_(std::make_unique<state>(std::move(routes), bounds, std::move(with))) {}

server::~server() {
  stop(std::chrono::milliseconds(0));
}

result<uint16_t> server::start(const endpoint& where) {
  return state_->start(where);
}

void server::stop(std::chrono::milliseconds grace) {
  state_->stop(grace);
}

bool server::has_turned() {
  return state_->has_turned();
}

server::statistics server::counters() const {
  return state_->statistics_now();
}

const figure_rows<server::statistics> server::statistics::figures = {
    {&statistics::connections, "statushive_http_connections", "Open connections."},
    {&statistics::connections_max, "statushive_http_connections_max",
     "Open connections beyond which idle ones make room for new ones."},
    {&statistics::in_flight, "statushive_http_requests_in_flight",
     "Requests whose answer is being made."},
    {&statistics::bad_requests, "statushive_http_bad_requests_total",
     "Requests answered with an error because they broke the rules of HTTP or a limit."},
    {&statistics::timeouts, "statushive_http_timeouts_total",
     "Requests and answers given up because the client or a handler took too long."},
    {&statistics::overloads, "statushive_http_overloads_total",
     "Requests and answers given up because too many bytes were pending."},
    {&statistics::dropped_answers, "statushive_http_dropped_answers_total",
     "Answers that found their connection gone."},
    {&statistics::refused_connections, "statushive_http_refused_connections_total",
     "Connections closed unanswered because too many were open, of all or of one address, or "
     "the node stops."},
    {&statistics::replaced_connections, "statushive_http_replaced_connections_total",
     "Idle connections closed because others needed their place."},
    {&statistics::pending_input_bytes, "statushive_http_pending_bytes",
     "Bytes held for requests that are not yet answered (in) and for answers that are not yet "
     "taken (out).",
     "direction", "in"},
    {&statistics::pending_output_bytes, "statushive_http_pending_bytes", "", "direction", "out"},
    {&statistics::pending_input_bytes_max, "statushive_http_pending_max_bytes",
     "Pending bytes beyond which requests and answers are given up.", "direction", "in"},
    {&statistics::pending_output_bytes_max, "statushive_http_pending_max_bytes", "", "direction",
     "out"},
    {&statistics::streams, "statushive_http_streams",
     "Answers whose body is being made while it is sent."},
    {&statistics::live_streams, "statushive_http_live_streams",
     "Those of them that last for as long as the client likes, such as events."},
    {&statistics::live_streams_max, "statushive_http_live_streams_max",
     "Such streams beyond which one more is answered with 503."},
    {&statistics::refused_streams, "statushive_http_refused_streams_total",
     "Such streams answered with 503."},
    {&statistics::streamed_parts, "statushive_http_streamed_parts_total", "Parts of such bodies."},
    {&statistics::streamed_bytes, "statushive_http_streamed_bytes_total", "Bytes of such bodies."},
    {&statistics::aborted_streams, "statushive_http_aborted_streams_total",
     "Such bodies broken off: what was asked for them failed or took too long, the client left or "
     "did not read, or the node stopped."},
};

}  // namespace statushive::http
