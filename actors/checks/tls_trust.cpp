#include "actors/checks/tls_trust.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <ctime>
#include <system_error>
#include <vector>

#include <curl/curl.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

#include "proto/vocabulary/text.hpp"

namespace statushive::checks {
namespace {

int verdict_index() {
  static const int index = SSL_CTX_get_ex_new_index(0, nullptr, nullptr, nullptr, nullptr);
  return index;
}

int64_t unix_seconds(const ASN1_TIME* moment) {
  std::tm fields{};
  if (moment == nullptr || ASN1_TIME_to_tm(moment, &fields) != 1) return 0;
  return timegm(&fields);
}

std::string issuer_of(const X509* certificate) {
  const auto* name = X509_get_issuer_name(certificate);
  auto at = X509_NAME_get_index_by_NID(name, NID_organizationName, -1);
  if (at < 0) at = X509_NAME_get_index_by_NID(name, NID_commonName, -1);
  unsigned char* text = nullptr;
  const int size =
      at < 0 ? -1
             : ASN1_STRING_to_UTF8(&text, X509_NAME_ENTRY_get_data(X509_NAME_get_entry(name, at)));
  if (size < 0) return {};
  auto issuer =
      first_line({reinterpret_cast<char*>(text), static_cast<size_t>(size)}, issuer_bytes_max);
  OPENSSL_free(text);
  return issuer;
}

bool is_for(X509* certificate, const std::string& host) {
  return X509_check_ip_asc(certificate, host.c_str(), 0) == 1 ||
         X509_check_host(certificate, host.data(), host.size(),
                         X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS, nullptr) == 1;
}

server_certificate described(const X509* certificate) {
  server_certificate seen;
  std::array<uint8_t, EVP_MAX_MD_SIZE> digest{};
  X509_digest(certificate, EVP_sha1(), digest.data(), nullptr);  // OpenSSL has that one already.
  std::copy_n(digest.begin(), seen.fingerprint.size(), seen.fingerprint.begin());
  seen.not_before = from_ms(unix_seconds(X509_get0_notBefore(certificate)) * 1000);
  seen.not_after = from_ms(unix_seconds(X509_get0_notAfter(certificate)) * 1000);
  seen.issuer = issuer_of(certificate);
  return seen;
}

const SSL* connection_of(const X509_STORE_CTX* chain) {
  return static_cast<const SSL*>(
      X509_STORE_CTX_get_ex_data(chain, SSL_get_ex_data_X509_STORE_CTX_idx()));
}

/// Of all that the server sent, its own certificate first. Nothing when OpenSSL fails.
std::optional<std::string> digests_of(const X509_STORE_CTX* chain) {
  const auto* const sent = X509_STORE_CTX_get0_untrusted(chain);
  std::string all;
  for (int i = 0; i < sk_X509_num(sent); ++i) {
    std::array<uint8_t, SHA256_DIGEST_LENGTH> digest{};
    if (X509_digest(sk_X509_value(sent, i), EVP_sha256(), digest.data(), nullptr) != 1) return {};
    all.append(digest.begin(), digest.end());
  }
  return all.empty() ? std::nullopt : std::optional(all);
}

timestamp first_end_of(const STACK_OF(X509) * verified) {
  auto first = timestamp::max();
  for (int i = 0; i < sk_X509_num(verified); ++i)
    first = std::min(first,
                     from_ms(unix_seconds(X509_get0_notAfter(sk_X509_value(verified, i))) * 1000));
  return first;
}

/// Called for each certificate of the chain; keeps the first error, because later ones follow from
/// it.
int on_verification(int is_good, X509_STORE_CTX* chain) {
  const auto* const ssl = connection_of(chain);
  auto* verdict = static_cast<certificate_verdict*>(SSL_get_app_data(ssl));
  if (auto* of_context = SSL_CTX_get_ex_data(SSL_get_SSL_CTX(ssl), verdict_index()))
    verdict = static_cast<certificate_verdict*>(of_context);
  auto* const own = X509_STORE_CTX_get0_cert(chain);
  if (!verdict->own) {
    verdict->own = described(own);
    verdict->own->host = verdict->host;
  }
  if (verdict->error != X509_V_OK) return verdict->is_tolerant ? 1 : 0;
  if (is_good != 0) {
    // The server's own comes last, so that a bad chain is told before a wrong name.
    if (X509_STORE_CTX_get_error_depth(chain) > 0 || is_for(own, verdict->host)) return 1;
    X509_STORE_CTX_set_error(chain, X509_V_ERR_HOSTNAME_MISMATCH);
  }
  verdict->error = X509_STORE_CTX_get_error(chain);
  verdict->depth = X509_STORE_CTX_get_error_depth(chain);
  if (const auto* const culprit = X509_STORE_CTX_get_current_cert(chain)) {
    verdict->not_before = unix_seconds(X509_get0_notBefore(culprit));
    verdict->not_after = unix_seconds(X509_get0_notAfter(culprit));
  }
  return verdict->is_tolerant ? 1 : 0;
}

bool is_hashed_name(const std::string& name) {
  const auto dot = name.find('.');
  return dot == 8 && name.size() > 9 && name.find_first_not_of("0123456789abcdef") == dot &&
         name.find_first_not_of("0123456789", dot + 1) == std::string::npos;
}

bool holds_certificate(const std::filesystem::path& file) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> source(BIO_new_file(file.c_str(), "r"),
                                                         &BIO_free);
  if (!source) return false;
  const std::unique_ptr<X509, decltype(&X509_free)> certificate(
      PEM_read_bio_X509(source.get(), nullptr, nullptr, nullptr), &X509_free);
  return certificate != nullptr;
}

bool load_directory(X509_STORE* store, const char* path) {
  return holds_authorities(path) && X509_STORE_load_path(store, path) == 1;
}

/// Browsers offer no DHE, so they get something better from servers that prefer it, often with 1024
/// bits, which OpenSSL refuses. What the system's configuration leaves out stays out.
void offer_no_dhe(SSL_CTX* context) {
  const auto* const offered = SSL_CTX_get_ciphers(context);
  std::string kept;
  bool has_dhe = false;
  for (int i = 0; i < sk_SSL_CIPHER_num(offered); ++i) {
    const auto* const one = sk_SSL_CIPHER_value(offered, i);
    const bool is_dhe = SSL_CIPHER_get_kx_nid(one) == NID_kx_dhe;
    has_dhe |= is_dhe;
    if (!is_dhe) kept.append(SSL_CIPHER_get_name(one)).append(1, ':');
  }
  if (has_dhe) SSL_CTX_set_cipher_list(context, kept.c_str());
}

}  // namespace

