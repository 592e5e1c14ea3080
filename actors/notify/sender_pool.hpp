#pragma once

#include <atomic>
#include <functional>
#include <list>
#include <mutex>
#include <vector>

#include "actors/notify/transport.hpp"
#include "proto/vocabulary/worker.hpp"

namespace statushive::notify {

/// A thread with a transport for each job under way, because libcurl's SMTP and the system's
/// resolver block. Threads are made as needed and kept; whoever gives jobs bounds them. run() and
/// stop() are for one thread at a time.
class sender_pool {
 public:
  /// Answers what to do once its thread is free for the next job.
  using job = std::function<std::function<void()>(transport&)>;

  explicit sender_pool(worker::failed on_failure) : on_failure_(std::move(on_failure)) {}
  ~sender_pool() { stop(); }
  sender_pool(const sender_pool&) = delete;
  sender_pool& operator=(const sender_pool&) = delete;

  void run(job what);
  /// Breaks off what is under way, and waits for that. Idempotent.
  void stop();

 private:
  struct sender {
    std::unique_ptr<transport> way;
    std::unique_ptr<worker> thread;
  };

  const worker::failed on_failure_;
  std::atomic<bool> is_stopping_{false};
  std::mutex mutex_;
  std::vector<sender*> free_;  ///< The last has the freshest connection.
  std::list<sender> all_;
};

}  // namespace statushive::notify
