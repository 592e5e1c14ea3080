#include "actors/gateway/identity/one_time_codes.hpp"

#include <set>

#include <boost/test/unit_test.hpp>

BOOST_AUTO_TEST_SUITE(one_time_codes_test)

namespace {

using namespace statushive;

/// `12345678901234567890`, of RFC 6238's appendix B.
constexpr std::string_view rfc_secret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";

timestamp second(int64_t number) {
  return from_ms(number * 1000);
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_codes_are_the_last_six_digits_of_the_rfcs_vectors) {
  const std::pair<int64_t, std::string_view> vectors[] = {
      {59, "94287082"},         {1111111109, "07081804"}, {1111111111, "14050471"},
      {1234567890, "89005924"}, {2000000000, "69279037"}, {20000000000, "65353130"}};
  for (const auto& [time, code] : vectors) {
    BOOST_TEST(totp_step(rfc_secret, code.substr(2), second(time)).value_or(0) ==
               static_cast<uint64_t>(time / 30));
    BOOST_TEST(!totp_step(rfc_secret, code, second(time)));
    BOOST_TEST(!totp_step(rfc_secret, code.substr(3), second(time)));
  }
}

BOOST_AUTO_TEST_CASE(a_code_counts_one_step_early_or_late_and_names_its_own_step) {
  constexpr int64_t at = 1234567890;
  for (const int64_t off : {-30, 0, 59})
    BOOST_TEST(totp_step(rfc_secret, " 005 924\n", second(at + off)).value_or(0) == 41152263u);
  for (const int64_t off : {-31, 60})
    BOOST_TEST(!totp_step(rfc_secret, "005924", second(at + off)));
}

BOOST_AUTO_TEST_CASE(a_code_that_was_taken_proves_nothing_more) {
  const auto now = second(59);
  BOOST_TEST(proof_of("287082", {{}, 0, {}}, rfc_secret, now).value_or(factor_proof()).step == 1u);
  BOOST_TEST(!proof_of("287082", {{}, 1, {}}, rfc_secret, now));
  BOOST_TEST(!proof_of("287082", {{}, 0, {}}, "not base32 at all, and long enough", now));
}

BOOST_AUTO_TEST_CASE(recovery_codes_differ_and_count_however_they_are_typed) {
  system_random random;
  const auto codes = make_recovery_codes(random);
  BOOST_TEST(std::set(codes.begin(), codes.end()).size() == 10u);
  const second_factor factor{{}, 0, {hash_of_recovery_code("abcd-efgh-ijkl-mnop")}};
  BOOST_TEST(proof_of("ABCD EFGH ijklmnop\r\n", factor, rfc_secret, second(59)).has_value());
  BOOST_TEST(!proof_of(codes[0], factor, rfc_secret, second(59)));
}

BOOST_AUTO_TEST_SUITE_END()
