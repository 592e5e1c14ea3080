statushive_tests(
  unit/actors/outage
  SUITES outage_finder outage_reconciler
  LINK actors_outage gateway_fixture)
