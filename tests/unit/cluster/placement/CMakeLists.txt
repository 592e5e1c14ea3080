statushive_tests(
  unit/cluster/placement
  SUITES backlog_watch lease_keeper liveness member_steps placement steward steward_members steward_stalls
  SOURCES steward_fixture.cpp
  LINK cluster_placement tests_support_members)
