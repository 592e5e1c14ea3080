#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/certificates/node_credentials.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/result.hpp"

struct ssl_ctx_st;
struct ssl_st;
struct bio_st;

namespace statushive::cluster {

/// What new TLS connections of this node begin with. Immutable.
using tls_context = std::shared_ptr<ssl_ctx_st>;

/// Errors: internal `openssl_failed`. REQUIRES: credentials that passed check().
[[nodiscard]] result<tls_context> make_tls_context(const node_credentials& credentials);

/// One end of a TLS 1.3 connection without a socket: bytes in, bytes out. Both ends show
/// certificates of the cluster's authority, except for guests (frame.hpp), who need none.
class tls_stream {
 public:
  enum class side : uint8_t { dials, accepts };

  /// After `records_per_key` written records come new keys: none may encrypt without end (RFC 8446,
  /// 5.5).
  tls_stream(const tls_context& context, side which, uint64_t records_per_key);
  ~tls_stream();
  tls_stream(const tls_stream&) = delete;
  tls_stream& operator=(const tls_stream&) = delete;

  /// Takes what came from the network and appends what it says to `plain`. False: the stream has
  /// ended, see failure(); take_output() may still have an alert for the peer.
  [[nodiscard]] bool read(std::string_view bytes, std::string& plain);
  /// False likewise. REQUIRES: is_established()
  [[nodiscard]] bool write(std::string_view plain);
  /// Moves what is to go to the network to the end of `out`.
  void take_output(std::vector<char>& out);

  [[nodiscard]] bool is_established() const { return is_established_; }
  /// Whether the peer asked to be one. REQUIRES: is_established()
  [[nodiscard]] bool is_guest() const;
  /// Whether the peer showed a valid certificate, and this name is in it.
  [[nodiscard]] bool is_peer(const cluster_id& cluster, node_id node) const;
  /// 32 bytes that only the two ends of this connection know (RFC 9266); empty if OpenSSL fails.
  /// REQUIRES: is_established()
  [[nodiscard]] std::string channel_binding() const;
  [[nodiscard]] const std::string& failure() const { return failure_; }
  /// Whether the failure is that the two ends have different authorities. Anybody can cause it.
  [[nodiscard]] bool is_foreign() const { return is_foreign_; }

 private:
  [[nodiscard]] bool shake_hands();
  /// Whether the call that `returned` only waits for more bytes; else sets the failure.
  [[nodiscard]] bool is_waiting(int returned);
  void fail(int reason);

  tls_context context_;
  ssl_st* ssl_;
  bio_st* in_;  ///< Owned by ssl_, as is out_.
  bio_st* out_;
  const uint64_t records_per_key_;
  uint64_t records_ = 0;  ///< With the present key.
  bool is_established_ = false;
  bool is_foreign_ = false;
  std::string failure_;
};

}  // namespace statushive::cluster
