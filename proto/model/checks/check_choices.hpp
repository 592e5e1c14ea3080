#pragma once

#include <cstdint>

#include "proto/vocabulary/enum_names.hpp"

namespace statushive {

// All are stored; never renumber.

/// What a monitor checks.
enum class monitor_type : uint8_t {
  http = 1,
  tcp = 2,
  ping = 3,
  dns = 4,
  tls = 5,
  push = 6,
  grpc = 7,
  websocket = 8,
  smtp = 9,
  imap = 10,
  ssh = 11,
  redis = 12,
  postgres = 13,
  mysql = 14,
  mqtt = 15
};
template <>
inline constexpr auto names_of_enum<monitor_type> =
    names_table<monitor_type>({{monitor_type::http, "http"},
                               {monitor_type::tcp, "tcp"},
                               {monitor_type::ping, "ping"},
                               {monitor_type::dns, "dns"},
                               {monitor_type::tls, "tls"},
                               {monitor_type::push, "push"},
                               {monitor_type::grpc, "grpc"},
                               {monitor_type::websocket, "websocket"},
                               {monitor_type::smtp, "smtp"},
                               {monitor_type::imap, "imap"},
                               {monitor_type::ssh, "ssh"},
                               {monitor_type::redis, "redis"},
                               {monitor_type::postgres, "postgres"},
                               {monitor_type::mysql, "mysql"},
                               {monitor_type::mqtt, "mqtt"}});

/// The request that an http check sends.
enum class http_method : uint8_t {
  get = 1,
  head = 2,
  post = 3,
  put = 4,
  patch = 5,
  del = 6,
  options = 7
};
template <>
inline constexpr auto names_of_enum<http_method> =
    names_table<http_method>({{http_method::get, "GET"},
                              {http_method::head, "HEAD"},
                              {http_method::post, "POST"},
                              {http_method::put, "PUT"},
                              {http_method::patch, "PATCH"},
                              {http_method::del, "DELETE"},
                              {http_method::options, "OPTIONS"}});

/// `any`: whichever answers first.
enum class ip_family : uint8_t { any = 1, ipv4 = 2, ipv6 = 3 };
template <>
inline constexpr auto names_of_enum<ip_family> = names_table<ip_family>(
    {{ip_family::any, "any"}, {ip_family::ipv4, "ipv4"}, {ip_family::ipv6, "ipv6"}});

/// Numbered as in the DNS.
enum class dns_record : uint16_t {
  a = 1,
  aaaa = 28,
  cname = 5,
  mx = 15,
  ns = 2,
  ptr = 12,
  soa = 6,
  srv = 33,
  txt = 16,
  caa = 257
};
template <>
inline constexpr auto names_of_enum<dns_record> =
    names_table<dns_record>({{dns_record::a, "A"},
                             {dns_record::aaaa, "AAAA"},
                             {dns_record::cname, "CNAME"},
                             {dns_record::mx, "MX"},
                             {dns_record::ns, "NS"},
                             {dns_record::ptr, "PTR"},
                             {dns_record::soa, "SOA"},
                             {dns_record::srv, "SRV"},
                             {dns_record::txt, "TXT"},
                             {dns_record::caa, "CAA"}});

/// The feature level of types beyond tcp, methods beyond POST, check_rows and check_details.
inline constexpr uint32_t all_checks_level = 7;

}  // namespace statushive
