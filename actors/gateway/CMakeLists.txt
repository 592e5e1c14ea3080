statushive_library(
  actors/gateway
  HEADERS
    api_key_gateway.hpp audit_gateway.hpp backup_gateway.hpp streams/broadcast.hpp cluster_gateway.hpp cluster_operations.hpp event_gateway.hpp streams/event_selection.hpp gateways.hpp history_gateway.hpp incident_gateway.hpp
    notification_gateway.hpp owned_gateway.hpp list_bounds.hpp streams/live_source.hpp
    monitor_gateway.hpp identity/password_hasher.hpp identity/rate_limiter.hpp refusals.hpp replica_position.hpp reply.hpp streams/part_source.hpp
    pages/pages_in_use.hpp pages/public_page.hpp public_page_gateway.hpp session_gateway.hpp settings_gateway.hpp status_page_gateway.hpp storage_gateway.hpp user_gateway.hpp
    fleet_gateway.hpp identity/sign_in_code.hpp node_hooks.hpp push_gateway.hpp vantage_gateway.hpp checks/check_secrets.hpp provider_gateway.hpp
  SOURCES
    identity/access_token.cpp history/account_places.cpp control/account_sweeper.cpp identity/api_key_token.cpp identity/bearer_secret.cpp streams/broadcast.cpp control/cluster_picture.cpp proposals/command_proposer.cpp
    control/control_api_key_gateway.cpp control/control_audit_gateway.cpp control/control_backup_gateway.cpp control/control_cluster_gateway.cpp control/control_event_gateway.cpp control/control_history_gateway.cpp
    control/control_incident_gateway.cpp
    control/control_monitor_gateway.cpp control/control_session_gateway.cpp control/control_settings_gateway.cpp control/control_status_page_gateway.cpp control/control_storage_gateway.cpp
    control/control_user_gateway.cpp history/downtime.cpp streams/event_feed.cpp streams/event_selection.cpp streams/event_stream.cpp gateways.cpp history/heartbeat_cursor.cpp streams/heartbeat_export.cpp history/history_range.cpp
    identity/identity_cache.cpp control/job_thread.cpp history/latest_heartbeats.cpp list_bounds.cpp history/monitor_access.cpp history/node_names.cpp pages/page_arrangement.cpp pages/page_picture.cpp identity/password_hasher.cpp
    identity/rate_limiter.cpp identity/refresh_token.cpp refusals.cpp proposals/repetition.cpp identity/token_identifier.cpp identity/token_keyring.cpp
    control/control_public_page_gateway.cpp identity/page_pass.cpp pages/pages_in_use.cpp identity/wrong_passwords.cpp
    notifications/completions.cpp notifications/control_notification_gateway.cpp
    checks/check_secrets.cpp checks/control_push_gateway.cpp
    fleet/alert_coverage.cpp fleet/bulk_update.cpp fleet/control_fleet_gateway.cpp fleet/control_vantage_gateway.cpp fleet/monitor_cache.cpp fleet/monitor_search.cpp
    fleet/outage_listing.cpp history/incident_timeline.cpp history/state_spans.cpp identity/sign_in_code.cpp identity/one_time_codes.cpp
    provider/control_provider_gateway.cpp provider/oidc_client.cpp
  APART control/control_status_page_gateway.cpp identity/token_identifier.cpp
  PUBLIC actors_channels cluster_link proto_model
  PRIVATE
    actors_checks actors_notify actors_zones cluster_certificates cluster_control cluster_fetch cluster_identity cluster_reading storage_backup storage_store storage_upkeep storage_heartbeat storage_database
    PkgConfig::liboath PkgConfig::sodium Boost::json unistring::unistring Threads::Threads)
