// Nodes of two releases apply the same log during an upgrade, so what `apply` writes at a released
// feature level may never change. tests/golden/alert_policy has a log for each level since 8: a
// command on each line, behind a digest of the rows that it wrote. level_8.log was recorded by the
// release 0757685.
//
// If a replay fails, make the change depend on apply_context::has_level of a new level.
// STATUSHIVE_UPDATE_GOLDEN=1 records the log of this build's level if there is none.
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include <boost/algorithm/hex.hpp>
#include <boost/test/unit_test.hpp>

#include "alert_scenario.hpp"
#include "store_fixture.hpp"

BOOST_AUTO_TEST_SUITE(alert_policy_test)

using namespace statushive;
using namespace statushive::tests;

namespace {

constexpr uint32_t first_recorded_level = 8;

std::string log_of(uint32_t level) {
  return std::string(STATUSHIVE_GOLDEN_DIRECTORY) + "/alert_policy/level_" + std::to_string(level) +
         ".log";
}

/// Applies commands to an empty state, and answers a digest (FNV-1a) of what each of them wrote.
class replica {
 public:
  uint64_t apply(const std::string& encoded) {
    storage::state_transaction transaction(rows_);
    BOOST_REQUIRE(state_.apply(++index_, encoded, transaction).has_value());
    const auto written = transaction.take();
    rows_.apply(written);
    uint64_t digest = 0xcbf29ce484222325;
    for (const auto& [key, value] : written.operations) {
      for (const char byte : key + (value ? '=' + *value : "-") + '\n')
        digest = (digest ^ static_cast<uint8_t>(byte)) * 0x100000001b3;
    }
    return digest;
  }

 private:
  memory_key_values rows_;
  storage::replicated_state state_{storage::replicated_state::limits()};
  uint64_t index_ = 0;
};

void record_log(uint32_t level) {
  std::ofstream file(log_of(level));
  replica node;
  for (const auto& encoded : alert_scenario(level))
    file << node.apply(encoded) << ' ' << boost::algorithm::hex_lower(encoded) << '\n';
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_recorded_log_of_each_level_replays_to_the_same_rows) {
  if (std::getenv("STATUSHIVE_UPDATE_GOLDEN") != nullptr &&
      !std::filesystem::exists(log_of(feature_level)))
    record_log(feature_level);
  for (auto level = first_recorded_level; level <= feature_level; ++level) {
    std::ifstream file(log_of(level));
    replica node;
    size_t line = 0;
    uint64_t digest = 0;
    for (std::string hex; file >> digest >> hex;) {
      ++line;
      const auto encoded = boost::algorithm::unhex(hex);
      BOOST_REQUIRE_MESSAGE(node.apply(encoded) == digest,
                            "at level " << level << ", line " << line << " ("
                                        << name_of(decode_command(encoded)->body)
                                        << ") writes other rows than when it was recorded");
    }
    BOOST_TEST(line > 500u, "the log of level " << level << " is missing or cut short");
  }
}

BOOST_AUTO_TEST_SUITE_END()
