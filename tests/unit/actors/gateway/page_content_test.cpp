#include "actors/page/page_content.hpp"

#include <boost/test/unit_test.hpp>

#include "actors/gateway/proposals/id_sequence.hpp"
#include "gateway_fixture.hpp"
#include "proto/model/automatic_incident.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(page_content_test)

namespace {

using namespace std::chrono_literals;

struct fixture : gateway_fixture {
  monitor shop = make_monitor("db1.internal", "https://db1.internal:8443/health");
  monitor hidden = make_monitor("secret project", "https://secret.example.com/");
  status_page_id page = status_page_id::make(time.now(), random);

  fixture() {
    status_page_spec spec;
    spec.name = "Shop";
    spec.slug = "shop";
    spec.password_hash = "$argon2id$never-shown";
    spec.monitors = {{shop.id, "Web shop", "Where people buy", ""}};
    apply(create_status_page{page, first_account.id, spec});
  }
  ~fixture() { stop_services(); }

  incident_id open(const std::string& title, std::vector<monitor_id> monitors,
                   status_page_id on = {}) {
    create_incident made;
    made.id = ids.next<incident_id>(time.now());
    made.account = first_account.id;
    made.spec.title = title;
    made.spec.monitors = std::move(monitors);
    made.spec.page = on;
    made.update = incident_update_id::make(time.now(), random);
    made.message = "We look into it.";
    apply(made);
    return made.id;
  }
  void resolve(const incident_id& which) {
    update_incident change;
    change.id = which;
    change.patch.status = incident_status::resolved;
    apply(change);
  }
  id_sequence ids{random};

