#include "proto/model/incident.hpp"

#include <boost/test/unit_test.hpp>

#include "proto/model/incident_template.hpp"

BOOST_AUTO_TEST_SUITE(incident_test)

using namespace statushive;
using namespace std::chrono_literals;

namespace {

const timestamp noon = from_ms(1'700'000'000'000);

incident_spec with_title(std::string title) {
  incident_spec spec;
  spec.title = std::move(title);
  return spec;
}

monitor_id numbered(uint8_t n) {
  uuid_bytes bytes{};
  bytes[15] = n;
  bytes[14] = 1;
  return monitor_id(bytes);
}

}  // namespace

BOOST_AUTO_TEST_CASE(any_status_may_follow_any_other_and_only_resolved_has_an_end) {
  const auto all = {incident_status::investigating, incident_status::identified,
                    incident_status::monitoring, incident_status::resolved};
  for (const auto from : all) {
    for (const auto to : all) {
      const auto before = moved_to({}, from, noon);
      const auto after = moved_to(before, to, noon + 5min);
      BOOST_TEST((after.status == to));
      BOOST_TEST(after.resolved_at.has_value() == (to == incident_status::resolved));
    }
  }
}

BOOST_AUTO_TEST_CASE(an_incident_that_is_resolved_again_keeps_its_end) {
  const auto resolved = moved_to({}, incident_status::resolved, noon);
  BOOST_TEST((moved_to(resolved, incident_status::resolved, noon + 5min) == resolved));
}

BOOST_AUTO_TEST_CASE(nobody_works_yet_on_an_incident_that_is_opened_again) {
  incident known;
  known.acknowledged = {user_id(numbered(1).bytes()), noon};
  const auto followed = moved_to(known, incident_status::identified, noon + 1min);
  BOOST_TEST(followed.acknowledged.has_value());
  const auto resolved = moved_to(followed, incident_status::resolved, noon + 2min);
  BOOST_TEST(resolved.acknowledged.has_value());
  const auto again = moved_to(resolved, incident_status::investigating, noon + 3min);
  BOOST_TEST(!again.acknowledged.has_value());
}

BOOST_AUTO_TEST_CASE(names_of_statuses_and_severities_lead_back_to_them) {
  BOOST_TEST((enum_named<incident_status>("identified") == incident_status::identified));
  BOOST_TEST(!enum_named<incident_status>("fixed"));
  BOOST_TEST((enum_named<incident_severity>("critical") == incident_severity::critical));
  BOOST_TEST(!enum_named<incident_severity>("Critical"));
  BOOST_TEST(name_of(incident_source::person) == "manual");
}

BOOST_AUTO_TEST_CASE(titles_have_1_to_300_characters) {
  BOOST_TEST(validate(with_title(std::string(300, 'x'))).has_value());
  for (const auto& wrong : {std::string(), std::string(301, 'x'), std::string("two\nlines")}) {
    const auto refused = validate(with_title(wrong));
    BOOST_REQUIRE(!refused);
    BOOST_TEST(refused.failure().field() == "title");
  }
}

BOOST_AUTO_TEST_CASE(an_incident_affects_each_monitor_once) {
  auto spec = with_title("slow");
  spec.monitors = {numbered(1), numbered(2)};
  BOOST_TEST(validate(spec).has_value());
  spec.monitors.push_back(numbered(1));
  BOOST_TEST(validate(spec).failure().field() == "affected_monitor_ids");
  spec.monitors.assign(incident_monitors_max + 1, numbered(3));
  BOOST_TEST(validate(spec).failure().message().find("1001") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_message_may_have_lines_but_no_other_control_characters) {
  BOOST_TEST(validate_incident_message("We know\nthe cause\t:").has_value());
  BOOST_TEST(!validate_incident_message(""));
  BOOST_TEST(!validate_incident_message("bell\a"));
  BOOST_TEST(!validate_incident_message(std::string(10'001, 'x')));
}

BOOST_AUTO_TEST_CASE(a_template_may_go_without_a_message_but_not_without_a_name) {
  incident_template_spec spec;
  spec.name = "Database";
  spec.title = "Payments are slow";
  BOOST_TEST(validate(spec).has_value());
  spec.name.clear();
  BOOST_TEST(validate(spec).failure().field() == "name");
}

BOOST_AUTO_TEST_SUITE_END()
