statushive_library(
  rest/handlers
  HEADERS conventions/answer.hpp api.hpp conventions/error_response.hpp conventions/request_limits.hpp dashboard/dashboard_file.hpp
  SOURCES
    conventions/answer.cpp api.cpp api_key_handler.cpp audit_handler.cpp backup_handler.cpp conventions/authentication.cpp cluster_handler.cpp conventions/content_type.cpp
    conventions/cors.cpp document_handler.cpp conventions/error_response.cpp event_handler.cpp health_handler.cpp history_handler.cpp incident_handler.cpp
    metrics_handler.cpp notification_handler.cpp public/link_handler.cpp
    monitor_handler.cpp conventions/request_limits.cpp conventions/request_terms.cpp conventions/serving.cpp session_handler.cpp settings_handler.cpp
    conventions/source_address.cpp conventions/stale_refusals.cpp status_page_handler.cpp storage_handler.cpp user_handler.cpp
    public/badge_handler.cpp conventions/outside_address.cpp conventions/page_visit.cpp conventions/preferences.cpp public/public_page_handler.cpp
    dashboard/browser_session_handler.cpp dashboard/dashboard_handler.cpp dashboard/provider_handler.cpp dashboard/session_cookie.cpp fleet/coverage_handler.cpp fleet/fleet_handler.cpp fleet/push_handler.cpp
  PUBLIC rest_http rest_json actors_gateway
  PRIVATE rest_documents rest_public)
target_compile_definitions(rest_handlers PRIVATE STATUSHIVE_VERSION="${PROJECT_VERSION}")
