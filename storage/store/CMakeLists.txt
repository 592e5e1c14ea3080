statushive_library(
  storage/store
  HEADERS
    accounts/account_store.hpp accounts/account_sweep.hpp accounts/api_key_store.hpp accounts/session_store.hpp accounts/user_rows.hpp
    apply_context.hpp cluster/cluster_store.hpp cluster/join_token_store.hpp cluster/member_store.hpp cluster/settings_store.hpp
    cluster/shard_store.hpp incidents/incident_store.hpp incidents/outage_rows.hpp
    keys.hpp listing.hpp monitors/monitor_store.hpp monitors/push_store.hpp monitors/transition_store.hpp owned/owned_store.hpp pages/status_page_store.hpp
    records/audit_store.hpp records/bounded_table.hpp records/event_store.hpp records/idempotency_store.hpp replicated_state.hpp
    monitors/late_outage_rows.hpp monitors/recorded_past.hpp
    notifications/notification_rows.hpp row_check.hpp tables.hpp
  SOURCES
    accounts/account_store.cpp accounts/account_sweep.cpp accounts/api_key_store.cpp apply_context.cpp records/audit_store.cpp
    incidents/automatic_incident_store.cpp incidents/merge_store.cpp records/bounded_table.cpp
    cluster/cluster_store.cpp records/event_store.cpp records/idempotency_store.cpp incidents/incident_rows.cpp incidents/incident_store.cpp
    index_rows.cpp cluster/join_token_store.cpp keys.cpp
    loose_ends.cpp cluster/member_store.cpp
    monitors/monitor_rows.cpp monitors/monitor_store.cpp monitors/push_store.cpp owned/owned_store.cpp incidents/outage_rows.cpp accounts/plan_adjustment.cpp refusals.cpp replicated_state.cpp
    monitors/late_outage_rows.cpp monitors/late_outage_store.cpp monitors/recorded_past.cpp notifications/late_alerts.cpp
    records/request_store.cpp row_check.cpp
    accounts/session_store.cpp cluster/settings_store.cpp cluster/shard_store.cpp pages/status_page_store.cpp tables.cpp
    monitors/transition_store.cpp accounts/user_rows.cpp accounts/user_store.cpp
    notifications/alert_store.cpp notifications/channel_store.cpp notifications/comparison.cpp notifications/delivery_store.cpp notifications/notification_rows.cpp
    notifications/outbox.cpp notifications/review_store.cpp notifications/routing.cpp notifications/storms.cpp notifications/subscriber_store.cpp
  APART row_check.cpp accounts/session_store.cpp
  PUBLIC storage_database proto_model)
