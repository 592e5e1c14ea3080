statushive_library(
  cluster/control
  HEADERS cluster_view.hpp control_plane.hpp node_trouble.hpp
  SOURCES barrier_rounds.cpp cluster_view.cpp command_check.cpp command_router.cpp control_machine.cpp control_messages.cpp
          control_plane.cpp leader_access.cpp leader_connection.cpp leader_service.cpp node_trouble.cpp
  PUBLIC cluster_consensus cluster_exchange storage_store storage_database proto_model
  PRIVATE proto_control Threads::Threads)
