// The rows by which the parts of a node show their figures.

#include "proto/vocabulary/figures.hpp"

#include <map>
#include <set>
#include <tuple>

#include <boost/test/unit_test.hpp>

#include "actors/checks/check_engine.hpp"
#include "actors/gateway/control/account_sweeper.hpp"
#include "actors/gateway/control/control_backup_gateway.hpp"
#include "actors/gateway/control/control_event_gateway.hpp"
#include "actors/gateway/control/control_history_gateway.hpp"
#include "actors/gateway/control/control_public_page_gateway.hpp"
#include "actors/gateway/control/control_session_gateway.hpp"
#include "actors/gateway/identity/rate_limiter.hpp"
#include "actors/gateway/pages/pages_in_use.hpp"
#include "actors/gateway/proposals/command_proposer.hpp"
#include "actors/roles/node_counters.hpp"
#include "cluster/admission/admission.hpp"
#include "cluster/admission/certificate_upkeep.hpp"
#include "cluster/control/control_plane.hpp"
#include "cluster/exchange/questions.hpp"
#include "cluster/link/link.hpp"
#include "cluster/placement/steward.hpp"
#include "cluster/replication/replicator.hpp"
#include "proto/vocabulary/overloaded.hpp"
#include "rest/http/server.hpp"
#include "rest/metrics/process_figures.hpp"
#include "storage/database/database_figures.hpp"
#include "storage/heartbeat/heartbeat_database.hpp"
#include "storage/heartbeat/journal/journal_writer.hpp"
#include "storage/store/records/bounded_table.hpp"
#include "storage/upkeep/heartbeat_keeper.hpp"

