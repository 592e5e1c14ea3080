statushive_fixture(store_fixture SOURCES store_fixture.cpp store_model.cpp LINK tests_support_key_values storage_store)
statushive_tests(
  unit/storage/store
  SUITES alert_policy row_check store_accounts store_api_keys store_cluster store_idempotency store_incident_model
         store_incident_templates store_incidents store_members store_model store_monitors store_merge store_outages store_plans
         store_late_outages store_sessions store_shards store_status_pages store_tables store_traces store_transitions store_users
  SOURCES alert_scenario.cpp
  LINK store_fixture)
