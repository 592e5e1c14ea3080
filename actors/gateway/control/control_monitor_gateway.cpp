#include "actors/gateway/control/control_monitor_gateway.hpp"

#include <utility>

#include "actors/gateway/checks/check_secrets.hpp"
#include "actors/gateway/history/latest_heartbeats.hpp"
#include "actors/gateway/history/monitor_access.hpp"
#include "actors/gateway/list_bounds.hpp"
#include "actors/gateway/proposals/repetition.hpp"
#include "actors/gateway/refusals.hpp"
#include "cluster/control/control_plane.hpp"
#include "cluster/reading/heartbeat_readers.hpp"
#include "storage/heartbeat/heartbeat_history.hpp"
#include "storage/store/monitors/monitor_store.hpp"

namespace statushive {
namespace {

using storage::heartbeat_history;

/// What `uptime_30d` and `avg_response_ms` look back on.
constexpr std::chrono::hours statistics_window{30 * 24};

result<monitor_details> details(monitor subject, const heartbeat_history& history, timestamp now) {
  auto summary = history.summary(subject.number, now, now - statistics_window);
  // The cluster knows the monitor's state, whoever has its heartbeats.
  if (!summary && summary.failure().reason() == "heartbeats_away") {
    return monitor_details{{std::move(subject), {}, true}, {}};
  }
  if (!summary) return summary.failure();
  monitor_statistics statistics{summary->window.uptime_basis_points(),
                                summary->window.average_response_ms()};
  return monitor_details{{std::move(subject), std::move(summary->latest)}, statistics};
}

}  // namespace

control_monitor_gateway::control_monitor_gateway(const gateway_services& shared,
                                                 const cluster::heartbeat_readers& heartbeats)
    : services_(shared), heartbeats_(heartbeats), cache_(shared.control) {}

void control_monitor_gateway::list(const caller& who, const monitor_query& query,
                                   reply<monitor_list> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (auto sound = check_page(query.limit, monitor_list_limit_max, query.offset); !sound) {
    return answer(sound.failure());
  }
  if (query.offset <= short_walk_rows_max && !query.is_search())
    return page(who.account, query, std::move(answer));
  services_.long_reads.submit(who.account, [this, account = who.account, query,
                                            answer = std::move(answer)](const result<void>& turn) {
    if (!turn) return answer(turn.failure());
    page(account, query, answer);
  });
}

void control_monitor_gateway::show(const caller& who, const monitor_id& id,
                                   reply<monitor_details> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  auto subject = owned_monitor(services_.control.view(), who, id);
  if (!subject) return answer(subject.failure());
  const auto from = heartbeats_.of(id);
  if (!from) return answer(from.failure());
  const auto now = services_.time.now();
  if (from->is_here) return answer(details(*std::move(subject), *from->history, now));
  read_later(services_.peer_reads, who.account, std::move(answer),
             [subject = *std::move(subject), history = from->history, now] {
               return details(subject, *history, now);
             });
}

void control_monitor_gateway::create(const caller& who, monitor_draft draft,
                                     reply<monitor_overview> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  auto spec = complete(who, std::move(draft));
  if (!spec) return answer(spec.failure());
  auto& proposer = services_.proposer;
  create_monitor body{proposer.make_id<monitor_id>(), who.account, *std::move(spec)};
  proposer.propose(who, std::move(body), overview_to(std::move(answer)));
}

void control_monitor_gateway::update(const caller& who, const monitor_id& id, monitor_patch patch,
                                     reply<monitor_overview> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (auto sound = admit(who, id, patch); !sound) return answer(sound.failure());
  patch.forget(&monitor_spec::type);  // It is as it was, and no command has it.
  services_.proposer.propose(who, update_monitor{id, std::move(patch)},
                             overview_to(std::move(answer)));
}

void control_monitor_gateway::remove(const caller& who, const monitor_id& id, reply<void> answer) {
  if (services_.is_stopping) return answer(refused_stopping());
  if (auto sound = check_removal(who, id); !sound) return answer(sound.failure());
  services_.proposer.propose(who, delete_monitor{id}, told_to(std::move(answer)));
}

void control_monitor_gateway::page(const account_id& account, const monitor_query& query,
                                   reply<monitor_list> answer) const {
  const auto found = cache_.list(account, query);
  if (!found) return answer(found.failure());
  heartbeats_.latest_of(
      values_of((*found)->monitors), 0, [listed = *found, answer = std::move(answer)](auto latest) {
        monitor_list shown{std::vector<monitor_overview>(latest.size()), listed->total};
        for (size_t i = 0; i < latest.size(); ++i) {
          shown.monitors[i].monitor = listed->monitors[i]->value();
          shown.monitors[i].latest = std::move(latest[i].beat);
          shown.monitors[i].is_stale = latest[i].is_away;
        }
        answer(std::move(shown));
      });
}

/// The spec to create, checked.
result<monitor_spec> control_monitor_gateway::complete(const caller& who,
                                                       monitor_draft draft) const {
  if (auto allowed = require_role(who, role::editor); !allowed) return allowed.failure();
  if (!draft.has_interval) draft.spec.interval = default_interval_of(who.plan);
  if (auto sound = admit_spec(draft.spec, services_.key, services_.random); !sound)
    return sound.failure();
  const auto now = services_.control.view();
  const auto is_made = is_repetition(now, who, services_.time.now());
  if (!is_made) return is_made.failure();
  if (!*is_made) {
    if (auto allowed = check_target(now, draft.spec); !allowed) return allowed.failure();
    if (auto paid = validate_interval(draft.spec, who.plan); !paid) return paid.failure();
  }
  return std::move(draft.spec);
}

result<void> control_monitor_gateway::admit(const caller& who, const monitor_id& id,
                                            monitor_patch& patch) const {
  if (auto allowed = require_role(who, role::editor); !allowed) return allowed;
  const auto now = services_.control.view();
  auto subject = owned_monitor(now, who, id);
  if (!subject) return subject.failure();
  const auto merged = changed(subject->spec, patch);
  if (merged.type != subject->spec.type) {
    return invalid_field("type", "is " + std::string(name_of(subject->spec.type)) +
                                     " for good, and cannot become " +
                                     std::string(name_of(merged.type)))
        .hinting("create another monitor");
  }
  if (auto sound = admit_patch(patch, subject->spec, services_.key, services_.random); !sound)
    return sound;
  if (merged.url != subject->spec.url) {
    if (auto allowed = check_target(now, merged); !allowed) return allowed;
  }
  // An interval that nobody chose now may wait for the sweep that a move to another plan began.
  if (!patch.find(&monitor_spec::interval)) return {};
  return validate_interval(merged, who.plan);
}

result<void> control_monitor_gateway::check_removal(const caller& who, const monitor_id& id) const {
  if (auto allowed = require_role(who, role::editor); !allowed) return allowed;
  auto subject = owned_monitor(services_.control.view(), who, id);
  if (!subject) return subject.failure();
  return {};
}

/// Answers with the monitor that a command made or changed, or that an earlier one made under the
/// same idempotency key.
command_proposer::done control_monitor_gateway::overview_to(reply<monitor_overview> answer) const {
  return [&heartbeats = heartbeats_, answer = std::move(answer)](const command_result& outcome) {
    if (!outcome) return answer(outcome.failure());
    auto made = decode<monitor>(*outcome);
    if (!made) return answer(made.failure());
    add_latest(heartbeats, {*std::move(made)},
               [answer](result<std::vector<monitor_overview>> shown) {
                 if (!shown) return answer(shown.failure());
                 answer(std::move(shown->front()));
               });
  };
}

}  // namespace statushive
