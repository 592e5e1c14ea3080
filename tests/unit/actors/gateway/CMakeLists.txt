statushive_fixture(gateway_fixture SOURCES gateway_fixture.cpp
                   LINK actors_gateway cluster_control cluster_identity cluster_reading storage_heartbeat storage_store
                        storage_upkeep)
statushive_tests(
  unit/actors/gateway
  SUITES account_places account_sweeper api_key_gateway audit_gateway backup_gateway broadcast cluster_gateway
         cluster_picture command_proposer downtime event_gateway fleet gateways heartbeat_cursor heartbeat_export
         history_gateway history_range incident_gateway job_thread monitor_gateway page_content page_figures page_parts
         public_page_gateway session_gateway settings_gateway status_page_gateway user_gateway
  LINK gateway_fixture actors_notify actors_page actors_zones archive_fixture)
