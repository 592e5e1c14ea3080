statushive_actor_library(
  actors/monitor
  HEADERS check_schedule.hpp failure_evidence.hpp monitor.hpp slot_attempts.hpp transition_tracker.hpp
  SOURCES check_schedule.cpp failure_evidence.cpp monitor.cpp monitor_checks.cpp slot_attempts.cpp transition_tracker.cpp
  PUBLIC actors_roles proto_model
  PRIVATE actors_outage storage_heartbeat PkgConfig::xxhash)
