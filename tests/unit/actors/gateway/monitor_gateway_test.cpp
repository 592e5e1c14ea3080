#include <boost/test/unit_test.hpp>

#include "actors/gateway/control/control_monitor_gateway.hpp"
#include "gateway_fixture.hpp"
#include "tests/support/eventually.hpp"

BOOST_AUTO_TEST_SUITE(monitor_gateway_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using tests::answers;
using tests::eventually;

struct fixture : tests::gateway_fixture {
  explicit fixture(plan paid_for = plan::unlimited) : gateway_fixture(paid_for) {}

  static monitor_draft draft(const std::string& name, const std::string& url) {
    monitor_draft wanted;
    wanted.spec.name = name;
    wanted.spec.url = url;
    return wanted;
  }
  answers<monitor_overview> create(const monitor_draft& wanted) {
    answers<monitor_overview> answer;
    gateway.create(administrator(), wanted, answer.expect());
    return answer;
  }
  answers<monitor_overview> update(const monitor& subject, const monitor_patch& patch) {
    answers<monitor_overview> answer;
    gateway.update(administrator(), subject.id, patch, answer.expect());
    return answer;
  }

  ~fixture() { stop_services(); }

  control_monitor_gateway gateway{*services, readers};
};

struct free_fixture : fixture {
  free_fixture() : fixture(plan::free) {}
};

struct pro_fixture : fixture {
  pro_fixture() : fixture(plan::pro) {}
};

}  // namespace

BOOST_FIXTURE_TEST_SUITE(monitor_gateway_, fixture)

BOOST_AUTO_TEST_CASE(a_created_monitor_is_in_the_state_and_in_the_answer) {
  auto wanted = draft("Site", "https://example.com/");
  wanted.spec.method = http_method::head;
  const auto answer = create(wanted);
  BOOST_REQUIRE(answer.reason() == "");
  const auto made = answer.at(0).value();
  BOOST_TEST((made.monitor.spec == wanted.spec));
  BOOST_TEST((made.monitor.account == first_account.id));
  BOOST_TEST(!made.latest.has_value());
  const auto stored = find_monitor(control.view(), made.monitor.id).value();
  BOOST_REQUIRE(stored.has_value());
  BOOST_TEST((*stored == made.monitor));
  const auto last = control.proposed().back();
  BOOST_TEST((last.actor == principal{admin.id, first_account.id, {}, {}}));
  BOOST_TEST(last.source_address == "192.0.2.7");
}

BOOST_AUTO_TEST_CASE(a_spec_that_makes_no_sense_costs_no_command) {
  const auto before = control.proposed().size();
  const auto check_field = [&](const monitor_draft& wanted, const std::string& field) {
    const auto answer = create(wanted);
    BOOST_REQUIRE(answer.count() == 1u);
    BOOST_REQUIRE(!answer.at(0).has_value());
    BOOST_TEST((answer.at(0).failure().code() == errc::invalid_argument));
    BOOST_TEST(answer.at(0).failure().field() == field);
  };
  check_field(draft("", "https://example.com/"), "name");
  check_field(draft("Site", "ftp://example.com/"), "url");
  check_field(draft("Site", "http://10.0.0.1/"), "url");
  auto slow = draft("Site", "https://example.com/");
  slow.spec.timeout = 61s;
  check_field(slow, "timeout_ms");
  auto rare = draft("Site", "https://example.com/");
  rare.spec.interval = 86401s;
  rare.has_interval = true;
  check_field(rare, "interval_seconds");
  BOOST_TEST(control.proposed().size() == before);
}

BOOST_AUTO_TEST_CASE(what_the_settings_allow_may_be_watched_from_the_next_question_on) {
  BOOST_TEST(create(draft("Local", "http://127.0.0.1:8000/")).reason() == "");
  BOOST_TEST(create(draft("Other", "http://10.0.0.1/")).reason() == "invalid_field");
  auto settings = current_settings(control.view()).value();
  settings.allow_targets = {cidr::parse("10.0.0.0/8").value()};
  apply(change_settings{settings});
  BOOST_TEST(create(draft("Other", "http://10.0.0.1/")).reason() == "");
  BOOST_TEST(create(draft("Local", "http://127.0.0.1:8000/")).reason() == "invalid_field");
}

