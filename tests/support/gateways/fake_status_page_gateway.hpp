#pragma once

#include "actors/gateway/status_page_gateway.hpp"
#include "tests/support/gateways/fake_gateways.hpp"

namespace statushive::tests {

class fake_status_page_gateway final : public status_page_gateway {
 public:
  result<status_page_list> list_answer = unset_answer();
  result<status_page_details> show_answer = unset_answer();
  result<status_page> change_answer = unset_answer();  ///< Of create and update.
  result<void> remove_answer = unset_answer();

  int calls = 0;
  caller who;
  status_page_id id;
  status_page_query query;
  status_page_changes changes;  ///< Of create and update.

  void list(const caller& asking, const status_page_query& wanted,
            reply<status_page_list> answer) override;
  void show(const caller& asking, const status_page_id& which,
            reply<status_page_details> answer) override;
  void create(const caller& asking, status_page_changes wanted, reply<status_page> answer) override;
  void update(const caller& asking, const status_page_id& which, status_page_changes wanted,
              reply<status_page> answer) override;
  [[nodiscard]] result<page_draft> draft(const caller&, const status_page_id&,
                                         status_page_changes) const override {
    return unset_answer();
  }
  void preview(const std::string&, reply<public_page> answer) override { answer(unset_answer()); }
  void remove(const caller& asking, const status_page_id& which, reply<void> answer) override;

 private:
  void asked(const caller& asking, const status_page_id& which = {});
};

}  // namespace statushive::tests
