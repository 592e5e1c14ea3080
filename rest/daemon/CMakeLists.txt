statushive_library(
  rest/daemon
  HEADERS announcement.hpp cluster_connection.hpp duplicate_troubles.hpp event_log.hpp founding.hpp kept_password.hpp load_meter.hpp logging.hpp loss_log.hpp member_peers.hpp node.hpp notifying.hpp options.hpp own_troubles.hpp peer_options.hpp service_manager.hpp stall_watch.hpp usage.hpp version.hpp waiting_server.hpp
  SOURCES announcement.cpp cluster_connection.cpp duplicate_troubles.cpp event_log.cpp founding.cpp kept_password.cpp load_meter.cpp logging.cpp loss_log.cpp member_peers.cpp node.cpp notifying.cpp options.cpp own_troubles.cpp
          peer_options.cpp service_manager.cpp stall_watch.cpp usage.cpp waiting_server.cpp
  APART cluster_connection.cpp node.cpp
  PUBLIC
    proto_model actors_checks actors_notify actors_roles actors_system cluster_admission cluster_control cluster_exchange cluster_identity cluster_link
    cluster_peers cluster_placement cluster_reading cluster_replication rest_metrics storage_heartbeat
  PRIVATE
    actors_gateway cluster_certificates rest_dashboard rest_handlers rest_http rest_https rest_public storage_heartbeat storage_upkeep
    spdlog::spdlog tomlplusplus::tomlplusplus CLI11::CLI11 Boost::json CURL::libcurl)
target_compile_definitions(rest_daemon PUBLIC STATUSHIVE_VERSION="${PROJECT_VERSION}")

add_executable(statushived main.cpp)
target_link_libraries(statushived PRIVATE rest_daemon statushive_warnings CURL::libcurl spdlog::spdlog)
if(NOT STATUSHIVE_SANITIZE)
  # Nothing names it, so the linker would leave it out.
  target_link_options(statushived PRIVATE -Wl,--push-state,--no-as-needed,-ljemalloc,--pop-state)
endif()
