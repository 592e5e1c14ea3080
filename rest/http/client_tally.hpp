#pragma once

#include <cstddef>
#include <mutex>
#include <string>
#include <unordered_map>

namespace statushive::http {

/// How many of something each client holds; only those that hold any have a row. Thread-safe.
class client_tally {
 public:
  /// 0: any number.
  explicit client_tally(size_t most) : most_(most) {}

  /// One that a client holds until it goes. Not thread-safe.
  class place {
   public:
    explicit place(client_tally& in) : in_(in) {}
    ~place() { leave(); }
    place(const place&) = delete;
    place& operator=(const place&) = delete;

    /// False when the client has as many as it may. An empty one is not counted.
    [[nodiscard]] bool take(std::string client) {
      leave();
      if (client.empty() || in_.most_ == 0) return true;
      const std::lock_guard lock(in_.mutex_);
      auto& held = in_.held_[client];
      if (held == in_.most_) return false;
      ++held;
      client_ = std::move(client);
      return true;
    }

    void leave() {
      if (client_.empty()) return;
      const std::lock_guard lock(in_.mutex_);
      if (const auto row = in_.held_.find(client_); --row->second == 0) in_.held_.erase(row);
      client_.clear();
    }

   private:
    client_tally& in_;
    std::string client_;
  };

 private:
  const size_t most_;
  std::mutex mutex_;
  std::unordered_map<std::string, size_t> held_;
};

}  // namespace statushive::http
