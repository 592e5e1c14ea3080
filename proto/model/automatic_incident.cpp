#include "proto/model/automatic_incident.hpp"

namespace statushive {
namespace {

/// What visitors of a status page may know of a failure.
std::string_view public_words(failure_reason reason) {
  using enum failure_reason;
  switch (reason) {
    case url_invalid:
    case url_scheme:
    case blocked_address: return "its address cannot be checked";
    case dns_nxdomain:
    case dns_nodata:
    case dns_servfail:
    case dns_refused:
    case dns_timeout:
    case dns_failed: return "its name does not resolve";
    case connect_refused:
    case connect_failed: return "it refuses connections";
    case host_unreachable:
    case connect_timeout: return "it cannot be reached";
    case tls_expired:
    case tls_chain_expired: return "its certificate has expired";
    case tls_timeout:
    case tls_not_yet_valid:
    case tls_self_signed:
    case tls_untrusted_root:
    case tls_chain_incomplete:
    case tls_hostname_mismatch:
    case tls_revoked:
    case tls_invalid:
    case tls_not_tls:
    case tls_version:
    case tls_handshake:
    case tls_client_cert_required: return "no secure connection can be made to it";
    case response_timeout:
    case body_timeout: return "it does not answer in time";
    case connection_reset:
    case empty_reply:
    case body_truncated: return "it breaks off its answers";
    case http_protocol:
    case http_encoding:
    case headers_too_large:
    case body_too_large:
    case too_many_redirects:
    case redirect_blocked:
    case keyword_missing: return "its answer is not the expected one";
    case http_status: return "it answers with an error";
    case none:
    case network_unreachable:
    case cancelled:
    case overloaded:
    case internal: return "its checks fail";
  }
  return "its checks fail";
}

}  // namespace

std::string automatic_title(std::string_view monitor_name) {
  return std::string(monitor_name) + " is down";
}

std::string automatic_message(monitor_state to, failure_reason reason) {
  switch (to) {
    case monitor_state::down:
      return "The service is down: " + std::string(public_words(reason)) + '.';
    case monitor_state::up: return "The service is up again.";
    case monitor_state::degraded: return "The service is up again, but slower than usual.";
    case monitor_state::maintenance: return "Maintenance of the service has begun.";
    case monitor_state::paused:
    case monitor_state::pending: return "The service is no longer watched.";
    case monitor_state::unknown: return "The state of the service is not known at the moment.";
  }
  return {};
}

std::optional<incident_status> automatic_status(monitor_state to) {
  switch (to) {
    case monitor_state::down: return incident_status::investigating;
    case monitor_state::up:
    case monitor_state::degraded:
    case monitor_state::maintenance:
    case monitor_state::paused:
    case monitor_state::pending: return incident_status::resolved;
    case monitor_state::unknown: return {};
  }
  return {};
}

}  // namespace statushive
