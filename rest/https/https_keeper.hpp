#pragma once

#include <atomic>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "cluster/identity/cluster_key.hpp"
#include "proto/vocabulary/worker.hpp"
#include "rest/http/server.hpp"

namespace statushive::rest {

class acme_key;

/// All that a node with HTTPS needs beside its server: certificates that follow their files, one
/// that it gets and renews by ACME, and the answers to plain HTTP. Used by the main thread, but for
/// what says otherwise.
class https_keeper {
 public:
  /// All outlive the object.
  struct parts {
    const node_config& config;
    const cluster::data_directory& directory;
    const cluster::cluster_key& key;
    const clock& time;
    std::function<void(const std::string&)> inform;  ///< On any thread, as is the next.
    std::function<void(const std::string&)> warn;
  };

  explicit https_keeper(parts from);
  ~https_keeper();
  https_keeper(const https_keeper&) = delete;
  https_keeper& operator=(const https_keeper&) = delete;

  /// Reads the certificates, and gives the server's hooks what they need. Errors: as
  /// tls_identity::load.
  [[nodiscard]] result<void> equip(http::server::hooks& with);
  /// The server listens on `port`: listens for plain HTTP, and begins with ACME. Errors: as
  /// server::start.
  [[nodiscard]] result<void> start(uint16_t port);
  /// Once a second: takes files that have changed, if all are sound.
  void tick();
  /// Reads the files now, changed or not, and takes them if all are sound.
  void reload();
  /// Any thread.
  void show(figure_list& out) const;

 private:
  [[nodiscard]] std::vector<http::certificate_files> files() const;
  void report(const std::string& stamp, const result<void>& loaded);
  [[nodiscard]] worker::duration renew();
  [[nodiscard]] bool pause(std::chrono::milliseconds span);

  const parts with_;
  http::tls_identity identity_;
  std::unique_ptr<const acme_key> account_;  ///< Null without ACME.
  std::atomic<uint16_t> port_;
  std::string loaded_;   ///< The files' stamps when they were last read, or given up.
  std::string doubted_;  ///< Likewise when they were found unsound for the first time.
  std::atomic<uint64_t> failed_loads_{0};
  std::atomic<uint64_t> failed_orders_{0};
  std::chrono::minutes next_wait_{1};  ///< The worker's.
  std::mutex mutex_;
  std::condition_variable stopping_;
  bool is_stopping_ = false;
  std::optional<http::server> redirector_;
  std::optional<worker> renewer_;
};

}  // namespace statushive::rest
