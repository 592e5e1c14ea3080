#include "actors/monitor/slot_attempts.hpp"

#include <boost/test/unit_test.hpp>

#include "proto/model/monitor.hpp"

namespace statushive::actors {

BOOST_AUTO_TEST_SUITE(slot_attempts_test)

namespace {

using enum check_result;

constexpr bool news = true;
constexpr uint8_t two_retries = 2;

BOOST_AUTO_TEST_CASE(the_last_failure_decides) {
  slot_attempts attempts;
  BOOST_TEST(attempts.current() == 1);
  BOOST_TEST(!attempts.decides(down, news, two_retries));
  BOOST_TEST(attempts.current() == 2);
  BOOST_TEST(!attempts.decides(down, news, two_retries));
  BOOST_TEST(attempts.current() == 3);
  BOOST_TEST(attempts.decides(down, news, two_retries));
}

BOOST_AUTO_TEST_CASE(without_retries_the_first_failure_decides) {
  BOOST_TEST(slot_attempts().decides(down, news, 0));
}

BOOST_AUTO_TEST_CASE(the_first_success_decides) {
  for (const auto success : {up, degraded}) {
    slot_attempts attempts;
    BOOST_TEST(!attempts.decides(down, news, two_retries));
    BOOST_TEST(attempts.decides(success, !news, two_retries));
    BOOST_TEST(attempts.current() == 2);
  }
}

BOOST_AUTO_TEST_CASE(a_failure_that_is_no_news_is_not_repeated) {
  BOOST_TEST(slot_attempts().decides(down, !news, retries_max));
}

BOOST_AUTO_TEST_CASE(fewer_retries_than_there_were_decide_at_the_next_failure) {
  slot_attempts attempts;
  BOOST_TEST(!attempts.decides(down, news, retries_max));
  BOOST_TEST(!attempts.decides(down, news, retries_max));
  BOOST_TEST(attempts.decides(down, news, 1));
}

BOOST_AUTO_TEST_CASE(our_own_trouble_is_made_up_for_only_after_a_failure_and_not_for_ever) {
  BOOST_TEST(slot_attempts().decides(no_data, !news, two_retries));
  slot_attempts attempts;
  BOOST_TEST(!attempts.decides(down, news, 1));
  for (int i = 0; i < slot_attempts::spoiled_max; ++i)
    BOOST_TEST(!attempts.decides(no_data, !news, 1));
  auto another = attempts;
  BOOST_TEST(attempts.decides(no_data, !news, 1));
  BOOST_TEST(another.decides(down, news, 1));
  BOOST_TEST(another.current() == 2 + slot_attempts::spoiled_max);
}

BOOST_AUTO_TEST_CASE(a_failure_is_doubted_once_and_only_if_it_is_the_first) {
  slot_attempts attempts;
  BOOST_TEST(attempts.decides(down, news, 0));
  BOOST_TEST(attempts.doubt());
  BOOST_TEST(attempts.current() == 2);
  BOOST_TEST(attempts.decides(down, news, 0));
  BOOST_TEST(!attempts.doubt());
  slot_attempts repeated;
  BOOST_TEST(!repeated.decides(down, news, 1));
  BOOST_TEST(repeated.decides(down, news, 1));
  BOOST_TEST(!repeated.doubt());
}

BOOST_AUTO_TEST_CASE(a_decision_that_proves_worthless_is_made_again_a_few_times) {
  slot_attempts attempts;
  for (int i = 0; i < slot_attempts::spoiled_max; ++i) {
    BOOST_TEST(attempts.decides(down, news, 0));
    BOOST_TEST(attempts.spoil());
    BOOST_TEST(attempts.current() == i + 2);
  }
  BOOST_TEST(attempts.decides(down, news, 0));
  BOOST_TEST(!attempts.spoil());
}

}  // namespace

BOOST_AUTO_TEST_SUITE_END()

}  // namespace statushive::actors
