#include "storage/encoding/day_rollup.hpp"

#include <algorithm>
#include <bit>
#include <cstdlib>
#include <fstream>
#include <functional>

#include <boost/test/unit_test.hpp>

#include "encoding_fixture.hpp"
#include "storage/encoding/rice.hpp"
#include "tests/support/fleet_model.hpp"

BOOST_AUTO_TEST_SUITE(day_rollup_test)

using namespace statushive;
using namespace statushive::storage;
using namespace statushive::tests;

namespace {

constexpr uint32_t day = 20'000;
constexpr int64_t hour_ms = 3'600'000;
constexpr int64_t day_start_ms = int64_t{day} * 24 * hour_ms;
constexpr size_t first_of_bits = 9;

owned_heartbeat beat_at(int64_t ms_of_day, check_result result = check_result::up,
                        int64_t response_ms = 90) {
  auto beat = up_in_slot(5, 0);
  beat.slot = from_ms(day_start_ms + ms_of_day);
  beat.result = result;
  beat.response_time = std::chrono::milliseconds(response_ms);
  return {beat, epoch(1)};
}

/// A quiet day: up each minute.
std::vector<owned_heartbeat> quiet_day() {
  std::vector<owned_heartbeat> beats;
  for (int64_t minute = 0; minute < 1440; ++minute)
    beats.push_back(beat_at(minute * 60'000, check_result::up, 90 + minute * minute % 13));
  return beats;
}

/// A day with everything: an outage, an hour in which nothing ran, spikes.
std::vector<owned_heartbeat> eventful_day() {
  std::vector<owned_heartbeat> beats;
  for (int64_t minute = 0; minute < 1440; ++minute) {
    if (minute / 60 == 5) continue;
    auto one = beat_at(minute * 60'000, check_result::up, 90 + minute * minute % 13);
    if (minute % 100 == 7) one.beat.response_time *= 1 + minute % 17;
    if (minute % 300 == 11) one.beat.result = check_result::degraded;
    if (minute % 500 == 13) one.beat.result = check_result::no_data;
    if (minute / 60 == 9 && minute % 60 < 20) {
      one.beat.result = check_result::down;
      one.beat.reason = failure_reason::connect_refused;
      one.beat.message = "connection refused";
    }
    beats.push_back(one);
  }
  return beats;
}

/// Any heartbeats in any slots; some days have few, or none.
std::vector<owned_heartbeat> random_day(std::mt19937_64& random) {
  std::vector<owned_heartbeat> beats;
  const auto step = 1 + below(random, uint64_t{1} << (4 + below(random, 22)));
  for (uint64_t at = below(random, step); at < 24 * hour_ms && beats.size() < 3000;
       at += 1 + below(random, step)) {
    const auto slot = from_ms(day_start_ms + static_cast<int64_t>(at));
    beats.push_back(
        {random_heartbeat(random, 5, slot), epoch(static_cast<uint32_t>(1 + below(random, 3)))});
  }
  return beats;
}

day_rollup decoded(std::string_view bytes) {
  const auto value = decode_day_rollup(bytes);
  BOOST_REQUIRE(value.has_value());
  return *value;
}

bool is_corrupt(std::string_view bytes) {
  const auto value = decode_day_rollup(bytes);
  return !value.has_value() && value.failure().code() == errc::corruption;
}

std::string hex_of(std::string_view bytes) {
  std::string text;
  for (const char c : bytes) {
    constexpr std::string_view digits = "0123456789abcdef";
    text += digits[static_cast<uint8_t>(c) >> 4];
    text += digits[static_cast<uint8_t>(c) & 15];
  }
  return text;
}

/// A day of one check each hour, written number by number.
struct handmade_row {
  uint64_t up = 1;
  uint64_t down = 0;
  uint64_t difference_of_down = 0;  ///< Folded, in the second hour.
  uint64_t smallest = 10;
  uint64_t span = 2;
  std::vector<uint64_t> counts{23, 0, 1};

  [[nodiscard]] std::string bytes() const {
    bit_writer bits;
    bits.put(difference_of_down == 0 ? 1 : 0, 1);
    put_rice(bits, up, 6);
    for (const auto count : {uint64_t{0}, down, uint64_t{0}})
      put_rice(bits, count, 0);
    if (difference_of_down != 0) {
      bits.put(0, 1);
      for (const auto difference : {uint64_t{0}, uint64_t{0}, difference_of_down, uint64_t{0}})
        put_rice(bits, difference, 0);
      bits.put((1 << 22) - 1, 22);
    }
    bits.put(0, rice_parameter_width);
    put_rice(bits, 0, 12);
    for (int hour = 1; hour < 24; ++hour)
      put_rice(bits, 0, 0);
    put_rice(bits, smallest, 6);
    put_rice(bits, span, 8);
    put_counts(bits);
    std::string row("\1digest..", first_of_bits);
    bits.append_to(row);
    return row;
  }

 private:
  void put_counts(bit_writer& bits) const {
    uint64_t weighted = 0;
    bool is_after_zeros = false;
    const auto put = [&](uint64_t count) {
      const auto parameter = static_cast<unsigned>(std::bit_width(weighted / 3));
      put_rice(bits, count - (is_after_zeros ? 1 : 0), parameter);
      weighted = weighted / 2 + count;
      is_after_zeros = false;
    };
    for (const auto count : counts) {
      put(count);
      if (count != 0) continue;
      bits.put_gamma(1);
      is_after_zeros = true;
    }
  }
};

/// The sample's bytes, which every build writes and reads.
void check_golden(const std::string& name, const day_rollup& sample, day_row version) {
  const auto path = std::string(STATUSHIVE_GOLDEN_DIRECTORY) + '/' + name;
  const auto written = hex_of(encode_day_rollup(sample, version));
  if (std::getenv("STATUSHIVE_UPDATE_GOLDEN") != nullptr) std::ofstream(path) << written;
  std::ifstream file(path);
  const std::string golden{std::istreambuf_iterator<char>(file), {}};
  BOOST_TEST(written == golden);
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_day_counts_each_hour_and_the_range_and_ranks_of_its_answers) {
  const auto made = day_rollup_of(
      day, {beat_at(0, check_result::up, 40), beat_at(1, check_result::degraded, 20),
            beat_at(2, check_result::down, 1), beat_at(hour_ms, check_result::no_data, 1),
            beat_at(24 * hour_ms - 1, check_result::up, 60)});
  BOOST_TEST((made.hours[0] == rollup{.up = 1, .degraded = 1, .down = 1, .response_ms_sum = 60}),
             made.hours[0]);
  BOOST_TEST((made.hours[1] == rollup{.no_data = 1}), made.hours[1]);
  BOOST_TEST((made.hours[2] == rollup()), made.hours[2]);
  BOOST_TEST((made.hours[23] == rollup{.up = 1, .response_ms_sum = 60}), made.hours[23]);
  BOOST_TEST(made.response_ms_min == 20u);
  BOOST_TEST(made.response_ms_max == 60u);
  BOOST_TEST(made.responses.count() == 3u);
  BOOST_TEST(*made.responses.percentile(500) == 40u);
  BOOST_TEST((made.total() == rollup{2, 1, 1, 1, 120, 20, 60}), made.total());
}

BOOST_AUTO_TEST_CASE(a_day_without_answers_has_no_response_times) {
  const auto made = day_rollup_of(day, {beat_at(0, check_result::down, 50)});
  BOOST_TEST((made.total() == rollup{.down = 1}), made.total());
  BOOST_TEST(made.responses.count() == 0u);
  BOOST_TEST((decoded(encode_day_rollup(made)) == made));
}

BOOST_AUTO_TEST_CASE(the_digest_covers_everything_but_the_epoch) {
  const auto beats = eventful_day();
  const auto digest = day_rollup_of(day, beats).digest;
  BOOST_TEST(day_rollup_of(day, eventful_day()).digest == digest);

  const auto digest_with = [&](const auto& change) {
    auto changed = beats;
    change(changed[100]);
    return day_rollup_of(day, changed).digest;
  };
  BOOST_TEST(digest_with([](owned_heartbeat& one) { one.owner = epoch(9); }) == digest);
  const std::vector<std::function<void(heartbeat&)>> changes{
      [](heartbeat& b) { b.monitor = monitor_number(6); },
      [](heartbeat& b) { b.slot += std::chrono::milliseconds(1); },
      [](heartbeat& b) { b.start_delay += std::chrono::milliseconds(1); },
      [](heartbeat& b) { b.attempt = 2; },
      [](heartbeat& b) { b.result = check_result::degraded; },
      [](heartbeat& b) { b.reason = failure_reason::http_status; },
      [](heartbeat& b) { b.response_time += std::chrono::milliseconds(1); },
      [](heartbeat& b) { b.status_code = 201; },
      [](heartbeat& b) { b.node = node_id(9); },
      [](heartbeat& b) { b.message = "x"; }};
  for (const auto& change : changes)
    BOOST_TEST(digest_with([&](owned_heartbeat& one) { change(one.beat); }) != digest);

  const auto with_code = [](std::optional<uint16_t> code) {
    auto one = beat_at(0);
    one.beat.status_code = code;
    return day_rollup_of(day, {one}).digest;
  };
  BOOST_TEST(with_code(0) != with_code({}));
  BOOST_TEST(day_rollup_of(day, {}).digest != digest);
}

BOOST_AUTO_TEST_CASE(a_shards_digest_depends_on_every_monitor_and_their_order) {
  const auto folded = [](const std::vector<std::pair<uint32_t, uint64_t>>& days) {
    shard_digest all;
    for (const auto& [monitor, digest] : days)
      all.add(monitor_number(monitor), digest);
    return all.value();
  };
  const auto both = folded({{1, 11}, {2, 22}});
  BOOST_TEST(folded({{1, 11}, {2, 22}}) == both);
  BOOST_TEST(folded({{2, 22}, {1, 11}}) != both);
  BOOST_TEST(folded({{1, 11}}) != both);
  BOOST_TEST(folded({{1, 11}, {2, 23}}) != both);
  BOOST_TEST(folded({{1, 11}, {3, 22}}) != both);
  BOOST_TEST(folded({{1, 12}, {2, 22}}) != both);
}

BOOST_AUTO_TEST_CASE(digests_are_the_same_in_every_build) {
  // Replicas of different builds compare them.
  BOOST_TEST(day_rollup_of(day, eventful_day()).digest == 8535495410262492881u);
  shard_digest one;
  one.add(monitor_number(7), 0x0123456789abcdef);
  BOOST_TEST(one.value() == 10245814587126830075u);
}

BOOST_AUTO_TEST_CASE(each_version_is_written_as_it_always_was) {
  const auto sample = day_rollup_of(day, eventful_day());
  check_golden("day_rollup_v1.hex", sample, day_row::counts);
  check_golden("day_rollup_v2.hex", sample, day_row::times);
}

BOOST_AUTO_TEST_CASE(a_day_keeps_for_how_long_each_hours_checks_speak) {
  const auto same_times = [](const rollup& one, const rollup& other) {
    return one.timed == other.timed && one.timed_good == other.timed_good &&
           one.timed_ms == other.timed_ms && one.good_ms == other.good_ms;
  };
  auto faster = quiet_day();
  for (int64_t second = 1; second < 60; ++second)
    faster.insert(faster.begin() + 599 + second,
                  beat_at(599 * 60'000 + second * 1000, check_result::down));
  for (const auto& beats : {quiet_day(), eventful_day(), faster}) {
    const auto made = day_rollup_of(day, beats);
    const auto bytes = encode_day_rollup(made);
    const auto hours = *decode_day_hours(bytes);
    for (size_t i = 0; i < hours.size(); ++i)
      BOOST_TEST(same_times(hours[i], made.hours[i]), "hour " << i);
    BOOST_TEST(same_times(*decode_day_total(bytes), made.total()));
  }
  const auto total = *decode_day_total(encode_day_rollup(day_rollup_of(day, faster)));
  BOOST_TEST(total.down == 59u);
  BOOST_TEST(*total.uptime_basis_points() == 9993u);  // Not 96.06 %, their share of the checks.
}

BOOST_AUTO_TEST_CASE(days_of_older_versions_weigh_by_their_checks) {
  const auto made = day_rollup_of(day, eventful_day());
  const auto old = *decode_day_total(encode_day_rollup(made, day_row::counts));
  BOOST_TEST(old.timed == 0u);
  BOOST_TEST(*old.uptime_basis_points() ==
             uint64_t{old.up + old.degraded} * 10'000 / (old.up + old.degraded + old.down));
  // Written again they stay what they are.
  const auto row = decoded(encode_day_rollup(made, day_row::counts));
  BOOST_TEST(encode_day_rollup(row) == encode_day_rollup(made, day_row::counts));
}

BOOST_AUTO_TEST_CASE(random_days_come_back) {
  std::mt19937_64 random(told_seed());
  for (int round = 0; round < 200; ++round) {
    const auto made = day_rollup_of(day, random_day(random));
    const auto bytes = encode_day_rollup(made);
    const auto back = decoded(bytes);
    BOOST_TEST((back == made));
    BOOST_TEST((*decode_day_hours(bytes) == made.hours));
    BOOST_TEST(*decode_day_total(bytes) == made.total());
  }
}

BOOST_AUTO_TEST_CASE(the_longest_answers_of_the_most_slots_come_back) {
  constexpr uint32_t hour_slots = 3'600'000;
  day_rollup made;
  for (size_t hour = 0; hour < made.hours.size(); ++hour) {
    made.hours[hour].up = hour_slots - hour % 2;
    made.hours[hour].response_ms_sum =
        hour % 3 == 0 ? 0 : made.hours[hour].up * uint64_t{UINT32_MAX};
  }
  const auto answers = uint64_t{made.total().up};
  made.response_ms_max = UINT32_MAX;
  made.responses.add(0);
  made.responses.add(UINT32_MAX, answers - 1);
  BOOST_TEST((decoded(encode_day_rollup(made)) == made));

  auto wrong = made;
  wrong.hours[0].up += 1;
  wrong.responses.add(UINT32_MAX);
  BOOST_TEST(is_corrupt(encode_day_rollup(wrong)), "more heartbeats than an hour has slots");
  wrong = made;
  wrong.hours[1].response_ms_sum += 1;
  BOOST_TEST(is_corrupt(encode_day_rollup(wrong)), "a larger sum than the answers can have");
  wrong = made;
  wrong.responses.add(UINT32_MAX);
  BOOST_TEST(is_corrupt(encode_day_rollup(wrong)), "more response times than answers");
}

BOOST_AUTO_TEST_CASE(numbers_that_do_not_hold_together_are_refused) {
  const auto sound = decoded(handmade_row().bytes());
  BOOST_TEST(sound.total().up == 24u);
  BOOST_TEST((sound.responses.counts() == std::vector<uint64_t>{23, 0, 1}));

  // All heartbeats of an hour together, and numbers that a cut to 32 bits would make right.
  constexpr uint64_t most = 3'600'000;
  constexpr uint64_t cut = uint64_t{1} << 32;
  const std::vector<uint64_t> many{24 * most - 1, 0, 1};
  BOOST_TEST(!is_corrupt(handmade_row{.up = most, .counts = many}.bytes()));
  BOOST_TEST(is_corrupt(handmade_row{.up = most, .down = 1, .counts = many}.bytes()));
  BOOST_TEST(is_corrupt(handmade_row{.up = most, .difference_of_down = 2, .counts = many}.bytes()));
  BOOST_TEST(is_corrupt(handmade_row{.up = cut + 1}.bytes()));
  BOOST_TEST(!is_corrupt(handmade_row{.difference_of_down = 2}.bytes()));
  BOOST_TEST(is_corrupt(handmade_row{.difference_of_down = 1}.bytes()), "fewer than none");

  BOOST_TEST(!is_corrupt(handmade_row{.smallest = UINT32_MAX, .span = 0, .counts = {24}}.bytes()));
  BOOST_TEST(is_corrupt(handmade_row{.smallest = UINT32_MAX, .span = 1, .counts = {24}}.bytes()));
  BOOST_TEST(is_corrupt(handmade_row{.smallest = cut + 10}.bytes()));
  BOOST_TEST(is_corrupt(handmade_row{.span = cut + 2}.bytes()));

  BOOST_TEST(is_corrupt(handmade_row{.counts = {0, 23, 1}}.bytes()), "the smallest is not there");
  BOOST_TEST(is_corrupt(handmade_row{.counts = {23, 1, 0}}.bytes()), "the largest is not there");
  BOOST_TEST(is_corrupt(handmade_row{.counts = {22, 0, 1}}.bytes()));
  BOOST_TEST(is_corrupt(handmade_row{.counts = {24, 0, 1}}.bytes()));
}

BOOST_AUTO_TEST_CASE(a_day_of_a_check_each_minute_takes_about_a_hundred_bytes) {
  BOOST_TEST(encode_day_rollup(day_rollup_of(day, {})).size() <= 12u);

  fleet_model fleet({.monitors = 60, .start = from_ms(day_start_ms)});
  size_t bytes = 0;
  for (size_t member = 0; member < fleet.members().size(); ++member) {
    std::vector<owned_heartbeat> beats;
    for (int64_t n = 0; n < 1440; ++n)
      beats.push_back({fleet.check(member, n), epoch(1)});
    bytes += encode_day_rollup(day_rollup_of(day, beats)).size();
  }
  BOOST_TEST_MESSAGE("bytes a day " << bytes / fleet.members().size());
  BOOST_TEST(bytes / fleet.members().size() <= 115);
}

BOOST_AUTO_TEST_CASE(bytes_cut_short_or_with_more_behind_them_are_refused) {
  for (const auto& beats : {quiet_day(), eventful_day(), std::vector<owned_heartbeat>{}}) {
    const auto bytes = encode_day_rollup(day_rollup_of(day, beats));
    for (size_t size = 0; size < bytes.size(); ++size)
      BOOST_TEST(is_corrupt(std::string_view(bytes).substr(0, size)), "size " << size);
    BOOST_TEST(is_corrupt(bytes + '\0'));
  }
}

BOOST_AUTO_TEST_CASE(a_row_of_a_newer_build_is_told_from_a_damaged_one) {
  auto bytes = encode_day_rollup(day_rollup_of(day, quiet_day()));
  bytes[0] = 3;
  for (const auto& failure : {decode_day_rollup(bytes).failure(), decode_day_hours(bytes).failure(),
                              decode_day_total(bytes).failure()}) {
    BOOST_TEST((failure.code() == errc::failed_precondition));
    BOOST_TEST(failure.reason() == "heartbeat_database_newer");
  }
  bytes[0] = 0;
  BOOST_TEST(is_corrupt(bytes));
}

BOOST_AUTO_TEST_CASE(a_flipped_bit_is_refused_or_gives_a_day_that_holds_together) {
  const auto bytes = encode_day_rollup(day_rollup_of(day, eventful_day()));
  size_t refused = 0;
  for (size_t bit = 8; bit < 8 * bytes.size(); ++bit) {
    auto damaged = bytes;
    damaged[bit / 8] = static_cast<char>(damaged[bit / 8] ^ (1 << (bit % 8)));
    const auto value = decode_day_rollup(damaged);
    if (!value) {
      ++refused;
      continue;
    }
    const auto total = value->total();
    BOOST_TEST(value->responses.count() == uint64_t{total.up} + total.degraded);
    BOOST_TEST(total.response_ms_min <= total.response_ms_max);
    BOOST_TEST((decoded(encode_day_rollup(*value)) == *value));
  }
  // A bit of the digest or of a difference can be either; most others are not.
  BOOST_TEST(refused > 8 * bytes.size() / 2);
}

BOOST_AUTO_TEST_CASE(any_bytes_are_refused_or_hold_together) {
  std::mt19937_64 random(told_seed());
  std::vector<std::string> sound;
  for (int i = 0; i < 20; ++i)
    sound.push_back(encode_day_rollup(day_rollup_of(day, random_day(random))));
  for (int round = 0; round < 3000; ++round) {
    auto bytes = sound[below(random, sound.size())];
    for (auto changes = 1 + below(random, 4); changes > 0; --changes)
      bytes[below(random, bytes.size())] = static_cast<char>(random());
    if (below(random, 4) == 0)
      std::generate(bytes.begin() + first_of_bits, bytes.end(),
                    [&] { return static_cast<char>(random()); });
    bytes[0] = 1;
    const auto hours = decode_day_hours(bytes);
    const auto total = decode_day_total(bytes);
    const auto value = decode_day_rollup(bytes);
    BOOST_TEST(hours.has_value() == total.has_value());
    if (!value) {
      BOOST_TEST((value.failure().code() == errc::corruption));
      continue;
    }
    BOOST_REQUIRE(hours.has_value());
    BOOST_TEST((*hours == value->hours));
    BOOST_TEST(*total == value->total());
    BOOST_TEST((decoded(encode_day_rollup(*value)) == *value));
  }
}

BOOST_AUTO_TEST_SUITE_END()
