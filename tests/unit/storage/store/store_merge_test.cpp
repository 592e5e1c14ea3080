#include <boost/test/unit_test.hpp>

#include "storage/store/incidents/incident_store.hpp"
#include "store_fixture.hpp"

BOOST_AUTO_TEST_SUITE(store_merge_test)

using namespace std::chrono_literals;
using namespace statushive;
using namespace statushive::tests;

using enum monitor_state;

/// Three monitors that went down a minute apart, each with its incident.
struct three_down : store_fixture {
  three_down() {
    bootstrap();
    for (const auto* name : {"a", "b", "c"}) {
      sites.push_back(add_monitor(name).id);
      own.push_back(see(sites.back(), down));
    }
  }

  /// Answers the id of the incident that it may open.
  incident_id see(const monitor_id& site, monitor_state to) {
    now += 1min;
    BOOST_TEST(refusal(by_node(), transition(stored(site), to)) == "");
    const follow_transition body{site, stored(site).standing.version, make_id<incident_id>(),
                                 make_id<incident_update_id>()};
    BOOST_TEST(refusal(by_node(), body) == "");
    return body.incident;
  }
  std::string merge() { return refusal(by_administrator(), merge_incidents{own[1], own}); }
  [[nodiscard]] incident_report merged() const {
    return find_incident_report(view(), own[1]).value().value();
  }
  [[nodiscard]] uint32_t open() const {
    return list_incidents(view(), owner.id, {{}, {}, true}, {})->total;
  }

  std::vector<monitor_id> sites;
  std::vector<incident_id> own;
};

BOOST_FIXTURE_TEST_CASE(a_merged_incident_has_all_monitors_and_what_people_said, three_down) {
  incident_patch taken;
  taken.severity = incident_severity::critical;
  taken.acknowledged = true;
  taken.postmortem = "The cable";
  BOOST_TEST(refusal(by_administrator(), update_incident{own[2], taken}) == "");
  BOOST_TEST(refusal(by_administrator(),
                     add_incident_update{make_id<incident_update_id>(), own[0],
                                         incident_status::identified, "Found it"}) == "");
  BOOST_TEST(open() == 3u);
  BOOST_TEST(merge() == "");
  BOOST_TEST(open() == 1u);
  const auto [all, updates] = merged();
  BOOST_TEST((all.spec == incident_spec{"b is down",
                                        incident_severity::critical,
                                        {},
                                        {sites[1], sites[0], sites[2]},
                                        "The cable"}));
  BOOST_TEST((all.started_at == stored(sites[0]).standing.since));
  BOOST_TEST(all.acknowledged.has_value());
  BOOST_TEST(all.updates == 2u);
  BOOST_TEST(updates.at(1).message == "Found it");
  BOOST_TEST(updates.at(1).incident == all.id);
}

BOOST_FIXTURE_TEST_CASE(it_ends_with_its_last_monitor_and_none_opens_another_meanwhile,
                        three_down) {
  BOOST_TEST(merge() == "");
  for (const auto& [site, to] : {std::pair{1u, up}, {0u, up}, {1u, down}, {2u, up}}) {
    see(sites[site], to);
    BOOST_TEST(!merged().incident.resolved_at.has_value());
    BOOST_TEST(open() == 1u);
  }
  see(sites[1], up);
  BOOST_TEST(open() == 0u);
  const auto next = see(sites[0], down);
  BOOST_TEST(find_incident(view(), next).value().has_value());
}

BOOST_FIXTURE_TEST_CASE(a_monitor_that_is_paused_or_deleted_keeps_nothing_open, three_down) {
  BOOST_TEST(merge() == "");
  see(sites[0], up);
  monitor_patch pause;
  pause[&monitor_spec::active] = false;
  BOOST_TEST(refusal(by_administrator(), update_monitor{sites[1], pause}) == "");
  BOOST_TEST(open() == 1u);
  BOOST_TEST(refusal(by_administrator(), delete_monitor{sites[2]}) == "");
  BOOST_TEST(open() == 0u);
  BOOST_TEST(merged().updates.size() == merged().incident.updates);
}

BOOST_FIXTURE_TEST_CASE(a_merge_just_behind_the_last_recovery_ends_at_once, three_down) {
  for (const auto& site : sites)
    BOOST_TEST(refusal(by_node(), transition(stored(site), up)) == "");
  BOOST_TEST(merge() == "");
  BOOST_TEST(open() == 0u);
}

BOOST_FIXTURE_TEST_CASE(a_merge_of_what_is_resolved_or_unknown_changes_nothing, three_down) {
  see(sites[2], up);
  BOOST_TEST(merge() != "");
  own[2] = make_id<incident_id>();
  BOOST_TEST(merge() != "");
  BOOST_TEST(open() == 2u);
  BOOST_TEST(merged().incident.spec.monitors.size() == 1u);
}

BOOST_AUTO_TEST_SUITE_END()
