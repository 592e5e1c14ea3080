#include "actors/outage/outage_reconciler.hpp"

#include <algorithm>
#include <optional>

#include <boost/test/unit_test.hpp>

#include "gateway_fixture.hpp"
#include "storage/store/monitors/late_outage_rows.hpp"

BOOST_AUTO_TEST_SUITE(outage_reconciler_test)

using namespace std::chrono_literals;
using namespace statushive;

namespace {

/// The real state machine with one monitor that is up, and a reconciler in virtual time.
struct reconciling_node : tests::gateway_fixture {
  reconciling_node() {
    restart();
    record(check_result::up);
    commit(monitor_state::up);
    pass(10s);
  }

  void restart() {
    const auto tails = [this](shard_number) { return arrived; };
    const auto write = [this](const storage::journal_entry& entry) {
      for (const auto& beat : entry.heartbeats)
        *std::ranges::find(heartbeats.beats, beat.slot, &heartbeat::slot) = beat;
    };
    reconciler.emplace(actors::outage_reconciler::parts{self.id, control, heartbeats, tails, write,
                                                        &lease, time, random});
  }
  void pass(std::chrono::seconds length) {
    for (; length > 0s; length -= 1s) {
      time.advance(1s);
      if (has_quorum) lease.renew(time.steady_now(), 1s);
      static_cast<void>(reconciler->turn());
    }
  }
  /// A check of this moment, of which the reconciler hears nothing.
  heartbeat& record(check_result found) {
    auto& beat = heartbeats.beats.emplace_back();
    beat.monitor = site.number;
    beat.slot = time.now();
    beat.node = self.id;
    beat.result = found;
    if (found == check_result::down) beat.reason = failure_reason::http_status;
    return beat;
  }
  /// The same as the monitor does it. Two seconds pass.
  void see(check_result found) {
    reconciler->note(site.id, record(found).slot);
    pass(2s);
  }
  void keep_failure() {
    auto& beat = record(check_result::down);
    beat = actors::as_kept_failure(beat);
    reconciler->note(site.id, beat.slot);
    pass(2s);
  }
  void commit(monitor_state to, std::optional<timestamp> slot = {}) {
    record_transition change;
    change.monitor = site.id;
    change.shard = shard_of(site.id, default_shard_count);
    change.epoch = epoch(1);
    change.from_version = find_monitor(control.view(), site.id).value()->standing.version;
    change.to = to;
    change.at = change.slot = slot.value_or(time.now());
    apply(change);
  }
  [[nodiscard]] std::vector<late_outage> late() const {
    return storage::late_outages_of(control.view(), site.number).value();
  }
  [[nodiscard]] int64_t proposals() const {
    return std::ranges::count_if(control.proposed(), [](const command& one) {
      return std::holds_alternative<record_late_outage>(one.body);
    });
  }
  [[nodiscard]] int64_t down_heartbeats() const {
    return std::ranges::count(heartbeats.beats, check_result::down, &heartbeat::result);
  }

