#include "cluster/reading/history_messages.hpp"

#include <boost/test/unit_test.hpp>

#include "heartbeat_days.hpp"

BOOST_AUTO_TEST_SUITE(history_messages_test)

using namespace statushive;
using namespace statushive::cluster;
using namespace statushive::tests;
using kind = history_question::kind;

namespace {

/// A question that says something in every member.
history_question question_of(kind what) {
  const auto from = minute(60);
  return {.what = what,
          .monitor = monitor_number(7),
          .now = minute(4000),
          .slots = {from, from + std::chrono::hours(3)},
          .include_no_data = true,
          .hours = {100, 110},
          .since = minute(50),
          .limit = 30,
          .step = std::chrono::seconds(60)};
}

void check_equal(const history_question& one, const history_question& other) {
  BOOST_TEST((one.what == other.what));
  BOOST_TEST(one.monitor == other.monitor);
  BOOST_TEST((one.now == other.now));
  BOOST_TEST((one.slots.from == other.slots.from && one.slots.to == other.slots.to));
  BOOST_TEST(one.include_no_data == other.include_no_data);
  BOOST_TEST((one.hours.first == other.hours.first && one.hours.last == other.hours.last));
  BOOST_TEST((one.since == other.since));
  BOOST_TEST(one.limit == other.limit);
  BOOST_TEST((one.step == other.step));
}

history_answer full_answer() {
  history_answer found;
  found.heartbeats = {down_at(7, 62), up_at(7, 61), up_at(7, 60)};
  found.rollups = {{1, 2, 3, 4, 5'000'000'000, 6, 7}, {}};
  found.starts = {minute(60), minute(120)};
  found.responses.add(80);
  found.responses.add(70'000, 3);
  return found;
}

void check_equal(const history_answer& one, const history_answer& other) {
  BOOST_TEST(one.heartbeats == other.heartbeats, boost::test_tools::per_element());
  BOOST_TEST(one.rollups == other.rollups, boost::test_tools::per_element());
  BOOST_TEST((one.starts == other.starts));
  BOOST_TEST((one.responses == other.responses));
}

/// The bytes with some of them cut off or changed.
std::string spoilt(std::string bytes, std::mt19937_64& random) {
  if (below(random, 2) == 0) bytes.resize(below(random, bytes.size()));
  for (auto changes = below(random, 4); changes > 0 && !bytes.empty(); --changes)
    bytes[below(random, bytes.size())] = static_cast<char>(random());
  return bytes;
}

}  // namespace

BOOST_AUTO_TEST_CASE(questions_come_back_as_they_were_asked) {
  for (const auto what : {kind::newest, kind::oldest, kind::counts, kind::summary, kind::responses,
                          kind::days, kind::series}) {
    const auto asked = question_of(what);
    const auto decoded = decode_history_question(encode(asked));
    BOOST_TEST_REQUIRE(decoded.has_value());
    check_equal(*decoded, asked);
  }
}

BOOST_AUTO_TEST_CASE(answers_come_back_as_they_were_given) {
  for (const auto& found : {full_answer(), history_answer()}) {
    const auto decoded = decode_history_answer(encode(found));
    BOOST_TEST_REQUIRE(decoded.has_value());
    check_equal(*decoded, found);
  }
}

BOOST_AUTO_TEST_CASE(questions_that_no_call_can_be_made_with_are_refused) {
  const auto is_refused = [](kind what, auto change) {
    auto asked = question_of(what);
    change(asked);
    const auto decoded = decode_history_question(encode(asked));
    return !decoded && decoded.failure().code() == errc::corruption;
  };
  using asked = history_question&;
  BOOST_TEST(is_refused(kind{}, [](asked) {}));
  BOOST_TEST(is_refused(kind{8}, [](asked) {}));
  BOOST_TEST(is_refused(kind::counts, [](asked of) { of.now = timestamp::min(); }));
  BOOST_TEST(is_refused(kind::counts, [](asked of) { of.now = timestamp::max(); }));
  BOOST_TEST(is_refused(kind::newest, [](asked of) { of.limit = 0; }));
  BOOST_TEST(is_refused(kind::oldest, [](asked of) { of.limit = heartbeats_per_answer_max + 1; }));
  BOOST_TEST(!is_refused(kind::oldest, [](asked of) { of.limit = heartbeats_per_answer_max; }));
  BOOST_TEST(is_refused(kind::counts, [](asked of) { of.hours = {2, 1}; }));
  BOOST_TEST(is_refused(kind::responses, [](asked of) { of.hours = {2, 1}; }));
  BOOST_TEST(is_refused(kind::days, [](asked of) { of.hours = {2, 1}; }));
  BOOST_TEST(is_refused(kind::days, [](asked of) { of.hours = {0, 1000}; }));
  BOOST_TEST(is_refused(kind::days, [](asked of) { of.hours = {UINT32_MAX, UINT32_MAX}; }));
  BOOST_TEST(is_refused(kind::series, [](asked of) { of.step = std::chrono::seconds(0); }));
  BOOST_TEST(is_refused(kind::series, [](asked of) { of.step = std::chrono::seconds(7); }));
  BOOST_TEST(is_refused(kind::series, [](asked of) { of.step = std::chrono::seconds(1); }));
  BOOST_TEST(is_refused(kind::series, [](asked of) { of.slots.to = timestamp::max(); }));
  BOOST_TEST(is_refused(kind::series, [](asked of) { std::swap(of.slots.from, of.slots.to); }));
}

BOOST_AUTO_TEST_CASE(no_more_monitors_are_asked_about_than_an_answer_holds) {
  std::vector<monitor_number> monitors;
  while (monitors.size() < monitors_per_question_max)
    monitors.emplace_back(static_cast<uint32_t>(monitors.size() + 1));
  BOOST_TEST((*decode_latest_question(encode_latest_question({monitors, 1})) ==
              latest_question{monitors, 1}));
  BOOST_TEST(!decode_latest_question(encode_latest_question({monitors, heartbeats_per_answer_max}))
                  .has_value());
  monitors.emplace_back(1'000'000);
  BOOST_TEST(!decode_latest_question(encode_latest_question({monitors})).has_value());
}

BOOST_AUTO_TEST_CASE(bytes_that_are_no_message_are_refused_or_another_one) {
  std::mt19937_64 random(told_seed());
  const auto asked = encode(question_of(kind::series));
  const auto found = encode(full_answer());
  const auto latest = encode_latest_question({{monitor_number(1), monitor_number(300)}, 9});
  const auto beats = encode_heartbeats({up_at(1, 60), down_at(2, 60)});
  size_t refused = 0;
  const auto count = [&](const auto& decoded) {
    if (decoded) return;
    BOOST_TEST((decoded.failure().code() == errc::corruption ||
                decoded.failure().reason() == "heartbeat_database_newer"));
    ++refused;
  };
  for (int i = 0; i < 2000; ++i) {
    count(decode_history_question(spoilt(asked, random)));
    count(decode_history_answer(spoilt(found, random)));
    count(decode_latest_question(spoilt(latest, random)));
    count(decode_heartbeats(spoilt(beats, random)));
  }
  BOOST_TEST(refused > 2000u);
}

BOOST_AUTO_TEST_CASE(an_answer_whose_parts_do_not_belong_together_is_refused) {
  auto found = full_answer();
  found.starts.pop_back();
  BOOST_TEST(!decode_history_answer(encode(found)).has_value());
}

BOOST_AUTO_TEST_SUITE_END()
