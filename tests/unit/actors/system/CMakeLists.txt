statushive_tests(unit/actors/system SUITES cpu_limit LINK actors_system)
