#include "actors/confirmation/confirmation_round.hpp"

#include <set>

#include <boost/test/unit_test.hpp>

#include "actors/confirmation/check_messages.hpp"
#include "actors/confirmation/witness_choice.hpp"

namespace statushive::actors {

BOOST_AUTO_TEST_SUITE(confirmation_round_test)

namespace {

using namespace std::chrono_literals;
using outcome = confirmation_round::outcome;

constexpr node_id a{1};
constexpr node_id b{2};
constexpr node_id c{3};

std::optional<checks::check_outcome> finds(check_result result) {
  checks::check_outcome found;
  found.result = result;
  return found;
}

std::vector<node_id> asked_now(confirmation_round& round) {
  std::vector<node_id> all;
  while (const auto witness = round.next())
    all.push_back(*witness);
  return all;
}

BOOST_AUTO_TEST_CASE(as_many_are_asked_as_are_needed_and_their_agreement_confirms) {
  confirmation_round round({a, b, c}, 2);
  BOOST_TEST((asked_now(round) == std::vector{a, b}));
  round.reported(b, finds(check_result::down));
  BOOST_TEST((round.standing() == outcome::open));
  BOOST_TEST(asked_now(round).empty());
  round.reported(a, finds(check_result::down));
  BOOST_TEST((round.standing() == outcome::confirmed));
  BOOST_TEST(round.take_reports().size() == 2U);
}

BOOST_AUTO_TEST_CASE(fewer_are_enough_where_there_are_fewer) {
  confirmation_round round({a}, 4);
  BOOST_TEST((asked_now(round) == std::vector{a}));
  round.reported(a, finds(check_result::down));
  BOOST_TEST((round.standing() == outcome::confirmed));
}

BOOST_AUTO_TEST_CASE(one_that_reaches_the_target_decides) {
  for (const auto reached : {check_result::up, check_result::degraded}) {
    confirmation_round round({a, b, c}, 2);
    asked_now(round);
    round.reported(a, finds(reached));
    BOOST_TEST((round.standing() == outcome::contradicted));
    BOOST_TEST(asked_now(round).empty());
  }
}

BOOST_AUTO_TEST_CASE(those_who_say_nothing_are_replaced_while_there_are_others) {
  confirmation_round round({a, b, c}, 1);
  asked_now(round);
  round.reported(a, {});
  BOOST_TEST((round.standing() == outcome::open));
  BOOST_TEST((asked_now(round) == std::vector{b}));
  round.reported(b, finds(check_result::no_data));
  BOOST_TEST((asked_now(round) == std::vector{c}));
  round.reported(c, {});
  BOOST_TEST(asked_now(round).empty());
  BOOST_TEST((round.standing() == outcome::undecided));
  BOOST_TEST(round.take_reports().empty());
}

BOOST_AUTO_TEST_CASE(nobody_confirms_nothing) {
  confirmation_round round({}, 1);
  BOOST_TEST(asked_now(round).empty());
  BOOST_TEST((round.standing() == outcome::undecided));
}

monitor_id subject(uint8_t number) {
  uuid_bytes bytes{};
  bytes[0] = number;
  return monitor_id(bytes);
}

BOOST_AUTO_TEST_CASE(other_zones_come_first_and_each_once_before_any_twice) {
  const std::vector<cluster::placement_node> members{
      {node_id(1), "near", true, true}, {node_id(2), "near", true, true},
      {node_id(3), "east", true, true}, {node_id(4), "east", true, true},
      {node_id(5), "west", true, true}, {node_id(6), "west", false, true}};
  std::set<node_id> firsts;
  for (uint8_t i = 0; i < 50; ++i) {
    const auto order = witnesses_for(subject(i), node_id(1), members);
    BOOST_TEST_REQUIRE(order.size() == 4U);
    BOOST_TEST((order.back() == node_id(2)));
    const auto is_west = [](node_id id) { return id == node_id(5); };
    BOOST_TEST((is_west(order[0]) != is_west(order[1])));
    firsts.insert(order[0]);
  }
  BOOST_TEST(firsts.size() == 3U);  // Every node of the other zones has its share.
}

BOOST_AUTO_TEST_CASE(nodes_without_a_zone_are_as_good_as_far_ones) {
  const std::vector<cluster::placement_node> members{
      {node_id(1), "", true, true}, {node_id(2), "", true, true}, {node_id(3), "", true, true}};
  std::set<node_id> firsts;
  for (uint8_t i = 0; i < 50; ++i)
    firsts.insert(witnesses_for(subject(i), node_id(1), members).front());
  BOOST_TEST(firsts.size() == 2U);
}

BOOST_AUTO_TEST_CASE(questions_and_answers_arrive_as_they_were_sent) {
  checks::check_request request;
  request.url = "https://a-site.example/status?of=all";
  request.method = http_method::head;
  request.accepted_statuses = "204,301-302";
  request.timeout = 2500ms;
  const auto asked = decode_check_request(encode(request));
  BOOST_TEST_REQUIRE(asked.has_value());
  BOOST_TEST(asked->url == request.url);
  BOOST_TEST((asked->method == request.method));
  BOOST_TEST(asked->accepted_statuses == request.accepted_statuses);
  BOOST_TEST((asked->timeout == request.timeout));

  checks::check_outcome found;
  found.result = check_result::down;
  found.reason = failure_reason::http_status;
  found.response_time = 71ms;
  found.status_code = uint16_t{503};
  found.message = "answers 503, \xff and not 200";
  const auto answered = decode_check_outcome(encode(found));
  BOOST_TEST_REQUIRE(answered.has_value());
  BOOST_TEST((answered->result == found.result));
  BOOST_TEST((answered->reason == found.reason));
  BOOST_TEST((answered->response_time == found.response_time));
  BOOST_TEST((answered->status_code == found.status_code));
  BOOST_TEST(answered->message == found.message);
}

BOOST_AUTO_TEST_CASE(a_question_has_the_fields_of_its_type) {
  checks::check_request request;
  request.type = monitor_type::tcp;
  request.url = "tcp://example.com:22";
  request.expect = "SSH-";
  BOOST_TEST(decode_check_request(encode(request)).value().expect == "SSH-");
}

BOOST_AUTO_TEST_CASE(the_question_of_an_older_node_is_understood) {
  const auto asked =
      decode_check_request("\x08\x01\x12\x09http://a/\x18\x02\x20\xcc\x01\x28\xe8\x07");
  BOOST_TEST_REQUIRE(asked.has_value());
  BOOST_TEST((asked->method == http_method::head));
  BOOST_TEST(accepted_statuses_of(*asked) == "204");
}

BOOST_AUTO_TEST_CASE(what_is_no_answer_is_refused) {
  for (const std::string_view bytes : {"\x08\x09", "\x10\x63", "\x08\x01\x10\xff\x01", "\xff"})
    BOOST_TEST(!decode_check_outcome(bytes).has_value());
  BOOST_TEST(!decode_check_outcome({}).has_value());
  BOOST_TEST(!decode_check_request({}).has_value());
}

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::actors
