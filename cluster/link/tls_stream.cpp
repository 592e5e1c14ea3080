#include "cluster/link/tls_stream.hpp"

#include <algorithm>
#include <new>

#include <openssl/err.h>
#include <openssl/ssl.h>

#include "cluster/certificates/openssl_objects.hpp"
#include "cluster/link/frame.hpp"

namespace statushive::cluster {
namespace {

/// Each protocol with its length in front, as ALPN has it.
std::string alpn_list(std::string_view protocol) {
  return static_cast<char>(protocol.size()) + std::string(protocol);
}

bool offers(std::string_view list, std::string_view protocol) {
  while (!list.empty()) {
    const auto length = static_cast<uint8_t>(list.front());
    if (list.substr(1, length) == protocol) return true;
    list.remove_prefix(std::min<size_t>(list.size(), length + 1U));
  }
  return false;
}

int choose_protocol(SSL* ssl, const unsigned char** chosen, unsigned char* chosen_size,
                    const unsigned char* offered, unsigned int offered_size, void* /*argument*/) {
  const std::string_view list(reinterpret_cast<const char*>(offered), offered_size);
  const auto choose = [&](std::string_view protocol) {
    *chosen = reinterpret_cast<const unsigned char*>(protocol.data());
    *chosen_size = static_cast<unsigned char>(protocol.size());
    return SSL_TLSEXT_ERR_OK;
  };
  if (offers(list, member_protocol)) return choose(member_protocol);
  if (!offers(list, guest_protocol)) return SSL_TLSEXT_ERR_ALERT_FATAL;
  // Called while the server reads the first message, before it asks for a certificate.
  SSL_set_verify(ssl, SSL_VERIFY_NONE, nullptr);
  return choose(guest_protocol);
}

std::string_view chosen_protocol(const SSL* ssl) {
  const unsigned char* chosen = nullptr;
  unsigned size = 0;
  SSL_get0_alpn_selected(ssl, &chosen, &size);
  return {reinterpret_cast<const char*>(chosen), size};
}

bool configure(SSL_CTX* context, const node_credentials& credentials) {
  const auto certificate = parse_certificate(credentials.certificate);
  const auto authority = parse_certificate(credentials.authority);
  const auto key = parse_private_key(credentials.private_key);
  const auto protocols = alpn_list(member_protocol);
  SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_alpn_select_cb(context, choose_protocol, nullptr);
  // A guest knows only the authority's fingerprint, so that certificate is sent along.
  return certificate && authority && key &&
         SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION) == 1 &&
         SSL_CTX_set_num_tickets(context, 0) == 1 &&
         SSL_CTX_use_certificate(context, certificate.get()) == 1 &&
         SSL_CTX_use_PrivateKey(context, key.get()) == 1 &&
         SSL_CTX_add1_chain_cert(context, authority.get()) == 1 &&
         X509_STORE_add_cert(SSL_CTX_get_cert_store(context), authority.get()) == 1 &&
         SSL_CTX_set_alpn_protos(context, reinterpret_cast<const unsigned char*>(protocols.data()),
                                 static_cast<unsigned>(protocols.size())) == 0;
}

}  // namespace

result<tls_context> make_tls_context(const node_credentials& credentials) {
  ERR_clear_error();
  tls_context context(SSL_CTX_new(TLS_method()), SSL_CTX_free);
  if (context == nullptr || !configure(context.get(), credentials)) {
    return openssl_failure("the TLS context");
  }
  return context;
}

tls_stream::tls_stream(const tls_context& context, side which, uint64_t records_per_key)
    : context_(context),
      ssl_(SSL_new(context.get())),
      in_(BIO_new(BIO_s_mem())),
      out_(BIO_new(BIO_s_mem())),
      records_per_key_(records_per_key) {
  if (ssl_ == nullptr || in_ == nullptr || out_ == nullptr) throw std::bad_alloc();
  SSL_set_bio(ssl_, in_, out_);
  if (which == side::accepts) {
    SSL_set_accept_state(ssl_);
  } else {
    SSL_set_connect_state(ssl_);
    (void)shake_hands();
  }
}

