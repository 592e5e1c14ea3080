#include "samples.hpp"

namespace statushive::tests {
namespace {

timestamp moment(int64_t offset) {
  return from_ms(1'700'000'000'000 + offset);
}

}  // namespace

account sample_account() {
  return {sample_id<account_id>(0x10),
          plan::pro_plus,
          moment(1),
          moment(17),
          {{plan::free, moment(18)}, {plan::pro_plus, moment(19)}}};
}

user sample_user() {
  return {sample_id<user_id>(0x20),
          sample_id<account_id>(0x10),
          "someone@example.com",
          role::editor,
          "$argon2id$v=19$hash",
          moment(2),
          moment(3),
          101};
}

profile sample_profile() {
  return {sample_user(), plan::pro};
}

user_patch sample_user_patch() {
  return {"other@example.com", role::viewer, "$argon2id$v=19$other", plan::unlimited};
}

api_key sample_api_key() {
  return {sample_id<api_key_id>(0x70),
          sample_id<user_id>(0x20),
          sample_id<account_id>(0x10),
          "d\xc3\xa9ploiement",
          {scope::read, scope::write, scope::admin},
          std::string(32, '\xc5'),
          moment(20),
          moment(21),
          102};
}

session sample_session() {
  return {sample_id<session_id>(0x30), sample_id<user_id>(0x20), std::string(32, '\xa5'), moment(4),
          moment(5)};
}

shard sample_shard() {
  const node_id first(0x0102030405060708);
  const node_id second(0x1112131415161718);
  return {shard_number(63), first, epoch(7), {first, second}, {first}};
}

member sample_member() {
  return {node_id(0x0102030405060708), "node-a", "10.0.0.1:7400", "zone-1", "0.1.0", 42};
}

member sample_new_member() {
  auto value = sample_member();
  value.feature_level = 2;
  value.role = member_role::learner;
  value.is_draining = true;
  return value;
}

shard sample_assigned_shard() {
  auto value = sample_shard();
  value.revision = 110;
  return value;
}

join_token sample_join_token() {
  return {sample_id<join_token_id>(0xc0), std::string(32, '\xd5'), moment(33)};
}

cluster_authority sample_authority() {
  return {std::string("\x30\x82\x01\x00", 4), "sealed key"};
}

settings sample_settings() {
  return {{*cidr::parse("10.0.0.0/8"), *cidr::parse("fd00::/8")},
          plan::pro,
          true,
          128,
          3,
          timing_profile::lan,
          {"https://app.example.com", "*"},
          "anon_key-0123456789",
          103};
}

settings_patch sample_settings_patch() {
  const auto wanted = sample_settings();
  return {wanted.allow_targets,
          wanted.default_plan,
          wanted.require_apikey,
          wanted.cors_origins,
          wanted.anon_key,
          {},
          {}};
}

heartbeat sample_heartbeat() {
  return {monitor_number(9),
          moment(6),
          std::chrono::milliseconds(17),
          2,
          check_result::down,
          failure_reason::http_status,
          std::chrono::milliseconds(123),
          uint16_t{503},
          node_id(0x0102030405060708),
          "Status 503, expected 200"};
}

monitor sample_monitor() {
  monitor_spec spec;
  spec.name = "caf\xc3\xa9";
  spec.url = "https://example.com/path?query";
  spec.method = http_method::post;
  spec.interval = std::chrono::seconds(30);
  spec.timeout = std::chrono::milliseconds(2500);
  spec.expected_status = 204;
  spec.retries = 3;
  spec.retry_interval = std::chrono::seconds(5);
  spec.opens_incidents = false;
  spec.incident_severity = incident_severity::critical;
  return {sample_id<monitor_id>(0x40),
          sample_id<account_id>(0x10),
          monitor_number(9),
          spec,
          {monitor_state::down, 12, moment(7), failure_reason::tls_expired},
          moment(8),
          moment(9),
          104,
          std::chrono::seconds(15),
          true};
}

monitor_patch sample_patch() {
  using spec = monitor_spec;
  const auto from = sample_monitor().spec;
  monitor_patch patch;
  patch[&spec::name] = from.name;
  patch[&spec::url] = from.url;
  patch[&spec::method] = from.method;
  patch[&spec::interval] = from.interval;
  patch[&spec::timeout] = from.timeout;
  patch[&spec::expected_status] = from.expected_status;
  patch[&spec::active] = false;
  patch[&spec::retries] = from.retries;
  patch[&spec::retry_interval] = from.retry_interval;
  patch[&spec::opens_incidents] = from.opens_incidents;
  patch[&spec::incident_severity] = from.incident_severity;
  return patch;
}

monitor sample_confirmed_monitor() {
  auto value = sample_monitor();
  value.spec.confirmations = 3;
  return value;
}

transition_record sample_confirmed_transition() {
  auto value = sample_transition_record();
  value.confirmed_by = {node_id(0x1112131415161718), node_id(0x2122232425262728)};
  return value;
}

transition_record sample_transition_record() {
  return {12,         monitor_state::up,           monitor_state::down,  moment(12),
          moment(13), failure_reason::http_status, {sample_heartbeat()}, {}};
}

incident sample_incident() {
  incident_spec spec{"Caisse lente",
                     incident_severity::critical,
                     sample_id<status_page_id>(0xa0),
                     {sample_id<monitor_id>(0x40), sample_id<monitor_id>(0x48)},
                     "What we learned"};
  return {sample_id<incident_id>(0x80),
          sample_id<account_id>(0x10),
          spec,
          incident_status::resolved,
          incident_source::monitor,
          acknowledgement{sample_id<user_id>(0x20), moment(23)},
          moment(24),
          moment(25),
          moment(26),
          moment(27),
          2,
          107};
}

incident_patch sample_incident_patch() {
  const auto spec = sample_incident().spec;
  return {spec.title,      spec.severity, incident_status::monitoring, spec.page, spec.monitors,
          spec.postmortem, false};
}

incident_update sample_incident_update() {
  return {sample_id<incident_update_id>(0x90),
          sample_id<incident_id>(0x80),
          incident_status::identified,
          "It is the\ndatabase",
          moment(28),
          sample_id<user_id>(0x20)};
}

incident_template sample_incident_template() {
  return {sample_id<incident_template_id>(0xb0),
          sample_id<account_id>(0x10),
          {"Database", "Payments are slow", incident_severity::major, incident_status::identified,
           "We know the cause"},
          moment(29),
          moment(30),
          108};
}

status_page sample_status_page() {
  status_page_spec spec;
  spec.name = "caf\xc3\xa9";
  spec.slug = "cafe-status";
  spec.theme = page_theme::dark;
  spec.is_public = false;
  spec.monitors = {{sample_id<monitor_id>(0x40), "Shop", "Where people pay", "europe"},
                   {sample_id<monitor_id>(0x48), "API", "For programs", "web"}};
  spec.groups = {{"europe", "Europe", "All of it", ""}, {"web", "Web", "Sites", "europe"}};
  spec.description = "How we are";
  spec.logo = page_logo{"image/png", std::string("\x89PNG\0", 5)};
  spec.accent_color = "#0a7cff";
  spec.time_zone = "Europe/Paris";
  spec.language = page_language::french;
  spec.domains = {"status.example.com"};
  spec.password_hash = "$argon2id$v=19$page";
  spec.shows_response_times = false;
  spec.is_indexed = false;
  return {sample_id<status_page_id>(0xa0),
          sample_id<account_id>(0x10),
          spec,
          moment(31),
          moment(32),
          109};
}

status_page_patch sample_status_page_patch() {
  using spec = status_page_spec;
  const auto from = sample_status_page().spec;
  status_page_patch patch;
  patch[&spec::name] = from.name;
  patch[&spec::slug] = from.slug;
  patch[&spec::theme] = from.theme;
  patch[&spec::is_public] = from.is_public;
  patch[&spec::monitors] = from.monitors;
  patch[&spec::groups] = from.groups;
  patch[&spec::description] = from.description;
  patch[&spec::logo] = from.logo;
  patch[&spec::accent_color] = from.accent_color;
  patch[&spec::time_zone] = from.time_zone;
  patch[&spec::language] = from.language;
  patch[&spec::domains] = from.domains;
  patch[&spec::password_hash] = from.password_hash;
  patch[&spec::shows_response_times] = from.shows_response_times;
  patch[&spec::is_indexed] = from.is_indexed;
  return patch;
}

incident_template_patch sample_template_patch() {
  using spec = incident_template_spec;
  incident_template_patch patch;
  patch[&spec::name] = "Other";
  patch[&spec::title] = "Other title";
  patch[&spec::severity] = incident_severity::critical;
  patch[&spec::status] = incident_status::monitoring;
  patch[&spec::message] = "Other words";
  return patch;
}

audit_record sample_audit_record() {
  return {moment(10),
          {sample_id<user_id>(0x20), sample_id<account_id>(0x10), {}, sample_id<api_key_id>(0x70)},
          "192.0.2.7",
          "update_monitor",
          sample_id<account_id>(0x10),
          "monitor",
          sample_id<monitor_id>(0x40).str(),
          "before",
          "after"};
}

idempotency_record sample_idempotency_record() {
  return {"POST /api/monitors", std::string(32, '\xb7'), std::string(16, '\xd1'), moment(22)};
}

namespace {

std::vector<command> commands_of(const std::vector<command_body>& bodies) {
  std::vector<command> commands;
  for (const auto& body : bodies) {
    principal actor{
        sample_id<user_id>(0x20), sample_id<account_id>(0x10), {}, sample_id<api_key_id>(0x70)};
    if (commands.size() % 2 == 0) actor = {{}, {}, sample_member().id, {}};
    commands.push_back({sample_id<request_id>(0x60), actor, "192.0.2.7", moment(14),
                        idempotency{"key", "POST /api/users", std::string(32, '\xe3')},
                        std::vector<uint64_t>{105, 106}, body});
  }
  return commands;
}

}  // namespace

std::vector<command> sample_commands() {
  const auto made = sample_monitor();
  const std::vector<command_body> bodies = {
      bootstrap_cluster{sample_id<cluster_id>(0x50), sample_settings(), sample_member(),
                        sample_account(), sample_user(), "sealed"},
      announce_member{sample_member()},
      change_settings{sample_settings()},
      open_session{sample_session()},
      refresh_session{sample_id<session_id>(0x30), std::string(32, '\x01'), std::string(32, '\xfe'),
                      moment(11)},
      create_monitor{made.id, made.account, made.spec},
      update_monitor{made.id, sample_patch()},
      delete_monitor{made.id},
      record_transition{made.id,
                        shard_number(5),
                        epoch(7),
                        11,
                        monitor_state::down,
                        moment(12),
                        moment(13),
                        failure_reason::http_status,
                        {sample_heartbeat()},
                        {}},
      end_sessions{sample_id<user_id>(0x20), sample_id<session_id>(0x30)},
      create_user{sample_user(), sample_account()},
      update_user{sample_id<user_id>(0x20), sample_user_patch()},
      delete_user{sample_id<user_id>(0x20)},
      change_password{sample_id<user_id>(0x20), "$argon2id$v=19$new", sample_id<session_id>(0x30)},
      create_api_key{sample_api_key()},
      delete_api_key{sample_id<api_key_id>(0x70)},
      update_settings{sample_settings_patch()},
      sweep_account{sample_id<account_id>(0x10)},
      create_incident{sample_incident().id, sample_incident().account, sample_incident().spec,
                      incident_status::monitoring, sample_incident_update().id, "First words"},
      update_incident{sample_incident().id, sample_incident_patch()},
      delete_incident{sample_incident().id},
      add_incident_update{sample_incident_update().id, sample_incident().id,
                          incident_status::identified, "More words"},
      follow_transition{made.id, 12, sample_incident().id, sample_incident_update().id},
      create_incident_template{sample_incident_template().id, sample_incident_template().account,
                               sample_incident_template().spec},
      update_incident_template{sample_incident_template().id, sample_template_patch()},
      delete_incident_template{sample_incident_template().id},
      create_status_page{sample_status_page().id, sample_status_page().account,
                         sample_status_page().spec},
      update_status_page{sample_status_page().id, sample_status_page_patch()},
      delete_status_page{sample_status_page().id},
      install_authority{sample_authority()},
      create_join_token{sample_join_token()},
      admit_member{sample_new_member(), sample_join_token().id, std::string(32, '\xd5')},
      update_member{sample_member().id, {member_role::leaving, true}},
      remove_member{sample_member().id},
      assign_shards{{{shard_number(5),
                      111,
                      node_id(0x1112131415161718),
                      {node_id(0x1112131415161718), node_id(0x0102030405060708)},
                      {node_id(0x1112131415161718)}}}},
      raise_feature_level{2},
  };
  return commands_of(bodies);
}

notification sample_notification() {
  const auto id = sample_id<notification_id>(0xd0);
  const alert_facts facts{sample_id<subject_id>(0xd1),
                          alert_topic::monitor,
                          "Shop",
                          "https://example.com/",
                          incident_severity::critical,
                          failure_reason::http_status,
                          "HTTP 503",
                          moment(1),
                          moment(2),
                          3,
                          incident_status::identified,
                          "Ana",
                          {},
                          {},
                          false};
  const channel_spec to{"Ops",
                        "ntfy",
                        {R"({"a":1})"},
                        {"topic"},
                        false,
                        true,
                        page_language::french,
                        "Europe/Paris",
                        sample_id<status_page_id>(0xd2),
                        "gone",
                        "\xff",
                        {3, true, std::chrono::seconds(120), true},
                        "https://status.example"};
  return {
      id,
      sample_account().id,
      sample_id<channel_id>(0xd3),
      id,
      notification_kind::summary,
      facts,
      storm_summary{1, 2, 3, 4, {{notification_kind::up, facts}}},
      sample_id<subscriber_id>(0xd4),
      to,
      moment(3),
      notification_state::failed,
      moment(4),
      moment(5),
      node_id(9),
      moment(6),
      true,
      true,
      5,
      7,
      {{moment(7), node_id(9), delivery_outcome::gone, 404, "no", std::chrono::milliseconds(12)}},
      {R"({"ts":1})"}};
}

alert sample_alert() {
  const auto one = sample_notification();
  return {one.account,
          one.facts,
          alert_level::wrong,
          2,
          {sample_monitor().id},
          {"shop"},
          {moment(1)},
          moment(2),
          moment(3),
          {{one.channel, one.thread, one.id, true, true, 2, 3, moment(4), moment(5)}},
          moment(6)};
}

std::vector<command> sample_commands_of_notifications() {
  using std::chrono::seconds;
  const auto one = sample_notification();
  const auto id = sample_id<strong_id<notification_rule_spec>>(0xd5);
  const notification_rule_spec rule{
      "Night",        {sample_monitor().id}, {"shop"}, {incident_severity::major},    {one.channel},
      seconds(1),     seconds(60),           0,        {{seconds(2), {one.channel}}}, "22-7",
      "America/Lima", {{moment(1), -300}}};
  auto patch = changes<channel_spec>::to(*one.trial);
  patch.forget(&channel_spec::warnings);
  auto rule_patch = changes<notification_rule_spec>::to(rule);
  rule_patch.forget(&notification_rule_spec::is_fallback);
  return commands_of({create_channel{one.channel, one.account, *one.trial},
                      update_channel{one.channel, patch},
                      delete_channel{one.channel}, create_notification_rule{id, one.account, rule},
                      update_notification_rule{id, rule_patch},
                      delete_notification_rule{id}, test_channel{one.channel, *one.trial},
                      retry_notification{one.id}, claim_notifications{one.channel, {one.id}},
                      record_deliveries{{{one.id, one.attempts.front(), moment(8), 1, one.kept}}},
                      review_alerts{}, acknowledge_alert{one.id},
                      report_trouble{one.account, one.facts, true, 2, rule.monitors},
                      change_subscription{one.trial->page, one.subscriber, subscription_step::ask,
                                          "a@example.com"}});
}

command sample_push() {
  return commands_of({record_push{sample_id<monitor_id>(0xe3),
                                  {push_kind::failure, "exit code 3", std::chrono::seconds(2)}}})
      .front();
}

command sample_second_factor() {
  return commands_of(
             {set_second_factor{sample_id<user_id>(0x20), second_factor{"sealed", 7, {"a", "b"}},
                                sample_id<session_id>(0x30)}})
      .front();
}

command sample_late_outage() {
  heartbeat first;
  first.monitor = monitor_number(7);
  first.slot = moment(1);
  first.result = check_result::down;
  first.reason = failure_reason::http_status;
  first.status_code = 503;
  first.node = node_id(9);
  return commands_of({record_late_outage{sample_id<monitor_id>(0xe3), epoch(3), first, moment(2),
                                         moment(3), 2, sample_id<incident_id>(0xe1),
                                         sample_id<incident_update_id>(0xe4)}})
      .front();
}

command sample_merge() {
  return commands_of(
             {merge_incidents{sample_id<incident_id>(0xe1), {sample_id<incident_id>(0xe2)}}})
      .front();
}

std::vector<command> sample_commands_of_several_nodes() {
  const auto made = sample_confirmed_monitor();
  auto founding = std::get<bootstrap_cluster>(sample_commands().front().body);
  founding.first_member.feature_level = 2;
  auto patch = sample_patch();
  patch[&monitor_spec::confirmations] = 0;
  settings_patch rules;
  rules.replication_factor = 3;
  rules.timing = timing_profile::lan;
  record_transition confirmed{made.id,
                              shard_number(5),
                              epoch(7),
                              11,
                              monitor_state::down,
                              moment(12),
                              moment(13),
                              failure_reason::http_status,
                              {sample_heartbeat()},
                              sample_confirmed_transition().confirmed_by};
  return commands_of({founding, announce_member{sample_new_member()},
                      create_monitor{made.id, made.account, made.spec},
                      update_monitor{made.id, patch}, confirmed, update_settings{rules}});
}

std::vector<event> sample_events() {
  const auto made = sample_monitor();
  const std::vector<event_body> bodies = {
      monitor_created{made},
      monitor_updated{made},
      monitor_deleted{made.id, made.number},
      monitor_transitioned{made.id, made.number, shard_number(5), monitor_state::up, made.standing,
                           moment(15)},
      settings_changed{sample_settings()},
      member_changed{sample_member()},
      shard_assigned{sample_shard()},
      incident_created{sample_incident(), sample_incident_update()},
      incident_updated{sample_incident(), sample_incident_update()},
      incident_deleted{sample_incident().id},
      status_page_created{sample_status_page()},
      status_page_updated{sample_status_page()},
      status_page_deleted{sample_status_page().id, "cafe-status"},
      member_removed{sample_member().id, "node-a"},
  };
  std::vector<event> events;
  for (const auto& body : bodies)
    events.push_back({made.account, moment(16), body});
  return events;
}

command_result sample_refusal() {
  return error(errc::permission_denied, "plan_limit", "The plan allows 10 monitors")
      .hinting("Delete one")
      .at("name")
      .limited_by({"monitors", 10, 11})
      .retrying_after(std::chrono::seconds(12));
}

}  // namespace statushive::tests
