statushive_tests(
  unit/actors/notify
  SUITES acceptance alerts answers channel_types holes settings subscribers transport
  SOURCES notifying_cluster.cpp
  LINK actors_notify actors_zones store_fixture tests_support_servers)
