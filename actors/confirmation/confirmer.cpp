#include "actors/confirmation/confirmer.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <unordered_map>
#include <utility>

#include "actors/confirmation/confirmation_round.hpp"
#include "actors/confirmation/witness_choice.hpp"
#include "actors/roles/fail_fast.hpp"
#include "proto/model/settings.hpp"

namespace statushive::actors {

/// To the confirmer itself: what a node found, if it said so.
struct witness_heard {
  uint64_t round = 0;
  node_id witness;
  std::optional<checks::check_outcome> found;
};

/// To the confirmer itself: the lease says now whether this node was connected.
struct lease_is_telling {
  uint64_t round = 0;
};

}  // namespace statushive::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(statushive::actors::witness_heard)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(statushive::actors::lease_is_telling)

namespace statushive::actors {
namespace {

using confirmer_impl =
    confirmer_actor::extend<caf::reacts_to<witness_heard>, caf::reacts_to<lease_is_telling>,
                            caf::reacts_to<looked_around>>;

/// An answer that is so late was read by a node that stood still.
constexpr std::chrono::seconds answer_delay_max{1};

/// Whether nothing came back, which is what a node sees when it is cut off.
bool is_silence(failure_reason reason) {
  return reason == failure_reason::connect_timeout || reason == failure_reason::host_unreachable ||
         reason == failure_reason::packet_loss || sight::is_ours_by_default(reason);
}

struct confirmer_state {
  confirmer_state() = default;
  static inline const char* name = "confirmer";

  struct open_round {
    confirmation_client_actor client;
    uint32_t token = 0;
    failed_check failed;
    confirmation_round votes;
    steady_time begun;
    bool was_counted_on = true;  ///< When the check had failed.
    /// Unless it is this node that cannot see, for which the checker is looking.
    std::optional<failure_verdict> verdict;

    [[nodiscard]] steady_time ends_at() const { return begun + 2 * failed.request.timeout; }
  };

  confirmer_impl::pointer self = nullptr;
  confirmer_environment environment;
  std::unordered_map<uint64_t, open_round> rounds;
  uint64_t last_round = 0;

  void confirm(confirm_failure& failure);
  void on_heard(witness_heard& heard);
  void on_lease(uint64_t id);
  void on_looked(const looked_around& around);

