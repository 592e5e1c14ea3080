#include "tests/support/gateways/fake_incident_gateways.hpp"

#include <utility>

namespace statushive::tests {

void fake_incident_gateway::asked(const caller& asking, const incident_id& which) {
  ++calls;
  who = asking;
  id = which;
}

void fake_incident_gateway::list(const caller& asking, const incident_query& wanted,
                                 reply<incident_list> answer) {
  asked(asking);
  query = wanted;
  answer(list_answer);
}

void fake_incident_gateway::show(const caller& asking, const incident_id& which,
                                 reply<incident_report> answer) {
  asked(asking, which);
  answer(report_answer);
}

void fake_incident_gateway::create(const caller& asking, incident_draft wanted,
                                   reply<incident> answer) {
  asked(asking);
  draft = std::move(wanted);
  answer(change_answer);
}

void fake_incident_gateway::update(const caller& asking, const incident_id& which,
                                   incident_patch wanted, reply<incident> answer) {
  asked(asking, which);
  patch = std::move(wanted);
  answer(change_answer);
}

void fake_incident_gateway::remove(const caller& asking, const incident_id& which,
                                   reply<void> answer) {
  asked(asking, which);
  answer(remove_answer);
}

void fake_incident_gateway::add_update(const caller& asking, const incident_id& which,
                                       incident_note wanted, reply<incident_report> answer) {
  asked(asking, which);
  note = std::move(wanted);
  answer(report_answer);
}

}  // namespace statushive::tests
