#include <boost/test/unit_test.hpp>

#include "ctl_fixture.hpp"

BOOST_AUTO_TEST_SUITE(ctl_restart_test)

namespace {

using namespace statushive;
using namespace std::chrono_literals;

struct three_members : tests::ctl_token_fixture {
  std::string answering;
  std::string members = R"([{"id":"b"},{"id":"c"},{"id":"a"}])";
  bool is_healthy = true;

  three_members() {
    http.on_request = [this] {
      answer(200, R"({"cluster":{"node":")" + answering + R"("},"members":)" + members +
                      R"(,"health":{"is_healthy":)" + (is_healthy ? "true" : "false") + "}}");
    };
  }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(members_get_their_yes_at_least_nine_seconds_apart, three_members) {
  std::vector<timestamp> moments;
  for (const auto* node : {"a", "b", "c", "a"}) {
    answering = node;
    BOOST_TEST(run("cluster ready-to-restart") == 0);
    moments.push_back(time.now());
  }
  for (size_t i = 1; i < moments.size(); ++i) {
    BOOST_TEST((moments[i] - moments[i - 1] >= 9s));
    BOOST_TEST((moments[i] - moments[i - 1] <= 13s));
  }
}

BOOST_FIXTURE_TEST_CASE(none_restarts_while_the_cluster_is_not_healthy, three_members) {
  answering = "a";
  is_healthy = false;
  BOOST_TEST(run("cluster ready-to-restart --wait 40s") == 1);
  BOOST_TEST(err.str().find("cluster health") != std::string::npos);
}

BOOST_FIXTURE_TEST_CASE(a_node_alone_restarts_at_once, three_members) {
  members = R"([{"id":"a"}])";
  is_healthy = false;
  const auto before = time.now();
  BOOST_TEST(run("cluster ready-to-restart") == 0);
  BOOST_TEST((time.now() == before));
}

BOOST_AUTO_TEST_SUITE_END()
