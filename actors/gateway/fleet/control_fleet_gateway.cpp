#include "actors/gateway/fleet/control_fleet_gateway.hpp"

#include <algorithm>

#include "actors/gateway/fleet/alert_coverage.hpp"
#include "actors/gateway/fleet/bulk_update.hpp"
#include "actors/gateway/fleet/outage_listing.hpp"
#include "actors/gateway/history/history_range.hpp"
#include "actors/gateway/history/monitor_access.hpp"
#include "actors/gateway/history/node_names.hpp"
#include "actors/gateway/refusals.hpp"
#include "cluster/reading/heartbeat_readers.hpp"
#include "proto/model/notifications/alert.hpp"
#include "storage/store/monitors/monitor_store.hpp"

namespace statushive {
namespace {

using latest_beats = std::vector<cluster::heartbeat_readers::latest>;
using certificate_ends = std::unordered_map<monitor_id, std::optional<timestamp>>;

result<certificate_ends> warned_certificates(const storage::table_reader& state,
                                             const account_id& account) {
  certificate_ends ends;
  const auto note = [&](const alert& one) {
    if (one.facts.topic != alert_topic::certificate || one.level != alert_level::wrong) return true;
    for (const auto& id : one.monitors)
      ends[id] = one.facts.until;
    return true;
  };
  auto read = visit_decoded(state, storage::table::alerts, decode<alert>, note, account.raw());
  if (!read) return read.failure();
  return ends;
}

void add_measurements(fleet_overview& to, const latest_beats& latest) {
  for (size_t i = 0; i < latest.size(); ++i) {
    const auto& beat = latest[i].beat;
    to.monitors[i].is_stale = latest[i].is_away;
    if (beat && beat->result != check_result::down)
      to.monitors[i].response_time = beat->response_time;
  }
}

std::vector<monitor_pulse> pulses_of(const cached_monitors& monitors, const latest_beats& latest,
                                     timestamp oldest) {
  std::vector<monitor_pulse> pulses;
  for (size_t i = 0; i < latest.size(); ++i) {
    std::vector checks(latest[i].earlier.rbegin(), latest[i].earlier.rend());
    if (latest[i].beat) checks.push_back(*latest[i].beat);
    std::erase_if(checks, [&](const heartbeat& one) { return one.slot < oldest; });
    pulses.push_back({monitors[i]->value().id, latest[i].is_away, std::move(checks)});
  }
  return pulses;
}

result<void> put_ids_for_filter(const monitor_cache& monitors, const account_id& account,
                                bulk_change& wanted) {
  if (!wanted.filter) return {};
  wanted.filter->limit = bulk_monitors_max;
  const auto listed = monitors.list(account, *wanted.filter);
  if (!listed) return listed.failure();
  const auto& found = *listed;
  if (found->total > bulk_monitors_max) {
    return invalid_field("filter", "lets " + std::to_string(found->total) +
                                       " monitors through, at most " +
                                       std::to_string(bulk_monitors_max) + " are allowed")
        .hinting("send their ids in parts");
  }
  for (const auto& one : found->monitors)
    wanted.ids.push_back(one->value().id);
  return {};
}

}  // namespace

void control_fleet_gateway::overview(const caller& who, reply<fleet_overview> answer) {
  services_.long_reads.submit(who.account, [this, who, answer](const result<void>& turn) {
    auto stored = turn ? stored_overview(who) : turn.failure();
    if (!stored) return answer(stored.failure());
    const auto shown = std::make_shared<fleet_overview>(*std::move(stored));
    std::vector<const monitor*> each;
    for (const auto& row : shown->monitors)
      each.push_back(row.monitor.get());
    parts_.heartbeats.latest_of(each, 0, [this, who, answer, shown](const latest_beats& latest) {
      add_measurements(*shown, latest);
      read_on(services_, who.account, answer, [shown] { return std::move(*shown); });
    });
  });
}

void control_fleet_gateway::pulses(const caller& who, std::vector<monitor_id> ids,
                                   reply<std::vector<monitor_pulse>> answer) {
  std::ranges::sort(ids);
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  services_.long_reads.submit(who.account, [this, who, ids, answer](const result<void>& turn) {
    auto monitors = turn ? parts_.monitors.cache().find(ids) : turn.failure();
    if (!monitors) return answer(monitors.failure());
    const auto oldest = oldest_shown_to(services_.control.view(), who, services_.time.now());
    if (!oldest) return answer(oldest.failure());
    std::erase_if(*monitors, [&](const auto& one) { return one->value().account != who.account; });
    parts_.heartbeats.latest_of(values_of(*monitors), pulse_checks_max - 1,
                                [answer, monitors, oldest](const latest_beats& latest) {
                                  answer(pulses_of(*monitors, latest, *oldest));
                                });
  });
}

void control_fleet_gateway::outages(const caller& who, const outage_query& query,
                                    reply<outage_list> answer) {
  if (auto sound = check_range(query.range); !sound) return answer(sound.failure());
  read_later(services_, who.account, std::move(answer),
             [this, who, query] { return stored_outages(who, query); });
}

void control_fleet_gateway::coverage(const caller& who, const std::optional<monitor_id>& only,
                                     reply<alert_coverage> answer) {
  read_later(
      services_, who.account, std::move(answer), [this, who, only]() -> result<alert_coverage> {
        const auto monitors = chosen_by(who, only);
        if (!monitors) return monitors.failure();
        return coverage_of(services_.control.view(), who.account, *monitors, only.has_value());
      });
}

void control_fleet_gateway::change(const caller& who, bulk_change wanted,
                                   reply<bulk_outcome> answer) {
  if (auto allowed = require_role(who, role::editor); !allowed) return answer(allowed.failure());
  services_.long_reads.submit(
      who.account, [this, who, wanted, answer](const result<void>& turn) mutable {
        const auto chosen =
            turn ? put_ids_for_filter(parts_.monitors.cache(), who.account, wanted) : turn;
        if (!chosen) return answer(chosen.failure());
        update_each(services_, parts_.monitors, who, wanted, answer);
      });
}

void control_fleet_gateway::exchange(const caller& who, bulk_exchange wanted,
                                     reply<bulk_results> answer) {
  if (auto allowed = require_role(who, role::editor); !allowed) return answer(allowed.failure());
  services_.long_reads.submit(who.account, [this, who, wanted, answer](const result<void>& turn) {
    turn ? exchange_each(services_, parts_.monitors, who, wanted, answer) : answer(turn.failure());
  });
}

result<cached_monitors> control_fleet_gateway::all_of(const account_id& account) const {
  const auto listed =
      list_monitors(services_.control.view(), account, {}, {overview_monitors_max, 0});
  if (!listed) return listed.failure();
  return parts_.monitors.cache().find(listed->ids);
}

result<cached_monitors> control_fleet_gateway::chosen_by(
    const caller& who, const std::optional<monitor_id>& only) const {
  if (!only) return all_of(who.account);
  if (const auto own = owned_monitor(services_.control.view(), who, *only); !own)
    return own.failure();
  return parts_.monitors.cache().find({&*only, 1});
}

result<fleet_overview> control_fleet_gateway::stored_overview(const caller& who) const {
  // Before the rows: they may be newer than the event, never older.
  const auto as_of = parts_.events.latest();
  const auto monitors = all_of(who.account);
  if (!monitors) return monitors.failure();
  const auto state = services_.control.view();
  const auto now = services_.time.now();
  const auto oldest = oldest_shown_to(state, who, now);
  if (!oldest) return oldest.failure();
  const auto counts = monitor_counts_of(state, who.account);
  if (!counts) return counts.failure();
  const auto names = node_names::at(state);
  if (!names) return names.failure();
  const auto certificates = warned_certificates(state, who.account);
  if (!certificates) return certificates.failure();

  fleet_overview shown{as_of, now, names->of(parts_.self), counts->total, {}};
  shown.monitors.reserve(monitors->size());
  for (const auto& one : *monitors) {
    const auto past = one->past(state);
    if (!past) return past.failure();
    auto& row = shown.monitors.emplace_back();
    row.monitor = {one, &one->value()};
    row.uptime_30d_basis_points =
        uptime_of(**past, std::max(*oldest, now - std::chrono::days(30)), now);
    row.day = day_of(**past, now);
    if (const auto end = certificates->find(row.monitor->id); end != certificates->end())
      row.certificate_expires_at = end->second;
  }
  return shown;
}

result<outage_list> control_fleet_gateway::stored_outages(const caller& who,
                                                          outage_query query) const {
  const auto state = services_.control.view();
  const auto now = services_.time.now();
  const auto oldest = oldest_shown_to(state, who, now);
  if (!oldest) return oldest.failure();
  auto& range = query.range;
  range.from =
      std::max(*oldest, range.from.value_or(range.to.value_or(now) - std::chrono::days(1)));
  range.to = range.to.value_or(timestamp::max());
  const auto monitors = chosen_by(who, query.monitor);
  if (!monitors) return monitors.failure();
  return list_outages(state, *monitors, query);
}

}  // namespace statushive
