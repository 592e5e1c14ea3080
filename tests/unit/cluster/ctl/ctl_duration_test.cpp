#include <boost/test/unit_test.hpp>

#include "cluster/ctl/duration.hpp"

BOOST_AUTO_TEST_SUITE(ctl_duration_test)

namespace {

using namespace std::chrono_literals;
using statushive::ctl::format_duration;
using statushive::ctl::parse_duration;
using std::chrono::milliseconds;

}  // namespace

BOOST_AUTO_TEST_CASE(a_duration_is_shown_with_the_units_that_count) {
  BOOST_TEST(format_duration(0ms) == "0s");
  BOOST_TEST(format_duration(30s) == "30s");
  BOOST_TEST(format_duration(60s) == "1m");
  BOOST_TEST(format_duration(250s) == "4m10s");
  BOOST_TEST(format_duration(24h) == "1d");
  BOOST_TEST(format_duration(50h + 3s) == "2d2h3s");
  BOOST_TEST(format_duration(1500ms) == "1s500ms");
}

BOOST_AUTO_TEST_CASE(what_is_shown_is_read_back) {
  for (const milliseconds length :
       {milliseconds(0), milliseconds(1), milliseconds(1500), milliseconds(60s),
        milliseconds(50h + 3s), milliseconds(24h * 1000)}) {
    const auto text = format_duration(length);
    const auto parsed = parse_duration(text);
    BOOST_REQUIRE_MESSAGE(parsed.has_value(), text);
    BOOST_TEST(parsed->count() == length.count());
  }
}

BOOST_AUTO_TEST_CASE(a_number_alone_is_seconds) {
  BOOST_TEST(parse_duration("60")->count() == 60'000);
  BOOST_TEST(parse_duration("0")->count() == 0);
  BOOST_TEST(parse_duration("90s")->count() == 90'000);
}

BOOST_AUTO_TEST_CASE(a_duration_is_read_as_people_write_it) {
  const std::pair<const char*, milliseconds> meant[] = {{"5min", 5min},
                                                        {"5 min", 5min},
                                                        {"90 s", 90s},
                                                        {"30s ", 30s},
                                                        {"\t30s\n", 30s},
                                                        {"1.5m", 90s},
                                                        {"0.25 hours", 15min},
                                                        {"1 h 30 min", 90min},
                                                        {"4m 10s", 250s},
                                                        {"1 Hour", 1h},
                                                        {"10 SECONDS", 10s},
                                                        {"2w", 24h * 14},
                                                        {"1 week 2 days", 24h * 9},
                                                        {"500 milliseconds", 500ms},
                                                        {"2.5", 2500ms}};
  for (const auto& [text, length] : meant) {
    const auto parsed = parse_duration(text);
    BOOST_REQUIRE_MESSAGE(parsed.has_value(), text);
    BOOST_TEST(parsed->count() == length.count(), text);
  }
}

BOOST_AUTO_TEST_CASE(a_capital_m_is_refused_for_what_it_may_be) {
  for (const auto* text : {"5M", "5 M", "1d5M"}) {
    const auto parsed = parse_duration(text);
    BOOST_REQUIRE_MESSAGE(!parsed.has_value(), text);
    BOOST_TEST(parsed.failure().message() ==
               '\'' + std::string(text) + "' may be minutes or months: m stands for minutes");
  }
}

BOOST_AUTO_TEST_CASE(other_texts_are_no_durations) {
  for (const auto* text : {"",
                           "s",
                           "m1",
                           "1x",
                           "-1s",
                           "+1s",
                           "1.s",
                           ".",
                           "1.5.2s",
                           "1,5s",
                           "1m30",
                           "30 60",
                           "1s1m",
                           "1s1s",
                           "1s 1 sec",
                           "2 mi",
                           "1001d",
                           "86400001",
                           "999999999999999999999s",
                           "99999999999999999ms",
                           "1000d1ms"}) {
    const auto parsed = parse_duration(text);
    BOOST_REQUIRE_MESSAGE(!parsed.has_value(), text);
    BOOST_TEST((parsed.failure().code() == statushive::errc::invalid_argument));
  }
}

BOOST_AUTO_TEST_SUITE_END()