BOOST_AUTO_TEST_CASE(a_refused_address_comes_with_the_command_that_opens_it) {
  const auto hint = [&](const std::string& url) {
    return create(draft("Other", url)).at(0).failure().hint();
  };
  const std::string command =
      "an administrator can open it: statushivectl settings set allow_targets 127.0.0.0/8,";
  BOOST_TEST(hint("http://192.168.1.10:8080/") == command + "192.168.1.10");
  BOOST_TEST(hint("https://[fd00::1]/") == command + "fd00::1");
  BOOST_TEST(hint("http://0xa.1/") == command + "10.0.0.1");
  BOOST_TEST(hint("http://169.254.169.254/").find("settings set") == std::string::npos);
  BOOST_TEST(hint("no address") == "");
}

BOOST_FIXTURE_TEST_CASE(the_plan_gives_the_interval_that_is_left_open, free_fixture) {
  const auto made = create(draft("Site", "https://example.com/")).at(0);
  BOOST_REQUIRE(made.has_value());
  BOOST_TEST((made->monitor.spec.interval == 180s));
  auto hasty = draft("Site", "https://example.com/");
  hasty.spec.interval = 179s;
  hasty.has_interval = true;
  const auto refused = create(hasty).at(0);
  BOOST_REQUIRE(!refused.has_value());
  BOOST_TEST(refused.failure().reason() == "plan_limit");
  BOOST_TEST((refused.failure().code() == errc::permission_denied));
  BOOST_TEST((refused.failure().limit() == reached_limit{"interval_seconds", 180, 179}));
}

BOOST_FIXTURE_TEST_CASE(a_monitor_more_than_the_plan_has_is_refused, free_fixture) {
  for (int i = 0; i < 10; ++i) {
    BOOST_TEST(create(draft("Site " + std::to_string(i), "https://example.com/")).reason() == "");
  }
  const auto refused = create(draft("Site 10", "https://example.com/"));
  BOOST_TEST(refused.reason() == "plan_limit");
  BOOST_TEST((refused.at(0).failure().limit() == reached_limit{"monitors", 10, 10}));
}

BOOST_AUTO_TEST_CASE(viewers_read_and_editors_write) {
  const auto subject = make_monitor("Site");
  answers<monitor_overview> overview;
  answers<monitor_details> details;
  answers<void> removed;
  const auto viewer = with_role(role::viewer);
  gateway.create(viewer, draft("Site", "https://example.com/"), overview.expect());
  gateway.update(viewer, subject.id, {}, overview.expect());
  gateway.remove(viewer, subject.id, removed.expect());
  BOOST_TEST(overview.reason(0) == "role_too_low");
  BOOST_TEST(overview.reason(1) == "role_too_low");
  BOOST_TEST(removed.reason(0) == "role_too_low");
  gateway.show(viewer, subject.id, details.expect());
  BOOST_TEST(details.reason() == "");
  const auto editor = with_role(role::editor);
  gateway.create(editor, draft("Site", "https://example.com/"), overview.expect());
  gateway.update(editor, subject.id, {}, overview.expect());
  gateway.remove(editor, subject.id, removed.expect());
  BOOST_TEST(overview.reason(2) == "");
  BOOST_TEST(overview.reason(3) == "");
  BOOST_TEST(removed.reason(1) == "");
}

