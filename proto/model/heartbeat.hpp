#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "proto/fields/record.hpp"
#include "proto/model/checks/check_details.hpp"
#include "proto/vocabulary/ids.hpp"
#include "proto/vocabulary/time.hpp"

namespace statushive {

/// What a check found. Stored on disk; never renumber.
enum class check_result : uint8_t {
  up = 1,
  degraded = 2,
  down = 3,
  no_data = 4,  ///< The check ran, and our own trouble spoiled it: says nothing about the target.
};

/// Why a check did not find its target up. The names are the API's `reason`. Stored on disk; never
/// renumber.
enum class failure_reason : uint8_t {
  none = 0,
  url_invalid = 1,
  url_scheme = 2,
  blocked_address = 3,
  dns_nxdomain = 10,
  dns_nodata = 11,
  dns_servfail = 12,
  dns_refused = 13,
  dns_timeout = 14,
  dns_failed = 15,
  dns_mismatch = 16,
  connect_refused = 20,
  network_unreachable = 21,  ///< No route from here, to the target or to any DNS server: no_data.
  host_unreachable = 22,
  connect_timeout = 23,
  connect_failed = 24,
  proxy_failed = 25,
  packet_loss = 26,
  tls_timeout = 30,
  tls_expired = 31,
  tls_chain_expired = 32,
  tls_not_yet_valid = 33,
  tls_self_signed = 34,
  tls_untrusted_root = 35,
  tls_chain_incomplete = 36,
  tls_hostname_mismatch = 37,
  tls_revoked = 38,
  tls_invalid = 39,
  tls_not_tls = 40,
  tls_version = 41,
  tls_handshake = 42,
  tls_client_cert_required = 43,
  tls_expires_soon = 44,
  response_timeout = 50,
  body_timeout = 51,
  connection_reset = 52,
  empty_reply = 53,
  http_protocol = 54,
  http_encoding = 55,
  headers_too_large = 56,
  body_too_large = 57,
  body_truncated = 58,
  too_many_redirects = 59,
  redirect_blocked = 60,
  http_status = 61,
  keyword_missing = 62,
  keyword_found = 63,
  json_mismatch = 64,
  slow_response = 65,
  wrong_protocol = 66,
  service_error = 67,
  login_refused = 68,
  push_late = 70,
  push_failed = 71,
  cancelled = 80,   ///< The node stopped or the monitor changed while the check ran.
  overloaded = 81,  ///< The check engine had no room: no_data, not the target's fault.
  internal = 82,    ///< Our own failure: no_data.
  push_awaited = 83,
};

template <>
inline constexpr auto names_of_enum<check_result> =
    names_table<check_result>({{check_result::up, "up"},
                               {check_result::degraded, "degraded"},
                               {check_result::down, "down"},
                               {check_result::no_data, "no_data"}});
template <>
inline constexpr auto names_of_enum<failure_reason> = names_table<failure_reason>({
    {failure_reason::none, "none"},
    {failure_reason::url_invalid, "url_invalid"},
    {failure_reason::url_scheme, "url_scheme"},
    {failure_reason::blocked_address, "blocked_address"},
    {failure_reason::dns_nxdomain, "dns_nxdomain"},
    {failure_reason::dns_nodata, "dns_nodata"},
    {failure_reason::dns_servfail, "dns_servfail"},
    {failure_reason::dns_refused, "dns_refused"},
    {failure_reason::dns_timeout, "dns_timeout"},
    {failure_reason::dns_failed, "dns_failed"},
    {failure_reason::dns_mismatch, "dns_mismatch"},
    {failure_reason::connect_refused, "connect_refused"},
    {failure_reason::network_unreachable, "network_unreachable"},
    {failure_reason::host_unreachable, "host_unreachable"},
    {failure_reason::connect_timeout, "connect_timeout"},
    {failure_reason::connect_failed, "connect_failed"},
    {failure_reason::proxy_failed, "proxy_failed"},
    {failure_reason::packet_loss, "packet_loss"},
    {failure_reason::tls_timeout, "tls_timeout"},
    {failure_reason::tls_expired, "tls_expired"},
    {failure_reason::tls_chain_expired, "tls_chain_expired"},
    {failure_reason::tls_not_yet_valid, "tls_not_yet_valid"},
    {failure_reason::tls_self_signed, "tls_self_signed"},
    {failure_reason::tls_untrusted_root, "tls_untrusted_root"},
    {failure_reason::tls_chain_incomplete, "tls_chain_incomplete"},
    {failure_reason::tls_hostname_mismatch, "tls_hostname_mismatch"},
    {failure_reason::tls_revoked, "tls_revoked"},
    {failure_reason::tls_invalid, "tls_invalid"},
    {failure_reason::tls_not_tls, "tls_not_tls"},
    {failure_reason::tls_version, "tls_version"},
    {failure_reason::tls_handshake, "tls_handshake"},
    {failure_reason::tls_client_cert_required, "tls_client_cert_required"},
    {failure_reason::tls_expires_soon, "tls_expires_soon"},
    {failure_reason::response_timeout, "response_timeout"},
    {failure_reason::body_timeout, "body_timeout"},
    {failure_reason::connection_reset, "connection_reset"},
    {failure_reason::empty_reply, "empty_reply"},
    {failure_reason::http_protocol, "http_protocol"},
    {failure_reason::http_encoding, "http_encoding"},
    {failure_reason::headers_too_large, "headers_too_large"},
    {failure_reason::body_too_large, "body_too_large"},
    {failure_reason::body_truncated, "body_truncated"},
    {failure_reason::too_many_redirects, "too_many_redirects"},
    {failure_reason::redirect_blocked, "redirect_blocked"},
    {failure_reason::http_status, "http_status"},
    {failure_reason::keyword_missing, "keyword_missing"},
    {failure_reason::keyword_found, "keyword_found"},
    {failure_reason::json_mismatch, "json_mismatch"},
    {failure_reason::slow_response, "slow_response"},
    {failure_reason::wrong_protocol, "wrong_protocol"},
    {failure_reason::service_error, "service_error"},
    {failure_reason::login_refused, "login_refused"},
    {failure_reason::push_late, "push_late"},
    {failure_reason::push_failed, "push_failed"},
    {failure_reason::cancelled, "cancelled"},
    {failure_reason::overloaded, "overloaded"},
    {failure_reason::internal, "internal"},
    {failure_reason::push_awaited, "push_awaited"},
});

/// Reasons that are our own trouble; a check that ends with one is no_data, never down.
[[nodiscard]] bool is_own_trouble(failure_reason reason);

/// A message is cut to this many bytes when it is recorded.
inline constexpr size_t heartbeat_message_bytes_max = 200;

/// The recorded result of one check. (monitor number, slot) names it; `slot` is the due time on the
/// monitor's grid, so it is the same on whichever node checks.
struct heartbeat {
  monitor_number monitor;
  timestamp slot;
  std::chrono::milliseconds start_delay{};  ///< From the slot to the check's start, at least 0.
  uint8_t attempt = 1;                      ///< 1, and more for retries inside the slot.
  check_result result = check_result::no_data;
  failure_reason reason = failure_reason::none;
  std::chrono::milliseconds response_time{};
  std::optional<uint16_t> status_code;  ///< Of the HTTP answer, where there was one.
  node_id node;                         ///< Which node checked.
  std::string message;                  ///< One sentence about the failure; empty when up.
  std::optional<check_timings> timings = {};
  std::optional<certificate_facts> certificate = {};

  [[nodiscard]] timestamp checked_at() const { return slot + start_delay; }

  static const record& rows();
  friend bool operator==(const heartbeat&, const heartbeat&) = default;
};

}  // namespace statushive
