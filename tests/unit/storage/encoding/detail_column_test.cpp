#include <random>

#include <boost/test/unit_test.hpp>

#include "storage/encoding/chunk_codec.hpp"

BOOST_AUTO_TEST_SUITE(detail_column_test)

using namespace std::chrono_literals;
using namespace statushive;

namespace {

constexpr uint32_t some_hour = 500'000;

std::vector<storage::owned_heartbeat> detailed_hour(std::mt19937& random) {
  std::vector<storage::owned_heartbeat> all;
  heartbeat beat;
  beat.monitor = monitor_number(1);
  beat.result = check_result::up;
  const auto ms = [&] { return static_cast<uint16_t>(random() % 8 == 0 ? random() : 7); };
  for (int minute = 0; minute < 60; ++minute) {
    beat.slot = timestamp(some_hour * 1h + minute * 1min);
    const auto what = random() % 12;
    if (what == 0) beat.timings.reset();
    if (what == 1) beat.certificate.reset();
    if (what == 2)
      beat.certificate = {timestamp((ms() - 100) * 24h),
                          std::string(ms() % (issuer_bytes_max + 1), 'x')};
    if (what > 8) beat.timings = {ms(), ms(), ms(), ms()};
    all.push_back({beat, epoch(1)});
  }
  return all;
}

}  // namespace

BOOST_AUTO_TEST_CASE(details_come_back_from_chunks_and_entries_and_damaged_ones_stay_recordable) {
  const auto seed = std::random_device()();
  BOOST_TEST_INFO_SCOPE("seed " << seed);
  std::mt19937 random(seed);
  for (int round = 0; round < 500; ++round) {
    const auto hour = detailed_hour(random);
    auto bytes = storage::encode_chunk(some_hour, hour);
    BOOST_REQUIRE(storage::decode_chunk(monitor_number(1), some_hour, bytes).value() == hour);
    std::vector<heartbeat> beats(hour.size());
    std::ranges::transform(hour, beats.begin(), &storage::owned_heartbeat::beat);
    BOOST_REQUIRE(storage::decode_journal_entry(storage::encode_journal_entry(beats)).value() ==
                  beats);

    bytes[random() % bytes.size()] = static_cast<char>(random());
    const auto read = storage::decode_chunk(monitor_number(1), some_hour, bytes);
    BOOST_REQUIRE(!read || std::ranges::all_of(*read, storage::is_recordable,
                                               &storage::owned_heartbeat::beat));
  }
}

BOOST_AUTO_TEST_CASE(details_have_the_bytes_that_are_on_disks) {
  heartbeat beat;
  beat.timings = {0, 1, 2, 0};
  beat.certificate = {from_ms(5000), "CA"};
  storage::detail_writer details;
  details.put(1, beat);
  details.put(2, beat);
  details.put(3, {});
  std::string bytes;
  details.append_to(bytes);
  BOOST_TEST(bytes == (std::string{3, 0x4d, '\x96', '\xa0', 7, 1, 4, 10, 'C', 'A', 1, 0}));
}

BOOST_AUTO_TEST_CASE(noise_is_left_out_of_timings_and_a_change_is_not) {
  steady_timings kept;
  const check_timings usual{0, 20, 40, 5};
  const check_timings slow_name{90, 21, 40, 5};
  BOOST_TEST((kept.of(usual, 200ms) == usual));
  BOOST_TEST((kept.of({1, 25, 48, 3}, 200ms) == usual));
  BOOST_TEST((kept.of(slow_name, 290ms) == slow_name));
  BOOST_TEST((kept.of({0, 19, 41, 5}, 200ms) == usual));
  BOOST_TEST(kept.of({0, 35, 55, 5}, 200ms).connect == 35);
}

BOOST_AUTO_TEST_SUITE_END()
