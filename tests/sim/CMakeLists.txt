statushive_tests(
  sim
  SUITES cluster consensus_cluster consensus_crash heartbeat_replicas heartbeat_store replication
  SOURCES cluster_checks.cpp cluster_node.cpp cluster_simulation.cpp consensus_world.cpp heartbeat_checks.cpp
          heartbeat_oracle.cpp heartbeat_simulation.cpp heartbeat_world.cpp journal_notes.cpp memory_journal.cpp
          replication_node.cpp replication_simulation.cpp stored_rows.cpp
  APART cluster_simulation.cpp heartbeat_checks.cpp replication_node.cpp
  LINK cluster_consensus cluster_replication storage_heartbeat tests_support_cluster tests_support_members
       tests_support_network tests_support_storage
  TIMEOUT 3000)
# The longest of all tests begins first.
set_tests_properties(sim/heartbeat_store PROPERTIES COST 1000)
statushive_has_repeats(sim/cluster sim/consensus_cluster sim/consensus_crash sim/heartbeat_store)
# Noting where each block was allocated costs a seventh of their time; the replay of a seed tells it.
get_directory_property(simulations TESTS)
set_property(TEST ${simulations} APPEND PROPERTY ENVIRONMENT ASAN_OPTIONS=malloc_context_size=2)