BOOST_AUTO_TEST_CASE(a_key_that_reads_changes_nothing_and_one_that_writes_does) {
  const auto subject = make_monitor("Site");
  const auto reading = with_reach(scope::read);
  const auto before = control.proposed().size();
  answers<monitor_overview> overview;
  answers<monitor_details> details;
  answers<void> removed;
  gateway.create(reading, draft("Site", "https://example.com/"), overview.expect());
  gateway.update(reading, subject.id, {}, overview.expect());
  gateway.remove(reading, subject.id, removed.expect());
  BOOST_TEST(overview.reason(0) == "scope_missing");
  BOOST_TEST(overview.reason(1) == "scope_missing");
  BOOST_TEST(removed.reason(0) == "scope_missing");
  gateway.show(reading, subject.id, details.expect());
  BOOST_TEST(details.reason() == "");
  BOOST_TEST(control.proposed().size() == before);
  const auto writing = with_reach(scope::write);
  gateway.create(writing, draft("Site", "https://example.com/"), overview.expect());
  BOOST_TEST(overview.reason(2) == "");
  BOOST_TEST((control.proposed().back().actor.key == writing.key));
  gateway.remove(writing, subject.id, removed.expect());
  BOOST_TEST(removed.reason(1) == "");
}

BOOST_AUTO_TEST_CASE(a_creation_that_is_repeated_under_its_key_gives_the_same_monitor) {
  auto who = administrator();
  who.terms.only_once = {"order-7", "POST /api/monitors", R"({"name":"Site"})"};
  answers<monitor_overview> made;
  const auto wanted = draft("Site", "https://example.com/");
  gateway.create(who, wanted, made.expect());
  BOOST_REQUIRE(made.reason(0) == "");
  const auto first = made.at(0).value().monitor;
  check(first, 1);
  gateway.create(who, wanted, made.expect());
  BOOST_REQUIRE(made.reason(1) == "");
  BOOST_TEST((made.at(1).value().monitor == first));
  BOOST_TEST(made.at(1).value().latest.has_value());
  who.terms.only_once->body += ' ';
  gateway.create(who, wanted, made.expect());
  BOOST_TEST(made.reason(2) == "idempotency_key_reused");
  who.terms.only_once->key = "order-8";
  gateway.create(who, wanted, made.expect());
  BOOST_REQUIRE(made.reason(3) == "");
  BOOST_TEST(made.at(3).value().monitor.id != first.id);
}

BOOST_AUTO_TEST_CASE(a_repetition_is_answered_whatever_may_be_made_by_now) {
  auto who = administrator();
  who.terms.only_once = {"order-7", "POST /api/monitors", "{}"};
  auto wanted = draft("Local", "http://127.0.0.1:8000/");
  wanted.spec.interval = 30s;
  wanted.has_interval = true;
  answers<monitor_overview> made;
  gateway.create(who, wanted, made.expect());
  BOOST_REQUIRE(made.reason(0) == "");
  auto settings = current_settings(control.view()).value();
  settings.allow_targets.clear();
  apply(change_settings{settings});
  user_patch smaller;
  smaller.plan = plan::free;
  apply(update_user{admin.id, smaller});
  who.plan = plan::free;
  gateway.create(who, wanted, made.expect());
  BOOST_REQUIRE(made.reason(1) == "");
  BOOST_TEST(made.at(1).value().monitor.id == made.at(0).value().monitor.id);
  BOOST_TEST((made.at(1).value().monitor.spec.interval == 180s));

  wanted.spec.name = "";
  gateway.create(who, wanted, made.expect());
  BOOST_TEST(made.reason(2) == "invalid_field");
  wanted.spec.name = "Local";
  who.terms.only_once->key = "order-8";
  gateway.create(who, wanted, made.expect());
  BOOST_TEST(made.at(3).failure().field() == "url");
  wanted.spec.url = "https://example.com/";
  gateway.create(who, wanted, made.expect());
  BOOST_TEST(made.reason(4) == "plan_limit");
  time.advance(24h);
  who.terms.only_once->key = "order-7";
  wanted.spec.url = "http://127.0.0.1:8000/";
  gateway.create(who, wanted, made.expect());
  BOOST_TEST(made.at(5).failure().field() == "url");
}

