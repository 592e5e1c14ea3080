#include <boost/test/unit_test.hpp>

#include "actors/gateway/pages/page_arrangement.hpp"
#include "actors/gateway/pages/page_picture.hpp"
#include "actors/zones/time_zone.hpp"

BOOST_AUTO_TEST_SUITE(page_parts_test)

namespace {

using namespace statushive;

monitor_id numbered(int number) {
  return monitor_id::parse("0190a6f0-0000-7000-8000-00000000001" + std::to_string(number)).value();
}

page_monitor shown(int number, const std::string& name = {}) {
  return {numbered(number), name, {}, {}};
}

std::string refusal(const result<std::vector<page_monitor>>& arranged) {
  return arranged ? std::string() : arranged.failure().field();
}

/// The media type, or the field that is wrong.
std::string type_in(const std::string& uri) {
  const auto picture = picture_from(uri);
  return picture ? picture->media_type : picture.failure().field();
}

}  // namespace

BOOST_AUTO_TEST_SUITE(page_parts)

BOOST_AUTO_TEST_CASE(monitors_that_stay_keep_their_settings_in_any_order) {
  status_page_changes wanted;
  wanted.monitors = {numbered(3), numbered(1)};
  const auto now = arranged({shown(1, "Shop"), shown(2, "Blog")}, wanted);
  BOOST_REQUIRE(now.has_value());
  BOOST_TEST((*now == std::vector{shown(3), shown(1, "Shop")}));
  BOOST_TEST(builds_on_present(wanted));
}

BOOST_AUTO_TEST_CASE(settings_are_those_that_are_named_and_no_others) {
  status_page_changes wanted;
  wanted.settings = {shown(2, "News")};
  const auto now = arranged({shown(1, "Shop"), shown(2, "Blog")}, wanted);
  BOOST_REQUIRE(now.has_value());
  BOOST_TEST((*now == std::vector{shown(1), shown(2, "News")}));
  BOOST_TEST(builds_on_present(wanted));
  wanted.monitors = {numbered(2)};
  BOOST_TEST((arranged({}, wanted).value() == std::vector{shown(2, "News")}));
  BOOST_TEST(!builds_on_present(wanted));
}

BOOST_AUTO_TEST_CASE(settings_of_a_monitor_that_is_not_shown_are_refused) {
  status_page_changes wanted;
  wanted.settings = {shown(1), shown(3)};
  BOOST_TEST(refusal(arranged({shown(1)}, wanted)) == "monitor_settings[1].monitor_id");
  wanted.settings = {shown(1), shown(1)};
  BOOST_TEST(refusal(arranged({shown(1)}, wanted)) == "monitor_settings[1].monitor_id");
  wanted.settings = {shown(1)};
  BOOST_TEST(refusal(arranged({shown(1)}, wanted)) == "");
}

BOOST_AUTO_TEST_CASE(a_picture_is_what_its_data_uri_says) {
  const auto picture = picture_from("data:image/gif;base64,R0lGODlh");
  BOOST_REQUIRE(picture.has_value());
  BOOST_TEST(picture->media_type == "image/gif");
  BOOST_TEST(picture->bytes == "GIF89a");
  BOOST_TEST(type_in("data:image/svg+xml;base64,PHN2Zy8+") == "image/svg+xml");
  for (const auto* wrong :
       {"", "R0lGODlh", "https://example.com/a.gif", "data:image/gif,GIF89a",
        "data:image/gif;base64,", "data:image/gif;base64,R0l", "data:image/gif;base64,R0l G",
        "data:image/png;base64,R0lGODlh", "data:image/svg+xml;base64,R0lGODlh",
        "data:text/html;base64,PHN2Zy8+"}) {
    BOOST_TEST(type_in(wrong) == "logo", wrong);
  }
}

BOOST_AUTO_TEST_CASE(a_picture_has_a_largest_size) {
  const auto with_bytes = [](size_t groups) {
    std::string uri = "data:image/gif;base64,R0lGODlh";
    for (size_t i = 0; i < groups; ++i)
      uri += "AAAA";
    return type_in(uri);
  };
  BOOST_TEST(with_bytes((page_logo_bytes_max - 6) / 3) == "image/gif");
  BOOST_TEST(with_bytes((page_logo_bytes_max - 6) / 3 + 1) == "logo");
}

BOOST_AUTO_TEST_CASE(time_zones_are_those_of_the_database) {
  for (const auto* name : {"UTC", "Europe/Paris", "America/Argentina/Buenos_Aires", "Etc/GMT+1"})
    BOOST_TEST(is_time_zone(name), name);
  for (const auto* name : {"", "Europe", "Europe/Atlantis", "europe/paris", "/Europe/Paris",
                           "posix/Europe/Paris", "../zoneinfo/UTC", "tzdata.zi", "Europe/Paris "}) {
    BOOST_TEST(!is_time_zone(name), name);
  }
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()
