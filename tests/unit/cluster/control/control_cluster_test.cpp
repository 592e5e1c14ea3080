#include <atomic>
#include <future>
#include <map>
#include <string>
#include <thread>
#include <vector>

#include <boost/test/unit_test.hpp>

#include "cluster/consensus/staleness.hpp"
#include "storage/store/monitors/monitor_store.hpp"
#include "tests/support/cluster/control_nodes.hpp"
#include "tests/support/eventually.hpp"

BOOST_AUTO_TEST_SUITE(control_cluster_test)

// Control planes of several nodes, with their threads, over links in memory.

namespace {

using namespace statushive;
using std::chrono::milliseconds;
using std::chrono::seconds;
using tests::control_node;

constexpr seconds patience{20};

struct fixture {
  tests::threaded_network network;
  tests::control_founder founder;
  control_node a{node_id(0xa00000002), network};
  control_node b{node_id(0xb00000002), network};
  control_node c{node_id(0xc00000002), network};

  /// Node a leads three voters.
  void form() {
    founder.found(a);
    founder.join(a, b);
    founder.join(a, c);
  }
  [[nodiscard]] command creation(const std::string& name) { return founder.creation(name); }

  static command_result propose(control_node& at, const command& change) {
    std::promise<command_result> outcome;
    at.plane->propose(change, [&](command_result answer) { outcome.set_value(std::move(answer)); });
    return outcome.get_future().get();
  }
  static result<void> read_barrier(control_node& at) {
    std::promise<result<void>> reached;
    at.plane->read_barrier([&](result<void> outcome) { reached.set_value(std::move(outcome)); });
    return reached.get_future().get();
  }
  static result<void> when_applied(control_node& at, uint64_t index) {
    std::promise<result<void>> reached;
    at.plane->when_applied(index, [&](result<void> outcome) { reached.set_value(outcome); });
    return reached.get_future().get();
  }
  result<std::string> ask(control_node& who, node_id whom, cluster::question about,
                          const std::string& body) {
    std::promise<result<std::string>> answered;
    who.questions.ask(whom, about, body, seconds(5),
                      [&](result<std::string> answer) { answered.set_value(std::move(answer)); });
    return answered.get_future().get();
  }

  /// How many of the account's monitors have each name, as the node shows it.
  [[nodiscard]] std::map<std::string, int> names(const control_node& at) const {
    std::map<std::string, int> found;
    const auto seen = visit_monitors(at.plane->view(), [&](const monitor& one) {
      ++found[one.spec.name];
      return true;
    });
    BOOST_TEST(seen.has_value());
    return found;
  }
};

}  // namespace

BOOST_FIXTURE_TEST_SUITE(control_cluster_suite, fixture)

BOOST_AUTO_TEST_CASE(every_node_takes_changes_and_shows_them_to_who_made_them) {
  form();
  BOOST_TEST(c.listener.resets > 0u);
  for (auto* node : {&a, &b, &c}) {
    const auto made = propose(*node, creation("by " + node->self.str()));
    BOOST_REQUIRE(made.has_value());
    const auto id = decode<monitor>(*made).value().id;
    BOOST_TEST(find_monitor(node->plane->view(), id).value().has_value());
  }
  for (auto* node : {&a, &b, &c}) {
    BOOST_TEST(read_barrier(*node).has_value());
    BOOST_TEST(names(*node).size() == 3u, "a barrier misses nothing that was answered before it");
  }
}

BOOST_AUTO_TEST_CASE(a_node_whose_joining_was_interrupted_waits_for_the_whole_state_again) {
  form();
  b.stop();
  b.plane.reset();
  for (int i = 0; i < 50; ++i)
    BOOST_REQUIRE(propose(a, creation("site " + std::to_string(i))).has_value());
  // It has a part of the state, and does not know yet that it had all.
  auto again = b.options();
  again.is_joining = true;
  network.mend(b.self);
  b.start(again);
  BOOST_TEST(names(b).size() == 50u);
}

BOOST_AUTO_TEST_CASE(a_refusal_of_the_state_comes_back_from_the_leader) {
  form();
  auto change = creation("site");
  std::get<create_monitor>(change.body).account = founder.unknown_account();
  BOOST_TEST(!propose(b, change).has_value());
  const auto once = creation("once");
  BOOST_TEST((propose(b, once).value() == propose(c, once).value()));
  BOOST_TEST(names(b).at("once") == 1);
}

BOOST_AUTO_TEST_CASE(a_client_that_goes_to_another_node_finds_what_it_saw) {
  form();
  BOOST_REQUIRE(propose(b, creation("site")).has_value());
  const auto seen = b.plane->status().applied_index;
  BOOST_TEST(when_applied(c, seen).has_value());
  BOOST_TEST(names(c).contains("site"));
  BOOST_TEST((a.plane->staleness() == milliseconds(0)));
  BOOST_REQUIRE(c.plane->staleness().has_value());
  BOOST_TEST(c.plane->staleness()->count() < 5000);
}