BOOST_FIXTURE_TEST_CASE(a_name_can_change_before_a_smaller_plan_has_raised_the_interval,
                        pro_fixture) {
  const auto subject = make_monitor("Site");
  auto moved = administrator();
  moved.plan = plan::free;
  monitor_patch patch;
  patch[&monitor_spec::name] = "Renamed";
  answers<monitor_overview> answer;
  gateway.update(moved, subject.id, patch, answer.expect());
  BOOST_TEST(answer.reason(0) == "");
  patch[&monitor_spec::interval] = subject.spec.interval;
  gateway.update(moved, subject.id, patch, answer.expect());
  BOOST_TEST(answer.reason(1) == "plan_limit");
}

BOOST_AUTO_TEST_CASE(a_change_that_expects_another_revision_is_not_made) {
  const auto subject = make_monitor("Site");
  BOOST_TEST(subject.revision > 0u);
  auto who = administrator();
  who.terms.expected_revisions = {subject.revision + 1};
  monitor_patch patch;
  patch[&monitor_spec::name] = "Renamed";
  answers<monitor_overview> changed;
  answers<void> removed;
  gateway.update(who, subject.id, patch, changed.expect());
  gateway.remove(who, subject.id, removed.expect());
  BOOST_REQUIRE(changed.reason() == "if_match_failed");
  BOOST_TEST((changed.at(0).failure().code() == errc::aborted));
  BOOST_TEST(removed.reason() == "if_match_failed");
  BOOST_TEST((*find_monitor(control.view(), subject.id).value() == subject));

  who.terms.expected_revisions = {subject.revision + 1, subject.revision};
  gateway.update(who, subject.id, patch, changed.expect());
  BOOST_REQUIRE(changed.reason(1) == "");
  const auto revision = changed.at(1).value().monitor.revision;
  BOOST_TEST(revision > subject.revision);
  gateway.remove(who, subject.id, removed.expect());
  BOOST_TEST(removed.reason(1) == "if_match_failed");
  who.terms.expected_revisions = {revision};
  gateway.remove(who, subject.id, removed.expect());
  BOOST_TEST(removed.reason(2) == "");
}

BOOST_AUTO_TEST_CASE(another_accounts_monitor_is_out_of_reach) {
  const auto subject = make_monitor("Site");
  const auto other = stranger();
  const auto before = control.proposed().size();
  answers<monitor_overview> updated;
  answers<monitor_details> details;
  answers<void> removed;
  answers<monitor_list> list;
  gateway.show(other, subject.id, details.expect());
  gateway.update(other, subject.id, {}, updated.expect());
  gateway.remove(other, subject.id, removed.expect());
  gateway.list(other, {}, list.expect());
  BOOST_TEST(details.reason() == "not_owner");
  BOOST_TEST((details.at(0).failure().code() == errc::permission_denied));
  BOOST_TEST(updated.reason() == "not_owner");
  BOOST_TEST(removed.reason() == "not_owner");
  BOOST_TEST(list.at(0).value().total == 0u);
  BOOST_TEST(control.proposed().size() == before);
}

BOOST_AUTO_TEST_CASE(a_monitor_that_is_not_there_is_not_found) {
  const auto nothing = monitor_id::make(time.now(), random);
  answers<monitor_overview> updated;
  answers<monitor_details> details;
  answers<void> removed;
  gateway.show(administrator(), nothing, details.expect());
  gateway.update(administrator(), nothing, {}, updated.expect());
  gateway.remove(administrator(), nothing, removed.expect());
  BOOST_TEST(details.reason() == "not_found");
  BOOST_TEST(updated.reason() == "not_found");
  BOOST_TEST(removed.reason() == "not_found");
}

BOOST_AUTO_TEST_CASE(a_patch_changes_what_it_names) {
  const auto subject = make_monitor("Site");
  check(subject, 1);
  monitor_patch patch;
  patch[&monitor_spec::name] = "Renamed";
  patch[&monitor_spec::interval] = 30s;
  const auto answer = update(subject, patch);
  BOOST_REQUIRE(answer.reason() == "");
  const auto changed = answer.at(0).value();
  BOOST_TEST((changed.monitor.spec == patch.applied_to(subject.spec)));
  BOOST_TEST(changed.latest.has_value());
  BOOST_TEST((*find_monitor(control.view(), subject.id).value() == changed.monitor));
}