  monitor site = make_monitor("site");
  bool has_quorum = true;
  cluster::owner_lease lease;
  storage::epoch_tails arrived;
  std::optional<actors::outage_reconciler> reconciler;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(an_outage_without_a_quorum_is_recorded_once_when_it_is_back,
                        reconciling_node) {
  has_quorum = false;
  const auto began_at = time.now();
  for (int i = 0; i < 8; ++i)
    see(check_result::down);
  see(check_result::up);
  pass(1min);
  BOOST_TEST(proposals() == 0);
  has_quorum = true;
  pass(5s);
  BOOST_TEST_REQUIRE(late().size() == 1U);
  BOOST_TEST((late()[0].began_at() == began_at));
  BOOST_TEST((late()[0].ended_at == began_at + 16s));
  BOOST_TEST(late()[0].failed_checks == 8U);
  pass(5min);
  restart();
  pass(1min);
  BOOST_TEST(proposals() == 1);
}

BOOST_FIXTURE_TEST_CASE(an_outage_that_was_committed_in_time_is_left_alone, reconciling_node) {
  commit(monitor_state::down);
  for (int i = 0; i < 8; ++i)
    see(check_result::down);
  commit(monitor_state::up);
  see(check_result::up);
  pass(1min);
  restart();
  pass(1min);
  BOOST_TEST(proposals() == 0);
}

BOOST_FIXTURE_TEST_CASE(a_node_that_starts_finds_what_it_could_not_commit, reconciling_node) {
  record(check_result::down);
  time.advance(5h);
  restart();
  pass(20s);
  BOOST_TEST(late().empty());  // It may still go on.
  record(check_result::up);
  pass(1min);
  BOOST_TEST(late().size() == 1U);
}

BOOST_FIXTURE_TEST_CASE(a_former_owners_outage_is_found_when_its_heartbeats_arrive,
                        reconciling_node) {
  record(check_result::down).node = node_id(9);
  pass(2s);
  record(check_result::up).node = node_id(9);
  pass(1min);
  BOOST_TEST(late().empty());
  arrived[epoch(0)] = 7;
  pass(5s);
  BOOST_TEST(late().size() == 1U);
}

BOOST_FIXTURE_TEST_CASE(kept_failures_become_down_only_when_their_outage_is_recorded,
                        reconciling_node) {
  control.fail_with(error(errc::unavailable, "no_leader", "there is no leader"));
  for (int i = 0; i < 3; ++i)
    keep_failure();
  see(check_result::up);
  pass(1min);
  BOOST_TEST(proposals() > 1);
  BOOST_TEST(down_heartbeats() == 0);
  control.fail_with({});
  pass(3min);
  BOOST_TEST(late().size() == 1U);
  BOOST_TEST(down_heartbeats() == 3);
}

BOOST_FIXTURE_TEST_CASE(kept_failures_that_another_node_contradicts_raise_no_alarm,
                        reconciling_node) {
  for (int i = 0; i < 3; ++i)
    keep_failure();
  record(check_result::up).node = node_id(9);
  pass(3min);
  BOOST_TEST(proposals() == 0);
  BOOST_TEST(down_heartbeats() == 0);
}

BOOST_FIXTURE_TEST_CASE(an_outage_that_outlasts_the_lost_quorum_counts_from_its_first_failure,
                        reconciling_node) {
  has_quorum = false;
  const auto began_at = time.now();
  for (int i = 0; i < 5; ++i)
    keep_failure();
  has_quorum = true;
  commit(monitor_state::down);
  see(check_result::down);
  pass(1min);
  BOOST_TEST(down_heartbeats() == 6);
  const auto history = storage::state_history_of(control.view(), site.number, 10).value();
  BOOST_TEST((history.front().to == monitor_state::down));
  BOOST_TEST((history.front().at == began_at));
}

BOOST_FIXTURE_TEST_CASE(a_second_outage_is_found_when_the_end_of_the_first_is_committed_late,
                        reconciling_node) {
  commit(monitor_state::down);
  see(check_result::down);
  const auto ended_at = time.now();
  see(check_result::up);
  see(check_result::down);
  see(check_result::up);
  pass(1min);
  BOOST_TEST(late().empty());
  commit(monitor_state::up, ended_at);
  pass(61s);
  BOOST_TEST_REQUIRE(late().size() == 1U);
  BOOST_TEST((late()[0].began_at() == ended_at + 2s));
}

BOOST_FIXTURE_TEST_CASE(a_slow_or_failing_disk_only_delays_the_report, reconciling_node) {
  const auto slot = time.now();
  reconciler->note(site.id, slot);
  pass(30s);
  heartbeats.failure = error(errc::unavailable, "storage_failed", "the disk does not answer");
  record(check_result::down).slot = slot;
  record(check_result::up);
  pass(2min);
  BOOST_TEST(late().empty());
  heartbeats.failure.reset();
  pass(61s);
  BOOST_TEST(late().size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
