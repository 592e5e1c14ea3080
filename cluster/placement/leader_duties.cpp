#include "cluster/placement/leader_duties.hpp"

#include <algorithm>
#include <utility>

#include "cluster/placement/decimal.hpp"
#include "cluster/placement/lease_keeper.hpp"

namespace statushive::cluster {
namespace {

using std::chrono::milliseconds;

/// A command or a change of the consensus' members that nobody answered is asked for again: what
/// they do depends on what is there then.
constexpr milliseconds command_patience{15'000};
constexpr milliseconds member_change_patience{120'000};

error not_leader() {
  return {errc::unavailable, "not_leader", "this node does not lead the cluster"};
}

bool may_hold(const member& row) {
  return row.role != member_role::leaving && !row.is_draining;
}

std::string shown(const member* row, node_id id) {
  return row == nullptr || row->name.empty() ? id.str() : row->name + " (" + id.str() + ')';
}

}  // namespace

leader_duties::leader_duties(const steward::surroundings& with, cluster_rows& rows,
                             command_source& commands, std::shared_ptr<work_inbox> inbox)
    : with_(with), rows_(rows), commands_(commands), inbox_(std::move(inbox)) {}

void leader_duties::tick(steady_time now, const consensus_status& consensus) {
  now_ = now;
  watch_.advance(now);
  if (consensus.role != consensus_role::leader) {
    leave_office();
    watch_.follow(consensus.leader, consensus.leader_heard);
    return;
  }
  if (term_ != consensus.term) take_office(consensus.term);
  confirm(now);
  if (!is_confirmed(now)) return;
  backlog_.look(now, consensus, [this](node_id who) { return who != with_.self && is_heard(who); });
  look_around(now);
  place_shards(now);
  change_members(now, consensus);
  raise_level(now);
}

void leader_duties::take_office(uint64_t term) {
  leave_office();
  term_ = term;
  // Who is about to stop tells the new leader first.
  next_planned_ = now_ + rows_.timing.lease;
}

void leader_duties::leave_office() {
  for (const auto& answer : std::exchange(leases_asked_, {})) {
    ++counters_.leases_refused;
    answer(not_leader());
  }
  if (!term_) return;
  term_.reset();
  confirmed_at_.reset();
  for (auto* one : {&confirming_, &placing_, &changing_, &raising_})
    one->forget();
  watch_.restart();
  backlog_ = {};
  was_heard_.clear();
  stalled_.clear();
  stopping_.clear();
  troubles_.clear();
  settling_.clear();
  nodes_.clear();
  at_rest_.reset();
  steps_.clear();
}

void leader_duties::ask_lease(node_id who, const std::string& troubles, questions::respond answer) {
  watch_.hear(who);
  if (term_) note_troubles(who, troubles);
  if (!term_ || leases_asked_.size() >= leases_waiting_max) {
    ++counters_.leases_refused;
    answer(not_leader());
    return;
  }
  leases_asked_.push_back(std::move(answer));
}

void leader_duties::note_troubles(node_id who, const std::string& told) {
  auto now = decode_node_troubles(told);
  const bool was_blind = is_blind(who);
  troubles_.erase(who);
  if (now && !now->empty()) troubles_.emplace(who, *std::move(now));
  if (is_blind(who) == was_blind) return;
  const auto name = shown(rows_.find_member(who), who);
  if (was_blind) {
    settling_[who] = now_ + rows_.timing.dead;
    with_.log(name + " can have shards again");
    return;
  }
  const auto why = std::ranges::find_if(troubles_[who], &node_trouble::is_blinding);
  with_.log(name + ' ' + why->what + ": others get its shards");
}

bool leader_duties::is_blind(node_id who) const {
  const auto known = troubles_.find(who);
  return known != troubles_.end() && is_blinding(known->second);
}

bool leader_duties::is_heard(node_id who) const {
  const auto silence = watch_.silence_of(who);
  return silence && *silence < rows_.timing.dead;
}

bool leader_duties::reports_stall(node_id who) const {
  const auto known = troubles_.find(who);
  return known != troubles_.end() && find_stall(known->second) != nullptr;
}

std::map<node_id, node_troubles> leader_duties::troubles() const {
  auto all = troubles_;
  if (!is_confirmed(now_)) return all;
  for (const auto& row : rows_.members) {
    // Whoever shows troubles leaves out those of nodes that are not connected.
    const bool is_silent = watch_.silence_of(row.id) && !is_heard(row.id);
    if (!is_silent && (!backlog_.is_behind(row.id) || reports_stall(row.id))) continue;
    auto& of = all[row.id];
    of.insert(of.begin(), {is_silent ? "is connected, but does not report to the leader"
                                     : "makes no progress: it does not take the leader's log",
                           "look at " + row.name + "'s log and disk", true, true});
  }
  return all;
}

void leader_duties::confirm(steady_time now) {
  const bool is_needed = !leases_asked_.empty() || !is_confirmed(now);
  if (!is_needed || !confirming_.is_due(now)) return;
  confirming_.begin(now, rows_.timing.lease / 3);
  with_.control.read_barrier(
      [this, inbox = inbox_, term = *term_, now,
       asked = std::exchange(leases_asked_, {})](const result<void>& passed) {
        const bool has_majority = passed.has_value();
        inbox->post([=, this] { confirmed(term, now, asked, has_majority); });
      });
}

void leader_duties::confirmed(uint64_t term, steady_time asked_at,
                              const std::vector<questions::respond>& asked, bool has_majority) {
  // The barrier may have passed with another leader's help: one that led this whole time is meant.
  const auto consensus = with_.control.status();
  const bool has_led =
      has_majority && consensus.role == consensus_role::leader && consensus.term == term;
  if (term_ == term) {
    if (has_led) {
      confirmed_at_ = std::max(confirmed_at_.value_or(asked_at), asked_at);
      confirming_.succeed(now_);
    } else {
      confirming_.fail(now_);
    }
  }
  for (const auto& answer : asked) {
    if (has_led) {
      ++counters_.leases_given;
      answer(encode_lease(rows_.timing.lease));
    } else {
      ++counters_.leases_refused;
      answer(not_leader());
    }
  }
}

bool leader_duties::is_confirmed(steady_time now) const {
  return confirmed_at_ && now < *confirmed_at_ + rows_.timing.lease;
}

void leader_duties::look_around(steady_time now) {
  watch_.watch(rows_.members);
  watch_.hear(with_.self);
  std::erase_if(stopping_, [&](const auto& one) {
    const auto* row = rows_.find_member(one.first);
    return row == nullptr || row->incarnation != one.second.incarnation || now >= one.second.until;
  });
  std::erase_if(settling_, [&](const auto& one) { return now >= one.second; });
  std::erase_if(troubles_, [&](const auto& one) { return !is_heard(one.first); });
  std::erase_if(was_heard_,
                [&](const auto& one) { return rows_.find_member(one.first) == nullptr; });
  note_stalls(now);

  std::vector<placement_node> nodes;
  for (const auto& row : rows_.members)
    nodes.push_back(judged(row, now));
  nodes_ = std::move(nodes);
}

void leader_duties::note_stalls(steady_time now) {
  const auto is_stalled = [&](node_id who) {
    return is_heard(who) && (reports_stall(who) || backlog_.is_behind(who));
  };
  // When no node is better off, the shards stay where they are: a slow check is better than none.
  const bool has_heir = std::ranges::any_of(rows_.members, [&](const member& row) {
    return may_hold(row) && is_heard(row.id) && !is_stalled(row.id);
  });
  const auto before = std::exchange(stalled_, {});
  for (const auto& row : rows_.members) {
    const auto known = before.find(row.id);
    if (!has_heir || !is_stalled(row.id)) {
      if (known != before.end()) settling_[row.id] = now + rows_.timing.dead;
      continue;
    }
    stalled_[row.id] = known == before.end() ? now : known->second;
    if (known == before.end() && !reports_stall(row.id))
      with_.log(shown(&row, row.id) + " does not take the log: others get its shards");
  }
}

placement_node leader_duties::judged(const member& row, steady_time now) {
  placement_node node{row.id, row.zone};
  node.may_hold = may_hold(row);
  const auto silence = watch_.silence_of(row.id);
  node.is_live = is_heard(row.id);
  auto& was_heard = was_heard_.try_emplace(row.id, node.is_live).first->second;
  if (std::exchange(was_heard, node.is_live) != node.is_live)
    note_change(row.id, node.is_live, now);
  if (const auto stalled = stalled_.find(row.id); stalled != stalled_.end()) {
    // It cannot hand anything over, so its shards are taken even where no other copy is complete.
    node.is_live = false;
    node.is_awaited = now < stalled->second + awaited_max;
    return node;
  }
  const bool is_away_for_a_moment =
      silence && !node.is_live && *silence < rows_.timing.dead + awaited_max;
  // Whoever stops or sees nothing needs heirs now.
  const bool has_time = stopping_.empty() && std::ranges::none_of(troubles_, [](const auto& one) {
                          return is_blinding(one.second);
                        });
  const bool is_settling = has_time && settling_.contains(row.id);
  node.is_awaited =
      is_away_for_a_moment || stopping_.contains(row.id) || is_blind(row.id) || is_settling;
  return node;
}

void leader_duties::note_change(node_id who, bool is_back, steady_time now) {
  const auto name = shown(rows_.find_member(who), who);
  if (is_back) {
    settling_[who] = now + rows_.timing.dead;
    with_.log(name + " is there");
    return;
  }
  ++counters_.nodes_judged_dead;
  with_.log("nothing was heard of " + name + " for " + std::to_string(rows_.timing.dead.count()) +
            " ms: others get its " + std::to_string(rows_.owned_by(who)) + " shards");
}

bool leader_duties::is_live(node_id who) const {
  const auto found = std::ranges::find(nodes_, who, &placement_node::id);
  return found != nodes_.end() && found->is_live;
}

void leader_duties::place_shards(steady_time now) {
  if (!placing_.is_due(now) || nodes_.empty()) return;
  const bool is_planned_due = now >= next_planned_;
  if (at_rest_ && at_rest_->rows == rows_.revision && at_rest_->nodes == nodes_ &&
      (at_rest_->was_planned || !is_planned_due)) {
    return;
  }
  placement_bounds bounds;
  bounds.replication_factor = rows_.replication_factor;
  if (!is_planned_due) bounds.moves_max = 0;
  auto plan = plan_placement(rows_.shards, nodes_, bounds);
  if (plan.empty()) {
    at_rest_ = placement_input{rows_.revision, nodes_, is_planned_due};
    return;
  }
  if (is_planned_due) next_planned_ = now + planned_pause;
  placing_.begin(now, command_patience);
  assign_shards body{plan};
  commands_.propose(std::move(body),
                    [this, plan = std::move(plan), before = rows_.shards](
                        const command_result& outcome) { placed(plan, before, outcome); });
}

void leader_duties::placed(const std::vector<shard_assignment>& plan,
                           const std::vector<shard>& before, const command_result& outcome) {
  const auto changed = outcome ? read_decimal(*outcome) : std::nullopt;
  if (!changed) {
    ++counters_.commands_failed;
    placing_.fail(now_);
    if (!outcome) with_.log("shards could not be assigned: " + outcome.failure().message());
    return;
  }
  counters_.shards_reassigned += *changed;
  counters_.fenced += plan.size() - std::min<size_t>(plan.size(), *changed);
  // What came too late is planned anew with the rows that were in its way.
  *changed > 0 ? placing_.succeed(now_) : placing_.fail(now_);
  if (!rows_.refresh(with_.control)) return;
  for (const auto& wanted : plan) {
    const auto row = std::ranges::find(before, wanted.number, &shard::number);
    const auto now = std::ranges::find(rows_.shards, wanted.number, &shard::number);
    const bool is_done = row != before.end() && now != rows_.shards.end() &&
                         row->owner != wanted.owner && now->owner == wanted.owner;
    if (!is_done || is_live(row->owner)) continue;
    ++counters_.take_overs;
    if (std::ranges::find(row->in_sync, wanted.owner) == row->in_sync.end()) {
      ++counters_.take_overs_unclean;
    }
  }
}

void leader_duties::change_members(steady_time now, const consensus_status& consensus) {
  if (!changing_.is_due(now)) return;
  const auto step = next_member_step({rows_.members, rows_.shards, consensus,
                                      [&](node_id who) { return is_live(who); },
                                      [&](node_id who) {
                                        const auto known = steps_.find(who);
                                        return known == steps_.end() || known->second.is_due(now);
                                      }});
  if (!step) return;
  changing_.begin(now, member_change_patience);
  if (!step->change) {
    commands_.propose(remove_member{step->whom}, [this, step = *step](const command_result& done) {
      changed_member(step, done ? result<void>() : result<void>(done.failure()));
    });
    return;
  }
  with_.control.change_member(step->whom, *step->change,
                              [this, inbox = inbox_, step = *step](const result<void>& done) {
                                inbox->post([this, step, done] { changed_member(step, done); });
                              });
}

void leader_duties::changed_member(const member_step& step, const result<void>& outcome) {
  changing_.succeed(now_);
  if (outcome) {
    steps_.erase(step.whom);
    return;
  }
  const auto [known, is_first] =
      steps_.try_emplace(step.whom, milliseconds(1'000), milliseconds(30'000));
  known->second.fail(now_);
  // The next leader goes on, perhaps because this one was to lose its own vote.
  if (outcome.failure().reason() == "not_leader") return;
  ++counters_.commands_failed;
  if (is_first) {
    with_.log("the membership of " + shown(rows_.find_member(step.whom), step.whom) +
              " could not be changed yet: " + outcome.failure().message());
  }
}

void leader_duties::raise_level(steady_time now) {
  if (!raising_.is_due(now) || rows_.members.empty()) return;
  const auto lowest = std::ranges::min(rows_.members, {}, &member::feature_level).feature_level;
  const auto level = std::min(lowest, feature_level);
  if (level <= rows_.feature_level) return;
  raising_.begin(now, command_patience);
  commands_.propose(raise_feature_level{level}, [this, level](const command_result& outcome) {
    if (outcome) {
      raising_.succeed(now_);
      with_.log("the cluster has feature level " + std::to_string(level) + " now");
    } else {
      ++counters_.commands_failed;
      raising_.fail(now_);
    }
  });
}

void leader_duties::ask_hand_over(node_id who, const std::string& /*body*/,
                                  const questions::respond& answer) {
  watch_.hear(who);
  const auto* row = rows_.find_member(who);
  if (!term_ || !is_confirmed(now_) || row == nullptr) {
    answer(not_leader());
    return;
  }
  const bool is_new = !stopping_.contains(who);
  stopping_[who] = {row->incarnation, now_ + stopping_max};
  if (is_new) with_.log(shown(row, who) + " can have no shards now: others get them");
  look_around(now_);
  const auto stay = std::ranges::count_if(rows_.shards, [&](const shard& one) {
    return one.owner == who && !has_successor(one, nodes_);
  });
  answer(std::to_string(stay));
}

void leader_duties::count(steward::statistics& into) const {
  into.leases_given = counters_.leases_given;
  into.leases_refused = counters_.leases_refused;
  into.nodes_judged_dead = counters_.nodes_judged_dead;
  into.shards_reassigned = counters_.shards_reassigned;
  into.take_overs = counters_.take_overs;
  into.take_overs_unclean = counters_.take_overs_unclean;
  into.fenced = counters_.fenced;
  into.commands_failed = counters_.commands_failed;
  if (!term_) return;
  into.nodes_stalled = stalled_.size();
  for (const auto& row : rows_.shards) {
    if (is_moving(row, nodes_)) ++into.moves_under_way;
    if (!nodes_.empty() && !is_live(row.owner)) ++into.shards_ownerless;
  }
}

}  // namespace statushive::cluster
