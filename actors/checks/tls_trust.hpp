#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <mutex>
#include <string>
#include <unordered_map>

#include <openssl/ssl.h>

#include "actors/checks/failure_classification.hpp"

namespace statushive::checks {

/// Whether OpenSSL would find any certificate in the directory: a readable one under the hash of
/// its subject. OpenSSL itself looks only when it verifies, and takes an empty directory, too.
[[nodiscard]] bool holds_authorities(const std::filesystem::path& directory);

/// The certificate authorities that HTTPS checks trust, shared by all connections of all threads:
/// libcurl's defaults parse the system's bundle again in each handshake, at 22 ms of CPU.
/// Thread-safe.
class tls_trust {
 public:
  /// The certificates of `ca_file`, or the system's when it is empty: SSL_CERT_FILE, else libcurl's
  /// built-in file, else OpenSSL's default file; and SSL_CERT_DIR, or where there is no file
  /// OpenSSL's default directory.
  explicit tls_trust(const std::string& ca_file);

  /// False when no authority was found: then every certificate would look untrusted, and that is
  /// our fault.
  [[nodiscard]] bool is_loaded() const;
  /// Reads them again when their file is another one than before, or there were none. If that fails
  /// the old ones stay.
  void refresh();

  /// Makes a connection agree to what browsers do, verify against these authorities and write what
  /// it finds to `verdict`, which must live as long as the context. False when out of memory.
  [[nodiscard]] bool attach(SSL_CTX* context, certificate_verdict& verdict) const;
  /// Changes when they are read again.
  [[nodiscard]] const X509_STORE* version() const;

 private:
  struct store_deleter {
    void operator()(X509_STORE* store) const { X509_STORE_free(store); }
  };

  using certificates = std::unique_ptr<X509_STORE, store_deleter>;
  /// A file as it was when it was read.
  struct source {
    std::string path;
    std::filesystem::file_time_type written_at;
    uintmax_t bytes = 0;
    friend bool operator==(const source&, const source&) = default;
  };

  [[nodiscard]] static source source_at(std::string path);
  [[nodiscard]] static bool load_file(X509_STORE* into, const char* path, source& from);
  void load();

  const std::string ca_file_;
  mutable std::mutex mutex_;  ///< Held while they are read, too: milliseconds.
  certificates store_;        ///< Null before they were found.
  source source_;  ///< Without a path where they are in a directory, which OpenSSL reads.
};

struct ssl_deleter {
  void operator()(SSL* ssl) const { SSL_free(ssl); }
};
using tls_session = std::unique_ptr<SSL, ssl_deleter>;

/// One context for a thread's own connections: making one takes 0.1 ms. No session is resumed, as
/// that would not show the certificate. The very chain that was good for a host a few minutes ago
/// is not verified again, which is a sixth of a handshake; that the server has its key is.
class tls_client {
 public:
  /// 0.3 KB each. Beyond, chains are verified each time.
  static constexpr size_t good_chains_max = 50'000;
  static constexpr std::chrono::minutes good_chain_life{10};

  explicit tls_client(const tls_trust& trust) : trust_(trust) {}
  /// Writes to `verdict`, which outlives the session. Null when out of memory.
  [[nodiscard]] tls_session begin(int fd, certificate_verdict& verdict);

 private:
  struct good_chain {
    server_certificate own;
    timestamp until;  ///< The first of its certificates ends.
  };
  static int verify(X509_STORE_CTX* chain, void* client);

  const tls_trust& trust_;
  std::unordered_map<std::string, good_chain> good_chains_;  ///< By host and SHA-256.
  timestamp good_since_;
  std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> context_{nullptr, &SSL_CTX_free};
};

}  // namespace statushive::checks
