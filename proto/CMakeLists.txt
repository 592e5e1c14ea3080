add_subdirectory(v1)

statushive_library(
  proto/vocabulary
  HEADERS
    concatenated.hpp enum_names.hpp error.hpp event_position.hpp figures.hpp histogram.hpp ids.hpp manual_page.hpp network.hpp open_files.hpp overloaded.hpp proxy.hpp random.hpp result.hpp
    text.hpp time.hpp worker.hpp
  SOURCES
    error.cpp event_position.cpp figures.cpp histogram.cpp ids.cpp manual_page.cpp network.cpp open_files.cpp proxy.cpp random.cpp text.cpp time.cpp url.cpp worker.cpp
  APART url.cpp
  PRIVATE Boost::url PkgConfig::libidn2)
if(STATUSHIVE_TEST_CLOCK)
  target_compile_definitions(proto_vocabulary PRIVATE STATUSHIVE_TEST_CLOCK)
endif()

statushive_library(
  proto/fields
  HEADERS
    answer_field.hpp changes.hpp field.hpp json_value.hpp json_writer.hpp meant.hpp member_type.hpp member_type_of.hpp
    one_of.hpp optional_values.hpp record.hpp record_json.hpp resource.hpp
  SOURCES field.cpp json_value.cpp json_writer.cpp meant.cpp parse_json.cpp record.cpp record_json.cpp
  PUBLIC proto_vocabulary
  PRIVATE protobuf::libprotobuf Boost::json)

statushive_library(
  proto/model
  HEADERS
    checks/accepted_statuses.hpp checks/check_choices.hpp checks/check_details.hpp checks/check_types.hpp checks/push.hpp checks/reasons.hpp checks/server_certificate.hpp
    notifications/alert.hpp notifications/channel.hpp notifications/notification.hpp notifications/notification_command.hpp notifications/notification_rule.hpp
    account.hpp api_key.hpp automatic_incident.hpp cluster_command.hpp command.hpp event.hpp heartbeat.hpp idempotency.hpp
    incident.hpp incident_severity.hpp incident_template.hpp member.hpp monitor.hpp node_config.hpp owned_resource.hpp owned_specs.hpp plan.hpp
    provider_options.hpp settings.hpp shard.hpp status_page.hpp transition.hpp user.hpp
  SOURCES
    checks/accepted_statuses.cpp checks/check_details.cpp checks/check_types.cpp checks/push.cpp checks/reasons.cpp
    notifications/alert.cpp notifications/channel.cpp notifications/notification.cpp notifications/notification_command.cpp notifications/notification_rule.cpp
    account.cpp api_key.cpp automatic_incident.cpp cluster_command.cpp command.cpp command_codec.cpp event.cpp
    heartbeat.cpp idempotency.cpp incident.cpp incident_template.cpp member.cpp monitor.cpp node_config.cpp plan.cpp settings.cpp
    shard.cpp status_page.cpp transition.cpp user.cpp
  APART event.cpp incident_template.cpp notifications/channel.cpp notifications/notification_rule.cpp status_page.cpp
  PUBLIC proto_fields proto_vocabulary
  PRIVATE PkgConfig::xxhash)