  [[nodiscard]] actors::page_facts facts() const {
    return actors::read_page(control.view(), page, 7, time.now()).value();
  }
  [[nodiscard]] public_page shown() const {
    return actors::public_view(facts(), actors::page_figures(), time.now());
  }
};

BOOST_FIXTURE_TEST_SUITE(page_content, fixture)

BOOST_AUTO_TEST_CASE(a_page_shows_its_monitors_under_its_own_names_and_no_secret) {
  const auto now = shown();
  BOOST_TEST_REQUIRE(now.monitors.size() == 1U);
  BOOST_TEST(now.monitors[0].name == "Web shop");
  BOOST_TEST(now.monitors[0].description == "Where people buy");
  BOOST_TEST(now.monitors[0].days.size() == 90U);
  BOOST_TEST(now.page.spec.password_hash == "");
  BOOST_TEST(now.index == 7U);
}

BOOST_AUTO_TEST_CASE(incidents_of_the_page_and_of_its_monitors_are_shown_and_no_others) {
  open("on the page", {}, page);
  open("of a monitor", {shop.id, hidden.id});
  open("of another monitor", {hidden.id});
  open("of nothing", {});
  const auto now = shown();
  BOOST_TEST_REQUIRE(now.open_incidents.size() == 2U);
  BOOST_TEST(now.open_incidents[0].incident.spec.title == "of a monitor");
  BOOST_TEST(now.open_incidents[0].incident.spec.monitors.size() == 1U);
  BOOST_TEST(now.open_incidents[0].updates.size() == 1U);
  BOOST_TEST(now.open_incidents[0].updates[0].author.is_nil());
}

BOOST_AUTO_TEST_CASE(an_incident_about_which_too_much_was_said_has_its_latest_updates) {
  constexpr size_t count = actors::update_bytes_max / incident_message_characters_max + 10;
  const auto which = open("long", {shop.id});
  for (size_t i = 0; i < count; ++i) {
    add_incident_update said;
    said.incident = which;
    said.id = incident_update_id::make(time.now(), random);
    said.message = std::string(incident_message_characters_max, i + 1 < count ? 'x' : 'z');
    apply(said);
    time.advance(1s);
  }
  const auto now = shown();
  const auto& updates = now.open_incidents.at(0).updates;
  BOOST_TEST(updates.size() == actors::update_bytes_max / incident_message_characters_max);
  BOOST_TEST(updates.back().message.front() == 'z');
}

BOOST_AUTO_TEST_CASE(postmortems_have_a_common_bound_with_updates) {
  constexpr size_t fitting = actors::update_bytes_max / postmortem_characters_max;
  for (size_t i = 0; i < fitting + 5; ++i) {
    update_incident change;
    change.id = open("learned", {shop.id});
    change.patch.postmortem = std::string(postmortem_characters_max, 'x');
    apply(change);
  }
  const auto now = shown();
  BOOST_TEST(std::count_if(now.open_incidents.begin(), now.open_incidents.end(),
                           [](const auto& one) { return !one.incident.spec.postmortem.empty(); }) ==
             fitting);
}

BOOST_AUTO_TEST_CASE(resolved_incidents_are_shown_as_long_as_their_day_has_a_bar) {
  const auto which = open("over", {shop.id});
  resolve(which);
  BOOST_TEST(shown().past_incidents.size() == 1U);
  BOOST_TEST(shown().open_incidents.empty());
  time.advance(std::chrono::hours(24 * 89));
  BOOST_TEST(shown().past_incidents.size() == 1U);
  time.advance(25h);
  BOOST_TEST(shown().past_incidents.empty());
}

BOOST_AUTO_TEST_CASE(what_a_monitor_wrote_names_it_as_the_page_does) {
  auto known = facts();
  incident_report automatic;
  automatic.incident.source = incident_source::monitor;
  automatic.incident.spec.monitors = {shop.id};
  for (const auto* name : {"db1.internal", "its name of before"}) {
    automatic.incident.spec.title = automatic_title(name);
    known.incidents = {automatic};
    const auto now = actors::public_view(known, actors::page_figures(), time.now());
    BOOST_TEST(now.open_incidents.at(0).incident.spec.title == "Web shop is down");
  }
  known.incidents[0].incident.spec.title = "Payments fail";
  const auto now = actors::public_view(known, actors::page_figures(), time.now());
  BOOST_TEST(now.open_incidents.at(0).incident.spec.title == "Payments fail");
}

BOOST_AUTO_TEST_CASE(a_page_that_hides_response_times_has_none) {
  auto known = facts();
  actors::page_figures figures;
  figures.of[shop.id].response_ms = 20;
  figures.of[shop.id].responses = {{time.now(), 20}};
  figures.of[shop.id].past[public_window::days_7] = {9999, 20};
  BOOST_TEST(actors::public_view(known, figures, time.now()).monitors[0].response_ms.value() ==
             20U);
  known.page.spec.shows_response_times = false;
  const auto now = actors::public_view(known, figures, time.now());
  BOOST_TEST(!now.monitors[0].response_ms.has_value());
  BOOST_TEST(now.monitors[0].responses.empty());
  const auto& week = now.monitors[0].past[public_window::days_7];
  BOOST_TEST(!week.response_ms.has_value());
  BOOST_TEST(week.uptime_basis_points.value() == 9999U);
}

BOOST_AUTO_TEST_CASE(a_page_that_does_not_exist_is_not_found) {
  const auto read = actors::read_page(control.view(), status_page_id(), 1, time.now());
  BOOST_TEST(read.failure().reason() == "not_found");
}

BOOST_AUTO_TEST_CASE(all_together_is_as_bad_as_its_parts) {
  using enum monitor_state;
  const auto of = [](std::vector<monitor_state> states, std::vector<incident_severity> open = {}) {
    std::vector<public_monitor> monitors;
    for (const auto one : states)
      monitors.emplace_back().state = one;
    std::vector<incident_report> incidents;
    for (const auto one : open)
      incidents.emplace_back().incident.spec.severity = one;
    return actors::overall_of(monitors, incidents);
  };
  BOOST_TEST((of({}) == overall_status::unknown));
  BOOST_TEST((of({pending, paused}) == overall_status::unknown));
  BOOST_TEST((of({up, pending}) == overall_status::operational));
  BOOST_TEST((of({up, maintenance}) == overall_status::maintenance));
  BOOST_TEST((of({up, maintenance, degraded}) == overall_status::degraded));
  BOOST_TEST((of({up, degraded, down}) == overall_status::partial_outage));
  BOOST_TEST((of({down, down, paused}) == overall_status::major_outage));
  BOOST_TEST((of({up}, {incident_severity::minor}) == overall_status::degraded));
  BOOST_TEST((of({up}, {incident_severity::major}) == overall_status::partial_outage));
  BOOST_TEST((of({up}, {incident_severity::critical}) == overall_status::major_outage));
  BOOST_TEST((of({paused, paused}) == overall_status::paused));
  BOOST_TEST((of({paused}, {incident_severity::minor}) == overall_status::degraded));
  BOOST_TEST((of({paused, up}) == overall_status::operational));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