BOOST_AUTO_TEST_CASE(a_patch_may_repeat_the_type_but_not_change_it) {
  const auto subject = make_monitor("Site");
  monitor_patch patch;
  patch[&monitor_spec::type] = monitor_type::http;
  BOOST_TEST(update(subject, patch).reason() == "");
  patch[&monitor_spec::type] = monitor_type::tcp;
  patch[&monitor_spec::url] = "tcp://example.com:22";
  BOOST_TEST(update(subject, patch).at(0).failure().field() == "type");
}

BOOST_AUTO_TEST_CASE(a_patch_is_judged_by_the_spec_that_it_makes) {
  const auto subject = make_monitor("Site");
  monitor_patch patch;
  patch[&monitor_spec::url] = "http://192.168.0.1/";
  BOOST_TEST(update(subject, patch).at(0).failure().field() == "url");
  patch = {};
  patch[&monitor_spec::name] = "";
  BOOST_TEST(update(subject, patch).at(0).failure().field() == "name");
}

BOOST_FIXTURE_TEST_CASE(a_patch_cannot_go_below_the_plans_interval, free_fixture) {
  const auto subject = make_monitor("Site");
  monitor_patch patch;
  patch[&monitor_spec::interval] = 60s;
  BOOST_TEST(update(subject, patch).reason() == "plan_limit");
  patch[&monitor_spec::interval] = 180s;
  BOOST_TEST(update(subject, patch).reason() == "");
}

BOOST_AUTO_TEST_CASE(a_target_that_is_no_longer_allowed_can_still_be_renamed) {
  const auto subject = make_monitor("Local", "http://127.0.0.1:8000/");
  auto settings = current_settings(control.view()).value();
  settings.allow_targets.clear();
  apply(change_settings{settings});
  monitor_patch patch;
  patch[&monitor_spec::name] = "Renamed";
  BOOST_TEST(update(subject, patch).reason() == "");
  patch[&monitor_spec::url] = "http://127.0.0.1:8001/";
  BOOST_TEST(update(subject, patch).reason() == "invalid_field");
}

BOOST_AUTO_TEST_CASE(a_removed_monitor_is_gone) {
  const auto subject = make_monitor("Site");
  answers<void> removed;
  gateway.remove(administrator(), subject.id, removed.expect());
  BOOST_TEST(removed.reason() == "");
  BOOST_TEST(!find_monitor(control.view(), subject.id).value().has_value());
}

BOOST_AUTO_TEST_CASE(show_adds_the_latest_heartbeat_and_thirty_days_of_statistics) {
  const auto subject = make_monitor("Site");
  answers<monitor_details> fresh;
  gateway.show(administrator(), subject.id, fresh.expect());
  BOOST_TEST(!fresh.at(0).value().overview.latest.has_value());
  BOOST_TEST(!fresh.at(0).value().statistics.uptime_30d_basis_points.has_value());
  BOOST_TEST(!fresh.at(0).value().statistics.average_response_ms.has_value());

  check(subject, 1, check_result::down);
  time.advance(30 * 24h);
  check(subject, 3);
  check(subject, 1, check_result::no_data);
  answers<monitor_details> shown;
  gateway.show(administrator(), subject.id, shown.expect());
  const auto details = shown.at(0).value();
  BOOST_TEST((details.overview.monitor == subject));
  BOOST_TEST((details.overview.latest->result == check_result::up));
  BOOST_TEST(details.statistics.uptime_30d_basis_points.value() == 7500u);
  BOOST_TEST(details.statistics.average_response_ms.value() == 20u);
  time.advance(1h);
  gateway.show(administrator(), subject.id, shown.expect());
  BOOST_TEST(shown.at(1).value().statistics.uptime_30d_basis_points.value() == 10000u);
  heartbeats.failure = error(errc::unavailable, "storage_failed", "the disk does not answer");
  gateway.show(administrator(), subject.id, shown.expect());
  BOOST_TEST(shown.reason(2) == "storage_failed");
}

