#include "actors/gateway/fleet/control_vantage_gateway.hpp"

#include <algorithm>

#include "actors/gateway/checks/check_secrets.hpp"
#include "actors/gateway/fleet/gathering.hpp"
#include "actors/gateway/history/monitor_access.hpp"
#include "actors/gateway/history/node_names.hpp"
#include "actors/gateway/node_hooks.hpp"
#include "actors/gateway/refusals.hpp"
#include "storage/store/cluster/member_store.hpp"
#include "storage/store/cluster/settings_store.hpp"
#include "storage/store/cluster/shard_store.hpp"

namespace statushive {
namespace {

constexpr size_t trying_accounts_max = 4096;
constexpr std::chrono::seconds load_patience{1};

result<node_id> checker_of(const storage::table_reader& state, const monitor_id& id) {
  const auto rules = current_settings(state);
  const auto row = rules ? find_shard(state, shard_of(id, rules->shard_count)) : rules.failure();
  if (!row) return row.failure();
  return row->value_or(shard()).owner;
}

}  // namespace

const record& node_load::rows() {
  return record::numbered<"node load", &node_load::node, &node_load::checks_per_minute,
                          &node_load::start_delay_p99, &node_load::disk_free_bytes,
                          &node_load::disk_total_bytes, &node_load::heartbeat_files_bytes>();
}

control_vantage_gateway::control_vantage_gateway(const gateway_services& shared,
                                                 cluster::questions* peers, node_id self)
    : services_(shared), peers_(peers), self_(self), trials_(trying_accounts_max, shared.time) {
  if (peers_ == nullptr) return;
  peers_->serve(cluster::question::check_now, [this](node_id, const std::string& asked,
                                                     const cluster::questions::respond& answer) {
    const auto subject = decode<monitor>(asked);
    if (!subject) return answer(subject.failure());
    services_.hooks->check_now(*subject, [answer](const result<heartbeat>& beat) {
      beat ? answer(encode(*beat)) : answer(beat.failure());
    });
  });
  peers_->serve(cluster::question::load,
                [this](node_id, const std::string&, const cluster::questions::respond& answer) {
                  answer(encode(services_.hooks->load()));
                });
}

void control_vantage_gateway::try_check(const caller& who, monitor_spec spec,
                                        reply<std::vector<tried_check>> answer) {
  const auto members = members_for(who, role::editor);
  if (!members) return answer(members.failure());
  if (spec.name.empty()) spec.name = "a trial";
  if (auto sound = admit_spec(spec, services_.key, services_.random); !sound)
    return answer(sound.failure());
  if (auto open = check_target(services_.control.view(), spec); !open)
    return answer(open.failure());
  if (auto counted = count_trial(who); !counted) return answer(counted.failure());
  spec.timeout = std::min<std::chrono::milliseconds>(spec.timeout, trial_timeout_max);
  const auto put = gathering<tried_check>(members->size(), std::move(answer));
  for (size_t i = 0; i < members->size(); ++i) {
    services_.hooks->check((*members)[i].id, spec,
                           [put, i, by = (*members)[i]](const result<tried_check>& found) {
                             auto shown = found ? *found : tried_check();
                             if (!found) shown.message = found.failure().message();
                             shown.node = by.name;
                             shown.zone = by.zone;
                             put(i, std::move(shown));
                           });
  }
}

result<void> control_vantage_gateway::count_trial(const caller& who) {
  const auto standing = trials_.take(who.account.raw(), trials_max);
  if (standing.is_admitted) return {};
  return error(errc::resource_exhausted, "rate_limited",
               "an account may try " + std::to_string(trials_max.count) + " checks a minute")
      .retrying_after(standing.reset);
}

void control_vantage_gateway::check_now(const caller& who, const monitor_id& id,
                                        reply<shown_heartbeat> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  const auto state = services_.control.view();
  const auto allowed = require_role(who, role::editor);
  const auto subject = allowed ? owned_monitor(state, who, id) : allowed.failure();
  const auto owner = subject ? checker_of(state, id) : subject.failure();
  const auto names = owner ? node_names::at(state) : owner.failure();
  if (!names) return answer(names.failure());
  if (!subject->spec.active)
    return answer(invalid_field("active", "is false: a paused monitor is not checked"));
  if (auto counted = count_trial(who); !counted) return answer(counted.failure());
  const auto show = [names = *names, owner = *owner, answer](const result<heartbeat>& beat) {
    if (beat) return answer(names.shown(*beat));
    answer(error(errc::unavailable, "unanswered",
                 names.of(owner) + " has not checked it: " + beat.failure().message()));
  };
  if (peers_ == nullptr || *owner == self_) return services_.hooks->check_now(*subject, show);
  // A check of the former target may have to end first.
  peers_->ask(*owner, cluster::question::check_now, encode(*subject),
              2 * subject->spec.timeout + load_patience, [show](const result<std::string>& said) {
                show(said ? decode<heartbeat>(*said) : said.failure());
              });
}

void control_vantage_gateway::loads(const caller& who, reply<std::vector<node_load>> answer) {
  const auto members = members_for(who, role::admin);
  if (!members) return answer(members.failure());
  if (peers_ == nullptr) return answer(std::vector{services_.hooks->load()});
  const auto put = gathering<node_load>(members->size(), [answer](std::vector<node_load> all) {
    std::erase(all, node_load());
    answer(std::move(all));
  });
  for (size_t i = 0; i < members->size(); ++i) {
    peers_->ask((*members)[i].id, cluster::question::load, {}, load_patience,
                [put, i](const result<std::string>& said) {
                  const auto load = said ? decode<node_load>(*said) : said.failure();
                  put(i, load ? *load : node_load());
                });
  }
}

void control_vantage_gateway::stop() {
  if (peers_ == nullptr) return;
  peers_->serve(cluster::question::load, nullptr);
  peers_->serve(cluster::question::check_now, nullptr);
}

result<std::vector<member>> control_vantage_gateway::members_for(const caller& who,
                                                                 role needed) const {
  if (services_.is_stopping) return refused_stopping();
  if (auto allowed = require_role(who, needed); !allowed) return allowed.failure();
  auto members = list_members(services_.control.view());
  if (members) std::ranges::sort(*members, {}, &member::name);
  return members;
}

}  // namespace statushive
