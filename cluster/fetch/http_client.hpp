#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "proto/vocabulary/result.hpp"

namespace statushive::fetch {

/// Takes a body as it comes, in order. An error ends the request.
using body_sink = std::function<result<void>(std::string_view)>;

struct http_request {
  std::string method = "GET";
  std::string url;
  std::string bearer_token;          ///< Empty: none is sent.
  std::string body;                  ///< JSON; empty: none is sent.
  std::string idempotency_key = {};  ///< Empty: none is sent.
  std::string anon_key = {};         ///< For the header `apikey`; empty: none is sent.
  body_sink sink =
      {};  ///< Gets the body of an answer with a status of 2xx; empty: the answer does.
  std::string content_type = "application/json";  ///< Of a body that is something else.
  std::string basic_login = {};                   ///< `user:password`, in base64.
};

struct http_answer {
  int status = 0;
  std::string body;
  std::optional<std::chrono::seconds> retry_after = {};  ///< As the header says it.
  std::map<std::string, std::string> headers = {};       ///< By their names in lower case.
};

/// Sends one request and waits for the answer; replaced in tests.
class http_client {
 public:
  virtual ~http_client() = default;
  /// An answer of any status is a success. Errors: unavailable `no_connection` or
  /// `untrusted_certificate` when nothing was sent, `broken_connection` when the request may have
  /// been served; deadline_exceeded `timeout`; internal `bad_answer` for more bytes than any answer
  /// has. With a sink there is no bound on those, nor on the time, as long as some come; further
  /// errors are the sink's own. What a sink got is the whole body only when the request is a
  /// success: one that broke off, or of which that cannot be told, is a `broken_connection`.
  [[nodiscard]] virtual result<http_answer> send(const http_request& request) = 0;
};

struct http_limits {
  std::chrono::milliseconds connect_timeout{5'000};
  std::chrono::milliseconds timeout{40'000};  ///< More than a node takes for a request.
  /// With a sink, instead of `timeout`: without a byte in either direction. libcurl looks about
  /// once a second.
  std::chrono::milliseconds stall_timeout{60'000};
  size_t answer_bytes_max = 16 << 20;
};

/// Over libcurl and HTTP/1.1. `SSL_CERT_FILE` and `SSL_CERT_DIR` name authorities as they do for
/// curl. Does not follow redirects, which could carry the token elsewhere. Used by one thread
/// at a time. For addresses that the operator names: no guard is asked.
[[nodiscard]] std::unique_ptr<http_client> make_http_client(const http_limits& bounds = {});

}  // namespace statushive::fetch
