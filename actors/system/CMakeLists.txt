# CAF stays behind the headers: the daemon links this without seeing actors/roles.
statushive_actor_library(
  actors/system
  HEADERS cpu_limit.hpp monitoring.hpp
  SOURCES actor_node.cpp cpu_limit.cpp monitoring.cpp node_runner.cpp state_loader.cpp trial.cpp
  PUBLIC actors_checks actors_gateway cluster_control cluster_exchange cluster_identity cluster_placement cluster_reading storage_heartbeat proto_model
  PRIVATE
    actors_roles actors_checker actors_confirmation actors_events actors_incident actors_monitor actors_outage actors_page actors_shard actors_transition
    actors_wheel)
