#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <string>
#include <string_view>

#include "proto/model/node_config.hpp"
#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive::cluster {

/// Whom a node asks that is no member yet.
struct join_target {
  endpoint address;
  std::string fingerprint;  ///< Of the cluster's authority: only members get to see the request.
};

/// One conversation of a guest (cluster/link/frame.hpp) with a member: connects to the addresses of
/// the name one after the other, sends the request, and waits for the answer. Blocks for at most
/// `patience`, beside the resolver's own time-outs. Errors: unavailable `member_unreachable` when
/// nobody answers or the member has no time; permission_denied `wrong_cluster` for another
/// cluster's member or no member at all.
[[nodiscard]] result<std::string> ask_as_guest(const join_target& whom, std::string_view request,
                                               std::chrono::milliseconds patience,
                                               const clock& time);

/// Makes a request for the connection that has this channel binding.
using bound_request = std::function<std::string(const std::string& binding)>;

/// The same with a peer_request, to whoever answers at the address: no certificate is checked, so
/// request and answer must prove themselves, by the binding of the latest call of `request`. Ends
/// within a tenth of a second once `is_cancelled` is set. Errors: unavailable `member_unreachable`.
[[nodiscard]] result<std::string> ask_as_peer(const endpoint& address, const bound_request& request,
                                              std::chrono::milliseconds patience,
                                              const std::atomic<bool>& is_cancelled,
                                              const clock& time);

}  // namespace statushive::cluster
