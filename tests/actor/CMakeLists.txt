statushive_tests(
  actor
  SUITES asked_check confirmation counters hand_over incident_tracker lease monitor monitoring node_parts retries shard sight status_page
  SOURCES virtual_node.cpp
  LINK actors_system actors_roles actors_checker actors_confirmation actors_events actors_incident actors_monitor
       actors_outage actors_page actors_shard actors_transition actors_wheel)
