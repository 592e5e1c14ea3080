#include "storage/encoding/journal_codec.hpp"

#include <algorithm>
#include <iterator>

#include <boost/test/unit_test.hpp>

#include "encoding_fixture.hpp"
#include "golden_file.hpp"
#include "storage/encoding/bit_stream.hpp"
#include "storage/encoding/rice.hpp"
#include "tests/support/fleet_model.hpp"

BOOST_AUTO_TEST_SUITE(journal_codec_test)

using namespace statushive;
using namespace statushive::storage;
using namespace statushive::tests;

namespace {

constexpr size_t body_at = 5;

/// CRC32C bit by bit, as its definition says.
uint32_t crc32c(std::string_view bytes) {
  uint32_t crc = 0xffffffff;
  for (const char c : bytes) {
    crc ^= static_cast<uint8_t>(c);
    for (int bit = 0; bit < 8; ++bit)
      crc = (crc >> 1) ^ ((crc & 1) != 0 ? 0x82f63b78u : 0u);
  }
  return ~crc;
}

std::string with_right_checksum(std::string entry) {
  const auto crc = crc32c(entry.substr(0, body_at - 4) + entry.substr(body_at));
  for (size_t i = 0; i < 4; ++i)
    entry[body_at - 4 + i] = static_cast<char>(crc >> (8 * i));
  return entry;
}

std::string entry_with(const bit_writer& body) {
  std::string entry("\x20????");
  body.append_to(entry);
  return with_right_checksum(entry);
}

bool is_refused(std::string_view bytes) {
  const auto decoded = decode_journal_entry(bytes);
  return !decoded && decoded.failure().code() == errc::corruption;
}

std::vector<heartbeat> decoded(std::string_view bytes) {
  auto heartbeats = decode_journal_entry(bytes);
  BOOST_REQUIRE_MESSAGE(heartbeats.has_value(), "the entry decodes");
  return *heartbeats;
}

/// Two nodes, all results, a retry, a message twice, monitors out of order.
std::vector<heartbeat> varied_heartbeats() {
  std::vector<heartbeat> beats{up_in_slot(70'000, 1), up_in_slot(12, 0),     down_in_slot(12, 1),
                               up_in_slot(300, 2),    no_data_in_slot(5, 0), down_in_slot(300, 3)};
  beats[2].attempt = 3;
  beats[3].node = node_id(0xe40c55aa'00000001);
  beats[3].result = check_result::degraded;
  beats[4].response_time = std::chrono::milliseconds(recordable_duration_ms_max);
  return beats;
}

std::string valid_entry() {
  return encode_journal_entry(varied_heartbeats());
}

/// What a shard of a fleet writes in one entry each second.
struct figures {
  size_t heartbeats = 0;
  size_t entries = 0;
  size_t bytes = 0;

  [[nodiscard]] double bytes_each() const {
    return static_cast<double>(bytes) / static_cast<double>(heartbeats);
  }
};

figures figures_of(uint32_t monitors, std::chrono::seconds period) {
  fleet_model fleet({.monitors = monitors, .period = period});
  figures sum;
  std::vector<heartbeat> open;
  const auto close = [&] {
    sum.heartbeats += open.size();
    sum.entries += 1;
    sum.bytes += encode_journal_entry(open).size();
    open.clear();
  };
  for (size_t index = 0; index < monitors; ++index) {
    if (fleet.members()[index].shard != shard_number(0)) continue;
    auto beat = fleet.check(index, 0);
    if (!open.empty() && beat.slot - open.front().slot > std::chrono::seconds(1)) close();
    open.push_back(std::move(beat));
  }
  close();
  return sum;
}

std::vector<heartbeat> by_number(std::vector<heartbeat> beats) {
  std::ranges::stable_sort(beats, {}, &heartbeat::monitor);
  return beats;
}

}  // namespace

BOOST_AUTO_TEST_CASE(what_was_encoded_comes_back_sorted_by_monitor) {
  const auto beats = decoded(valid_entry());
  BOOST_TEST(beats == by_number(varied_heartbeats()), boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(the_heartbeats_of_one_monitor_keep_their_order) {
  const std::vector<heartbeat> beats{down_in_slot(7, 4), up_in_slot(7, 2), up_in_slot(7, 4),
                                     down_in_slot(7, 4)};
  BOOST_TEST(decoded(encode_journal_entry(beats)) == beats, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(random_entries_come_back) {
  std::mt19937_64 random(told_seed());
  for (int round = 0; round < 300; ++round) {
    std::vector<heartbeat> beats(1 + below(random, round == 0 ? 3000 : 40));
    for (auto& beat : beats) {
      const auto slot = below(random, 10) != 0
                            ? base_slot_ms + static_cast<int64_t>(below(random, 1000))
                            : static_cast<int64_t>(random() & recordable_slot_ms_max);
      const auto monitor =
          below(random, 5) != 0 ? 1 + below(random, 500) : 1 + below(random, UINT32_MAX);
      beat = random_heartbeat(random, static_cast<uint32_t>(monitor), from_ms(slot));
    }
    BOOST_TEST(decoded(encode_journal_entry(beats)) == by_number(beats),
               boost::test_tools::per_element());
  }
}

BOOST_AUTO_TEST_CASE(the_bounds_of_an_entry_come_back) {
  auto first = up_in_slot(1, 0);
  first.slot = from_ms(0);
  auto last = up_in_slot(UINT32_MAX, 0);
  last.slot = from_ms(recordable_slot_ms_max);
  last.message.assign(heartbeat_message_bytes_max, 'm');
  std::vector<heartbeat> beats(journal_entry_heartbeats_max, first);
  beats.back() = last;
  BOOST_TEST((decoded(encode_journal_entry(beats)) == beats));
}

BOOST_AUTO_TEST_CASE(entries_are_written_and_read_as_they_always_were) {
  check_golden_bytes("journal_entry_v2.hex", valid_entry());
  BOOST_TEST(decoded(golden_bytes("journal_entry_v2.hex")) == by_number(varied_heartbeats()),
             boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_visitor_sees_what_decodes) {
  const auto entry = valid_entry();
  std::vector<heartbeat> seen;
  const auto done =
      visit_journal_entry(entry, [&](const heartbeat& beat) { seen.push_back(beat); });
  BOOST_TEST(done.has_value());
  BOOST_TEST(seen == decoded(entry), boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_visitor_sees_nothing_of_an_entry_with_a_wrong_checksum) {
  auto entry = valid_entry();
  entry.back() = static_cast<char>(entry.back() ^ 1);
  size_t seen = 0;
  const auto done = visit_journal_entry(entry, [&](const heartbeat&) { ++seen; });
  BOOST_TEST(!done.has_value());
  BOOST_TEST(seen == 0u);
}

BOOST_AUTO_TEST_CASE(the_checksum_is_crc32c_of_everything_else) {
  BOOST_TEST(crc32c("123456789") == 0xe3069283u);
  BOOST_TEST(with_right_checksum(valid_entry()) == valid_entry());
}

BOOST_AUTO_TEST_CASE(an_entry_with_a_flipped_bit_is_refused) {
  const auto entry = valid_entry();
  for (size_t bit = 0; bit < 8 * entry.size(); ++bit) {
    auto damaged = entry;
    damaged[bit / 8] = static_cast<char>(damaged[bit / 8] ^ (1 << (bit % 8)));
    BOOST_TEST(is_refused(damaged), "bit " << bit);
  }
}

BOOST_AUTO_TEST_CASE(an_entry_of_another_length_is_refused_even_with_a_right_checksum) {
  const auto entry = valid_entry();
  for (size_t size = 0; size < entry.size(); ++size) {
    BOOST_TEST(is_refused(entry.substr(0, size)), "size " << size);
    if (size > body_at)
      BOOST_TEST(is_refused(with_right_checksum(entry.substr(0, size))), "size " << size);
  }
  BOOST_TEST(is_refused(entry + '\0'));
  BOOST_TEST(is_refused(with_right_checksum(entry + '\0')));
}

BOOST_AUTO_TEST_CASE(random_bytes_are_refused) {
  std::mt19937_64 random(1);
  for (int round = 0; round < 20'000; ++round) {
    std::string bytes(below(random, 80), '\0');
    for (auto& byte : bytes)
      byte = static_cast<char>(random());
    if (!bytes.empty() && below(random, 2) == 0) bytes[0] = 0x20;
    BOOST_TEST_REQUIRE(is_refused(bytes));
  }
}

BOOST_AUTO_TEST_CASE(damage_under_a_right_checksum_is_refused_or_gives_what_can_be_encoded) {
  std::mt19937_64 random(told_seed());
  const auto entry = valid_entry();
  size_t refused = 0;
  for (int round = 0; round < 20'000; ++round) {
    auto bytes = entry;
    if (round % 2 == 0) {
      for (auto changes = 1 + below(random, 4); changes > 0; --changes)
        bytes[body_at + below(random, bytes.size() - body_at)] = static_cast<char>(random());
    } else {
      bytes.resize(body_at + 1 + below(random, 80));
      std::generate(bytes.begin() + static_cast<ptrdiff_t>(body_at), bytes.end(),
                    [&] { return static_cast<char>(random() & random()); });
    }
    const auto heartbeats = decode_journal_entry(with_right_checksum(bytes));
    if (!heartbeats) {
      ++refused;
      continue;
    }
    BOOST_TEST_REQUIRE(!heartbeats->empty());
    BOOST_TEST_REQUIRE(heartbeats->size() <= 2 * bytes.size());
    BOOST_TEST_REQUIRE(std::ranges::all_of(*heartbeats, is_recordable));
    BOOST_TEST_REQUIRE((decoded(encode_journal_entry(*heartbeats)) == *heartbeats));
  }
  BOOST_TEST(refused > 0u);
}

BOOST_AUTO_TEST_CASE(an_entry_of_another_version_or_with_unknown_flags_is_newer_and_not_damaged) {
  const auto check_newer = [](const std::string& entry) {
    BOOST_TEST(is_refused(entry));
    const auto newer = decode_journal_entry(with_right_checksum(entry));
    BOOST_TEST_REQUIRE(!newer.has_value());
    BOOST_TEST((newer.failure().code() == errc::failed_precondition));
    BOOST_TEST(newer.failure().reason() == "heartbeat_database_newer");
  };
  for (const int first : {0x22, 0x28, 0x30, 0x3f, 0xf0}) {
    auto entry = valid_entry();
    entry[0] = static_cast<char>(first);
    check_newer(entry);
  }
  for (const int first : {0x00, 0x02, 0x0f, 0x10, 0x11, 0x1f}) {
    auto without_version = valid_entry();
    without_version[0] = static_cast<char>(first);
    BOOST_TEST(is_refused(with_right_checksum(without_version)));
  }
}

BOOST_AUTO_TEST_CASE(numbers_slots_and_times_out_of_bounds_are_refused) {
  struct row {
    uint64_t gap = 1;
    int64_t slot_offset = 0;
    uint64_t response_time = 90;
    uint64_t start_delay = 3;
  };
  const auto is_entry = [](int64_t base, const std::vector<row>& rows) {
    bit_writer body;
    body.put_gamma(rows.size());
    body.put(1, 1);
    body.put(static_cast<uint64_t>(base), 48);
    body.put_gamma(1);
    body.put(7, 64);  // The only node.
    body.put_gamma(1);
    body.put_gamma(1);
    body.put(0b10, 2);  // Up in the first attempt, without a code.
    for (const int more_than_usual : {20, 22, 24, -1})
      put_rice(body, zigzag(more_than_usual), 0);
    for (const auto& one : rows) {
      put_rice(body, one.gap, 31);
      put_rice(body, zigzag(one.slot_offset), 31);
      put_rice(body, one.response_time, 31);
      put_rice(body, one.start_delay, 1);
    }
    return !is_refused(entry_with(body));
  };
  constexpr uint64_t longest = recordable_duration_ms_max;
  BOOST_TEST(is_entry(1000, {row{}}));
  BOOST_TEST(!is_entry(1000, {row{.gap = 0}}));
  BOOST_TEST(is_entry(1000, {row{}, row{.gap = UINT32_MAX - 1}}));
  BOOST_TEST(!is_entry(1000, {row{}, row{.gap = UINT32_MAX}}));
  BOOST_TEST(!is_entry(1000, {row{}, row{.gap = uint64_t{1} << 60}}));
  BOOST_TEST(is_entry(1000, {row{.slot_offset = -1000}}));
  BOOST_TEST(!is_entry(1000, {row{.slot_offset = -1001}}));
  BOOST_TEST(is_entry(recordable_slot_ms_max - 1, {row{.slot_offset = 1}}));
  BOOST_TEST(!is_entry(recordable_slot_ms_max, {row{.slot_offset = 1}}));
  BOOST_TEST(!is_entry(recordable_slot_ms_max, {row{.slot_offset = INT64_MAX}}));
  BOOST_TEST(!is_entry(0, {row{.slot_offset = INT64_MIN}}));
  BOOST_TEST(is_entry(1000, {row{.response_time = longest, .start_delay = longest}}));
  BOOST_TEST(!is_entry(1000, {row{.response_time = longest + 1}}));
  BOOST_TEST(!is_entry(1000, {row{.start_delay = longest + 1}}));
}

BOOST_AUTO_TEST_CASE(counts_that_promise_more_than_there_is_are_refused) {
  bit_writer body;
  body.put_gamma(journal_entry_heartbeats_max);
  body.put(0, 41);
  body.put_gamma(journal_entry_heartbeats_max);
  for (int i = 0; i < 10; ++i)
    body.put(UINT64_MAX, 64);
  BOOST_TEST(is_refused(entry_with(body)));
}

BOOST_AUTO_TEST_CASE(heartbeats_of_a_fleet_are_small) {
  const auto check = [](uint32_t monitors, int seconds, double bytes_most) {
    const auto all = figures_of(monitors, std::chrono::seconds(seconds));
    BOOST_TEST_MESSAGE(monitors << " monitors at " << seconds << " s: " << all.bytes_each()
                                << " bytes a heartbeat, "
                                << static_cast<double>(all.heartbeats) /
                                       static_cast<double>(all.entries)
                                << " in an entry");
    BOOST_TEST(all.bytes_each() < bytes_most);
  };
  check(10'000, 60, 11.5);
  check(100'000, 30, 5.3);
}

BOOST_AUTO_TEST_CASE(a_heartbeat_that_was_due_long_before_the_others_costs_only_its_own_bytes) {
  std::vector<heartbeat> beats;
  for (uint32_t i = 0; i < 50; ++i) {
    beats.push_back(up_in_slot(1 + 200 * i, 0));
    beats.back().slot += std::chrono::milliseconds(i * i * 37 % 1000);
  }
  const auto usual = encode_journal_entry(beats).size();
  for (const auto late : {std::chrono::seconds(48), std::chrono::seconds(-48)}) {
    auto with_late = beats;
    with_late[20].slot -= late;
    BOOST_TEST(encode_journal_entry(with_late).size() <= usual + 5);
  }
}

BOOST_AUTO_TEST_CASE(what_cannot_be_recorded_is_named_and_durations_and_messages_are_cut) {
  BOOST_TEST(is_recordable(up_in_slot(1, 0)));
  BOOST_TEST(!is_recordable(up_in_slot(0, 0)));
  for (const auto spoil :
       {+[](heartbeat& b) { b.slot = from_ms(-1); },
        +[](heartbeat& b) { b.slot = from_ms(recordable_slot_ms_max + 1); },
        +[](heartbeat& b) { b.attempt = 0; }, +[](heartbeat& b) { b.result = check_result(0); },
        +[](heartbeat& b) { b.reason = failure_reason(255); }}) {
    auto beat = up_in_slot(1, 0);
    spoil(beat);
    cut_to_recordable(beat);
    BOOST_TEST(!is_recordable(beat));
  }
  auto beat = down_in_slot(1, 0);
  beat.start_delay = std::chrono::milliseconds(-5);
  beat.response_time = std::chrono::hours(24 * 365);
  beat.message = std::string(heartbeat_message_bytes_max - 1, 'x') + "\xe2\x82\xac";
  BOOST_TEST(!is_recordable(beat));
  cut_to_recordable(beat);
  BOOST_TEST(is_recordable(beat));
  BOOST_TEST(beat.start_delay.count() == 0);
  BOOST_TEST(beat.response_time.count() == recordable_duration_ms_max);
  BOOST_TEST(beat.message == std::string(heartbeat_message_bytes_max - 1, 'x'));
}

BOOST_AUTO_TEST_SUITE_END()
