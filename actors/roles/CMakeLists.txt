statushive_library(
  actors/roles
  HEADERS
    checker_role.hpp confirmation_role.hpp events_role.hpp fail_fast.hpp incident_role.hpp messages.hpp monitor_role.hpp node_counters.hpp
    page_ports.hpp page_role.hpp ports.hpp sight.hpp
    shard_role.hpp transition_role.hpp wheel_role.hpp
  SOURCES fail_fast.cpp node_counters.cpp sight.cpp
  PUBLIC caf::core actors_checks actors_gateway cluster_placement storage_heartbeat proto_model)

# CAF and the roles, compiled once for all actors (statushive_actor_library). Some of these use Boost.JSON, whose
# definitions for Boost.Container must be those of the others.
target_link_libraries(actors_roles PUBLIC Boost::container)
target_precompile_headers(
  actors_roles
  PRIVATE
    <caf/all.hpp>
    "${CMAKE_BINARY_DIR}/inc/actors_roles/actors/roles/monitor_role.hpp"
    "${CMAKE_BINARY_DIR}/inc/actors_roles/actors/roles/shard_role.hpp"
    "${CMAKE_BINARY_DIR}/inc/actors_roles/actors/roles/events_role.hpp")
