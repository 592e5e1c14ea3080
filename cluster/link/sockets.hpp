#pragma once

#include <chrono>
#include <optional>

#include "proto/model/node_config.hpp"
#include "proto/vocabulary/result.hpp"

namespace statushive::cluster {

/// A TCP socket that listens, owned by the caller, and where. With a name it listens on all
/// addresses, with an address or `localhost` there alone; port 0 is any free one. The name need not
/// resolve. Errors: failed_precondition `cannot_listen`.
struct listening_socket {
  int descriptor = -1;
  endpoint address;  ///< With the host as it was asked for.
};
[[nodiscard]] result<listening_socket> listen_at(const endpoint& where);

/// A TCP socket on its way to a numeric address, owned by the caller; nothing when it fails at
/// once. Never blocks.
[[nodiscard]] std::optional<int> connect_to(const endpoint& where);

/// Small delays, little that waits in the kernel, and an end for peers that take nothing any more.
void tune(int descriptor, std::chrono::milliseconds unsent_max);

}  // namespace statushive::cluster
