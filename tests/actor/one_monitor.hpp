#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include <boost/test/unit_test.hpp>

#include "actors/monitor/check_schedule.hpp"
#include "virtual_node.hpp"

namespace statushive::tests {

/// A node with one monitor that was there before the start.
struct one_monitor : virtual_node {
  explicit one_monitor(std::chrono::seconds interval = std::chrono::seconds(60),
                       const std::function<void(monitor_spec&)>& adjust = {},
                       std::shared_ptr<fake_neighbours> others = nullptr)
      : virtual_node(self, std::make_shared<fake_journal>(), std::make_shared<fake_state>(self, 4),
                     from_ms(1'700'000'123'456), std::move(others)),
        subject(make_monitor(interval)) {
    if (neighbours) subject.spec.confirmations = 1;
    if (adjust) adjust(subject.spec);
    state->place(subject);
    start();
  }

  [[nodiscard]] std::vector<heartbeat> beats() const { return journal->of(subject.number); }
  [[nodiscard]] actors::slot_grid grid() const {
    return {subject.id, state->at(subject.id).spec.interval};
  }
  [[nodiscard]] monitor_state committed_state() const {
    return state->at(subject.id).standing.state;
  }
  void answer(const fake_engine::answer& all) {
    engine.target = [all](const checks::check_request&) { return all; };
  }
  void hang() {
    engine.target = [](const checks::check_request&) { return std::nullopt; };
  }
  /// Every heartbeat on the grid, none twice, in order.
  void check_slots() const {
    const auto all = beats();
    for (size_t i = 0; i < all.size(); ++i) {
      BOOST_TEST((grid().at_or_before(all[i].slot) == all[i].slot));
      if (i > 0) BOOST_TEST((all[i - 1].slot < all[i].slot));
    }
  }
  monitor subject;
};

}  // namespace statushive::tests