bool holds_authorities(const std::filesystem::path& directory) {
  std::error_code failed;
  for (std::filesystem::directory_iterator each(directory, failed), end; !failed && each != end;
       each.increment(failed)) {
    if (is_hashed_name(each->path().filename()) && holds_certificate(each->path())) return true;
  }
  ERR_clear_error();
  return false;
}

tls_trust::tls_trust(const std::string& ca_file) : ca_file_(ca_file) {
  load();
}

tls_trust::source tls_trust::source_at(std::string path) {
  std::error_code failed;
  source found;
  found.written_at = std::filesystem::last_write_time(path, failed);
  found.bytes = std::filesystem::file_size(path, failed);
  found.path = std::move(path);
  return found;
}

bool tls_trust::load_file(X509_STORE* into, const char* path, source& from) {
  if (path == nullptr || *path == '\0') return false;
  from = source_at(path);
  const bool is_read = X509_STORE_load_file(into, path) == 1;
  if (!is_read) ERR_clear_error();
  return is_read;
}

void tls_trust::load() {
  certificates fresh(X509_STORE_new());
  if (!fresh) return;
  std::vector<const char*> files{ca_file_.c_str()};
  if (ca_file_.empty()) {
    files = {std::getenv(X509_get_default_cert_file_env()),
             curl_version_info(CURLVERSION_NOW)->cainfo, X509_get_default_cert_file()};
  }
  source from;
  bool is_found = std::ranges::any_of(
      files, [&](const char* path) { return load_file(fresh.get(), path, from); });
  if (!is_found) from = {};
  const char* const chosen = std::getenv(X509_get_default_cert_dir_env());
  if (ca_file_.empty() && (!is_found || chosen != nullptr)) {
    const auto* const directory = chosen != nullptr ? chosen : X509_get_default_cert_dir();
    is_found |= load_directory(fresh.get(), directory);
  }
  if (!is_found) return;
  store_ = std::move(fresh);
  source_ = std::move(from);
}

