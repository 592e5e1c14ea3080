statushive_library(
  rest/json
  HEADERS
    routes/access_rule.hpp routes/error_codes.hpp event_fields.hpp routes/request_rates.hpp routes/route_description.hpp api_key_fields.hpp
    audit_fields.hpp backup_fields.hpp cluster_fields.hpp history/csv_writer.hpp history/export_fields.hpp history/heartbeat_fields.hpp
    incident_fields.hpp owned_fields.hpp status_page_fields.hpp
    history/measured_fields.hpp history/series_fields.hpp history/stats_fields.hpp history/time_range_parameters.hpp
    monitor_fields.hpp outcome_fields.hpp paging.hpp plan_fields.hpp public_page_fields.hpp session_fields.hpp
    settings_fields.hpp storage_fields.hpp user_fields.hpp
    notifications/channel_fields.hpp notifications/notification_fields.hpp
    fleet/bulk_fields.hpp fleet/coverage_fields.hpp fleet/outage_fields.hpp fleet/overview_fields.hpp fleet/vantage_fields.hpp history/timeline_fields.hpp
  SOURCES
    fleet/bulk_fields.cpp fleet/coverage_fields.cpp fleet/outage_fields.cpp fleet/overview_fields.cpp fleet/vantage_fields.cpp history/timeline_fields.cpp
    notifications/channel_fields.cpp notifications/notification_fields.cpp
    routes/access_rule.cpp api_key_fields.cpp audit_fields.cpp backup_fields.cpp cluster_fields.cpp history/csv_writer.cpp
    routes/error_codes.cpp event_fields.cpp history/detail_fields.cpp history/export_fields.cpp history/heartbeat_fields.cpp incident_fields.cpp
    owned_fields.cpp monitor_fields.cpp outcome_fields.cpp
    plan_fields.cpp public_page_fields.cpp routes/request_rates.cpp history/series_fields.cpp session_fields.cpp
    settings_fields.cpp history/stats_fields.cpp status_page_fields.cpp storage_fields.cpp user_fields.cpp
  PUBLIC proto_fields proto_model actors_gateway rest_http)