 private:
  [[nodiscard]] bool is_counted_on() const {
    return environment.lease == nullptr || environment.lease->is_held(self->clock().now());
  }
  void advance(uint64_t id);
  void ask(uint64_t id, open_round& round, node_id witness);
  void look(uint64_t id, testimony of_others);
  [[nodiscard]] testimony worth_of_agreement(const open_round& round) const;
  void judge(uint64_t id, failure_verdict verdict);
  void finish(uint64_t id, failure_verdict verdict);
  void answer(const confirmation_client_actor& client, failure_judged judged);
};

void confirmer_state::confirm(confirm_failure& failure) {
  if (rounds.size() >= environment.open_max) {
    return answer(failure.client, {failure.token, failure_verdict::own_trouble, {}, {}});
  }
  const bool asks_others = environment.others != nullptr && failure.confirmations > 0;
  const auto members =
      asks_others ? environment.others->members() : std::vector<cluster::placement_node>();
  const bool is_alone = !asks_others || (members.size() == 1 && members[0].id == environment.self);
  confirmation_round votes(witnesses_for(failure.subject, environment.self, members),
                           failure.confirmations);
  const auto id = ++last_round;
  rounds.emplace(id,
                 open_round{std::move(failure.client), failure.token, std::move(failure.failed),
                            std::move(votes), self->clock().now(), is_counted_on(), std::nullopt});
  environment.counters->confirmations_pending.store(rounds.size(), std::memory_order_relaxed);
  if (!is_alone) return advance(id);
  // Such a failure could be committed later, when the node is back, so it must not be its own.
  if (!rounds.at(id).was_counted_on && is_silence(rounds.at(id).failed.reason) &&
      environment.others != nullptr && environment.others->members().size() > 1) {
    return finish(id, failure_verdict::own_trouble);
  }
  rounds.at(id).verdict =
      failure.confirmations > 0 ? failure_verdict::unconfirmed : failure_verdict::confirmed;
  look(id, testimony::none);
}

void confirmer_state::advance(uint64_t id) {
  auto& round = rounds.at(id);
  while (const auto witness = round.votes.next())
    ask(id, round, *witness);
  switch (round.votes.standing()) {
    case confirmation_round::outcome::open: return;
    case confirmation_round::outcome::confirmed: return judge(id, failure_verdict::confirmed);
    case confirmation_round::outcome::contradicted: return judge(id, failure_verdict::contradicted);
    case confirmation_round::outcome::undecided: break;
  }
  // One that is held this much later was renewed after the check had failed.
  const auto tells_at = round.begun + timing_of(timing_profile::standard).lease;
  if (!round.was_counted_on || self->clock().now() >= tells_at) return on_lease(id);
  self->scheduled_send(self, tells_at, lease_is_telling{id});
}

void confirmer_state::ask(uint64_t id, open_round& round, node_id witness) {
  const auto patience =
      std::chrono::floor<std::chrono::milliseconds>(round.ends_at() - self->clock().now());
  if (patience <= std::chrono::milliseconds::zero()) return round.votes.reported(witness, {});
  environment.others->ask(witness, round.failed.request, patience,
                          [me = caf::actor_cast<confirmer_impl>(self), id,
                           witness](std::optional<checks::check_outcome> found) {
                            caf::anon_send(me, witness_heard{id, witness, std::move(found)});
                          });
}

void confirmer_state::on_heard(witness_heard& heard) {
  const auto found = rounds.find(heard.round);
  if (found == rounds.end() || found->second.verdict) return;  // The others were enough.
  auto& round = found->second;
  if (self->clock().now() > round.ends_at() + answer_delay_max) heard.found.reset();
  round.votes.reported(heard.witness, std::move(heard.found));
  advance(heard.round);
}

void confirmer_state::on_lease(uint64_t id) {
  const bool was_connected = rounds.at(id).was_counted_on && is_counted_on();
  judge(id, was_connected ? failure_verdict::unconfirmed : failure_verdict::own_trouble);
}

void confirmer_state::look(uint64_t id, testimony of_others) {
  self->send(environment.checker, look_around{caf::actor_cast<look_client_actor>(self), id,
                                              rounds.at(id).failed, of_others});
}

testimony confirmer_state::worth_of_agreement(const open_round& round) const {
  // Nodes that are cut off together may have lost the way to the target together, in any zone.
  if (!is_counted_on()) return testimony::shared;
  const auto members = environment.others->members();
  const auto zone_of = [&](node_id node) {
    const auto found = std::ranges::find(members, node, &cluster::placement_node::id);
    return found == members.end() ? std::string_view() : found->zone;
  };
  for (const auto& [witness, seen] : round.votes.reports()) {
    const auto worth = testimony_of(zone_of(environment.self), zone_of(witness), seen.reason);
    if (seen.result == check_result::down && worth == testimony::independent) return worth;
  }
  return testimony::shared;
}

/// What others say of a failure also tells whether this node sees.
void confirmer_state::judge(uint64_t id, failure_verdict verdict) {
  if (verdict == failure_verdict::own_trouble) return finish(id, verdict);
  rounds.at(id).verdict = verdict;
  switch (verdict) {
    case failure_verdict::confirmed: return look(id, worth_of_agreement(rounds.at(id)));
    case failure_verdict::contradicted:
      look(id, testimony::contradicted);
      return finish(id, verdict);
    default: return look(id, testimony::none);
  }
}

void confirmer_state::on_looked(const looked_around& around) {
  const auto found = rounds.find(around.token);
  if (found == rounds.end()) return;  // Contradicted.
  finish(around.token, around.is_ours ? failure_verdict::own_trouble : *found->second.verdict);
}

void confirmer_state::finish(uint64_t id, failure_verdict verdict) {
  const auto found = rounds.find(id);
  auto& round = found->second;
  failure_judged judged{round.token, verdict, round.votes.take_reports(), {}};
  for (const auto& [witness, seen] : judged.reports) {
    if (seen.result != check_result::down)
      judged.reached_from.push_back(environment.others->name_of(witness));
  }
  answer(round.client, std::move(judged));
  rounds.erase(found);
  environment.counters->confirmations_pending.store(rounds.size(), std::memory_order_relaxed);
}

void confirmer_state::answer(const confirmation_client_actor& client, failure_judged judged) {
  auto& counters = *environment.counters;
  switch (judged.verdict) {
    case failure_verdict::confirmed: node_counters::add(counters.failures_confirmed); break;
    case failure_verdict::contradicted: node_counters::add(counters.failures_contradicted); break;
    case failure_verdict::unconfirmed: node_counters::add(counters.failures_unconfirmed); break;
    case failure_verdict::own_trouble: node_counters::add(counters.failures_doubted); break;
  }
  self->send(client, std::move(judged));
}

confirmer_impl::behavior_type confirmer(confirmer_impl::stateful_pointer<confirmer_state> self,
                                        const confirmer_environment& environment) {
  fail_fast(self);
  self->state.self = self;
  self->state.environment = environment;
  return {
      [self](confirm_failure& failure) { self->state.confirm(failure); },
      [self](witness_heard& heard) { self->state.on_heard(heard); },
      [self](const lease_is_telling& now) { self->state.on_lease(now.round); },
      [self](const looked_around& around) { self->state.on_looked(around); },
  };
}

}  // namespace

confirmer_actor spawn_confirmer(caf::actor_system& system,
                                const confirmer_environment& environment) {
  return system.spawn(confirmer, environment);
}

}  // namespace statushive::actors
