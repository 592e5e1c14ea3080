#include <boost/test/unit_test.hpp>

#include "actors/gateway/control/control_incident_gateway.hpp"
#include "actors/gateway/control/control_owned_gateway.hpp"
#include "gateway_fixture.hpp"
#include "tests/support/eventually.hpp"

BOOST_AUTO_TEST_SUITE(incident_gateway_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;
using tests::answers;
using tests::eventually;

struct fixture : tests::gateway_fixture {
  ~fixture() { stop_services(); }

  answers<incident> create(const caller& who, incident_draft draft) {
    answers<incident> answer;
    incidents.create(who, std::move(draft), answer.expect());
    return answer;
  }
  incident opened(const std::string& title) {
    incident_draft draft;
    draft.said.title = title;
    const auto answer = create(administrator(), draft);
    BOOST_REQUIRE(answer.reason() == "");
    return answer.at(0).value();
  }
  answers<incident> update(const caller& who, const incident_id& id, const incident_patch& patch) {
    answers<incident> answer;
    incidents.update(who, id, patch, answer.expect());
    return answer;
  }
  answers<incident_report> add(const caller& who, const incident_id& id, incident_note note) {
    answers<incident_report> answer;
    incidents.add_update(who, id, std::move(note), answer.expect());
    return answer;
  }
  answers<incident_report> show(const caller& who, const incident_id& id) {
    answers<incident_report> answer;
    incidents.show(who, id, answer.expect());
    return answer;
  }
  answers<void> remove(const caller& who, const incident_id& id) {
    answers<void> answer;
    incidents.remove(who, id, answer.expect());
    return answer;
  }
  incident_template made_template() {
    answers<incident_template> answer;
    templates.create(administrator(),
                     {"Payments", "Payments fail", incident_severity::critical,
                      incident_status::identified, "Sorry."},
                     answer.expect());
    BOOST_REQUIRE(answer.reason() == "");
    return answer.at(0).value();
  }
  answers<void> remove_template(const incident_template_id& id) {
    answers<void> answer;
    templates.remove(administrator(), id, answer.expect());
    return answer;
  }

  control_incident_gateway incidents{*services};
  control_owned_gateway<incident_template_spec> templates{*services};
};

}  // namespace

BOOST_FIXTURE_TEST_SUITE(incident_gateway_, fixture)

BOOST_AUTO_TEST_CASE(an_incident_goes_from_its_creation_to_its_deletion) {
  incident_draft draft;
  draft.said.title = "Orders fail";
  draft.said.severity = incident_severity::major;
  draft.message = "Looking into it";
  const auto made = create(administrator(), draft).at(0).value();
  BOOST_TEST(made.spec.title == "Orders fail");
  BOOST_TEST((made.spec.severity == incident_severity::major));
  BOOST_TEST(made.updates == 1u);

  const auto added = add(administrator(), made.id, {incident_status::resolved, "Over"}).at(0);
  BOOST_REQUIRE(added.has_value());
  BOOST_REQUIRE(added->updates.size() == 1u);
  BOOST_TEST(added->updates[0].message == "Over");
  BOOST_TEST(added->incident.resolved_at.has_value());

  const auto shown = show(administrator(), made.id).at(0).value();
  BOOST_REQUIRE(shown.updates.size() == 2u);
  BOOST_TEST(shown.updates[0].message == "Looking into it");
  BOOST_TEST((shown.incident == added->incident));
  BOOST_TEST(remove(administrator(), made.id).reason() == "");
  BOOST_TEST(show(administrator(), made.id).reason() == "not_found");
}

BOOST_AUTO_TEST_CASE(an_incident_is_hidden_when_the_accounts_pages_do_not_show_it) {
  const auto shop = make_monitor("shop");
  const auto blog = make_monitor("blog");
  auto made = opened("Payments are slow");
  BOOST_TEST(!incidents.is_hidden(made), "there is no page to be missing on");
  const auto page = status_page_id::make(time.now(), random);
  status_page_spec spec;
  spec.name = spec.slug = "status";
  spec.monitors = {{shop.id, "", "", ""}};
  apply(create_status_page{page, first_account.id, spec});
  BOOST_TEST(incidents.is_hidden(made));
  made.spec.monitors = {blog.id};
  BOOST_TEST(incidents.is_hidden(made));
  made.spec.monitors = {blog.id, shop.id};
  BOOST_TEST(!incidents.is_hidden(made));
  made.spec.monitors = {};
  made.spec.page = page;
  BOOST_TEST(!incidents.is_hidden(made));
}

