#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace statushive::rest {

/// Tells systemd how the node is (sd_notify(3)), without waiting for it. Does nothing where none
/// asks.
class service_manager {
 public:
  /// The value of NOTIFY_SOCKET.
  explicit service_manager(const std::optional<std::string>& socket);

  [[nodiscard]] bool is_listening() const { return !socket_.empty(); }
  /// Lines such as `READY=1`.
  void tell(std::string_view state) const;

 private:
  std::string socket_;
};

}  // namespace statushive::rest
