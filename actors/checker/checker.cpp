#include "actors/checker/checker.hpp"

#include <chrono>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/roles/fail_fast.hpp"

namespace statushive::actors {

/// To the checker itself: a blind node looks whether it sees again.
struct look_again {};

}  // namespace statushive::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(statushive::actors::look_again)

namespace statushive::actors {
namespace {

using checker_impl = checker_actor::extend<caf::reacts_to<look_again>>;

constexpr std::chrono::seconds blind_look_interval{5};
/// Between looks for which no failure asks: where a network cannot be reached, which is no data
/// anyway.
constexpr std::chrono::seconds unasked_look_interval{10};

struct checker_state {
  checker_state() = default;
  static inline const char* name = "checker";

  checker_impl::pointer self = nullptr;
  check_runner* runner = nullptr;
  node_counters* counters = nullptr;
  size_t in_flight_max = 0;
  struct asker {
    check_client_actor client;  ///< Null: the check is a look at a landmark.
    uint32_t token = 0;
    checks::check_request request;
    sense with = sense::names;  ///< Of a look.
  };
  std::unordered_map<uint64_t, asker> in_flight;  ///< By ticket; what the runner has accepted.
  uint64_t last_ticket = 0;

  sight eyes;
  struct look_state {
    std::vector<look_around> asked;  ///< Who waits for the look that goes on.
    steady_time begun;
  };
  std::array<look_state, senses> looks;
  bool will_look_again = false;

  void start(start_check& order);
  void finish(checks::check_outcome& outcome);
  void look(look_around& wanted);
  void look_while_blind();

 private:
  [[nodiscard]] bool submit(asker&& by);
  [[nodiscard]] look_state& look_of(sense with) { return looks.at(static_cast<size_t>(with)); }
  void judge(const checks::check_request& request, checks::check_outcome& found);
  void run_look(sense with, std::vector<checks::check_request> landmarks);
  void conclude(sense with);
  void answer(const look_around& asked, sense with);
};

bool checker_state::submit(asker&& by) {
  auto request = by.request;
  request.ticket = ++last_ticket;
  if (in_flight.size() >= in_flight_max || !runner->submit(std::move(request))) return false;
  in_flight.emplace(last_ticket, std::move(by));
  node_counters::add(counters->checks_started);
  counters->checks_in_flight.store(in_flight.size(), std::memory_order_relaxed);
  return true;
}

void checker_state::start(start_check& order) {
  if (submit({order.client, order.token, std::move(order.request)})) return;
  node_counters::add(counters->checks_refused);
  check_completed refusal{order.token, {}};
  refusal.outcome.result = check_result::no_data;
  refusal.outcome.reason = failure_reason::overloaded;
  refusal.outcome.message = "this node has more checks to run than it can";
  self->send(order.client, std::move(refusal));
}

void checker_state::finish(checks::check_outcome& outcome) {
  auto found = in_flight.extract(outcome.ticket);
  if (!found) {
    node_counters::add(counters->outcomes_dropped);
    return;
  }
  node_counters::add(counters->checks_finished);
  counters->checks_in_flight.store(in_flight.size(), std::memory_order_relaxed);
  const auto& by = found.mapped();
  if (!by.client) {
    if (eyes.learn(by.with, outcome)) conclude(by.with);
    return;
  }
  judge(by.request, outcome);
  self->send(by.client, check_completed{by.token, std::move(outcome)});
}

void checker_state::judge(const checks::check_request& request, checks::check_outcome& found) {
  eyes.note(request, found, self->clock().now());
  if (found.result == check_result::up) return;
  const auto with = sight::sense_of(found.reason, found.address);
  if (!with) return;
  if (found.result == check_result::down && eyes.is_blind(*with)) {
    found.result = check_result::no_data;
    found.message = "this node reaches no other target either: " + found.message;
  }
  if (found.reason != failure_reason::network_unreachable) return;
  if (self->clock().now() - look_of(*with).begun < unasked_look_interval) return;
  look_around unasked;
  unasked.failed = {request, found.reason, found.address};
  look(unasked);
}

void checker_state::look(look_around& wanted) {
  const auto with = sight::sense_of(wanted.failed.reason, wanted.failed.address);
  if (!with || wanted.of_others == testimony::independent) {
    eyes.forget(wanted.failed.request);
    if (wanted.client) self->send(wanted.client, looked_around{wanted.token, false});
    return;
  }
  auto& going_on = look_of(*with);
  going_on.asked.push_back(std::move(wanted));
  if (eyes.is_looking(*with)) return;
  const auto& because = going_on.asked.back();
  run_look(*with, eyes.look(*with, because.failed, because.of_others, self->clock().now()));
}

void checker_state::run_look(sense with, std::vector<checks::check_request> landmarks) {
  look_of(with).begun = self->clock().now();
  if (landmarks.empty()) return conclude(with);
  for (auto& one : landmarks) {
    // What finds no room says nothing.
    if (!submit({{}, 0, std::move(one), with}) && eyes.learn(with, {})) conclude(with);
  }
}

void checker_state::conclude(sense with) {
  for (const auto& asked : std::exchange(look_of(with).asked, {}))
    answer(asked, with);
  const auto reason = eyes.blinded_by(with);
  counters->blinded_by[with].store(static_cast<uint64_t>(reason), std::memory_order_relaxed);
  if (reason == failure_reason::none || std::exchange(will_look_again, true)) return;
  self->delayed_send(self, blind_look_interval, look_again{});
}

void checker_state::answer(const look_around& asked, sense with) {
  const bool is_ours =
      eyes.is_blind(with) || (asked.of_others == testimony::none && !eyes.has_compared(with) &&
                              sight::is_ours_by_default(asked.failed.reason));
  if (!is_ours && asked.of_others != testimony::contradicted) eyes.forget(asked.failed.request);
  if (asked.client) self->send(asked.client, looked_around{asked.token, is_ours});
}

void checker_state::look_while_blind() {
  will_look_again = false;
  for (const auto& [with, called] : names_of_enum<sense>.entries) {
    if (eyes.is_blind(with) && !eyes.is_looking(with))
      run_look(with, eyes.look_again(with, self->clock().now()));
  }
}

checker_impl::behavior_type checker(checker_impl::stateful_pointer<checker_state> self,
                                    check_runner* runner, node_counters* counters,
                                    size_t in_flight_max,
                                    const std::vector<std::string>& reference_targets) {
  fail_fast(self);
  self->state.self = self;
  self->state.runner = runner;
  self->state.counters = counters;
  self->state.in_flight_max = in_flight_max;
  self->state.eyes.refer_to(reference_targets);
  return {
      [self](start_check& order) { self->state.start(order); },
      [self](look_around& wanted) { self->state.look(wanted); },
      [self](checks_finished& batch) {
        for (auto& outcome : batch.outcomes)
          self->state.finish(outcome);
      },
      [self](const look_again&) { self->state.look_while_blind(); },
  };
}

}  // namespace

checker_actor spawn_checker(caf::actor_system& system, check_runner& runner,
                            node_counters& counters, size_t in_flight_max,
                            const std::vector<std::string>& reference_targets) {
  return system.spawn(checker, &runner, &counters, in_flight_max, reference_targets);
}

}  // namespace statushive::actors
