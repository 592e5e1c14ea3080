statushive_tests(
  unit/cluster/ctl
  SUITES ctl_api_client ctl_audit ctl_backup ctl_cluster ctl_command_line ctl_completion ctl_duration ctl_event
         ctl_exit_code ctl_help ctl_http_client ctl_incident ctl_key ctl_monitor ctl_password_prompt ctl_resource_names
         ctl_restart ctl_settings ctl_status_page ctl_storage ctl_table ctl_token_store ctl_user ctl_released
  SOURCES ctl_promises.cpp
  LINK tests_support_released tests_support_servers cluster_ctl cluster_identity archive_fixture)