BOOST_AUTO_TEST_CASE(a_list_is_a_page_with_the_latest_heartbeats) {
  const auto second = make_monitor("b");
  const auto first = make_monitor("a");
  monitor_patch pause;
  pause[&monitor_spec::active] = false;
  const auto paused = make_monitor("c");
  BOOST_TEST(update(paused, pause).reason() == "");
  check(second, 2);
  answers<monitor_list> list;
  gateway.list(administrator(), {std::nullopt, {}, 2, 0}, list.expect());
  BOOST_REQUIRE(list.reason() == "");
  const auto page = list.at(0).value();
  BOOST_TEST(page.total == 3u);
  BOOST_REQUIRE(page.monitors.size() == 2u);
  BOOST_TEST(page.monitors[0].monitor.id == first.id);
  BOOST_TEST(!page.monitors[0].latest.has_value());
  BOOST_TEST((page.monitors[1].latest->slot == time.now()));
  gateway.list(administrator(), {false, {}, 50, 0}, list.expect());
  BOOST_TEST(list.at(1).value().total == 1u);
  for (const uint32_t limit : {0u, 101u}) {
    answers<monitor_list> refused;
    gateway.list(administrator(), {std::nullopt, {}, limit, 0}, refused.expect());
    BOOST_TEST(refused.at(0).failure().field() == "limit");
  }
}

BOOST_AUTO_TEST_CASE(a_list_far_from_its_start_is_walked_on_another_thread_and_within_bounds) {
  make_monitor("Site");
  const auto page_at = [&](uint32_t offset) {
    answers<monitor_list> page;
    gateway.list(administrator(), {std::nullopt, {}, 1, offset}, page.expect());
    return page;
  };
  BOOST_TEST(page_at(1000).count() == 1u);
  BOOST_TEST(long_reads->counters().done == 0u);
  for (const uint32_t offset : {1001u, 1'000'000u}) {
    const auto far = page_at(offset);
    BOOST_REQUIRE(eventually(5s, [&] { return far.count() == 1; }));
    BOOST_TEST(far.at(0).value().total == 1u);
  }
  BOOST_TEST(eventually(5s, [&] { return long_reads->counters().done == 2; }));
  const auto refused = page_at(1'000'001).at(0).failure();
  BOOST_TEST((refused.code() == errc::invalid_argument));
  BOOST_TEST(refused.field() == "offset");
}

BOOST_AUTO_TEST_CASE(what_the_cluster_refuses_is_passed_on) {
  const auto subject = make_monitor("Site");
  control.fail_with(error(errc::unavailable, "no_leader", "there is no leader"));
  BOOST_TEST(create(draft("Site", "https://example.com/")).reason() == "no_leader");
  BOOST_TEST(update(subject, {}).reason() == "no_leader");
  answers<void> removed;
  gateway.remove(administrator(), subject.id, removed.expect());
  BOOST_TEST(removed.reason() == "no_leader");
}

BOOST_AUTO_TEST_CASE(after_stop_everything_says_so) {
  const auto subject = make_monitor("Site");
  stop_services();
  answers<monitor_list> list;
  answers<monitor_details> details;
  answers<void> removed;
  gateway.list(administrator(), {}, list.expect());
  gateway.show(administrator(), subject.id, details.expect());
  gateway.remove(administrator(), subject.id, removed.expect());
  BOOST_TEST(list.reason() == "stopping");
  BOOST_TEST(details.reason() == "stopping");
  BOOST_TEST(removed.reason() == "stopping");
  BOOST_TEST(create(draft("Site", "https://example.com/")).reason() == "stopping");
  BOOST_TEST(update(subject, {}).reason() == "stopping");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
