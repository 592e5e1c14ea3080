#include "actors/roles/node_counters.hpp"

#include <string>

namespace statushive::actors {
namespace {

/// What enum_names says of a number that is no value.
constexpr std::string_view unknown_name = "?";

template <class Enum, size_t N>
void add_each(figure_list& out, std::string_view name, std::string_view help,
              std::string_view label, const node_counters::counters_of<Enum, N>& counters,
              const figure_list::labels& with = {}, size_t first = 0) {
  for (size_t i = first; i < N; ++i) {
    const auto value = static_cast<Enum>(i);
    if (name_of(value) == unknown_name) continue;
    auto all = with;
    all.emplace_back(label, name_of(value));
    out.add(name, help, counters[value], std::move(all));
  }
}

}  // namespace

const figure_rows<node_counters> node_counters::figures = {
    {&node_counters::shards, "statushive_shards", "Shards that this node owns."},
    {&node_counters::shards_taken_over, "statushive_shards_taken_over_total",
     "Shards that this node got from others since it started."},
    {&node_counters::checks_started, "statushive_checks_started_total",
     "Checks handed to the check engine."},
    {&node_counters::checks_repeated, "statushive_checks_repeated_total",
     "Failed checks that were repeated before the monitor counted as down."},
    {&node_counters::checks_lost, "statushive_checks_lost_total",
     "Checks that had no outcome long after their time-out."},
    {&node_counters::outcomes_dropped, "statushive_check_outcomes_dropped_total",
     "Outcomes of monitors that were changed, paused or deleted during the check."},
    {&node_counters::slots_skipped, "statushive_slots_skipped_total",
     "Times at which a monitor was due while its last check still ran or was repeated."},
    {&node_counters::slots_missed, "statushive_slots_missed_total",
     "Times at which a monitor was due and nothing started the check in time: the node slept, was "
     "overloaded, or its clock jumped."},
    {&node_counters::schedule_resets, "statushive_schedule_resets_total",
     "Monitors whose last check lay so far in the future that it was disregarded."},
    {&node_counters::clock_steps, "statushive_clock_steps_total",
     "Jumps of the wall clock, as each of the node's alarm wheels saw them."},
    {&node_counters::heartbeats_pending, "statushive_heartbeats_pending",
     "Heartbeats that the journal has not written yet."},
    {&node_counters::heartbeats_shed, "statushive_heartbeats_shed_total",
     "Heartbeats lost because the journal's queue or the disk was full."},
    {&node_counters::transitions_committed, "statushive_transitions_total",
     "Changes of a monitor's state, by what became of them. fenced: something else came first.",
     "outcome", "committed"},
    {&node_counters::transitions_fenced, "statushive_transitions_total", "", "outcome", "fenced"},
    {&node_counters::transitions_refused, "statushive_transitions_total", "", "outcome", "refused"},
    {&node_counters::transitions_retried, "statushive_transition_retries_total",
     "Changes of a monitor's state proposed again because the cluster could not answer."},
    {&node_counters::lease_waits, "statushive_transition_lease_waits_total",
     "Times at which such changes began to wait because the leader had not said that this node "
     "owns its shards."},
    {&node_counters::incident_trackers, "statushive_incident_trackers",
     "Outages of this node's monitors that automatic incidents follow."},
    {&node_counters::follows_committed, "statushive_incident_follows_total",
     "Changes of a monitor's state that an automatic incident had to follow, by whether they were.",
     "outcome", "committed"},
    {&node_counters::follows_refused, "statushive_incident_follows_total", "", "outcome",
     "refused"},
    {&node_counters::follows_retried, "statushive_incident_follow_retries_total",
     "Changes of automatic incidents proposed again because the cluster could not answer."},
    {&node_counters::monitors_forbidden, "statushive_monitors_forbidden",
     "Monitors without data because allow_targets does not open their address."},
    {&node_counters::state_loads, "statushive_state_loads_total",
     "Times at which the node read from the replicated state what it has to check."},
    {&node_counters::failures_confirmed, "statushive_confirmations_total",
     "Failures that would take a monitor down, by what became of them. contradicted: another node "
     "reaches the target; unconfirmed: too few said anything; own_trouble: this node cannot see or "
     "may be cut off, and there is no data.",
     "outcome", "confirmed"},
    {&node_counters::failures_contradicted, "statushive_confirmations_total", "", "outcome",
     "contradicted"},
    {&node_counters::failures_unconfirmed, "statushive_confirmations_total", "", "outcome",
     "unconfirmed"},
    {&node_counters::failures_doubted, "statushive_confirmations_total", "", "outcome",
     "own_trouble"},
    {&node_counters::confirmations_pending, "statushive_confirmations_pending",
     "Failures about which others are being asked."},
    {&node_counters::witness_checks, "statushive_witness_checks_total",
     "Checks that other nodes asked for.", "outcome", "done"},
    {&node_counters::witness_checks_refused, "statushive_witness_checks_total", "", "outcome",
     "refused"},
    {&node_counters::checks_in_flight, "statushive_queue_items", "", "queue", "checks"},
    {&node_counters::checks_refused, "statushive_queue_refusals_total", "", "queue", "checks"},
    {&node_counters::transitions_pending, "statushive_queue_items", "", "queue", "transitions"},
};

void node_counters::show(figure_list& out) const {
  out.add(*this);
  for (size_t i = 0; i < types_max; ++i) {
    const auto type = name_of(static_cast<monitor_type>(i));
    if (type == unknown_name) continue;
    const figure_list::labels of_type{{"type", std::string(type)}};
    add_each(out, "statushive_checks_total",
             "Checks that ended, by what they found. no_data: this node's own trouble spoiled the "
             "check.",
             "result", results[i], of_type);
    out.add("statushive_check_duration_seconds",
            "From a check's start to its end, redirects included; without those that have no data.",
            response_times[i].read(), of_type);
  }
  add_each(out, "statushive_check_failures_total",
           "Checks that did not find their target up, by reason.", "reason", failures, {},
           static_cast<size_t>(failure_reason::none) + 1);
  out.add(
      "statushive_schedule_lag_seconds",
      "From the time when a check was due to its start, without repeated ones. Beyond a second, "
      "this node has more to do than it can.",
      start_delays.read());
  for (const auto& [with, name] : names_of_enum<sense>.entries) {
    out.add("statushive_node_blind",
            "1 while the node cannot see: most of the targets that it reached lately fail with the "
            "one that failed. Its failures are no data, and others get its shards.",
            blinded_by[with] == 0 ? 0 : 1, {{"sense", std::string(name)}});
  }
  add_each(out, "statushive_monitors", "Monitors that this node checks, by their committed state.",
           "state", monitors_in);
}

}  // namespace statushive::actors
