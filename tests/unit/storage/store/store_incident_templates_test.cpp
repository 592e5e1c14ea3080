#include <boost/test/unit_test.hpp>

#include "store_fixture.hpp"

BOOST_AUTO_TEST_SUITE(store_incident_templates_test)

using namespace std::chrono_literals;
using namespace statushive;
using namespace statushive::storage;
using namespace statushive::tests;

namespace {

struct founded : store_fixture {
  founded() { bootstrap(); }

  [[nodiscard]] create_incident_template creation(const std::string& name) {
    create_incident_template body{make_id<incident_template_id>(), owner.id, {}};
    body.spec.name = name;
    body.spec.title = "Slow";
    return body;
  }
  [[nodiscard]] std::string names(const page& wanted) const {
    std::string all;
    const auto listed = owned_store<incident_template_spec>::list(view(), owner.id, wanted).value();
    for (const auto& one : listed.resources)
      all += one.spec.name + ' ';
    return all + std::to_string(listed.total);
  }
};

incident_template_patch renamed(const std::string& name) {
  incident_template_patch patch;
  patch[&incident_template_spec::name] = name;
  return patch;
}

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_template_is_made_changed_and_deleted, founded) {
  const auto body = creation("network");
  auto applied = apply(by_administrator(), body);
  incident_template wanted{body.id, owner.id, body.spec, now, now, last_index()};
  BOOST_TEST((decode<incident_template>(applied.outcome.value()).value() == wanted));
  BOOST_TEST(audit()[0].resource_kind == "incident_template");
  now += 1s;
  applied = apply(by_administrator(), update_incident_template{body.id, renamed("disk")});
  wanted.spec.name = "disk";
  wanted.updated_at = now;
  wanted.revision = last_index();
  BOOST_TEST((decode<incident_template>(applied.outcome.value()).value() == wanted));
  BOOST_TEST((owned_store<incident_template_spec>::find(view(), body.id).value() == wanted));
  const auto records = audit().size();
  BOOST_TEST(refusal(by_administrator(), update_incident_template{body.id, renamed("disk")}) == "");
  BOOST_TEST(audit().size() == records);
  BOOST_TEST(refusal(by_administrator(), delete_incident_template{body.id}) == "");
  BOOST_TEST(rows_about(body.id.raw()) == 0u);
  BOOST_TEST(refusal(by_administrator(), delete_incident_template{body.id}) == "not_found");
}

BOOST_FIXTURE_TEST_CASE(templates_are_listed_by_name, founded) {
  for (const auto* name : {"c", "a", "b", "a"})
    BOOST_TEST(refusal(by_administrator(), creation(name)) == "");
  BOOST_TEST(names({10, 0}) == "a a b c 4");
  BOOST_TEST(names({2, 1}) == "a b 4");
  BOOST_TEST(names({2, 9}) == "4");
}

BOOST_FIXTURE_TEST_CASE(an_account_has_so_many_templates_and_no_more, founded) {
  for (uint32_t i = 0; i < incident_template_spec::kind.per_account_max; ++i)
    BOOST_TEST(refusal(by_administrator(), creation("name")) == "");
  BOOST_TEST(refusal(by_administrator(), creation("name")) == "too_many_incident_templates");
}

BOOST_FIXTURE_TEST_CASE(a_template_is_refused_with_its_reason, founded) {
  BOOST_TEST(refusal(by_administrator(), creation("")) == "invalid_field");
  const auto made = creation("name");
  BOOST_TEST(refusal(by_administrator(), made) == "");
  BOOST_TEST(refusal(by_administrator(), made) == "already_exists");
  auto asked = ask(by_administrator(), update_incident_template{made.id, renamed("other")});
  asked.expected_revisions.emplace();
  BOOST_TEST(refusal(asked) == "if_match_failed");
  const auto viewer = add_user(role::viewer, owner.id);
  const auto stranger = add_user(role::admin);
  for (const auto& [who, reason] : {std::pair(viewer, "role_too_low"), {stranger, "not_owner"}}) {
    BOOST_TEST(refusal(acting(who), creation("name")) == reason);
    BOOST_TEST(refusal(acting(who), update_incident_template{made.id, {}}) == reason);
    BOOST_TEST(refusal(acting(who), delete_incident_template{made.id}) == reason);
  }
}

BOOST_AUTO_TEST_SUITE_END()
