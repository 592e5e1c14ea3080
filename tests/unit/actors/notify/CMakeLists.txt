statushive_tests(
  unit/actors/notify
  SUITES acceptance alerts answers certificates channel_types failover healing holes mail_transport messages
         providers proxy repeats routing secret_masker settings subscribers transport
  SOURCES notifying_cluster.cpp
  LINK actors_notify actors_zones store_fixture tests_support_servers)
