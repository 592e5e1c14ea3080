#include "rest/http/tls/tls_identity.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <system_error>

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <unistd.h>

#include "cluster/certificates/node_credentials.hpp"
#include "cluster/certificates/openssl_objects.hpp"

namespace statushive::http {

/// A context is what reads a chain and a key, and compares them.
struct tls_identity::certificate {
  std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> holder{SSL_CTX_new(TLS_server_method()),
                                                           SSL_CTX_free};
  STACK_OF(X509) * chain = nullptr;  ///< The holder's.
  timestamp expires_at;

  [[nodiscard]] X509* own() const { return SSL_CTX_get0_certificate(holder.get()); }
  [[nodiscard]] EVP_PKEY* key() const { return SSL_CTX_get0_privatekey(holder.get()); }
  [[nodiscard]] result<void> read(const certificate_files& from);
};

result<void> tls_identity::certificate::read(const certificate_files& from) {
  const auto refused = [](const std::string& what) {
    return error(errc::invalid_argument, "invalid_option",
                 what + " (" + cluster::openssl_reason() + ')');
  };
  for (const auto& path : {from.chain, from.key}) {
    if (::access(path.c_str(), R_OK) == 0) continue;
    return error(errc::invalid_argument, "invalid_option",
                 path + " cannot be read: " + std::generic_category().message(errno));
  }
  ERR_clear_error();
  if (!holder) return cluster::openssl_failure("SSL_CTX_new");
  // Else OpenSSL would ask for a passphrase at the terminal.
  SSL_CTX_set_default_passwd_cb(holder.get(), [](char*, int, int, void*) { return 0; });
  if (SSL_CTX_use_certificate_chain_file(holder.get(), from.chain.c_str()) != 1)
    return refused(from.chain + " cannot be read as certificates in PEM");
  if (SSL_CTX_use_PrivateKey_file(holder.get(), from.key.c_str(), SSL_FILETYPE_PEM) != 1 ||
      SSL_CTX_check_private_key(holder.get()) != 1)
    return refused(from.key + " is not the key of " + from.chain + ", in PEM without a passphrase");
  SSL_CTX_get0_chain_certs(holder.get(), static_cast<void*>(&chain));
  const auto holds = cluster::validity_of(cluster::bytes_of(own()));
  if (!holds) return refused(from.chain + " has no valid dates");
  expires_at = holds->until;
  return {};
}

tls_identity::tls_identity()
    : context_(SSL_CTX_new(TLS_server_method())), all_(std::make_shared<const certificates>()) {
  if (context_ == nullptr) std::abort();  // Out of memory.
  // RFC 9325, 4.2.
  SSL_CTX_set_min_proto_version(context_, TLS1_2_VERSION);
  SSL_CTX_set_cipher_list(context_, "ECDHE+AESGCM:ECDHE+CHACHA20");
  SSL_CTX_set_ciphersuites(
      context_, "TLS_AES_128_GCM_SHA256:TLS_CHACHA20_POLY1305_SHA256:TLS_AES_256_GCM_SHA384");
  // No resumption: a key for tickets would have to change often, or undo forward secrecy (ibid.,
  // 3.4).
  SSL_CTX_set_options(context_, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION |
                                    SSL_OP_CIPHER_SERVER_PREFERENCE | SSL_OP_PRIORITIZE_CHACHA |
                                    SSL_OP_IGNORE_UNEXPECTED_EOF);
  SSL_CTX_set_num_tickets(context_, 0);
  SSL_CTX_set_session_cache_mode(context_, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_mode(context_, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER |
                                 SSL_MODE_RELEASE_BUFFERS);
  SSL_CTX_set_cert_cb(context_, choose, this);
}

tls_identity::~tls_identity() {
  SSL_CTX_free(context_);
}

result<void> tls_identity::load(std::span<const certificate_files> all) {
  auto fresh = std::make_shared<certificates>();
  for (const auto& files : all) {
    if (auto read = fresh->emplace_back().read(files); !read) return read;
  }
  const std::lock_guard lock(mutex_);
  all_ = std::move(fresh);
  return {};
}

std::shared_ptr<const tls_identity::certificates> tls_identity::current() const {
  const std::lock_guard lock(mutex_);
  return all_;
}

std::optional<timestamp> tls_identity::expires_at() const {
  const auto all = current();
  if (all->empty()) return {};
  return std::ranges::min_element(*all, {}, &certificate::expires_at)->expires_at;
}

SSL* tls_identity::accept(int fd) const {
  auto* connection = SSL_new(context_);
  if (connection == nullptr) return nullptr;
  SSL_set_accept_state(connection);
  SSL_set_fd(connection, fd);
  return connection;
}

int tls_identity::choose(SSL* connection, void* identity) {
  const auto all = static_cast<const tls_identity*>(identity)->current();
  if (all->empty()) return 0;
  const char* name = SSL_get_servername(connection, TLSEXT_NAMETYPE_host_name);
  const auto named = std::ranges::find_if(*all, [name](const certificate& one) {
    return name != nullptr && X509_check_host(one.own(), name, 0, 0, nullptr) == 1;
  });
  const auto& chosen = named == all->end() ? all->front() : *named;
  return SSL_use_cert_and_key(connection, chosen.own(), chosen.key(), chosen.chain, 1);
}

}  // namespace statushive::http
