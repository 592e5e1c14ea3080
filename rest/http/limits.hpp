#pragma once

#include <chrono>
#include <cstddef>
#include <vector>

#include "proto/vocabulary/network.hpp"

namespace statushive::http {

/// The bounds of one server. A client that passes one gets the answer named here, then the
/// connection closes.
struct limits {
  size_t header_bytes_max =
      16 * 1024;  ///< Request line, fields and trailers: 431 (414 in the request line).
  size_t target_bytes_max = 4096;   ///< 414.
  size_t headers_max = 100;         ///< 431.
  size_t body_bytes_max = 1 << 20;  ///< After de-chunking: 413.
  /// For one more, the connection closes that has been idle for longest; where none is, the new one
  /// does, unanswered. The server lowers it to three quarters of the file
  /// descriptors that the process may open, because the acceptor spins when these run out.
  size_t connections_max = 10'000;
  /// Connections with a streamed body that may wait for ever; one more is answered with 503
  /// `too_many_streams`. The server lowers it to three quarters of connections_max, so that there
  /// is always room for requests that end.
  size_t live_streams_max = 5'000;
  /// Of one client, as server::hooks names it; one more closes unanswered. Half as many may be such
  /// streams. 0: any number.
  size_t connections_of_client_max = 0;
  /// All connections together: bytes of requests that are not yet answered, beyond 64 KiB for each.
  /// Over it: 503.
  size_t pending_input_bytes_max = 64 << 20;
  /// All connections together: bytes of answers that slow readers have not taken. An answer beyond
  /// it is dropped with its connection. (One connection holds one answer at most, or one part of a
  /// streamed one: its next request waits.)
  size_t pending_output_bytes_max = 64 << 20;
  std::chrono::milliseconds header_timeout{
      10'000};  ///< 408; a connection that never sent a byte just closes.
  std::chrono::milliseconds body_timeout{30'000};     ///< 408.
  std::chrono::milliseconds handler_timeout{30'000};  ///< 503 `handler_timeout`.
  std::chrono::milliseconds idle_timeout{65'000};     ///< Between requests.
  /// The same for connections from `proxies`, which must be the ones that close: a request that
  /// meets the node's close is a 502 to the visitor. Google's load balancers keep a connection for
  /// 600 s (cloud.google.com/load-balancing/docs/https/request-distribution).
  std::chrono::milliseconds proxy_idle_timeout{620'000};
  std::vector<cidr> proxies{};
  /// In which a client takes at least write_progress_bytes of an answer, or the rest of it; else
  /// the connection closes.
  std::chrono::milliseconds write_timeout{30'000};
  size_t write_progress_bytes = 64 * 1024;
  /// For the client to read the last answer and close. And how long a streamed body may wait for a
  /// part when the client sends no more, which mostly means that it is gone.
  std::chrono::milliseconds linger_timeout{2'000};
  unsigned workers = 2;
};

}  // namespace statushive::http
