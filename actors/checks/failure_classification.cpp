#include "actors/checks/failure_classification.hpp"

#include <array>
#include <cerrno>
#include <cstring>
#include <initializer_list>
#include <string_view>

#include <curl/curl.h>
#include <openssl/x509.h>

#include "proto/vocabulary/time.hpp"

namespace statushive::checks {
namespace {

using enum failure_reason;

bool says(std::string_view text, std::initializer_list<std::string_view> phrases) {
  for (const auto phrase : phrases) {
    if (text.find(phrase) != std::string_view::npos) return true;
  }
  return false;
}

failure of_place(failure_reason reason, const failure_context& context,
                 std::string_view variant = {}) {
  return failure_for(reason, {place(context)}, variant);
}

failure timed_out(failure_reason reason, const failure_context& context) {
  return failure_for(reason, {place(context), std::to_string(context.timeout.count())});
}

/// "OpenSSL/3.0.22: error:0A00042E:SSL routines::tlsv1 alert protocol version" -> the part behind
/// "::".
std::string cause(std::string_view text) {
  if (const auto at = text.rfind("::"); at != std::string_view::npos) text.remove_prefix(at + 2);
  while (text.ends_with(' ') || text.ends_with('\n'))
    text.remove_suffix(1);
  return text.empty() ? "no details" : std::string(text);
}

std::string words_for(int os_errno) {
  const char* const words = strerrordesc_np(os_errno);
  return words != nullptr ? words : "error " + std::to_string(os_errno);
}

failure connect_failure(const transfer_facts& facts, const failure_context& context) {
  // Where the system has no IPv6 address of its own, as in most containers.
  const bool lacks_ipv6 = facts.os_errno == EADDRNOTAVAIL && facts.is_ipv6;
  switch (lacks_ipv6 ? ENETUNREACH : facts.os_errno) {
    case ECONNREFUSED: return of_place(connect_refused, context);
    case ENETUNREACH:
    case ENETDOWN:
    case EAFNOSUPPORT: return of_place(network_unreachable, context);
    case EHOSTUNREACH:
    case EHOSTDOWN: return of_place(host_unreachable, context);
    case ETIMEDOUT: return timed_out(connect_timeout, context);
    case EMFILE:
    case ENFILE:
    case ENOMEM:
    case ENOBUFS:
    case EADDRNOTAVAIL: return failure_for(overloaded, {words_for(facts.os_errno)}, "socket");
    default: break;
  }
  const auto why = facts.os_errno != 0 ? words_for(facts.os_errno) : cause(facts.error_text);
  return failure_for(connect_failed, {place(context), why});
}

failure timeout_failure(const transfer_facts& facts, const failure_context& context) {
  // A failed handshake resets libcurl's connect time, so the start of TLS counts as connected, too.
  if (!facts.is_connected && !facts.certificate.is_begun) {
    return timed_out(connect_timeout, context);
  }
  if (facts.is_tls && !facts.is_handshaken) {
    return timed_out(tls_timeout, context);
  }
  if (!facts.is_answered) {
    return timed_out(response_timeout, context);
  }
  return timed_out(body_timeout, context);
}

failure handshake_failure(const transfer_facts& facts, const failure_context& context) {
  const std::string_view text = facts.error_text;
  // OpenSSL says "wrong version number" when the first bytes are no TLS record at all: look for it
  // before "version".
  if (says(text, {"wrong version number", "http request", "packet length too long",
                  "record layer failure"})) {
    return of_place(tls_not_tls, context);
  }
  if (says(text, {"certificate required"})) {
    return of_place(tls_client_cert_required, context);
  }
  if (says(text, {"alert protocol version", "unsupported protocol", "no protocols available"})) {
    return of_place(tls_version, context);
  }
  if (says(text, {"reset by peer"})) {
    return of_place(connection_reset, context, "tls");
  }
  if (says(text, {"SSL_ERROR_SYSCALL", "unexpected eof"})) {
    return of_place(tls_handshake, context, "closed");
  }
  return failure_for(tls_handshake, {place(context), cause(text)});
}

failure protocol_failure(const transfer_facts& facts, const failure_context& context) {
  return failure_for(http_protocol, {place(context), cause(facts.error_text)});
}

failure receive_failure(const transfer_facts& facts, const failure_context& context) {
  const std::string_view text = facts.error_text;
  if (says(text, {"certificate required"})) {
    return of_place(tls_client_cert_required, context);
  }
  if (says(text, {"chunk", "hexadecimal", "HTTP/2"})) return protocol_failure(facts, context);
  if (says(text, {"unexpected eof"})) {
    if (facts.status == 0) {
      return of_place(empty_reply, context);
    }
    return of_place(body_truncated, context);
  }
  return of_place(connection_reset, context);
}

failure unclassified(const transfer_facts& facts) {
  return failure_for(internal, {std::to_string(facts.curl_code) + ": " +
                                (facts.error_text.empty()
                                     ? curl_easy_strerror(static_cast<CURLcode>(facts.curl_code))
                                     : cause(facts.error_text))});
}

failure headers_failure(const failure_context& context) {
  return of_place(headers_too_large, context);
}

std::optional<failure> failure_of(const transfer_facts& facts, const failure_context& context) {
  if (facts.is_proxy_failed) return failure_for(proxy_failed, {cause(facts.error_text)});
  if (facts.is_header_cut) return headers_failure(context);
  switch (facts.curl_code) {
    case CURLE_OK: return {};
    case CURLE_WRITE_ERROR:
      if (facts.is_body_cut) return {};
      return unclassified(facts);
    case CURLE_UNSUPPORTED_PROTOCOL:  // Also said of an answer that looks like HTTP/0.9.
      return facts.is_requested ? protocol_failure(facts, context) : unclassified(facts);
    case CURLE_WEIRD_SERVER_REPLY:
    case CURLE_HTTP2:
    case CURLE_HTTP2_STREAM: return protocol_failure(facts, context);
    case CURLE_URL_MALFORMAT: return failure_for(url_invalid, {"URL is not valid"});
    case CURLE_COULDNT_CONNECT: return connect_failure(facts, context);
    case CURLE_OPERATION_TIMEDOUT: return timeout_failure(facts, context);
    case CURLE_PEER_FAILED_VERIFICATION: return classify_certificate(facts.certificate, context);
    case CURLE_SSL_CONNECT_ERROR: return handshake_failure(facts, context);
    case CURLE_SSL_CLIENTCERT: return of_place(tls_client_cert_required, context);
    case CURLE_SEND_ERROR:
    case CURLE_RECV_ERROR: return receive_failure(facts, context);
    case CURLE_GOT_NOTHING: return of_place(empty_reply, context);
    case CURLE_PARTIAL_FILE: return of_place(body_truncated, context);
    case CURLE_BAD_CONTENT_ENCODING: return of_place(http_encoding, context);
    case CURLE_OUT_OF_MEMORY:  // Also said of a header that is longer than libcurl's limit.
      if (facts.is_answered) return headers_failure(context);
      return failure_for(overloaded);
#if LIBCURL_VERSION_NUM >= 0x080600
    case CURLE_TOO_LARGE:  // Newer versions say this of too long or too many headers.
      return facts.is_requested ? headers_failure(context) : unclassified(facts);
#endif
    default: return unclassified(facts);
  }
}

/// Failures after the response's head, when the status is already known.
bool is_about_body(failure_reason reason) {
  return reason == body_timeout || reason == body_truncated || reason == connection_reset ||
         reason == http_protocol || reason == http_encoding;
}

}  // namespace

std::string place(const failure_context& context) {
  if (context.port == 0) return context.host;
  const bool is_v6 = context.host.find(':') != std::string::npos;
  return (is_v6 ? '[' + context.host + ']' : context.host) + ':' + std::to_string(context.port);
}

failure classify_connect(int os_errno, bool is_ipv6, const failure_context& context) {
  transfer_facts facts;
  facts.os_errno = os_errno;
  facts.is_ipv6 = is_ipv6;
  return connect_failure(facts, context);
}

failure classify_certificate(const certificate_verdict& verdict, const failure_context& context) {
  switch (verdict.error) {
    case X509_V_OK:  // libcurl compares the name itself, after OpenSSL found the chain good.
    case X509_V_ERR_HOSTNAME_MISMATCH:
      return failure_for(tls_hostname_mismatch, {place(context), context.host});
    case X509_V_ERR_CERT_HAS_EXPIRED: {
      const auto reason = verdict.depth == 0 ? tls_expired : tls_chain_expired;
      const auto days = (context.now_seconds - verdict.not_after) / 86400;
      if (days < 1) return of_place(reason, context, "today");
      return failure_for(reason, {place(context), std::to_string(days), days == 1 ? "" : "s"});
    }
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return failure_for(tls_not_yet_valid,
                         {place(context), rfc3339(from_ms(verdict.not_before * 1000))});
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT: return of_place(tls_self_signed, context);
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN: return of_place(tls_untrusted_root, context);
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE: return of_place(tls_chain_incomplete, context);
    case X509_V_ERR_CERT_REVOKED: return of_place(tls_revoked, context);
    default: break;
  }
  return failure_for(tls_invalid, {place(context), X509_verify_cert_error_string(verdict.error)});
}

std::optional<failure> classify_transfer(const transfer_facts& facts,
                                         const failure_context& context) {
  const auto found = failure_of(facts, context);
  const bool is_wrong_status =
      facts.status >= 200 && !accepts(context.accepted_statuses, facts.status);
  if (is_wrong_status && (!found || is_about_body(found->reason))) {
    return failure_for(http_status, {std::to_string(facts.status), context.accepted_statuses});
  }
  if (!found && facts.status == 0) return unclassified(facts);
  return found;
}

failure classify_lookup(lookup_error error, const std::string& detail,
                        const failure_context& context) {
  const auto& host = context.host;
  switch (error) {
    case lookup_error::none: break;
    case lookup_error::nxdomain: return failure_for(dns_nxdomain, {host});
    case lookup_error::nodata: return failure_for(dns_nodata, {host});
    case lookup_error::servfail: return failure_for(dns_servfail, {host});
    case lookup_error::refused: return failure_for(dns_refused, {host});
    case lookup_error::timeout:
      return failure_for(dns_timeout, {host, std::to_string(context.timeout.count())});
    case lookup_error::no_network: return failure_for(network_unreachable, {host}, "dns");
    case lookup_error::overloaded: return failure_for(overloaded, {host, detail}, "dns");
    case lookup_error::failed: return failure_for(dns_failed, {host, detail});
  }
  return failure_for(internal, {"in the lookup of " + host});
}

}  // namespace statushive::checks
