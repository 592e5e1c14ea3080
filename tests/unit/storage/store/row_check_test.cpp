#include "storage/store/row_check.hpp"

#include <set>

#include <boost/test/unit_test.hpp>

#include "store_fixture.hpp"

BOOST_AUTO_TEST_SUITE(row_check_test)

using namespace statushive;
using namespace statushive::storage;

namespace {

/// A state with rows in all tables but those of sweeps under way.
struct rows_fixture : tests::store_fixture {
  rows_fixture() {
    bootstrap();
    const auto user = add_user(role::editor);
    static_cast<void>(add_key(user, scope::read));
    const auto monitor = add_monitor("site");
    apply(by_node(), transition(monitor, monitor_state::up));
    session opened{make_id<session_id>(), administrator.id, std::string(32, 'h'), now,
                   now + std::chrono::hours(1)};
    apply(by_administrator(), open_session{opened});
    auto tagged = tests::a_spec("once");
    tagged.tags = {"shop"};
    auto creation =
        ask(by_administrator(), create_monitor{make_id<monitor_id>(), owner.id, tagged});
    creation.idempotency = idempotency{"key", "POST /api/monitors", std::string(32, 'b')};
    apply(creation);
    add_incidents(monitor);
    add_late_outage();
    add_members();
  }

  void add_late_outage() {
    const auto site = add_monitor("missed");
    heartbeat failed;
    failed.monitor = site.number;
    failed.slot = now;
    failed.result = check_result::down;
    failed.reason = failure_reason::http_status;
    apply(by_node(), record_late_outage{site.id, epoch(1), failed, now, now, 1,
                                        make_id<incident_id>(), make_id<incident_update_id>()});
  }

  void add_members() {
    apply(by_node(), install_authority{{"certificate", "sealed"}});
    const join_token token{make_id<join_token_id>(), std::string(32, 'j'),
                           now + std::chrono::hours(1)};
    apply(by_administrator(), create_join_token{token});
    const member joining{node_id(9), "node-b", "10.0.0.2:7400", "", "0.1.0", 1};
    apply(by_node(), admit_member{joining, token.id, token.secret_hash});
    apply(by_node(), update_member{joining.id, {member_role::leaving, {}}});
    apply(by_node(), remove_member{joining.id});
  }

  void add_incidents(const monitor& site) {
    apply(by_node(), transition(stored(site.id), monitor_state::down));
    apply(by_node(),
          follow_transition{site.id, 3, make_id<incident_id>(), make_id<incident_update_id>()});
    auto page = tests::a_page_spec("status", {site.id});
    page.domains = {"status.example.com"};
    const auto shown_on = make_id<status_page_id>();
    apply(by_administrator(), create_status_page{shown_on, owner.id, page});
    create_incident over{make_id<incident_id>(),        owner.id, {}, incident_status::resolved,
                         make_id<incident_update_id>(), "Done."};
    over.spec = {"Slow", incident_severity::minor, shown_on, {site.id}, ""};
    apply(by_administrator(), over);
    create_incident_template words{make_id<incident_template_id>(), owner.id, {}};
    words.spec.name = words.spec.title = "Slow";
    apply(by_administrator(), words);
  }

  /// Rows without their generation.
  template <class See>
  void visit(const See& see) {
    for (const auto& [key, value] : rows.rows()) {
      if (key != live_generation_key) see(key.substr(1), value);
    }
  }
};

}  // namespace

BOOST_FIXTURE_TEST_SUITE(row_checks, rows_fixture)

BOOST_AUTO_TEST_CASE(every_row_that_commands_write_is_sound) {
  std::set<table> seen;
  visit([&](const std::string& key, const std::string& value) {
    seen.insert(static_cast<table>(key.front()));
    const auto sound = check_row(key, value);
    BOOST_TEST(sound.has_value(), (sound ? "" : sound.failure().message()));
  });
  for (const auto wanted : {table::meta,
                            table::accounts,
                            table::users,
                            table::users_by_email,
                            table::sessions,
                            table::sessions_by_user,
                            table::sessions_by_expiry,
                            table::users_by_account,
                            table::api_keys,
                            table::api_keys_by_user,
                            table::monitors,
                            table::monitors_by_name,
                            table::monitors_by_activity,
                            table::monitor_counts,
                            table::transitions,
                            table::late_outages,
                            table::monitors_by_number,
                            table::monitors_by_tag,
                            table::shards,
                            table::members,
                            table::join_tokens,
                            table::removed_members,
                            table::events,
                            table::audit,
                            table::requests,
                            table::requests_by_expiry,
                            table::idempotency_keys,
                            table::idempotency_by_expiry,
                            table::idempotency_counts,
                            table::incidents,
                            table::incident_updates,
                            table::incidents_by_age,
                            table::incidents_by_status,
                            table::incidents_by_end,
                            table::incidents_by_monitor,
                            table::incidents_by_page,
                            table::incident_counts,
                            table::outages,
                            table::automatic_incidents,
                            table_of<incident_template_spec>,
                            table_by_name_of<incident_template_spec>,
                            table::status_pages,
                            table::status_pages_by_name,
                            table::status_pages_by_slug,
                            table::status_pages_by_domain,
                            table::status_pages_by_monitor,
                            table::status_page_counts}) {
    BOOST_TEST(seen.contains(wanted), "no rows of the " << *words_of(wanted));
  }
}

BOOST_AUTO_TEST_CASE(a_row_under_another_key_is_not_sound) {
  visit([&](const std::string& key, const std::string& value) {
    const auto rows_of = static_cast<table>(key.front());
    // Their keys say nothing that the value does not.
    if (rows_of == table::users_by_email || rows_of == table::idempotency_keys ||
        rows_of == table::idempotency_by_expiry || rows_of == table::monitors_by_name ||
        rows_of == table::monitors_by_activity || rows_of == table::monitors_by_tag ||
        rows_of == table_by_name_of<incident_template_spec> ||
        rows_of == table::status_pages_by_name || rows_of == table::status_pages_by_slug ||
        rows_of == table::status_pages_by_domain) {
      return;
    }
    BOOST_TEST(!check_row(key + "x", value).has_value(), *words_of(rows_of));
  });
}

BOOST_AUTO_TEST_CASE(a_value_that_is_cut_or_longer_is_not_sound) {
  visit([&](const std::string& key, const std::string& value) {
    const auto rows_of = static_cast<table>(key.front());
    // A text of any length, and marks that end with a key.
    if (rows_of == table::meta || rows_of == table::requests) return;
    if (!value.empty()) {
      BOOST_TEST(!check_row(key, value.substr(0, value.size() - 1)).has_value(),
                 *words_of(rows_of));
    }
    BOOST_TEST(!check_row(key, value + '\x07').has_value(), *words_of(rows_of));
  });
}

BOOST_AUTO_TEST_CASE(an_unknown_table_is_told_from_a_damaged_row) {
  BOOST_TEST(check_row("\x7f", "").failure().reason() == "unknown_table");
  BOOST_TEST(check_row("", "").failure().reason() == "corrupt");
  BOOST_TEST(!words_of(static_cast<table>(0x7f)).has_value());
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
