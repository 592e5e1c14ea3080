#pragma once

#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "proto/vocabulary/result.hpp"
#include "proto/vocabulary/time.hpp"

struct ssl_st;
struct ssl_ctx_st;

namespace statushive::http {

/// Paths of PEM files; both may be the same one.
struct certificate_files {
  std::string chain;  ///< The server's own certificate first.
  std::string key;    ///< Without a passphrase.
};

/// What a server proves itself with, and how: TLS 1.2 and 1.3, with forward secrecy and AEAD only.
/// A client gets the first certificate that is for the name it asks for, else the first of all.
/// Outlives its server. Thread-safe. REQUIRES: the process ignores SIGPIPE.
class tls_identity {
 public:
  /// Without a certificate: handshakes fail until the first load.
  tls_identity();
  ~tls_identity();
  tls_identity(const tls_identity&) = delete;
  tls_identity& operator=(const tls_identity&) = delete;

  /// Replaces all certificates for the handshakes to come, or none. Errors: invalid_argument
  /// `invalid_option`, with a sentence that names the file.
  [[nodiscard]] result<void> load(std::span<const certificate_files> all);
  /// When the first of them ends.
  [[nodiscard]] std::optional<timestamp> expires_at() const;
  /// The server's side of a connection, which the caller frees; null without memory.
  [[nodiscard]] ssl_st* accept(int fd) const;

 private:
  struct certificate;
  using certificates = std::vector<certificate>;

  [[nodiscard]] std::shared_ptr<const certificates> current() const;
  static int choose(ssl_st* connection, void* identity);

  ssl_ctx_st* const context_;
  mutable std::mutex mutex_;
  std::shared_ptr<const certificates> all_;
};

}  // namespace statushive::http