tls_stream::~tls_stream() {
  SSL_free(ssl_);
}

bool tls_stream::is_waiting(int returned) {
  const auto reason = SSL_get_error(ssl_, returned);
  if (reason != SSL_ERROR_WANT_READ) fail(reason);
  return reason == SSL_ERROR_WANT_READ;
}

void tls_stream::fail(int reason) {
  const auto verified = SSL_get_verify_result(ssl_);
  // Nodes send their authority's certificate along. Whoever dials judges first, so the other end
  // only gets its alert.
  is_foreign_ = verified == X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN ||
                (ERR_GET_REASON(ERR_peek_last_error()) == SSL_R_TLSV1_ALERT_UNKNOWN_CA &&
                 chosen_protocol(ssl_) == member_protocol);
  if (reason == SSL_ERROR_ZERO_RETURN) {
    failure_ = "closed by the peer";
  } else if (verified != X509_V_OK) {
    failure_ = std::string("the peer's certificate: ") + X509_verify_cert_error_string(verified);
  } else {
    failure_ = "TLS: " + openssl_reason();
  }
}

bool tls_stream::shake_hands() {
  // Here and below: what an earlier call left in the thread's queue would be taken for this one's.
  ERR_clear_error();
  const auto returned = SSL_do_handshake(ssl_);
  is_established_ = returned == 1;
  return is_established_ || is_waiting(returned);
}

bool tls_stream::read(std::string_view bytes, std::string& plain) {
  if (BIO_write(in_, bytes.data(), static_cast<int>(bytes.size())) !=
      static_cast<int>(bytes.size())) {
    failure_ = "out of memory";
    return false;
  }
  if (!is_established_ && !shake_hands()) return false;
  while (is_established_) {
    const auto before = plain.size();
    plain.resize(before + tls_record_bytes);
    size_t size = 0;
    ERR_clear_error();
    const auto returned = SSL_read_ex(ssl_, plain.data() + before, tls_record_bytes, &size);
    plain.resize(before + (returned == 1 ? size : 0));
    if (returned != 1) return is_waiting(returned);
  }
  return true;
}

bool tls_stream::write(std::string_view plain) {
  ERR_clear_error();
  records_ += plain.size() / tls_record_bytes + 1;
  const auto needs_key = records_ > records_per_key_;
  if (needs_key) records_ = 0;
  size_t written = 0;
  // Memory takes everything at once: there is nothing to wait for.
  if ((!needs_key || SSL_key_update(ssl_, SSL_KEY_UPDATE_NOT_REQUESTED) == 1) &&
      SSL_write_ex(ssl_, plain.data(), plain.size(), &written) == 1) {
    return true;
  }
  fail(SSL_ERROR_SSL);
  return false;
}

void tls_stream::take_output(std::vector<char>& out) {
  char* bytes = nullptr;
  const auto size = BIO_get_mem_data(out_, &bytes);
  if (size <= 0) return;
  out.insert(out.end(), bytes, bytes + size);
  (void)BIO_reset(out_);
}

bool tls_stream::is_guest() const {
  return chosen_protocol(ssl_) == guest_protocol;
}

std::string tls_stream::channel_binding() const {
  constexpr std::string_view label = "EXPORTER-Channel-Binding";
  std::string binding(32, '\0');
  ERR_clear_error();
  const auto exported =
      SSL_export_keying_material(ssl_, reinterpret_cast<unsigned char*>(binding.data()),
                                 binding.size(), label.data(), label.size(), nullptr, 0, 1);
  return exported == 1 ? binding : std::string();
}

bool tls_stream::is_peer(const cluster_id& cluster, node_id node) const {
  const auto* certificate = SSL_get0_peer_certificate(ssl_);
  return certificate != nullptr && SSL_get_verify_result(ssl_) == X509_V_OK &&
         names(bytes_of(certificate), cluster, node);
}

}  // namespace statushive::cluster
