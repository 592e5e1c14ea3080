#pragma once

#include <memory>

#include "actors/checks/running_check.hpp"

namespace statushive::checks {

using check_maker = std::unique_ptr<running_check>(running_check::order&& given);

check_maker make_http_check;
check_maker make_tcp_check;
check_maker make_ping_check;
check_maker make_dns_check;
check_maker make_grpc_check;
check_maker make_websocket_check;
check_maker make_smtp_check;
check_maker make_imap_check;
check_maker make_ssh_check;
check_maker make_redis_check;
check_maker make_postgres_check;
check_maker make_mysql_check;
check_maker make_mqtt_check;

/// A check of the request's type, not yet started. Pushes are judged elsewhere (push/).
[[nodiscard]] inline std::unique_ptr<running_check> make_check(running_check::order&& given) {
  switch (given.taken.request.type) {
    case monitor_type::tls:
    case monitor_type::tcp: return make_tcp_check(std::move(given));
    case monitor_type::ping: return make_ping_check(std::move(given));
    case monitor_type::dns: return make_dns_check(std::move(given));
    case monitor_type::grpc: return make_grpc_check(std::move(given));
    case monitor_type::websocket: return make_websocket_check(std::move(given));
    case monitor_type::smtp: return make_smtp_check(std::move(given));
    case monitor_type::imap: return make_imap_check(std::move(given));
    case monitor_type::ssh: return make_ssh_check(std::move(given));
    case monitor_type::redis: return make_redis_check(std::move(given));
    case monitor_type::postgres: return make_postgres_check(std::move(given));
    case monitor_type::mysql: return make_mysql_check(std::move(given));
    case monitor_type::mqtt: return make_mqtt_check(std::move(given));
    case monitor_type::push:
    case monitor_type::http: break;
  }
  return make_http_check(std::move(given));
}

}  // namespace statushive::checks