BOOST_AUTO_TEST_CASE(a_template_gives_what_the_draft_does_not_say) {
  const auto words = made_template();
  incident_draft draft;
  draft.from = words.id;
  draft.said.severity = incident_severity::minor;
  const auto made = create(administrator(), draft).at(0).value();
  BOOST_TEST(made.spec.title == "Payments fail");
  BOOST_TEST((made.spec.severity == incident_severity::minor));
  BOOST_TEST((made.status == incident_status::identified));
  const auto shown = show(administrator(), made.id).at(0).value();
  BOOST_REQUIRE(shown.updates.size() == 1u);
  BOOST_TEST(shown.updates[0].message == "Sorry.");
  BOOST_TEST(create(stranger(), draft).reason() == "not_owner");
}

BOOST_AUTO_TEST_CASE(a_repetition_is_answered_also_when_its_template_is_gone) {
  auto once = administrator();
  once.terms.only_once = {"once", "POST /api/incidents", "body"};
  incident_draft draft;
  draft.from = made_template().id;
  const auto made = create(once, draft).at(0).value();
  BOOST_REQUIRE(remove_template(draft.from).reason() == "");
  const auto again = create(once, draft);
  BOOST_REQUIRE(again.reason() == "");
  BOOST_TEST(again.at(0)->id == made.id);
  const auto anew = create(administrator(), draft);
  BOOST_TEST(anew.reason() == "invalid_field");
  BOOST_TEST(anew.at(0).failure().field() == "template_id");
}

BOOST_AUTO_TEST_CASE(words_that_make_no_sense_cost_no_command) {
  const auto id = opened("Sound").id;
  const auto before = control.proposed().size();
  incident_draft draft;
  draft.said.title = "two\nlines";
  BOOST_TEST(create(administrator(), draft).at(0).failure().field() == "title");
  draft.said.title = "Sound";
  draft.message = "a bell\a";
  BOOST_TEST(create(administrator(), draft).at(0).failure().field() == "message");
  incident_patch patch;
  patch.title = "";
  BOOST_TEST(update(administrator(), id, patch).at(0).failure().field() == "title");
  BOOST_TEST(add(administrator(), id, {incident_status::resolved, ""}).at(0).failure().field() ==
             "message");
  BOOST_TEST(control.proposed().size() == before);
}

BOOST_AUTO_TEST_CASE(only_editors_of_the_account_change_its_incidents) {
  const auto id = opened("Ours").id;
  const auto before = control.proposed().size();
  const auto reasons = [&](const caller& who) {
    incident_patch patch;
    patch.status = incident_status::resolved;
    return update(who, id, patch).reason() + ' ' +
           add(who, id, {incident_status::resolved, "m"}).reason() + ' ' + remove(who, id).reason();
  };
  BOOST_TEST(reasons(with_role(role::viewer)) == "role_too_low role_too_low role_too_low");
  BOOST_TEST(reasons(with_reach(scope::read)) == "scope_missing scope_missing scope_missing");
  BOOST_TEST(reasons(stranger()) == "not_owner not_owner not_owner");
  BOOST_TEST(show(stranger(), id).reason() == "not_owner");
  BOOST_TEST(show(with_role(role::viewer), id).reason() == "");
  // But for what makes the callers.
  BOOST_TEST(control.proposed().size() <= before + 2);
}

BOOST_AUTO_TEST_CASE(a_list_has_its_account_and_filter_and_bounds) {
  const auto monitor = make_monitor("shop");
  opened("one");
  incident_draft draft;
  draft.said.title = "two";
  draft.said.monitors = {monitor.id};
  BOOST_REQUIRE(create(administrator(), draft).reason() == "");
  const auto list = [&](const caller& who, const incident_query& query) {
    answers<incident_list> answer;
    incidents.list(who, query, answer.expect());
    BOOST_REQUIRE(eventually(10s, [&] { return answer.count() == 1; }));
    return answer;
  };
  const auto all = list(administrator(), {}).at(0).value();
  BOOST_TEST(all.total == 2u);
  BOOST_TEST(all.incidents.at(0).spec.title == "two");
  BOOST_TEST(list(administrator(), {.monitor = monitor.id}).at(0)->total == 1u);
  BOOST_TEST(list(administrator(), {.status = incident_status::resolved}).at(0)->total == 0u);
  BOOST_TEST(list(administrator(), {.offset = 5000}).at(0)->incidents.empty());
  BOOST_TEST(list(stranger(), {}).at(0)->total == 0u);
  BOOST_TEST(list(administrator(), {.limit = 101}).at(0).failure().field() == "limit");
}

BOOST_AUTO_TEST_CASE(nothing_is_asked_of_a_node_that_stops) {
  const auto id = opened("Late").id;
  is_stopping = true;
  BOOST_TEST(show(administrator(), id).reason() == "stopping");
  BOOST_TEST(remove(administrator(), id).reason() == "stopping");
  BOOST_TEST(create(administrator(), {}).reason() == "stopping");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
