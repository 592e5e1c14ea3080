#pragma once

#include "actors/gateway/notification_gateway.hpp"
#include "tests/support/gateways/fake_gateways.hpp"

namespace statushive::tests {

/// For what all routes have in common. Their answers are tested on real nodes.
class fake_notification_gateway final : public notification_gateway {
 public:
  result<void> readiness_answer;

  std::vector<channel_form> types() const override { return {}; }
  void test(const caller&, const channel_id&, const json_text&,
            reply<shown_notification> answer) override {
    answer(unset_answer());
  }
  void test_unsaved(const caller&, const channel_spec&, reply<shown_notification> answer) override {
    answer(unset_answer());
  }
  void list(const caller&, const notification_query&, reply<notification_list> answer) override {
    answer(unset_answer());
  }
  void retry(const caller&, const notification_id&, reply<shown_notification> answer) override {
    answer(unset_answer());
  }
  void subscribers(const caller&, const status_page_id&, const owned_query&,
                   reply<subscriber_list> answer) override {
    answer(unset_answer());
  }
  void unsubscribe(const caller&, const status_page_id&, const std::string&,
                   reply<void> answer) override {
    answer(unset_answer());
  }
  void follow_alert_link(const std::string&, link_use, reply<linked_alert> answer) override {
    answer(unset_answer());
  }
  void follow_subscription_link(subscription_step, const std::string&, link_use,
                                reply<status_page_spec> answer) override {
    answer(unset_answer());
  }
  result<status_page> page_to_subscribe(const std::string&) const override {
    return unset_answer();
  }
  void subscribe(const status_page_id&, const std::string&, reply<void> answer) override {
    answer(unset_answer());
  }
  result<void> readiness() const override { return readiness_answer; }
};

}  // namespace statushive::tests
