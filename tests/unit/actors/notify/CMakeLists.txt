statushive_tests(
  unit/actors/notify
  SUITES acceptance alerts answers certificates channel_types holes routing settings subscribers transport
  SOURCES notifying_cluster.cpp
  LINK actors_notify actors_zones store_fixture tests_support_servers)
