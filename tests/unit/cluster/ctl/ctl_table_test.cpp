#include <boost/test/unit_test.hpp>

#include "cluster/ctl/table.hpp"

BOOST_AUTO_TEST_SUITE(ctl_table_test)

namespace {

using statushive::ctl::printable;
using statushive::ctl::property_lines;
using statushive::ctl::table;
using enum table::alignment;

}  // namespace

BOOST_AUTO_TEST_CASE(columns_are_as_wide_as_their_widest_cell) {
  table members({{"NAME"}, {"LAG", right}, {"VERSION"}});
  members.add({"node-a", "0", "0.4.0"});
  members.add({"b", "812", "0.4.0"});
  BOOST_TEST(members.str() ==
             "NAME    LAG  VERSION\n"
             "node-a    0  0.4.0\n"
             "b       812  0.4.0\n");
}

BOOST_AUTO_TEST_CASE(an_empty_cell_is_a_dash_and_a_table_without_rows_its_headers) {
  table members({{"NAME"}, {"LAG", right}, {"ZONE"}});
  BOOST_TEST(members.str() == "NAME  LAG  ZONE\n");
  members.add({"a", "", ""});
  BOOST_TEST(members.str() ==
             "NAME  LAG  ZONE\n"
             "a       -  -\n");
}

BOOST_AUTO_TEST_CASE(width_counts_characters_and_not_bytes) {
  table names({{"NAME"}, {"N", right}});
  names.add({"caf\xc3\xa9s", "1"});
  names.add({"plain", "2"});
  BOOST_TEST(names.str() ==
             "NAME   N\n"
             "caf\xc3\xa9s  1\n"
             "plain  2\n");
}

BOOST_AUTO_TEST_CASE(width_counts_what_a_terminal_gives_to_a_character) {
  table names({{"NAME"}, {"N", right}});
  names.add({"\u76e3\u8996", "1"});     // Two wide ones.
  names.add({"\U0001f680 Go", "2"});    // A wide one, and three.
  names.add({"e\u0301te\u0301", "3"});  // Accents of their own.
  names.add({"\u0645\u062a\u062c\u0631", "4"});
  names.add({"\uff21", "5"});  // Fullwidth.
  BOOST_TEST(names.str() ==
             "NAME   N\n"
             "\u76e3\u8996   1\n"
             "\U0001f680 Go  2\n"
             "e\u0301te\u0301    3\n"
             "\u0645\u062a\u062c\u0631   4\n"
             "\uff21     5\n");
  BOOST_TEST(property_lines({{"\u76e3\u8996", "a"}, {"name", "b"}}) ==
             "\u76e3\u8996  a\nname  b\n");
}

BOOST_AUTO_TEST_CASE(nothing_that_is_shown_steers_the_terminal) {
  BOOST_TEST(printable("caf\xc3\xa9 \xe2\x82\xac \xf0\x9f\x90\x9d") ==
             "caf\xc3\xa9 \xe2\x82\xac \xf0\x9f\x90\x9d");
  BOOST_TEST(printable("\x1b[2J\r\n\t\x7f") == "?[2J????");
  BOOST_TEST(printable("\xc2\x9b"
                       "31m") == "?31m");
  BOOST_TEST(printable("\xff\xc3 \xed\xa0\x80 \xc0\xaf \xe2\x82") == "?? ??? ?? ??");
  BOOST_TEST(printable("\xf4\x90\x80\x80") == "????");
  table rows({{"NAME"}});
  rows.add({"a\x1b[31m"});
  BOOST_TEST(rows.str() == "NAME\na?[31m\n");
}

BOOST_AUTO_TEST_CASE(properties_stand_in_two_columns) {
  BOOST_TEST(property_lines({{"healthy", "no"}, {"next", ""}}) ==
             "healthy  no\n"
             "next     -\n");
}

BOOST_AUTO_TEST_SUITE_END()
