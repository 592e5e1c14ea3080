#include "rest/daemon/waiting_server.hpp"

#include <utility>
#include <vector>

#include <spdlog/spdlog.h>

#include "rest/daemon/options.hpp"
#include "rest/handlers/api.hpp"
#include "rest/handlers/conventions/error_response.hpp"
#include "rest/json/outcome_fields.hpp"

namespace statushive::rest {
namespace {

constexpr const char* waits_because = "this node is not in a cluster yet: ";

}  // namespace

waiting_server::waiting_server(const node_config& config, const clock& time)
    : config_(config), time_(time), systemd_(process_environment("NOTIFY_SOCKET")) {}

waiting_server::~waiting_server() {
  if (server_) server_->stop(std::chrono::seconds(1));
}

result<uint16_t> waiting_server::start() {
  constexpr size_t connections_max = 256;
  http::server::hooks hooks;
  hooks.render = render_failure;
  hooks.divert = [this](const http::request& asked) { return answer(asked); };
  if (!config_.tls_cert.empty()) {
    if (auto loaded = load_certificates(); !loaded) return loaded.failure();
    hooks.tls = &identity_;
  }
  auto& server =
      server_.emplace(std::vector<http::route>(),
                      http::limits{.connections_max = connections_max, .workers = 1}, hooks);
  return server.start(config_.http);
}

void waiting_server::explain(const std::string& reason, const std::string& remedy) {
  constexpr std::chrono::seconds extension_pause{5};
  const auto now = time_.steady_now();
  bool is_new = false;
  {
    const std::lock_guard lock(mutex_);
    is_new = std::exchange(reason_, reason) != reason;
    remedy_ = remedy;
  }
  if (is_new || now >= next_reminder_) {
    next_reminder_ = now + reminder;
    if (remedy.empty()) {
      spdlog::info("{}{}", waits_because, reason);
    } else {
      spdlog::warn("{}{}; {}", waits_because, reason, remedy);
    }
  }
  if (is_new || now >= next_extension_) {
    next_extension_ = now + extension_pause;
    // Otherwise TimeoutStartSec would end a node whose peers are installed later (sd_notify(3)).
    systemd_.tell("EXTEND_TIMEOUT_USEC=300000000\nSTATUS=" + (waits_because + reason));
  }
}

void waiting_server::reload() {
  if (config_.tls_cert.empty()) return;
  if (const auto loaded = load_certificates(); !loaded)
    spdlog::warn("HTTPS keeps its certificates: {}", loaded.failure().message());
}

result<void> waiting_server::load_certificates() {
  std::vector<http::certificate_files> files;
  files.reserve(config_.tls_cert.size());
  for (size_t i = 0; i < config_.tls_cert.size(); ++i)
    files.push_back({config_.tls_cert[i], config_.tls_key[i]});
  return identity_.load(files);
}

http::response waiting_server::answer(const http::request& asked) const {
  if (asked.path == "/healthz" || asked.path == "/healthz/")
    return json_response(200, render(liveness_resource(), nothing{}));
  const std::lock_guard lock(mutex_);
  return error_response(
      error(errc::unavailable, "not_joined", waits_because + reason_).hinting(remedy_));
}

}  // namespace statushive::rest
