#include "cluster/placement/lease_keeper.hpp"

#include <optional>
#include <vector>

#include <boost/test/unit_test.hpp>

#include "tests/support/servers/unreachable_port.hpp"
#include "tests/support/virtual_clock.hpp"

BOOST_AUTO_TEST_SUITE(lease_keeper_test)

using namespace statushive;
using namespace std::chrono_literals;
using cluster::question;

namespace {

const node_id self(10);

/// A node that asks itself, since it leads; what it answers is up to the test.
struct fixture {
  tests::virtual_clock clock;
  tests::unreachable_port port;
  cluster::questions questions{self, 1, port, clock};
  cluster::owner_lease lease;
  std::shared_ptr<cluster::work_inbox> inbox = std::make_shared<cluster::work_inbox>();
  cluster::lease_keeper keeper{questions, lease, inbox};
  std::vector<cluster::questions::respond> asked;
  cluster::node_troubles troubles;
  std::string told;  ///< With the latest question.

  fixture() {
    questions.serve(question::lease, [this](node_id, const std::string& body, auto answer) {
      told = body;
      asked.push_back(std::move(answer));
    });
  }

  void pass(std::chrono::milliseconds span, node_id leader = self) {
    for (; span > 0ms; span -= 50ms) {
      clock.advance(50ms);
      questions.tick();
      inbox->work_off();
      keeper.tick(clock.steady_now(), leader, 3s, troubles);
    }
  }
  void answer(const result<std::string>& what) {
    for (const auto& one : std::exchange(asked, {}))
      one(what);
  }
  [[nodiscard]] bool is_held() const { return lease.is_held(clock.steady_now()); }
};

}  // namespace

BOOST_FIXTURE_TEST_SUITE(lease_keeper_suite, fixture)

BOOST_AUTO_TEST_CASE(a_lease_lives_from_the_question_on_and_is_asked_for_in_time) {
  pass(50ms);
  BOOST_TEST(asked.size() == 1u);
  BOOST_TEST(!is_held());
  pass(500ms);
  answer(cluster::encode_lease(3s));
  pass(50ms);
  BOOST_TEST(is_held());
  for (int i = 0; i < 20; ++i) {
    pass(500ms);
    answer(cluster::encode_lease(3s));
    BOOST_TEST(is_held());
  }
  BOOST_TEST(keeper.renewed() >= 8u);
  BOOST_TEST(keeper.renewed() <= 12u);
}

BOOST_AUTO_TEST_CASE(a_lease_ends_when_the_leader_says_nothing_more) {
  pass(50ms);
  answer(cluster::encode_lease(3s));
  pass(2900ms);
  BOOST_TEST(is_held());
  pass(150ms);
  BOOST_TEST(!is_held());
  BOOST_TEST(keeper.missed() > 0u);
}

BOOST_AUTO_TEST_CASE(who_is_refused_asks_again_soon_but_not_at_once) {
  pass(50ms);
  for (int i = 0; i < 40; ++i) {
    answer(error(errc::unavailable, "not_leader", "no"));
    pass(50ms);
  }
  BOOST_TEST(keeper.missed() >= 5u);
  BOOST_TEST(keeper.missed() <= 12u);
  BOOST_TEST(!is_held());
}

BOOST_AUTO_TEST_CASE(each_question_tells_what_is_wrong_with_the_node) {
  pass(50ms);
  BOOST_TEST(told == "");
  answer(cluster::encode_lease(3s));
  troubles = {{"cannot look up names", "look at its resolver", true}, {"is slow", "", false}};
  pass(2s);
  BOOST_TEST((cluster::decode_node_troubles(told).value() == troubles));
  BOOST_TEST(!cluster::decode_node_troubles("x").has_value());
  troubles.assign(17, {"is slow", "", false});
  BOOST_TEST(!cluster::decode_node_troubles(cluster::encode(troubles)).has_value());
}

BOOST_AUTO_TEST_CASE(without_a_leader_nobody_is_asked) {
  pass(5s, node_id());
  BOOST_TEST(asked.empty());
  pass(50ms);
  BOOST_TEST(asked.size() == 1u);
}

BOOST_AUTO_TEST_CASE(an_answer_that_is_no_lease_is_none) {
  for (const auto* text : {"", "x", "-5", "3000 ", "99999999999"}) {
    BOOST_TEST(!cluster::decode_lease(text).has_value(), text);
    pass(1s);
    answer(std::string(text));
    pass(50ms);
    BOOST_TEST(!is_held());
  }
  BOOST_TEST((cluster::decode_lease(cluster::encode_lease(3s)).value() == 3s));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
