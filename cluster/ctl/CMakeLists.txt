statushive_library(
  cluster/ctl
  HEADERS
    api_client.hpp byte_size.hpp command_line.hpp console.hpp duration.hpp exit_code.hpp new_file.hpp
    table.hpp token_store.hpp
  SOURCES
    api_client.cpp arguments.cpp nouns/audit.cpp nouns/backup.cpp byte_size.cpp nouns/cluster.cpp command_line.cpp completion.cpp
    console.cpp nouns/cut_off.cpp nouns/doctor.cpp duration.cpp nouns/event.cpp nouns/event_lines.cpp nouns/field_options.cpp exit_code.cpp help.cpp nouns/incident.cpp nouns/incident_options.cpp
    json_answer.cpp manual.cpp nouns/health.cpp nouns/key.cpp nouns/login.cpp nouns/member.cpp
    nouns/fleet.cpp nouns/monitor.cpp nouns/monitor_history.cpp nouns/notification.cpp nouns/owned.cpp new_file.cpp password_prompt.cpp percent_encoding.cpp question.cpp nouns/resource_names.cpp resource_verbs.cpp
    nouns/settings.cpp nouns/shard.cpp nouns/status_page.cpp nouns/storage.cpp table.cpp token_store.cpp nouns/user.cpp
  PUBLIC cluster_fetch proto_model
  PRIVATE cluster_restore storage_backup storage_doctor Boost::json CLI11::CLI11)
target_compile_definitions(cluster_ctl PRIVATE STATUSHIVE_VERSION="${PROJECT_VERSION}")

add_executable(statushivectl main.cpp)
target_link_libraries(statushivectl PRIVATE cluster_ctl statushive_warnings)
