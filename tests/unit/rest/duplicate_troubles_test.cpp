#include "rest/daemon/duplicate_troubles.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(duplicate_troubles_test)

using namespace statushive;

BOOST_AUTO_TEST_CASE(reports_of_a_copy_of_the_leader_become_one_trouble_of_the_leader) {
  const cluster::node_trouble blind{"cannot look up names", "look at its resolver", true};
  const auto report = rest::sees_duplicate_of_leader("10.0.0.9:7400");
  std::map<node_id, cluster::node_troubles> all{{node_id(2), {blind, report}},
                                                {node_id(3), {report}}};
  rest::attribute_duplicate(all, node_id(1));
  BOOST_REQUIRE(all[node_id(1)].size() == 1u);
  BOOST_TEST(all[node_id(1)].front().what ==
             "runs twice: a copy with the same identity at 10.0.0.9:7400 is refused");
  BOOST_TEST(!all[node_id(1)].front().is_blinding);
  BOOST_TEST((all[node_id(2)] == cluster::node_troubles{blind}));
  BOOST_TEST(all[node_id(3)].empty());
}

BOOST_AUTO_TEST_SUITE_END()
