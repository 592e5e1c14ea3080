#include "actors/roles/sight.hpp"

#include <map>

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(sight_test)

namespace {

using namespace statushive;
using namespace statushive::actors;
using enum failure_reason;

checks::check_request site(const std::string& host) {
  checks::check_request request;
  request.url = "http://" + host + '/';
  return request;
}

checks::check_outcome up(const std::string& address, bool is_looked_up = true) {
  checks::check_outcome found;
  found.result = check_result::up;
  found.address = ip_address::parse(address);
  found.is_looked_up = is_looked_up;
  return found;
}

checks::check_outcome down(failure_reason reason, const std::string& address = "") {
  checks::check_outcome found;
  found.result = check_result::down;
  found.reason = reason;
  found.address = ip_address::parse(address);
  return found;
}

/// A node that reached these sites, and how it sees them now.
struct eyes : sight {
  void know(const std::string& host, const std::string& address, bool is_looked_up = true) {
    note(site(host), up(address, is_looked_up), now);
    sees[site(host).url] = up(address, is_looked_up);
  }
  /// What a failure of that site says about the node.
  bool is_blind_after(const std::string& host, const checks::check_outcome& found,
                      testimony of_others = testimony::none) {
    const auto with = sense_of(found.reason, found.address).value();
    return finish(with, look(with, {site(host), found.reason, found.address}, of_others, now));
  }
  bool look_once_more(sense with) { return finish(with, look_again(with, now)); }

  std::map<std::string, checks::check_outcome> sees;  ///< By URL.
  std::vector<std::string> looked_at;
  steady_time now;

