#pragma once

#include "actors/gateway/fleet_gateway.hpp"
#include "actors/gateway/push_gateway.hpp"
#include "actors/gateway/vantage_gateway.hpp"
#include "tests/support/gateways/fake_gateways.hpp"

namespace statushive::tests {

/// For what all routes have in common. Their answers are tested on real nodes.
class fake_fleet_gateway final : public fleet_gateway, public vantage_gateway, public push_gateway {
 public:
  void overview(const caller&, reply<fleet_overview> answer) override { answer(unset_answer()); }
  void pulses(const caller&, std::vector<monitor_id>,
              reply<std::vector<monitor_pulse>> answer) override {
    answer(unset_answer());
  }
  void outages(const caller&, const outage_query&, reply<outage_list> answer) override {
    answer(unset_answer());
  }
  result<alert_coverage> coverage_answer = alert_coverage();
  std::optional<monitor_id> covered;  ///< What the latest call asked for.
  void coverage(const caller&, const std::optional<monitor_id>& only,
                reply<alert_coverage> answer) override {
    covered = only;
    answer(coverage_answer);
  }
  void change(const caller&, bulk_change, reply<bulk_outcome> answer) override {
    answer(unset_answer());
  }
  void try_check(const caller&, monitor_spec, reply<std::vector<tried_check>> answer) override {
    answer(unset_answer());
  }
  void exchange(const caller&, bulk_exchange, reply<bulk_results> answer) override {
    answer(unset_answer());
  }
  void check_now(const caller&, const monitor_id&, reply<shown_heartbeat> answer) override {
    answer(unset_answer());
  }
  result<push_access> access_to(const caller&, const monitor_id&) const override {
    return unset_answer();
  }
  void push(std::string_view, std::optional<push_signal>, reply<void> answer) override {
    answer(unset_answer());
  }
  void loads(const caller&, reply<std::vector<node_load>> answer) override {
    answer(unset_answer());
  }
};

}  // namespace statushive::tests
