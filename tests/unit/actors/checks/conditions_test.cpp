#include <random>

#include <boost/test/unit_test.hpp>

#include "actors/checks/stream/text_search.hpp"
#include "actors/checks/web/json_condition.hpp"
#include "engine_fixture.hpp"

BOOST_AUTO_TEST_SUITE(conditions_test)

using namespace std::chrono_literals;
using namespace statushive;
using namespace statushive::tests;

BOOST_AUTO_TEST_CASE(a_text_is_found_wherever_the_pieces_end) {
  const auto seed = std::random_device()();
  BOOST_TEST_INFO_SCOPE("seed " << seed);
  std::mt19937 random(seed);
  const auto letters = [&](size_t count) {
    std::string text;
    while (text.size() < count)
      text += "ab"[random() % 2];
    return text;
  };
  for (int round = 0; round < 2000; ++round) {
    const auto wanted = letters(1 + random() % 7);
    checks::text_search search(wanted);
    std::string whole;
    for (int i = 0; i < 8; ++i) {
      const auto piece = letters(random() % 10);
      search.look_through(piece);
      BOOST_REQUIRE(search.is_found() == (whole.append(piece).find(wanted) != std::string::npos));
    }
  }
}

constexpr std::string_view document =
    R"({"ok":true,"n":"7","id":9007199254740993,"a.b":null,"list":[1.50,{"é":"all good"}]})";

BOOST_AUTO_TEST_CASE(conditions_hold_as_people_write_them) {
  for (const auto* one :
       {"ok", "$.ok==true", "n == 7.0", "n >= 7", "n<10", R"(["a.b"] == null)", "list[0] == 1.5",
        "list.length > 1", "list[1].é == all good", "list.1.é != 'bad'",
        R"(list[1]['é'] contains "good")", "list contains 1.5", "id != 9007199254740992"})
    BOOST_TEST(!checks::judge_json(one, document).has_value(), one);
  for (const auto* one : {"no", "no != 1", "ok == false", "n > 7", "ok < 5", "list[2]",
                          "list contains 1", "ok.length"})
    BOOST_TEST(checks::judge_json(one, document).value().reason == failure_reason::json_mismatch,
               one);
  BOOST_TEST(checks::judge_json("ok", "<html>").value().message == "The answer is no JSON");
}

BOOST_AUTO_TEST_CASE(any_condition_is_judged_or_refused_with_a_place) {
  const auto seed = std::random_device()();
  BOOST_TEST_INFO_SCOPE("seed " << seed);
  std::mt19937 random(seed);
  constexpr std::array pieces{"list", "ok", ".", "[",  "]", "\"", "'",
                              "0",    "$",  " ", "==", "<", "é",  "*"};
  for (int round = 0; round < 5000; ++round) {
    std::string text;
    for (auto left = random() % 8; left > 0; --left)
      text += pieces.at(random() % pieces.size());
    const auto sound = checks::validate_json_condition(text);
    const auto found = checks::judge_json(text, document);
    BOOST_TEST((sound ? !found || found->reason == failure_reason::json_mismatch
                      : sound.failure().message().find(" at character ") != std::string::npos),
               text);
  }
}

BOOST_AUTO_TEST_CASE(each_reason_has_a_sentence_whose_values_come_through_into_french) {
  const auto filled = [](std::string_view pattern) {
    std::string text(pattern);
    for (int n = 0; text.find("{}") != std::string::npos; ++n)
      text.replace(text.find("{}"), 2, "[::1]:" + std::to_string(n));
    return text;
  };
  for (const auto& [reason, name] : names_of_enum<failure_reason>.entries)
    BOOST_TEST((reason == failure_reason::none) ==
                   (std::ranges::count(reason_sentences(), reason, &reason_sentence::reason) == 0),
               name);
  for (const auto& one : reason_sentences()) {
    BOOST_TEST(message_in_french(one.reason, filled(one.text.english)) == filled(one.text.french));
    BOOST_TEST(message_in_french(one.reason, filled(one.text.english) + after_redirects(1)) ==
               filled(one.text.french) + " (après 1 redirection)");
  }
}

BOOST_AUTO_TEST_SUITE_END()
