#include <map>

#include <boost/test/unit_test.hpp>

#include "api_fixture.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(cluster_api_test)

namespace {

using enum http::method;

BOOST_FIXTURE_TEST_SUITE(cluster_api, api_fixture)

BOOST_AUTO_TEST_CASE(the_process_is_healthy_while_it_answers) {
  const auto answer = call(get, "/healthz", {.token = ""});
  BOOST_TEST(answer.status == 200);
  BOOST_TEST(answer.body == R"({"status":"ok"})");
}

BOOST_AUTO_TEST_CASE(a_node_is_ready_when_it_can_serve) {
  cluster.readiness_answer = result<void>();
  BOOST_TEST(call(get, "/readyz", {.token = ""}).body == R"({"status":"ready"})");
  cluster.readiness_answer = error(errc::unavailable, "no_leader", "the cluster has no leader");
  const auto answer = call(get, "/readyz", {.token = ""});
  BOOST_TEST(answer.status == 503);
  BOOST_TEST(member_of(answer, "code") == "no_leader");
  BOOST_TEST(header_of(answer, "Retry-After") == "1");
}

BOOST_AUTO_TEST_CASE(an_administrator_sees_the_cluster) {
  cluster_report report;
  report.cluster = cluster_id::parse("0190a6f0-0000-7000-8000-00000000000c").value();
  report.node_name = "node-a";
  report.leader_name = "node-a";
  report.term = 2;
  report.commit_index = report.applied_index = 9'223'372'036'854'775'807ULL;
  report.members = report.members_up = 1;
  report.shard_count = 64;
  report.feature_level = 1;
  report.version = "0.1.0";
  cluster.status_answer = report;
  const auto answer = as_admin(get, "/api/cluster/status");
  BOOST_TEST(is_golden("cluster_status", answer.body));
  report.leader_name.clear();
  cluster.status_answer = report;
  BOOST_TEST(as_admin(get, "/api/cluster/status").body.find("\"leader\":null") !=
             std::string::npos);
}

member_report sample_leader() {
  member_report leader;
  leader.member = {.id = node_id(0x6f2a91c000000001),
                   .name = "node-a",
                   .address = "10.0.0.1:7400",
                   .zone = "a",
                   .version = "0.1.0",
                   .incarnation = 3};
  leader.state = member_state::up;
  leader.last_seen = std::chrono::milliseconds(0);
  leader.lag = 0;
  leader.role = "leader";
  leader.shards = 43;
  return leader;
}

BOOST_AUTO_TEST_CASE(an_administrator_sees_the_members) {
  member_report lost;
  lost.member = {.id = node_id(0xe40c55aa00000001),
                 .name = "node-c",
                 .address = "",
                 .zone = "",
                 .version = "0.1.0",
                 .incarnation = 1,
                 .role = member_role::leaving,
                 .is_draining = true};
  lost.state = member_state::down;
  lost.role = "follower";
  lost.last_seen = std::chrono::milliseconds(250'000);
  lost.lag = 812;
  member_report stranger;
  stranger.member = {.id = node_id(0x7700aa5500000001),
                     .name = "node-d",
                     .address = "",
                     .zone = "",
                     .version = "0.1.0",
                     .incarnation = 1};
  stranger.role = "learner";
  cluster.members_answer = std::vector<member_report>{sample_leader(), lost, stranger};
  const auto answer = as_admin(get, "/api/cluster/members");
  BOOST_TEST(is_golden("cluster_members", answer.body));
  const auto one = as_admin(get, "/api/cluster/members/6f2a91c0");
  BOOST_TEST(is_golden("cluster_member", one.body));
  for (const auto* unknown : {"6f2a91c1", "6F2A91C1", "node-a", "x"}) {
    const auto missing = as_admin(get, std::string("/api/cluster/members/") + unknown);
    BOOST_TEST(status_and_code(missing) == "404 not_found", unknown);
  }
}

BOOST_AUTO_TEST_CASE(an_administrator_sees_what_is_wrong_and_what_to_do) {
  cluster_health health;
  health.voters = health.voters_up = 3;
  cluster.health_answer = health;
  BOOST_TEST(is_golden("cluster_healthy", as_admin(get, "/api/cluster/health").body));
  health.is_healthy = false;
  health.voters_up = 2;
  health.reasons = {"member node-c unreachable for 4m10s"};
  health.next_step = "look at node-c's log, or `statushivectl member remove e40c55aa`";
  cluster.health_answer = health;
  BOOST_TEST(is_golden("cluster_unhealthy", as_admin(get, "/api/cluster/health").body));
}

BOOST_AUTO_TEST_CASE(operations_reach_the_member_that_the_path_names) {
  cluster.member_answer = sample_leader();
  const std::map<std::string, member_operation> operations = {
      {"promote", member_operation::promote},
      {"demote", member_operation::demote},
      {"drain", member_operation::drain},
      {"resume", member_operation::resume}};
  for (const auto& [name, wanted] : operations) {
    const auto answer = as_admin(post, "/api/cluster/members/6f2a91c0/" + name);
    BOOST_TEST(is_golden("cluster_member", answer.body));
    BOOST_TEST((cluster.operation == wanted), name);
    BOOST_TEST(cluster.member.value() == "6f2a91c0");
    BOOST_TEST((cluster.guard == quorum_guard::keeps));
  }
  const std::string removal = "/api/cluster/members/e40c55aa/remove";
  for (const auto& [body, wanted] :
       std::map<std::string, quorum_guard>{{"", quorum_guard::keeps},
                                           {R"({"force":true})", quorum_guard::forced},
                                           {R"({"force":false})", quorum_guard::keeps}}) {
    BOOST_TEST(as_admin(post, removal, body).status == 200, body);
    BOOST_TEST((cluster.operation == member_operation::remove));
    BOOST_TEST((cluster.guard == wanted), body);
  }
}

BOOST_AUTO_TEST_CASE(refused_operations_say_why) {
  const std::map<std::string, std::string> refusals = {
      {"quorum_at_risk", "remove"}, {"last_voter", "demote"}, {"last_owner", "drain"}};
  for (const auto& [code, verb] : refusals) {
    cluster.member_answer = error(errc::failed_precondition, code, "it cannot be");
    const auto answer = as_admin(post, "/api/cluster/members/e40c55aa/" + verb);
    BOOST_TEST(status_and_code(answer) == "409 " + code);
  }
  BOOST_TEST(logged.empty());
}

BOOST_AUTO_TEST_CASE(a_join_token_is_shown_once_and_lives_as_long_as_was_said) {
  cluster.join_token_answer = shown_join_token{"join_abc", from_ms(1'700'000'000'000)};
  const auto answer = as_admin(post, "/api/cluster/join-tokens", R"({"ttl_seconds":600})");
  BOOST_TEST(answer.status == 200);
  BOOST_TEST(is_golden("join_token", answer.body));
  BOOST_TEST(cluster.life.count() == 600);
  BOOST_TEST(as_admin(post, "/api/cluster/join-tokens").status == 200);
  BOOST_TEST(cluster.life.count() == 3600);
  for (const auto* bad : {"59", "86401", "true", "\"soon\""}) {
    const auto refused =
        as_admin(post, "/api/cluster/join-tokens", std::string(R"({"ttl_seconds":)") + bad + "}");
    BOOST_TEST(status_and_field(refused) == "400 ttl_seconds", bad);
  }
}

BOOST_AUTO_TEST_CASE(the_leadership_goes_to_whom_the_body_names_or_to_anybody) {
  cluster.member_answer = sample_leader();
  BOOST_TEST(as_admin(post, "/api/cluster/transfer-leader", R"({"to":"6f2a91c0"})").status == 200);
  BOOST_TEST(cluster.member.value() == "6f2a91c0");
  BOOST_TEST(as_admin(post, "/api/cluster/transfer-leader").status == 200);
  BOOST_TEST(!cluster.member.has_value());
  BOOST_TEST(status_and_field(as_admin(post, "/api/cluster/transfer-leader", R"({"to":""})")) ==
             "400 to");
}

shard_report sample_shard() {
  const node_id owner(0x6f2a91c000000001);
  const node_id other(0xe40c55aa00000001);
  return {{shard_number(7), owner, epoch(3), {owner, other}, {owner}}, "node-a"};
}

BOOST_AUTO_TEST_CASE(an_administrator_sees_and_moves_shards) {
  cluster.shards_answer = std::vector<shard_report>{sample_shard()};
  BOOST_TEST(is_golden("shard_list", as_admin(get, "/api/cluster/shards").body));
  BOOST_TEST(is_golden("shard", as_admin(get, "/api/cluster/shards/7").body));
  for (const auto* unknown : {"8", "-7", "7x", "99999999", "+7"}) {
    const auto path = std::string("/api/cluster/shards/") + unknown;
    BOOST_TEST(status_and_code(as_admin(get, path)) == "404 not_found", unknown);
  }
  cluster.move_answer = sample_shard();
  const auto moved = as_admin(post, "/api/cluster/shards/7/move", R"({"to":"e40c55aa"})");
  BOOST_TEST(is_golden("shard", moved.body));
  BOOST_TEST(cluster.shard == shard_number(7));
  BOOST_TEST(cluster.member.value() == "e40c55aa");
  BOOST_TEST(status_and_field(as_admin(post, "/api/cluster/shards/7/move", "{}")) == "400 to");
  BOOST_TEST(status_and_code(as_admin(post, "/api/cluster/shards/x/move",
                                      R"({"to":"e40c55aa"})")) == "404 not_found");
}

BOOST_AUTO_TEST_CASE(only_administrators_operate_the_cluster) {
  for (const auto* path : {"/api/cluster/members/6f2a91c0/drain", "/api/cluster/join-tokens",
                           "/api/cluster/transfer-leader"}) {
    BOOST_TEST(status_and_code(post_to(path, "")) == "403 role_too_low", path);
  }
  BOOST_TEST(cluster.calls == 0);
}

BOOST_AUTO_TEST_CASE(a_change_says_how_far_the_node_is_and_a_read_how_old_it_may_be) {
  cluster.applied = 1842;
  cluster.member_answer = sample_leader();
  cluster.members_answer = std::vector<member_report>{sample_leader()};
  const std::string target = "/api/cluster/members";
  const auto change = as_admin(post, target + "/6f2a91c0/drain");
  BOOST_TEST(header_of(change, "X-Index") == "1842");
  BOOST_TEST(header_of(change, "X-Staleness-Ms") == "");
  const auto refused = post_to(target + "/6f2a91c0/drain", "");
  BOOST_TEST(header_of(refused, "X-Index") == "1842");
  BOOST_TEST(header_of(as_admin(get, target), "X-Index") == "");
  BOOST_TEST(header_of(as_admin(get, target), "X-Staleness-Ms") == "", "a leader is never behind");
  cluster.age = std::chrono::milliseconds(120);
  BOOST_TEST(header_of(as_admin(get, target), "X-Staleness-Ms") == "120");
  cluster.age.reset();
  BOOST_TEST(header_of(as_admin(get, target), "X-Staleness-Ms") == "unknown");
  cluster.readiness_answer = result<void>();
  BOOST_TEST(header_of(call(get, "/readyz", {.token = ""}), "X-Staleness-Ms") == "");
}

BOOST_AUTO_TEST_CASE(a_request_waits_until_the_node_has_what_its_client_saw) {
  cluster.applied = 10;
  cluster.members_answer = std::vector<member_report>{sample_leader()};
  uint64_t waited_for = 0;
  result<void> outcome;
  cluster.on_wait = [&](uint64_t index, const reply<void>& answer) {
    waited_for = index;
    answer(outcome);
  };
  const auto with_index = [&](const std::string& index) {
    return call(get, "/api/cluster/members",
                {.token = "admin-token", .headers = {{"X-Index", index}}});
  };
  BOOST_TEST(with_index("10").status == 200);
  BOOST_TEST(waited_for == 0u);
  BOOST_TEST(with_index("11").status == 200);
  BOOST_TEST(waited_for == 11u);
  outcome = error(errc::unavailable, "not_applied_yet", "not yet");
  const auto late = with_index("12");
  BOOST_TEST(status_and_code(late) == "503 not_applied_yet");
  BOOST_TEST(header_of(late, "Retry-After") == "1");
  for (const auto* bad : {"-1", "x", "", "1 2", "99999999999999999999"})
    BOOST_TEST(status_and_code(with_index(bad)) == "400 invalid_header", bad);
}

constexpr char settings_target[] = "/api/cluster/settings";

settings sample_settings() {
  settings current;
  current.allow_targets = {cidr::parse("10.0.0.0/8").value(), cidr::parse("::1").value()};
  current.default_plan = plan::free;
  current.require_apikey = true;
  current.cors_origins = {"https://app.example.com"};
  current.anon_key = "an-anon-key-of-32-characters-000";
  current.revision = 7;
  return current;
}

BOOST_AUTO_TEST_CASE(an_administrator_sees_the_settings_with_their_revision) {
  settings.show_answer = sample_settings();
  const auto answer = as_admin(get, settings_target);
  BOOST_TEST(answer.status == 200);
  BOOST_TEST(is_golden("settings", answer.body));
  BOOST_TEST(header_of(answer, "ETag") == "\"7\"");
}

BOOST_AUTO_TEST_CASE(a_cluster_without_an_anon_key_shows_null) {
  auto old = sample_settings();
  old.anon_key.clear();
  settings.show_answer = old;
  BOOST_TEST(as_admin(get, settings_target).body.find("\"anon_key\":null") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_change_of_settings_has_what_the_body_says_and_nothing_else) {
  settings.update_answer = sample_settings();
  const auto answer = as_admin(put, settings_target, R"({"allow_targets":["10.0.0.0/8","::1"],
      "default_plan":"pro","require_apikey":false,"anon_key":"abcdefghijklmnop",
      "cors_origins":["*"],"replication_factor":3,"timing":"lan"})");
  BOOST_TEST(answer.status == 200);
  BOOST_TEST(is_golden("settings", answer.body));
  BOOST_TEST(header_of(answer, "ETag") == "\"7\"");
  settings_patch wanted;
  wanted.allow_targets = sample_settings().allow_targets;
  wanted.default_plan = plan::pro;
  wanted.require_apikey = false;
  wanted.anon_key = "abcdefghijklmnop";
  wanted.cors_origins = {"*"};
  wanted.replication_factor = 3;
  wanted.timing = timing_profile::lan;
  BOOST_TEST((settings.patch == wanted));
  BOOST_TEST(as_admin(put, settings_target, "{}").status == 200);
  BOOST_TEST((settings.patch == settings_patch()));
  BOOST_TEST(as_admin(put, settings_target, R"({"allow_targets":[],"anon_key":null})").status ==
             200);
  BOOST_TEST(settings.patch.allow_targets.value().empty());
  BOOST_TEST(settings.patch.anon_key.value() == "");
}

BOOST_AUTO_TEST_CASE(a_bad_setting_is_refused_by_name) {
  const std::map<std::string, std::string> cases = {
      {R"("allow_targets":["10.0.0.0/33"])", "allow_targets[0]"},
      {R"("allow_targets":["10.0.0.0/8","10.0.0.1/8"])", "allow_targets[1]"},
      {R"("allow_targets":["localhost"])", "allow_targets[0]"},
      {R"("allow_targets":[""])", "allow_targets[0]"},
      {R"("allow_targets":[7])", "allow_targets[0]"},
      {R"("allow_targets":"10.0.0.0/8")", "allow_targets"},
      {R"("allow_targets":null)", "allow_targets"},
      {R"("default_plan":"gold")", "default_plan"},
      {R"("replication_factor":0)", "replication_factor"},
      {R"("replication_factor":4)", "replication_factor"},
      {R"("timing":"fast")", "timing"},
      {R"("require_apikey":"maybe")", "require_apikey"},
      {R"("anon_key":"abcdefghijklmno")", "anon_key"},
      {R"("anon_key":")" + std::string(129, 'a') + '"', "anon_key"},
      {R"("cors_origins":"*")", "cors_origins"},
      {R"("shard_count":64)", "shard_count"},
      {R"("token_key":"x")", "token_key"}};
  for (const auto& [member, field] : cases) {
    const auto answer = as_admin(put, settings_target, '{' + member + '}');
    BOOST_TEST(status_and_field(answer) == "400 " + field, answer.body);
  }
  BOOST_TEST(settings.calls == 0);
}

BOOST_AUTO_TEST_CASE(a_long_range_is_cut_in_the_message) {
  const auto answer = as_admin(put, settings_target,
                               R"({"allow_targets":[")" + std::string(10'000, 'x') + R"("]})");
  BOOST_TEST(status_and_field(answer) == "400 allow_targets[0]");
  BOOST_TEST(answer.body.size() < 400);
}

BOOST_AUTO_TEST_CASE(settings_change_only_if_they_have_the_wanted_revision) {
  settings.update_answer = error(errc::aborted, "if_match_failed", "it has changed meanwhile");
  const auto answer =
      call(put, settings_target,
           {.token = "admin-token", .body = "{}", .headers = {{"If-Match", "\"6\""}}});
  BOOST_TEST(status_and_code(answer) == "409 if_match_failed");
  BOOST_TEST((settings.who.terms.expected_revisions == std::vector<uint64_t>{6}));
  BOOST_TEST(logged.empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
