foreach(folder gateway identity checks notify outage system)
  add_subdirectory(${folder})
endforeach()
statushive_tests(
  unit/actors
  SUITES alarm_table check_schedule confirmation_round outage_follower proposal_queue shard_writer sight slot_attempts
         transition_tracker
  LINK actors_confirmation actors_incident actors_monitor actors_shard actors_transition actors_wheel)
