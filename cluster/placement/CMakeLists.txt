statushive_library(
  cluster/placement
  HEADERS cached_rows.hpp owner_lease.hpp placement.hpp shard_map.hpp steward.hpp
  SOURCES
    backlog_watch.cpp cluster_rows.cpp departure.cpp leader_duties.cpp lease_keeper.cpp liveness.cpp member_steps.cpp
    placement.cpp shard_map.cpp steward.cpp work_inbox.cpp
  PUBLIC cluster_control cluster_exchange proto_model
  PRIVATE Threads::Threads)