namespace statushive {

BOOST_AUTO_TEST_SUITE(figures_test)

namespace {

using every_struct = std::tuple<
    actors::node_counters, checks::check_engine::statistics, command_proposer::statistics,
    account_sweeper::statistics, control_backup_gateway::statistics,
    control_event_gateway::statistics, control_history_gateway::export_counters,
    control_public_page_gateway::statistics, control_session_gateway::statistics,
    rate_limiter::statistics, pages_in_use::statistics, cluster::admission::statistics,
    cluster::certificate_upkeep::statistics, cluster::control_plane::routing_counters,
    cluster::consensus_status, cluster::consensus_counters, cluster::questions::statistics,
    cluster::link::statistics, cluster::link::peer_statistics, cluster::steward::statistics,
    cluster::journal_replication::statistics, cluster::day_copier::statistics,
    http::server::statistics, rest::process_figures, storage::database_figures,
    storage::heartbeat_database::statistics, storage::journal_writer::statistics,
    storage::row_counts, storage::heartbeat_keeper::statistics>;

/// Changes the member, and says what is to be shown of it then.
template <class Member>
double move(Member& member, int64_t to) {
  if constexpr (std::is_same_v<Member, bool>) {
    member = true;
    return 1;
  } else if constexpr (std::is_same_v<Member, histogram::snapshot>) {
    member.counts = {static_cast<uint64_t>(to)};
  } else if constexpr (std::is_assignable_v<Member&, timestamp>) {
    member = from_ms(to * 1000);
  } else if constexpr (std::is_assignable_v<Member&, std::chrono::seconds>) {
    member = std::chrono::seconds(to);
  } else if constexpr (std::is_arithmetic_v<Member>) {
    member = static_cast<Member>(to);
  } else {
    member = static_cast<uint64_t>(to);
  }
  return static_cast<double>(to);
}

/// By name and the value of the last label.
std::map<std::string, double> samples_of(const figure_list& all) {
  std::map<std::string, double> samples;
  for (const auto& [name, family] : all.families()) {
    for (const auto& [labels, value] : family.samples) {
      const auto* counts = std::get_if<histogram::snapshot>(&value);
      samples[std::string(name) + ' ' + (labels.empty() ? "" : labels.back().second)] +=
          counts != nullptr ? static_cast<double>(counts->count()) : std::get<double>(value);
    }
  }
  return samples;
}
template <class Of>
std::map<std::string, double> samples_of(const Of& now) {
  figure_list all;
  all.add(now);
  return samples_of(all);
}

BOOST_AUTO_TEST_CASE_TEMPLATE(each_row_moves_with_a_member_of_its_own, Of, every_struct) {
  Of now{};
  std::set<ptrdiff_t> members;
  std::map<std::string, double> expected;
  for (const auto& row : Of::figures) {
    const auto sample = std::string(row.name) + ' ' + std::string(row.label_value);
    const auto move_member = [&](auto member) {
      const auto place =
          reinterpret_cast<const char*>(&(now.*member)) - reinterpret_cast<const char*>(&now);
      // One that has a family may be a queue's figure, too.
      const bool is_first = members.insert(place).second;
      BOOST_TEST((is_first || row.name.starts_with("statushive_queue_")), sample);
      BOOST_TEST(expected.emplace(sample, move(now.*member, 1000 + place)).second, sample);
    };
    std::visit(overloaded{[&](uint64_t bound) { expected[sample] = static_cast<double>(bound); },
                          [](double (*)(const Of&)) {}, move_member},
               row.value);
  }
  const auto shown = samples_of(now);
  for (const auto& [sample, value] : expected)
    BOOST_TEST(shown.at(sample) == value, sample);
}

BOOST_AUTO_TEST_CASE(what_there_is_none_of_is_left_out) {
  const std::string completed = "statushive_backup_completed_timestamp_seconds ";
  control_backup_gateway::statistics backups;
  BOOST_TEST(!samples_of(backups).contains(completed));
  backups.completed_at = from_ms(1'500);
  BOOST_TEST(samples_of(backups).at(completed) == 1.5);

  // A node that has not sealed yet is not decades behind.
  const std::string sealed_until = "statushive_heartbeats_sealed_until_timestamp_seconds ";
  storage::heartbeat_database::statistics heartbeats;
  BOOST_TEST(!samples_of(heartbeats).contains(sealed_until));
  heartbeats.sealed_through_hour = 1;
  BOOST_TEST(samples_of(heartbeats).at(sealed_until) == 7200);

  const std::string round_trip = "statushive_peer_round_trip_seconds ";
  cluster::link::peer_statistics peer;
  peer.round_trip = std::chrono::milliseconds(250);
  peer.outstanding_bytes = {1000, 400, 5};
  BOOST_TEST(!samples_of(peer).contains(round_trip));
  peer.is_up = true;
  BOOST_TEST(samples_of(peer).at(round_trip) == 0.25);
  BOOST_TEST(samples_of(peer).at("statushive_peer_outstanding_bytes ") == 1405);
}

BOOST_AUTO_TEST_CASE(a_state_that_cannot_be_read_shows_nothing) {
  figure_list all;
  all.add(result<storage::row_counts>(error(errc::corruption, "corrupt", "damaged")));
  BOOST_TEST(all.families().empty());
  all.add(result<storage::row_counts>(storage::row_counts()));
  BOOST_TEST(!all.families().empty());
}

BOOST_AUTO_TEST_CASE(what_is_computed_of_several_members_is_right) {
  cluster::consensus_status status;
  BOOST_TEST(samples_of(status).at("statushive_consensus_is_leader ") == 0);
  BOOST_TEST(samples_of(status).at("statushive_consensus_has_leader ") == 0);
  using cluster::voting;
  status.role = cluster::consensus_role::leader;
  status.leader = node_id(1);
  status.members = {{node_id(1), voting::voter, 1},
                    {node_id(2), voting::voter, 1},
                    {node_id(3), voting::learner, {}}};
  const auto leading = samples_of(status);
  BOOST_TEST(leading.at("statushive_consensus_is_leader ") == 1);
  BOOST_TEST(leading.at("statushive_consensus_has_leader ") == 1);
  BOOST_TEST(leading.at("statushive_consensus_members voter") == 2);
  BOOST_TEST(leading.at("statushive_consensus_members learner") == 1);

  cluster::steward::statistics leases;
  leases.take_overs = 5;
  leases.take_overs_unclean = 2;
  BOOST_TEST(samples_of(leases).at("statushive_shard_takeovers_total complete") == 3);
  cluster::day_copier::statistics days;
  days.heartbeats_copied = 9;
  days.heartbeats_repaired = 2;
  BOOST_TEST(samples_of(days).at("statushive_copied_heartbeats_total new_copy") == 7);
}

BOOST_AUTO_TEST_CASE(checks_count_by_type_result_and_reason) {
  actors::node_counters now;
  now.results.at(static_cast<size_t>(monitor_type::http))[check_result::no_data] = 4;
  now.failures[failure_reason::dns_timeout] = 6;
  now.failures[failure_reason::none] = 7;
  now.monitors_in[monitor_state::down] = 9;
  now.start_delays.observe(std::chrono::milliseconds(30));
  figure_list all;
  now.show(all);
  const auto shown = samples_of(all);
  BOOST_TEST(shown.at("statushive_checks_total no_data") == 4);
  BOOST_TEST(shown.at("statushive_check_failures_total dns_timeout") == 6);
  BOOST_TEST(!shown.contains("statushive_check_failures_total none"));
  BOOST_TEST(shown.at("statushive_monitors down") == 9);
  BOOST_TEST(shown.at("statushive_schedule_lag_seconds ") == 1);
  BOOST_TEST(shown.contains("statushive_check_duration_seconds http"));
}

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive
