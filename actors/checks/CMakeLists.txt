statushive_library(
  actors/checks
  HEADERS check_engine.hpp check_options.hpp push/push_reception.hpp push/push_verdict.hpp
  SOURCES check_engine.cpp
          check_loop.cpp
          check_options.cpp
          check_queue.cpp
          dns_client.cpp
          dns_servers.cpp
          event_loop.cpp
          failure_classification.cpp
          farewells.cpp
          name_search.cpp
          redirect.cpp
          resolver.cpp
          running_check.cpp
          tls_trust.cpp
          transfer.cpp
          transfer_set.cpp
          push/cron.cpp
          push/push_reception.cpp push/push_verdict.cpp
          stream/connection.cpp
          stream/dialogue.cpp
          types/dns.cpp
          types/grpc.cpp
          types/http.cpp
          types/imap.cpp
          types/mqtt.cpp
          types/mysql.cpp
          types/ping.cpp
          types/postgres.cpp
          types/redis.cpp
          types/smtp.cpp
          types/ssh.cpp
          types/tcp.cpp
          types/websocket.cpp
          web/body_judge.cpp
          web/direct_transfer.cpp
          web/headers.cpp
          web/json_condition.cpp
          web/web_check.cpp
  APART types/dns.cpp web/direct_transfer.cpp web/json_condition.cpp
  PUBLIC proto_model
  PRIVATE actors_zones Boost::json re2::re2 resolv ZLIB::ZLIB CURL::libcurl PkgConfig::cares OpenSSL::SSL Threads::Threads)
target_compile_definitions(actors_checks PRIVATE STATUSHIVE_VERSION="${PROJECT_VERSION}")
