#include <boost/test/unit_test.hpp>

#include "api_fixture.hpp"
#include "rest/json/event_fields.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(event_api_test)

namespace {

using enum http::method;

std::shared_ptr<live_source> texts(std::vector<std::string> all) {
  return std::make_shared<fake_texts>(std::move(all));
}

/// The data of an event of that body.
std::string data_of(event_body body) {
  const event what{{}, from_ms(1'700'000'000'000), std::move(body)};
  const auto text = rest::event_text({1842, 3}, what);
  const auto head = "id: 1842.3\nevent: " + std::string(name_of(what.body)) + "\ndata: ";
  BOOST_REQUIRE(text.starts_with(head));
  BOOST_REQUIRE(text.ends_with("\n\n"));
  const auto data = text.substr(head.size(), text.size() - head.size() - 2);
  BOOST_TEST(data.find('\n') == std::string::npos);
  return data;
}

BOOST_FIXTURE_TEST_SUITE(event_api, api_fixture)

BOOST_AUTO_TEST_CASE(events_are_a_stream_that_no_proxy_holds_back) {
  events.follow_answer = texts({"id: 1.0\n\n", "id: 2.0\ndata: x\n\n"});
  const auto answer = get_from("/api/events");
  BOOST_TEST(answer.status == 200);
  BOOST_TEST(answer.content_type == "text/event-stream");
  BOOST_TEST(header_of(answer, "Cache-Control") == "no-store");
  BOOST_TEST(header_of(answer, "X-Accel-Buffering") == "no");
  BOOST_TEST(answer.body == "id: 1.0\n\nid: 2.0\ndata: x\n\n");
  BOOST_TEST(!answer.body_timeout.has_value());
  BOOST_TEST(events.query.follows);
  BOOST_TEST(!events.query.after.has_value());
}

BOOST_AUTO_TEST_CASE(a_client_chooses_its_events) {
  events.follow_answer = texts({});
  const std::string id = sample_id;
  BOOST_TEST(status_at("/api/events?types=monitor_transitioned,incident_*&monitor_id=" + id +
                       "&incident_id=" + id + "&status_page_id=" + id +
                       "&last_event_id=1842.3&follow=false") == 200);
  const auto& selection = events.query.selection;
  BOOST_TEST((selection.types == std::vector<std::string>{"monitor_transitioned", "incident_*"}));
  BOOST_TEST(selection.monitor.value().str() == id);
  BOOST_TEST(selection.incident.value().str() == id);
  BOOST_TEST(selection.page.value().str() == id);
  BOOST_TEST((events.query.after == event_position{1842, 3}));
  BOOST_TEST(!events.query.follows);
}

BOOST_AUTO_TEST_CASE(the_header_of_a_browser_that_comes_back_wins) {
  events.follow_answer = texts({});
  const auto answer =
      call(get, "/api/events?last_event_id=1.0", {.headers = {{"last-event-id", "1842.3"}}});
  BOOST_TEST(answer.status == 200);
  BOOST_TEST((events.query.after == event_position{1842, 3}));
}

BOOST_AUTO_TEST_CASE(what_names_no_event_is_refused) {
  BOOST_TEST(status_and_field(get_from("/api/events?last_event_id=1842")) == "400 last_event_id");
  BOOST_TEST(status_and_field(get_from("/api/events?types=monitor_moved")) == "400 types");
  for (const std::string id : {"", "x", "1.0 "}) {
    const auto answer = call(get, "/api/events", {.headers = {{"Last-Event-ID", id}}});
    BOOST_TEST(status_and_code(answer) == "400 invalid_header");
  }
  BOOST_TEST(events.calls == 0);
}

BOOST_AUTO_TEST_CASE(what_the_gateway_refuses_is_an_ordinary_answer) {
  events.follow_answer = error(errc::failed_precondition, "events_expired", "gone");
  BOOST_TEST(status_and_code(get_from("/api/events")) == "410 events_expired");
  events.follow_answer = error(errc::unavailable, "too_many_streams", "full");
  const auto full = get_from("/api/events");
  BOOST_TEST(status_and_code(full) == "503 too_many_streams");
  BOOST_TEST(header_of(full, "Retry-After") == "1");
  BOOST_TEST(logged.empty());
}

BOOST_AUTO_TEST_CASE(an_event_shows_the_resource_as_its_own_routes_do) {
  auto changed = sample_monitor().monitor;
  BOOST_TEST(is_golden("events/monitor_updated", data_of(monitor_updated{changed})));
  monitor_transitioned transition;
  transition.id = changed.id;
  transition.from = monitor_state::up;
  transition.to = {monitor_state::down, 4, from_ms(1'700'000'000'000),
                   failure_reason::response_timeout};
  BOOST_TEST(is_golden("events/monitor_transitioned", data_of(transition)));
  BOOST_TEST(is_golden("events/monitor_deleted", data_of(monitor_deleted{changed.id, {}})));
  incident opened;
  opened.id = incident_id::parse(sample_id).value();
  opened.spec.title = "Two\nlines";
  opened.created_at = opened.started_at = opened.updated_at = from_ms(1'700'000'000'000);
  incident_update update;
  update.incident = opened.id;
  update.message = "We look into it.";
  update.created_at = opened.created_at;
  BOOST_TEST(is_golden("events/incident_created", data_of(incident_created{opened, update})));
  BOOST_TEST(is_golden("events/incident_updated", data_of(incident_updated{opened, {}})));
  status_page page;
  page.id = status_page_id::parse(sample_id).value();
  page.spec.name = "Status";
  page.spec.slug = "status";
  page.spec.password_hash = "hidden";
  BOOST_TEST(is_golden("events/status_page_created", data_of(status_page_created{page})));
  BOOST_TEST(
      is_golden("events/status_page_deleted", data_of(status_page_deleted{page.id, "status"})));
  shard assigned;
  assigned.owner = node_id(uint64_t{7} << 32);
  BOOST_TEST(is_golden("events/shard_assigned", data_of(shard_assigned{assigned})));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
