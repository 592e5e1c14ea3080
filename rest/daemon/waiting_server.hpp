#pragma once

#include <chrono>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>

#include "proto/model/node_config.hpp"
#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"
#include "rest/daemon/service_manager.hpp"
#include "rest/http/server.hpp"

namespace statushive::rest {

/// Holds the HTTP port while a node waits to become a member, and says why it waits: `/healthz`
/// answers 200, and everything else 503 `not_joined` with the reason. Probes may use plain HTTP or,
/// with --tls-cert, HTTPS. Used by the main thread.
class waiting_server {
 public:
  /// A reason that stays is logged again after so long.
  static constexpr std::chrono::seconds reminder{60};

  /// Both outlive the object.
  waiting_server(const node_config& config, const clock& time);
  /// Frees the port. Requests under way get a second to end.
  ~waiting_server();
  waiting_server(const waiting_server&) = delete;
  waiting_server& operator=(const waiting_server&) = delete;

  /// Returns the port. Errors: as tls_identity::load and server::start.
  [[nodiscard]] result<uint16_t> start();
  /// Shows the reason in the answers and the log, and asks systemd for more time.
  void explain(const std::string& reason, const std::string& remedy);
  /// Reads the certificates again; if they are not valid, the present ones stay.
  void reload();

 private:
  [[nodiscard]] result<void> load_certificates();
  [[nodiscard]] http::response answer(const http::request& asked) const;

  const node_config& config_;
  const clock& time_;
  const service_manager systemd_;
  steady_time next_reminder_;
  steady_time next_extension_;
  mutable std::mutex mutex_;  ///< Of the next two, which the server's thread reads.
  std::string reason_ = "it is starting";
  std::string remedy_;
  http::tls_identity identity_;
  std::optional<http::server> server_;
};

}  // namespace statushive::rest