BOOST_AUTO_TEST_CASE(a_node_whose_machine_was_suspended_is_behind_by_that_time) {
  form();
  constexpr std::chrono::hours nap{1};
  for (auto* node : {&a, &c}) {
    const auto behind = cluster::staleness_of(node->plane->status(), node->clock.steady_now(),
                                              cluster::time_suspended() + nap);
    BOOST_TEST(std::chrono::round<std::chrono::minutes>(behind.value()).count() == 60);
  }
}

BOOST_AUTO_TEST_CASE(changes_survive_lost_connections_and_a_lost_leader_and_happen_once) {
  form();
  constexpr int writers = 4;
  constexpr int each = 40;
  std::atomic<int> written{0};
  std::atomic<int> failed{0};
  std::vector<std::thread> threads;
  for (int writer = 0; writer < writers; ++writer) {
    threads.emplace_back([&, writer] {
      auto& node = writer % 2 == 0 ? b : c;
      for (int i = 0; i < each; ++i) {
        const auto name = std::to_string(writer) + "-" + std::to_string(i);
        if (!propose(node, creation(name))) ++failed;
        ++written;
      }
    });
  }
  for (int lost = 1; lost <= 5; ++lost) {
    BOOST_TEST(tests::eventually(patience, [&] { return written >= lost * 10; }));
    network.lose_connections();
  }
  BOOST_TEST(tests::eventually(patience, [&] { return written >= 80; }));
  a.stop();
  for (auto& thread : threads)
    thread.join();
  BOOST_TEST(failed == 0);
  for (auto* node : {&b, &c}) {
    BOOST_TEST(read_barrier(*node).has_value());
    const auto found = names(*node);
    BOOST_TEST(found.size() == size_t(writers * each));
    for (const auto& [name, count] : found)
      BOOST_TEST(count == 1, name);
  }
}

BOOST_AUTO_TEST_CASE(without_a_majority_changes_are_refused_with_a_time_to_come_back) {
  b.waits = milliseconds(1500);
  form();
  a.stop();
  c.stop();
  const auto refused = propose(b, creation("site"));
  BOOST_REQUIRE(!refused.has_value());
  const auto reason = refused.failure().reason();
  BOOST_TEST((reason == "no_leader" || reason == "outcome_unknown"), reason);
  const auto again = propose(b, creation("site"));
  BOOST_REQUIRE(!again.has_value());
  BOOST_TEST(again.failure().reason() == "no_leader");
  BOOST_TEST(again.failure().retry_after().has_value());
  BOOST_TEST(read_barrier(b).failure().reason() == "no_leader");
  BOOST_TEST(b.plane->view().is_bootstrapped().value(), "it can still be read");
  BOOST_TEST(b.plane->staleness()->count() > 0);
}

BOOST_AUTO_TEST_CASE(a_leader_whose_disk_is_full_makes_way_and_no_change_is_refused) {
  form();
  a.free_bytes = 0;
  a.space.refresh();
  BOOST_TEST(propose(a, creation("by the full one")).has_value());
  BOOST_TEST(propose(b, creation("by another one")).has_value());
  BOOST_TEST(!a.leads());
}

BOOST_AUTO_TEST_CASE(any_node_can_ask_the_leader_to_hand_over) {
  form();
  std::promise<result<void>> done;
  b.plane->transfer_leadership(c.self, [&](result<void> outcome) { done.set_value(outcome); });
  BOOST_TEST(done.get_future().get().has_value());
  BOOST_TEST(tests::eventually(patience, [&] { return c.leads(); }));
}

BOOST_AUTO_TEST_CASE(what_comes_from_others_is_looked_at_before_it_enters_the_log) {
  form();
  const auto last = a.plane->status().last_index;
  const auto refusal = [&](control_node& who, const std::string& body) {
    const auto answer = ask(who, a.self, cluster::question::propose, body);
    return answer ? std::string("none") : answer.failure().reason();
  };
  BOOST_TEST(refusal(b, "no command") == "invalid_command");
  BOOST_TEST(refusal(b, std::string(command_bytes_max + 1, 'a')) == "command_too_large");
  BOOST_TEST(refusal(b, encode(founder.by_node(c.self, sweep_account{founder.owner()}))) ==
                 "invalid_command",
             "a node speaks for itself alone");
  control_node stranger(node_id(0xd00000002), network);
  BOOST_TEST(refusal(stranger, encode(creation("site"))) == "not_a_member");
  BOOST_TEST(a.plane->status().last_index == last);
  BOOST_TEST(refusal(b, encode(creation("site"))) == "none");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
