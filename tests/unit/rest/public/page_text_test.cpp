#include "rest/public/page_text.hpp"

#include <array>
#include <bit>

#include <boost/test/unit_test.hpp>

#include "rest/public/palette.hpp"

namespace statushive::tests {

BOOST_AUTO_TEST_SUITE(page_text_test)

namespace {

using namespace rest;
using namespace std::chrono_literals;

timestamp at(std::string_view text) {
  return parse_time(text).value();
}

page_text text_in(page_language language, std::string zone = "UTC") {
  status_page_spec spec;
  spec.language = language;
  spec.time_zone = std::move(zone);
  return page_text(spec);
}

const auto english = text_in(page_language::english);
const auto french = text_in(page_language::french);

colour entry(std::string_view name, bool is_dark) {
  for (const auto& one : palette()) {
    if (one.name == name) return is_dark ? one.dark : one.light;
  }
  BOOST_FAIL("the palette has no " << name);
  return {};
}

/// The values that a variable gets in the rules, in order.
std::vector<colour> values_of(std::string_view name, std::string_view css) {
  std::vector<colour> all;
  const auto start = "--" + std::string(name) + ":";
  for (size_t at = css.find(start); at != std::string_view::npos; at = css.find(start, at + 1))
    all.push_back(parse_colour(css.substr(at + start.size(), 7)).value());
  return all;
}

}  // namespace

BOOST_AUTO_TEST_CASE(contrast_is_that_of_wcag) {
  BOOST_TEST(contrast(rgb(0x000000), rgb(0xffffff)) == 21, boost::test_tools::tolerance(1e-9));
  BOOST_TEST(contrast(rgb(0x123456), rgb(0x123456)) == 1, boost::test_tools::tolerance(1e-9));
  // The well-known greys on either side of 4.5.
  BOOST_TEST(contrast(rgb(0x767676), rgb(0xffffff)) >= 4.5);
  BOOST_TEST(contrast(rgb(0x777777), rgb(0xffffff)) < 4.5);
}

BOOST_AUTO_TEST_CASE(colours_are_six_hexadecimal_digits) {
  BOOST_TEST(hex_of(parse_colour("#0aF9c3").value()) == "#0af9c3");
  for (const auto* wrong : {"", "#fff", "0af9c3f", "#0af9cg", "#0af9c3a", "#-12345"})
    BOOST_TEST(!parse_colour(wrong), wrong);
}

BOOST_AUTO_TEST_CASE(every_pair_of_colours_that_meet_has_its_contrast) {
  for (const bool is_dark : {false, true}) {
    for (const auto& one : contrast_demands()) {
      BOOST_TEST_CONTEXT(one.front << " on " << one.back << (is_dark ? ", dark" : ", light"))
      BOOST_TEST(contrast(entry(one.front, is_dark), entry(one.back, is_dark)) >= one.contrast_min);
    }
  }
}

BOOST_AUTO_TEST_CASE(any_accent_is_legible_in_both_schemes) {
  for (const auto* wanted :
       {"#ffff00", "#000000", "#ffffff", "#777777", "#4f46e5", "#ff0000", ""}) {
    const auto css = palette_css(page_theme::automatic, wanted);
    const auto accents = values_of("accent", css);
    const auto on_accents = values_of("on-accent", css);
    BOOST_TEST_REQUIRE(accents.size() == 2U);
    for (const bool is_dark : {false, true}) {
      BOOST_TEST_CONTEXT(wanted << (is_dark ? ", dark" : ", light")) {
        BOOST_TEST(contrast(accents[is_dark], entry("page", is_dark)) >= text_contrast_min);
        BOOST_TEST(contrast(accents[is_dark], entry("card", is_dark)) >= text_contrast_min);
        BOOST_TEST(contrast(accents[is_dark], on_accents[is_dark]) >= text_contrast_min);
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(an_accent_that_is_legible_stays_as_it_is) {
  const auto css = palette_css(page_theme::light, "#4f46e5");
  BOOST_TEST(hex_of(values_of("accent", css).front()) == "#4f46e5");
}

BOOST_AUTO_TEST_CASE(times_follow_daylight_saving_of_the_zone) {
  const auto paris = text_in(page_language::english, "Europe/Paris");
  BOOST_TEST(paris.moment(at("2026-03-29T00:59:00Z")) == "29\u00a0March 2026, 01:59 CET");
  BOOST_TEST(paris.moment(at("2026-03-29T01:00:00Z")) == "29\u00a0March 2026, 03:00 CEST");
  BOOST_TEST(paris.moment(at("2026-10-25T00:30:00Z")) == "25\u00a0October 2026, 02:30 CEST");
  BOOST_TEST(paris.moment(at("2026-10-25T01:30:00Z")) == "25\u00a0October 2026, 02:30 CET");
}

BOOST_AUTO_TEST_CASE(zones_may_be_a_day_away_or_have_no_name) {
  const auto shown = [](std::string zone) {
    return text_in(page_language::english, std::move(zone)).moment(at("2026-12-31T23:50:00Z"));
  };
  BOOST_TEST(shown("Asia/Tokyo") == "1\u00a0January 2027, 08:50 JST");
  BOOST_TEST(shown("America/St_Johns") == "31\u00a0December 2026, 20:20 NST");
  BOOST_TEST(shown("Asia/Kathmandu") == "1\u00a0January 2027, 05:35 UTC+0545");
  BOOST_TEST(shown("No/Where") == "31\u00a0December 2026, 23:50 UTC");
  BOOST_TEST(shown("../../etc/passwd") == "31\u00a0December 2026, 23:50 UTC");
}

BOOST_AUTO_TEST_CASE(numbers_are_written_as_in_the_language) {
  BOOST_TEST(english.number(1234567) == "1,234,567");
  BOOST_TEST(french.number(1234567) == "1\u202f234\u202f567");
  BOOST_TEST(english.number(999) == "999");
  BOOST_TEST(english.percent(10000) == "100%");
  BOOST_TEST(english.percent(9999) == "99.99%");
  BOOST_TEST(french.percent(9805) == "98,05\u202f%");
}

BOOST_AUTO_TEST_CASE(plurals_are_those_of_the_language) {
  const auto days = [](const page_text& text, uint64_t count) {
    return text.counted(text.words().last_days, count);
  };
  BOOST_TEST(days(english, 0) == "0 days");
  BOOST_TEST(days(english, 1) == "1 day");
  BOOST_TEST(days(french, 0) == "0 jour");
  BOOST_TEST(days(french, 1) == "1 jour");
  BOOST_TEST(days(french, 2) == "2 jours");
}

BOOST_AUTO_TEST_CASE(lengths_of_time_have_their_two_largest_units) {
  BOOST_TEST(english.length(0s) == "0\u00a0s");
  BOOST_TEST(english.length(59s) == "59\u00a0s");
  BOOST_TEST(english.length(125s) == "2\u00a0min");
  BOOST_TEST(english.length(2h + 5min) == "2\u00a0h\u00a05\u00a0min");
  BOOST_TEST(english.length(2h) == "2\u00a0h");
  BOOST_TEST(french.length(50h) == "2\u00a0j\u00a02\u00a0h");
}

BOOST_AUTO_TEST_CASE(french_dates_have_a_first_and_then_numbers) {
  using namespace std::chrono;
  BOOST_TEST(french.date(2026y / January / 1) == "1er\u00a0janvier 2026");
  BOOST_TEST(french.date(2026y / August / 2) == "2\u00a0août 2026");
  BOOST_TEST(french.short_date(2026y / July / 14) == "14\u00a0juil.");
}

BOOST_AUTO_TEST_CASE(no_phrase_is_missing_in_either_language) {
  using all_phrases = std::array<std::string_view, sizeof(phrases) / sizeof(std::string_view)>;
  const auto all_of = [](page_language language) {
    return std::bit_cast<all_phrases>(phrases_of(language));
  };
  const auto gaps = [](std::string_view text) {
    size_t count = 0;
    for (size_t from = text.find("{}"); from != std::string_view::npos;
         from = text.find("{}", from + 1))
      ++count;
    return count;
  };
  const auto in_english = all_of(page_language::english);
  const auto in_french = all_of(page_language::french);
  for (size_t i = 0; i < in_english.size(); ++i) {
    BOOST_TEST_CONTEXT("phrase " << i << ": " << in_english[i]) {
      BOOST_TEST(!in_english[i].empty());
      BOOST_TEST(!in_french[i].empty());
      BOOST_TEST(gaps(in_english[i]) == gaps(in_french[i]));
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::tests
