#include <boost/test/unit_test.hpp>

#include "one_monitor.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(asked_check_test)

namespace {

using namespace std::chrono_literals;

constexpr auto another_url = "http://another.example/";

/// A daily monitor whose slot has been checked: only who asks gets another check.
struct asked_monitor : one_monitor {
  asked_monitor() : one_monitor(24h) {
    subject = make_monitor(24h);
    state->create(subject);
    advance(2s);
    engine.started.clear();
  }

  void ask(const monitor& about, uint64_t revision = 0) {
    caf::anon_send(
        node().supervisor(),
        actors::check_wanted{
            about.id, about.number, revision, [to = answers](const result<heartbeat>& beat) {
              to->emplace_back(beat ? name_of(beat->result) : beat.failure().reason());
            }});
    run();
  }
  void retarget() {
    state->update(subject.id, [](monitor& m) { m.spec.url = another_url; });
  }
  [[nodiscard]] bool is_answered(const char* with) const {
    return *answers == std::vector<std::string>{with};
  }

  std::shared_ptr<std::vector<std::string>> answers = std::make_shared<std::vector<std::string>>();
};

BOOST_FIXTURE_TEST_SUITE(checks, asked_monitor)

BOOST_AUTO_TEST_CASE(who_asks_gets_a_check_at_once_and_it_is_recorded) {
  ask(subject);
  advance(2s);
  BOOST_TEST(is_answered("up"));
  BOOST_TEST(beats().size() == 2U);
}

BOOST_AUTO_TEST_CASE(a_monitor_that_gets_another_target_meanwhile_answers_with_that) {
  answer(down());
  ask(subject);
  answer(up());
  retarget();
  advance(1s);
  BOOST_TEST(is_answered("up"));
  BOOST_TEST(engine.started.back().url == another_url);
}

BOOST_AUTO_TEST_CASE(a_node_that_is_behind_checks_what_the_asker_saw) {
  ask(subject, state->index() + 1);
  advance(1s);
  BOOST_TEST(engine.started.empty());
  retarget();
  advance(1s);
  BOOST_TEST(is_answered("up"));
  BOOST_TEST_REQUIRE(engine.started.size() == 1U);
  BOOST_TEST(engine.started[0].url == another_url);
}

BOOST_AUTO_TEST_CASE(a_monitor_that_comes_with_a_snapshot_answers_when_that_is_read) {
  be_deaf();
  const auto added = make_monitor(24h);
  state->create(added);
  ask(added, state->index());
  catch_up();
  advance(1s);
  BOOST_TEST(is_answered("up"));
}

BOOST_AUTO_TEST_CASE(a_node_that_stays_behind_keeps_a_bounded_number_of_askers) {
  for (int i = 0; i < 1025; ++i)
    ask(subject, state->index() + 1);
  BOOST_TEST(is_answered("queue_full"));
  BOOST_TEST(counters.checks_refused == 1U);
}

BOOST_AUTO_TEST_CASE(a_pause_is_told_to_who_waits) {
  ask(subject);
  state->update(subject.id, [](monitor& m) { m.spec.active = false; });
  run();
  BOOST_TEST(is_answered("invalid_field"));
}

BOOST_AUTO_TEST_CASE(a_monitor_that_is_gone_leaves_nobody_waiting) {
  ask(subject);
  state->remove(subject.id);
  run();
  BOOST_TEST(is_answered("not_here"));
  answers->clear();
  ask(subject);
  BOOST_TEST(is_answered("not_here"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
