#include "proto/vocabulary/text.hpp"

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(text_test)

using statushive::is_utf8;

BOOST_AUTO_TEST_CASE(text_of_every_length_of_character_is_utf8) {
  for (const std::string_view text :
       {std::string_view(""), std::string_view("a\0b", 3), std::string_view("\x7f"),
        std::string_view("\xc2\x80"), std::string_view("\xdf\xbf"),
        std::string_view("\xe0\xa0\x80"), std::string_view("\xed\x9f\xbf"),
        std::string_view("\xee\x80\x80"), std::string_view("\xef\xbf\xbf"),
        std::string_view("\xf0\x90\x80\x80"), std::string_view("\xf4\x8f\xbf\xbf"),
        std::string_view("a\xc3\xa9z\xf0\x9f\x90\x9d")}) {
    BOOST_TEST(is_utf8(text), text);
  }
}

BOOST_AUTO_TEST_CASE(the_character_at_the_front_is_measured) {
  BOOST_TEST(statushive::utf8_character_bytes("az") == 1u);
  BOOST_TEST(statushive::utf8_character_bytes("\xc3\xa9z") == 2u);
  BOOST_TEST(statushive::utf8_character_bytes("\xe2\x82\xac\xff") == 3u);
  BOOST_TEST(statushive::utf8_character_bytes("\xf0\x9f\x90\x9d") == 4u);
  BOOST_TEST(statushive::utf8_character_bytes("\xe2\x82z") == 0u);
  BOOST_TEST(statushive::utf8_character_bytes("") == 0u);
}

BOOST_AUTO_TEST_CASE(only_ascii_letters_become_lower_case) {
  BOOST_TEST(statushive::ascii_lower("@AZ[`az{ \xc3\x84 0") == "@az[`az{ \xc3\x84 0");
  BOOST_TEST(statushive::ascii_lower("").empty());
}

BOOST_AUTO_TEST_CASE(what_nobody_sees_at_both_ends_is_left_out) {
  using statushive::trimmed;
  for (const std::string_view text :
       {"a b", " a b", "a b ", "\ta b\r\n", "\u00a0a b\u00a0", "\ufeffa b",
        "\u200ba b\u200b \u2028", "\u202aa b", " \n \u3000a b\u2060\u00a0 "}) {
    BOOST_TEST(trimmed(text) == "a b", text);
  }
  BOOST_TEST(trimmed(" \u200b\n").empty());
  BOOST_TEST(trimmed("").empty());
  BOOST_TEST(trimmed("\u00e9 \u0301\u00a9") == "\u00e9 \u0301\u00a9");
}

BOOST_AUTO_TEST_CASE(a_typed_name_is_folded_to_ours) {
  BOOST_TEST(statushive::folded_name(" Allow-Targets ") == "allow_targets");
  BOOST_TEST(statushive::folded_name("PRO plus") == "pro_plus");
}

BOOST_AUTO_TEST_CASE(control_characters_are_those_below_the_space_and_delete) {
  for (const std::string_view text : {std::string_view("\0", 1), std::string_view("a\n"),
                                      std::string_view("\x1f"
                                                       "b"),
                                      std::string_view("\x7f")}) {
    BOOST_TEST(statushive::has_control_characters(text));
  }
  for (const std::string_view text : {"", " ", "~", "\x80\xff", "a b"})
    BOOST_TEST(!statushive::has_control_characters(text), text);
}

BOOST_AUTO_TEST_CASE(pasted_text_loses_what_steers_a_terminal_or_ends_a_document) {
  using statushive::plain_text;
  BOOST_TEST(plain_text("tab\tline\nCRLF\r\nend \xf0\x9f\x90\x9d") ==
             "tab\tline\nCRLF\r\nend \xf0\x9f\x90\x9d");
  BOOST_TEST(plain_text("one\vtwo\fthree") == "one\ntwo\nthree");
  BOOST_TEST(plain_text("\x1b[31merror\x1b[0m \x1b[38;5;196mred\x1b[m") == "error red");
  BOOST_TEST(plain_text("\x1b]0;title\arest \x1b]8;;https://a.example/\x1b\\link\x1b]8;;\x1b\\") ==
             "rest link");
  BOOST_TEST(plain_text("a\xef\xbf\xbe"
                        "b\xef\xbf\xbf"
                        "c\xef\xbb\xbf") == "abc\xef\xbb\xbf");
  BOOST_TEST(plain_text(std::string_view("nul\0bell\a del\x7f", 14)) == "nulbell del");
  for (const std::string_view cut : {"\x1b", "\x1b[", "\x1b[31", "\x1b]0;t", "\x1b]8;;\x1b"})
    BOOST_TEST(plain_text("a" + std::string(cut)).find('\x1b') == std::string::npos);
  BOOST_TEST(plain_text("\x1b[31\nnext line") == "\nnext line");
}

BOOST_AUTO_TEST_CASE(bytes_that_are_no_utf8_are_told) {
  for (const std::string_view text :
       {"\x80", "a\xbf", "\xc0\x80", "\xc1\xbf", "\xc2", "\xc2z", "\xe0\x9f\xbf", "\xe2\x82",
        "\xed\xa0\x80", "\xed\xbf\xbf", "\xf0\x8f\xbf\xbf", "\xf4\x90\x80\x80", "\xf5\x80\x80\x80",
        "\xf8\x88\x80\x80\x80", "\xff", "ok\xe2\x82\xacno\xe2\x82"}) {
    BOOST_TEST(!is_utf8(text), text);
  }
}

BOOST_AUTO_TEST_SUITE_END()
