#include "proto/model/command.hpp"

#include <algorithm>

#include "proto/fields/one_of.hpp"

namespace statushive {
namespace {

constexpr row record_transition_rows[] = {
    {1, at<&record_transition::monitor>},
    {2, at<&record_transition::shard>},
    {3, at<&record_transition::epoch>},
    {4, at<&record_transition::from_version>},
    {5, at<&record_transition::to>},
    {6, at<&record_transition::at>},
    {7, at<&record_transition::slot>},
    {8, at<&record_transition::reason>},
    {9, at<&record_transition::evidence>},
    {10, at<&record_transition::confirmed_by>, {}, {.since_level = 2}},
};

/// The level with which clusters of several nodes came.
constexpr uint32_t several_nodes = 2;
constexpr uint32_t notifications = 5;
constexpr uint32_t merging = 6;
constexpr uint32_t second_factors = 8;

size_t monitors_of_incident(const command_body& body) {
  if (const auto* made = std::get_if<create_incident>(&body)) return made->spec.monitors.size();
  const auto* change = std::get_if<update_incident>(&body);
  return change != nullptr && change->patch.monitors ? change->patch.monitors->size() : 0;
}

/// Numbers are stored; never change one. Those that are missing here are owned_numbers.
constexpr auto own_bodies = std::to_array({
    alternative_of<command_body, bootstrap_cluster>(16, "bootstrap_cluster"),
    alternative_of<command_body, announce_member>(17, "announce_member"),
    alternative_of<command_body, change_settings>(18, "change_settings"),
    alternative_of<command_body, open_session>(19, "open_session"),
    alternative_of<command_body, refresh_session>(20, "refresh_session"),
    alternative_of<command_body, create_monitor>(21, "create_monitor"),
    alternative_of<command_body, update_monitor>(22, "update_monitor"),
    alternative_of<command_body, delete_monitor>(23, "delete_monitor"),
    alternative_of<command_body, record_transition>(24, "record_transition"),
    alternative_of<command_body, end_sessions>(25, "end_sessions"),
    alternative_of<command_body, create_user>(26, "create_user"),
    alternative_of<command_body, update_user>(27, "update_user"),
    alternative_of<command_body, delete_user>(28, "delete_user"),
    alternative_of<command_body, change_password>(29, "change_password"),
    alternative_of<command_body, create_api_key>(30, "create_api_key"),
    alternative_of<command_body, delete_api_key>(31, "delete_api_key"),
    alternative_of<command_body, update_settings>(32, "update_settings"),
    alternative_of<command_body, sweep_account>(33, "sweep_account"),
    alternative_of<command_body, create_incident>(34, "create_incident"),
    alternative_of<command_body, update_incident>(35, "update_incident"),
    alternative_of<command_body, delete_incident>(36, "delete_incident"),
    alternative_of<command_body, add_incident_update>(37, "add_incident_update"),
    alternative_of<command_body, follow_transition>(38, "follow_transition"),
    alternative_of<command_body, create_status_page>(42, "create_status_page"),
    alternative_of<command_body, update_status_page>(43, "update_status_page"),
    alternative_of<command_body, delete_status_page>(44, "delete_status_page"),
    alternative_of<command_body, install_authority>(45, "install_authority", several_nodes),
    alternative_of<command_body, create_join_token>(46, "create_join_token", several_nodes),
    alternative_of<command_body, admit_member>(47, "admit_member", several_nodes),
    alternative_of<command_body, update_member>(48, "update_member", several_nodes),
    alternative_of<command_body, remove_member>(49, "remove_member", several_nodes),
    alternative_of<command_body, assign_shards>(50, "assign_shards", several_nodes),
    alternative_of<command_body, raise_feature_level>(51, "raise_feature_level", several_nodes),
    alternative_of<command_body, test_channel>(58, "test_channel", notifications),
    alternative_of<command_body, retry_notification>(59, "retry_notification", notifications),
    alternative_of<command_body, claim_notifications>(60, "claim_notifications", notifications),
    alternative_of<command_body, record_deliveries>(61, "record_deliveries", notifications),
    alternative_of<command_body, review_alerts>(62, "review_alerts", notifications),
    alternative_of<command_body, acknowledge_alert>(63, "acknowledge_alert", notifications),
    alternative_of<command_body, report_trouble>(64, "report_trouble", notifications),
    alternative_of<command_body, change_subscription>(65, "change_subscription", notifications),
    alternative_of<command_body, merge_incidents>(66, "merge_incidents", merging),
    alternative_of<command_body, record_push>(67, "record_push", all_checks_level),
    alternative_of<command_body, set_second_factor>(68, "set_second_factor", second_factors),
    alternative_of<command_body, record_late_outage>(73, "record_late_outage",
                                                     reliable_alerts_level),
});

constexpr auto bodies = in_order(owned_specs::extend(own_bodies, []<class Spec>() {
  const auto& names = command_names_of<Spec>;
  const auto& stored = Spec::kind.stored;
  return std::array{alternative_of<command_body, create_owned<Spec>>(
                        stored.command, names[0].view(), stored.since_level),
                    alternative_of<command_body, update_owned<Spec>>(
                        stored.command + 1, names[1].view(), stored.since_level),
                    alternative_of<command_body, delete_owned<Spec>>(
                        stored.command + 2, names[2].view(), stored.since_level)};
}));

/// A value that is younger than its row.
bool has_later_choice(const command_body& body) {
  if (const auto* made = std::get_if<create_monitor>(&body))
    return made->spec.type > monitor_type::tcp || made->spec.method > http_method::post;
  const auto* change = std::get_if<update_monitor>(&body);
  const auto* method = change != nullptr ? change->patch.find(&monitor_spec::method) : nullptr;
  return method != nullptr && *method > http_method::post;
}

}  // namespace

const record& principal::rows() {
  return record::numbered<"principal", &principal::user, &principal::account, &principal::node,
                          &principal::key>();
}
const record& open_session::rows() {
  return record::numbered<"open session", &open_session::session, &open_session::proof>();
}
const record& refresh_session::rows() {
  return record::numbered<"refresh session", &refresh_session::session,
                          &refresh_session::token_hash, &refresh_session::new_token_hash,
                          &refresh_session::expires_at>();
}
const record& end_sessions::rows() {
  return record::numbered<"end sessions", &end_sessions::user, &end_sessions::only>();
}
const record& create_user::rows() {
  return record::numbered<"create user", &create_user::user, &create_user::new_account>();
}
const record& update_user::rows() {
  return record::numbered<"update user", &update_user::id, &update_user::patch>();
}
const record& delete_user::rows() {
  return record::numbered<"delete user", &delete_user::id>();
}
const record& change_password::rows() {
  return record::numbered<"change password", &change_password::user,
                          &change_password::password_hash, &change_password::kept_session>();
}
const record& set_second_factor::rows() {
  return record::numbered<"set second factor", &set_second_factor::user, &set_second_factor::factor,
                          &set_second_factor::kept_session>();
}
const record& create_api_key::rows() {
  return record::numbered<"create api key", &create_api_key::key>();
}
const record& delete_api_key::rows() {
  return record::numbered<"delete api key", &delete_api_key::id>();
}
const record& update_settings::rows() {
  return record::numbered<"update settings", &update_settings::patch>();
}
const record& sweep_account::rows() {
  return record::numbered<"sweep account", &sweep_account::account>();
}
const record& record_transition::rows() {
  return record::of<record_transition, record_transition_rows, "record transition">();
}
const record& record_late_outage::rows() {
  return record::numbered<"record late outage", &record_late_outage::monitor,
                          &record_late_outage::epoch, &record_late_outage::first,
                          &record_late_outage::last_slot, &record_late_outage::ended_at,
                          &record_late_outage::failed_checks, &record_late_outage::incident,
                          &record_late_outage::update>();
}
const record& create_incident::rows() {
  return record::numbered<"create incident", &create_incident::id, &create_incident::account,
                          &create_incident::spec, &create_incident::status,
                          &create_incident::update, &create_incident::message>();
}
const record& update_incident::rows() {
  return record::numbered<"update incident", &update_incident::id, &update_incident::patch>();
}
const record& merge_incidents::rows() {
  return record::numbered<"merge incidents", &merge_incidents::id, &merge_incidents::others>();
}
const record& add_incident_update::rows() {
  return record::numbered<"add incident update", &add_incident_update::id,
                          &add_incident_update::incident, &add_incident_update::status,
                          &add_incident_update::message>();
}
const record& follow_transition::rows() {
  return record::numbered<"follow transition", &follow_transition::monitor,
                          &follow_transition::version, &follow_transition::incident,
                          &follow_transition::update>();
}

std::span<const alternative> command_body::alternatives() {
  return bodies;
}

command_body::command_body(const command_body&) = default;
command_body::command_body(command_body&&) noexcept = default;
command_body& command_body::operator=(const command_body&) = default;
command_body& command_body::operator=(command_body&&) noexcept = default;
command_body::~command_body() = default;

bool operator==(const command_body& one, const command_body& other) {
  return static_cast<const command_variant&>(one) == static_cast<const command_variant&>(other);
}

std::string_view name_of(const command_body& body) {
  return bodies[body.index()].name;
}

uint32_t required_feature_level(const command_body& body) {
  const auto& there = bodies[body.index()];
  return std::max({there.since_level, detail::level_needed(there.rows(), there.in(&body)),
                   monitors_of_incident(body) > incident_monitors_of_older_max ? merging : 1,
                   has_later_choice(body) ? all_checks_level : 1});
}

}  // namespace statushive
