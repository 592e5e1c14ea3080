#include "storage/encoding/chunk_codec.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include <boost/test/unit_test.hpp>

#include "encoding_fixture.hpp"
#include "golden_file.hpp"
#include "storage/encoding/bit_stream.hpp"
#include "storage/encoding/rice.hpp"
#include "tests/support/fleet_model.hpp"

BOOST_AUTO_TEST_SUITE(chunk_codec_test)

using namespace statushive;
using namespace statushive::storage;
using namespace statushive::tests;

namespace {

constexpr uint32_t hour = 497'222;
constexpr int64_t hour_ms = 3'600'000;
constexpr size_t ordinary_head_bytes = 17;
constexpr size_t head_bytes_of_one = 15;

timestamp in_hour(int64_t ms) {
  return from_ms(int64_t{hour} * hour_ms + ms);
}

owned_heartbeat at(int64_t ms, int64_t response_ms = 90) {
  auto beat = up_in_slot(9, 0);
  beat.slot = in_hour(ms);
  beat.response_time = std::chrono::milliseconds(response_ms);
  return {beat, epoch(3)};
}

/// Checked each minute, always up, with some noise.
std::vector<owned_heartbeat> ordinary_hour() {
  std::vector<owned_heartbeat> beats;
  for (int64_t minute = 0; minute < 60; ++minute) {
    beats.push_back(at(12'345 + minute * 60'000, 90 + minute * minute % 13));
    beats.back().beat.start_delay = std::chrono::milliseconds(minute * minute % 7);
  }
  return beats;
}

/// Slots left out, a retry, two messages of which one twice, another node, another epoch.
std::vector<owned_heartbeat> eventful_hour() {
  auto beats = ordinary_hour();
  for (const size_t i : {size_t{7}, size_t{8}, size_t{21}, size_t{40}}) {
    const auto down = down_in_slot(9, 0);
    auto& beat = beats[i].beat;
    beat.result = down.result;
    beat.reason = i == 21 ? failure_reason::response_timeout : down.reason;
    beat.status_code = down.status_code;
    beat.message = i == 21 ? "no answer within 10 s" : down.message;
    if (i == 21) beat.status_code.reset();
    if (i == 21) beat.response_time = std::chrono::seconds(10);
  }
  beats[9].beat.attempt = 2;
  beats[10].beat.result = check_result::degraded;
  for (size_t i = 30; i < beats.size(); ++i) {
    beats[i].beat.node = node_id(0xe40c55aa'00000001);
    beats[i].owner = epoch(4);
  }
  beats.erase(beats.begin() + 15, beats.begin() + 18);
  beats.erase(beats.begin() + 3);
  return beats;
}

/// Any heartbeats in any slots.
std::vector<owned_heartbeat> random_hour(std::mt19937_64& random, size_t most) {
  std::set<int64_t> slots;
  const auto step = static_cast<int64_t>(1 + below(random, 200) * below(random, 1000));
  auto slot = static_cast<int64_t>(below(random, 100'000));
  for (auto count = 1 + below(random, most); count > 0 && slot < hour_ms; --count) {
    slots.insert(slot);
    slot += below(random, 10) != 0 ? step : static_cast<int64_t>(1 + below(random, 30'000));
  }
  if (below(random, 3) == 0) slots.insert({0, hour_ms - 1});
  const auto change = 1 + below(random, 30);
  std::vector<owned_heartbeat> beats;
  auto current = random_heartbeat(random, 9, in_hour(0));
  for (const auto ms : slots) {
    const auto drawn = random_heartbeat(random, 9, in_hour(ms));
    if (below(random, change) == 0) current = drawn;
    current.slot = drawn.slot;
    current.start_delay = drawn.start_delay;
    current.response_time = drawn.response_time;
    beats.push_back(
        {current, epoch(static_cast<uint32_t>(below(random, change) == 0 ? random() : 5))});
  }
  return beats;
}

std::vector<owned_heartbeat> decoded(std::string_view bytes, uint32_t of_hour = hour) {
  auto beats = decode_chunk(monitor_number(9), of_hour, bytes);
  BOOST_REQUIRE_MESSAGE(beats.has_value(), "the chunk decodes");
  return std::move(*beats);
}

bool is_refused(std::string_view bytes) {
  const auto beats = decode_chunk(monitor_number(9), hour, bytes);
  return !beats && beats.failure().code() == errc::corruption;
}

/// Damage may go unseen, but only heartbeats that can be come of it.
void check_what_decodes(std::string_view bytes) {
  // Who reserves room for the heartbeats takes no more than the bytes justify.
  BOOST_TEST_REQUIRE(chunk_reader(hour, bytes).size() <= 4 * bytes.size());
  const auto beats = decode_chunk(monitor_number(9), hour, bytes);
  if (!beats) return;
  BOOST_TEST_REQUIRE(!beats->empty());
  BOOST_TEST_REQUIRE(beats->size() <= chunk_heartbeats_max);
  for (size_t i = 0; i < beats->size(); ++i) {
    const auto& beat = (*beats)[i].beat;
    BOOST_TEST_REQUIRE(is_recordable(beat));
    BOOST_TEST_REQUIRE((beat.slot >= in_hour(0) && beat.slot < in_hour(hour_ms)));
    if (i > 0) BOOST_TEST_REQUIRE((beat.slot > (*beats)[i - 1].beat.slot));
  }
  BOOST_TEST_REQUIRE((decoded(encode_chunk(hour, *beats)) == *beats));
}

struct figures {
  size_t heartbeats = 0;
  size_t bytes = 0;
  size_t memory_max = 0;  ///< Of ordinary hours.
};

figures figures_of(std::chrono::milliseconds period) {
  constexpr uint32_t monitors = 200;
  constexpr int64_t hours = 3;
  fleet_model fleet({.monitors = monitors, .period = period});
  const auto slots = hour_ms / period.count();
  figures sum;
  for (size_t index = 0; index < monitors; ++index) {
    for (int64_t n = 0; n < hours * slots;) {
      const auto first = fleet.check(index, n);
      chunk_encoder encoder(hour_of(first.slot));
      encoder.append(first, epoch(1));
      bool is_ordinary = first.message.empty();
      for (++n; n % slots != 0; ++n) {
        const auto beat = fleet.check(index, n);
        encoder.append(beat, epoch(1));
        is_ordinary = is_ordinary && outcome_of(beat, epoch()) == outcome_of(first, epoch());
      }
      sum.heartbeats += encoder.size();
      sum.bytes += encoder.bytes().size();
      if (is_ordinary) sum.memory_max = std::max(sum.memory_max, encoder.memory_bytes());
    }
  }
  return sum;
}

}  // namespace

BOOST_AUTO_TEST_CASE(an_hour_comes_back) {
  for (const auto& beats : {ordinary_hour(), eventful_hour(), {at(0)}, {at(hour_ms - 1)}}) {
    const auto back = decoded(encode_chunk(hour, beats));
    BOOST_TEST((back == beats));
  }
}

BOOST_AUTO_TEST_CASE(random_hours_come_back) {
  std::mt19937_64 random(told_seed());
  for (int round = 0; round < 300; ++round) {
    const auto beats = random_hour(random, round == 0 ? 3000 : 80);
    BOOST_TEST_REQUIRE((decoded(encode_chunk(hour, beats)) == beats));
  }
}

BOOST_AUTO_TEST_CASE(the_bounds_of_a_chunk_come_back) {
  std::vector<owned_heartbeat> beats;
  for (size_t i = 0; i < chunk_heartbeats_max; ++i) {
    beats.push_back(at(static_cast<int64_t>(i * i % 439 + 439 * i), i % 2 == 0 ? 0 : UINT32_MAX));
    auto& [beat, owner] = beats.back();
    beat.start_delay = std::chrono::milliseconds(i % 3 == 0 ? UINT32_MAX : 0u);
    beat.node = node_id(i % 5 == 0 ? UINT64_MAX : 0);
    owner = epoch(i % 7 == 0 ? UINT32_MAX : 0);
    beat.status_code = static_cast<uint16_t>(i % 11 == 0 ? UINT16_MAX : 0);
    beat.attempt = i % 13 == 0 ? UINT8_MAX : 1;
    if (i % 1000 == 0) beat.message.assign(heartbeat_message_bytes_max, 'm');
  }
  const auto bytes = encode_chunk(hour, beats);
  BOOST_TEST((decoded(bytes) == beats));
  check_what_decodes(bytes);
}

BOOST_AUTO_TEST_CASE(the_first_and_the_last_hour_that_can_be_recorded_have_chunks) {
  for (const auto ms : {int64_t{0}, recordable_slot_ms_max}) {
    auto one = at(0);
    one.beat.slot = from_ms(ms);
    const auto its_hour = hour_of(one.beat.slot);
    const auto beats = decoded(encode_chunk(its_hour, {one}), its_hour);
    BOOST_TEST_REQUIRE(beats.size() == 1u);
    BOOST_TEST((beats[0] == one));
  }
}

BOOST_AUTO_TEST_CASE(slots_of_a_second_and_a_changed_period_come_back) {
  std::vector<owned_heartbeat> beats;
  for (int64_t ms = 250; ms < 1'800'000; ms += 1000)
    beats.push_back(at(ms));
  const auto seconds_alone = encode_chunk(hour, beats).size();
  for (int64_t ms = 1'812'345; ms < hour_ms; ms += 60'000)
    beats.push_back(at(ms));
  const auto bytes = encode_chunk(hour, beats);
  BOOST_TEST((decoded(bytes) == beats));
  BOOST_TEST(bytes.size() < seconds_alone + 30);
}

BOOST_AUTO_TEST_CASE(an_open_chunk_has_all_that_was_appended_after_each_heartbeat) {
  std::mt19937_64 random(told_seed());
  for (const auto& beats : {ordinary_hour(), eventful_hour(), random_hour(random, 60)}) {
    chunk_encoder encoder(hour);
    BOOST_TEST(encoder.hour() == hour);
    for (size_t i = 0; i < beats.size(); ++i) {
      encoder.append(beats[i].beat, beats[i].owner);
      const std::vector<owned_heartbeat> so_far(beats.begin(),
                                                beats.begin() + static_cast<ptrdiff_t>(i) + 1);
      BOOST_TEST_REQUIRE(encoder.size() == so_far.size());
      BOOST_TEST_REQUIRE((encoder.last_slot() == beats[i].beat.slot));
      BOOST_TEST_REQUIRE((encoder.bytes() == encode_chunk(hour, so_far)));
      BOOST_TEST_REQUIRE((decoded(encoder.bytes()) == so_far));
    }
  }
}

BOOST_AUTO_TEST_CASE(copies_of_an_encoder_go_on_apart) {
  for (const auto& beats : {ordinary_hour(), eventful_hour()}) {
    chunk_encoder encoder(hour);
    chunk_encoder assigned(hour + 1);
    for (size_t i = 0; i < beats.size(); ++i) {
      const auto copy = encoder;
      const auto before = i == 0 ? std::string() : copy.bytes();
      encoder.append(beats[i].beat, beats[i].owner);
      BOOST_TEST_REQUIRE(copy.size() == i);
      if (i > 0) BOOST_TEST_REQUIRE((copy.bytes() == before));
      assigned = copy;
      assigned.append(beats[i].beat, beats[i].owner);
      BOOST_TEST_REQUIRE((assigned.bytes() == encoder.bytes()));
    }
    const auto whole = encoder.bytes();
    const auto moved = std::move(encoder);
    BOOST_TEST((moved.bytes() == whole));
  }
}

BOOST_AUTO_TEST_CASE(a_reader_gives_views_into_the_bytes) {
  const auto bytes = encode_chunk(hour, eventful_hour());
  chunk_reader reader(hour, bytes);
  BOOST_TEST(reader.size() == eventful_hour().size());
  size_t messages = 0;
  size_t rows = 0;
  for (chunk_reader::row row; reader.next(row); ++rows) {
    BOOST_TEST((heartbeat_of(monitor_number(9), row) == eventful_hour()[rows].beat));
    if (row.what->message.empty()) continue;
    ++messages;
    const auto offset = static_cast<size_t>(row.what->message.data() - bytes.data());
    BOOST_TEST(offset + row.what->message.size() <= bytes.size());
  }
  BOOST_TEST(rows == reader.size());
  BOOST_TEST(messages == 4u);
  BOOST_TEST(!reader.failure().has_value());
  chunk_reader::row row;
  BOOST_TEST(!reader.next(row));
  BOOST_TEST(!reader.failure().has_value());
}

BOOST_AUTO_TEST_CASE(version_1_is_written_and_read_as_it_always_was) {
  check_golden_bytes("chunk_v1.hex", encode_chunk(hour, eventful_hour()));
  BOOST_TEST((decoded(golden_bytes("chunk_v1.hex")) == eventful_hour()));
}

BOOST_AUTO_TEST_CASE(hours_of_a_monitor_begin_with_the_same_bytes) {
  auto beats = ordinary_hour();
  const auto bytes = encode_chunk(hour, beats);
  for (auto& [beat, owner] : beats) {
    beat.slot += std::chrono::hours(1);
    beat.response_time += std::chrono::milliseconds(30);
  }
  const auto next = encode_chunk(hour + 1, beats);
  BOOST_TEST((bytes.substr(0, ordinary_head_bytes) == next.substr(0, ordinary_head_bytes)));
  BOOST_TEST((bytes != next));
}

BOOST_AUTO_TEST_CASE(a_chunk_of_another_version_or_with_unknown_flags_is_newer_and_not_damaged) {
  const auto bytes = encode_chunk(hour, ordinary_hour());
  BOOST_TEST_REQUIRE(bytes[0] == 0x10);
  for (const int first : {0x20, 0xf0, 0x12, 0x18}) {
    auto other = bytes;
    other[0] = static_cast<char>(first);
    const auto newer = decode_chunk(monitor_number(9), hour, other);
    BOOST_TEST_REQUIRE(!newer.has_value());
    BOOST_TEST((newer.failure().code() == errc::failed_precondition));
    BOOST_TEST(newer.failure().reason() == "heartbeat_database_newer");
  }
  auto without_version = bytes;
  without_version[0] = 0x01;
  BOOST_TEST(is_refused(without_version));
  BOOST_TEST(is_refused(""));
}

BOOST_AUTO_TEST_CASE(a_chunk_of_another_length_is_refused) {
  for (const auto& beats : {ordinary_hour(), eventful_hour(), {at(0)}}) {
    const auto bytes = encode_chunk(hour, beats);
    for (size_t size = 0; size < bytes.size(); ++size)
      BOOST_TEST(is_refused(bytes.substr(0, size)), "size " << size);
    BOOST_TEST(is_refused(bytes + '\0'));
  }
}

BOOST_AUTO_TEST_CASE(a_flipped_bit_gives_heartbeats_that_can_be_or_an_error) {
  for (const auto& beats : {ordinary_hour(), eventful_hour(), {at(0)}, {at(0), at(1)}}) {
    const auto bytes = encode_chunk(hour, beats);
    for (size_t bit = 0; bit < 8 * bytes.size(); ++bit) {
      auto damaged = bytes;
      damaged[bit / 8] = static_cast<char>(damaged[bit / 8] ^ (1 << (bit % 8)));
      check_what_decodes(damaged);
    }
  }
}

BOOST_AUTO_TEST_CASE(times_of_more_than_32_bits_are_refused) {
  const auto head = encode_chunk(hour, {at(0)}).substr(0, head_bytes_of_one);
  const auto chunk_with = [&](uint64_t start_delay_ms, uint64_t response_ms) {
    bit_writer column;
    put_rice(column, start_delay_ms, 2);
    put_rice(column, response_ms, 6);
    auto bytes = head;
    column.append_to(bytes);
    return bytes;
  };
  BOOST_TEST((chunk_with(3, 90) == encode_chunk(hour, {at(0)})));
  BOOST_TEST(decoded(chunk_with(UINT32_MAX, UINT32_MAX)).size() == 1u);
  BOOST_TEST(is_refused(chunk_with(uint64_t{UINT32_MAX} + 1, 90)));
  BOOST_TEST(is_refused(chunk_with(3, uint64_t{UINT32_MAX} + 1)));
  BOOST_TEST(is_refused(chunk_with(3, uint64_t{1} << 50)));
}

BOOST_AUTO_TEST_CASE(damage_and_garbage_give_heartbeats_that_can_be_or_an_error) {
  std::mt19937_64 random(told_seed());
  const auto sample = encode_chunk(hour, eventful_hour());
  for (int round = 0; round < 20'000; ++round) {
    auto bytes = sample;
    if (round % 2 == 0) {
      for (auto changes = 1 + below(random, 4); changes > 0; --changes)
        bytes[1 + below(random, bytes.size() - 1)] = static_cast<char>(random());
    } else {
      bytes.resize(1 + below(random, 120));
      for (auto& byte : bytes)
        byte = static_cast<char>(random() & random());
      bytes[0] = 0x10;
    }
    check_what_decodes(bytes);
  }
}

BOOST_AUTO_TEST_CASE(of_generations_the_highest_epoch_has_a_slot_and_then_the_later_one) {
  std::mt19937_64 random(told_seed());
  for (int round = 0; round < 200; ++round) {
    std::vector<std::vector<owned_heartbeat>> generations(below(random, 6));
    std::map<timestamp, owned_heartbeat> expected;
    for (auto& generation : generations) {
      const auto first = static_cast<int64_t>(below(random, 40));
      for (auto slot = first; slot < first + static_cast<int64_t>(below(random, 20)); ++slot) {
        if (below(random, 3) == 0) continue;
        auto one = at(slot * 1000, static_cast<int64_t>(random() % 1000));
        one.owner = epoch(static_cast<uint32_t>(below(random, 3)));
        generation.push_back(one);
        const auto [found, is_new] = expected.try_emplace(one.beat.slot, one);
        if (!is_new && one.owner >= found->second.owner) found->second = one;
      }
    }
    std::vector<owned_heartbeat> all;
    for (const auto& [slot, one] : expected)
      all.push_back(one);
    BOOST_TEST_REQUIRE((merged(generations) == all));
  }
}

BOOST_AUTO_TEST_CASE(an_outage_does_not_spoil_the_times_around_it) {
  auto beats = ordinary_hour();
  const auto usual = encode_chunk(hour, beats).size();
  for (size_t i = 20; i < 40; i += 2) {
    beats[i].beat.result = check_result::down;
    beats[i].beat.reason = failure_reason::response_timeout;
    beats[i].beat.response_time = std::chrono::seconds(10);
  }
  // 20 runs of an index, a count and a time that is the same again.
  BOOST_TEST(encode_chunk(hour, beats).size() < usual + 25);
}

BOOST_AUTO_TEST_CASE(heartbeats_of_a_fleet_are_small_on_disk_and_in_memory) {
  const auto check = [](int64_t seconds, double bytes_most) {
    const auto [heartbeats, bytes, memory_max] = figures_of(std::chrono::seconds(seconds));
    const auto each = static_cast<double>(bytes) / static_cast<double>(heartbeats);
    BOOST_TEST_MESSAGE("at " << seconds << " s: " << each << " bytes a heartbeat in chunks, "
                             << memory_max << " bytes of memory for an open hour");
    BOOST_TEST(each < bytes_most);
    return memory_max;
  };
  check(60, 1.60);
  BOOST_TEST(check(30, 1.50) <= 400u);
}

BOOST_AUTO_TEST_SUITE_END()
