statushive_tests(
  unit/actors/checks
  SUITES check_engine check_engine_load check_engine_tls check_queue conditions failure_classification name_search push redirect resolver
         tcp_check transfer_set
  SOURCES engine_fixture.cpp
  LINK tests_support_servers actors_checks actors_zones CURL::libcurl PkgConfig::cares)
