#include "actors/gateway/control/control_cluster_gateway.hpp"

#include <algorithm>
#include <utility>

#include "actors/gateway/refusals.hpp"
#include "cluster/certificates/join_token_text.hpp"
#include "cluster/control/control_plane.hpp"
#include "proto/model/command.hpp"
#include "storage/database/disk_space.hpp"
#include "storage/store/cluster/cluster_store.hpp"
#include "storage/store/cluster/member_store.hpp"
#include "storage/store/cluster/shard_store.hpp"

namespace statushive {
namespace {

using cluster::cluster_view;

member_patch patch_of(member_operation what) {
  switch (what) {
    case member_operation::promote: return {.role = member_role::voter, .is_draining = {}};
    case member_operation::demote: return {.role = member_role::learner, .is_draining = {}};
    case member_operation::drain: return {.role = {}, .is_draining = true};
    case member_operation::resume: return {.role = {}, .is_draining = false};
    case member_operation::remove: return {.role = member_role::leaving, .is_draining = {}};
  }
  return {};
}

bool takes_a_vote(member_operation what) {
  return what == member_operation::demote || what == member_operation::remove;
}

error no_such_shard(shard_number which) {
  return {errc::not_found, "not_found",
          "the cluster has no shard " + std::to_string(which.value())};
}

result<shard> find_shard(const cluster_picture& now, shard_number which) {
  const auto found = std::ranges::find(now.shards, which, &shard::number);
  if (found == now.shards.end()) return no_such_shard(which);
  return *found;
}

}  // namespace

control_cluster_gateway::control_cluster_gateway(const gateway_services& shared,
                                                 const storage::disk_space& space, node_id self,
                                                 std::string version, cluster_surroundings around)
    : services_(shared),
      space_(space),
      self_(self),
      version_(std::move(version)),
      troubles_(around.troubles),
      late_requests_("late requests",
                     {.queued_max = late_requests_max, .patience = replica_position::patience},
                     shared.time),
      observer_({shared.control, around.questions, std::move(around.peers),
                 std::move(around.troubles), self, shared.time}) {}

result<void> control_cluster_gateway::admit(const caller& who) const {
  if (services_.is_stopping) return refused_stopping();
  return require_role(who, role::admin);
}

template <class T, class Use>
void control_cluster_gateway::with_picture(const caller& who, reply<T> answer, Use use) {
  if (auto admitted = admit(who); !admitted) return answer(admitted.failure());
  const auto go_on = [control = &services_.control, answer, use](const cluster_view& seen) {
    const auto picture = cluster_picture::of(control->view(), seen);
    picture ? use(*picture) : answer(picture.failure());
  };
  if (const auto here = observer_.look_here()) return go_on(*here);
  observer_.look([this, whose = who.account, answer, go_on](const cluster_view& seen) {
    services_.long_reads.submit(whose, [answer, go_on, seen](const result<void>& turn) {
      turn ? go_on(seen) : answer(turn.failure());
    });
  });
}

void control_cluster_gateway::status(const caller& who, reply<cluster_report> answer) {
  with_picture(who, answer, [this, answer](const cluster_picture& now) { answer(report(now)); });
}

void control_cluster_gateway::health(const caller& who, reply<cluster_health> answer) {
  with_picture(who, answer, [answer](const cluster_picture& now) { answer(now.health()); });
}

void control_cluster_gateway::members(const caller& who, reply<std::vector<member_report>> answer) {
  with_picture(who, answer, [answer](const cluster_picture& now) { answer(now.reports()); });
}

void control_cluster_gateway::shards(const caller& who, reply<std::vector<shard_report>> answer) {
  with_picture(who, answer, [answer](const cluster_picture& now) { answer(now.shard_reports()); });
}

result<void> control_cluster_gateway::readiness() const {
  if (services_.is_stopping) return refused_stopping();
  if (space_.current() != storage::disk_space::level::ample) {
    return error(errc::unavailable, "no_space",
                 "the data directory's disk has " + space_.shortage());
  }
  if (troubles_) {
    auto known = troubles_();
    if (const auto* stall = cluster::find_stall(known[self_]))
      return error(errc::unavailable, "stalled", "this node " + stall->what).hinting(stall->remedy);
  }
  if (services_.control.status().leader.is_none()) {
    return error(errc::unavailable, "no_leader", "the cluster has no leader");
  }
  return {};
}

cluster_report control_cluster_gateway::report(const cluster_picture& now) const {
  const auto state = services_.control.view();
  const auto consensus = services_.control.status();
  cluster_report answer;
  if (const auto cluster = cluster_of(state)) answer.cluster = *cluster;
  if (const auto level = cluster_feature_level(state)) answer.feature_level = *level;
  answer.node_name = now.name_of(self_);
  answer.leader_name = now.name_of(now.view.leader);
  answer.term = consensus.term;
  answer.commit_index = consensus.commit_index;
  answer.applied_index = consensus.applied_index;
  const auto members = now.reports();
  answer.members = static_cast<uint32_t>(members.size());
  answer.members_up =
      static_cast<uint32_t>(std::ranges::count(members, member_state::up, &member_report::state));
  answer.shard_count = now.settings.shard_count;
  answer.version = version_;
  return answer;
}

void control_cluster_gateway::create_join_token(const caller& who, std::chrono::seconds life,
                                                reply<shown_join_token> answer) {
  if (auto admitted = admit(who); !admitted) return answer(admitted.failure());
  const auto authority = find_authority(services_.control.view());
  if (!authority) return answer(authority.failure());
  if (!*authority) {
    return answer(error(errc::failed_precondition, "no_cluster_address",
                        "no node of the cluster listens for others, so none can join")
                      .hinting("start this node with --cluster HOST:PORT"));
  }
  auto made = cluster::make_join_token((*authority)->certificate, life, services_.time.now(),
                                       services_.random);
  if (!made) return answer(made.failure());
  shown_join_token shown{made->text, made->row.expires_at};
  services_.proposer.propose(
      who, statushive::create_join_token{std::move(made->row)},
      [answer = std::move(answer), shown = std::move(shown)](const command_result& outcome) {
        if (!outcome) return answer(outcome.failure());
        answer(shown);
      });
}

void control_cluster_gateway::change_member(const caller& who, const std::string& member,
                                            member_operation what, quorum_guard guard,
                                            reply<member_report> answer) {
  const auto change = [this, who, member, what, guard, answer](const cluster_picture& now) {
    const auto found = now.find(member);
    if (!found) return answer(found.failure());
    if (takes_a_vote(what) && guard == quorum_guard::keeps) {
      if (const auto safe = now.check_quorum_without(*found); !safe) return answer(safe.failure());
    }
    services_.proposer.propose(who, update_member{found->id, patch_of(what)},
                               [answer, now](const command_result& outcome) {
                                 if (!outcome) return answer(outcome.failure());
                                 const auto changed = decode<statushive::member>(*outcome);
                                 if (!changed) return answer(changed.failure());
                                 answer(now.report_of(*changed));
                               });
  };
  with_picture(who, answer, change);
}

void control_cluster_gateway::transfer_leadership(const caller& who,
                                                  const std::optional<std::string>& member,
                                                  reply<member_report> answer) {
  const auto transfer = [this, who, member, answer](const cluster_picture& now) {
    node_id to;
    if (member) {
      const auto found = now.find(*member);
      if (!found) return answer(found.failure());
      const auto report = now.report_of(*found);
      if (report.role == "leader") return answer(report);
      if (report.role != "follower") {
        return answer(error(errc::failed_precondition, "not_a_voter",
                            found->name + " has no vote, so it cannot lead")
                          .hinting("promote it first"));
      }
      to = found->id;
    }
    const auto show_leader = [answer](const cluster_picture& then) {
      const auto leader = std::ranges::find(then.members, then.view.leader, &member::id);
      if (leader != then.members.end()) return answer(then.report_of(*leader));
      answer(error(errc::unavailable, "no_leader", "the cluster has no leader yet"));
    };
    const auto look_again = [this, who, answer, show_leader](const result<void>& reached) {
      if (!reached) return answer(reached.failure());
      services_.long_reads.submit(who.account, [=, this](const result<void>& turn) {
        turn ? with_picture(who, answer, show_leader) : answer(turn.failure());
      });
    };
    services_.control.transfer_leadership(to, [this, answer, look_again](const result<void>& done) {
      if (!done) return answer(done.failure());
      // The barrier waits until this node knows who leads now.
      services_.control.read_barrier(look_again);
    });
  };
  with_picture(who, answer, transfer);
}

void control_cluster_gateway::move_shard(const caller& who, shard_number which,
                                         const std::string& member, reply<shard_report> answer) {
  with_picture(who, answer, [this, who, which, member, answer](const cluster_picture& now) {
    const auto row = find_shard(now, which);
    if (!row) return answer(row.failure());
    const auto to = now.find(member);
    if (!to) return answer(to.failure());
    if (row->owner == to->id) return answer(shard_report{*row, to->name});
    if (std::ranges::find(row->in_sync, to->id) == row->in_sync.end()) {
      return answer(error(errc::failed_precondition, "not_in_sync",
                          to->name + " does not have all heartbeats of shard " +
                              std::to_string(which.value()))
                        .hinting("only a node that the shard lists as in sync can take it"));
    }
    auto changed = *row;
    changed.owner = to->id;
    propose_move(who, changed, answer);
  });
}

void control_cluster_gateway::propose_move(const caller& who, const shard& changed,
                                           reply<shard_report> answer) {
  // The row's revision sees to it that nobody else's assignment is undone.
  assign_shards body{
      {{changed.number, changed.revision, changed.owner, changed.replicas, changed.in_sync}}};
  const auto show = [this, number = changed.number]() -> result<shard_report> {
    const auto state = services_.control.view();
    const auto row = find_shard(state, number);
    if (!row) return row.failure();
    if (!*row) return no_such_shard(number);
    const auto owner = find_member(state, (*row)->owner);
    if (!owner) return owner.failure();
    return shard_report{**row, *owner ? (*owner)->name : std::string()};
  };
  services_.proposer.propose(
      self_, std::move(body),
      [this, whose = who.account, answer = std::move(answer), show](const command_result& outcome) {
        if (!outcome) return answer(outcome.failure());
        if (*outcome == "1") return read_later(services_, whose, answer, show);
        answer(error(errc::aborted, "shard_changed",
                     "the shard's nodes were changed meanwhile, look again"));
      });
}

uint64_t control_cluster_gateway::applied_index() const {
  return services_.control.status().applied_index;
}

std::optional<std::chrono::milliseconds> control_cluster_gateway::staleness() const {
  return services_.control.staleness();
}

void control_cluster_gateway::when_applied(uint64_t index, reply<void> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  services_.control.when_applied(index, [this, answer](const result<void>& reached) {
    late_requests_.submit({}, [answer, reached](const result<void>& turn) {
      if (!turn) return answer(turn.failure());
      if (reached || reached.failure().reason() != "not_applied_yet") return answer(reached);
      answer(error(errc::unavailable, "not_applied_yet",
                   "this node does not have yet what the header X-Index names")
                 .retrying_after(std::chrono::seconds(1)));
    });
  });
}

void control_cluster_gateway::catch_up(reply<void> answer) {
  const auto behind = [] {
    return error(errc::unavailable, "not_applied_yet",
                 "this node cannot confirm with a leader that its data is current")
        .hinting("try another node, or again later")
        .retrying_after(std::chrono::seconds(1));
  };
  const auto members = services_.control.status().members;
  if (members.size() == 1 && members.front().id == self_) return answer({});
  if (services_.is_stopping || staleness() > patience) return answer(behind());
  services_.control.read_barrier([this, answer, behind](const result<void>& reached) {
    late_requests_.submit({}, [answer, behind, reached](const result<void>& turn) {
      answer(turn && reached ? result<void>() : behind());
    });
  });
}

}  // namespace statushive