 private:
  bool finish(sense with, const std::vector<checks::check_request>& landmarks) {
    looked_at.clear();
    for (const auto& one : landmarks) {
      BOOST_TEST(is_looking(with));
      BOOST_TEST(one.looks_up_anew);
      looked_at.push_back(one.url);
      BOOST_TEST(learn(with, sees.at(one.url)) == (looked_at.size() == landmarks.size()));
    }
    BOOST_TEST(!is_looking(with));
    return is_blind(with);
  }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_failure_that_other_targets_do_not_share_is_its_targets, eyes) {
  know("a.example", "1.1.1.1");
  know("b.example", "1.1.1.2");
  BOOST_TEST(!is_blind_after("c.example", down(connect_timeout, "1.1.1.3")));
  BOOST_TEST(looked_at.size() == 2U);
  BOOST_TEST(!is_blind_after("d.example", down(dns_servfail)));
}

BOOST_FIXTURE_TEST_CASE(names_that_all_fail_at_once_are_the_nodes_own_trouble, eyes) {
  for (const auto reason : {dns_timeout, dns_servfail, dns_refused, dns_failed, dns_nxdomain}) {
    eyes node;
    node.know("a.example", "1.1.1.1");
    node.know("b.example", "1.1.1.1");
    node.sees["http://a.example/"] = node.sees["http://b.example/"] = down(reason);
    BOOST_TEST(node.is_blind_after("c.example", down(reason)));
    BOOST_TEST((node.blinded_by(sense::names) == reason));
    BOOST_TEST(!node.is_blind(sense::internet));
  }
}

BOOST_FIXTURE_TEST_CASE(an_address_that_is_still_known_does_not_show_that_names_are_found, eyes) {
  know("a.example", "1.1.1.1", false);  // In the hosts file.
  know("1.1.1.2", "1.1.1.2", false);
  BOOST_TEST(!is_blind_after("c.example", down(dns_nxdomain)));
  BOOST_TEST(looked_at.empty());
  BOOST_TEST(!has_compared(sense::names));
}

BOOST_FIXTURE_TEST_CASE(sites_on_the_machine_that_is_gone_do_not_excuse_it, eyes) {
  know("a.example", "1.1.1.1");
  know("b.example", "1.1.1.1");
  sees["http://a.example/"] = sees["http://b.example/"] = down(connect_timeout, "1.1.1.1");
  BOOST_TEST(!is_blind_after("c.example", down(connect_timeout, "1.1.1.1")));
  BOOST_TEST(looked_at.empty());
  know("elsewhere.example", "2.2.2.2");
  sees["http://elsewhere.example/"] = down(connect_timeout, "2.2.2.2");
  BOOST_TEST(is_blind_after("c.example", down(connect_timeout, "1.1.1.1")));
}

BOOST_FIXTURE_TEST_CASE(a_machine_with_several_sites_counts_once, eyes) {
  know("other.example", "3.3.3.3");
  for (const auto* host : {"a.example", "b.example", "c.example"}) {
    know(host, "1.1.1.1");
    sees["http://" + std::string(host) + '/'] = down(connect_timeout, "1.1.1.1");
  }
  BOOST_TEST(!is_blind_after("d.example", down(connect_timeout, "2.2.2.2")));
  BOOST_TEST(looked_at.size() == 2U);
}

BOOST_FIXTURE_TEST_CASE(the_internet_may_be_gone_while_the_own_network_is_there, eyes) {
  know("nas.lan", "192.168.1.10");
  know("a.example", "1.1.1.1");
  sees["http://a.example/"] = down(connect_timeout, "1.1.1.1");
  BOOST_TEST(is_blind_after("b.example", down(connect_timeout, "1.1.1.2")));
  BOOST_TEST(looked_at == std::vector<std::string>{"http://a.example/"});
  BOOST_TEST(!is_blind_after("printer.lan", down(connect_timeout, "192.168.1.11")));
  BOOST_TEST(looked_at == std::vector<std::string>{"http://nas.lan/"});
}

BOOST_FIXTURE_TEST_CASE(a_clock_that_is_wrong_makes_all_certificates_wrong, eyes) {
  know("a.example", "1.1.1.1");
  sees["http://a.example/"] = down(tls_not_yet_valid, "1.1.1.1");
  BOOST_TEST(is_blind_after("b.example", down(tls_not_yet_valid, "1.1.1.2")));
  BOOST_TEST((blinded_by(sense::internet) == tls_not_yet_valid));
}

BOOST_FIXTURE_TEST_CASE(a_landmark_that_answers_with_an_error_is_reached_all_the_same, eyes) {
  know("a.example", "1.1.1.1");
  auto& answer = sees["http://a.example/"] = down(http_status, "1.1.1.1");
  answer.status_code = 503;
  BOOST_TEST(!is_blind_after("b.example", down(connect_timeout, "1.1.1.2")));
}

BOOST_FIXTURE_TEST_CASE(a_blind_node_sees_again_after_two_good_looks_in_a_row, eyes) {
  know("a.example", "1.1.1.1");
  sees["http://a.example/"] = down(dns_timeout);
  BOOST_TEST_REQUIRE(is_blind_after("b.example", down(dns_timeout)));
  BOOST_TEST(is_blind_after("b.example", down(dns_timeout)));
  BOOST_TEST(looked_at.empty(), "the answer is known");
  sees["http://a.example/"] = up("1.1.1.1");
  BOOST_TEST(look_once_more(sense::names));
  sees["http://a.example/"] = down(dns_servfail);
  BOOST_TEST(look_once_more(sense::names));
  BOOST_TEST((blinded_by(sense::names) == dns_servfail));
  sees["http://a.example/"] = up("1.1.1.1");
  BOOST_TEST(look_once_more(sense::names));
  BOOST_TEST(!look_once_more(sense::names));
}

BOOST_FIXTURE_TEST_CASE(a_site_that_was_found_to_be_down_excuses_no_other, eyes) {
  know("a.example", "1.1.1.1");
  sees["http://a.example/"] = down(connect_refused, "1.1.1.1");
  forget(site("a.example"));
  BOOST_TEST(!is_blind_after("b.example", down(connect_refused, "1.1.1.2")));
  BOOST_TEST(looked_at.empty());
}

BOOST_FIXTURE_TEST_CASE(a_node_that_alone_does_not_reach_its_only_site_is_blind, eyes) {
  BOOST_TEST(!is_blind_after("a.example", down(connect_timeout, "1.1.1.1"), testimony::shared));
  BOOST_TEST(
      is_blind_after("a.example", down(connect_timeout, "1.1.1.1"), testimony::contradicted));
  sees["http://a.example/"] = up("1.1.1.1");
  BOOST_TEST(look_once_more(sense::internet));
  BOOST_TEST(!look_once_more(sense::internet));
}

BOOST_FIXTURE_TEST_CASE(one_site_of_many_that_only_others_reach_blinds_nobody, eyes) {
  know("a.example", "1.1.1.1");
  know("b.example", "1.1.1.2");
  BOOST_TEST(
      !is_blind_after("c.example", down(connect_timeout, "1.1.1.3"), testimony::contradicted));
}

BOOST_FIXTURE_TEST_CASE(the_only_name_that_was_found_before_and_now_is_not_blinds, eyes) {
  BOOST_TEST(!is_blind_after("typo.example", down(dns_servfail)));
  know("a.example", "1.1.1.1");
  BOOST_TEST(!is_blind_after("a.example", down(dns_nxdomain)), "a server said so");
  BOOST_TEST(!is_blind_after("a.example", down(dns_servfail), testimony::shared));
  BOOST_TEST(is_blind_after("a.example", down(dns_servfail)));
}

BOOST_FIXTURE_TEST_CASE(looks_take_turns_among_the_landmarks_and_know_no_more_than_32, eyes) {
  for (int i = 0; i < 40; ++i)
    know("s" + std::to_string(i) + ".example", "1.1.1." + std::to_string(i));
  std::map<std::string, int> seen;
  for (int i = 0; i < 11; ++i) {
    static_cast<void>(look_once_more(sense::internet));
    BOOST_TEST(looked_at.size() == 3U);
    for (const auto& one : looked_at)
      ++seen[one];
  }
  BOOST_TEST(seen.size() == 32U);
}

BOOST_FIXTURE_TEST_CASE(a_site_that_nobody_watches_any_more_excuses_no_outage, eyes) {
  know("retired.example", "1.1.1.1");
  sees["http://retired.example/"] = down(connect_timeout, "1.1.1.1");
  now += std::chrono::minutes(2);
  BOOST_TEST(!is_blind_after("shop.example", down(connect_timeout, "1.1.1.2")));
  BOOST_TEST(looked_at.empty());
}

BOOST_FIXTURE_TEST_CASE(blindness_lasts_while_its_sites_are_watched_and_an_hour_longer, eyes) {
  know("a.example", "1.1.1.1");
  const auto silence = sees["http://a.example/"] = down(connect_timeout, "1.1.1.1");
  BOOST_TEST_REQUIRE(is_blind_after("b.example", down(connect_timeout, "1.1.1.2")));
  now += std::chrono::hours(5);
  note(site("a.example"), silence, now);
  now += std::chrono::minutes(59);
  BOOST_TEST(look_once_more(sense::internet));
  now += std::chrono::minutes(5);
  BOOST_TEST(!look_once_more(sense::internet));
}

BOOST_FIXTURE_TEST_CASE(sites_that_were_given_up_do_not_outvote_a_new_one, eyes) {
  know("a.example", "1.1.1.1");
  know("b.example", "1.1.1.2");
  sees["http://a.example/"] = sees["http://b.example/"] = down(connect_timeout, "1.1.1.1");
  BOOST_TEST_REQUIRE(is_blind_after("a.example", down(connect_timeout, "1.1.1.1")));
  now += std::chrono::minutes(2);
  know("new.example", "1.1.1.3");
  BOOST_TEST(look_once_more(sense::internet));
  BOOST_TEST(!look_once_more(sense::internet));
}

BOOST_AUTO_TEST_CASE(the_word_of_another_node_counts_unless_it_may_have_the_same_trouble) {
  BOOST_TEST((testimony_of("berlin", "paris", dns_timeout) == testimony::independent));
  BOOST_TEST((testimony_of("berlin", "berlin", connect_timeout) == testimony::shared));
  BOOST_TEST((testimony_of("", "", connect_timeout) == testimony::independent));
  BOOST_TEST((testimony_of("", "paris", dns_timeout) == testimony::shared));
}

BOOST_AUTO_TEST_SUITE_END()
