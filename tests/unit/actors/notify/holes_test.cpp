#include "actors/channels/holes.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include "actors/channels/safe_text.hpp"
#include "notifying_cluster.hpp"
#include "proto/vocabulary/text.hpp"
#include "tests/support/dice.hpp"

BOOST_AUTO_TEST_SUITE(holes_test)

using namespace statushive;
using namespace statushive::tests;
using namespace std::chrono_literals;
using namespace channels;

namespace {

std::string fill(const char* tree, hole_place place = hole_place::body) {
  const auto values = parsed_object(
      R"({"title":"a\"b/{key}","key":"k","kept.n":7,"link":"https://a.example/","facts":{"x":"1","y":"2"}})");
  return json::serialize(filled(json::parse(tree), {}, values, place));
}

}  // namespace

BOOST_AUTO_TEST_CASE(values_keep_their_type_and_are_never_searched_for_holes) {
  BOOST_TEST(fill(R"(["{kept.n}","n{kept.n}","{title}","{ key }"])") ==
             R"([7,"n7","a\"b/{key}","{ key }"])");
  BOOST_TEST(fill(R"("{link}/x/{title}")", hole_place::url) ==
             R"("https://a.example/x/a%22b%2F%7Bkey%7D")");
}

BOOST_AUTO_TEST_CASE(what_has_no_value_is_left_out_as_its_mark_says) {
  BOOST_TEST(fill(R"({"a":"{ack?}","b":"x{ack?}","c":"{ack}","d":{}})") ==
             R"({"b":"x","c":"","d":{}})");
  BOOST_TEST(fill(R"({"a":[{"t":1,"u":"{ack!}"},2],"b":{"t":1,"u":"{ack!}"},"c":[["{ack!}"]]})") ==
             R"({"a":[2]})");
}

BOOST_AUTO_TEST_CASE(each_repeats_members_and_elements) {
  BOOST_TEST(fill(R"({"$each":"facts","{item.name}":"{item.value}"})") == R"({"x":"1","y":"2"})");
  BOOST_TEST(fill(R"([{"$each":"facts","n":"{item.name}"}])") == R"([{"n":"x"},{"n":"y"}])");
}

BOOST_AUTO_TEST_CASE(text_is_cut_between_characters_and_escapes) {
  BOOST_TEST(fitted("ab&cd", markup::entities, {7}) == "ab…");
  BOOST_TEST(fitted("ab&cd", markup::entities, {8}) == "ab&amp;…");
  BOOST_TEST(fitted("ab&cd", markup::entities, {9}) == "ab&amp;cd");
  BOOST_TEST(fitted("🇫🇷🇩🇪🇮🇹", markup::none, {8}) == "🇫🇷…");
  BOOST_TEST(fitted("a👨\u200d👩\u200d👧b", markup::none, {8}) == "a…");
  BOOST_TEST(fitted("e\u0301e\u0301e\u0301", markup::none, {7, true}) == "e\u0301…");
  BOOST_TEST(fitted("@all *x*", markup::markdown) == "@\u200ball \\*x\\*");
  BOOST_TEST(fenced("a```b") == "````text\na```b\n````");
}

BOOST_AUTO_TEST_CASE(any_bytes_become_one_line_that_fits) {
  const auto seed = std::random_device()();
  BOOST_TEST_MESSAGE("seed " << seed);
  dice luck(seed);
  for (int round = 0; round < 2000; ++round) {
    std::string bytes;
    for (auto left = luck.below(30); left > 0; --left) {
      bytes +=
          luck.chance(40)
              ? std::string(1, static_cast<char>(luck.below(256)))
              : luck.one_of({"\r\n", "<", "😀", "\u202e", "\u0301", "{", "title", "|cut:3", "}"});
    }
    const auto most = luck.below(40);
    const auto text = fitted(one_line(bytes), markup::html, {most, true});
    BOOST_TEST((text.size() <= most && is_utf8(text) && !has_control_characters(text) &&
                !has(text, "<") && !has(text, "\u202e")),
               text);
    const json::value tree(cleaned(bytes));
    if (mistake_in(tree, {})) continue;
    const auto made = filled(tree, {}, {{"title", bytes}}, hole_place::body);
    BOOST_TEST(is_utf8(text_of(&made)));
  }
}

BOOST_AUTO_TEST_SUITE_END()