bool tls_trust::is_loaded() const {
  const std::lock_guard lock(mutex_);
  return store_ != nullptr;
}

void tls_trust::refresh() {
  const std::lock_guard lock(mutex_);
  const bool is_current = store_ && (source_.path.empty() || source_at(source_.path) == source_);
  if (!is_current) load();
}

bool tls_trust::attach(SSL_CTX* context, certificate_verdict& verdict) const {
  verdict.is_begun = true;
  {
    const std::lock_guard lock(mutex_);
    SSL_CTX_set1_cert_store(context, store_.get());
  }
  SSL_CTX_set_verify(context, SSL_VERIFY_PEER, &on_verification);
  // Since 3.0 OpenSSL refuses servers without RFC 5746 (migration_guide(7ssl)); browsers do not.
  SSL_CTX_set_options(context, SSL_OP_LEGACY_SERVER_CONNECT);
  offer_no_dhe(context);
  return SSL_CTX_set_ex_data(context, verdict_index(), &verdict) == 1;
}

const X509_STORE* tls_trust::version() const {
  const std::lock_guard lock(mutex_);
  return store_.get();
}

int tls_client::verify(X509_STORE_CTX* chain, void* client) {
  auto& self = *static_cast<tls_client*>(client);
  auto& verdict = *static_cast<certificate_verdict*>(SSL_get_app_data(connection_of(chain)));
  const auto now = from_ms(std::time(nullptr) * 1000);
  if (now < self.good_since_ || now > self.good_since_ + good_chain_life) {
    self.good_chains_.clear();
    self.good_since_ = now;
  }
  const auto digests = digests_of(chain);
  if (!digests) return X509_verify_cert(chain);
  auto key = verdict.host + '\0' + *digests;
  if (const auto known = self.good_chains_.find(key);
      known != self.good_chains_.end() && now < known->second.until) {
    verdict.own = known->second.own;
    return 1;
  }
  const int outcome = X509_verify_cert(chain);
  if (outcome == 1 && verdict.error == X509_V_OK && self.good_chains_.size() < good_chains_max)
    self.good_chains_[std::move(key)] = {*verdict.own,
                                         first_end_of(X509_STORE_CTX_get0_chain(chain))};
  return outcome;
}

tls_session tls_client::begin(int fd, certificate_verdict& verdict) {
  if (!context_ || SSL_CTX_get_cert_store(context_.get()) != trust_.version()) {
    context_.reset(SSL_CTX_new(TLS_client_method()));
    if (!context_ || !trust_.attach(context_.get(), verdict)) return nullptr;
    SSL_CTX_set_ex_data(context_.get(), verdict_index(), nullptr);  // Each session has its own.
    SSL_CTX_set_cert_verify_callback(context_.get(), verify, this);
    good_chains_.clear();
    SSL_CTX_set_min_proto_version(context_.get(), TLS1_2_VERSION);
    SSL_CTX_set_options(context_.get(),
                        SSL_OP_ALL | SSL_OP_NO_TICKET | SSL_OP_IGNORE_UNEXPECTED_EOF);
    SSL_CTX_set_mode(context_.get(),
                     SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER | SSL_MODE_RELEASE_BUFFERS);
    SSL_CTX_clear_mode(context_.get(),
                       SSL_MODE_AUTO_RETRY);  // Endless tickets would hold the loop.
    SSL_CTX_set_session_cache_mode(context_.get(), SSL_SESS_CACHE_OFF);
  }
  tls_session made(SSL_new(context_.get()));
  if (!made || SSL_set_fd(made.get(), fd) != 1 || SSL_set_app_data(made.get(), &verdict) != 1)
    return nullptr;
  verdict.is_begun = true;
  // RFC 6066, 3: names only.
  if (!ip_address::parse(verdict.host))
    SSL_ctrl(made.get(), SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name,
             verdict.host.data());
  return made;
}

}  // namespace statushive::checks
