#include "actors/gateway/history/heartbeat_cursor.hpp"

#include <boost/test/unit_test.hpp>

#include "cluster/identity/base64url.hpp"

BOOST_AUTO_TEST_SUITE(heartbeat_cursor_test)

namespace {

using namespace statushive;

BOOST_AUTO_TEST_CASE(a_cursor_gives_back_its_slot) {
  for (const int64_t ms :
       {int64_t{0}, int64_t{1}, int64_t{1'700'000'000'123}, int64_t{-1}, INT64_MIN, INT64_MAX}) {
    BOOST_TEST((parse_cursor(cursor_after(from_ms(ms))) == from_ms(ms)), ms);
  }
}

BOOST_AUTO_TEST_CASE(a_cursor_is_the_same_on_every_node_and_in_every_release) {
  BOOST_TEST(cursor_after(from_ms(1'700'000'000'000)) == "AQAAAYvP5WgA");
}

BOOST_AUTO_TEST_CASE(any_other_text_is_no_cursor) {
  const std::string bytes("\x01\0\0\x01\x8b\xcf\xe5\x68\0", 9);
  BOOST_TEST(parse_cursor(to_base64url(bytes)).has_value());
  BOOST_TEST(!parse_cursor(to_base64url(bytes.substr(0, 8))).has_value());
  BOOST_TEST(!parse_cursor(to_base64url(bytes + '\0')).has_value());
  BOOST_TEST(!parse_cursor(to_base64url('\x02' + bytes.substr(1))).has_value());
  for (const auto* text : {"", "nonsense", "AQAAAYvP5Wg=", "AQAAAYvP5WgA=", "AQAAAYvP5Wg ",
                           "1700000000000", "AQAAAYvP5Wg\xff"}) {
    BOOST_TEST(!parse_cursor(text).has_value(), text);
  }
}

}  // namespace

BOOST_AUTO_TEST_SUITE_END()
