#include "actors/checks/name_search.hpp"

#include <algorithm>
#include <array>

#include <boost/test/unit_test.hpp>

#include "tests/support/dice.hpp"
#include "tests/support/environment_number.hpp"

namespace statushive::checks {

BOOST_AUTO_TEST_SUITE(name_search_test)

namespace {

/// Such as "a.test b.test ndots:1".
std::string described(const name_search& search) {
  std::string text;
  for (const auto& domain : search.domains)
    text += domain + ' ';
  return text + "ndots:" + std::to_string(search.dots_min);
}

std::string search_of(std::string_view file, std::string_view host_name = "plain") {
  return described(parse_name_search({.resolv_conf = file, .host_name = host_name}));
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_files_of_kubernetes_docker_and_systemd_are_understood) {
  BOOST_TEST(search_of("search shop.svc.cluster.local svc.cluster.local cluster.local\n"
                       "nameserver 127.0.0.10\noptions ndots:5\n") ==
             "shop.svc.cluster.local svc.cluster.local cluster.local ndots:5");
  BOOST_TEST(search_of("nameserver 127.0.0.11\nsearch lan\noptions edns0 trust-ad ndots:0\n") ==
             "lan ndots:0");
  BOOST_TEST(search_of("nameserver 127.0.0.53\nsearch .\n", "host.example") == "ndots:1");
}

BOOST_AUTO_TEST_CASE(the_last_search_or_domain_line_counts) {
  BOOST_TEST(search_of("domain a.test\nsearch b.test c.test\n") == "b.test c.test ndots:1");
  BOOST_TEST(search_of("search b.test c.test\ndomain a.test d.test\n") == "a.test ndots:1");
  BOOST_TEST(search_of("search a.test\nsearch\n") == "a.test ndots:1");
}

BOOST_AUTO_TEST_CASE(comments_tabs_final_dots_and_windows_line_ends_change_nothing) {
  BOOST_TEST(search_of("# search x.test\r\nsearch\ta.test.  b.test # office\r\n; domain y.test\r\n"
                       "options ndots:2") == "a.test b.test ndots:2");
}

BOOST_AUTO_TEST_CASE(ndots_is_capped_and_a_value_that_is_no_number_is_ignored) {
  BOOST_TEST(search_of("options ndots:99") == "ndots:15");
  BOOST_TEST(search_of("options ndots:3 ndots:x ndots:-1 ndots:") == "ndots:3");
}

BOOST_AUTO_TEST_CASE(the_domain_of_the_host_name_is_searched_when_the_file_names_none) {
  BOOST_TEST(search_of("", "pi.home.test") == "home.test ndots:1");
  BOOST_TEST(search_of("search a.test", "pi.home.test") == "a.test ndots:1");
}

BOOST_AUTO_TEST_CASE(the_environment_overrides_the_file) {
  BOOST_TEST(described(parse_name_search({.resolv_conf = "search a.test\noptions ndots:5\n",
                                          .local_domain = "b.test c.test",
                                          .res_options = "rotate ndots:2",
                                          .host_name = "plain"})) == "b.test c.test ndots:2");
}

BOOST_AUTO_TEST_CASE(any_file_gives_a_search_that_reads_back_the_same) {
  const auto seed = tests::number_from("SIM_SEED").value_or(std::random_device()());
  BOOST_TEST_MESSAGE("SIM_SEED=" << seed);
  tests::dice dice(seed);
  constexpr std::array pieces = {"search ", "domain ", "options ", "ndots:", "7",  "40", "a.test",
                                 ".",       " ",       "\t",       "\n",     "\r", "#",  "\xff"};
  for (int round = 0; round < 2000; ++round) {
    std::string file;
    for (auto count = dice.below(24); count > 0; --count)
      file += dice.one_of(pieces);
    const auto search = parse_name_search({.resolv_conf = file, .host_name = ""});
    BOOST_TEST_REQUIRE((search.dots_min >= 0 && search.dots_min <= 15), file);
    std::string again = "options ndots:" + std::to_string(search.dots_min) + "\nsearch";
    for (const auto& domain : search.domains)
      again += ' ' + domain;
    BOOST_TEST_REQUIRE(search_of(again) == described(search), file);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::checks
