#pragma once

#include "actors/gateway/incident_gateway.hpp"
#include "tests/support/gateways/fake_gateways.hpp"

namespace statushive::tests {

class fake_incident_gateway final : public incident_gateway {
 public:
  result<incident_list> list_answer = unset_answer();
  result<incident_report> report_answer = unset_answer();  ///< Of show and add_update.
  result<incident> change_answer = unset_answer();         ///< Of create and update.
  result<void> remove_answer = unset_answer();
  bool hidden_answer = false;

  int calls = 0;
  caller who;
  incident_id id;
  incident_query query;
  incident_draft draft;
  incident_patch patch;
  incident_note note;

  void list(const caller& asking, const incident_query& wanted,
            reply<incident_list> answer) override;
  void show(const caller& asking, const incident_id& which, reply<incident_report> answer) override;
  void create(const caller& asking, incident_draft wanted, reply<incident> answer) override;
  void update(const caller& asking, const incident_id& which, incident_patch wanted,
              reply<incident> answer) override;
  void remove(const caller& asking, const incident_id& which, reply<void> answer) override;
  void add_update(const caller& asking, const incident_id& which, incident_note wanted,
                  reply<incident_report> answer) override;
  void timeline(const caller&, const incident_id&,
                reply<std::vector<timeline_entry>> answer) override {
    answer(unset_answer());
  }
  void merge(const caller&, const incident_id&, std::vector<incident_id>,
             reply<incident> answer) override {
    answer(unset_answer());
  }
  [[nodiscard]] bool is_hidden(const incident& /*which*/) const override { return hidden_answer; }

 private:
  void asked(const caller& asking, const incident_id& which = {});
};

}  // namespace statushive::tests
