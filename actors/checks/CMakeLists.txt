statushive_library(
  actors/checks
  HEADERS check_engine.hpp
  SOURCES check_engine.cpp
          check_loop.cpp
          check_queue.cpp
          dns_client.cpp
          dns_servers.cpp
          event_loop.cpp
          failure_classification.cpp
          farewells.cpp
          redirect.cpp
          resolver.cpp
          running_check.cpp
          tls_trust.cpp
          transfer.cpp
          transfer_set.cpp
          types/http.cpp
          types/tcp.cpp
  PUBLIC proto_model
  PRIVATE CURL::libcurl PkgConfig::cares OpenSSL::SSL Threads::Threads)
target_compile_definitions(actors_checks PRIVATE STATUSHIVE_VERSION="${PROJECT_VERSION}")
