#include "actors/outage/outage_finder.hpp"

#include <cctype>
#include <string>
#include <string_view>

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(outage_finder_test)

using namespace std::chrono_literals;
using namespace statushive;

namespace {

timestamp slot_at(size_t number) {
  return from_ms(1'700'000'000'000 + static_cast<int64_t>(number) * 2000);
}

std::string slot_name(timestamp slot) {
  return std::to_string((slot - slot_at(0)) / 2s);
}

/// One letter for each slot: u is up, d down with a 503, t down by a time-out, k a kept 503, n no
/// data, and a dot no heartbeat. Capitals are another node's.
struct search {
  search() {
    spec.interval = 2s;
    spec.timeout = 1s;
    spec.retries = 0;
    spec.confirmations = 1;
  }

  /// `1-3`: failing from slot 1, up in slot 3. `1-`: it goes on. `?4`: undecided from slot 4 on.
  [[nodiscard]] std::string in(std::string_view story) const {
    actors::outage_finder finder(spec, slot_at(from), pauses);
    for (size_t i = 0; i < story.size(); ++i) {
      if (story[i] != '.') finder.add(beat_of(story[i], slot_at(i)));
    }
    const auto found = finder.finish();
    std::string text;
    for (const auto& one : found.outages) {
      text += ' ' + slot_name(one.first.slot) + '-';
      if (one.ended_at) text += slot_name(*one.ended_at);
      if (!one.kept.empty()) text += " kept " + std::to_string(one.kept.size());
      if (one.is_partial) text += " partial";
      if (one.is_contradicted) text += " contradicted";
    }
    if (found.undecided_from) text += " ?" + slot_name(*found.undecided_from);
    return text.empty() ? text : text.substr(1);
  }

  static heartbeat beat_of(char letter, timestamp slot) {
    const auto kind = std::tolower(letter);
    heartbeat beat;
    beat.slot = slot;
    beat.node = node_id(kind == letter ? 1 : 2);
    beat.result = kind == 'u' ? check_result::up : check_result::down;
    if (kind == 'n') beat.result = check_result::no_data;
    if (kind != 'u')
      beat.reason = kind == 't' ? failure_reason::connect_timeout : failure_reason::http_status;
    return kind == 'k' ? actors::as_kept_failure(beat) : beat;
  }

  monitor_spec spec;
  size_t from = 0;
  std::vector<storage::recorded_past::span> pauses;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(an_outage_lasts_from_its_first_failure_to_the_next_success, search) {
  BOOST_TEST(in("uunnu") == "");
  BOOST_TEST(in("uddudu") == "1-3 4-5");
  BOOST_TEST(in("udn.dDU") == "1-6");
  BOOST_TEST(in("uttU") == "1-3");
  BOOST_TEST(in("udd") == "1-");
}

BOOST_FIXTURE_TEST_CASE(an_outage_ends_after_as_many_successes_as_the_monitor_asks_for, search) {
  spec.recover_after = 2;
  BOOST_TEST(in("ududuu") == "1-5");
  BOOST_TEST(in("udu") == "1-");
}

BOOST_FIXTURE_TEST_CASE(kept_failures_count_once_a_result_follows, search) {
  BOOST_TEST(in("ukkk") == "?1");
  BOOST_TEST(in("ukkku") == "1-4 kept 3");
  BOOST_TEST(in("UkkDDU") == "1-5 kept 2");
  BOOST_TEST(in("udkku") == "1-4 kept 2");
}

BOOST_FIXTURE_TEST_CASE(kept_failures_do_not_count_beside_another_nodes_success, search) {
  BOOST_TEST(in("ukkkUU") == "");
  BOOST_TEST(in("uk..U") == "");  // The node was waiting for witnesses in between.
  BOOST_TEST(in("Ukkku") == "");
  BOOST_TEST(in("ukk..........U") == "1-13 kept 2");
}

BOOST_FIXTURE_TEST_CASE(failures_in_the_slots_that_the_new_owner_left_out_are_doubted, search) {
  BOOST_TEST(in("UtU") == "1-2 contradicted");
  BOOST_TEST(in("UdU") == "1-2");
  BOOST_TEST(in("UtTU") == "1-3");
}

BOOST_FIXTURE_TEST_CASE(time_outs_that_nobody_confirmed_yield_to_the_next_owners_success, search) {
  spec.confirmations = 0;
  BOOST_TEST(in("uttU") == "1-3 contradicted");
  BOOST_TEST(in("uttu") == "1-3");
  BOOST_TEST(in("uddU") == "1-3");
}

BOOST_FIXTURE_TEST_CASE(checks_during_a_pause_do_not_count_and_a_pause_separates_outages, search) {
  pauses = {{slot_at(2), slot_at(5)}};
  BOOST_TEST(in("uuddduu") == "");
  BOOST_TEST(in("ud...ddu") == "5-7");
}

BOOST_FIXTURE_TEST_CASE(an_outage_that_began_before_the_search_is_partial, search) {
  from = 2;
  BOOST_TEST(in("udddudu") == "2-4 partial 5-6");
  BOOST_TEST(in("duddu") == "2-4");
}

BOOST_FIXTURE_TEST_CASE(a_long_row_of_kept_failures_takes_bounded_memory, search) {
  BOOST_TEST(in('u' + std::string(3000, 'k') + 'u') == "1-3001 kept 1024");
}

BOOST_AUTO_TEST_SUITE_END()
